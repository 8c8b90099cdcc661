"""Functions that generated code called in 13b3c2b."""

from collections.abc import Iterable, Iterator, Sequence
from functools import partial, reduce
from typing import Any

from podlaw.engine.values.functions import MAX_REMEMBERED, MAX_REMEMBERED_LENGTH, Quantities, added, combined
from podlaw.engine.values.quantity import Quantity, larger


def remember(known: dict[Any, Any], texts: Any, value: object) -> None:
    """Cache the result of a definition for a short text, or several; at most :data:`MAX_REMEMBERED` are kept."""
    if len(str(texts)) <= MAX_REMEMBERED_LENGTH:
        if len(known) >= MAX_REMEMBERED:
            known.clear()
        known[texts] = value


def present(values: Iterable[Any]) -> Iterator[Any]:
    """Return the values that are not absent."""
    return (value for value in values if value is not None)


def sum_maps(maps: Iterable[Quantities]) -> Quantities:
    """Return the sums of sets of quantities, per resource and in the given order."""
    return reduce(partial(combined, combine=added), maps, dict[str, Quantity]())


def largest_map(maps: Iterable[Quantities]) -> Quantities:
    """Return the largest of each resource; of equals the first."""
    return reduce(partial(combined, combine=larger), maps, dict[str, Quantity]())


def map_of(pairs: Iterable[tuple[str, Quantity | None]]) -> Quantities:
    """Return a set of quantities without the absent ones."""
    return {name: amount for name, amount in pairs if amount is not None}


def keys_of(*maps: Quantities) -> Sequence[str]:
    """Return the distinct resources of several sets, in order of appearance."""
    return tuple(dict.fromkeys(name for amounts in maps for name in amounts))


def running(source: Iterable[Any], amount: Any, counts: Any, add: Any, start: Any) -> Iterator[tuple[Any, Any]]:
    """Yield each element with the sum of the amounts up to and including it; only elements that count are added."""
    total = start
    for element in source:
        if counts(element):
            more = amount(element)
            if more is not None:
                total = more if total is None else add(total, more)
        yield element, total
