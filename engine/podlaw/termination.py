"""Keeps a signal from leaving temporary files or half-finished work behind.

By default, SIGTERM and SIGHUP end Python without running any ``finally`` clause. Turning them into an exception would
make the end wait for every thread and worker process, so the handler here removes the folders itself.
"""

import atexit
import errno
import os
import signal
import sys
import threading
from collections.abc import Callable, Iterable, Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager, suppress
from functools import partial
from pathlib import Path
from typing import Any, Final

_TERMINATIONS: Final = (signal.SIGTERM, signal.SIGHUP)
_STOPS: Final = (*_TERMINATIONS, signal.SIGINT)
_NO_SPACE: Final = (errno.ENOSPC, errno.EDQUOT, errno.EFBIG)
_REMOVAL_ATTEMPTS: Final = 10

_CLEANUPS: Final[list[Callable[[], None]]] = []
"""A function for each temporary folder that exists, which removes it."""

_BUSY: Final = threading.RLock()
"""Held by the thread that must not be interrupted."""

atexit.register(_BUSY.acquire)  # Python itself does not wait for daemon threads


@contextmanager
def temporary_folder() -> Iterator[Path]:
    """Yield a private folder, which is removed afterwards, and also if SIGTERM or SIGHUP ends the process.

    If another thread needs the folder, the main thread must be within :func:`cleanup_on_termination`.

    :raises OSError: with advice for the user, if a write fails for lack of space.
    """
    import tempfile

    with cleanup_on_termination(), ExitStack() as stack:
        with uninterrupted():
            directory = tempfile.TemporaryDirectory(prefix="podlaw-")
            _CLEANUPS.append(directory.cleanup)
            stack.callback(_remove_folder, directory.cleanup)

        folder = Path(directory.name)
        try:
            yield folder
        except OSError as error:
            if error.errno not in _NO_SPACE:
                raise
            problem = f"temporary files cannot be written to {folder.parent} ({error.strerror})"
            remedy = "raise `ulimit -f`" if error.errno == errno.EFBIG else "free some space"
            raise OSError(error.errno, f"{problem}: {remedy}, or set TMPDIR to another folder") from None


def _remove_folder(cleanup: Callable[[], None]) -> None:
    with uninterrupted():
        _CLEANUPS.remove(cleanup)
        cleanup()


def cleanup_on_termination() -> AbstractContextManager[None]:
    """Let SIGTERM and SIGHUP remove the temporary folders of all threads before they end the process.

    A signal that is ignored, as under ``nohup``, or that already has a handler, is left alone.
    """
    return _handling(_fatal_signals(), partial(_terminate, os.getpid()))


def termination_as_interrupt() -> AbstractContextManager[None]:
    """Let a cancelled CI job or a closed terminal clean up, as Ctrl-C does."""
    return _handling(_fatal_signals(), signal.default_int_handler)


def _fatal_signals() -> list[int]:
    return [number for number in _TERMINATIONS if signal.getsignal(number) == signal.SIG_DFL]


@contextmanager
def uninterrupted() -> Iterator[None]:
    """Delay Ctrl-C, SIGTERM and SIGHUP until the end of a short piece of work.

    If another thread does the work, the main thread must be within :func:`cleanup_on_termination`.
    """
    received: list[int] = []
    # None stands for a handler that was set outside Python, and so could not be restored.
    active = [number for number in _STOPS if signal.getsignal(number) not in (signal.SIG_IGN, None)]
    try:
        with _handling(active, lambda number, _: received.append(number)), _BUSY:
            yield
    finally:
        for number in received:
            signal.raise_signal(number)


@contextmanager
def _handling(numbers: Iterable[int], handler: Callable[[int, Any], None]) -> Iterator[None]:
    """Replace the handlers of some signals for a while. Only the main thread can do that."""
    with ExitStack() as stack:
        if threading.current_thread() is threading.main_thread():
            for number in numbers:
                previous = signal.signal(number, handler)
                stack.callback(signal.signal, number, previous)
        yield


def _terminate(owner_pid: int, number: int, _frame: object) -> None:
    """Remove the temporary folders, and let the signal end the process, so that the exit status names it."""
    try:
        if os.getpid() == owner_pid:  # a forked worker inherits this handler
            for further in _STOPS:
                signal.signal(further, lambda *_: None)
            _BUSY.acquire()  # from now on, no thread can create a folder
            _remove_all_folders()
    finally:
        signal.signal(number, signal.SIG_DFL)
        signal.raise_signal(number)
        os._exit(128 + number)  # the first process of a container survives its own signals


def _remove_all_folders() -> None:
    import shutil

    for cleanup in _CLEANUPS:
        for _ in range(_REMOVAL_ATTEMPTS):
            with suppress(OSError):  # another thread or program has just added a file
                cleanup()
                break

    # A process pool has a folder for its socket, which only a normal exit removes.
    if pool_helpers := sys.modules.get("multiprocessing.util"):
        shutil.rmtree(pool_helpers.get_temp_dir(), ignore_errors=True)
