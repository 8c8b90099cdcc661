"""Shows progress on standard error: in one line of a terminal, or now and then in a log."""

import sys
import time
from collections.abc import Callable, Iterable, Iterator
from typing import Final

_CLEAR: Final = "\r\033[K"
_FEW: Final = 5
"""For this many items or fewer, :func:`logged` shows no counter on a terminal."""

LOG_SECONDS: Final = 10


def watched[Item](items: Iterable[Item], total: int, what: str) -> Iterator[Item]:
    """Yield the items, and show on a terminal how many of ``total`` are done."""
    return _show_progress(items, lambda number, _: f"{what}: {number} of {total}")


def logged[Item](items: Iterable[Item], total: int, what: str) -> Iterator[Item]:
    """Yield the items as :func:`watched` does; without a terminal, write a line now and then."""
    if total > _FEW:
        items = watched(items, total, what)

    last_logged = 0.0
    for number, item in enumerate(items, 1):
        yield item
        now = time.monotonic()
        last_logged = last_logged or now  # the clock starts after the first item
        if now - last_logged >= LOG_SECONDS and not sys.stderr.isatty():
            sys.stderr.write(f"podlaw: {what}: {number} of {total}\n")
            last_logged = now


def estimated[Item](items: Iterable[Item], size: Callable[[Item], int], total: int, before: int) -> Iterator[Item]:
    """Yield the items, and show on a terminal how long the rest will take.

    ``size`` gives an item's part of the ``total`` work. ``before`` is the work that was done before this call.
    """
    begin = time.monotonic()
    done = before

    def describe(_: int, item: Item) -> str:
        nonlocal done
        done += size(item)
        elapsed = time.monotonic() - begin
        remaining = elapsed * (total - done) / (done - before)
        minutes, seconds = divmod(round(remaining), 60)
        return f"{100 * done // total} % of the input, about {minutes} min {seconds} s left"

    return _show_progress(items, describe)


def _show_progress[Item](items: Iterable[Item], text: Callable[[int, Item], str]) -> Iterator[Item]:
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
