"""Decodes JSON and YAML manifests to JSON values, as the API server decodes a request body.

JSON keeps the literal of every number: :class:`int` for plain integers, :class:`Number` otherwise.
YAML is converted to JSON first, as ``kubectl`` and the API server do it, with the same meaning of scalars, tags,
aliases and merge keys. Files are read as kubectl reads them; a request has to be UTF-8 without duplicate keys.

The entries of ``<<: *alias`` replace those before it, but not those after it. The conversion also sorts keys, so an
invalid ``cpu`` is reported before an invalid ``memory``. JSON keeps the order of its keys.
"""

import json
import re
from collections.abc import Iterator
from contextlib import contextmanager
from decimal import Decimal
from typing import Any, Final, NamedTuple

import msgspec
import yaml

from podlaw.engine.syntax.encodings import as_utf8, file_text
from podlaw.engine.syntax.yaml_reader import (
    TAG,
    Limits,
    TooDeep,
    TooLarge,
    YamlError,
    YamlReader,
    decoded,
    events,
    mark_at,
)
from podlaw.engine.values.records import Record
from podlaw.manifests.decoding.least_counts import JSON_STRING, find_excess
from podlaw.manifests.decoding.scalars import Scalar, json_value, key_text, number, plain, tagged
from podlaw.manifests.files.compressed_files import compression_of
from podlaw.manifests.files.dumps import advise_on_size, without_logs
from podlaw.manifests.files.helm_output import without_helm_prose
from podlaw.manifests.json_path import map_texts
from podlaw.manifests.problems.reasons import MALFORMED, TOO_DEEP, TOO_LARGE

REQUEST: Final = Limits(size=3 * 1024 * 1024, nodes=200_000)
"""The limits of a manifest in a request."""

_BRACKETS = re.compile(JSON_STRING + r"|[\[{]|[\]}]", re.DOTALL)
_SURROGATE = re.compile(r"\\u[dD][89abAB]|\\u[dD][c-fC-F]")
_VARIABLE = re.compile(r"\$\{([\w:=./+-]+)\}")
_HIDDEN_BRACES: Final = "\ufdd0\ufdd1"  # Unicode reserves them for internal use
_NO_COMMENTS: Final = "neither JSON nor YAML has // comments"
_HINTS: Final = {
    "(?m)^```": "remove the Markdown fence",
    "\xa0": "replace the no-break space (U+00A0) in or above this line",
    "(?m)^ *//": _NO_COMMENTS,
}
"""Advice about a syntax error, by a pattern in the lines near it."""
_BLANKS = re.compile(r"[ \t\r\n]*")
_FIRST_KEYS: Final = ("apiVersion", "kind", "metadata")


class ManifestError(Exception):
    """A manifest that cannot be read, with line and column (from 1) if they are known."""

    def __init__(self, message: str, line: int = 0, column: int = 0, reason: str = MALFORMED) -> None:
        """``reason`` is one of the codes in ``reasons.py``, for callers of the API."""
        super().__init__(message)
        self.message = message
        self.reason = reason
        self.line = line
        self.column = column

    def __str__(self) -> str:
        """Return the message with its place."""
        return f"{self.message} (line {self.line}, column {self.column})" if self.line else self.message


class DuplicateKey(NamedTuple):
    """A key that hides an earlier value of its mapping. In JSON, the line is that of the document."""

    name: str
    line: int
    starts_object: bool = False
    """Whether it is a top-level key such as ``kind``, which suggests that a ``---`` is missing before it."""

    def __str__(self) -> str:
        if self.starts_object:
            return (
                f"the key {self.name!r} appears twice: is a `---` missing between two objects? Only the last one counts"
            )
        return f"the key {self.name!r} appears twice in one mapping; the last one counts"


class Document(Record, frozen=True):
    """One document of a manifest: its value, the line it begins at, and the keys that it repeats."""

    value: Any
    line: int
    duplicates: tuple[DuplicateKey, ...] = ()


