"""Compares an answer with the recorded one, field by field, except for orders that Kubernetes leaves undefined.

Some facets have a *normalizer*, which runs first. That of ``rankingTies``, for example, turns both ``[["b", "a"]]`` and
``[["a", "b"]]`` into the latter. ``docs/conformance.md`` lists the rules.
"""

import json
import math
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass
from decimal import Decimal
from itertools import groupby, zip_longest
from typing import Any, Final

from podlaw.conformance.case_files.amounts import spelled_as_recorded
from podlaw.conformance.case_files.earlier_warnings import worded_as_expected
from podlaw.messages.responses.readable_amounts import readable_sizes

_RELATIVE_TOLERANCE: Final = 1e-6
_MAX_STABLY_SORTED: Final = 12
"""Kubernetes' sort keeps the order of equal pods up to this number of pods; beyond it, their order is undefined."""

_ANNOTATION_PREFIX: Final = "LimitRanger plugin set: "
ABSENT: Final = "(absent)"
_AMOUNTS: Final = ("requests", "limits", "memoryVolumes")


@dataclass(frozen=True, slots=True)
class Difference:
    """A field in which an answer differs from the recorded one. ``place`` is its path."""

    place: str
    recorded: str
    answered: str


def differences(
    facet: str, recorded: Any, answered: Any, expect: Mapping[str, Any], *, by_value: bool = False
) -> list[Difference]:
    """Return where the answer to a facet differs from the recorded one; ``expect`` contains all recorded facets.

    In ``admission``, ``steps``, ``onNode`` and ``evictionOrder``, only the recorded parts are compared.
    With ``by_value``, the spelling of amounts does not matter.
    """
    if by_value:
        answered = spelled_as_recorded((facet,), recorded, answered)
    try:
        normalize = _NORMALIZERS.get(facet)
        pair = normalize(recorded, answered, expect) if normalize else (recorded, answered)
        return list(differing_paths(facet, *pair))
    except ArithmeticError, AttributeError, LookupError, StopIteration, TypeError, ValueError:  # of another shape
        return [Difference(facet, _text(recorded), _text(answered))]


def differing_paths(path: str, recorded: Any, answered: Any, by_element: bool = False) -> Iterator[Difference]:
    """Yield where two JSON values differ. Lists of different lengths differ as a whole, unless ``by_element``."""
    if isinstance(recorded, dict) and isinstance(answered, dict):
        for key in sorted(recorded.keys() | answered.keys()):
            key_path = f"{path}.{key}" if path else key
            yield from differing_paths(key_path, recorded.get(key, ABSENT), answered.get(key, ABSENT), by_element)
    elif isinstance(recorded, list) and isinstance(answered, list) and (by_element or len(recorded) == len(answered)):
        for number, (expected, actual) in enumerate(zip_longest(recorded, answered, fillvalue=ABSENT)):
            yield from differing_paths(f"{path}[{number}]", expected, actual, by_element)
    elif not _is_equal(recorded, answered):
        yield Difference(path, _text(recorded), _text(answered))


def _is_equal(recorded: Any, answered: Any) -> bool:
    if isinstance(recorded, float | Decimal) or isinstance(answered, float | Decimal):
        are_numbers = isinstance(recorded, int | float | Decimal) and isinstance(answered, int | float | Decimal)
        return are_numbers and math.isclose(float(recorded), float(answered), rel_tol=_RELATIVE_TOLERANCE)
    return type(recorded) is type(answered) and bool(recorded == answered)


def _text(value: Any) -> str:
    if isinstance(value, Decimal):  # JSON would print it as a string
        return str(value)
    return value if value == ABSENT else json.dumps(value, sort_keys=True, ensure_ascii=False, default=str)


Pair = tuple[Any, Any]
Normal = Callable[[Any, Any, Mapping[str, Any]], Pair]
"""A normalizer: it rewrites the recorded and the answered value of a facet so that equivalent ones become equal.

Its third argument holds all recorded facets of the case.
"""


def _ignore_order(recorded: Any, answered: Any, _: Mapping[str, Any]) -> Pair:
    return _sort_as_json(recorded), _sort_as_json(answered)


def _normalize_warnings(recorded: Any, answered: Any, _: Mapping[str, Any]) -> Pair:
    """Spell sizes as the service does. The rules alone, which earlier releases recorded, give thousandths of a byte."""
    recorded, answered = list(map(readable_sizes, recorded)), list(map(readable_sizes, answered))
    return sorted(recorded), sorted(worded_as_expected(answered, recorded))


def _sort_as_json(items: Iterable[Any]) -> list[Any]:
    return sorted(items, key=lambda item: json.dumps(item, sort_keys=True, default=str))


