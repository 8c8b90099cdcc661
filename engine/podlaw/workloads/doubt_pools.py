"""Clears many *doubts*, the sets of constraints that a workload could get, with one trial.

A workload without a namespace has a doubt for each namespace. So that the time does not grow with workloads times
namespaces, one trial covers a *pool* of doubts. If their constraints give a Pod the same defaults, one more of them
can only reject more. So workloads that pass all of them together pass each alone.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import Final

from podlaw.manifests.json_path import changed
from podlaw.manifests.units.contents import DoubtfulConstraints
from podlaw.manifests.units.state import OBJECT_INPUTS
from podlaw.manifests.units.subjects import reset_usage
from podlaw.workloads.range_defaults import RangeDefaults
from podlaw.workloads.trial_failures import read_usage
from podlaw.workloads.trials import Trial, Trials

_MAX_CONSTRAINTS: Final = 256
"""A request takes no more LimitRanges than this."""

_Pool = list[DoubtfulConstraints]


def drop_cleared(
    trials: Trials, defaults: RangeDefaults, doubts: Sequence[DoubtfulConstraints]
) -> list[DoubtfulConstraints]:
    """Return those doubts that no pool clears, so that each needs a trial of its own."""
    cleared = {doubt for pool in _form_pools(trials, defaults, doubts) for doubt in _find_cleared(trials, pool)}
    return [doubt for doubt in doubts if doubt not in cleared]


def _form_pools(trials: Trials, defaults: RangeDefaults, doubts: Iterable[DoubtfulConstraints]) -> Iterable[_Pool]:
    """Group the doubts that give the same defaults to the same workloads, beside the same other objects."""
    pools = defaultdict(list)
    for doubt in doubts:
        is_unknown = not doubt.constraints or any(item.unknown_resources for item in doubt.constraints)
        if is_unknown or any(map(read_usage, doubt.constraints)) or trials.find_namespace_in_use(doubt.constraints):
            continue  # the usage of a quota would be lost in a pool
        if amounts := defaults.find(trials, doubt.namespace, doubt.constraints):
            pools[amounts, frozenset(doubt.places), *doubt.quota_users].append(doubt)
    return pools.values()


def _find_cleared(trials: Trials, pool: _Pool) -> _Pool:
    """Return the doubts of a pool that pass together. A pool that fails proves nothing, so its halves are tried."""
    if len(pool) <= 1:
        return []
    if _passes(trials, pool):
        return pool
    half = len(pool) // 2
    return _find_cleared(trials, pool[:half]) + _find_cleared(trials, pool[half:])


def _passes(trials: Trials, pool: _Pool) -> bool:
    constraints = [  # under new names, because those of one name would replace each other
        replace(constraint, value=changed(constraint.value, ("metadata",), {"name": f"pool-{number}"}))
        for number, constraint in enumerate(constraint for doubt in pool for constraint in doubt.constraints)
    ]
    if len(constraints) > _MAX_CONSTRAINTS:
        return False
    namespace, places, users = pool[0].namespace, pool[0].places, pool[0].quota_users  # the same in the whole pool
    own = [item for item in trials.unit.subjects if item.namespace == namespace and item.place in places]
    others = [item for item in users if item.kind not in OBJECT_INPUTS or item.place not in places]
    return _admits_all(trials.prepare(namespace, own + others, map(reset_usage, constraints)))


def _admits_all(trial: Trial) -> bool:
    """Whether all objects certainly pass, alone and together."""
    answers = []
    for subject in trial.documents.subjects:  # one at a time, so that the first rejection ends the work
        answer = trial.evaluate_one(subject)
        if answer.verdict is None or answer.refused:  # it is malformed, or rejected
            return False
        answers.append(answer)
    if not trial.documents.state.quotas:
        return True
    total = trial.add_up(answers)
    adds_doubt = any(alone.reason != together.reason for alone, together in zip(answers, total.together, strict=True))
    return not adds_doubt and total.describe_shortage() is None
