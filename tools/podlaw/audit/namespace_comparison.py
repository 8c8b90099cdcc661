"""Combines the rows from two checks of one namespace. An audit checks twice in two cases:

- It compares two *sides*, such as the old and the new LimitRanges. Only what is new on the second side is reported.
- A manifest has an amount without a value, as in ``limits: {cpu: }``. `kubectl apply` drops it, and other tools
  store 0. An object that is rejected with only one tool is reported as not checked.
"""

from collections import defaultdict
from collections.abc import Container, Iterable, Sequence
from typing import Final

from podlaw.audit.namespace_check import NamespaceRow
from podlaw.audit.rows import FindingRow, NoteRow, RemarkRow, RowKind
from podlaw.engine.verdict import Outcome
from podlaw.workloads.empty_amounts import DEPENDS_ON_TOOL_WITH_STEP, EMPTY_AMOUNT, WARNINGS_DEPEND_ON_TOOL
from podlaw.workloads.ignoring import is_ignored
from podlaw.workloads.tool_comparison import Difference, ToolResult, compare_tools

_REJECTIONS: Final = (RowKind.REJECTED, RowKind.ALSO_REJECTED)


def new_on_last_side(rows_by_side: Sequence[list[NamespaceRow]]) -> list[NamespaceRow]:
    """Return the rows that only the last side has, and all that it could not check."""
    *earlier_sides, last_side = rows_by_side
    known_problems = {_identify_problem(row) for rows in earlier_sides for row in rows}
    return [row for row in last_side if row.kind == RowKind.NOT_CHECKED or _identify_problem(row) not in known_problems]


def _identify_problem(row: NamespaceRow) -> tuple[str, ...]:
    """Return a row without its text, in which amounts differ from side to side."""
    if isinstance(row, NoteRow):
        return row
    if isinstance(row, RemarkRow):
        return row.kind, row.title
    kind = RowKind.REJECTED if row.kind in _REJECTIONS else row.kind
    return kind, row.source, row.workload, row.rule


def merge_tool_results(
    as_applied: Sequence[NamespaceRow], as_zero: Sequence[NamespaceRow], ignored: Container[str]
) -> list[NamespaceRow]:
    """Return the rows for `kubectl apply`, with a remark on each object for which other tools differ."""
    applied_results = _results_by_title(as_applied)
    zero_results = _results_by_title(as_zero)

    rows = list(as_applied)
    for title in sorted(applied_results.keys() | zero_results.keys()):
        difference = compare_tools(applied_results.get(title, ToolResult()), zero_results.get(title, ToolResult()))
        if difference is Difference.OUTCOME:
            rows = [row for row in rows if not _rejects(row, title)]
            rows.append(RemarkRow(RowKind.NOT_CHECKED, title, DEPENDS_ON_TOOL_WITH_STEP))
        elif difference is Difference.WARNINGS and not is_ignored(EMPTY_AMOUNT, ignored):
            rows.append(RemarkRow(RowKind.WARNING, title, WARNINGS_DEPEND_ON_TOOL))
    return rows


def _rejects(row: NamespaceRow, title: str) -> bool:
    return isinstance(row, FindingRow) and row.kind in _REJECTIONS and row.workload == title


def _results_by_title(rows: Iterable[NamespaceRow]) -> dict[str, ToolResult]:
    """Return what rows say about each object. One that they do not name is admitted without a warning."""
    outcomes: dict[str, set[Outcome]] = defaultdict(set)
    warnings: dict[str, set[str]] = defaultdict(set)
    for row in rows:
        match row:
            case FindingRow(kind=RowKind.REJECTED | RowKind.ALSO_REJECTED):
                outcomes[row.workload].add(Outcome.REJECTED)
            case FindingRow(kind=RowKind.NAMESPACE_WARNING):
                warnings[row.workload].add(row.rule)
            case RemarkRow(kind=RowKind.NOT_CHECKED):
                outcomes[row.title].add(Outcome.NOT_CHECKED)
            case RemarkRow(kind=RowKind.WARNING):  # the warning about a constraint has only its text
                warnings[row.title].add(row.text)
    return {title: ToolResult(outcomes[title], warnings[title]) for title in [*outcomes, *warnings]}