def decode(data: bytes, limits: Limits = REQUEST) -> dict[str, Any]:
    """Return the only object in a request; raise :class:`ManifestError` if it contains anything else."""
    with manifest_errors():
        text = _reject_nul(decoded(data, limits))
        documents = list(_decode_text(text, limits, is_strict=True))
        return _require_one_object(documents)


def decode_file(data: bytes, limits: Limits = REQUEST) -> dict[str, Any]:
    """Return the only object in a file; raise :class:`ManifestError` if it contains anything else."""
    return _require_one_object(list(decode_all(data, limits)))


def _require_one_object(documents: list[Document]) -> dict[str, Any]:
    if not documents:
        raise ManifestError("is empty")
    if len(documents) > 1:
        raise ManifestError(f"contains {len(documents)} documents instead of one")

    (document,) = documents
    if isinstance(document.value, dict):
        return document.value
    if isinstance(document.value, str) and document.value.startswith("//"):
        raise ManifestError(_NO_COMMENTS, document.line, 1)
    raise ManifestError("is not an object, with apiVersion, kind and metadata", document.line, 1)


def decode_all(data: bytes, limits: Limits = REQUEST) -> Iterator[Document]:
    """Yield the documents in a file, except empty ones; raise :class:`ManifestError`."""
    with manifest_errors():
        text = text_of(data, limits)
        # A smaller text is parsed quickly, and its error gets a line.
        if len(text) > REQUEST.size and (error := find_excess(text, limits)):
            raise error
        yield from _decode_text(text, limits, is_strict=False)


def _decode_text(text: str, limits: Limits, *, is_strict: bool) -> Iterator[Document]:
    as_yaml = _decode_yaml(text, JsonReader(limits, is_strict))  # a generator: nothing is parsed yet
    if text.lstrip().startswith("{"):
        try:
            return iter(_decode_json(text, limits, is_strict=is_strict))
        except json.JSONDecodeError:
            pass  # a YAML flow mapping also begins with {
        except ValueError as error:
            list(as_yaml)  # JSON is also YAML, and the YAML reader reports the position
            raise YamlError(str(error)) from None
    return as_yaml


def text_of(data: bytes, limits: Limits) -> str:
    """Return the text of a file, ready for the parser; every manifest keeps its line numbers.

    :raises YamlError: if the file is too large, or is not text.
    """
    if compression := compression_of(data):
        raise YamlError(f"is compressed; unpack it with `{compression.program} -d`")
    if len(data) > limits.size:
        advice = advise_on_size(as_utf8(data))
        mebibytes, rest = divmod(limits.size, 1024 * 1024)
        size = f"{limits.size} bytes" if rest else f"{mebibytes} MiB"
        raise TooLarge(f"is larger than {size}{advice and f': {advice}'}")
    text = _reject_nul(without_logs(file_text(data)))
    if "---#" in text:
        text = re.sub("(?m)^---#", "--- #", text)  # kubectl splits there, YAML does not
    return without_helm_prose(text)


def _reject_nul(text: str) -> str:
    if "\0" in text:
        raise YamlError("holds a NUL character; save it as UTF-8", mark_at(text, text.index("\0")))
    return text


@contextmanager
def manifest_errors() -> Iterator[None]:
    """Convert YAML errors to :class:`ManifestError`."""
    try:
        yield
    except yaml.YAMLError as error:
        raise _convert_error(error) from None
    except MemoryError:
        raise ManifestError("is too large for the available memory", reason=TOO_LARGE) from None


def _convert_error(error: yaml.YAMLError) -> ManifestError:
    reason = MALFORMED
    if isinstance(error, TooLarge):
        reason = TOO_LARGE
    elif isinstance(error, TooDeep):
        reason = TOO_DEEP

    message = getattr(error, "problem", None) or str(error).splitlines()[0]
    if mark := getattr(error, "problem_mark", None):
        return ManifestError(message, mark.line + 1, mark.column + 1, reason)
    return ManifestError(message, reason=reason)


