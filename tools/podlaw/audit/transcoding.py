"""Converts a file that cannot be split as it is into UTF-8 with LF, while it is read."""

import io
import re
from typing import IO, Any

from podlaw.engine.syntax.encodings import encoding_of, file_text, text_stream
from podlaw.manifests.files.helm_output import is_helm_output, without_helm_prose


def needs_transcoding(head: bytes) -> bool:
    """Whether a file that begins like this is in UTF-16, ends its lines with CR, or has Helm's prose in it."""
    has_lone_cr = re.search(rb"\r[^\n]", head) is not None
    return has_lone_cr or encoding_of(head) == "utf-16" or is_helm_output(file_text(head))


def transcoded(stream: io.BufferedIOBase, block_size: int) -> IO[bytes]:
    """Return the converted content of a stream; Helm's output has to fit into a block."""
    return io.BufferedReader(_Transcoder(text_stream(stream), block_size))


class _Transcoder(io.RawIOBase):
    """A binary stream that reads a text one block at a time, and serves it as UTF-8."""

    def __init__(self, text: IO[str], block_size: int) -> None:
        self._text = text
        self._block_size = block_size
        self._block = io.BytesIO()

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        if count := self._block.readinto(buffer):
            return count

        # The block is used up, so convert the next one.
        self._block = io.BytesIO(without_helm_prose(self._text.read(self._block_size).lstrip("\ufeff")).encode())
        return self._block.readinto(buffer)
