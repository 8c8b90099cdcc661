"""Reduces each kind of difference to a small case, with Kubernetes' answer as the expected one."""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from itertools import count
from typing import Any, Final

from recorder.differential.comparing import Comparison
from recorder.differential.reducing import CaseReducer
from recorder.differential.tally import Case, Found

Ask = Callable[[Case], Comparison]

MAX_QUESTIONS: Final = 1500
"""The number of smaller cases that are tried for one difference."""
TWINS: Final = {"pod": "oldPod", "persistentVolumeClaim": "oldPersistentVolumeClaim"}
"""The new and the old object of an update."""


@dataclass(frozen=True, slots=True)
class Difference:
    """One reduced case: the kinds of its differences, and the number of cases with the first kind."""

    kinds: tuple[str, ...]
    count: int
    case: Case


def reduced_differences(found: Mapping[str, Found], ask: Ask) -> Iterator[Difference]:
    """Yield the differences, the most frequent first.

    If even the smallest case of a kind shows an earlier kind, too, it is a consequence of that one, and not yielded.
    """
    shown: set[str] = set()
    numbers = count(1)
    for kind, one in sorted(found.items(), key=lambda item: (-item[1].count, item[0])):
        if kind in shown:
            continue
        case, comparison = _reduced(kind, one.case, ask)
        if not comparison.kinds & shown:
            case["id"] += f"/{next(numbers)}"  # one request can show several differences
            yield Difference((kind, *sorted(comparison.kinds - {kind})), one.count, case)
        shown |= comparison.kinds


def _reduced(kind: str, case: Case, ask: Ask) -> tuple[Case, Comparison]:
    """Return the smallest case with a kind of difference, and its comparison.

    Smaller cases must not cause new errors in Kubernetes or update other fields. Otherwise, the result could show a
    different problem.
    """
    errors, changes = ask(case).errors, _updated(case["input"])
    questions = 0

    def differs(given: Any) -> bool:
        nonlocal questions
        if questions >= MAX_QUESTIONS or not _updated(given) <= changes:
            return False
        questions += 1
        comparison = ask({**case, "input": given})
        return kind in comparison.kinds and comparison.errors <= errors

    case = {**case, "input": CaseReducer(differs, TWINS).reduce(case["input"])}
    comparison = ask(case)
    source = f"recorded from Kubernetes {case['kubernetes']} by the differential test"
    fields = {"source": source, "note": kind, "input": case["input"], "expect": comparison.expect}
    return {"id": case["id"], "kubernetes": case["kubernetes"], **fields}, comparison


def _updated(given: Mapping[str, Any]) -> set[str]:
    """Return the fields that an update changes, without indices."""
    pairs = [(given.get(new, {}), given.get(old, {})) for new, old in TWINS.items()]
    return {path for new, old in pairs for path in _changes(new, old, "")} if "operation" in given else set()


def _changes(new: Any, old: Any, path: str) -> Iterator[str]:
    if isinstance(new, dict) and isinstance(old, dict):
        for key in new.keys() | old.keys():
            yield from _changes(new.get(key), old.get(key), f"{path}.{key}")
    elif isinstance(new, list) and isinstance(old, list) and len(new) == len(old):
        for pair in zip(new, old, strict=True):
            yield from _changes(*pair, f"{path}[]")
    elif new != old:
        yield path
