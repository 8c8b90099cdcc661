"""What the webhook asks the workers besides verdicts, because only they have the rules.

A lookup is a function of the policy, and is not part of the API. Both sides are processes of one server, so they
exchange pickles.
"""

import pickle
from collections.abc import Mapping, Sequence
from functools import cache
from typing import Any, Final, NamedTuple

from podlaw.engine import Policy, Request
from podlaw.engine.syntax.outline import Hazard
from podlaw.engine.value_reads import find_uses
from podlaw.server.jobs import Job, JobResult

LOOK_UP: Final = "LookUp"

_FROM_WORKLOAD: Final = {("input", "owner"), ("Container", "writtenRequests"), ("Container", "writtenLimits")}


class Rollout(NamedTuple):
    """How a workload replaces its Pods; ``rules/diagnosis/facts.yaml`` explains the fields."""

    stops_pods_first: bool
    has_old_pods: bool


def find_hazards(policy: Policy, minor: str, findings: Sequence[str]) -> Mapping[str, Sequence[Hazard]]:
    """Return the hazards of the house rules with some findings."""
    hazards = policy.rules.hazards(minor or policy.default_minor)
    return {name: hazards[name] for name in findings if name in hazards}


def describe_rollout(policy: Policy, workload: Mapping[str, Any], replicas: int) -> Rollout:
    """Return how a workload replaces its Pods."""
    inputs = {"plannedUpdate": {"workload": workload, "replicas": replicas}}
    conclusions: Mapping[str, Any] = policy.evaluate(Request(inputs, question="updateStrategy")).conclusions
    return Rollout(conclusions.get("stopsPodsFirst", False), conclusions.get("hasOldPods", False))


@cache
def find_workload_readers(policy: Policy, minor: str) -> dict[str, bool]:
    """Return the findings of the house rules that can depend on the workload of a Pod, and whether each is a denial."""
    readers: dict[str, bool] = {}
    for rule in find_uses(policy, minor or policy.default_minor):
        # An earlier rule may have copied the workload into a note.
        if any((kind, name) in _FROM_WORKLOAD or kind == "notes" for kind, name in rule.reads):
            readers[rule.finding] = rule.denies or readers.get(rule.finding, False)
    return readers


def look_up(job: Job, policies: Sequence[Policy], *_: object) -> JobResult:
    """Answer a job whose data are a function of this module, and its arguments after the policy."""
    function, arguments = pickle.loads(job.data)  # noqa: S301 - from the server
    return JobResult(pickle.dumps(function(policies[0], *arguments)))


def prepare_lookups(policy: Policy, minor: str) -> None:
    """Do the slow part of the lookups, for which a review has no time."""
    describe_rollout(policy, {}, 0)
    if policy.outline.has_house_rules:
        policy.rules.hazards(minor)
        find_workload_readers(policy, minor)
