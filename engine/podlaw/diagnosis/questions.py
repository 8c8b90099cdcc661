"""Asks the shipped rules in ``rules/diagnosis`` what the reports of a cluster mean."""

from collections.abc import Mapping
from functools import lru_cache
from typing import Any, Final

import msgspec

from podlaw.diagnosis.conclusions import DeathConclusions, PatchTarget
from podlaw.manifests.json_path import at, text_at
from podlaw.workloads.shipped_questions import conclude, meaning_of

INPUTS: Final = (
    "reportedState",
    "clusterReport",
    "waitingPod",
    "candidateNode",
    "unfinishedUpdate",
    "plannedUpdate",
    "backingOff",
    "rejectedPod",
    "patched",
    "death",
)
"""The inputs that ``podlaw why`` and the placement of Pods supply."""


@lru_cache(maxsize=1024)
def reports_success(name: str, status: str) -> bool:
    """Whether a condition or field of a status says that a custom resource works, or has done its work."""
    return bool(conclude("failureState", reportedState={"type": name, "status": status}).get("isSuccess"))


def death_sign(report: Any) -> str:
    """Return what a status, a condition, an event or the end of a container says about a death, "" if nothing."""
    reason = text_at(report, "reason")
    if not reason:
        return ""
    digits = str(at(report, ("exitCode",)))
    exit_code = int(digits) if digits.isdecimal() else None
    return meaning_of(reason, text_at(report, "message"), exit_code).death_sign


def failure_hint(reason: str, value: Any) -> str:
    """Return what the spec of an object says about its failure, "" if nothing."""
    return str(conclude("reportMeaning", clusterReport={"reason": reason, "about": value}).get("failureHint", ""))


def patch_target(workload: Any, pod: Any = None) -> PatchTarget:
    """Return what a user should know before patching a workload."""
    return msgspec.convert(conclude("patchTarget", patched={"workload": workload, "pod": pod}), PatchTarget)


def recreation_for(workload: Any, field: str) -> str:
    """Return how to change an immutable field of a workload, "" if the rules know no safe way."""
    return str(conclude("patchTarget", patched={"workload": workload, "field": field}).get("recreation", ""))


def room_warning(workload: Any, replicas: int, capacity: int | None) -> str:
    """Return why an update may have no room if the nodes hold ``capacity`` of its new Pods; "" if it has room."""
    update = {"workload": workload, "replicas": replicas, "capacity": capacity}
    return str(conclude("raisedRequest", plannedUpdate=update).get("roomWarning", ""))


def retries_by_restart(workload: Any) -> bool:
    """Whether a restart is the way to end the back-off of a workload's controller. Otherwise an annotation is."""
    return conclude("backOff", backingOff=workload).get("retryBy") == "restart"


def added_part(evidence: Mapping[str, Any]) -> str:
    """Return what a rejection shows of the parts that admission adds to a Pod, "" if nothing."""
    return str(conclude("addedPart", rejectedPod=evidence).get("addedPart", ""))


def rejecting_bounds(message: str, limit_ranges: list[Any]) -> str:
    """Return the bounds that a rejection quotes, with their LimitRange; "" unless exactly one has them."""
    evidence = {"message": " ".join(message.split()), "limitRanges": limit_ranges}
    return str(conclude("rejectingBounds", rejectedPod=evidence).get("rejectingBounds", ""))


def update_advice(workload: Any, pod: Any, topic: str) -> str:
    """Return what lets an unfinished update get past a Pod that is not ready, "" if the rules know nothing."""
    update = {"workload": workload, "pod": pod, "topic": topic}
    return str(conclude("updateObstacle", unfinishedUpdate=update).get("updateAdvice", ""))


def pressure_advice(pod: Any, node: Any) -> str:
    """Return which pressure keeps a Pod away from a node, "" if none does or something else does too."""
    return str(conclude("nodeEligibility", waitingPod=pod, candidateNode=node).get("pressureAdvice", ""))


def death_of(evidence: Mapping[str, Any]) -> DeathConclusions:
    """Return the cause of an eviction or a kill, and the advice; nothing if the evidence names no cause."""
    return msgspec.convert(conclude("death", death=evidence), DeathConclusions)
