"""Finds the workloads of an audit that other constraints of its repository could reject, as `evaluate` does.

A workload that belongs to no environment gets the constraints of all, such as ``limits/dev`` and ``limits/prod``. It
may then pass only because a default of dev supplies the request that the quota of prod requires.
"""

from collections.abc import Iterable, Iterator

from podlaw.audit.question import Question
from podlaw.audit.rows import RemarkRow, Row, RowKind, in_cluster
from podlaw.engine import EvaluationFault, Policy, RequestError, UnsupportedRequest
from podlaw.manifests.problems.notices import REJECTED_IN_ENVIRONMENT
from podlaw.manifests.units.contents import Documents
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer
from podlaw.workloads.constraint_trials import with_constraint_trials
from podlaw.workloads.local_client import LocalClient
from podlaw.workloads.single_objects import single_answers
from podlaw.workloads.tool_comparison import ToolComparison


def has_doubts(unit: Documents) -> bool:
    """Whether a workload of a unit could get other constraints, or a patch that podlaw has not applied."""
    return bool(unit.doubtful_constraints) or any(subject.may_be_patched for subject in unit.subjects)


def environment_rows(question: Question, units: Iterable[Documents]) -> Iterator[Row]:
    """Yield the warnings about the units of a repository. Their exported files no longer tell the environments."""
    (side,) = question.sides
    ask = LocalClient(Policy.load(side.rules), errors=(EvaluationFault, RequestError, UnsupportedRequest)).ask

    def evaluate(unit: Documents, kubernetes: str) -> Iterator[Answer]:
        return single_answers(unit, pb.EvaluateRequest(kubernetes=kubernetes, time=question.time), ask)

    for unit in units:
        applied = ToolComparison(unit).applied  # as `kubectl apply` sends it
        cluster = unit.name if unit.name in question.versions else ""  # plain files alone form no units
        version = side.kubernetes or question.versions.get(cluster, "")
        # The audit itself reports what is not checked for other reasons.
        answers = evaluate(applied, version)
        checked = (answer for answer in answers if not answer.reason or answer.subject.may_be_patched)
        for answer in with_constraint_trials(checked, applied, evaluate, ask):
            if answer.reason:
                kind = RowKind.WARNING if answer.doubt == REJECTED_IN_ENVIRONMENT else RowKind.NOT_CHECKED
                yield RemarkRow(kind, in_cluster(answer.subject.title, cluster), answer.why_not_checked)
