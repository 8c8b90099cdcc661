"""Counts the parts of all files, in this process or in others."""

from collections.abc import Iterable, Iterator
from functools import partial
from typing import NamedTuple

from podlaw.audit.answers import Answers
from podlaw.audit.counting import count
from podlaw.audit.files import Part
from podlaw.audit.question import Question
from podlaw.audit.rows import Tally
from podlaw.audit.sides import Sides
from podlaw.engine.cache import no_garbage
from podlaw.processes import ProcessPool


class Counted(NamedTuple):
    """A part of a file with its counts, and how many of its answers came from the cache."""

    part: Part
    tally: Tally
    hits: int


class Worker:
    """Counts parts one after the other; it loads the rules once."""

    def __init__(self, question: Question) -> None:
        """Load the rules.

        :raises PolicyError: if they have errors.
        """
        self._answers = Answers(Sides(question))

    def count(self, part: Part) -> Counted:
        """Return the tally of a part."""
        before = self._answers.hits
        with no_garbage():  # decoded records contain no cycles, and looking for them takes half of the time
            tally = count(part, self._answers)
        return Counted(part, tally, self._answers.hits - before)


_WORKER: list[Worker] = []
"""The worker of this process."""


def counted(question: Question, parts: Iterable[Part], processes: int) -> Iterator[Counted]:
    """Yield each part with its tally, in order.

    :raises PolicyError: if the rules have errors.
    :raises BrokenProcessPool: if a process ends, for example because there is no memory left.
    """
    if processes == 1:
        yield from map(Worker(question).count, parts)
        return
    yield from ProcessPool(processes, partial(_start_worker, question)).map(_count_in_worker, parts)


def _start_worker(question: Question) -> None:
    _WORKER.append(Worker(question))


def _count_in_worker(part: Part) -> Counted:
    return _WORKER[0].count(part)
