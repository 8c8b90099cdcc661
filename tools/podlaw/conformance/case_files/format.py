"""Reads case files: JSON Lines that match the schema of the format, with size limits."""

import hashlib
import json
import os
import re
from collections.abc import Callable, Collection, Iterable, Iterator
from importlib.resources import files
from pathlib import Path
from typing import Any, BinaryIO, Final

import msgspec
from jsonschema import Draft7Validator

from podlaw.conformance.case_files.corpus import SHIPPED, shipped_files
from podlaw.conformance.case_files.folders import find_case_files
from podlaw.conformance.case_files.log_lines import Line, describe_missing, entries_and_gaps
from podlaw.conformance.case_files.mask_repairs import repair_logged, with_quota_namespaces
from podlaw.conformance.case_files.tags import tags_of
from podlaw.engine.cache import no_garbage
from podlaw.engine.syntax.yaml_reader import Limits
from podlaw.engine.values.records import Record
from podlaw.manifests.decoding import scalars
from podlaw.manifests.decoding.decoder import ManifestError, decode
from podlaw.manifests.files.compressed_files import COMPRESSIONS, read_lines
from podlaw.manifests.problems.input_error import InputError
from podlaw.server.decision_gaps import Gap, count_missing

LINE: Final = Limits(size=16 * 1024 * 1024, nodes=1_000_000)
"""The limits of one line."""

_MAX_LINE_BYTES: Final = LINE.size + len(b"\n")

MAX_CASES: Final = 1_000_000
MAX_LINES: Final = 2_000_000
MAX_FILE_BYTES: Final = 1024**3
"""The limits of one file, after decompression."""

MAX_MISTAKES: Final = 100
_MAX_QUOTED_CHARS: Final = 300

SCHEMA: Final[dict[str, Any]] = json.loads(files("podlaw.conformance").joinpath("case.schema.json").read_text("utf-8"))
FACETS: Final = frozenset(SCHEMA["properties"]["expect"]["properties"])
"""The facets that the format knows."""

TAGS: Final[dict[str, str]] = {
    tag["const"]: tag["description"] for tag in SCHEMA["properties"]["tags"]["items"]["anyOf"] if "const" in tag
}
"""The tags that the format knows, with their meanings."""

_COMPRESSED: Final = [compression.suffix for compression in COMPRESSIONS]
_VALIDATOR: Final = Draft7Validator(SCHEMA)

_KUBECTL_PREFIX: Final = re.compile(rb"\A(\[pod/\S+\] )?(\d{4}-\d\d-\d\dT\S+ )?")
"""What ``kubectl logs`` puts before each line with ``--prefix`` or ``--all-pods``, and with ``--timestamps``."""


