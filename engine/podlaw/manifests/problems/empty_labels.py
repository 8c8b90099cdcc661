"""Reads a label or annotation without a value as "", as the API server does. Charts often render one."""

from typing import Any, Final

from podlaw.manifests.json_path import steps_of
from podlaw.manifests.objects.kinds import shipped_kinds

_TEXT_MAPS: Final = frozenset({"labels", "annotations", "matchLabels"})
_NOT_WRITTEN: Final = frozenset({"status", "managedFields"})
"""These large fields come from a cluster, which stores no nulls."""
_MAX_DEPTH: Final = 16


def fill_empty_labels(value: Any, depth: int = 0) -> Any:
    """Return a copy of an object with "" for each null among its labels and annotations, and those of its templates."""
    if not isinstance(value, dict | list) or depth > _MAX_DEPTH:
        return value
    if isinstance(value, list):
        return [fill_empty_labels(item, depth + 1) for item in value]

    filled = dict(value)
    for key, child in value.items():
        if key in _TEXT_MAPS and isinstance(child, dict):
            filled[key] = child | {name: "" for name, text in child.items() if text is None and not _names_class(name)}
        elif key not in _NOT_WRITTEN:
            filled[key] = fill_empty_labels(child, depth + 1)
    return filled


def _names_class(key: str) -> bool:
    """Whether "" would hide the default class, which an object gets when `kubectl apply` drops this annotation."""
    paths = (path for entry in shipped_kinds().classes.values() for path in entry.get("whenAbsent", ()))
    return ("metadata", "annotations", key) in map(steps_of, paths)
