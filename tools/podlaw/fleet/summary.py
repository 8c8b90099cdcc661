"""Sums up a tally: what is refused or changes, by cause, by namespace and by workload.

A tally counts *facts*, which are tuples such as ``("answered", "Pod")``: a kind, then the fields in :data:`FIELDS`.
The *source* of a fact says whether its Pods are running, or only planned in the template of a workload.
"""

import hashlib
import json
from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import Any, Final

from podlaw.fleet.counting import MISSING_CALL, RUNNING, Fact, Tally

FIELDS: Final = {
    "answered": ("kind",),
    **dict.fromkeys(
        ("refused", "also refused", "admitted", "changed", "warned", "house warning", "also house warning"),
        ("source", "workload", "rule", "reason", "namespace"),
    ),
    "refused before": ("workload",),
    "class": ("before", "after"),
    "reserved": ("source", "namespace", "resource", "side"),
    "failed": ("place", "object", "reason"),
    "unchecked": ("workload", "reason"),
    "warning": ("place", "reason"),
    "note": ("text",),
    MISSING_CALL: (),
    "left": ("reason",),
    **dict.fromkeys(("over", "near"), ("node", "pod", "part", "used", "limit")),
    "first": ("node", "pod", "signals"),
}
"""The names of the fields of each kind of fact."""


@dataclass(frozen=True, slots=True)
class Finding:
    """What many Pods have in common: their workload, the rule, the reason, and how many they are."""

    workload: str
    rule: str
    reason: str
    count: int
    namespace: str = ""
    """The namespace of the workload, with its cluster if there are several."""
    is_further: bool = False
    """Whether another finding counts the same Pods."""


def facts(tally: Tally, kind: str) -> list[Fact]:
    """Return the fields of all facts of a kind, sorted."""
    return sorted(fact[1:] for fact in tally if fact[0] == kind)


def number(tally: Tally, kind: str) -> int:
    """Return how often facts of a kind were found."""
    return sum(count for fact, count in tally.items() if fact[0] == kind)


def is_complete(tally: Tally) -> bool:
    """Whether there are objects, and all were checked."""
    kinds = {fact[0] for fact in tally}
    return "answered" in kinds and not kinds & {"failed", "unchecked", MISSING_CALL}


def findings(tally: Tally, kind: str) -> list[Finding]:
    """Return the findings of a kind, such as ``refused``, the largest first.

    A workload has as many Pods as run, or as it wants if those are more.
    """
    by_workload: dict[str, dict[str, list[Finding]]] = {}
    for (fact_kind, *fields), count in tally.items():
        if fact_kind in (kind, f"also {kind}"):
            source, workload, rule, reason, *namespace = fields
            finding = Finding(workload, rule, reason, count, "".join(namespace), is_further=fact_kind != kind)
            by_workload.setdefault(workload, {}).setdefault(source, []).append(finding)

    counted: list[Finding] = []
    for by_source in by_workload.values():
        counted += _of_larger_source(by_source)
    return sorted(counted, key=_largest_first)


def _of_larger_source(by_source: dict[str, list[Finding]]) -> list[Finding]:
    """Return the findings about the running Pods of a workload, or about its planned ones if those are more."""
    larger = max(by_source, key=lambda source: (pod_count(by_source[source]), source == RUNNING))
    return by_source[larger]


def _largest_first(finding: Finding) -> tuple[int, str, bool, str, str]:
    return -finding.count, finding.workload, finding.is_further, finding.rule, finding.reason


def pod_count(found: Iterable[Finding]) -> int:
    """Return how many Pods or other objects findings are about."""
    return sum(finding.count for finding in found if not finding.is_further)


def reserved(tally: Tally, side: int) -> dict[str, Counter[str]]:
    """Return what the Pods of each namespace request in total, by resource, in thousandths.

    Running Pods count. In a namespace without any, the Pods that its workloads want count instead.
    """
    totals: dict[str, dict[str, Counter[str]]] = {}
    for (kind, *fields), count in tally.items():
        if kind == "reserved" and fields[-1] == str(side):
            source, namespace, resource, _ = fields
            totals.setdefault(namespace, {}).setdefault(source, Counter())[resource] += count
    return {name: sources.get(RUNNING) or next(iter(sources.values())) for name, sources in totals.items()}


def digest(tally: Tally) -> str:
    """Return the digest of a tally; it does not depend on the order in which parts were counted."""
    return hashlib.sha256(json.dumps(sorted(tally.items())).encode()).hexdigest()


def lines(tally: Tally) -> Iterator[dict[str, Any]]:
    """Yield all facts as JSON values, sorted."""
    for (kind, *fields), count in sorted(tally.items()):
        yield {"fact": kind, **dict(zip(FIELDS[kind], fields, strict=True)), "count": count}
