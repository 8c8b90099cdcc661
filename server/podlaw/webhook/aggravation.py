"""Compares the violations of a changed object with those of the stored one."""

from collections.abc import Iterable
from contextlib import suppress
from fractions import Fraction

from podlaw.engine.values.quantity import QuantityError, parse
from podlaw.v1 import policy_pb2 as pb

_Distances = dict[tuple[str, str, str], Fraction]


def new_or_worse(before: Iterable[pb.Finding], after: Iterable[pb.Finding]) -> list[pb.Finding]:
    """Return the findings that no earlier one excuses. Each excuses one of its rule that is no further from a bound."""
    excuses: dict[str, list[_Distances]] = {}
    for finding in before:
        excuses.setdefault(finding.name, []).append(_distances(finding))
    found = []
    for finding in after:
        now, unused = _distances(finding), excuses.get(finding.name, [])
        excuse = next((old for old in unused if all(now[key] <= old[key] for key in now.keys() & old.keys())), None)
        if excuse is None:
            found.append(finding)
        else:
            unused.remove(excuse)
    return found


def _distances(finding: pb.Finding) -> _Distances:
    """Return how far apart the sides are, for each comparison of amounts that caused a finding."""
    distances = {}
    for one in finding.comparisons:
        with suppress(QuantityError):
            distance = abs(parse(one.left_value).exact - parse(one.right_value).exact)
            distances[one.left, one.operator, one.right] = distance
    return distances
