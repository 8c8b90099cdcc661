"""Finds the workloads of an audit that one environment alone rejects, with the code that `evaluate` uses.

A workload that belongs to no environment gets the constraints of all, such as ``limits/dev`` and ``limits/prod``. It
may then pass only because a default of dev supplies the request that the quota of prod requires.
"""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from podlaw.answers.answer import Answer
from podlaw.answers.local_client import LocalClient
from podlaw.answers.single_environments import REJECTED_IN_ENVIRONMENT, with_environment_warnings, with_untried_doubts
from podlaw.answers.single_objects import single_answers
from podlaw.answers.tool_comparison import ToolComparison
from podlaw.engine import EvaluationFault, Policy, RequestError, UnsupportedRequest
from podlaw.fleet.question import Question
from podlaw.fleet.rows import RemarkRow, Row, RowKind, in_cluster
from podlaw.manifests.contents import Documents
from podlaw.v1 import policy_pb2 as pb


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
        answers = evaluate(_select_unassigned(applied), version)
        answers = with_environment_warnings(answers, applied, evaluate, ask)
        for answer in with_untried_doubts(answers, applied):
            if any(answer.why_not_checked == doubt.reason for doubt in unit.doubtful_constraints):
                yield RemarkRow(RowKind.NOT_CHECKED, in_cluster(answer.subject.title, cluster), answer.why_not_checked)
            for finding in answer.findings:
                if finding.name == REJECTED_IN_ENVIRONMENT:
                    yield RemarkRow(RowKind.WARNING, in_cluster(answer.subject.title, cluster), finding.summary)


def _select_unassigned(unit: Documents) -> Documents:
    """Return a unit with only the objects that could be deployed to several environments."""
    if unit.doubtful_constraints:
        return unit
    subjects = [item for item in unit.subjects if (item.namespace, item.place) in unit.possible_environments]
    return replace(unit, subjects=subjects)