class Case(Record, frozen=True):
    """One recorded case: its input, Kubernetes version and expected answers, and its file and line.

    A case from a decision log also has the time of the answer, and the digest of the ``policy`` that gave it.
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
    policy: str = ""
    typed: tuple[str, ...] = ()
    is_shipped: bool = False

    @property
    def place(self) -> str:
        """Return ``file:line``."""
        return f"{self.file}:{self.line}"

    @property
    def is_logged(self) -> bool:
        """Whether the case comes from a decision log."""
        return bool(self.time)

    @property
    def operation(self) -> str:
        """Return the operation, with the subresource after a slash."""
        operation: str = self.input.get("operation", "CREATE")
        subresource = self.input.get("subresource", "")
        return f"{operation}/{subresource}" if subresource else operation


class Corpus(Record, frozen=True):
    """The ids of the cases in some files, and whether these are exactly the shipped ones.

    ``digest`` is the SHA-256 of what ``sha256sum`` prints for the decompressed files, in the order of their names.
    """

    ids: Collection[str]
    digest: str
    is_shipped: bool
    missing_calls: int = 0
    """How many calls the decision logs among the files have lost."""


class _Head(msgspec.Struct):
    """What has to be read of a case that is not wanted."""

    id: str


class _ShippedLine(_Head):
    kubernetes: str
    input: dict[str, Any]
    expect: dict[str, Any]
    tags: frozenset[str] = frozenset()
    note: str = ""


_HEAD: Final = msgspec.json.Decoder(_Head)
_SHIPPED_LINE: Final = msgspec.json.Decoder(_ShippedLine, float_hook=scalars.number)


class CasesError(InputError):
    """Case files or options that cannot be used, with a text for every error found."""


class InvalidCaseError(Exception):
    """A line that violates the schema; the text says where and how."""


def read_cases(paths: Iterable[Path], is_wanted: Callable[[str], bool] | None = None) -> list[Case]:
    """Return the cases of :func:`read_corpus`."""
    cases: list[Case] = []
    read_corpus(paths, cases.append, is_wanted)
    return cases


@no_garbage()  # cases contain no cycles
def read_corpus(
    paths: Iterable[Path], on_case: Callable[[Case], None], is_wanted: Callable[[str], bool] | None = None
) -> Corpus:
    """Pass the cases of files and folders to ``on_case``, in order. Files can be compressed.

    ``shipped`` names the cases that come with podlaw, unless the working directory has cases under this name.
    Checking a case takes most of the time, so those whose id ``is_wanted`` rejects are only counted.

    :raises CasesError: if a file cannot be read, a line is not a case, or an id is used twice.
    """
    reader = _CorpusReader(on_case, is_wanted)
    for name, file in _find_files(paths, reader.errors):
        reader.read_file(name, file)
    return reader.finish()


class _CorpusReader:
    """Remembers of each case only its id and place."""

    def __init__(self, on_case: Callable[[Case], None], is_wanted: Callable[[str], bool] | None) -> None:
        self.errors: list[str] = []
        self._on_case = on_case
        self._is_wanted = is_wanted
        self._places: dict[str, str] = {}
        self._checksums: list[tuple[str, str]] = []
        self._real_paths: set[Path] = set()
        self._gaps: list[Gap] = []

    def read_file(self, name: str, file: Path) -> None:
        checksum = hashlib.sha256()  # while reading, because a pipe can be read only once
        parse = _parse_case if name == str(file) else _parse_shipped  # only shipped files have other names
        for entry in _read_entries(name, file, self.errors, checksum.update):
            if isinstance(entry, Gap):
                self._gaps.append(entry)
            elif self._is_wanted and (case_id := _read_id(entry)) and not self._is_wanted(case_id):
                self._add_id(case_id, f"{name}:{entry.number}")
            elif case := parse(entry, name, self.errors):
                self._add_id(case.id, case.place)
                self._on_case(case)
            if len(self.errors) >= MAX_MISTAKES:
                raise CasesError([*self.errors, "and perhaps more"])
        self._checksums.append((file.stem if file.suffix in _COMPRESSED else file.name, checksum.hexdigest()))
        self._real_paths.add(Path(os.path.realpath(file)))

    def _add_id(self, case_id: str, place: str) -> None:
        first = self._places.setdefault(case_id, place)
        if first is not place:
            self.errors.append(f"{place}: the id {case_id[:_MAX_QUOTED_CHARS]!r} is that of {first}, too")
        if len(self._places) > MAX_CASES:
            raise CasesError([f"{place}: more than {MAX_CASES:,} cases: pass fewer files at a time"])

    def finish(self) -> Corpus:
        missing_calls = count_missing(self._gaps)
        if self.errors:
            raise CasesError(self.errors)
        if not self._places:
            cause = [describe_missing(missing_calls)] if missing_calls else []
            raise CasesError(["there is no case in what was given", *cause])

        is_shipped = self._real_paths == {file.resolve() for file in shipped_files().values()}
        listing = "".join(f"{checksum}  {name}\n" for name, checksum in sorted(self._checksums))
        digest = hashlib.sha256(os.fsencode(listing)).hexdigest()
        return Corpus(self._places.keys(), f"sha256:{digest}", is_shipped, missing_calls)


def _find_files(paths: Iterable[Path], errors: list[str]) -> Iterator[tuple[str, Path]]:
    """Yield each file with the name by which a command finds it again."""
    for path in paths:
        if path.is_dir() and (folder_files := find_case_files(path)):
            yield from ((str(file), file) for file in folder_files)
        elif shipped := _find_shipped(path):
            yield from shipped
        elif path.is_dir():
            errors.append(f"{path}: has no .jsonl file")
        elif path.is_file() and not path.stat().st_size:
            errors.append(f"{path}: is empty")
        else:
            yield str(path), path


def _find_shipped(path: Path) -> list[tuple[str, Path]]:
    """Return all shipped files for the path ``shipped``, or one for a path such as ``shipped/qos.jsonl``."""
    if path.parts[:1] != (SHIPPED,) or path.is_file():
        return []
    return [(name, file) for name, file in shipped_files().items() if str(path) in (SHIPPED, name)]


def _read_entries(name: str, file: Path, errors: list[str], on_line: Callable[[bytes], None]) -> Iterator[Line | Gap]:
    """Yield the entries and gaps in a file, and add its problems to ``errors``. ``on_line`` gets every line."""
    try:
        with file.open("rb") as stream:
            yield from entries_and_gaps(number_lines(stream, on_line))
    except OSError as error:
        errors.append(f"{name}: {error.strerror or error}")


def number_lines(stream: BinaryIO, on_line: Callable[[bytes], None] = lambda _: None) -> Iterator[Line]:
    """Yield the lines that are not blank, without what kubectl has added. One that is too long is the last.

    :raises OSError: if the stream cannot be read, or is too large.
    """
    size = 0
    for number, line in enumerate(read_lines(stream, _MAX_LINE_BYTES + 1), start=1):
        size += len(line)
        if number > MAX_LINES or size > MAX_FILE_BYTES:
            raise OSError(f"has more than {MAX_LINES:,} lines or {MAX_FILE_BYTES >> 30} GiB: split it")
        on_line(line)
        is_too_long = len(line) > _MAX_LINE_BYTES
        text = line if line.startswith(b"{") else _KUBECTL_PREFIX.sub(b"", line, count=1)
        if text.strip():
            yield Line(text, number, is_too_long)
        if is_too_long:
            return  # the start of the next line is unknown


def _read_id(line: Line) -> str:
    """Return the id in a line; "" if it has none, which parsing it then explains."""
    try:
        return _HEAD.decode(line.text).id
    except msgspec.DecodeError, ValueError, RecursionError:
        return ""


def _parse_shipped(line: Line, file: str, errors: list[str]) -> Case:
    """Return a shipped case. Checking them takes longer than reading them, so podlaw's tests do that."""
    try:
        fields = msgspec.structs.asdict(_SHIPPED_LINE.decode(line.text))
    except (msgspec.DecodeError, ValueError) as error:
        raise CasesError([*errors, f"{file}:{line.number}: {error}; install podlaw again"]) from None
    return Case(**fields, file=file, line=line.number, is_shipped=True)