def in_recorded_order(recorded: str, answered: str) -> str:
    """Return the recorded annotation if the answered one differs only in its order, and else the answered one."""
    return recorded if _clauses(recorded) == _clauses(answered) else answered


def _clauses(text: str) -> Any:
    """Return the clauses of an annotation, sorted, each with its sorted resources."""
    if not text.startswith(_ANNOTATION_PREFIX):
        return text
    clauses = text.removeprefix(_ANNOTATION_PREFIX).split("; ")
    return _sort_as_json(_split_clause(clause) for clause in clauses)


def _split_clause(clause: str) -> list[Any]:
    """Split a clause such as ``memory, cpu request for container app``, and sort its resources."""
    for separator in (" request for ", " limit for "):
        if separator in clause:
            resources, _, container = clause.partition(separator)
            return [sorted(resources.split(", ")), separator, container]
    return [clause, "", ""]


def _normalize_admission(recorded: Any, answered: Any, _: Mapping[str, Any]) -> Pair:
    """Normalize ``{"allowed": false, "stage": ..., "errors": [...]}``. An error is a text, or has a ``type``."""
    if any(isinstance(error, dict) and not error["type"] for error in recorded.get("errors", ())):
        errors = [error | {"type": ""} if isinstance(error, dict) else error for error in answered["errors"]]
        answered = answered | {"errors": errors}  # the short answer of the service has no types
    pair = _canonical_admission(recorded, like=recorded), _canonical_admission(answered, like=recorded)

    # If one side reports equal errors only once, as an API server does, drop the duplicates of both.
    if recorded.get("distinctErrors") or answered.get("distinctErrors"):
        for side in pair:
            side.pop("distinctErrors", None)
            if "errors" in recorded:
                side["errors"] = [error for error, _ in groupby(side["errors"])]
    return pair


def _canonical_admission(admission: Any, *, like: Any) -> dict[str, Any]:
    """Keep the keys that ``like`` has, sort the errors, and order the annotation as it is there."""
    fields = {key: admission[key] for key in like if key in admission}
    if "errors" in fields:
        fields["errors"] = _sort_as_json(fields["errors"])
    if "annotation" in fields:
        fields["annotation"] = in_recorded_order(like["annotation"], fields["annotation"])
    return fields


def _normalize_injection(recorded: Any, answered: Any, _: Mapping[str, Any]) -> Pair:
    """Normalize ``{"resources": {...}, "annotation": "LimitRanger plugin set: ..."}``."""
    annotation = in_recorded_order(recorded["annotation"], answered.get("annotation", ""))
    return (
        {"resources": recorded["resources"], "annotation": recorded["annotation"]},
        {"resources": answered.get("resources"), "annotation": annotation},
    )


def _normalize_validation(recorded: Any, answered: Any, _: Mapping[str, Any]) -> Pair:
    """Sort the errors of each LimitRange or quota in ``[[error, error], []]``."""
    return [_sort_as_json(errors) for errors in recorded], [_sort_as_json(errors) for errors in answered]


def _normalize_quantity(recorded: Any, answered: Any, _: Mapping[str, Any]) -> Pair:
    """Let ``"1.50"`` and ``1.5`` match a ``value`` of ``"1.5"``, but not ``"1500m"``, which is yet to be parsed."""
    is_equal = "value" in recorded and Decimal(recorded["value"]) == Decimal(str(answered["value"]))
    return recorded, answered | {"value": recorded["value"]} if is_equal else answered


def _tie_names(expect: Mapping[str, Any]) -> dict[str, str]:
    """Map Pods that rank equally to a shared label, such as ``one of a, b``, if their order is undefined."""
    if len(expect.get("ranking", ())) <= _MAX_STABLY_SORTED:
        return {}
    return {pod: f"one of {', '.join(sorted(tie))}" for tie in expect.get("rankingTies", ()) for pod in tie}


def _name_as_recorded(answered: str, ranking: list[str]) -> str:
    """Turn ``shop/db`` into ``db`` if the recorded ranking has that name twice. The service tells such Pods apart."""
    _, _, name = answered.rpartition("/")
    return name if ranking.count(name) > 1 else answered


def _normalize_ranking(recorded: Any, answered: Any, expect: Mapping[str, Any]) -> Pair:
    """Turn ``["b", "a", "c", ...]`` into ``["one of a, b", "one of a, b", "c", ...]`` if a and b tie."""
    answered = [_name_as_recorded(pod, recorded) for pod in answered]
    ties = _tie_names({**expect, "ranking": recorded})
    if not ties or sorted(recorded) != sorted(answered):
        return recorded, answered
    return [ties.get(pod, pod) for pod in recorded], [ties.get(pod, pod) for pod in answered]


