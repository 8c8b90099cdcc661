"""Finds and changes the amounts that are plain text in the templates of charts, which are not YAML yet."""

import re
from collections.abc import Iterable, Iterator
from pathlib import Path

from podlaw.manifests.editing.positions import FieldPath
from podlaw.manifests.editing.rewriting import RewriteError
from podlaw.manifests.units.subjects import FieldInFile
from podlaw.repositories.inputs.files import Files


def _entry_pattern(key: str | int) -> re.Pattern[bytes]:
    """Return a pattern for an entry such as ``cpu: "500m"``. Group 2 is the amount, and group 1 what precedes it."""
    return re.compile(
        rb"""((?:^|[{,])[ \t]*%b:[ \t]+["']?)([0-9][\w.]*)(?=["']?\s*(?:[,}#]|$))""" % re.escape(str(key).encode())
    )


def literal_lines(templates: Iterable[Path], path: FieldPath, amount: str) -> Iterator[FieldInFile]:
    """Yield the lines that give the last key of a path this amount."""
    entry = _entry_pattern(path[-1])
    for file in templates:
        for number, line in enumerate(Files.data(file).splitlines(), 1):
            if [match[2] for match in entry.finditer(line)] == [amount.encode()]:
                yield FieldInFile(file, path[-1:], line=number)


def with_literal(data: bytes, written: FieldInFile, amount: str) -> bytes:
    """Return a template with another amount in a line; raise :class:`RewriteError` if that is not safe."""
    lines = data.splitlines(keepends=True)
    line, count = _entry_pattern(written.path[-1]).subn(
        lambda match: match[1] + amount.encode(), lines[written.line - 1]
    )
    if count != 1 or not amount:
        raise RewriteError("the amount is written in a way that podlaw cannot change safely")
    return b"".join((*lines[: written.line - 1], line, *lines[written.line :]))
