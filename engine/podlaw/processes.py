"""A process pool for long tasks, and helpers that make child processes end with their parent."""

import os
from collections import deque
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import Future, ProcessPoolExecutor
from concurrent.futures.process import BrokenProcessPool
from contextlib import contextmanager
from dataclasses import dataclass
from multiprocessing import active_children, get_context, parent_process
from signal import SIG_BLOCK, SIG_DFL, SIG_SETMASK, SIGINT, SIGTERM, pthread_sigmask, signal
from threading import Thread
from typing import Final

_KILLED: Final = "a process was killed, perhaps because it ran out of RAM: try again with fewer --processes"


@dataclass(frozen=True, slots=True)
class ProcessPool:
    """Worker processes that end with this one, and whose death is an error.

    Each calls ``initializer`` first. ``ahead`` is how many tasks per process are handed out before a result is awaited.
    """

    processes: int
    initializer: Callable[[], None] | None = None
    start_method: str | None = None
    ahead: int = 3

    def map[Task, Result](self, function: Callable[[Task], Result], tasks: Iterable[Task]) -> Iterator[Result]:
        """Start the processes, yield the result of each task in order, and end them.

        :raises BrokenProcessPool: if a process dies; its message is for users.
        """
        unrelated = set(active_children())
        executor = ProcessPoolExecutor(self.processes, get_context(self.start_method), self._initialize_worker)
        running: deque[Future[Result]] = deque()
        try:
            for task in tasks:
                with without_interrupts():  # this starts the processes
                    running.append(executor.submit(function, task))
                if len(running) > self.processes * self.ahead:
                    yield running.popleft().result()
            while running:
                yield running.popleft().result()
        except BaseException as error:  # such as Ctrl-C
            for process in set(active_children()) - unrelated:
                process.kill()
            if isinstance(error, BrokenProcessPool):
                raise BrokenProcessPool(_KILLED) from error
            raise
        finally:
            executor.shutdown(cancel_futures=True)

    def _initialize_worker(self) -> None:
        signal(SIGTERM, SIG_DFL)  # if a worker dies, the executor sends this to the others, and waits for their end
        end_with_parent()
        if self.initializer:
            self.initializer()


@contextmanager
def without_interrupts() -> Iterator[None]:
    """Block Ctrl-C while child processes start, so that they inherit the block; this process gets it afterwards.

    A terminal sends the signal to all processes, but only the parent should react, and end its children.
    """
    before = pthread_sigmask(SIG_BLOCK, {SIGINT})
    try:
        yield
    finally:
        pthread_sigmask(SIG_SETMASK, before)


def end_with_parent() -> None:
    """End this process as soon as the one that started it is gone; otherwise it would wait for work for ever."""
    Thread(target=_exit_after_parent, daemon=True).start()


def _exit_after_parent() -> None:
    if parent := parent_process():
        parent.join()
    os._exit(1)
