"""The record of calls that are missing from a decision log.

A server reports each loss twice: in its own log, and in the decision log as soon as that can be written again.
``kubectl logs`` joins the two, so the server numbers the calls that it loses, and a reader counts each number once.
"""

import json
import logging
from collections.abc import Iterable
from typing import Final

from podlaw.engine.values.records import Record
from podlaw.server.log import format_line

LOSS_EVENT: Final = "decisions not logged"
"""Reports a gap in the server's own log."""

GAP_EVENT: Final = "gap"
"""Records a gap in the decision log."""


class Gap(Record, frozen=True):
    """Some missing calls: the last ``count`` of the ``total`` that a server has lost since its start."""

    count: int
    total: int = 0
    server_id: str = ""
    """A random name for one run of a server. Without it, the calls have no numbers."""


def format_gap(gap: Gap) -> bytes:
    """Return the line for a decision log. It has the form of the server's log lines, which earlier releases skip."""
    return format_line(GAP_EVENT, logging.WARNING, {"count": gap.count, "total": gap.total, "serverId": gap.server_id})


def parse_gap(log_line: bytes) -> Gap | None:
    """Return the gap that a log line reports, or None if the line is about something else."""
    try:
        fields = json.loads(log_line)
    except ValueError, RecursionError:
        return None
    match fields:
        case {"event": event, "count": int(count), "total": int(total)} if event in (LOSS_EVENT, GAP_EVENT):
            return Gap(count, total, str(fields.get("serverId", "")))
    return None


def count_missing(gaps: Iterable[Gap]) -> int:
    """Return how many different calls the gaps stand for.

    For one server, ``count=2, total=2`` are its lost calls 1 and 2, and ``count=4, total=5`` are its calls 2 to 5.
    Together, they stand for five calls.
    """
    missing = 0
    counted_up_to: dict[str, int] = {}
    for gap in sorted(gaps, key=lambda gap: gap.total - gap.count):
        if not gap.server_id:
            missing += gap.count
            continue
        start = max(gap.total - gap.count, counted_up_to.get(gap.server_id, 0))
        if gap.total > start:
            missing += gap.total - start
            counted_up_to[gap.server_id] = gap.total
    return missing
