"""Formats text: line width, and colours and signs if the output supports them.

The environment variable ``NO_COLOR`` turns colours off.
"""

import os
import shutil
import sys
import textwrap
from collections.abc import Iterable, Iterator
from typing import Final, TextIO

from podlaw.cli.output.text import printable
from podlaw.engine.values.records import Record

PIPED_WIDTH: Final = 80
MAX_WIDTH: Final = 120
_MIN_WIDTH: Final = 40

_SIGNS: Final = {"refused": "✗", "admitted": "✓", "warning": "!", "error": "?"}
_LETTERS: Final = {"refused": "x", "admitted": "+", "warning": "!", "error": "?"}
_COLOURS: Final = {"refused": "31", "admitted": "32", "warning": "33", "error": "33", "bold": "1", "dim": "2"}


class Style(Record, frozen=True):
    """The line width, and whether the output supports colours and non-ASCII signs."""

    width: int = PIPED_WIDTH
    colours: bool = False
    signs: bool = True

    @classmethod
    def of(cls, stream: TextIO) -> Style:
        """Return the style that a stream supports."""
        if not stream.isatty():
            return cls(signs=_can_show_signs(stream))

        columns = shutil.get_terminal_size((PIPED_WIDTH, 0)).columns
        width = max(_MIN_WIDTH, min(columns, MAX_WIDTH))
        colours = not os.environ.get("NO_COLOR") and os.environ.get("TERM") != "dumb"
        return cls(width, colours, _can_show_signs(stream))

    def sign(self, kind: str) -> str:
        """Return the sign of an outcome (``refused``, ``admitted``, ``warning`` or ``error``) in its colour."""
        return self.painted((_SIGNS if self.signs else _LETTERS)[kind], kind)

    def painted(self, text: str, colour: str) -> str:
        """Return a text in a colour."""
        return f"\033[{_COLOURS[colour]}m{text}\033[0m" if self.colours else text

    def heading(self, kind: str, title: str, place: str = "") -> str:
        """Return a line with a sign, a title, and a place at its right end, or below it if they do not fit."""
        title = printable(title)
        place = printable(place)
        room = self.width - 2  # after the sign and a space
        if len(title) > room:
            title = "\n".join(self.paragraph(title, 2)).removeprefix("  ")

        _, _, last_line = title.rpartition("\n  ")
        padding = room - len(last_line) - len(place)
        between = " " * padding if padding > 1 else "\n  "
        return f"{self.sign(kind)} {self.painted(title, 'bold')}{between}{self.painted(place, 'dim')}".rstrip()

    def paragraph(self, text: str, indent: int, hanging: int = 0) -> Iterator[str]:
        """Yield a text wrapped to the line width; ``hanging`` indents all lines but the first further."""
        lines = textwrap.wrap(
            printable(text),
            self.width,
            initial_indent=" " * indent,
            subsequent_indent=" " * (indent + hanging),
            break_long_words=False,
            break_on_hyphens=False,
        )
        yield from map(printable, lines)  # wrapping can move `::` to the start of a line, where CI runs it


def write_wrapped_errors(errors: Iterable[str]) -> None:
    """Write long errors to standard error, each in a few short lines."""
    style = Style.of(sys.stderr)
    for error in errors:
        sys.stderr.writelines(f"{line}\n" for line in style.paragraph(f"podlaw: {error}", indent=0, hanging=2))


def _can_show_signs(stream: TextIO) -> bool:
    try:
        "".join(_SIGNS.values()).encode(stream.encoding or "ascii")
    except UnicodeEncodeError, LookupError:
        return False
    return True
