"""Reads and changes JSON values by path."""

import re
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from typing import Any, Final

Steps = tuple[str | int, ...]
"""A path: the keys and indexes that lead to a value."""

_STEP: Final = re.compile(r"\[([^\]]*)\]|([^.\[\]]+)")


def at(value: Any, steps: Steps, default: Any = None) -> Any:
    """Return the value at a path, ``default`` if there is none."""
    for step in steps:
        if type(value) is dict or isinstance(value, Mapping):  # the first test is faster
            value = value.get(step, default)
            if value is default:
                break
        elif isinstance(value, list) and isinstance(step, int) and 0 <= step < len(value):
            value = value[step]
        else:
            return default
    return value


def text_at(value: Any, *steps: str | int) -> str:
    """Return the text at a path, "" if there is none."""
    text = at(value, steps)
    return text if isinstance(text, str) else ""


def items_at(value: Any, *path: str) -> list[Any]:
    """Return the list at a path, empty if there is none."""
    items = at(value, path)
    return items if isinstance(items, list) else []


def fields_at(value: Any, *path: str | int) -> dict[str, Any]:
    """Return the object at a path, empty if there is none."""
    fields = at(value, path)
    return fields if isinstance(fields, dict) else {}


class ShapeError(Exception):
    """An object that does not have the shape of its kind; the text says where and what."""


def checked_at(value: Any, *path: str) -> Any:
    """Return the value at a path of an object, or None; raise :class:`ShapeError` if a parent is not an object."""
    for number, step in enumerate(path):
        if not isinstance(value, dict):
            if value is None:
                return None
            raise ShapeError(f"{'.'.join(path[:number]) or 'it'} is not an object")
        value = value.get(step)
    return value


def object_at(value: Any, *path: str) -> dict[str, Any]:
    """Return the object at a path; raise :class:`ShapeError` if there is none."""
    target = checked_at(value, *path)
    if not isinstance(target, dict):
        raise ShapeError(f"{'.'.join(path)} is {'missing' if target is None else 'not an object'}")
    return target


def objects_at(value: Any, *path: str) -> list[dict[str, Any]]:
    """Return the list of objects at a path, empty if nothing is there; raise :class:`ShapeError` for other shapes."""
    items = checked_at(value, *path)
    if items is None:
        return []
    if not isinstance(items, list) or not all(isinstance(item, dict) for item in items):
        raise ShapeError(f"{'.'.join(path)} is not a list of objects")
    return items


def other_settings(value: Any, known: Collection[str], prefix: str = "") -> Iterator[str]:
    """Yield the dotted paths of the fields that are set, and are not at or below a known path; lists add no step.

    With ``known = ["strategy.type"]``, ``{"strategy": {"type": "A", "hook": "B"}}`` yields ``strategy.hook``.
    """
    items = value if isinstance(value, list) else [value]
    for item in items:
        if not isinstance(item, dict):
            continue
        for key, setting in item.items():
            path = f"{prefix}{key}"
            if not setting or path in known:
                continue
            leads_to_known = isinstance(setting, dict | list) and any(name.startswith(f"{path}.") for name in known)
            if leads_to_known:
                yield from other_settings(setting, known, f"{path}.")
            else:
                yield path[:100]


def merged(value: Any, patch: Any) -> Any:
    """Return a copy of a JSON value with the fields of a patch."""
    if not isinstance(value, dict) or not isinstance(patch, dict):
        return patch
    return value | {key: merged(value.get(key), inner) for key, inner in patch.items()}


def changed(value: Any, steps: Steps, new: Any) -> Any:
    """Return a copy of a value with ``new`` at a path, or with nothing there if ``new`` is None."""
    step, *rest = steps
    if isinstance(step, int):
        item = changed(value[step], tuple(rest), new) if rest else new
        return [*value[:step], *([] if item is None else [item]), *value[step + 1 :]]

    copy = dict(value or {})
    if rest:
        copy[step] = changed(copy.get(step), tuple(rest), new)
    elif new is None:
        copy.pop(step, None)
    else:
        copy[step] = new
    return copy


def map_texts(value: Any, change: Callable[[str], Any], change_key: Callable[[str], str] = str) -> Any:
    """Return a copy of a value in which each text is changed, at any depth."""
    if isinstance(value, dict):
        return {change_key(key): map_texts(inner, change, change_key) for key, inner in value.items()}
    if isinstance(value, list):
        return [map_texts(item, change, change_key) for item in value]
    return change(value) if isinstance(value, str) else value


def set_nested(tree: dict[Any, Any], steps: Iterable[str | int], new: Any) -> None:
    """Set a value in nested dictionaries, and create those that are missing on the way. An index is a key too."""
    *parents, last = steps
    for step in parents:
        tree = tree.setdefault(step, {})
    tree[last] = new


def children(value: Any) -> Iterable[tuple[Any, Any]]:
    """Return the keys or indexes of a value, each with what it holds. A scalar has none."""
    if isinstance(value, dict):
        return value.items()
    return enumerate(value) if isinstance(value, list) else ()


def leaves(value: Any, steps: Steps = ()) -> Iterator[tuple[Steps, Any]]:
    """Yield each scalar in a value with its path, which begins with ``steps``."""
    if not isinstance(value, dict | list):
        yield steps, value
    for step, inner in children(value):
        yield from leaves(inner, (*steps, step))


def path_text(steps: Steps) -> str:
    """Return a path as Kubernetes writes it, such as ``spec.containers[0].resources``."""
    return "".join(f"[{step}]" if isinstance(step, int) else f".{step}" for step in steps).lstrip(".")


def steps_of(path: str) -> Steps:
    """Return the steps of a path such as ``spec.containers[0]``."""
    return tuple(int(bracketed) if bracketed.isdigit() else bracketed or key for bracketed, key in _STEP.findall(path))


def is_below(path: str, others: Collection[str]) -> bool:
    """Whether a dotted path leads through one of the others."""
    return any(path[:end] in others for end, character in enumerate(path) if character == ".")
