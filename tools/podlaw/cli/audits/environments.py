"""Finds the workloads of an audit that one environment alone rejects, with the code that `evaluate` uses."""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from podlaw.answers.answer import Answer
from podlaw.answers.local_client import LocalClient
from podlaw.answers.single_environments import REJECTED_IN_ENVIRONMENT, with_environment_warnings
from podlaw.answers.single_objects import single_answers
from podlaw.answers.tool_comparison import ToolComparison
from podlaw.engine import EvaluationFault, Policy, RequestError, UnsupportedRequest
from podlaw.fleet.counting import Fact
from podlaw.fleet.question import Question
from podlaw.manifests.contents import Documents
from podlaw.v1 import policy_pb2 as pb


def environment_facts(question: Question, units: Iterable[Documents]) -> Iterator[Fact]:
    """Yield the warnings about the units of a repository. Their exported files no longer tell the environments."""
    (side,) = question.sides
    ask = LocalClient(Policy.load(side.rules), errors=(EvaluationFault, RequestError, UnsupportedRequest)).ask

    def evaluate(unit: Documents, kubernetes: str) -> Iterator[Answer]:
        return single_answers(unit, pb.EvaluateRequest(kubernetes=kubernetes, time=question.time), ask)

    for unit in (ToolComparison(unit).applied for unit in units):
        subjects = [item for item in unit.subjects if (item.namespace, item.place) in unit.possible_environments]
        cluster = unit.name if unit.name in question.versions else ""  # plain files alone form no units
        answers = evaluate(replace(unit, subjects=subjects), side.kubernetes or question.versions.get(cluster, ""))
        for answer in with_environment_warnings(answers, unit, evaluate):
            for finding in answer.findings:
                if finding.name == REJECTED_IN_ENVIRONMENT:
                    yield "warning", answer.subject.title + (f" in {cluster}" if cluster else ""), finding.summary
