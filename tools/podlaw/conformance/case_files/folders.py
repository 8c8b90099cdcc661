"""Finds the files of cases and decision logs in a folder, with those that rotation has renamed or compressed."""

import os
import re
from collections.abc import Iterator
from contextlib import suppress
from itertools import islice
from pathlib import Path
from typing import Final

from podlaw.conformance.case_files.log_lines import has_decision
from podlaw.manifests.files.compressed_files import COMPRESSIONS, decompressed, read_lines

_ROTATION: Final = r"([-._]\d[-\dT.:_]*)?(\.(gz|zst|bz2|xz|lz4|zip))?"
"""What rotation adds to a name, as in ``decisions.jsonl.1`` and ``decisions.jsonl-20270105.gz``."""

_JSON_LINES: Final = re.compile(rf".*\.(jsonl|ndjson){_ROTATION}", re.IGNORECASE)
_ANY_LOG: Final = re.compile(rf".*\.(log|json|jsonl|ndjson)(\.old)?{_ROTATION}", re.IGNORECASE)
_FIRST_LINES: Final = 100
"""A server writes its own log lines before the first decision."""

_CHUNK_BYTES: Final = 1024 * 1024


def find_case_files(folder: Path) -> list[Path]:
    """Return the files of cases below a folder, each once and sorted. Hidden folders are left out.

    :raises OSError: if a folder cannot be listed.
    """

    def fail(error: OSError) -> None:
        raise error

    files: dict[str, Path] = {}
    visited: set[str] = set()
    for parent, subfolders, names in os.walk(folder, onerror=fail, followlinks=True):
        visited.add(os.path.realpath(parent))
        unvisited = (name for name in subfolders if os.path.realpath(Path(parent, name)) not in visited)
        subfolders[:] = sorted(name for name in unvisited if not name.startswith("."))
        for file in filter(has_cases, (Path(parent, name) for name in sorted(names))):
            for found in with_rotated_target(file):
                files.setdefault(os.path.realpath(found), found)
    return [file for file in files.values() if not _is_compressed_copy(file)]


def has_cases(file: Path) -> bool:
    """Whether a file in a folder is named like JSON Lines, or may be a decision log under another usual name."""
    if file.name.startswith((".#", "._")):  # Emacs and macOS put such files beside the real ones
        return False
    if _JSON_LINES.fullmatch(file.name):
        return True
    if not _ANY_LOG.fullmatch(file.name) or not file.is_file():
        return False
    try:
        with file.open("rb") as stream:
            return any(map(has_decision, islice(read_lines(stream, _CHUNK_BYTES), _FIRST_LINES)))
    except OSError:
        return True  # it may be one, and its reader reports the error


def with_rotated_target(file: Path) -> Iterator[Path]:
    """Yield a file. If it is a link, also yield the full log that the server has left beside its target."""
    yield file
    if file.is_symlink() and (rotated := Path(f"{os.path.realpath(file)}.1")).is_file():
        yield rotated


def _is_compressed_copy(file: Path) -> bool:
    """Whether ``gzip --keep`` has made a file. Without that option, the plain file is a new log of the same name."""
    plain = file.with_suffix("")
    if file.suffix.lower() not in [compression.suffix for compression in COMPRESSIONS] or not has_cases(plain):
        return False
    with suppress(OSError), file.open("rb") as packed, decompressed(packed) as copy, plain.open("rb") as original:
        return all(chunk == original.read(len(chunk)) for chunk in iter(lambda: copy.read(_CHUNK_BYTES), b""))
    return False
