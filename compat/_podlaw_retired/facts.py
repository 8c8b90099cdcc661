"""Functions of ``engine.syntax.facts`` in fccbed1."""

from collections.abc import Iterator, Sequence
from itertools import combinations


def subsets(names: Sequence[str]) -> Iterator[str]:
    """Yield each choice of some names as one text, the shortest first."""
    return (" ".join(some) for size in range(len(names)) for some in combinations(names, size + 1))
