"""Evaluates sync cycles of the eviction manager in sequence, and passes the state of each to the next."""

import json
from collections.abc import Callable, Iterator, Mapping, Sequence
from decimal import Decimal
from typing import Any, Final

from podlaw.engine.values.go_float32 import as_float32

MEMORIES: Final = ("history", "conditionsSeen", "observationsSeen")
"""The state that one cycle returns and the next one needs."""

_CYCLE_INPUTS: Final = ("at", "summary", "summaryAfterReclaim")
_THRESHOLD_FIELDS: Final = ("signal", "kind", "gracePeriod", "value", "minReclaim")
_EVICTION_LISTS: Final = {"pod": "pods", "message": "messages", "gracePeriodSeconds": "gracePeriodSeconds"}

_FLOAT32_DIGITS: Final = 9
"""So many significant digits identify any 32-bit float."""

_PLAIN_EXPONENTS: Final = range(-6, 21)
"""The powers of ten at which Go writes a number without an exponent."""

Conclusions = Mapping[str, Any]


def looks(steps: Sequence[Mapping[str, Any]], ask: Callable[[Conclusions], Conclusions]) -> Iterator[Conclusions]:
    """Yield the conclusions of each sync cycle; ``ask`` gets the inputs that change between cycles."""
    state: dict[str, Any] = {}
    for step in steps:
        inputs = {name: step[name] for name in _CYCLE_INPUTS if step.get(name) is not None}
        conclusions = ask({"at": "0s", "summary": {}, **inputs, **state})
        state = {name: conclusions.get(name, []) for name in MEMORIES}
        yield conclusions


def step_of(conclusions: Conclusions) -> dict[str, Any]:
    """Return the conclusions of one sync cycle in the case format."""
    observations = {
        signal: {"available": observation["available"], "capacity": observation["capacity"]}
        for signal, observation in conclusions.get("observations", {}).items()
    }
    return {
        "observations": observations,
        "quantities": conclusions.get("quantities", {}),
        "observed": conclusions.get("observed", []),
        "met": conclusions.get("met", []),
        "nodeConditions": conclusions.get("nodeConditions", []),
        "starved": conclusions.get("starved", []),
        "signals": conclusions.get("signals", []),
        "nodeReclaim": conclusions.get("nodeReclaim", {}),
        "evictions": outcomes(conclusions.get("evictions", [])),
        "localStorageEvicted": [
            {"pod": pod, "message": message} for pod, message in conclusions.get("localStorageMessage", {}).items()
        ],
        "admit": conclusions.get("admit", {}),
    }


def outcomes(evictions: Sequence[Mapping[str, Any]]) -> dict[str, dict[str, list[Any]]]:
    """Return the possible pods, messages and grace periods of evictions by signal, without duplicates."""
    by_signal: dict[str, dict[str, list[Any]]] = {}
    for eviction in evictions:
        possible = by_signal.setdefault(eviction["signal"], {name: [] for name in _EVICTION_LISTS.values()})
        for field, name in _EVICTION_LISTS.items():
            if eviction[field] not in possible[name]:
                possible[name].append(eviction[field])
    return by_signal


def thresholds_of(thresholds: Sequence[Mapping[str, Any]]) -> list[dict[str, Any]]:
    """Return thresholds in the case format, sorted by their JSON text."""
    entries = [{name: one[name] for name in _THRESHOLD_FIELDS if name in one} for one in thresholds]
    return sorted(entries, key=_encode_like_go)


def _encode_like_go(value: Any) -> str:
    """Return JSON as the recorder writes it in Go, so that thresholds sort as they do in recorded cases."""
    if isinstance(value, dict):
        members = [f"{json.dumps(name)}:{_encode_like_go(value[name])}" for name in sorted(value)]
        return "{" + ",".join(members) + "}"
    if isinstance(value, float):
        return _format_float32(value)
    return json.dumps(value)


def _format_float32(number: float) -> str:
    """Return a 32-bit float in the fewest digits that identify it, as Go's JSON encoder does."""
    candidates = (f"{number:.{digits}g}" for digits in range(1, _FLOAT32_DIGITS + 1))
    shortest = Decimal(next((text for text in candidates if as_float32(float(text)) == as_float32(number)), number))
    return f"{shortest:f}" if shortest.adjusted() in _PLAIN_EXPONENTS else f"{shortest:e}"