def _normalize_evicted(recorded: Any, answered: Any, expect: Mapping[str, Any]) -> Pair:
    """Turn ``"a"`` into ``"one of a, b"`` if a and b tie."""
    answered = _name_as_recorded(answered, expect.get("ranking", []))
    ties = _tie_names(expect)
    return ties.get(recorded, recorded), ties.get(answered, answered)


def _normalize_ties(recorded: Any, answered: Any, _: Mapping[str, Any]) -> Pair:
    return sorted(map(sorted, recorded)), sorted(map(sorted, answered))


def _normalize_skipped(recorded: Any, answered: Any, expect: Mapping[str, Any]) -> Pair:
    """Ignore pods that tie with the evicted one: they can come before or after it."""
    ties = _tie_names(expect)
    evicted_tie = ties.get(expect.get("evicted", ""))
    ignored = {pod for pod, tie in ties.items() if tie == evicted_tie}
    return sorted(set(recorded) - ignored), sorted(set(answered) - ignored)


def _normalize_steps(recorded: Any, answered: Any, _: Mapping[str, Any]) -> Pair:
    """Normalize ``[{"signals": [...], "evictions": {...}}, ...]``, the cycles of the eviction manager."""
    if len(recorded) != len(answered):
        return recorded, answered
    recorded_steps = [_canonical_step(step, like=step) for step in recorded]
    answered_steps = [_canonical_step(answer, like=step) for answer, step in zip(answered, recorded, strict=True)]
    return recorded_steps, answered_steps


def _canonical_step(step: Any, *, like: Any) -> dict[str, Any]:
    """Keep the keys that ``like`` has. Where Kubernetes iterates over a map, sort the possible outcomes."""
    fields = {}
    for key in like:
        value = step.get(key, ABSENT)
        if key in ("signals", "starved"):
            value = _sort_as_json([] if value in (ABSENT, None) else value)
        elif key == "evictions":
            outcomes = {} if value in (ABSENT, None) else value
            value = {signal: _sort_each_list(outcome) for signal, outcome in outcomes.items()}
        fields[key] = value
    return fields


def _sort_each_list(lists: Mapping[str, Any]) -> dict[str, list[Any]]:
    return {name: _sort_as_json(items) for name, items in lists.items()}


def _normalize_on_node(recorded: Any, answered: Any, _: Mapping[str, Any]) -> Pair:
    return recorded, _drop_unrecorded_keys(answered, recorded, "")


def _drop_unrecorded_keys(value: Any, recorded: Any, name: str) -> Any:
    """Return a value without the keys that were not recorded; lists of amounts stay whole.

    ``name`` is the value's key. It is empty for a container, which could itself be called ``limits``.
    """
    if name in _AMOUNTS or not isinstance(value, dict) or not isinstance(recorded, dict):
        return value
    return {
        key: _drop_unrecorded_keys(value[key], inner, "" if name == "containers" else key)
        for key, inner in recorded.items()
        if key in value
    }


def _normalize_eviction_order(recorded: Any, answered: Any, _: Mapping[str, Any]) -> Pair:
    """Return each order that differs as one string, from the first rank that differs."""
    recorded_orders = {}
    answered_orders = {}
    for signal, pods in recorded.items():
        if signal not in answered:
            recorded_orders[signal] = pods
        elif answered[signal] != pods:
            pairs = zip_longest(pods, answered[signal])
            start = next(index for index, (expected, actual) in enumerate(pairs) if expected != actual)
            recorded_orders[signal] = _describe_order(pods, start)
            answered_orders[signal] = _describe_order(answered[signal], start)
    return recorded_orders, answered_orders


def _describe_order(pods: list[str], start: int) -> str:
    return f"from place {start + 1}: {', '.join(pods[start:]) or 'none'}"


_NORMALIZERS: Final[dict[str, Normal]] = {
    "onNode": _normalize_on_node,
    "evictionOrder": _normalize_eviction_order,
    "admission": _normalize_admission,
    "warnings": _normalize_warnings,
    "limitRangerInject": _normalize_injection,
    "limitRangerCheck": _ignore_order,
    "limitRangeValidation": _normalize_validation,
    "resourceQuotaValidation": _normalize_validation,
    "quantity": _normalize_quantity,
    "ranking": _normalize_ranking,
    "evicted": _normalize_evicted,
    "rankingTies": _normalize_ties,
    "skipped": _normalize_skipped,
    "steps": _normalize_steps,
}
