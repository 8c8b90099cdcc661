"""Shows progress on standard error, if that is a terminal."""

import sys
import time
from collections.abc import Callable, Iterable, Iterator
from typing import Final, TypeVar

_CLEAR: Final = "\r\033[K"

Item = TypeVar("Item")


def watched(items: Iterable[Item], total: int, what: str) -> Iterator[Item]:
    """Yield the items, and show how many of ``total`` are done."""
    return _shown(items, lambda number, _: f"{what}: {number} of {total}")


def estimated(items: Iterable[Item], size: Callable[[Item], int], total: int, before: int) -> Iterator[Item]:
    """Yield the items, and show how long the rest will take: ``before`` of ``total`` was done earlier."""
    begin, done = time.monotonic(), before

    def text(_: int, item: Item) -> str:
        nonlocal done
        done += size(item)
        minutes, seconds = divmod(round((time.monotonic() - begin) * (total - done) / (done - before)), 60)
        return f"{100 * done // total} % of the input, about {minutes} min {seconds} s left"

    return _shown(items, text)


def _shown(items: Iterable[Item], text: Callable[[int, Item], str]) -> Iterator[Item]:
    """Yield the items, and show a text after each."""
    if not sys.stderr.isatty():
        yield from items
        return
    try:
        for number, item in enumerate(items, 1):
            yield item
            sys.stderr.write(f"{_CLEAR}{text(number, item)}")
            sys.stderr.flush()
    finally:
        sys.stderr.write(_CLEAR)
