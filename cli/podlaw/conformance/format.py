"""Reads case files: JSON Lines that match the schema of the format, with size limits."""

import hashlib
import json
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from importlib.resources import files
from pathlib import Path
from typing import Any, Final

from jsonschema import Draft7Validator

from podlaw.conformance.masking import evenly_masked
from podlaw.engine.syntax.yaml_reader import Limits
from podlaw.manifests.decoder import ManifestError, decode

LINE: Final = Limits(size=16 * 1024 * 1024, nodes=1_000_000)
"""The limits of one line."""

MAX_CASES: Final = 1_000_000
MAX_MISTAKES: Final = 100
_SHOWN: Final = 300

SCHEMA: Final[dict[str, Any]] = json.loads(files("podlaw.conformance").joinpath("case.schema.json").read_text("utf-8"))
FACETS: Final = frozenset(SCHEMA["properties"]["expect"]["properties"])
"""The facets that the format knows."""

_VALIDATOR: Final = Draft7Validator(SCHEMA)


@dataclass(frozen=True, slots=True)
class Case:
    """One recorded case: its input, Kubernetes version and expected answers, and its file and line.

    A case from a decision log also has the time of the answer.
    """

    id: str
    kubernetes: str
    input: dict[str, Any]
    expect: dict[str, Any]
    file: str
    line: int
    time: str = ""

    @property
    def place(self) -> str:
        """Return ``file:line``."""
        return f"{self.file}:{self.line}"

    @property
    def operation(self) -> str:
        """Return the operation, with the subresource after a slash."""
        operation, subresource = self.input.get("operation", "CREATE"), self.input.get("subresource", "")
        return f"{operation}/{subresource}" if subresource else operation


class CasesError(Exception):
    """Case files or options that cannot be used, with a text for every error found."""

    def __init__(self, errors: list[str]) -> None:
        """Take the errors."""
        super().__init__("\n".join(errors))
        self.errors = errors


def read_cases(paths: Iterable[Path]) -> list[Case]:
    """Return the cases of files, and of the ``.jsonl`` files in folders, in order.

    :raises CasesError: if a file cannot be read, a line is not a case, or an id is used twice.
    """
    found: dict[str, Case] = {}
    errors: list[str] = []
    for file in _files(paths, errors):
        for case in _cases(file, errors):
            before = found.setdefault(case.id, case)
            if before is not case:
                errors.append(f"{case.place}: the id {case.id[:_SHOWN]!r} is that of {before.place}, too")
            if len(found) > MAX_CASES:
                raise CasesError([f"{case.place}: more than {MAX_CASES} cases"])
            if len(errors) >= MAX_MISTAKES:
                raise CasesError([*errors, "and perhaps more"])
    if not found and not errors:
        errors.append("there is no case in what was given")
    if errors:
        raise CasesError(errors)
    return list(found.values())


def _files(paths: Iterable[Path], errors: list[str]) -> Iterator[Path]:
    for path in paths:
        if not path.is_dir():
            yield path
            continue
        inside = sorted(path.glob("*.jsonl"))
        if not inside:
            errors.append(f"{path}: has no .jsonl file")
        yield from inside


def _cases(file: Path, errors: list[str]) -> Iterator[Case]:
    try:
        with file.open("rb") as stream:
            number = 0
            while line := stream.readline(LINE.size + 2):
                number += 1
                if line.strip():
                    yield from _case(line, str(file), number, errors)
                if len(line) > LINE.size + 1:
                    return  # the start of the next line is unknown
    except OSError as error:
        errors.append(f"{file}: {error.strerror or 'cannot be read'}")


def _case(line: bytes, file: str, number: int, errors: list[str]) -> Iterator[Case]:
    try:
        value = decode(line, LINE)
    except ManifestError as error:
        errors.append(f"{file}:{number}: {error.message}")
        return
    if "auditID" in value:
        raise CasesError([f"{file}: this is an audit log: make cases of it with `podlaw cases record --audit-log`"])
    wrong = next(_VALIDATOR.iter_errors(value), None)
    if wrong is not None:
        place = ".".join(map(str, wrong.absolute_path)) or "the case"
        errors.append(f"{file}:{number}: {place}: {wrong.message[:_SHOWN]}")
        return
    inputs = evenly_masked(value["input"]) if "time" in value else value["input"]
    yield Case(value["id"], value["kubernetes"], inputs, value["expect"], file, number, value.get("time", ""))


def in_shard(case: Case, shard: int, shards: int) -> bool:
    """Whether a case belongs to a shard, counted from 1; this depends only on its id."""
    return int.from_bytes(hashlib.sha256(case.id.encode()).digest()[:8], "big") % shards == shard - 1