class JsonReader(YamlReader):
    """Converts YAML to JSON values, with keys in the order of Kubernetes' converter."""

    def __init__(self, limits: Limits, is_strict: bool = True) -> None:
        """A strict reader rejects duplicate keys; any other collects them in ``duplicates``."""
        super().__init__(limits)
        self._is_strict = is_strict
        self.duplicates: list[DuplicateKey] = []
        self._replaced_values: dict[Any, Any] = {}

    def repeated(self, event: Any, name: str) -> None:
        """Reject a duplicate key, or remember the value that it replaces."""
        if self._is_strict:
            super().repeated(event, name)
        mapping: Any = self._open[-1].content
        self._replaced_values[event] = mapping[self.key(event)]

    def entry(self, _key: Any, value: Any) -> Any:
        """Return the value of a key; note a duplicate key if it hides something."""
        if self._replaced_values and _hides(value, self._replaced_values.pop(_key, None)):
            self._note_duplicate(_key)
        return value

    def _note_duplicate(self, key_event: Any) -> None:
        is_top_level = self._open[-1] is self._open[1]  # `_open[0]` only wraps the document
        if is_top_level and self.duplicates and self.duplicates[-1].starts_object:
            return  # after a missing `---`, the other keys of the second object repeat, too

        name = self.key(key_event)[:100]
        starts_object = is_top_level and name in _FIRST_KEYS
        self.duplicates.append(DuplicateKey(name, key_event.start_mark.line + 1, starts_object))

    def scalar(self, event: Any) -> Any:
        """Return the JSON value of a scalar."""
        return json_value(_resolve_scalar(event))

    def key(self, event: Any) -> str:
        """Return the JSON key of a scalar."""
        return key_text(_resolve_scalar(event))

    def collection(self, _start: Any, content: Any) -> Any:
        """Return a list unchanged, and a mapping with sorted keys."""
        return dict(sorted(content.items())) if isinstance(content, dict) else content


def _resolve_scalar(event: Any) -> Scalar:
    """Return the value of a scalar, from its tag, style and text."""
    text: str = event.value
    if event.tag is not None:
        short_tag = event.tag.removeprefix(TAG) if event.tag.startswith(TAG) else ""
        return tagged(short_tag, text)
    if event.implicit[0] and not event.style:  # neither quoted nor a block
        return plain(text)
    return text


def manifest_events(text: str) -> Iterator[Any]:
    """Yield the events of the parser. ``${NAME}`` is text even in ``{a: ${NAME}}``, where braces mean something."""
    opening, closing = _HIDDEN_BRACES[0], _HIDDEN_BRACES[1]
    if "${" not in text or opening in text or closing in text:
        return events(text)

    # Hide the braces of variables from the parser. The length stays the same, and so do all positions.
    masked = _VARIABLE.sub(rf"${opening}\1{closing}", text)
    return map(_restore_braces, events(masked))


def _restore_braces(event: Any) -> Any:
    if isinstance(event, yaml.ScalarEvent) and f"${_HIDDEN_BRACES[0]}" in event.value:
        event.value = event.value.translate(str.maketrans(_HIDDEN_BRACES, "{}"))
    return event


def _decode_yaml(text: str, reader: JsonReader) -> Iterator[Document]:
    try:
        for value, line in reader.documents(manifest_events(text)):
            if value is not None:
                yield Document(value, line, tuple(reader.duplicates))
            reader.duplicates.clear()
    except (yaml.scanner.ScannerError, yaml.parser.ParserError) as error:
        mark = error.problem_mark
        if mark is None:
            raise
        if text.startswith("\t", mark.index):
            raise YamlError("YAML does not allow a tab here; indent with spaces", mark) from None
        raise YamlError(f"{error.problem}{_find_hint(text, mark.line)}", mark) from None


def _find_hint(text: str, line: int) -> str:
    """Return advice to append to a syntax error, judging by its line (from 0) and the two above it; or ""."""
    lines_so_far = text.split("\n", line + 1)[: line + 1]
    nearby = "\n".join(lines_so_far[max(line - 2, 0) :])
    return next((f"; {hint}" for pattern, hint in _HINTS.items() if re.search(pattern, nearby)), "")


