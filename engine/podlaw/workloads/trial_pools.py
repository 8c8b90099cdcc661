"""Passes many trials at once, so that the time does not grow with workloads times namespaces.

A workload without a namespace is tried under the constraints of each namespace. If these give a Pod the same defaults,
one more of them can only reject more. So workloads that pass all of them together, as a *pool*, pass each alone. A pool
that fails proves nothing: it is halved, and what remains is tried in the usual way.
"""

from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable, Sequence
from dataclasses import replace
from typing import Final

from podlaw.manifests.json_path import changed
from podlaw.manifests.units.contents import DoubtfulConstraints
from podlaw.manifests.units.subjects import Subject

_MAX_CONSTRAINTS: Final = 256
"""A request takes no more LimitRanges than this."""


def drop_passing(
    doubts: Sequence[DoubtfulConstraints],
    describe_defaults: Callable[[DoubtfulConstraints], Hashable | None],
    passes: Callable[[DoubtfulConstraints], bool],
) -> list[DoubtfulConstraints]:
    """Return the doubts that do not pass in a pool. One whose defaults are described as None joins no pool."""
    pools = defaultdict(list)
    for number, doubt in enumerate(doubts):
        if (defaults := describe_defaults(doubt)) is not None:
            pools[defaults, frozenset(doubt.places), *doubt.quota_users].append(number)

    passed = set()
    waiting = list(pools.values())
    while waiting:
        pool = waiting.pop()
        if len(pool) < 2:  # noqa: PLR2004 - one trial needs no pool
            continue
        constraints = _join_constraints(doubts[number] for number in pool)
        if len(constraints) <= _MAX_CONSTRAINTS and passes(doubts[pool[0]]._replace(constraints=constraints)):
            passed.update(pool)
        else:
            half = len(pool) // 2
            waiting += pool[:half], pool[half:]
    return [doubt for number, doubt in enumerate(doubts) if number not in passed]


def _join_constraints(pool: Iterable[DoubtfulConstraints]) -> list[Subject]:
    """Return the constraints of a pool under new names, because those of one name would replace each other."""
    constraints = (constraint for doubt in pool for constraint in doubt.constraints)
    return [
        replace(constraint, value=changed(constraint.value, ("metadata",), {"name": f"pool-{number}"}))
        for number, constraint in enumerate(constraints)
    ]
