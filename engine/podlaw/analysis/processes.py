"""What the processes of long tasks have in common."""

import os
from collections.abc import Iterator
from contextlib import contextmanager
from multiprocessing import parent_process
from signal import SIG_BLOCK, SIG_SETMASK, SIGINT, pthread_sigmask
from threading import Thread


@contextmanager
def without_interrupts() -> Iterator[None]:
    """Start processes that Ctrl-C does not reach: a terminal sends it to all, but the one that started them ends them.

    They inherit that it is blocked; this process gets it afterwards.
    """
    before = pthread_sigmask(SIG_BLOCK, {SIGINT})
    try:
        yield
    finally:
        pthread_sigmask(SIG_SETMASK, before)


def end_with_parent() -> None:
    """End this process as soon as the one that started it is gone; otherwise it would wait for work for ever."""
    Thread(target=_wait, daemon=True).start()


def _wait() -> None:
    if parent := parent_process():
        parent.join()
    os._exit(1)
