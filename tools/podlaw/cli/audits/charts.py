"""Finds the results of an audit that hold only if Helm installs a chart, with the code that `evaluate` uses.

A chart that lacks a value can render an *empty amount*, as in ``limits: {cpu: }``. Helm stores 0 for it, whereas
`helm template | kubectl apply` drops it, so that a LimitRange fills in its default. The audit counts what Helm does.
If the outcome depends on that, an admitted object becomes "not checked", and a rejected one gets a note.
"""

from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import replace
from functools import partial

from podlaw.audit.question import Question
from podlaw.audit.rows import RemarkRow, Row, RowKind
from podlaw.engine import EvaluationFault, Policy, RequestError, UnsupportedRequest
from podlaw.manifests.units.contents import Documents
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer
from podlaw.workloads.chart_comparison import ASSUMES_HELM
from podlaw.workloads.empty_amounts import DEPENDS_ON_TOOL_WITH_STEP
from podlaw.workloads.local_client import LocalClient
from podlaw.workloads.namespace_answers import with_namespaces
from podlaw.workloads.single_objects import single_answers
from podlaw.workloads.tool_comparison import ToolComparison


def chart_rows(question: Question, units: Iterable[Documents]) -> set[Row]:
    """Return what depends on the empty amounts of charts. The exported files of the units have 0 in their place."""
    side = question.sides[-1]  # the new rules and version, if two are compared
    ask = LocalClient(Policy.load(side.rules), errors=(EvaluationFault, RequestError, UnsupportedRequest)).ask

    def evaluate(kubernetes: str, unit: Documents) -> Iterator[Answer]:
        template = pb.EvaluateRequest(kubernetes=kubernetes, time=question.time)
        return with_namespaces(single_answers(unit, template, ask), unit, ask)

    rows: set[Row] = set()
    for unit in units:
        tools = ToolComparison(replace(unit, skipped=Counter()))
        evaluate_unit = partial(evaluate, side.kubernetes or question.versions.get(unit.name, ""))
        for answer in tools.find_dependent_on_helm(evaluate_unit):
            title = f"{answer.subject.title} in {unit.name}"
            if not answer.refused:
                rows.add(RemarkRow(RowKind.NOT_CHECKED, title, DEPENDS_ON_TOOL_WITH_STEP))
            elif len(question.sides) == 1:  # a comparison does not list what was rejected before
                rows.add((RowKind.NOTE, f"The rejection of {title} {ASSUMES_HELM}. `podlaw evaluate` shows the line."))
    return rows
