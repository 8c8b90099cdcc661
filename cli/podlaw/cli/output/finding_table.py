"""A finding with a table, such as the short keys of a quota, as text."""

from collections.abc import Iterator
from typing import Final

from podlaw.cli.output.style import Style
from podlaw.cli.output.text import printable
from podlaw.v1 import policy_pb2 as pb

_TABLE: Final = "table"
_REPLACED: Final = "inTable"


def finding_paragraph(text: str, finding: pb.Finding, style: Style) -> Iterator[str]:
    """Yield a text that has the summary of a finding; its table, if it has one, replaces a part of it."""
    more = finding.explanation.more
    rows = [printable(row).split(",") for row in more.get(_TABLE, "").split(";")]
    if len(rows) == 1 or len(set(map(len, rows))) > 1:
        yield from style.paragraph(text, 2)
        return
    yield from style.paragraph(text.replace(more[_REPLACED], "the amounts below") if more.get(_REPLACED) else text, 2)
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    yield from (f"    {'  '.join(map(str.ljust, row, widths))}".rstrip() for row in rows)
