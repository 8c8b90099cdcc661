"""Saves the progress of an audit, so that an interrupted one can resume.

It has the tally of each finished part of the files.

On the same day in UTC, the same command continues from ``~/.cache/podlaw/audits``. An audit of standard input, or of a
repository with charts or overlays, starts over.
"""

import hashlib
import json
import os
import sys
from collections import Counter
from collections.abc import Iterable, Sequence
from contextlib import suppress
from importlib import import_module
from io import FileIO
from pathlib import Path
from typing import Final

from podlaw.audit.files import Part
from podlaw.audit.question import Question
from podlaw.audit.rows import Tally
from podlaw.engine import Policy
from podlaw.engine.cache import code_digest, remove_oldest, user_folder

_SUFFIX: Final = ".jsonl"
_MAX_JOURNALS: Final = 32
"""How many journals are kept of audits that were cut off."""


class Journal:
    """The tallies of the parts that are done: a line of JSON for each, after one with the time of the audit."""

    def __init__(self, file: Path, time: str) -> None:
        """Open and lock a journal. One that exists keeps its time, and a new one gets ``time``.

        :raises OSError: if the file cannot be written, or another audit writes it.
        """
        from fcntl import LOCK_EX, LOCK_NB, lockf  # not on Windows, where users have no folder for journals

        self.time = time
        self.tallies: dict[tuple[str, int], Tally] = {}
        """The known tallies, by the file and the beginning of their parts."""
        self._path = file

        file.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        flags = os.O_RDWR | os.O_CREAT | os.O_NOFOLLOW
        self._stream = FileIO(os.open(file, flags, 0o600), "r+")
        lockf(self._stream, LOCK_EX | LOCK_NB)

        end = self._read()
        self._stream.seek(end)
        self._stream.truncate()
        if not end:
            self._write(time)

    def _read(self) -> int:
        """Read all lines up to the first that is incomplete or damaged, and return where that begins."""
        end = 0
        for line in self._stream.readall().splitlines(keepends=True):
            if not line.endswith(b"\n"):
                break
            try:
                entry = json.loads(line)
                if end:
                    file, begin, rows = entry
                    self.tallies[file, begin] = Counter({tuple(row): count for row, count in rows})
                else:  # the first line
                    self.time = str(entry)
            except TypeError, ValueError:
                break
            end += len(line)
        return end

    def add(self, part: Part, tally: Tally) -> None:
        """Add the tally of a part."""
        self._write([part.file, part.begin, list(tally.items())])

    def _write(self, entry: object) -> None:
        with suppress(OSError):  # a full disk must not stop the audit
            self._stream.write(json.dumps(entry).encode() + b"\n")

    def close(self, *, is_complete: bool) -> None:
        """Close the file; after a complete audit it is not needed any more."""
        self._stream.close()
        if is_complete:
            self._path.unlink(missing_ok=True)


def journal_of(question: Question, parts: Sequence[Part], temporary: Path) -> Journal | None:
    """Return the journal of an audit: that of one with the same question and the same files, if there is one.

    None is kept if the user has no folder for it, or for files in the folder ``temporary``, which end with the audit.
    """
    folder = user_folder()
    files = {part.file: Path(part.file).resolve() for part in parts}
    if folder is None or any(file.is_relative_to(temporary.resolve()) for file in files.values()):
        return None

    name = _fingerprint(question, parts, files.values())
    with suppress(OSError):
        journal = Journal(folder / "audits" / f"{name}{_SUFFIX}", question.time)
        remove_oldest(folder / "audits", _SUFFIX, _MAX_JOURNALS)
        return journal
    return None


def _fingerprint(question: Question, parts: Sequence[Part], files: Iterable[Path]) -> str:
    """Return a digest of what the tallies depend on: the code, the rules, the question, the day and the files."""
    day, _, _ = question.time.partition("T")  # the exceptions of rules expire with a day
    stats = {file: file.stat() for file in files}
    dependencies = (
        sys.version,
        [
            code_digest(Path(import_module(f"podlaw.{name}").__path__[0]))
            for name in ("analysis", "audit", "engine", "evaluation", "manifests", "messages", "workloads")
        ],
        [(Policy.load(side.rules).digest, side.kubernetes, side.limit_ranges) for side in question.sides],
        [question.states, question.versions, question.ignored, day],
        [tuple(part) for part in parts],
        [(str(file), stat.st_ino, stat.st_size, stat.st_mtime_ns, stat.st_ctime_ns) for file, stat in stats.items()],
    )
    return hashlib.sha256(repr(dependencies).encode()).hexdigest()
