"""Changes fields in the bytes of a file, and keeps all others: its encoding, line ends and byte order marks."""

import codecs
import re
from collections import defaultdict
from collections.abc import Iterable, Mapping
from functools import lru_cache
from typing import Any, Final

from podlaw.manifests.decoder import ManifestError, decode_all, text_of
from podlaw.manifests.documents import FILE
from podlaw.manifests.edits import Changes, Edit, applied, edits
from podlaw.manifests.json_path import at
from podlaw.manifests.positions import FieldPath, literal_block

FileChanges = Mapping[tuple[FieldPath, FieldPath], str]
"""New texts by the path of their field and, if that is a text with YAML in it, the path in there."""

_LINE_END: Final = re.compile(r"\r\n|\r|\n")
_MARKS: Final = re.compile("\ufeff*")
_UTF_16: Final = {codecs.BOM_UTF16_LE: "utf-16-le", codecs.BOM_UTF16_BE: "utf-16-be"}
_UNUSUAL: Final = "the amount is written in a way that podlaw cannot change safely"


class RewriteError(Exception):
    """A change that cannot be made without changing something else; the text says why."""


def value_at(data: bytes, path: FieldPath, inner: FieldPath = ()) -> Any:
    """Return the value of a field of a file, or of YAML in one of its texts; raise :class:`ManifestError`."""
    value = at(_values(data), path)
    return value_at(str(value).encode(), inner) if inner else value


@lru_cache(8)
def _values(data: bytes) -> list[Any]:
    return [document.value for document in decode_all(data, FILE)]


def rewritten(data: bytes, changes: FileChanges) -> bytes:
    """Return the content of a file with changes; raise :class:`RewriteError`."""
    by_text: dict[FieldPath, dict[FieldPath, str]] = defaultdict(dict)
    for (path, inner), new in changes.items():
        by_text[path if inner else ()][inner or path] = new
    try:
        found = {edit for path, group in by_text.items() for edit in _edits(data, path, group)}
        result = _applied(data, found)
        expected = applied(text_of(data, FILE), found)
        if _LINE_END.split(text_of(result, FILE)) != _LINE_END.split(expected):
            raise RewriteError(_UNUSUAL)
    except (ManifestError, UnicodeError):
        raise RewriteError(_UNUSUAL) from None
    return result


def _edits(data: bytes, path: FieldPath, changes: Changes) -> list[Edit]:
    """Return the edits of a whole file, or of the text at a path."""
    first_line = 1
    if path:
        if (block := literal_block(data, path, FILE)) is None:
            raise RewriteError("it is in an inline patch that is not written as a block with `|`")
        first_line, data = block[0], block[1].encode()
    (found,) = edits(data, [changes], FILE)
    if not found:
        has_aliases = re.search(r"[:\-\[,]\s*\*[\w-]", text_of(data, FILE))
        raise RewriteError("other fields would change, too, through a YAML alias" if has_aliases else _UNUSUAL)
    return [edit._replace(line=edit.line + first_line - 1) for edit in found]


def codec_of(data: bytes) -> tuple[str, str]:
    """Return the encoding and error handler with which a file is decoded and encoded again without loss."""
    return (_UTF_16[data[:2]], "surrogatepass") if data[:2] in _UTF_16 else ("utf-8", "surrogateescape")


def _applied(data: bytes, found: Iterable[Edit]) -> bytes:
    """Make edits in the bytes. A new line ends as the one before it."""
    text = data.decode(*codec_of(data))
    ends = list(_LINE_END.finditer(text))
    starts = [0, *(end.end() for end in ends)]
    for edit in sorted(found, reverse=True):
        marks = _MARKS.match(text, starts[edit.line - 1])
        index = (marks.end() if marks else starts[edit.line - 1]) + edit.column - 1
        line_end = ends[max(edit.line - 2, 0)][0] if ends else "\n"
        text = text[:index] + edit.text.replace("\n", line_end) + text[index + edit.length :]
    return text.encode(*codec_of(data))
