"""Works through the parts or the namespaces of an audit, in this process or in others."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import partial

from podlaw.audit.answers import Answers
from podlaw.audit.counting import count
from podlaw.audit.files import Part
from podlaw.audit.question import Question
from podlaw.audit.rows import Tally
from podlaw.processes import ProcessPool

type _Work[Task] = Callable[[Task, Answers], Tally]

_ANSWERS: list[Answers] = []
"""What a worker process keeps from task to task: the rules, and their answers so far."""


def counted(question: Question, parts: Sequence[Part], processes: int) -> Iterator[tuple[Part, Tally]]:
    """Yield each part with its tally, in order."""
    return zip(parts, run_tasks(count, parts, question, processes), strict=True)


def run_tasks[Task](work: _Work[Task], tasks: Iterable[Task], question: Question, processes: int) -> Iterator[Tally]:
    """Yield the tally of each task, in order.

    :raises PolicyError: if the rules have errors.
    :raises BrokenProcessPool: if a process ends, for example because there is no memory left.
    """
    if processes <= 1:
        answers = Answers(question)
        return (work(task, answers) for task in tasks)
    return ProcessPool(processes, partial(_start_worker, question)).map(partial(_work_in_worker, work), tasks)


def _start_worker(question: Question) -> None:
    _ANSWERS.append(Answers(question))


def _work_in_worker[Task](work: _Work[Task], task: Task) -> Tally:
    return work(task, _ANSWERS[0])
