"""What the webhook asks the workers besides verdicts, because only they have the rules.

These methods are not part of the API. Both sides are processes of one server, so they exchange pickles.
"""

import pickle
from collections.abc import Callable, Mapping, Sequence
from functools import cache
from typing import Any, Final, NamedTuple

from podlaw.engine import Policy, Request
from podlaw.engine.syntax.outline import Hazard
from podlaw.engine.value_reads import find_uses
from podlaw.server.jobs import Job, JobResult

HAZARDS: Final = "FindHazards"
ROLLOUT: Final = "DescribeRollout"
NEEDS_WORKLOAD: Final = "NeedsWorkload"

_FROM_WORKLOAD: Final = {("input", "owner"), ("Container", "writtenRequests"), ("Container", "writtenLimits")}


class Rollout(NamedTuple):
    """How a workload replaces its Pods; ``rules/diagnosis/facts.yaml`` explains the fields."""

    stops_pods_first: bool
    has_old_pods: bool


def _find_hazards(policy: Policy, minor: str, findings: Sequence[str]) -> Mapping[str, Sequence[Hazard]]:
    """Return the hazards of the house rules with some findings."""
    hazards = policy.rules.hazards(minor or policy.default_minor)
    return {name: hazards[name] for name in findings if name in hazards}


def _describe_rollout(policy: Policy, workload: Mapping[str, Any], replicas: int) -> Rollout:
    inputs = {"plannedUpdate": {"workload": workload, "replicas": replicas}}
    conclusions: Mapping[str, Any] = policy.evaluate(Request(inputs, question="updateStrategy")).conclusions
    return Rollout(conclusions.get("stopsPodsFirst", False), conclusions.get("hasOldPods", False))


@cache
def _needs_workload(policy: Policy, minor: str, only_to_deny: bool) -> bool:
    """Whether a house rule can depend on the workload of a Pod. An earlier rule may have copied that into a note."""
    rules = [rule for rule in find_uses(policy, minor or policy.default_minor) if rule.denies or not only_to_deny]
    return any((kind, name) in _FROM_WORKLOAD or kind == "notes" for rule in rules for kind, name in rule.reads)


LOOKUPS: Final[Mapping[str, Callable[..., Any]]] = {
    HAZARDS: _find_hazards,
    ROLLOUT: _describe_rollout,
    NEEDS_WORKLOAD: _needs_workload,
}


def look_up(job: Job, policies: Sequence[Policy], *_: object) -> JobResult:
    """Answer a job whose data are the arguments of a lookup."""
    arguments = pickle.loads(job.data)  # noqa: S301 - from the server
    return JobResult(pickle.dumps(LOOKUPS[job.method](policies[0], *arguments)))


def prepare_lookups(policy: Policy, minor: str) -> None:
    """Do the slow part of the lookups, for which a review has no time."""
    _describe_rollout(policy, {}, 0)
    if policy.outline.has_house_rules:
        policy.rules.hazards(minor)
        for only_to_deny in (True, False):
            _needs_workload(policy, minor, only_to_deny)
