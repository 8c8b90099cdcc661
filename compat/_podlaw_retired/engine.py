"""What the package ``engine`` exported at commit 44580e0."""

from collections.abc import Callable, Iterator, Mapping
from pathlib import Path
from typing import Any

from podlaw.analysis import node_report
from podlaw.authoring.mutating.coverage import Coverage
from podlaw.authoring.mutating.coverage import coverage as observed_coverage
from podlaw.authoring.mutating.observer import Observer
from podlaw.authoring.testing.policy_tests import TestResult, run_tests
from podlaw.engine import Policy, inspection
from podlaw.engine.questions import minor_of
from podlaw.engine.verdict import Request

inputs = property(lambda policy: inspection.inputs_of(policy, ""))
memories = property(inspection.memories)
questions = property(lambda policy: {question.name: question.about for question, _ in inspection.questions(policy)})


def coverage(policy: Policy) -> Coverage:
    """Return what was covered since the policy was loaded with an observer."""
    observer = policy.rules.observer
    return observed_coverage(policy, observer if isinstance(observer, Observer) else Observer())


def minor(policy: Policy, asked: str) -> str:
    """Return the minor version of a version such as ``v1.35.4``; the default for ""."""
    return minor_of(policy.outline, asked)


def reads(policy: Policy, question: str, minor: str) -> frozenset[str]:
    """Return the inputs that the rules of a question read."""
    return inspection.inputs_needed(policy, Request({}, kubernetes=minor, question=question))


def test(policy: Policy, folder: Path) -> list[TestResult]:
    """Run the tests in a folder or file."""
    return list(run_tests(policy, folder))


def report(
    policy: Policy, inputs: Mapping[str, Any], minor: str = "", interrupted: Callable[[], bool] | None = None
) -> Iterator[node_report.QuestionResult]:
    """Yield the answers to all questions for which the inputs suffice."""
    return node_report.report(policy, inputs, minor, interrupted)
