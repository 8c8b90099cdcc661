"""Generates the emptyDirs of a stored Pod, and what a resize does to its volumes.

podlaw compares only the number, names, sizes and media of volumes, so nothing else changes.
"""

from collections.abc import Callable
from typing import Final

from recorder.differential.amounts import size, written
from recorder.differential.draw import Draw, Object

_NAMES: Final = ("scratch", "shared-memory")


def add_empty_dirs(draw: Draw, spec: Object) -> None:
    """Put two emptyDirs, which no container mounts, before the other volumes."""
    spec["volumes"] = [*(_empty_dir(draw, name) for name in _NAMES), *spec.get("volumes", ())]


def resize(draw: Draw, spec: Object) -> None:
    """Change the volumes of a Pod that got emptyDirs from :func:`add_empty_dirs`."""
    draw.choice(_EDITS)(draw, spec)


def _empty_dir(draw: Draw, name: str) -> Object:
    source: Object = {"medium": "Memory"} if draw.chance(0.6) else {}
    if draw.chance(0.8):
        source["sizeLimit"] = written(draw, size(draw, "memory"))
    return {"name": name, "emptyDir": source}


def _any_source(draw: Draw, spec: Object) -> Object:
    source: Object = draw.choice(spec["volumes"][: len(_NAMES)])["emptyDir"]
    return source


def _set_size(draw: Draw, spec: Object) -> None:
    _any_source(draw, spec)["sizeLimit"] = written(draw, size(draw, "memory"))


def _remove_size(draw: Draw, spec: Object) -> None:
    _any_source(draw, spec).pop("sizeLimit", None)


def _replace(draw: Draw, spec: Object) -> None:
    spec["volumes"][0] = _empty_dir(draw, draw.choice((_NAMES[0], "renamed")))


def _add(draw: Draw, spec: Object) -> None:
    spec["volumes"].append(_empty_dir(draw, "added"))


def _swap(_: Draw, spec: Object) -> None:
    first, second, *others = spec["volumes"]
    spec["volumes"] = [second, first, *others]


def _omit(_: Draw, spec: Object) -> None:
    """Leave out all volumes; only one if some are mounted, because podlaw does not check mounts."""
    if any("volumeMounts" in container for container in (*spec["containers"], *spec.get("initContainers", ()))):
        del spec["volumes"][0]
    else:
        del spec["volumes"]


_EDITS: Final[tuple[Callable[[Draw, Object], None], ...]] = (
    *[_set_size] * 4,
    *(_remove_size, _replace, _replace, _add, _swap, _omit),
)
