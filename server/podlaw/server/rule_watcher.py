"""Notices when rules folders differ from what the latest load has read.

The loader reads each folder once, builds the rules from that reading, and reports its state to the server's watcher.
So a file that changes during a load causes another load, even if it changes back to what it was before.

The watcher shares its process with the code that accepts calls. So once a folder has settled, a look compares only
the sizes and times of its files, and reads them again if those differ.
"""

import asyncio
import os
import time
from collections.abc import Hashable, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Final, NamedTuple

from podlaw.engine import PolicyError, Problem
from podlaw.engine.syntax.rule_files import LOCK_FILE, RuleFiles, paths_behind, rule_files

LOOK_SECONDS: Final = 2.0
"""How often a server compares its rules with their files, by default."""

_RECENT_NANOSECONDS = 3_000_000_000
"""Some file systems round times to two seconds, so a file that is this new can change again and keep its time."""


class FolderState(NamedTuple):
    """A summary of a reading. Folders with equal states load the same rules, or fail for the same reason."""

    folder: Path
    content: Hashable


class FolderLock(NamedTuple):
    """The lock file of a folder. It also covers the folders that this one extends."""

    folder: Path
    files: RuleFiles
    data: bytes


class FolderReading(NamedTuple):
    """All that decides whether a folder loads, as it was at one time."""

    folder: Path
    files: RuleFiles | Exception
    """The rule files, or why the folder cannot be read."""
    lock: FolderLock | None = None
    """The folder's lock file, or else that of the nearest extended folder with one."""

    @property
    def state(self) -> FolderState:
        """The summary. It covers skipped files and the lock, because a change of those can repair a folder."""
        if isinstance(self.files, Exception):
            return FolderState(self.folder, str(self.files))
        layers = (*self.files.extended, self.files)
        left_out = tuple((layer.skipped, layer.unfollowed) for layer in layers)
        return FolderState(self.folder, (self.files.digest(), left_out, self.lock and self.lock.data))


def read_folder(folder: Path) -> FolderReading:
    """Read a rules folder. An error is part of the result: the loader raises it, and the watcher only compares it."""
    try:
        files = rule_files(folder)
        return FolderReading(folder, files, _read_nearest_lock(files))
    except Exception as error:
        return FolderReading(folder, error)


def _read_nearest_lock(files: RuleFiles) -> FolderLock | None:
    for layer in (files, *reversed(files.extended)):
        if layer.path and (data := _read_lock_file(layer.path)) is not None:
            return FolderLock(layer.path, layer, data)
    return None


def _read_lock_file(folder: Path) -> bytes | None:
    file = folder / LOCK_FILE
    try:
        return file.read_bytes()
    except FileNotFoundError, NotADirectoryError:
        return None
    except OSError as error:
        message = f"the lock file cannot be read: {error.strerror}"
        raise PolicyError([Problem(str(file), 1, 1, message, "make it readable")]) from None


class _Stamp(NamedTuple):
    """What changes when a file is written or replaced, or a folder gets other entries."""

    changed: int
    modified: int
    size: int
    inode: int
    device: int


class Look(NamedTuple):
    """The state of a folder, and the stamps that its paths had just after the reading."""

    state: FolderState
    stamps: Mapping[str, _Stamp | None]
    is_settled: bool = False
    """Whether the state holds for as long as the stamps stay the same."""


def _stamp(path: str) -> _Stamp | None:
    try:
        status = os.stat(path)  # noqa: PTH116 - Path is slower
    except OSError:
        return None
    return _Stamp(status.st_ctime_ns, status.st_mtime_ns, status.st_size, status.st_ino, status.st_dev)


def look_again(last: Look) -> Look:
    """Read a folder, unless it has settled and its stamps are still the same."""
    if last.is_settled and all(_stamp(path) == stamp for path, stamp in last.stamps.items()):
        return last

    old_enough = time.time_ns() - _RECENT_NANOSECONDS
    reading = read_folder(last.state.folder)
    state, files = reading.state, reading.files
    if isinstance(files, Exception) or any(isinstance(file.data, Problem) for file in (*files.base, *files.files)):
        return Look(state, {})  # an error can end although no file changes

    locked = reading.lock.folder if reading.lock else state.folder  # a new lock changes the stamp of its folder
    stamps = {path: _stamp(path) for path in (*paths_behind(files), str(locked / LOCK_FILE))}
    # Stamps belong to a reading only if they were the same before and after it.
    is_unchanged = (state, stamps) == (last.state, last.stamps)
    return Look(state, stamps, is_unchanged and all(stamp.changed < old_enough for stamp in stamps.values() if stamp))


class RuleWatcher:
    """Compares folders with the states that it knows."""

    def __init__(self) -> None:
        self.note_load(())
        self._look_requested = asyncio.Event()
        self._is_reload_requested = False

    def note_load(self, states: Sequence[FolderState]) -> None:
        """Compare the folders from now on with what a load has read, whether or not that load succeeds."""
        self._known = list(states)
        self._last_looks = [Look(state, {}) for state in states]

    def look_now(self) -> None:
        """Make :meth:`wait_for_change` take its next look at once."""
        self._look_requested.set()

    def request_reload(self) -> None:
        """Make :meth:`wait_for_change` return, even if nothing has changed."""
        self._is_reload_requested = True
        self._look_requested.set()

    async def wait_for_change(self, look_seconds: float = LOOK_SECONDS) -> None:
        """Look at regular intervals until there is a change. A thread reads the files, so that no call waits."""
        while True:
            with suppress(TimeoutError):
                async with asyncio.timeout(look_seconds):
                    await self._look_requested.wait()
            self._look_requested.clear()
            if self._is_reload_requested:
                self._is_reload_requested = False
                return

            # Only the reading is in the thread, which goes on after a cancellation, and so must change nothing.
            if self._compare(await asyncio.to_thread(self._look)):
                return

    def _look(self) -> list[Look]:
        return [look_again(last) for last in self._last_looks]

    def _compare(self, looks: list[Look]) -> bool:
        """Return True once for each change, when it is complete: the files are the same as at the look before."""
        states = [look.state for look in looks]
        is_complete = states == [look.state for look in self._last_looks]
        self._last_looks = looks
        if not is_complete or states == self._known:
            return False
        self._known = states
        return True
