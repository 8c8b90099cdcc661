"""Finds where a cursor is in the YAML of a rule file, which need not be valid yet.

A marker is put at the cursor, the text is repaired until it parses, and the marker is looked up in the result. In the
``when`` of a rule, for example, the steps are ``("rules", None, "when")``.
"""

import re
from collections.abc import Iterator
from typing import Final

from podlaw.engine.syntax.yaml_nodes import Mapping, Node, Sequence, Text, read
from podlaw.engine.values.records import Record

MARK: Final = "podlawCursor"
"""A name that is put in the place of the word under the cursor, to find that place again in the parsed text."""

_CLOSERS: Final = {"(": ")", "[": "]", "{": "}", '"': '"', "'": "'"}
_BRACKET_OR_QUOTE: Final = re.compile(r"""[][(){}"]|(?<![A-Za-z])'|'(?![A-Za-z])""")
"""An apostrophe within a word is no quote."""
_MAX_CLOSERS: Final = 20
_MAX_REPAIRS: Final = 4


class EditorCursor(Record, frozen=True):
    """A place in a file: the steps from the top to a key or a scalar, and the mappings on the way.

    ``text`` is that key or scalar, with :data:`MARK` in it. The step into a list is None; a key itself is not a step.
    """

    steps: tuple[str | None, ...]
    mappings: tuple[Mapping, ...]
    text: str
    is_key: bool = False


def word_span(line: str, column: int, pattern: str = "[A-Za-z0-9]+") -> tuple[int, int]:
    """Return where the word at a column begins and ends; without one, the column twice."""
    spans = (word.span() for word in re.finditer(pattern, line) if word.start() <= column <= word.end())
    return next(spans, (column, column))


def cursor_at(lines: list[str], line: int, column: int) -> EditorCursor | None:
    """Return the cursor at a line and column (from 0); None in a comment, or if the text makes no sense."""
    start, end = word_span(lines[line], column)
    up_to_mark = lines[line][:start] + MARK
    endings = dict.fromkeys(_propose_endings(up_to_mark, lines[line][end:]))
    above = lines[:line]
    below = lines[line + 1 :]

    for _ in range(_MAX_REPAIRS):
        error_lines = set()
        for ending in endings:
            text = "\n".join([*above, up_to_mark + ending, *below])
            node, problems = read(text.encode(errors="replace"), "")
            if node is not None:
                return _find_mark(node, (), ())
            error_lines.add(problems[-1].line - 1)

        # No ending helps, so another line must be broken. Those below the cursor matter least.
        if below:
            below = []
        else:
            _clear_broken_line(above, min(error_lines))
    return None


def _clear_broken_line(lines: list[str], error_line: int) -> None:
    """Empty the line of an error or, if it comes after these lines, the last one that leaves something open."""
    if error_line < len(lines):
        lines[error_line] = ""
        return
    for index in reversed(range(len(lines))):
        if _find_missing_closers(lines[index]):
            lines[index] = ""
            return


def _propose_endings(before: str, after: str) -> Iterator[str]:
    """Yield the rest of the line as it is, and what would make it YAML: a colon, closing quotes and brackets."""
    yield after
    yield f"{after}:"
    for rest in (after, ""):
        closers = _find_missing_closers(before + rest)
        for skipped in range(len(closers) + 1):
            yield rest + closers[skipped:]


def _find_missing_closers(line: str) -> str:
    """Return the signs that close what is open at the end of a line, innermost first."""
    expected: list[str] = []
    for sign in _BRACKET_OR_QUOTE.findall(line):
        if sign in expected:
            while expected.pop() != sign:
                pass  # it also ends what was left open inside
        elif sign in _CLOSERS:
            expected.append(_CLOSERS[sign])
    return "".join(reversed(expected[-_MAX_CLOSERS:]))


def _find_mark(node: Node, steps: tuple[str | None, ...], mappings: tuple[Mapping, ...]) -> EditorCursor | None:
    if isinstance(node, Text):
        return EditorCursor(steps, mappings, node.value) if MARK in node.value else None

    if isinstance(node, Sequence):
        cursors = (_find_mark(item, (*steps, None), mappings) for item in node.items)
        return next(filter(None, cursors), None)

    for key, value in node.entries:
        if MARK in key.value:
            return EditorCursor(steps, (*mappings, node), key.value, is_key=True)
        if cursor := _find_mark(value, (*steps, key.value), (*mappings, node)):
            return cursor
    return None
