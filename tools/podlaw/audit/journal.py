"""Saves the tally of each finished part of the files, so that an interrupted audit can resume.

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
from pathlib import Path
from typing import Final

from podlaw.audit.files import Part
from podlaw.audit.question import Question
from podlaw.audit.rows import Tally
from podlaw.engine.cache import code_digest, remove_oldest, user_folder

_SUFFIX: Final = ".jsonl"
_MAX_JOURNALS: Final = 32
"""How many journals are kept of audits that were cut off."""


class Journal:
    """A line of JSON for each part that is done. Two equal audits can append to it at once, because they agree."""

    def __init__(self, question: Question, parts: Sequence[Part], temporary: Path) -> None:
        """Find the file. There is none without a folder of the user, or for input in the folder ``temporary``."""
        self._parts = parts
        self._file = None
        folder = user_folder()
        files = {part.file: Path(part.file).resolve() for part in parts}.values()
        if folder and not any(file.is_relative_to(temporary.resolve()) for file in files):
            self._file = folder / "audits" / f"{_fingerprint(question, parts, files)}{_SUFFIX}"

    def read(self) -> dict[Part, Tally]:
        """Return the tallies that are known. A line that is incomplete or damaged does not count."""
        lines = []
        with suppress(OSError):
            lines = self._file.read_bytes().splitlines() if self._file else []
        tallies = {}
        for line in lines:
            with suppress(LookupError, TypeError, ValueError):
                number, rows = json.loads(line)
                tallies[self._parts[number]] = Counter({tuple(row): count for row, count in rows})
        return tallies

    def add(self, part: Part, tally: Tally) -> None:
        """Add the tally of a part."""
        if self._file is None:
            return
        entry = json.dumps([self._parts.index(part), list(tally.items())])
        with suppress(OSError):  # a full disk must not stop the audit
            self._file.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
            descriptor = os.open(self._file, os.O_WRONLY | os.O_APPEND | os.O_CREAT | os.O_NOFOLLOW, 0o600)
            with os.fdopen(descriptor, "w") as stream:
                stream.write(f"\n{entry}\n")  # the line before may have been cut off
            remove_oldest(self._file.parent, _SUFFIX, _MAX_JOURNALS)

    def remove(self) -> None:
        """Remove the file, which a complete audit does not need any more."""
        if self._file:
            with suppress(OSError):
                self._file.unlink()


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
        [(question.policy(side).digest, side.kubernetes, side.limit_ranges) for side in question.sides],
        [question.states, question.versions, question.ignored, day],
        [tuple(part) for part in parts],
        [(str(file), stat.st_ino, stat.st_size, stat.st_mtime_ns, stat.st_ctime_ns) for file, stat in stats.items()],
    )
    return hashlib.sha256(repr(dependencies).encode()).hexdigest()
