"""The results of a run so far: counts, and an example of each kind of difference."""

import json
from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Final

from recorder.differential.comparing import Comparison
from recorder.differential.podlaw import Rule

Case = dict[str, Any]


@dataclass(slots=True)
class Found:
    """One kind of difference: how many cases have it, and the smallest of them."""

    count: int
    case: Case

    def merge(self, other: Found) -> None:
        """Add the cases of another part of the run."""
        self.count += other.count
        self.case = min(self.case, other.case, key=_size)


def _size(case: Case) -> tuple[int, str]:
    return len(json.dumps(case["input"])), case["id"]


@dataclass(slots=True)
class Tally:
    """Counts of a run.

    ``requests`` counts by operation and verdict, ``out_of_scope`` by the fields of errors that were left out,
    ``denied`` by rule, ``unanswered`` by Kubernetes' reason.
    """

    requests: Counter[tuple[str, str]] = field(default_factory=Counter)
    out_of_scope: Counter[str] = field(default_factory=Counter)
    partly_compared: int = 0
    denied: Counter[Rule] = field(default_factory=Counter)
    unanswered: Counter[str] = field(default_factory=Counter)
    differing: int = 0
    found: dict[str, Found] = field(default_factory=dict)

    def add(self, case: Case, comparison: Comparison) -> None:
        """Count one case."""
        self.requests[operation(case["input"]), comparison.verdict] += 1
        self.out_of_scope.update(set(comparison.out_of_scope))
        self.partly_compared += bool(comparison.out_of_scope)
        if comparison.unanswered:
            self.unanswered[comparison.unanswered] += 1
        self.differing += bool(comparison.kinds)
        self._merge({kind: Found(1, case) for kind in comparison.kinds})

    def merge(self, other: Tally) -> None:
        """Add the counts of another part of the run."""
        for name in ("requests", "out_of_scope", "denied", "unanswered"):
            getattr(self, name).update(getattr(other, name))
        self.partly_compared += other.partly_compared
        self.differing += other.differing
        self._merge(other.found)

    def _merge(self, found: Mapping[str, Found]) -> None:
        for kind, one in found.items():
            if kind in self.found:
                self.found[kind].merge(one)
            else:
                self.found[kind] = one


def operation(given: Mapping[str, Any]) -> str:
    """Return the operation of a request, such as ``Pod resize``: one of the generator's kinds."""
    if "operation" not in given:
        return next(kind for name, kind in _OF_NODES.items() if name in given)
    kind = next(kind for name, kind in _OF_INPUT.items() if name in given)
    return f"{kind} {given.get('subresource') or given['operation'].lower()}"


_OF_INPUT: Final = {
    "pod": "Pod",
    "persistentVolumeClaim": "claim",
    "limitRanges": "LimitRange",
    "resourceQuotas": "quota",
}
"""The kind of the object that a request is about, by the first of these inputs that it has."""

_OF_NODES: Final = {
    "steps": "node pressure",
    "signal": "node ranking",
    "summary": "node storage",
    "pod": "node cgroups",
    "kubeletConfig": "node thresholds",
}
"""The operation of a case about a node, by the first of these inputs that it has."""