def _decode_json(text: str, limits: Limits, *, is_strict: bool) -> list[Document]:
    """Return the JSON objects in a text that contains one after the other."""
    check_depth(text, limits.depth)
    has_surrogates = _SURROGATE.search(text) is not None

    documents: list[Document] = []
    line = 1
    end = 0
    while (begin := after_blanks(text, end)) < len(text):
        line += text.count("\n", end, begin)
        duplicates: list[DuplicateKey] = []
        decoder = _STRICT_JSON if is_strict else _make_lenient_decoder(duplicates, line)
        value, end = decoder.raw_decode(text, begin)
        if has_surrogates:
            value = without_surrogates(value)

        documents.append(Document(value, line, tuple(duplicates)))
        if len(documents) > limits.documents:
            raise TooLarge(f"holds more than {limits.documents} documents", mark_at(text, begin))
        line += text.count("\n", begin, end)
    return documents


def after_blanks(text: str, at: int) -> int:
    """Return the index of the next character that is not JSON whitespace."""
    match = _BLANKS.match(text, at)
    return match.end() if match else at


def constant(name: str) -> Any:
    """Refuse ``NaN`` and ``Infinity``, which Python would accept."""
    raise ValueError(f"{name} is not a number of JSON")


def _build_strict_object(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    entries = dict(pairs)
    if len(entries) != len(pairs):
        seen: set[str] = set()
        for key, _ in pairs:
            if key in seen:
                raise ValueError(f"the key {key[:100]!r} appears twice in one object")
            seen.add(key)
    return entries


_STRICT_JSON: Final = json.JSONDecoder(
    parse_int=number, parse_float=number, parse_constant=constant, object_pairs_hook=_build_strict_object
)


def _hides(value: Any, earlier: Any) -> bool:
    """Whether the earlier value of a repeated key is lost."""
    return earlier is not None and earlier is not value and earlier != value


def _make_lenient_decoder(duplicates: list[DuplicateKey], line: int) -> json.JSONDecoder:
    """Return a decoder that takes the last of equal keys, and adds them to a list."""

    def mapping(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
        entries = dict(pairs)
        if len(entries) != len(pairs):
            hiding = dict.fromkeys(key for key, value in pairs if _hides(entries[key], value))
            duplicates.extend(DuplicateKey(key[:100], line) for key in hiding)
        return entries

    return json.JSONDecoder(parse_int=number, parse_float=number, parse_constant=constant, object_pairs_hook=mapping)


def check_depth(text: str, most: int) -> None:
    """Raise :class:`~podlaw.engine.syntax.yaml_reader.TooDeep` for JSON with more than ``most`` levels."""
    if text.count("{") + text.count("[") <= most:
        return

    depth = 0
    for token in _BRACKETS.finditer(text):
        match token[0]:
            case "{" | "[":
                depth += 1
                if depth > most:
                    raise TooDeep(f"is nested deeper than {most} levels", mark_at(text, token.start()))
            case "}" | "]":
                depth -= 1


def without_surrogates(value: Any) -> Any:
    """Replace lone surrogates, which UTF-8 cannot encode, as Go's decoder does."""

    def repair(text: str) -> str:
        return text.encode("utf-16", "surrogatepass").decode("utf-16", "replace")

    return map_texts(value, repair, change_key=repair)


def encode(value: Any) -> bytes:
    """Return a value as JSON bytes; a :class:`~decimal.Decimal` keeps its exact value."""
    try:
        return json.dumps(value, ensure_ascii=False, separators=(",", ":")).encode()
    except TypeError:  # it contains a Decimal or raw JSON
        return _encode_exactly(value).encode()


def _encode_exactly(value: Any) -> str:
    match value:
        case Decimal():
            return str(value)
        case msgspec.Raw():
            return bytes(value).decode(errors="replace")
        case dict():
            members = (f"{json.dumps(str(key))}:{_encode_exactly(entry)}" for key, entry in value.items())
            return "{" + ",".join(members) + "}"
        case list() | tuple():
            return "[" + ",".join(map(_encode_exactly, value)) + "]"
        case _:
            return json.dumps(value, ensure_ascii=False)
