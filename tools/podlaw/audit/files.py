"""Splits large files into parts, and parts into records: pieces of text that can be decoded on their own.

A *record* is a line of JSON Lines, a YAML document or an item of a kubectl list. Each comes as a ``Line`` with the
number of its first line. A *block* is the text of many whole records, and a *part* says where a block is, so that
another process can read it. A compressed or transcoded file cannot be read from the middle, so it is one part.
"""

import io
import json
import re
from codecs import BOM_UTF8
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import IO, Any, Final, NamedTuple

from podlaw.conformance.case_files.log_lines import Line, entries_and_gaps
from podlaw.engine.syntax.encodings import encoding_of, file_text, text_stream
from podlaw.manifests.files.compressed_files import compression_of, decompressed
from podlaw.manifests.files.dumps import advise_on_size, data_without_logs, is_in_log
from podlaw.manifests.files.helm_output import is_helm_output, without_helm_prose
from podlaw.server.decision_gaps import Gap

MAX_RECORD: Final = 64 * 1024 * 1024
"""How large a record can be, in bytes."""

_PART: Final = 16 * 1024 * 1024
"""About how large a part is."""
_HEAD: Final = 64 * 1024
"""How much of the start of a file is read to tell its format."""
_TAIL: Final = 256 * 1024
"""How much of the end of a block is searched for the end of a record."""
_WHOLE_FILE: Final = 0
"""The ``size`` of a part that is a whole file."""

# Each format has its own pattern between records, so `Part.separator` also tells the format. The fourth format is the
# kubectl list, whose pattern depends on its indentation.
_JSON_LINES_SEPARATOR: Final = b"\n"
_YAML_SEPARATOR: Final = rb"\n(?=---)"
_NO_SEPARATOR: Final = b"(?!)"  # never matches, so the file is one record

_KUBECTL_LIST: Final = re.compile(
    rb"\s*\{\r?\n(?P<field_indent> ++)"  # the opening brace
    rb'(?:(?!"kind": ?"\w+List"|.*"continue": ?"[^"])'  # unless they show a typed list or a page,
    rb".*\n(?P=field_indent))*?"  # any lines before `items`
    rb'"items": ?\[\r?\n'
    rb"(?=(?P<item_indent> +)\{)"  # the match ends before the first item
)
"""The beginning of a list as kubectl writes it. Its items can be found by their indentation:

    {
        "apiVersion": "v1",
        "items": [
            {

In a list such as ``PodList``, the items do not name their kind, so it has to stay whole. So does one page of a list.
"""


class Part(NamedTuple):
    """A part of a file: some of its records."""

    file: str
    begin: int
    size: int
    """Its length in bytes from the offset ``begin``, or ``_WHOLE_FILE``."""
    line: int
    """The line that it begins in."""
    separator: bytes
    """A pattern for what is between records."""
    cluster: str = ""
    """The cluster that the file is from, "" if there is only one."""

    @property
    def is_list(self) -> bool:
        """Whether the records are the items of an indented list, and what follows it."""
        return self.separator not in (_JSON_LINES_SEPARATOR, _YAML_SEPARATOR, _NO_SEPARATOR)

    @property
    def is_json(self) -> bool:
        """Whether each record is an object in JSON, perhaps with the end of the list that contains it."""
        return self.separator not in (_YAML_SEPARATOR, _NO_SEPARATOR)


def parts(file: str, cluster: str = "") -> Iterator[tuple[Part, bytes]]:
    """Yield the parts of a file in order, each with its text; a part that is the whole file comes several times.

    :raises OSError: if the file cannot be read, is damaged, or has a record that is too large.
    """
    with _open_as_utf8(file) as stream:
        separator, begin = _detect_format(stream.read(_HEAD))

    with _open_as_utf8(file) as stream:
        can_seek = stream.seekable() and not _is_compressed(file)
        line = stream.read(begin).count(b"\n") + 1
        whole_file = Part(file, begin, _WHOLE_FILE, line, separator, cluster)

        for block in _read_blocks(stream, re.compile(separator)):
            if can_seek:
                yield whole_file._replace(begin=begin, size=len(block), line=line), block
            else:
                yield whole_file, block
            # The line break after a block belongs to no block.
            begin += len(block) + 1
            line += block.count(b"\n") + 1


def records(part: Part, is_wanted: Callable[[bytes], bool] = bool) -> Iterator[Line]:
    """Yield the records in a part whose text is wanted.

    :raises OSError: if the file cannot be read, is damaged, or has a record that is too large.
    """
    return (item for item in records_and_gaps(part, is_wanted) if isinstance(item, Line))


