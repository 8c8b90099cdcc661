"""The status of a Pod."""

from typing import Final

from recorder.corpus.profiles.pods import LADDERS, drawn_resources, resources
from recorder.corpus.profiles.realistic.metadata import earlier
from recorder.corpus.profiles.realistic.specs import keeps_running
from recorder.differential.draw import Draw, Object

FINISHED: Final = ("Succeeded", "Failed")

_LISTS: Final = {
    "containers": "containerStatuses",
    "initContainers": "initContainerStatuses",
    "ephemeralContainers": "ephemeralContainerStatuses",
}
_COMPLETED: Final = {"terminated": {"exitCode": 0, "reason": "Completed"}}
_KILLED: Final = {"terminated": {"exitCode": 137, "reason": "OOMKilled"}}


def fill(pod: Object, qos_class: str, draw: Draw, *, is_stale: bool = False, may_resize: bool = True) -> None:
    """Add the status. A stale one has the amounts of another spec."""
    status = pod.setdefault("status", {"phase": draw.choice(("Running", "Running", "Pending", *FINISHED))})
    is_resizing = may_resize and status["phase"] == "Running" and qos_class == "Burstable" and draw.chance(0.3)
    for field, statuses in _LISTS.items():
        for container in sorted(pod["spec"].get(field, ()), key=lambda one: one["name"]):
            phase = status["phase"] if keeps_running(container, pod["spec"]) else "Succeeded"
            desired = container["resources"]
            actual = resources(drawn_resources(draw, LADDERS, 0.9)) if is_stale or is_resizing else desired
            # The kubelet evicts by what it has allocated, so on a node that must be what the spec says.
            allocated = (actual if is_stale else desired).get("requests", {})
            amounts = {"name": container["name"], "resources": actual, "allocatedResources": allocated}
            status.setdefault(statuses, []).append(amounts | _state(phase, draw))
    conditions = {"PodScheduled": True, "Ready": all(one["ready"] for one in status["containerStatuses"])}
    if is_resizing:
        conditions["PodResizeInProgress"] = True
    if draw.chance(0.1):
        conditions["DisruptionTarget"] = True
    status["conditions"] = [{"type": name, "status": str(holds)} for name, holds in conditions.items()]
    status |= {"qosClass": qos_class, "startTime": pod["metadata"]["creationTimestamp"]}


def _state(phase: str, draw: Draw) -> Object:
    if phase in FINISHED:
        return {"ready": False, "restartCount": 0, "state": _KILLED if phase == "Failed" else _COMPLETED}
    if phase == "Pending":
        return {"ready": False, "restartCount": 0, "state": {"waiting": {"reason": "ContainerCreating"}}}
    running = {"running": {"startedAt": earlier(draw)}}
    if draw.chance(0.65):
        return {"ready": True, "started": True, "restartCount": 0, "state": running}
    state = draw.choice((running, _KILLED, {"waiting": {"reason": "CrashLoopBackOff"}}))
    restarts = {"restartCount": draw.randint(1, 40), "lastState": _KILLED}
    return {"ready": False, "started": state is running, "state": state, **restarts}
