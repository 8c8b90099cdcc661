"""Shows a table or a piece of advice only once, although many objects of a report share it.

The functions that format an object know nothing about the others. They wrap such lines in :class:`Once`, and the report
passes all lines through one filter::

    advice = Once("budget", ["Quota: raise it"], instead=["Quota: as above"])
    RepeatFilter().apply(["web", advice, "api", advice])  # "web", "Quota: raise it", "api", "Quota: as above"
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple


class Once(NamedTuple):
    """Lines that are shown the first time that their key occurs. After that, ``instead`` is shown."""

    key: str
    lines: Sequence[Line]
    instead: Sequence[str] = ()


Line = str | Once


class RepeatFilter:
    """Remembers what one report has shown."""

    def __init__(self, seen_keys: Iterable[str] = ()) -> None:
        self._seen_keys = set(seen_keys)

    def apply(self, lines: Iterable[Line]) -> Iterator[str]:
        """Yield the lines to show."""
        for line in lines:
            if isinstance(line, str):
                yield line
            elif line.key in self._seen_keys:
                yield from line.instead
            else:
                self._seen_keys.add(line.key)
                yield from self.apply(line.lines)

    def preview(self, lines: Iterable[Line]) -> Iterator[str]:
        """Yield what :meth:`apply` would, without remembering it."""
        return RepeatFilter(self._seen_keys).apply(lines)
