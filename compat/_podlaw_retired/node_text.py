"""The text of an overview, drawn by the renderer of the typed report."""

from collections.abc import Iterable, Mapping
from typing import Any

from podlaw.analysis.node_report import QuestionResult
from podlaw.answers.node_overview import build_overview
from podlaw.answers.old_node_rules import report_from
from podlaw.cli.nodes.details import Details
from podlaw.cli.nodes.new_pods import NewPod
from podlaw.cli.nodes.report_text import report_text
from podlaw.cli.output.style import Style
from podlaw.messages.responses.verdict import answer_message
from podlaw.v1 import policy_pb2 as pb


def overview(inputs: Mapping[str, Any], answers: Iterable[QuestionResult], kubernetes: str) -> dict[str, Any]:
    """Return the combined answers of the engine as JSON values."""
    return build_overview(inputs, (answer_message(answer, pb.EvaluateRequest()) for answer in answers), kubernetes)


def overview_text(found: Mapping[str, Any], style: Style) -> str:
    """Return an overview as lines."""
    new_pods = []
    if fit := found.get("fit"):
        outcome = "fits" if fit.get("fits") else f"does not fit: {', '.join(fit.get('fitReasons', ()))}"
        on_node = pb.PodOnNode(fit={"resources": fit.get("fitResources", ())})
        new_pods.append(NewPod("Pod", outcome, int(not fit.get("fits")), (), on_node))
    return report_text(Details.of(found, {}), report_from(found), new_pods, style)
