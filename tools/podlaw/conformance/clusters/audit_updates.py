"""Rebuilds the objects before and after an update from an audit log, whose event has neither for a patch."""

import os
from bisect import bisect_left, insort
from collections import defaultdict
from typing import IO, Any, Final, NamedTuple

import msgspec

from podlaw.conformance.clusters.ambiguity import NotComparableError
from podlaw.conformance.clusters.audit_events import Event
from podlaw.conformance.clusters.limit_history import REQUEST_SECONDS
from podlaw.manifests.json_path import at, changed, text_at

_WRITING_VERBS: Final = frozenset({"create", "update", "patch", "delete"})
_STORING_SUBRESOURCES: Final = frozenset({"", "resize", "status", "binding", "eviction", "ephemeralcontainers"})
"""The subresources that change the stored object."""
_VERSION: Final = ("metadata", "resourceVersion")
_UNCHANGED_BY_UPDATES: Final = (("metadata", "uid"), ("spec", "nodeName"), ("status",))
"""What an update leaves as it is, so a difference shows a write that the log lacks."""
_UNKNOWN: Final = "an update or patch: the log does not show the object before it"


class _Write(NamedTuple):
    """The times of a write, and where the file has the resulting object. Writes sort by their end."""

    end: float
    begin: float
    offset: int

    @property
    def times(self) -> tuple[float, float]:
        return self.begin, self.end


class ObjectHistory:
    """Collects the writes of Pods and claims in any order; the objects stay in a file."""

    def __init__(self, file: IO[bytes]) -> None:
        """``file`` is an empty temporary file, which gets one object per line."""
        self._file = file
        self._writes: defaultdict[tuple[str, str, str], list[_Write]] = defaultdict(list)
        self._has_statuses = False

    def add(self, event: Event) -> None:
        """Note what an event about a Pod or claim has stored."""
        is_write = event.verb in _WRITING_VERBS and event.target.subresource in _STORING_SUBRESOURCES
        if is_write and event.has_succeeded and not event.is_dry_run:
            self._has_statuses |= event.target.subresource == "status"
            offset = self._file.seek(0, os.SEEK_END)
            insort(self._writes[_object_key(event)], _Write(event.end.timestamp(), event.begin.timestamp(), offset))
            self._file.write(msgspec.json.encode(event.response_object) + b"\n")

    def before(self, event: Event) -> Any:
        """Return the object as stored before an update; raise :class:`NotComparableError` if the log lacks it."""
        self._file.seek(self._previous_write(event).offset)
        stored = msgspec.json.decode(self._file.readline())
        if not self._is_current(stored, event) or not is_object(stored):
            raise NotComparableError(_UNKNOWN)
        return stored

    def _previous_write(self, event: Event) -> _Write:
        """Return the last write before an update; raise :class:`NotComparableError` if the order is uncertain."""
        begin = event.begin.timestamp()
        end = event.end.timestamp()
        nearby = _writes_around(self._writes[_object_key(event)], begin, end)
        others = [write for write in nearby if write.begin < end and write.times != (begin, end)]
        if not others:
            raise NotComparableError(_UNKNOWN)

        last = max(others)
        overlaps_update = last.end > begin
        overlaps_another = any(write.end > last.begin and write.times != last.times for write in others)
        if overlaps_update or overlaps_another:
            raise NotComparableError("an update or patch among simultaneous writes of the object")
        return last

    def _is_current(self, stored: Any, event: Event) -> bool:
        """Whether the log seems to lack no write between a stored object and its update."""
        if version := text_at(event.request_object, *_VERSION):
            return version == text_at(stored, *_VERSION)
        if event.has_succeeded:
            return all(at(stored, path) == at(event.response_object, path) for path in _UNCHANGED_BY_UPDATES)
        # A rejection has nothing to compare with, so trust only a log that also records changes of status.
        return self._has_statuses


def _writes_around(history: list[_Write], begin: float, end: float) -> list[_Write]:
    """Return the last write that ended before a request, and all that can overlap that write or the request."""
    start = 0
    if finished_count := bisect_left(history, (begin,)):
        last_finished = history[finished_count - 1]
        start = bisect_left(history, (last_finished.begin,))
    stop = bisect_left(history, (end + REQUEST_SECONDS,))
    return history[start:stop]


def is_object(value: Any) -> bool:
    """Whether a body is a whole Pod or claim."""
    return all(isinstance(at(value, (field,)), dict) for field in ("metadata", "spec"))


def requested_object(event: Event, stored: Any) -> Any:
    """Return the object that a request asks for; raise :class:`NotComparableError` if the log does not tell."""
    body = event.request_object
    if event.verb != "patch":
        return body
    if event.has_succeeded:
        return event.response_object
    try:
        patched = _apply_json_patch(stored, body) if isinstance(body, list) else _apply_merge_patch(stored, body)
    except LookupError, TypeError, ValueError, RecursionError:
        patched = None
    if not is_object(patched) or text_at(body, "kind"):  # server-side apply also removes fields
        raise NotComparableError("a rejected patch whose result the log does not tell")
    return patched


def _object_key(event: Event) -> tuple[str, str, str]:
    target = event.target
    return target.resource, target.namespace, target.name or text_at(event.response_object, "metadata", "name")


def _apply_json_patch(value: Any, operations: list[Any]) -> Any:
    """Apply a JSON Patch that sets and removes fields."""
    for operation in operations:
        *parents, key = (step.replace("~1", "/").replace("~0", "~") for step in text_at(operation, "path").split("/"))
        steps = tuple(int(step) if step.isdigit() else step for step in parents[1:])
        if operation["op"] not in ("add", "replace", "remove") or not isinstance(at(value, steps), dict):
            raise ValueError(operation["op"])
        value = changed(value, (*steps, key), None if operation["op"] == "remove" else operation["value"])
    return value


def _apply_merge_patch(value: Any, patch: Any) -> Any:
    """Apply a merge patch; the log does not say whether it is strategic, which matters only for lists."""
    if not isinstance(patch, dict):
        return patch
    merged = dict(value or {})
    for key, inner in patch.items():
        if key in ("containers", "initContainers"):
            merged[key] = _merge_containers(merged[key], inner, patch.get(f"$setElementOrder/{key}"))
        elif key.startswith("$setElementOrder/") and key.partition("/")[2] in patch:
            continue
        elif key.startswith("$") or isinstance(inner, list):
            raise ValueError(key)
        else:
            merged = changed(merged, (key,), _apply_merge_patch(merged.get(key), inner))
    return merged


def _merge_containers(stored: Any, patches: Any, order: Any) -> list[Any]:
    """Merge containers by name, as a strategic patch does; raise :class:`ValueError` if the result is uncertain.

    A patch counts as strategic if it has an ``order``, or a container without an image: had that replaced the list, the
    server would have complained about the missing image.
    """
    by_name = {patch["name"]: patch for patch in patches}
    names = [container["name"] for container in order or patches]
    is_strategic = order or any("image" not in patch for patch in patches)
    if not is_strategic or names != [container["name"] for container in stored if container["name"] in names]:
        raise ValueError(names)
    return [_apply_merge_patch(container, by_name.get(container["name"], {})) for container in stored]
