"""Which LimitRanges, ResourceQuotas and RuntimeClasses were in force at each moment of an audit log."""

import math
import re
from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Iterable
from enum import Enum, auto
from functools import cache
from operator import attrgetter
from typing import Any, Final

from podlaw.conformance.clusters.ambiguity import NotComparableError
from podlaw.conformance.clusters.audit_events import Event
from podlaw.engine.values.records import Record
from podlaw.manifests.json_path import at, text_at

KINDS: Final = {"limitranges": "LimitRange", "resourcequotas": "ResourceQuota", "runtimeclasses": "RuntimeClass"}
_PARTIAL_LIST: Final = re.compile(r"[?&](labelSelector|fieldSelector|continue)=[^&]")
_CACHE_SECONDS: Final = 0.5
"""How long admission may still see the state before a change."""
REQUEST_SECONDS: Final = 60
"""The default time limit of an API server for a request."""

_State = dict[str, Any] | None
"""The objects by name; None if they are not known."""


class _Action(Enum):
    """What an event means for the objects of one resource."""

    LIST = auto()  # all objects were listed
    RESET = auto()  # there are none: the namespace is new, or all were deleted
    PUT = auto()  # one was created or updated
    DELETE = auto()  # one was deleted
    UNKNOWN = auto()  # something was written, but the log lacks the result


class _Change(Record, frozen=True):
    """An action that took effect at some moment between ``begin`` and ``end``."""

    begin: float
    end: float
    action: _Action
    objects: tuple[Any, ...] = ()
    name: str = ""
    is_charge: bool = False
    """Whether the API server made the change itself, to add an admitted object to the usage of a quota."""

    @property
    def can_lag(self) -> bool:
        """Whether admission may learn of this change late, through its cache."""
        return self.action in (_Action.PUT, _Action.DELETE) and not self.is_charge

    def apply(self, state: _State, namespace: str) -> _State:
        """Return the state of a namespace after this change."""
        if self.action is _Action.RESET:
            return {}
        if self.action is _Action.LIST:
            # A list can come from a stale cache, so it never replaces a known state.
            return self._objects_in(namespace) if state is None else state
        if self.action is _Action.UNKNOWN or state is None:
            return None

        untouched = {name: constraint for name, constraint in state.items() if name != self.name}
        return untouched | self._objects_in(namespace)

    def _objects_in(self, namespace: str) -> dict[str, Any]:
        return {
            text_at(constraint, "metadata", "name"): constraint
            for constraint in self.objects
            if text_at(constraint, "metadata", "namespace") == namespace
        }


class _Timeline:
    """The history of one resource in one namespace: change ``i`` leads from state ``i`` to state ``i + 1``."""

    def __init__(self, changes: Iterable[_Change], namespace: str) -> None:
        self._changes = sorted(changes, key=attrgetter("end"))
        self._states: list[_State] = [None]
        for change in self._changes:
            self._states.append(change.apply(self._states[-1], namespace))

    def possible_states(self, request: Event) -> list[_State]:
        """Return the states that a request may have met, beginning with the one at its arrival."""
        arrival = bisect_right(self._changes, request.begin.timestamp(), key=attrgetter("end"))
        return [self._states[arrival], *self._stale_states(request, arrival), *self._later_states(request, arrival)]

    def _stale_states(self, request: Event, arrival: int) -> list[_State]:
        """Return the earlier states that may still have been in the cache of admission."""
        oldest = bisect_left(self._changes, request.begin.timestamp() - _CACHE_SECONDS, key=attrgetter("end"))
        return [self._states[i] for i in range(oldest, arrival) if self._changes[i].can_lag]

    def _later_states(self, request: Event, arrival: int) -> list[_State]:
        """Return the states after the changes that ran at the same time as a request."""
        end = request.end.timestamp()
        stop = bisect_right(self._changes, end + REQUEST_SECONDS, key=attrgetter("end"))
        concurrent = [i for i in range(arrival, stop) if self._changes[i].begin < end]

        # An admitted request was checked before its own charge to a quota. Which charge that is, is unknown, so rule
        # out only the states from the last concurrent charge of a quota onwards.
        if request.has_succeeded and not request.is_dry_run:
            last_charges = {self._changes[i].name: i for i in concurrent if self._changes[i].is_charge}
            stop = min(last_charges.values(), default=stop)
        return [self._states[i + 1] for i in concurrent if i < stop]


