"""What the webhook asks the workers besides verdicts, because only they have the rules.

These methods are not part of the API. Both sides are processes of one server, so they exchange pickles.
"""

import pickle
from collections.abc import Callable, Mapping, Sequence
from typing import Any, Final

from podlaw.engine import Policy
from podlaw.engine.syntax.outline import Hazard
from podlaw.server.jobs import Job, JobResult

HAZARDS: Final = "FindHazards"


def _find_hazards(policy: Policy, minor: str, findings: Sequence[str]) -> Mapping[str, Sequence[Hazard]]:
    """Return the hazards of the house rules with some findings."""
    hazards = policy.rules.hazards(minor or policy.default_minor)
    return {name: hazards[name] for name in findings if name in hazards}


LOOKUPS: Final[Mapping[str, Callable[..., Any]]] = {HAZARDS: _find_hazards}


def look_up(job: Job, policies: Sequence[Policy], *_: object) -> JobResult:
    """Answer a job whose data are the arguments of a lookup."""
    arguments = pickle.loads(job.data)  # noqa: S301 - from the server
    return JobResult(pickle.dumps(LOOKUPS[job.method](policies[0], *arguments)))


def prepare_lookups(policy: Policy, minor: str) -> None:
    """Do the slow part of the lookups, for which a review has no time."""
    if policy.outline.has_house_rules:
        policy.rules.hazards(minor)
