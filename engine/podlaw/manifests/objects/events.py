"""Reads when an event happened, and whether it is out of date: events outlive their cause."""

from collections.abc import Iterable
from typing import Any, Final

from podlaw.manifests.json_path import text_at

_SECONDS: Final = len("2000-01-01T00:00:00")
"""The length of a timestamp without its fraction and zone. Cut to this, all timestamps compare as texts."""


def last_seen(event: Any) -> str:
    """Return when an event last happened, in UTC and to the second, as a text that sorts by time."""
    times = text_at(event, "series", "lastObservedTime"), text_at(event, "lastTimestamp"), text_at(event, "eventTime")
    return (max(times) or text_at(event, "metadata", "creationTimestamp"))[:_SECONDS]


def happened_before(event: Any, time: str) -> bool:
    """Whether an event is known to have last happened in an earlier second than a timestamp."""
    return "" < last_seen(event) < time[:_SECONDS]


def has_created_since(event: Any, workload: Any, children: Iterable[Any]) -> bool:
    """Whether the controller of a workload has created a Pod or another child after an event."""
    creations = (text_at(child, "metadata", "creationTimestamp") for child in children)
    return happened_before(event, max([text_at(workload, "status", "lastScheduleTime"), *creations]))
