"""Makes the random choices for one request, and notes the amounts used in it."""

import random
from collections import defaultdict
from collections.abc import Sequence
from typing import Any, Final

Object = dict[str, Any]

ODDITIES: Final = (0.0, 0.0, 0.02, 0.05, 0.12)
"""The probability of an unusual value, wherever one is possible; many requests have none."""


class Draw(random.Random):
    """Makes all choices of one request; the same seed makes the same ones.

    ``stored`` is true while an object is generated that is already in the cluster: it contains only readable amounts.
    ``requests`` and ``limits`` list the amounts of containers by resource, in thousandths, so that LimitRanges,
    Pod-level resources and nodes can be generated close to them. ``overhead`` has the amounts of the latest overhead.
    """

    def __init__(self, seed: str) -> None:
        """Take the seed."""
        super().__init__(seed)
        self.oddity = self.choice(ODDITIES)
        self.stored = False
        self.requests: dict[str, list[int]] = defaultdict(list)
        self.limits: dict[str, list[int]] = defaultdict(list)
        self.overhead: dict[str, int] = {}

    def chance(self, probability: float) -> bool:
        """Return true with a probability."""
        return self.random() < probability

    def odd(self, share: float = 1.0) -> bool:
        """Whether to do something unusual here; ``share`` makes it rarer than elsewhere."""
        return self.oddity > 0 and self.random() < self.oddity * share

    def some[T](self, options: Sequence[T], most: int) -> list[T]:
        """Return up to ``most`` different options, perhaps none."""
        return self.sample(options, self.randint(0, min(most, len(options))))