def records_and_gaps(part: Part, is_wanted: Callable[[bytes], bool] = bool) -> Iterator[Line | Gap]:
    """Yield the :func:`records` in a part and, if it is from a decision log, its gaps."""
    wanted = (record for record in _split(part) if is_wanted(record.text))
    return entries_and_gaps(wanted) if part.separator == _JSON_LINES_SEPARATOR else wanted


def _split(part: Part) -> Iterator[Line]:
    separator = re.compile(part.separator)
    line = part.line
    with _open_as_utf8(part.file) as stream:
        for block in _read_part(stream, part, separator):
            text = data_without_logs(block) if part.separator == _YAML_SEPARATOR else block
            for piece in separator.split(text):
                # The head of a further list ends with `"items": [`. Stripping only the last bytes avoids a copy.
                starts_another_list = part.is_list and piece[-4:].rstrip().endswith(b"[")
                if piece and not piece.isspace() and not starts_another_list:
                    yield Line(piece, line)
                line += piece.count(b"\n") + 1


def _read_part(stream: IO[bytes], part: Part, separator: re.Pattern[bytes]) -> Iterator[bytes]:
    """Yield the text of a part: at once, or in blocks if the part is a whole file."""
    if part.size != _WHOLE_FILE:
        stream.seek(part.begin)
        yield stream.read(part.size)
    else:
        stream.read(part.begin)
        yield from _read_blocks(stream, separator)


def _read_blocks(stream: IO[bytes], separator: re.Pattern[bytes]) -> Iterator[bytes]:
    """Yield the rest of a file in blocks of whole records, without the line break between two blocks."""
    data = b""
    while more := stream.read(_PART):
        data += more
        end = None
        if len(more) == _PART:  # otherwise, the file ends here
            end = separator.search(data, max(len(data) - _TAIL, 0))
        if end and is_in_log(data, end.start()):  # what looks like a separator is a line of a log
            end = None

        if end:
            yield data[: end.start()]
            data = data[end.end() :]
        elif len(data) > MAX_RECORD + _PART:
            advice = advise_on_size(data) or "write an object in each line"
            raise OSError(f"has more than {MAX_RECORD >> 20} MiB in one piece: {advice}")
    if data:
        yield data


def _detect_format(head: bytes) -> tuple[bytes, int]:
    """Return the pattern between the records of a file that begins like this, and where the first record begins."""
    start = len(BOM_UTF8) if head.startswith(BOM_UTF8) else 0
    if kubectl_list := _KUBECTL_LIST.match(head, start):
        # A record ends before the next item, or before the brace or byte order mark of JSON that follows this list.
        item_indentation = kubectl_list["item_indent"]
        return rb"\n(?=\{|\xef\xbb\xbf|" + item_indentation + rb"\{)", kubectl_list.end()

    text = head.lstrip(BOM_UTF8 + b" \t\r\n")
    is_yaml = not text.startswith(b"{") or b"\n---" in data_without_logs(text)
    if is_yaml:
        return _YAML_SEPARATOR, 0

    *lines, _ = text.split(b"\n", 2)  # the last one may be cut off
    if lines and (lines[0].strip() == b"{" or not any(map(_is_json_object, lines))):
        return _NO_SEPARATOR, 0  # one object that spans several lines
    return _JSON_LINES_SEPARATOR, 0


def _is_json_object(line: bytes) -> bool:
    try:
        return line.startswith(b"{") and isinstance(json.loads(line.rstrip(b", \r").decode(errors="replace")), dict)
    except ValueError, RecursionError:
        return False


def _is_compressed(file: str) -> bool:
    with Path(file).open("rb") as stream:
        return compression_of(stream.peek()) is not None


@contextmanager
def _open_as_utf8(file: str) -> Iterator[Any]:
    """Open a file; it is decompressed and converted to UTF-8 while it is read."""
    with Path(file).open("rb") as raw, decompressed(raw) as stream:
        head = stream.read(_HEAD)
        stream.seek(0)
        yield io.BufferedReader(_Transcoder(text_stream(stream))) if _needs_transcoding(head) else stream


def _needs_transcoding(head: bytes) -> bool:
    """Whether a file that begins like this is in UTF-16, ends its lines with CR, or has Helm's prose in it."""
    has_lone_cr = re.search(rb"\r[^\n]", head) is not None
    return has_lone_cr or encoding_of(head) == "utf-16" or is_helm_output(file_text(head))


class _Transcoder(io.RawIOBase):
    """A binary stream that reads a text one block at a time, and serves it as UTF-8 with LF.

    Helm's output has to fit into a block.
    """

    def __init__(self, text: IO[str]) -> None:
        self._text = text
        self._block = io.BytesIO()

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        if count := self._block.readinto(buffer):
            return count

        # The block is used up, so convert the next one.
        self._block = io.BytesIO(without_helm_prose(self._text.read(_PART).lstrip("\ufeff")).encode())
        return self._block.readinto(buffer)
