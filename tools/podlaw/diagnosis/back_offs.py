"""Ends the back-off of a controller after a rejection by a quota: it does not notice when there is room again."""

from typing import NamedTuple

from podlaw.diagnosis.inventory import name_of
from podlaw.diagnosis.observation import Observation
from podlaw.diagnosis.questions import retries_by_restart
from podlaw.diagnosis.symptoms import Topic, condition
from podlaw.manifests.objects.kinds import shipped_kinds
from podlaw.manifests.units.subjects import EXCEEDED_QUOTA


class Retry(NamedTuple):
    """The workload to restart, or else to annotate, so that its controller tries again."""

    kind: str
    name: str
    is_restart: bool


def find_retry(observation: Observation) -> Retry | None:
    """Return how to end the back-off of an object or its descendant; None if no built-in controller reports one."""
    for symptom in observation.symptoms:
        workload = symptom.value
        lacks_quota = symptom.topic is Topic.CREATION and EXCEEDED_QUOTA in symptom.message
        if lacks_quota and shipped_kinds().is_built_in_workload(workload) and not condition(workload, "Failed"):
            return Retry(workload["kind"], name_of(workload), retries_by_restart(workload))
    return None
