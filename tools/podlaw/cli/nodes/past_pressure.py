"""Finds the Pods that the kubelet has evicted since its Node began to report a pressure."""

from collections.abc import Iterable, Iterator
from datetime import datetime, timedelta
from typing import Any, Final

from podlaw.manifests.json_path import text_at
from podlaw.manifests.objects.names import full_name
from podlaw.manifests.objects.pod_groups import condition
from podlaw.workloads.shipped_questions import meaning_of

_CONDITIONS: Final = {
    "memory": "MemoryPressure",
    "allocatableMemory": "MemoryPressure",
    "nodefs": "DiskPressure",
    "imagefs": "DiskPressure",
    "containerfs": "DiskPressure",
    "pid": "PIDPressure",
}
_STATUS_DELAY: Final = timedelta(minutes=2)
"""The kubelet can evict a Pod this long before it updates the status of its Node."""


def condition_of(signal: str) -> str:
    """Return the condition that the kubelet reports for a signal, such as DiskPressure for nodefs.available."""
    return _CONDITIONS[signal.partition(".")[0]]


def find_pressure_evictions(node: Any, pods: Iterable[Any]) -> Iterator[tuple[str, str]]:
    """Yield each Pod that a pressure evicted, with that condition, unless it has changed since the eviction."""
    for pod in pods:
        message = text_at(pod, "status", "message")
        signal = meaning_of(text_at(pod, "status", "reason"), message).short_signal if message else ""
        if not signal:
            continue
        pressure = condition_of(signal)
        if time_between(_time_of(pod, "DisruptionTarget"), _time_of(node, pressure)) <= _STATUS_DELAY:
            yield full_name(pod), pressure


def _time_of(manifest: Any, name: str) -> str:
    """Return when a condition of a Pod or Node last changed; "" if that is unknown."""
    return text_at(condition(manifest, name, status=None), "lastTransitionTime")


def time_between(earlier: str, later: str) -> timedelta:
    """Return how long after one time another is; 0 if that is unknown."""
    try:
        return datetime.fromisoformat(later) - datetime.fromisoformat(earlier)
    except TypeError, ValueError:  # a time is missing, or only one has a zone
        return timedelta()
