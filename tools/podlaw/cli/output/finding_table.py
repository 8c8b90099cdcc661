"""Formats the table of a finding, such as the resources of which a quota has too little."""

from collections.abc import Iterator

from podlaw.cli.output.text import printable


def table_lines(table: str, namespace: str, printed: set[str]) -> Iterator[str]:
    """Yield a table, unless it is in ``printed``, which collects what a screen shows only once.

    Rules write a table as one text, with ";" between rows and "," between cells. The first row is the header.
    """
    rows = [printable(row).split(",") for row in table.split(";")]
    header, *body = rows
    if not body or any(len(row) != len(header) for row in body):
        return

    key = f"{namespace}/{table}"
    if key in printed:
        return
    printed.add(key)

    # A first column that repeats one value is dropped, and that value heads the next column.
    first_column = {row[0] for row in body}
    if len(header) > 1 and len(first_column) == 1:
        rows = [row[1:] for row in rows]
        rows[0][0] = f"{header[0]} {first_column.pop()}"

    for line in align_columns(rows):
        yield f"    {line}".rstrip()


def align_columns(rows: list[list[str]]) -> list[str]:
    """Return a line for each row, with each cell padded to the width of its column."""
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    return ["  ".join(map(str.ljust, row, widths)) for row in rows]
