"""A bounded queue that gives each caller a fair share.

The server tells callers apart by their certificate, token or address.
"""

import itertools
from collections import deque
from collections.abc import Iterator

from podlaw.messages.requests.status import BusyError


class FairQueue[Item]:
    """A queue in which callers take turns, no matter how much each one sends.

    If the queue is full, the caller with the most waiting items loses its last one to a caller with fewer.
    """

    def __init__(self, places: int, share: int) -> None:
        """Make room for ``places`` waiting items. Each caller can have ``share`` items in use at the same time."""
        self._max_size = places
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
        """Add an item behind the others of its caller. Return the item that was dropped to make room, if any.

        :raises BusyError: if the queue is full, and the caller would have as many waiting items as any other.
        """
        dropped = None
        if self._size >= self._max_size:
            busiest = max(self._waiting, key=self._count_waiting, default=caller)
            if self._count_waiting(busiest) <= self._count_waiting(caller) + 1:
                raise BusyError
            dropped = self._waiting[busiest][-1]
            self.remove(busiest, dropped)

        self._waiting.setdefault(caller, deque()).append(item)
        self._size += 1
        return dropped

    def _count_waiting(self, caller: str) -> int:
        return len(self._waiting.get(caller, ()))

    def put_back(self, caller: str, item: Item) -> None:
        """Make an item that was taken out the next one, even if the queue is full."""
        self._waiting = {caller: deque(), **self._waiting}  # moves the caller to the front, with its items
        self._waiting[caller].appendleft(item)
        self._size += 1

    def take(self) -> Item | None:
        """Return the first item of the caller whose turn it is. The item is in use until :meth:`done`."""
        for caller, items in self._waiting.items():
            in_use = self._taken.get(caller, 0)
            if in_use >= self._share:
                continue

            item = items.popleft()
            self._size -= 1
            self._taken[caller] = in_use + 1

            # The order of the keys is the order of turns, so the caller moves to the end.
            del self._waiting[caller]
            if items:
                self._waiting[caller] = items
            return item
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
