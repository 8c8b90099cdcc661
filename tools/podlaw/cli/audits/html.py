"""The result of ``podlaw audit`` as a page."""

from collections.abc import Iterator, Sequence
from typing import Final

from podlaw.audit.rows import FIELDS, RowKind, Tally
from podlaw.audit.summary import fields_of, number
from podlaw.cli.audits.text import Units, classes, groups, requests
from podlaw.cli.audits.text import notes as notes_of
from podlaw.cli.output.text import printable
from podlaw.page.tables import Table, page

_MAX_ROWS: Final = 1000
"""How many rows a table has at most."""

_TITLES: Final = {
    RowKind.FAILURE: "doubts and shortages that fail the audit",
    RowKind.OVER_LIMIT: "Pods over a limit on disk space",
    RowKind.NEAR_LIMIT: "Pods near a limit on disk space",
    RowKind.EVICTED_FIRST: "Pods that are evicted first if their node runs short",
    RowKind.ERROR: "objects without an answer",
    RowKind.NOT_CHECKED: "objects that are not checked",
    RowKind.WARNING: "warnings about manifests",
}


def html(tally: Tally, units: Units, sides: int, notes: Sequence[str] = ()) -> str:
    """Return the page about a tally, the counted rows of an audit. ``sides`` is 2 for a comparison, else 1."""
    totals = [*requests(tally, units, sides), *classes(tally), *notes_of(tally), *notes]
    return page("podlaw audit", map(printable, totals), _tables(tally, sides))


def _tables(tally: Tally, sides: int) -> Iterator[Table]:
    """Yield a table for each group of findings, then one for each other kind of row that occurs."""
    for kind, title, findings in groups(tally, sides):
        if findings:
            rows = [(f"{count:,}", row.workload, row.reason, row.rule) for row, count in findings.items()]
            yield _table(title, ("count", "workload", "reason", "rule"), rows, is_bad=kind == RowKind.REJECTED)

    for kind, noun in _TITLES.items():
        cells = [(f"{tally[kind, *row]:,}", *row) for row in fields_of(tally, kind)]
        if cells:
            title = f"{number(tally, kind):,} {noun}"
            yield _table(title, ("count", *FIELDS[kind]), cells, is_bad=kind in (RowKind.FAILURE, RowKind.OVER_LIMIT))


def _table(title: str, headings: Sequence[str], rows: Sequence[Sequence[str]], *, is_bad: bool) -> Table:
    """Return a table; if it is cut short, its title says so."""
    if len(rows) > _MAX_ROWS:
        title += f"; the first {_MAX_ROWS:,} of {len(rows):,} rows"
    cells = [list(map(printable, row)) for row in rows[:_MAX_ROWS]]
    return Table(title, [heading.capitalize() for heading in headings], cells, is_bad)
