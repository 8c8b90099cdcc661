"""Compares only some fields of facets, such as ``admission.allowed``.

A *selector* is the name of a facet and some keys below it, joined by dots. A key can contain dots itself, as
``nvidia.com/gpu`` does. In a list, a selector applies to each item.
"""

from collections.abc import Collection, Iterable, Iterator
from typing import Any, Final

from podlaw.cases.answering.facets import VALIDATIONS
from podlaw.cases.answering.own_facets import OUTCOME
from podlaw.conformance.case_files.amounts import Keys, is_amount_list
from podlaw.manifests.json_path import is_below

DECISION_PARTS: Final = ("admission.allowed", "onNode.admitted", OUTCOME, *VALIDATIONS)
"""The parts of a case that say whether its object is admitted."""

_RECORDED_IN_PART: Final = frozenset({"admission", "steps", "onNode", "evictionOrder"})
"""In these facets, a key that a case lacks was not recorded. In the others, its absence is the answer."""


def facet_of(selector: str) -> str:
    """Return the facet of a selector."""
    return selector.partition(".")[0]


def list_selectors(facet: str, recorded: Any) -> set[str]:
    """Return the name of a facet, and the selectors of all fields in its recorded answer."""
    return {facet} | {".".join((*path, key)) for path, fields in _objects((facet,), recorded) for key in fields}


def decides_any(facet: str, recorded: Any, selectors: Collection[str]) -> bool:
    """Whether the recorded answer to a facet says what a selected field must be, or that it must be absent.

    ``{"allowed": true}`` decides ``admission.allowed``, but not ``admission.stage``, which was merely not recorded.
    """
    return any(_decides(facet, recorded, selector) for selector in selectors if facet_of(selector) == facet)


def _decides(facet: str, recorded: Any, selector: str) -> bool:
    if selector == facet or facet not in _RECORDED_IN_PART or selector in list_selectors(facet, recorded):
        return True
    return any(
        is_amount_list(path) and is_below(selector, [".".join(path)]) for path, _ in _objects((facet,), recorded)
    )


def overlaps_any(part: str, selectors: Collection[str]) -> bool:
    """Whether a selector names a part of a facet, something around it, or something within it."""
    return part in selectors or is_below(part, selectors) or any(is_below(selector, [part]) for selector in selectors)


def find_compared_facet(parts: Iterable[str], facets: Collection[str], selectors: Collection[str]) -> str:
    """Return the facet of the first of some parts that a replay compares; "" if it compares none."""
    return next((facet_of(part) for part in parts if facet_of(part) in facets and overlaps_any(part, selectors)), "")


def overlay_selected(path: Keys, selectors: Collection[str], recorded: Any, answered: Any) -> Any:
    """Return the recorded value at a path, with the selected fields as answered. Only these can then differ.

    With the selector ``admission.allowed``::

        recorded  {"allowed": true,  "stage": ""}
        answered  {"allowed": false, "stage": "limitRanger"}
        result    {"allowed": false, "stage": ""}
    """
    if ".".join(path) in selectors:
        return answered
    if not any(is_below(selector, [".".join(path)]) for selector in selectors):
        return recorded

    if isinstance(recorded, list) and isinstance(answered, list) and len(recorded) == len(answered):
        return [overlay_selected(path, selectors, *pair) for pair in zip(recorded, answered, strict=True)]
    if isinstance(recorded, dict) and isinstance(answered, dict):
        return _overlay_object(path, selectors, recorded, answered)
    return answered  # it has another shape, so it lacks the selected fields


def _overlay_object(path: Keys, selectors: Collection[str], recorded: dict[str, Any], answered: dict[str, Any]) -> Any:
    fields = {}
    for key in recorded | answered:
        inner = (*path, key)
        if ".".join(inner) in selectors:
            if key in answered:
                fields[key] = answered[key]
        elif key in recorded:
            if_absent: Any = {} if isinstance(recorded[key], dict) else None
            fields[key] = overlay_selected(inner, selectors, recorded[key], answered.get(key, if_absent))
    if path == ("admission",) and answered.get("distinctErrors"):  # it says how to read the errors
        fields["distinctErrors"] = True
    return fields


def _objects(path: Keys, value: Any) -> Iterator[tuple[Keys, dict[str, Any]]]:
    """Yield each object in a value, with its path."""
    if isinstance(value, list):
        for item in value:
            yield from _objects(path, item)
    elif isinstance(value, dict):
        yield path, value
        for key, inner in value.items():
            yield from _objects((*path, key), inner)
