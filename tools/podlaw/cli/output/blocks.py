"""Shortens the lists of a report, and says how much is left out."""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from podlaw.manifests.objects.names import counted


class Block(NamedTuple):
    """The lines of one entry of a list, and how many things it stands for."""

    lines: Iterable[str]
    size: int = 1


class Section(NamedTuple):
    """A list in a report. ``noun`` is what its blocks stand for, as in "and 3 more objects"."""

    blocks: Sequence[Block]
    max_blocks: int
    noun: str = "object"


def height(lines: Iterable[str]) -> int:
    """Return how many rows lines take; a heading can take several."""
    return sum(line.count("\n") + 1 for line in lines)


def and_more(number: int) -> str:
    """Return the end of a title that also stands for a number of others."""
    return f" and {number:,} more" if number else ""


def fitted(
    blocks: Sequence[Block], detail: int, most: int, room: int | None = None, noun: str = "object"
) -> Iterator[str]:
    """Yield the lines of a list. Without ``detail``, cut it after ``most`` blocks or ``room`` rows.

    The first block is always shown.
    """
    used_rows = 0
    for index, block in enumerate(blocks):
        lines = list(block.lines)
        used_rows += height(lines)
        is_full = index == most or (room is not None and used_rows > room)
        if is_full and index > 0 and not detail:
            omitted = sum(later.size for later in blocks[index:])
            yield f"  and {counted(omitted, f'more {noun}')}: -v shows all"
            return
        yield from lines


def fit_sections(sections: Iterable[Section], detail: int, room: int) -> list[str]:
    """Return the lines of several lists. Each may take an equal share of the rows that are still free."""
    nonempty = [section for section in sections if section.blocks]
    lines: list[str] = []
    for index, section in enumerate(nonempty):
        share = (room - height(lines)) // (len(nonempty) - index)
        share -= 1  # a list that is cut needs a row to say so
        lines += fitted(section.blocks, detail, section.max_blocks, share, section.noun)
    return lines
