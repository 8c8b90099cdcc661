"""Compares only some parts of facets, such as ``admission.allowed``.

A *part* is the name of a facet and some keys below it, joined by dots. A key can contain dots itself, as
``nvidia.com/gpu`` does. In a list, a part means that of each item.
"""

from collections.abc import Collection, Iterator
from typing import Any, Final

from podlaw.conformance.amounts import Keys, is_amount_list

_RECORDED_IN_PART: Final = frozenset({"admission", "steps", "onNode", "evictionOrder"})
"""In these facets, a key that a case lacks was not recorded. In the others, its absence is the answer."""


def facet_of(part: str) -> str:
    """Return the facet of a part."""
    return part.partition(".")[0]


def recorded_parts(facet: str, recorded: Any) -> set[str]:
    """Return the name of a facet, and all parts of its recorded answer."""
    return {facet} | {".".join((*path, key)) for path, fields in _objects((facet,), recorded) for key in fields}


def decides_any(facet: str, recorded: Any, parts: Collection[str]) -> bool:
    """Whether the recorded answer to a facet says what one of the parts must be, or that it must be absent."""
    return any(_decides(facet, recorded, part) for part in parts if facet_of(part) == facet)


def _decides(facet: str, recorded: Any, part: str) -> bool:
    if part == facet or facet not in _RECORDED_IN_PART or part in recorded_parts(facet, recorded):
        return True
    return any(is_amount_list(path) and _is_below(part, path) for path, _ in _objects((facet,), recorded))


def with_other_parts_as_recorded(path: Keys, parts: Collection[str], recorded: Any, answered: Any) -> Any:
    """Return a copy of the recorded value at a path, in which the named parts are as answered."""
    if ".".join(path) in parts:
        return answered
    if not any(_is_below(part, path) for part in parts):
        return recorded

    if isinstance(recorded, list) and isinstance(answered, list) and len(recorded) == len(answered):
        return [with_other_parts_as_recorded(path, parts, *pair) for pair in zip(recorded, answered, strict=True)]
    if not isinstance(recorded, dict) or not isinstance(answered, dict):
        return answered  # it has another shape, so it lacks the parts

    fields = {}
    for key in recorded | answered:
        inner = (*path, key)
        if ".".join(inner) in parts:
            if key in answered:
                fields[key] = answered[key]
        elif key in recorded:
            nothing: Any = {} if isinstance(recorded[key], dict) else None
            fields[key] = with_other_parts_as_recorded(inner, parts, recorded[key], answered.get(key, nothing))
    if path == ("admission",) and answered.get("distinctErrors"):  # it says how to read the errors
        fields["distinctErrors"] = True
    return fields


def _is_below(part: str, path: Keys) -> bool:
    return part.startswith(f"{'.'.join(path)}.")


def _objects(path: Keys, value: Any) -> Iterator[tuple[Keys, dict[str, Any]]]:
    """Yield each object in a value, with its path."""
    if isinstance(value, list):
        for item in value:
            yield from _objects(path, item)
    elif isinstance(value, dict):
        yield path, value
        for key, inner in value.items():
            yield from _objects((*path, key), inner)
