"""Indexes a list of facts, so that a condition such as ``volume.name = mount.name`` needs no search."""

from collections import defaultdict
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
        self.groups: dict[Any, list[FactRecord]] = defaultdict(list)
        for element in elements:
            self.groups[fields(element)].append(element)

    def positions(self) -> dict[FactRecord, int]:
        """Return the first index of each fact."""
        if not self._positions:
            for position, record in enumerate(self.elements):
                self._positions.setdefault(record, position)
        return self._positions
