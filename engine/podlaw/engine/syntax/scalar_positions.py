"""Finds the line and column of each character of a YAML scalar.

Folded, quoted and multi-line scalars differ from their source: lines are joined, indentation is dropped, escapes are
decoded. But the characters that are not white space keep their order, so they are matched one by one.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field

_TOKENS = {
    '"': re.compile(r"\\(?:x..|u.{4}|U.{8}|.)|.", re.DOTALL),
    "'": re.compile(r"''|.", re.DOTALL),
}
"""For each style of quotes, the pattern of a token: the source of one character, which may be an escape."""
_WHITE = frozenset(" \t\r\n\x85\u2028\u2029\xa0")
_WORD = re.compile(f"[^{''.join(_WHITE)}]+")
_WHITE_ESCAPES = frozenset("t\tn_NLPr \r\n")


@dataclass(slots=True)
class Layout:
    """One scalar: its source (with quotes and block header), its style, its text as read, and where it begins."""

    source: str
    style: str
    value: str
    line: int
    column: int
    _offsets: list[int] | None = field(default=None, repr=False)

    def at(self, offset: int) -> tuple[int, int]:
        """Return line and column (from 1) of a character of the text."""
        if self._offsets is None:
            self._offsets = self._align()
        clamped = max(0, min(offset, len(self.value)))
        position = self._offsets[clamped]

        line_break = self.source.rfind("\n", 0, position)
        if line_break < 0:
            return self.line, self.column + position
        return self.line + self.source.count("\n", 0, position), position - line_break

    def _align(self) -> list[int]:
        """Return the offset in the source of every character of the text, and of its end."""
        if self.style not in _TOKENS:
            return self._align_by_words()
        spans = self._token_spans()
        offsets = []
        end = self._start()
        for character in self.value:
            if character in _WHITE:
                offsets.append(end)
            else:
                start, end = next(spans, (end, end))
                offsets.append(start)
        return [*offsets, end]

    def _align_by_words(self) -> list[int]:
        """Return the same for a scalar without escapes: its words are those of the source."""
        offsets: list[int] = []
        end = self._start()
        for word, written in zip(_WORD.finditer(self.value), _WORD.finditer(self.source, end), strict=False):
            offsets += [end] * (word.start() - len(offsets))
            offsets += range(*written.span())
            end = written.end()
        return offsets + [end] * (len(self.value) + 1 - len(offsets))

    def _start(self) -> int:
        """Return where the text begins: after the quote, or after the line that contains ``>-``."""
        if self.style in ("|", ">"):
            return self.source.find("\n") + 1
        return 1 if self.style else 0

    def _token_spans(self) -> Iterator[tuple[int, int]]:
        """Return start and end of each piece of the source that represents one character other than white space."""
        tokens = _TOKENS[self.style].finditer(self.source, self._start(), len(self.source) - 1)
        return (token.span() for token in tokens if not self._is_white(token[0]))

    def _is_white(self, token: str) -> bool:
        if len(token) == 1 or self.style != '"':
            return token in _WHITE
        escape = token[1]
        if escape in "xuU":
            code_point = token[2:]
            return chr(int(code_point, base=16)) in _WHITE
        return escape in _WHITE_ESCAPES
