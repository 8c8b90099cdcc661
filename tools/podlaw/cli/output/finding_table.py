"""Formats the table of a finding, such as the resources of which a quota has too little."""

from collections.abc import Iterator

from podlaw.cli.output.repeats import Line, Once
from podlaw.cli.output.short_sizes import short_amounts
from podlaw.cli.output.text import align_columns, printable


def table_lines(table: str, namespace: str) -> Iterator[Line]:
    """Yield a table, which a report shows once for each namespace.

    Rules write a table as one text, with ";" between rows and "," between cells. The first row is the header.
    """
    rows = [printable(row).split(",") for row in table.split(";")]
    header, *body = rows
    if not body or any(len(row) != len(header) for row in body):
        return
    # A row has a quota, a resource, and amounts of it. The last is the one to type, so it stays exact.
    for row in body:
        if present_amounts := row[2:-1]:
            row[2:-1] = short_amounts(row[1], *present_amounts)

    # A first column that repeats one value is dropped, and that value heads the next column.
    first_column = {row[0] for row in body}
    if len(header) > 1 and len(first_column) == 1:
        rows = [row[1:] for row in rows]
        rows[0][0] = f"{header[0]} {first_column.pop()}"

    lines = [f"    {line}".rstrip() for line in align_columns(rows)]
    yield Once(f"{namespace}/{table}", lines)
