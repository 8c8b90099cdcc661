"""An *influence* is a change of an amount, together with whether it raises or lowers the value of a term.

This is the influence of "the memory limit goes up" on some terms, where `limit` is that limit, or else 0:

    term                              raises   dependence    via_max_or_min   bound of the change
    limit                             yes      DIRECT        no
    16Gi - limit                      no       COMPUTED      no
    max of limit for each container   yes      DIRECT        yes
    limit > 8Gi                       yes      CONDITIONAL   no               > 8Gi

A condition rises if it becomes true, or holds by a wider margin.

The webhook compares the findings before and after an update. Two attributes of the change tell it when that is enough:

- ``comparison``: a finding shows both sides of `limit > 8Gi`, so they measure what the change does.
- ``only_tests_presence``: `request is absent` holds or does not. If it held before too, nothing has become worse.
"""

from collections.abc import Iterable
from dataclasses import replace
from enum import Enum, auto
from typing import Any, Final, NamedTuple

from podlaw.engine.syntax.outline import Hazard, Move

Change = Hazard
"""What an update does to an amount. It is reported as a hazard only if it raises the condition of a denial."""

SAME_RESOURCE: Final = "="
"""Stands for the resource in an influence on a resource list: each entry depends on the amount of its own resource."""


class Dependence(Enum):
    """How a value depends on an amount."""

    DIRECT = auto()
    """The value is the amount itself, so a bound on the value is a bound on the amount."""
    COMPUTED = auto()
    """The value is computed from the amount, as a sum is."""
    CONDITIONAL = auto()
    """The amount reaches the value through a condition."""


class Influence(NamedTuple):
    """A change, and whether it raises or lowers the value of a term."""

    change: Change
    raises: bool
    dependence: Dependence
    via_max_or_min: bool = False
    """If so, the value can stay as it is: 9Gi can become 10Gi unseen beside a limit of 12Gi."""

    @property
    def adds_or_removes(self) -> bool:
        """Whether the change is about the presence of the amount, rather than its size."""
        return self.change.move in (Move.ADDED, Move.REMOVED)

    def with_change(self, **attributes: Any) -> Influence:
        """Return a copy in which some attributes of the change are replaced."""
        return self._replace(change=replace(self.change, **attributes))


Influences = frozenset[Influence]


def negate(influences: Iterable[Influence]) -> Influences:
    """Return the influences on the opposite value, such as `not a` or `0 - a`."""
    return frozenset(influence._replace(raises=not influence.raises) for influence in influences)


def both_ways(influences: Iterable[Influence]) -> Influences:
    """Return the influences on a value that each change can either raise or lower."""
    return frozenset(influence._replace(raises=raises) for influence in influences for raises in (True, False))


def for_resource(influences: Influences, resource: str) -> Influences:
    """Return the influences on one entry of a resource list."""
    return frozenset(
        influence.with_change(resource=resource) if influence.change.resource == SAME_RESOURCE else influence
        for influence in influences
    )


def hidden_from_finding(influences: Iterable[Influence]) -> Influences:
    """Return the influences on a condition about which a finding tells nothing, such as the `where` of an `any`."""
    return frozenset(
        influence.with_change(comparison=(), only_tests_presence=False)
        if influence.dependence is Dependence.CONDITIONAL
        else influence
        for influence in influences
    )
