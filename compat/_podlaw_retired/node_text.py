"""The text of an overview, drawn by the renderer of the typed report."""

from collections.abc import Mapping
from typing import Any

from podlaw.cli.nodes.new_pods import NewPod
from podlaw.cli.nodes.old_rules import report_from
from podlaw.cli.nodes.report_text import report_text
from podlaw.cli.output.style import Style
from podlaw.v1 import policy_pb2 as pb


def overview_text(found: Mapping[str, Any], style: Style) -> str:
    """Return an overview as lines."""
    new_pods = []
    if fit := found.get("fit"):
        outcome = "fits" if fit.get("fits") else f"does not fit: {', '.join(fit.get('fitReasons', ()))}"
        on_node = pb.PodOnNode(fit={"resources": fit.get("fitResources", ())})
        new_pods.append(NewPod("Pod", outcome, int(not fit.get("fits")), (), on_node))
    return report_text(found, report_from(found), new_pods, style)
