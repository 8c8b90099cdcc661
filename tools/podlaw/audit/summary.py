"""Sums up a tally: what is refused or changes, by cause, by namespace and by workload."""

import hashlib
import json
from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import Any

from podlaw.audit.rows import FIELDS, RUNNING, Row, RowKind, Tally


@dataclass(frozen=True, slots=True)
class Finding:
    """What many Pods have in common: their workload, the rule, the reason, and how many they are."""

    workload: str
    rule: str
    reason: str
    count: int
    namespace: str
    """The namespace of the workload, with its cluster if there are several."""
    is_further: bool
    """Whether another finding counts the same Pods."""


def fields_of(tally: Tally, kind: str) -> list[Row]:
    """Return the fields of all rows of a kind, sorted."""
    return sorted(row[1:] for row in tally if row[0] == kind)


def number(tally: Tally, kind: str) -> int:
    """Return how often rows of a kind were found."""
    return sum(count for row, count in tally.items() if row[0] == kind)


def is_complete(tally: Tally) -> bool:
    """Whether there are objects, and all were checked."""
    kinds = {row[0] for row in tally}
    return RowKind.ANSWERED in kinds and not kinds & {RowKind.ERROR, RowKind.NOT_CHECKED, RowKind.MISSING_CALL}


def findings(tally: Tally, kind: str) -> list[Finding]:
    """Return the findings of a kind, such as ``refused``, the largest first.

    A workload has as many Pods as run, or as it wants if those are more.
    """
    by_workload: dict[str, dict[str, list[Finding]]] = {}
    for (row_kind, *fields), count in tally.items():
        if row_kind in (kind, f"also {kind}"):
            source, workload, rule, reason, namespace = fields
            finding = Finding(workload, rule, reason, count, namespace, is_further=row_kind != kind)
            by_workload.setdefault(workload, {}).setdefault(source, []).append(finding)

    counted = (finding for by_source in by_workload.values() for finding in _of_larger_source(by_source))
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
        if kind == RowKind.REQUESTS and fields[-1] == str(side):
            source, namespace, resource, _ = fields
            totals.setdefault(namespace, {}).setdefault(source, Counter())[resource] += count
    return {name: sources.get(RUNNING) or next(iter(sources.values())) for name, sources in totals.items()}


def digest(tally: Tally) -> str:
    """Return the digest of a tally; it does not depend on the order in which parts were counted."""
    return hashlib.sha256(json.dumps(sorted(tally.items())).encode()).hexdigest()


def lines(tally: Tally) -> Iterator[dict[str, Any]]:
    """Yield all rows as JSON values, sorted."""
    for (kind, *fields), count in sorted(tally.items()):
        yield {"fact": kind, **dict(zip(FIELDS[kind], fields, strict=True)), "count": count}
