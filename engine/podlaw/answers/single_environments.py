"""Warns if a workload passes only because it gets the constraints of several environments at once.

No cluster has them all. A default of ``limits/dev`` can supply the request that the quota of ``limits/prod`` requires.

It also leaves a workload unchecked if it passes only because a LimitRange was taken for that of another environment.
"""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from typing import Final

from podlaw.answers.answer import Answer, Outcome
from podlaw.answers.ignoring import is_ignored
from podlaw.manifests.contents import Documents
from podlaw.manifests.state import ClusterState
from podlaw.manifests.subjects import LIMITING, Subject
from podlaw.messages.findings import labelled
from podlaw.v1 import policy_pb2 as pb

REJECTED_IN_ENVIRONMENT: Final = "unit/rejected-in-environment"
_NEXT_STEP: Final = "Correct that, or list it in podlaw.yaml as one unit with the constraints that it is deployed with"

_Evaluate = Callable[[Documents, str], Iterable[Answer]]
"""Answers about the subjects of a unit one by one, for a Kubernetes version."""


def with_environment_warnings(answers: Iterable[Answer], documents: Documents, evaluate: _Evaluate) -> Iterator[Answer]:
    """Yield the answers, with a warning for each environment whose constraints alone reject an admitted object."""
    units = {unit.name: unit for unit in documents.units if unit.possible_environments or unit.doubtful_constraints}
    for answer in answers:
        unit = units.get(answer.unit)
        is_admitted = answer.outcome is Outcome.ADMITTED and answer.subject.kind not in LIMITING
        if unit is None or not is_admitted:
            yield answer
        elif reason := _find_doubt(answer, unit, evaluate):
            yield replace(answer, why_not_checked=reason)
        elif is_ignored(REJECTED_IN_ENVIRONMENT, unit.ignored):
            yield answer
        else:
            yield answer.with_findings(_find_rejections(answer, unit, evaluate))


def _find_doubt(answer: Answer, unit: Documents, evaluate: _Evaluate) -> str:
    """Return why an object is not checked, if a doubtful LimitRange would reject it."""
    for constraint, reason in unit.doubtful_constraints:
        if answer.verdict is not None and constraint.namespace == answer.subject.namespace:
            trial = _with_constraints(unit, answer.subject, [*answer.limit_ranges, *answer.quotas, constraint])
            (limited,) = evaluate(trial, answer.verdict.kubernetes)
            if limited.refused:
                return reason
    return ""


def _find_rejections(answer: Answer, unit: Documents, evaluate: _Evaluate) -> Iterator[pb.Finding]:
    subject = answer.subject
    environments = unit.possible_environments.get((subject.namespace, subject.place), {})
    named = {constraint.place for constraints in environments.values() for constraint in constraints}
    applied = (*answer.limit_ranges, *answer.quotas)
    common = [constraint for constraint in applied if constraint.place not in named]
    if answer.verdict is None or len(common) == len(applied):  # such as a unit that the settings list
        return

    for name, constraints in sorted(environments.items()):
        trial = _with_constraints(unit, subject, [*common, *constraints])
        (alone,) = evaluate(trial, answer.verdict.kubernetes)
        if alone.refused:
            cause = labelled(alone.refusals[0]).removesuffix(".")
            text = (
                f"its path names no environment, and the LimitRanges and quotas of {name} alone reject it: {cause}. "
                f"{_NEXT_STEP}"
            )
            yield pb.Finding(name=REJECTED_IN_ENVIRONMENT, severity=pb.SEVERITY_WARNING, summary=text, message=text)


def _with_constraints(unit: Documents, subject: Subject, constraints: Iterable[Subject]) -> Documents:
    """Return a copy of a unit with one subject, and only these constraints in its namespace."""
    state = ClusterState()
    for constraint in constraints:
        state.add(replace(constraint, namespace=subject.namespace))
    return replace(unit, subjects=[subject], limit_ranges=state.limit_ranges, quotas=state.quotas)
