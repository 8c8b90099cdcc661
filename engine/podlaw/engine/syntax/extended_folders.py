"""Reads what a ``policy.yaml`` extends, without a YAML parser: most runs take their rules from the cache."""

import os
import re
from collections.abc import Container
from itertools import chain, count
from pathlib import Path
from typing import Final

from podlaw.engine.errors import Place
from podlaw.engine.values.records import Record

EXTENDS: Final = re.compile(rb"""^extends:[ \t]+["']?([a-z][a-z0-9-]*|[./][^<>=#"'\n]*)""", re.MULTILINE)


class Extends(Record, frozen=True):
    """The name of the shipped policy or the path of a folder, as it is written."""

    target: str
    place: Place

    @property
    def is_path(self) -> bool:
        """Whether it names a folder."""
        return self.target.startswith((".", "/"))

    def folder(self, start: Path) -> Path:
        """Return the real path of the folder; ``start`` is the one that extends it."""
        return Path(os.path.realpath(start / self.target.replace("\0", "")))


def extends_in(manifest: object, name: str) -> Extends | None:
    """Return what the bytes of a ``policy.yaml`` extend; ``name`` is the name of that file in problems."""
    match = EXTENDS.search(manifest) if isinstance(manifest, bytes) else None
    if match is None:
        return None
    line = match.string.count(b"\n", 0, match.start()) + 1
    column = match.start(1) - match.start() + 1
    return Extends(match[1].decode(errors="replace").rstrip(), Place(name, line, column))


def free_name(folder: Path, taken: Container[str]) -> str:
    """Return what problems call a folder: its name, or, if that is taken, also the name of its parent."""
    longer = f"{folder.parent.name}-{folder.name}"
    numbered = (f"{longer}-{number}" for number in count(2))
    return next(name for name in chain((folder.name, longer), numbered) if name not in taken)
