"""Finds the changes in an update that could make the violation of a house rule worse.

From the conditions of a rule, the engine derives its *hazards*: the kinds of change that work against the rule. For
``container.limits.memory > 8Gi``, one hazard is "a container's memory limit goes up, to more than 8Gi". If an update
raises the limit of the container ``app`` from 12Gi to 16Gi, that change matches the hazard, and is risky for ``app``.
"""

from collections import defaultdict
from collections.abc import Sequence
from fractions import Fraction
from typing import Any, NamedTuple

from podlaw.engine.syntax.outline import ANY_RESOURCE, Hazard
from podlaw.evaluation.updates.changes import Change, find_changes
from podlaw.evaluation.updates.violations import INEQUALITIES, Revision, Violation
from podlaw.manifests.json_path import changed, steps_of
from podlaw.manifests.units.subjects import LIMITING
from podlaw.v1 import policy_pb2 as pb


class RiskyChange(NamedTuple):
    """A change of an amount, and the hazard that it matches."""

    hazard: Hazard
    change: Change


class _Binding(NamedTuple):
    """A variable of ``for each`` and what it stands for, such as ``container`` and ``app``."""

    variable: str
    name: str


class ObjectDiff:
    """The changes that an update makes to the amounts of an object, both as written and with their defaults."""

    def __init__(self, kind: str, before: Revision, after: Revision) -> None:
        self._kind = kind
        self._changes_by_path: dict[tuple[str, ...], list[Change]] = {}
        self._pairs = [(before.value, after.value)]
        if kind not in LIMITING:  # LimitRanges and quotas arrive with their defaults
            self._pairs.append((_with_defaults(before), _with_defaults(after)))

    def find_matches(self, hazard: Hazard) -> list[Change]:
        """Return the changes that a hazard describes."""
        if hazard.kind != self._kind:
            return []
        return [change for change in self._changes_at(hazard.path) if _matches(change, hazard)]

    def _changes_at(self, path: tuple[str, ...]) -> list[Change]:
        if path not in self._changes_by_path:
            changes = (change for old, new in self._pairs for change in find_changes(old, new, path))
            self._changes_by_path[path] = list(dict.fromkeys(changes))
        return self._changes_by_path[path]


class RiskyChanges:
    """The changes in an update that match the hazards of one rule."""

    def __init__(self, diff: ObjectDiff, hazards: Sequence[Hazard]) -> None:
        self.hazards = hazards
        self._by_binding: dict[_Binding | None, list[RiskyChange]] = defaultdict(list)
        """Under None are the changes that affect every violation of the rule."""

        seen = set()
        for hazard in hazards:
            for change in diff.find_matches(hazard):
                binding = _affected_binding(hazard, change)
                key = binding, hazard, change.amount.resource
                if key not in seen:  # one change of a resource stands for all
                    seen.add(key)
                    self._by_binding[binding].append(RiskyChange(hazard, change))

    def affecting(self, violation: Violation) -> list[RiskyChange]:
        """Return the changes that bear on one violation. Those of its own container or volume come first."""
        bindings = [_Binding(variable, name) for variable, name in violation.bindings.items()]
        return [change for binding in (*bindings, None) for change in self._by_binding[binding]]


def _affected_binding(hazard: Hazard, change: Change) -> _Binding | None:
    """Return the one container, volume or the like for which a change matters; None if it matters for all."""
    if hazard.row and change.amount.owner:
        return _Binding(variable=hazard.row, name=change.amount.owner)
    return None


def _matches(change: Change, hazard: Hazard) -> bool:
    """Whether a change has the direction and the resource of a hazard, and ends beyond its bound, if it has one."""
    if hazard.move != change.move or hazard.resource not in (change.amount.resource, ANY_RESOURCE):
        return False
    if not hazard.bound:
        return True
    symbol, number = hazard.bound
    return bool(INEQUALITIES[symbol](change.value, Fraction(number)))


def _with_defaults(revision: Revision) -> Any:
    value = revision.value
    for amount in revision.verdict.values:
        if amount.origin.kind != pb.ORIGIN_KIND_DECLARED:
            value = changed(value, steps_of(amount.path), amount.value)
    return value
