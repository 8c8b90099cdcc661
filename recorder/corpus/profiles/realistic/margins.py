"""Moves the usage in a summary to where Kubernetes' answer is about to change, so that a small mistake changes it."""

from bisect import bisect_left
from collections.abc import Callable, Sequence
from functools import partial
from typing import Final

from recorder.chain import Kubernetes
from recorder.corpus.objects import MI
from recorder.differential.draw import Draw, Object

_MOST_STEPS: Final = 8192


def narrow_ranking(given: Object, kubernetes: Kubernetes) -> None:
    """Raise the usage of each Pod until it is just behind the one before it."""
    answer = partial(kubernetes, given, "ranking", "rankingTies")
    before, (source, measure) = answer(), given["signal"].split(".")
    if before["rankingTies"] or source == "pid":
        return
    entries = {entry["podRef"]["uid"]: entry for entry in given["summary"]["pods"]}
    by_name = {pod["metadata"]["name"]: entries.get(pod["metadata"]["uid"], {}) for pod in given["nodePods"]}
    for name in before["ranking"][1:]:
        entry = by_name[name]
        if source.endswith("fs"):
            field, step = ("usedBytes", MI) if measure == "available" else ("inodesUsed", 1)
            parts = [one.get(part, {}) for one in entry.get("containers", [])[:1] for part in ("rootfs", "logs")]
            _move([(part, field) for part in parts], step, answer)
        else:
            _move([(entry.get("memory", {}), field) for field in ("workingSetBytes", "usageBytes")], MI, answer)


def narrow_local_storage(given: Object, draw: Draw, kubernetes: Kubernetes) -> None:
    """Move most usages of a Pod next to their limits, on the side where they are."""
    answer = partial(kubernetes, given, "localStorageEviction")
    for entry in given["summary"]["pods"]:
        of_containers = [one.get(draw.choice(("rootfs", "logs")), {}) for one in entry.get("containers", ())]
        for part in (entry["ephemeral-storage"], *entry.get("volume", ()), *of_containers):
            if draw.chance(0.6):
                for step in (MI, -MI):
                    _move([(part, "usedBytes")], step, answer)


def _move(figures: Sequence[tuple[Object, str]], step: int, answer: Callable[[], Object]) -> None:
    """Add as many steps to some figures as leave the answer the same. If no number changes it, add none."""
    starts = [(part, field, part[field]) for part, field in figures if field in part]
    before = answer()

    def move(steps: int) -> None:
        for part, field, start in starts:
            part[field] = max(start + steps * step, 0)

    def changes(steps: int) -> bool:
        move(steps)
        return answer() != before

    move(bisect_left(range(_MOST_STEPS), x=True, key=changes) - 1 if changes(_MOST_STEPS) else 0)