def _parse_case(line: Line, file: str, errors: list[str]) -> Case | None:
    """Return the case in a line; if it is invalid, add the reason to ``errors`` and return None."""
    try:
        return build_case(decode_line(line, file), file, line.number)
    except InvalidCaseError as error:
        errors.append(f"{file}:{line.number}: {error}")
        return None


def decode_line(line: Line, file: str) -> dict[str, Any]:
    """Return the JSON object in a line.

    :raises InvalidCaseError: if there is none.
    :raises CasesError: if the line shows that the whole file has another format.
    """
    if line.number == 1 and line.text.strip() in (b"{", b"["):
        raise CasesError([f"{file}:1: this JSON spans several lines: write one case per line, as `jq -c` does"])
    try:
        fields = decode(line.text, LINE)
    except ManifestError as error:
        raise InvalidCaseError(error.message) from None
    if "auditID" in fields:
        raise CasesError([f"{file}: this is an audit log: make cases of it with `podlaw cases record --audit-log`"])
    return fields


def build_case(fields: dict[str, Any], file: str, number: int) -> Case:
    """Return the case in a decoded line; raise :class:`InvalidCaseError` if it violates the schema."""
    if isinstance(fields.get("expect"), dict):
        # Up to 0.7.0, `cases record` wrote null for a facet that has no answer.
        fields["expect"] = {facet: answer for facet, answer in fields["expect"].items() if answer is not None}

    problem = schema_error(fields)
    if problem:
        raise InvalidCaseError(problem)

    inputs = with_quota_namespaces(fields["input"])
    is_from_decision_log = "time" in fields
    if is_from_decision_log:
        inputs = repair_logged(inputs, fields["expect"], fields.get("requestId", ""))

    tags = [*fields.get("tags", ()), *tags_of(inputs, fields["expect"])]
    return Case(
        id=fields["id"],
        kubernetes=fields["kubernetes"],
        input=inputs,
        expect=fields["expect"],
        file=file,
        line=number,
        time=fields.get("time", ""),
        tags=frozenset(tags),
        note=fields.get("note", ""),
        policy=fields.get("policy", ""),
        typed=tuple(fields.get("typed", ())),
    )


def schema_error(fields: dict[str, Any]) -> str:
    """Describe the first field in which a case violates the schema; "" if it is valid."""
    error = next(_VALIDATOR.iter_errors(fields), None)
    if error is None:
        return ""

    path = ".".join(map(str, error.absolute_path)) or "the case"
    if path.startswith("tags."):
        return f"{path}: {unknown_tag(error.instance)}"
    return f"{path}: {error.message[:_MAX_QUOTED_CHARS]}"


def unknown_tag(tag: object) -> str:
    """Return the message for a tag that is neither known nor the user's own."""
    known = ", ".join(sorted(TAGS))
    return f"the tag {repr(tag)[:_MAX_QUOTED_CHARS]} is unknown; expected one of {known}, or x-NAME that a case lists"


def in_shard(case: Case, shard: int, shards: int) -> bool:
    """Whether a case belongs to a shard, counted from 1; this depends only on its id."""
    id_hash = hashlib.sha256(case.id.encode()).digest()
    return int.from_bytes(id_hash[:8], "big") % shards == shard - 1