class LimitHistory:
    """Collects events in any order, then looks up the constraints in force at any of them."""

    def __init__(self) -> None:
        # The changes are keyed by resource and namespace; the namespace "" stands for the whole cluster.
        self._changes: defaultdict[tuple[str, str], list[_Change]] = defaultdict(list)
        self._timeline = cache(self._build_timeline)

    def begin_with(self, objects: list[Any]) -> None:
        """Record the constraints that the cluster had before the log began."""
        for resource, kind in KINDS.items():
            constraints = _trim_metadata(constraint for constraint in objects if text_at(constraint, "kind") == kind)
            self._changes[resource, ""].append(_Change(-math.inf, -math.inf, _Action.LIST, constraints))

    def add(self, event: Event) -> None:
        """Note what an event tells about constraints."""
        target = event.target
        if not event.has_succeeded or event.is_dry_run or target.api_group not in ("", "node.k8s.io"):
            return

        if target.resource == "namespaces" and event.verb == "create":
            self._add_namespace(event)
        elif target.resource in KINDS:
            change = _read_change(event)
            if change is not None:
                self._changes[target.resource, target.namespace].append(change)

    def _add_namespace(self, creation: Event) -> None:
        """Note that a new namespace has no constraints."""
        namespace = creation.target.name or text_at(creation.response_object, "metadata", "name")
        if not namespace:
            return
        time = creation.begin.timestamp()
        for resource in KINDS:
            self._changes[resource, namespace].append(_Change(time, time, _Action.RESET))

    def candidates(self, resource: str, namespace: str, event: Event) -> list[list[Any]]:
        """Return each set of objects that a request may have met; the first is the one at its arrival.

        :raises NotComparableError: if the log does not tell.
        """
        candidates: list[list[Any]] = []
        for state in self._timeline(resource, namespace).possible_states(event):
            if state is None:
                raise NotComparableError(f"the log does not tell which {resource} existed (see --limits)")
            objects = [state[name] for name in sorted(state)]
            if objects not in candidates:
                candidates.append(objects)
        return candidates

    def _build_timeline(self, resource: str, namespace: str) -> _Timeline:
        changes = list(self._changes[resource, ""])
        if namespace:
            changes += self._changes[resource, namespace]
        return _Timeline(changes, namespace)


def _read_change(event: Event) -> _Change | None:
    """Return what a successful request tells about constraints; None for any read but a complete list."""
    response = event.response_object
    kind = KINDS[event.target.resource]
    begin = event.begin.timestamp()
    end = event.end.timestamp()

    is_complete = not _PARTIAL_LIST.search(event.uri) and not text_at(response, "metadata", "continue")
    if event.verb == "list" and is_complete and text_at(response, "kind") == f"{kind}List":
        return _Change(begin, end, _Action.LIST, _trim_metadata(response.get("items") or ()))
    if event.verb in ("list", "get", "watch"):
        return None
    if event.verb == "deletecollection" and is_complete:
        return _Change(begin, end, _Action.RESET)

    # A deleted object stays until an update removes its last finalizer.
    is_deleted = event.verb == "delete" or at(response, ("metadata", "deletionTimestamp"))
    if is_deleted and not at(response, ("metadata", "finalizers")):
        return _Change(begin, end, _Action.DELETE, name=event.target.name)

    if text_at(response, "kind") == kind:
        objects = _trim_metadata([response])
        return _Change(begin, end, _Action.PUT, objects, event.target.name, is_charge=event.is_by_api_server)
    return _Change(begin, end, _Action.UNKNOWN)


def _trim_metadata(objects: Iterable[Any]) -> tuple[Any, ...]:
    """Drop the metadata that changes with every write."""
    trimmed = []
    for constraint in objects:
        if isinstance(constraint, dict):
            metadata = {key: text_at(constraint, "metadata", key) for key in ("name", "namespace")}
            trimmed.append(constraint | {"metadata": metadata})
    return tuple(trimmed)
