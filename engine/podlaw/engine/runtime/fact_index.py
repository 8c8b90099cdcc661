"""Indexes a list of facts, so that a condition such as ``volume.name = mount.name`` needs no search."""

from collections import defaultdict, deque
from collections.abc import Callable, Sequence
from typing import Any

from podlaw.engine.runtime.facts import FactRecord

Fields = Callable[[FactRecord], Any]
"""Returns the value of a field of a fact, or the values of several."""


class FactIndex:
    """An index of a list of facts, by identity and by the values of some fields.

    It keeps the list alive, so that no other list gets the same id.
    """

    __slots__ = ("_positions", "elements", "groups")

    def __init__(self, elements: Sequence[FactRecord], fields: Fields) -> None:
        self.elements = elements
        self._positions: dict[FactRecord, int] = {}

        # First assume that each key is unique, so that each group is a tuple of one fact.
        keys = [*map(fields, elements)]
        groups_of_one = zip(elements, strict=True)
        self.groups: dict[Any, tuple[FactRecord, ...]] = dict(zip(keys, groups_of_one, strict=True))
        if len(self.groups) < len(keys):
            groups = defaultdict[Any, list[FactRecord]](list)
            # This is `groups[key].append(element)` for each fact, but the loop runs in C.
            deque(map(list.append, map(groups.__getitem__, keys), elements, strict=False), 0)
            self.groups = dict(zip(groups, map(tuple, groups.values()), strict=True))

    def positions(self) -> dict[FactRecord, int]:
        """Return the first index of each fact."""
        if not self._positions:
            for position, record in enumerate(self.elements):
                self._positions.setdefault(record, position)
        return self._positions
