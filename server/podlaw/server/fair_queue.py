"""A bounded queue that gives each caller a fair share."""

import itertools
from collections import deque
from collections.abc import Iterator
from typing import Generic, TypeVar

Item = TypeVar("Item")


class QueueFull(Exception):
    """There is no place for another item of this caller."""


class FairQueue(Generic[Item]):
    """Callers take turns, whoever sends how much.

    If all places are taken, the caller with the most waiting items loses its last one to a caller with fewer.
    """

    def __init__(self, places: int, share: int) -> None:
        """Take how many items can wait, and how many of one caller can be taken out at the same time."""
        self._places = places
        self._share = share
        self._waiting: dict[str, deque[Item]] = {}
        self._taken: dict[str, int] = {}
        self._size = 0

    def __len__(self) -> int:
        """Return how many items wait."""
        return self._size

    def __iter__(self) -> Iterator[Item]:
        """Yield the items that wait."""
        return itertools.chain.from_iterable(self._waiting.values())

    def put(self, caller: str, item: Item) -> Item | None:
        """Add an item at the end of its caller's; return the item that had to leave for it, if there is one.

        :raises QueueFull: if the caller already has as many waiting items as any other.
        """
        own = self._waiting.get(caller, ())
        dropped = None
        if self._size >= self._places:
            most = max(self._waiting, key=lambda one: len(self._waiting[one]), default=caller)
            if len(self._waiting.get(most, ())) <= len(own) + 1:
                raise QueueFull
            dropped = self._waiting[most][-1]
            self.remove(most, dropped)
        self._waiting.setdefault(caller, deque()).append(item)
        self._size += 1
        return dropped

    def put_back(self, caller: str, item: Item) -> None:
        """Make an item that was taken out the next one, even if all places are taken."""
        self._waiting = {caller: deque(), **self._waiting}
        self._waiting[caller].appendleft(item)
        self._size += 1

    def take(self) -> tuple[str, Item] | None:
        """Take out the first item of the caller whose turn it is, with the caller; :meth:`done` ends its use."""
        for caller, items in self._waiting.items():
            if (taken := self._taken.get(caller, 0)) < self._share:
                item = items[0]
                del self._waiting[caller]
                if len(items) > 1:  # the caller goes to the end
                    items.popleft()
                    self._waiting[caller] = items
                self._size -= 1
                self._taken[caller] = taken + 1
                return caller, item
        return None

    def done(self, caller: str) -> None:
        """Say that an item which was taken out is no longer in use."""
        self._taken[caller] -= 1
        if not self._taken[caller]:
            del self._taken[caller]

    def remove(self, caller: str, item: Item) -> None:
        """Remove an item, if it still waits."""
        items = self._waiting.get(caller)
        if items is None or item not in items:
            return
        items.remove(item)
        self._size -= 1
        if not items:
            del self._waiting[caller]
