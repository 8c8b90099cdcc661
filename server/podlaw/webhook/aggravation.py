"""Compares the violations of a changed object with those of the stored one."""

from collections.abc import Iterable
from contextlib import suppress
from fractions import Fraction

from podlaw.engine.values.quantity import QuantityError, parse
from podlaw.v1 import policy_pb2 as pb

_Distances = dict[tuple[str, str, str], Fraction]
"""How far apart the two amounts of each comparison are, by its left side, operator and right side."""


def new_or_worse(before: Iterable[pb.Finding], after: Iterable[pb.Finding]) -> list[pb.Finding]:
    """Return the findings that an update adds or makes worse.

    Each earlier finding excuses one later finding of the same name, unless that is further from a bound.
    """
    excuses: dict[str, list[_Distances]] = {}
    for finding in before:
        excuses.setdefault(finding.name, []).append(_distances(finding))

    unexcused = []
    for finding in after:
        distances = _distances(finding)
        unused = excuses.get(finding.name, [])
        excuse = next((old for old in unused if _is_no_worse(distances, old)), None)
        if excuse is None:
            unexcused.append(finding)
        else:
            unused.remove(excuse)
    return unexcused


def _is_no_worse(new: _Distances, old: _Distances) -> bool:
    return all(new[key] <= old[key] for key in new.keys() & old.keys())


def _distances(finding: pb.Finding) -> _Distances:
    """Return how far apart the sides are, for each comparison of amounts that caused a finding."""
    distances = {}
    for comparison in finding.comparisons:
        with suppress(QuantityError):
            distance = abs(parse(comparison.left_value).exact - parse(comparison.right_value).exact)
            distances[comparison.left, comparison.operator, comparison.right] = distance
    return distances
