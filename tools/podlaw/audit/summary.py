"""Sums up a tally: what is refused or changes, by cause, by namespace and by workload."""

import hashlib
import json
from collections import Counter, defaultdict
from collections.abc import Iterator
from typing import Any

from podlaw.audit.rows import FIELDS, RUNNING, FindingRow, RequestsRow, Row, RowKind, Tally

Findings = dict[FindingRow, int]
"""How many Pods or other objects each row is about."""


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


def findings(tally: Tally, kind: str) -> Findings:
    """Return the findings of a kind, such as ``refused``, the largest first.

    A workload has as many Pods as run, or as it wants if those are more.
    """
    by_workload: dict[str, dict[str, Findings]] = defaultdict(lambda: defaultdict(dict))
    for row, count in tally.items():
        if row[0] in (kind, f"also {kind}"):
            finding = FindingRow(*row)
            by_workload[finding.workload][finding.source][finding] = count

    counts: Findings = {}
    for by_source in by_workload.values():
        counts |= by_source[max(by_source, key=lambda source: (pod_count(by_source[source]), source == RUNNING))]
    order = sorted(counts, key=lambda row: (-counts[row], row.workload, row.is_further, row.rule, row.reason))
    return {finding: counts[finding] for finding in order}


def pod_count(found: Findings) -> int:
    """Return how many Pods or other objects findings are about."""
    return sum(count for finding, count in found.items() if not finding.is_further)


def reserved(tally: Tally, side: int) -> dict[str, Counter[str]]:
    """Return what the Pods of each namespace request in total, by resource, in thousandths.

    Running Pods count. In a namespace without any, the Pods that its workloads want count instead.
    """
    totals: dict[str, dict[str, Counter[str]]] = {}
    for row in (RequestsRow(*row) for row in tally if row[0] == RowKind.REQUESTS):
        if row.side == str(side):
            totals.setdefault(row.namespace, {}).setdefault(row.source, Counter())[row.resource] += tally[row]
    return {name: sources.get(RUNNING) or next(iter(sources.values())) for name, sources in totals.items()}


def digest(tally: Tally) -> str:
    """Return the digest of a tally; it does not depend on the order in which parts were counted."""
    return hashlib.sha256(json.dumps(sorted(tally.items())).encode()).hexdigest()


def lines(tally: Tally) -> Iterator[dict[str, Any]]:
    """Yield all rows as JSON values, sorted."""
    for (kind, *fields), count in sorted(tally.items()):
        yield {"fact": kind, **dict(zip(FIELDS[kind], fields, strict=True)), "count": count}
