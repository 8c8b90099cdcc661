"""Notices when rules folders differ from what the latest load has read.

The loader reads each folder once, builds the rules from that reading, and reports its state to the server's watcher.
So a file that changes during a load causes another load, even if it changes back to what it was before.
"""

import asyncio
from collections.abc import Hashable, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Final, NamedTuple

from podlaw.engine import PolicyError, Problem
from podlaw.engine.syntax.rule_files import LOCK_FILE, RuleFiles, rule_files

LOOK_SECONDS: Final = 2.0
"""How often a server compares its rules with their files, by default."""


class FolderState(NamedTuple):
    """A summary of a reading. Folders with equal states load the same rules, or fail for the same reason."""

    folder: Path
    locked: bool
    content: Hashable


class FolderReading(NamedTuple):
    """All that decides whether a folder loads, as it was at one time."""

    folder: Path
    locked: bool
    """Whether the rules must match the lock file."""
    files: RuleFiles | Exception
    """The rule files, or why the folder cannot be read."""
    lock: bytes | None = None
    """The lock file, if there is one and the rules must match it."""

    @property
    def state(self) -> FolderState:
        """The summary. It covers skipped files and the lock, because a change of those can repair a folder."""
        if isinstance(self.files, Exception):
            return FolderState(self.folder, self.locked, str(self.files))
        layers = (*self.files.extended, self.files)
        left_out = tuple((layer.skipped, layer.unfollowed) for layer in layers)
        return FolderState(self.folder, self.locked, (self.files.digest(), left_out, self.lock))


def read_folder(folder: Path, locked: bool) -> FolderReading:
    """Read a rules folder. An error is part of the result: the loader raises it, and the watcher only compares it."""
    try:
        return FolderReading(folder, locked, rule_files(folder), _read_lock_file(folder) if locked else None)
    except Exception as error:
        return FolderReading(folder, locked, error)


def _read_lock_file(folder: Path) -> bytes | None:
    file = folder / LOCK_FILE
    try:
        return file.read_bytes()
    except (FileNotFoundError, NotADirectoryError):
        return None
    except OSError as error:
        message = f"the lock file cannot be read: {error.strerror}"
        raise PolicyError([Problem(str(file), 1, 1, message, "make it readable")]) from None


class RuleWatcher:
    """Compares folders with the states that it knows."""

    def __init__(self, states: Sequence[FolderState] = ()) -> None:
        self._known = self._last_seen = list(states)
        self._look_requested = asyncio.Event()

    def note_load(self, states: Sequence[FolderState]) -> None:
        """Compare the folders from now on with what a load has read, whether or not that load succeeds."""
        self._known = self._last_seen = list(states)

    def has_changed(self) -> bool:
        """Look at the folders, and return True once for each change.

        A change counts when the files have stayed the same since the look before: then it is complete.
        """
        return self._compare(self._read_states())

    def look_now(self) -> None:
        """Make :meth:`wait_for_change` take its next look at once."""
        self._look_requested.set()

    async def wait_for_change(self, look_seconds: float = LOOK_SECONDS) -> None:
        """Look at regular intervals until there is a change. A thread reads the files, so that no call waits."""
        while True:
            with suppress(TimeoutError):
                async with asyncio.timeout(look_seconds):
                    await self._look_requested.wait()
            self._look_requested.clear()

            # Only the reading is in the thread, which goes on after a cancellation, and so must change nothing.
            if self._compare(await asyncio.to_thread(self._read_states)):
                return

    def _read_states(self) -> list[FolderState]:
        return [read_folder(state.folder, state.locked).state for state in self._known]

    def _compare(self, states: list[FolderState]) -> bool:
        is_complete = states == self._last_seen
        self._last_seen = states
        if not is_complete or states == self._known:
            return False
        self._known = states
        return True
