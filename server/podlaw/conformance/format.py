"""Reads case files: JSON Lines that match the schema of the format, with size limits."""

import gzip
import hashlib
import json
import os
import re
import zlib
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from importlib.resources import files
from pathlib import Path
from typing import Any, Final

from jsonschema import Draft7Validator

from podlaw.conformance.corpus import SHIPPED, shipped_files
from podlaw.conformance.masking import evenly_masked
from podlaw.conformance.tags import tags_of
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

TAGS: Final[dict[str, str]] = {
    tag["const"]: tag["description"] for tag in SCHEMA["properties"]["tags"]["items"]["anyOf"] if "const" in tag
}
"""The tags that the format knows, with their meanings."""

_VALIDATOR: Final = Draft7Validator(SCHEMA)

_KUBECTL_PREFIX: Final = re.compile(rb"\A(\[pod/\S+\] )?(\d{4}-\d\d-\d\dT\S+ )?")
"""What ``kubectl logs`` puts before each line with ``--prefix`` or ``--all-pods``, and with ``--timestamps``."""

_LOG_LINE: Final = re.compile(
    rb'\{"time": "[^"]+", "level": "\w+", "event": '  # a long line is cut off, and then is no JSON
    rb"|[IWEF]\d{4} \d\d:\d\d:|WARNING: All log messages before absl"
)
"""How the log lines of a server and of gRPC begin; ``kubectl logs`` prints them between the decisions."""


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
    tags: frozenset[str] = frozenset()
    note: str = ""

    @property
    def place(self) -> str:
        """Return ``file:line``."""
        return f"{self.file}:{self.line}"

    @property
    def operation(self) -> str:
        """Return the operation, with the subresource after a slash."""
        operation, subresource = self.input.get("operation", "CREATE"), self.input.get("subresource", "")
        return f"{operation}/{subresource}" if subresource else operation


@dataclass(frozen=True, slots=True)
class Corpus:
    """The cases of some files, and whether these are exactly the shipped ones.

    ``digest`` is the SHA-256 of what ``sha256sum`` prints for the decompressed files, in the order of their names.
    """

    cases: list[Case]
    digest: str
    is_shipped: bool


class CasesError(Exception):
    """Case files or options that cannot be used, with a text for every error found."""

    def __init__(self, errors: list[str]) -> None:
        super().__init__("\n".join(errors))
        self.errors = errors


def read_cases(paths: Iterable[Path]) -> list[Case]:
    """Return the cases of :func:`read_corpus`."""
    return read_corpus(paths).cases


def read_corpus(paths: Iterable[Path]) -> Corpus:
    """Return the cases of files, and of the ``.jsonl`` files in folders, in order; ``.gz`` files are decompressed.

    ``shipped`` names the cases that come with podlaw, unless the working directory has cases under this name.

    :raises CasesError: if a file cannot be read, a line is not a case, or an id is used twice.
    """
    found: dict[str, Case] = {}
    errors: list[str] = []
    sums: list[tuple[str, str]] = []
    read: set[Path] = set()
    for name, file in _files(paths, errors):
        checksum = hashlib.sha256()  # while reading, because a pipe can be read only once
        for case in _cases(name, file, errors, checksum.update):
            before = found.setdefault(case.id, case)
            if before is not case:
                errors.append(f"{case.place}: the id {case.id[:_SHOWN]!r} is that of {before.place}, too")
            if len(found) > MAX_CASES:
                raise CasesError([f"{case.place}: more than {MAX_CASES} cases"])
            if len(errors) >= MAX_MISTAKES:
                raise CasesError([*errors, "and perhaps more"])
        sums.append((file.name.removesuffix(".gz"), checksum.hexdigest()))
        read.add(Path(os.path.realpath(file)))
    if not found and not errors:
        errors.append("there is no case in what was given")
    if errors:
        raise CasesError(errors)
    listing = b"".join(os.fsencode(f"{checksum}  {name}\n") for name, checksum in sorted(sums))
    is_shipped = read == {file.resolve() for file in shipped_files().values()}
    return Corpus(list(found.values()), f"sha256:{hashlib.sha256(listing).hexdigest()}", is_shipped)


def _files(paths: Iterable[Path], errors: list[str]) -> Iterator[tuple[str, Path]]:
    """Yield each file with the name by which a command finds it again."""
    for path in paths:
        if inside := sorted(path.glob("*.jsonl")) or sorted(path.glob("*.jsonl.gz")):
            yield from ((str(file), file) for file in inside)
        elif shipped := _shipped(path):
            yield from shipped
        elif path.is_dir():
            errors.append(f"{path}: has no .jsonl file")
        elif path.is_file() and not path.stat().st_size:
            errors.append(f"{path}: is empty")
        else:
            yield str(path), path


def _shipped(path: Path) -> list[tuple[str, Path]]:
    if path.parts[:1] != (SHIPPED,) or path.is_file():
        return []
    return [(name, file) for name, file in shipped_files().items() if str(path) in (SHIPPED, name)]


def _cases(name: str, file: Path, errors: list[str], on_line: Callable[[bytes], None]) -> Iterator[Case]:
    is_checked = name != str(file)  # podlaw's tests check the shipped cases, which takes longer than to read them
    try:
        with gzip.open(file) if file.suffix == ".gz" else file.open("rb") as stream:
            number = 0
            while line := stream.readline(LINE.size + 2):
                number += 1
                on_line(line)
                text = _KUBECTL_PREFIX.sub(b"", line, count=1)
                if text.strip() and not _LOG_LINE.match(text):
                    yield from _case(text, name, number, errors, is_checked=is_checked)
                if len(line) > LINE.size + 1:
                    return  # the start of the next line is unknown
    except OSError as error:
        errors.append(f"{name}: {error.strerror or error}")
    except (EOFError, zlib.error) as error:
        errors.append(f"{name}: cannot be decompressed: {error}")


def _case(line: bytes, file: str, number: int, errors: list[str], *, is_checked: bool) -> Iterator[Case]:
    try:
        value = decode(line, LINE)
    except ManifestError as error:
        errors.append(f"{file}:{number}: {error.message}")
        return
    if "auditID" in value:
        raise CasesError([f"{file}: this is an audit log: make cases of it with `podlaw cases record --audit-log`"])
    wrong = None if is_checked else next(_VALIDATOR.iter_errors(value), None)
    if wrong is not None:
        place = ".".join(map(str, wrong.absolute_path)) or "the case"
        text = unknown_tag(wrong.instance) if place.startswith("tags.") else wrong.message[:_SHOWN]
        errors.append(f"{file}:{number}: {place}: {text}")
        return
    inputs = evenly_masked(value["input"]) if "time" in value else value["input"]
    tags = frozenset((*value.get("tags", ()), *(() if is_checked else tags_of(inputs, value["expect"]))))
    time, note = value.get("time", ""), value.get("note", "")
    yield Case(
        id=value["id"],
        kubernetes=value["kubernetes"],
        input=inputs,
        expect=value["expect"],
        file=file,
        line=number,
        time=time,
        tags=tags,
        note=note,
    )


def unknown_tag(tag: object) -> str:
    """Return the message for a tag that is neither known nor the user's own."""
    known = ", ".join(sorted(TAGS))
    return f"the tag {repr(tag)[:_SHOWN]} is unknown; expected one of {known}, or x-NAME that a case lists"


def in_shard(case: Case, shard: int, shards: int) -> bool:
    """Whether a case belongs to a shard, counted from 1; this depends only on its id."""
    return int.from_bytes(hashlib.sha256(case.id.encode()).digest()[:8], "big") % shards == shard - 1
