"""Reads files of cases, logs and exports, which can be compressed with gzip or Zstandard.

The content decides, because standard input and pipes have no name.
"""

import io
import zlib
from collections.abc import Iterator
from contextlib import contextmanager
from importlib import import_module
from typing import Any, Final, NamedTuple

from podlaw.engine.syntax.encodings import text_stream


class Compression(NamedTuple):
    """How a compressed file begins and is usually named, and the program that writes it."""

    magic_numbers: tuple[bytes, ...]
    suffix: str
    program: str


_SKIPPABLE_FRAMES: Final = tuple((0x184D2A50 + number).to_bytes(4, "little") for number in range(16))
"""A Zstandard file can begin with such a frame, as those of ``pzstd`` do."""

GZIP: Final = Compression((b"\x1f\x8b",), ".gz", "gzip")
COMPRESSIONS: Final = (GZIP, Compression((b"\x28\xb5\x2f\xfd", *_SKIPPABLE_FRAMES), ".zst", "zstd"))
_OTHER_ARCHIVES: Final = (b"BZh9", b"\xfd7zX", b"\x04\x22\x4d\x18", b"PK\x03\x04")
"""How bzip2, xz, LZ4 and ZIP files begin."""


class CutOffError(OSError):
    """A compressed file ends too early. What has been read before is intact."""


def compression_of(head: bytes) -> Compression | None:
    """Return the compression of a file that begins like this, if it has one."""
    return next((known for known in COMPRESSIONS if head.startswith(known.magic_numbers)), None)


@contextmanager
def decompressed(stream: Any) -> Iterator[io.BufferedIOBase]:
    """Yield the content of a binary stream. Reading it raises :class:`OSError` if it is damaged."""
    if isinstance(stream, io.BytesIO):  # it cannot peek
        stream = io.BufferedReader(stream)
    if stream.peek(4).startswith(_OTHER_ARCHIVES):
        raise OSError("is compressed with something other than gzip or Zstandard: unpack it")
    compression = compression_of(stream.peek(4))
    if compression is None:
        yield stream
        return

    module = import_module("gzip" if compression is GZIP else "compression.zstd")
    damage = module.BadGzipFile if compression is GZIP else module.ZstdError
    try:
        with module.open(stream) as content:
            yield content
    except EOFError as error:
        raise CutOffError(f"cannot be decompressed: {error}") from None
    except (zlib.error, damage) as error:
        raise OSError(f"cannot be decompressed: {error}") from None


def read_lines(stream: Any, max_length: int = -1) -> Iterator[bytes]:
    """Yield the lines of a binary stream in UTF-8, with their ends; one above ``max_length`` comes in pieces.

    Invalid bytes stay, so that a parser can report them with their line.
    """
    with decompressed(stream) as content, text_stream(content, "surrogateescape", newline="") as text:
        while line := text.readline(max_length):
            yield line.lstrip("\ufeff").encode(errors="surrogateescape")  # joining files leaves their marks
