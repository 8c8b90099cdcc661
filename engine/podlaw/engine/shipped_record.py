"""The record of the rules that this release ships, which shows whether someone has edited them in place.

Checksums tell that nothing was touched without parsing a file. Only the touched files are compared by their meaning.
"""

import json
import zlib
from collections.abc import Iterable
from functools import cache
from pathlib import Path
from typing import Final, TypedDict

from podlaw.engine.syntax.rule_files import RuleFile

RECORD: Final = Path(__file__).parents[1] / "shipped_rules.json"
"""``python -m scripts.rule_versions`` writes it. It is outside this package, whose changes empty the whole cache."""


class ShippedFile(TypedDict):
    """One file. ``name`` is that of its rule set, or else its path. ``decides`` is false if its rules only warn."""

    name: str
    checksum: int
    digest: str
    decides: bool


@cache
def read_release_record() -> dict[str, ShippedFile]:
    """Return the entries by their paths."""
    entries: dict[str, ShippedFile] = json.loads(RECORD.read_bytes())
    return entries


def files_match_release(files: Iterable[RuleFile]) -> bool:
    """Whether these are the shipped files, byte for byte. Tests and files of examples do not count."""
    checksums = {file.path: checksum(file) for file in files if affects_answers(file.path)}
    return checksums == {path: entry["checksum"] for path, entry in read_release_record().items()}


def affects_answers(path: str) -> bool:
    """Whether a file of the rules folder can affect an answer."""
    return path.endswith((".yaml", ".yml")) and not path.endswith(".examples.yaml") and not path.startswith("tests/")


def checksum(file: RuleFile) -> int:
    """Return the checksum of the bytes of a file."""
    return zlib.crc32(file.data) if isinstance(file.data, bytes) else 0
