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
from podlaw.processes import ProcessPool


class Counted(NamedTuple):
    """A part of a file with its counts."""

    part: Part
    tally: Tally


_ANSWERS: list[Answers] = []
"""What a worker process keeps from part to part: the rules, and their answers so far."""


def counted(question: Question, parts: Iterable[Part], processes: int) -> Iterator[Counted]:
    """Yield each part with its tally, in order.

    :raises PolicyError: if the rules have errors.
    :raises BrokenProcessPool: if a process ends, for example because there is no memory left.
    """
    if processes == 1:
        answers = Answers(Sides(question))
        yield from (Counted(part, count(part, answers)) for part in parts)
        return
    yield from ProcessPool(processes, partial(_start_worker, question)).map(_count_in_worker, parts)


def _start_worker(question: Question) -> None:
    _ANSWERS.append(Answers(Sides(question)))


def _count_in_worker(part: Part) -> Counted:
    return Counted(part, count(part, _ANSWERS[0]))
