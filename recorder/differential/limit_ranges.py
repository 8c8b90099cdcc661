"""Generates LimitRanges with bounds at, just above or just below the amounts of the request."""

from collections.abc import Iterable
from typing import Final

from podlaw.manifests.json_path import text_at
from recorder.differential import texts
from recorder.differential.amounts import near, size, written
from recorder.differential.draw import Draw, Object

_ORDERED: Final = ("min", "defaultRequest", "default", "max")
"""The lists of an item, from the smallest amounts to the largest."""
_RATIOS: Final = (1000, 1000, 1500, 2000, 3000, 4000, 10000)
_BAD_TYPES: Final = ("", "Node", "container", "example.com/Job", "a/b/c", "Pods", "-", "T" * 64)

_EMPTY: Final[tuple[Object, ...]] = ({}, {"limits": None}, {"limits": []})


def limit_ranges(draw: Draw, kind: str) -> list[Object]:
    """Return up to three LimitRanges for a request to create or change a Pod or a claim."""
    draw.stored = True
    most = draw.choice((0, 1, 1, 1, 2, 3)) if not draw.chance(0.3) else 0
    names = [f"{texts.label(draw)[:50]}-{number}" for number in range(most)]
    return [limit_range(draw, name, kind) for name in names]


def limit_range(draw: Draw, name: str, kind: str = "") -> Object:
    """Return a LimitRange with items for a kind of object, and sometimes for others."""
    metadata = {"name": name, "namespace": draw.choice(texts.NAMESPACES)}
    types = ["Container", "Pod"] if kind == "Pod" else ["PersistentVolumeClaim"]
    chosen = draw.some(types, 2) or [types[0]]
    if draw.chance(0.15):
        chosen = list(dict.fromkeys((*chosen, "PersistentVolumeClaim")))
    if draw.odd():
        chosen.append(draw.choice((*_BAD_TYPES, *chosen)))
    items = [_item(draw, one) for one in chosen]
    spec: Object = {"limits": items}
    if draw.odd(0.2):
        spec = draw.choice(_EMPTY)
    return {"apiVersion": "v1", "kind": "LimitRange", "metadata": metadata, "spec": spec}


def _item(draw: Draw, kind: str) -> Object:
    made: Object = {"type": kind}
    for resource in _resources(draw, kind):
        for field, amount in _bounds(draw, kind, resource).items():
            made.setdefault(field, {})[resource] = written(draw, amount)
    unbounded = kind == "PersistentVolumeClaim" and not draw.odd()
    if unbounded and "storage" not in {**made.get("min", {}), **made.get("max", {})}:
        made["max"] = {"storage": written(draw, size(draw, "storage"))}
    return made


def _resources(draw: Draw, kind: str) -> list[str]:
    if kind == "PersistentVolumeClaim":
        return ["storage"] if not draw.odd() else [draw.choice(("storage", "cpu", "gpus", "requests.storage"))]
    found = draw.some(("cpu", "memory"), 2) or ["cpu"]
    if draw.chance(0.15):
        found.append(draw.choice(("ephemeral-storage", *(list(draw.requests) or ["cpu"]))))
    if draw.odd():
        found.append(draw.choice((*texts.MISNAMED, *texts.EXTENDED, *texts.HUGE_PAGES)))
    return list(dict.fromkeys(found))


def _bounds(draw: Draw, kind: str, resource: str) -> dict[str, int]:
    """Return the bounds of one resource: close to the requested amounts, and mostly in a valid order."""
    requests, limits = draw.requests.get(resource), draw.limits.get(resource)
    low = min(requests) if requests else size(draw, resource)
    high = max((*(limits or ()), *(requests or (low,))))
    if kind == "Pod":
        low, high = sum(requests or [low]), sum(limits or [high])
    defaults = kind == "Container" or draw.odd(0.5)
    fields = draw.some(_ORDERED if defaults else _ORDERED[::3], 3) or ["max"]
    found = {field: _bound(draw, low if field in _ORDERED[:2] else max(low, high), field) for field in fields}
    if not draw.odd():
        ordered = [field for field in _ORDERED if field in found]
        found = dict(zip(ordered, sorted(found.values()), strict=True))
    if draw.chance(0.1):
        found["maxLimitRequestRatio"] = draw.choice(_RATIOS) if not draw.odd() else draw.choice((1, 999, 1001))
    return found


def _bound(draw: Draw, amount: int, field: str) -> int:
    """Return a bound that mostly allows an amount, often exactly."""
    if draw.chance(0.12):
        return near(draw, amount)
    if draw.chance(0.5):
        return amount
    return amount * draw.choice((1, 2, 4)) if field in ("max", "default") else amount // draw.choice((1, 2, 4))


def move_to_namespace(subject: Object, constraints: Iterable[Object]) -> None:
    """Put LimitRanges or quotas into the namespace of a Pod or claim, because the recorder applies all that it gets."""
    if namespace := text_at(subject, "metadata", "namespace"):
        for constraint in constraints:
            if text_at(constraint, "metadata", "namespace"):
                constraint["metadata"]["namespace"] = namespace
