"""Finds the results of an audit that hold only if Helm installs a chart, with the code that `evaluate` uses."""

from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import replace
from functools import partial

from podlaw.answers.answer import Answer
from podlaw.answers.chart_comparison import ASSUMES_HELM
from podlaw.answers.empty_amounts import DEPENDS_ON_TOOL_WITH_STEP
from podlaw.answers.local_client import LocalClient
from podlaw.answers.namespace_answers import with_namespaces
from podlaw.answers.single_objects import single_answers
from podlaw.answers.tool_comparison import ToolComparison
from podlaw.engine import EvaluationFault, Policy, RequestError, UnsupportedRequest
from podlaw.fleet.counting import Fact
from podlaw.fleet.question import Question
from podlaw.manifests.contents import Documents
from podlaw.v1 import policy_pb2 as pb


def chart_facts(question: Question, units: Iterable[Documents]) -> set[Fact]:
    """Return what depends on the empty amounts of charts. The exported files of the units have 0 in their place."""
    side = question.sides[-1]
    ask = LocalClient(Policy.load(side.rules), errors=(EvaluationFault, RequestError, UnsupportedRequest)).ask

    def evaluate(kubernetes: str, unit: Documents) -> Iterator[Answer]:
        wanted = pb.EvaluateRequest(kubernetes=kubernetes, time=question.time)
        return with_namespaces(single_answers(unit, wanted, ask), unit, ask)

    facts: set[Fact] = set()
    for unit in units:
        tools = ToolComparison(replace(unit, skipped=Counter()))
        evaluate_unit = partial(evaluate, side.kubernetes or question.versions.get(unit.name, ""))
        for answer in tools.find_dependent_on_helm(evaluate_unit):
            title = f"{answer.subject.title} in {unit.name}"
            if not answer.refused:
                facts.add(("unchecked", title, DEPENDS_ON_TOOL_WITH_STEP))
            elif len(question.sides) == 1:  # a comparison does not list what was rejected before
                facts.add(("note", f"The rejection of {title} {ASSUMES_HELM}. `podlaw evaluate` shows the line."))
    return facts
