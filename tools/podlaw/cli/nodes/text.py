"""Formats the sync cycles of a node, tables and amounts as text."""

import re
from collections.abc import Iterable, Iterator, Sequence
from typing import Final

from podlaw.cli.nodes.conclusions import PossibleEviction, SyncCycle
from podlaw.cli.output.style import Style
from podlaw.cli.output.text import printable
from podlaw.engine.values.quantity import parse
from podlaw.engine.values.wording import in_bytes
from podlaw.manifests.objects.names import counted
from podlaw.v1 import policy_pb2 as pb

Row = Sequence[str]

_COLUMN_SEPARATOR: Final = "  "
_COMMAND: Final = re.compile("`[^`]{1,50}`")
_GLUE: Final = "\N{OPEN BOX}"
"""Stands for the spaces of a command while a line is wrapped, so that the command can be copied in one piece."""


def pod_name(pod: pb.PodOnNode) -> str:
    """Return the name of a Pod with its namespace."""
    return "/".join(filter(None, (pod.object.namespace, pod.object.name))) or pod.about


def size_in_bytes(amount: str) -> int:
    """Return the bytes of a quantity."""
    return int(parse(amount).exact)


def size(amount: str | int) -> str:
    """Return bytes in the largest unit that fits, with at most one decimal."""
    count = size_in_bytes(amount) if isinstance(amount, str) else amount
    return in_bytes(count) if count else str(amount)


def wrap(lines: Iterable[str], style: Style) -> str:
    """Join lines into a text that fits the width; the rest of a long line is indented further."""
    wrapped: list[str] = []
    for raw_line in lines:
        line = printable(raw_line).rstrip()
        if len(line) <= style.width:
            wrapped.append(line)
        else:
            indent = len(line) - len(line.lstrip())
            glued = _COMMAND.sub(lambda command: command[0].replace(" ", _GLUE), line.lstrip())
            wrapped += (part.replace(_GLUE, " ") for part in style.paragraph(glued, indent, hanging=2))
    return "".join(f"{line}\n" for line in wrapped)


def cycle_lines(time: str, cycle: SyncCycle) -> Iterator[str]:
    """Yield the events of a sync cycle."""
    conditions = ", ".join(cycle.node_conditions) or "none"
    yield f"{time}: conditions: {conditions}"
    if cycle.observed:
        yield f"  threshold crossed: {', '.join(cycle.observed)}"
    if cycle.met:
        yield f"  grace period over: {', '.join(cycle.met)}"
    for signal, cleanups in sorted(cycle.node_reclaim.items()):
        yield f"  {signal}: {', '.join(cleanups)}"

    for pod, message in cycle.local_storage_message.items():
        yield f"  evicted: {pod}: {message}"
    if len(cycle.evictions) > 1:
        yield f"  one of {counted(len(cycle.evictions), 'outcome')}, which of them is left to chance:"
    for eviction in cycle.evictions:
        yield f"  evicted for {eviction_text(eviction)}"

    rejected = [pod for pod, is_admitted in cycle.admit.items() if not is_admitted]
    if rejected:
        yield f"  would not be admitted now: {', '.join(rejected)}"


def eviction_text(eviction: PossibleEviction) -> str:
    """Return an eviction for node pressure in one line."""
    return f"{eviction.signal}: {eviction.pod}, grace {eviction.grace_period_seconds}s: {eviction.message}"


def table(rows: Sequence[Row], style: Style) -> Iterator[str]:
    """Yield rows as aligned columns; the first row contains the headings.

    Columns that do not fit the line width follow in a further table, which repeats the first column. If that
    column takes most of the line, each of its cells gets a line of its own instead.
    """
    widths = [max(len(printable(cell)) for cell in column) for column in zip(*rows, strict=True)]
    if widths[0] > style.width // 2 and _line_width(widths) > style.width:
        for row in rows:
            yield f"  {printable(row[0])}"
            yield f"  {_align(row, range(1, len(widths)), widths)}"
        return

    for number, columns in enumerate(_split_columns(widths, style.width)):
        if number > 0:
            yield ""
        for row in rows:
            yield _align(row, columns, widths)


def _split_columns(widths: Sequence[int], max_width: int) -> Iterator[list[int]]:
    """Yield the columns of each partial table: the first column, and as many others as fit, but at least one."""
    columns = [0]
    for column in range(1, len(widths)):
        needed = _line_width(widths[index] for index in [*columns, column])
        if needed > max_width and len(columns) > 1:
            yield columns
            columns = [0]
        columns.append(column)
    yield columns


def _line_width(widths: Iterable[int]) -> int:
    return sum(len(_COLUMN_SEPARATOR) + width for width in widths)


def _align(row: Row, columns: Sequence[int], widths: Sequence[int]) -> str:
    return _COLUMN_SEPARATOR + _COLUMN_SEPARATOR.join(
        printable(row[column]).ljust(widths[column]) for column in columns
    )
