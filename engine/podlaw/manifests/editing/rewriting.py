"""Changes fields in the bytes of a file, and keeps all others: its encoding, line ends and byte order marks."""

import codecs
import re
from collections import defaultdict
from collections.abc import Iterable, Mapping
from functools import lru_cache
from typing import Any, Final

from podlaw.manifests.decoding.decoder import ManifestError, decode_all, text_of
from podlaw.manifests.documents import FILE
from podlaw.manifests.editing.edits import Changes, Edit, applied, edits
from podlaw.manifests.editing.positions import FieldPath, literal_block
from podlaw.manifests.json_path import at

FileChanges = Mapping[tuple[FieldPath, FieldPath], str]
"""New texts by ``(path, inner)``.

``inner`` is usually empty. If the field at ``path`` is a text with YAML in it, such as an inline patch of a
kustomization, ``inner`` is the path within that YAML.
"""

_LINE_END: Final = re.compile(r"\r\n|\r|\n")
_BYTE_ORDER_MARKS: Final = re.compile("\ufeff*")
_UTF_16: Final = {codecs.BOM_UTF16_LE: "utf-16-le", codecs.BOM_UTF16_BE: "utf-16-be"}
_WHOLE_FILE: Final[FieldPath] = ()
_ALIAS: Final = re.compile(r"[:\-\[,]\s*\*[\w-]")
_UNUSUAL: Final = "the amount is written in a way that podlaw cannot change safely"


class RewriteError(Exception):
    """A change that cannot be made without changing something else; the text says why."""


def value_at(data: bytes, path: FieldPath, inner: FieldPath = ()) -> Any:
    """Return the value of a field of a file, or of YAML in one of its texts; raise :class:`ManifestError`."""
    value = at(_decode_values(data), path)
    return value_at(str(value).encode(), inner) if inner else value


@lru_cache(8)
def _decode_values(data: bytes) -> list[Any]:
    return [document.value for document in decode_all(data, FILE)]


def rewritten(data: bytes, changes: FileChanges) -> bytes:
    """Return the content of a file with changes; raise :class:`RewriteError`."""
    changes_by_block: dict[FieldPath, dict[FieldPath, str]] = defaultdict(dict)
    for (path, inner), new in changes.items():
        if inner:
            changes_by_block[path][inner] = new
        else:
            changes_by_block[_WHOLE_FILE][path] = new

    try:
        text_edits = {edit for path, group in changes_by_block.items() for edit in _find_edits(data, path, group)}
        result = _apply_to_bytes(data, text_edits)
        # The edits were computed for the decoded text. Check that they had the same effect on the bytes.
        expected = applied(text_of(data, FILE), text_edits)
        if _LINE_END.split(text_of(result, FILE)) != _LINE_END.split(expected):
            raise RewriteError(_UNUSUAL)
    except ManifestError, UnicodeError:
        raise RewriteError(_UNUSUAL) from None
    return result


def _find_edits(data: bytes, path: FieldPath, changes: Changes) -> list[Edit]:
    """Return the edits of a whole file, or of the text at a path."""
    first_line = 1
    if path != _WHOLE_FILE:
        block = literal_block(data, path, FILE)
        if block is None:
            raise RewriteError("it is in an inline patch that is not written as a block with `|`")
        first_line, block_text = block
        data = block_text.encode()

    (text_edits,) = edits(data, [changes], FILE)
    if text_edits:
        return [edit._replace(line=edit.line + first_line - 1) for edit in text_edits]
    if _ALIAS.search(text_of(data, FILE)):
        raise RewriteError("other fields would change, too, through a YAML alias")
    raise RewriteError(_UNUSUAL)


def codec_of(data: bytes) -> tuple[str, str]:
    """Return the encoding and error handler with which a file is decoded and encoded again without loss."""
    if encoding := _UTF_16.get(data[:2]):
        return encoding, "surrogatepass"
    return "utf-8", "surrogateescape"


def _apply_to_bytes(data: bytes, text_edits: Iterable[Edit]) -> bytes:
    """Make edits in the bytes. A new line ends as the one before it."""
    text = data.decode(*codec_of(data))
    line_ends = list(_LINE_END.finditer(text))
    line_starts = [0, *(end.end() for end in line_ends)]

    for edit in sorted(text_edits, reverse=True):  # from the end, so that earlier indexes stay valid
        line_start = line_starts[edit.line - 1]
        if marks := _BYTE_ORDER_MARKS.match(text, line_start):  # columns do not count them
            line_start = marks.end()
        index = line_start + edit.column - 1

        previous_line = max(edit.line - 2, 0)
        newline = line_ends[previous_line].group() if line_ends else "\n"
        text = text[:index] + edit.text.replace("\n", newline) + text[index + edit.length :]
    return text.encode(*codec_of(data))
