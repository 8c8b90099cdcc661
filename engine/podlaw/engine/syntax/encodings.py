"""Decodes files as editors and shells save them: in UTF-8, or in UTF-16 with a byte order mark.

Lines can end with LF, CRLF or CR. This holds for all input files, for ``podlaw.yaml`` and for the library. Rule files
are read more strictly: they can have invalid bytes only in comments, and a duplicate key is an error there.
"""

import codecs
import re
from typing import Final

LONE_CR: Final = re.compile(r"\r(?!\n)")
_BYTE_ORDER_MARKS: Final = re.compile("^\ufeff+", re.MULTILINE)


def encoding_of(head: bytes) -> str:
    """Return the encoding of a file that begins with these bytes."""
    return "utf-16" if head.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)) else "utf-8"


def file_text(data: bytes, errors: str = "replace") -> str:
    """Return the text of a file, with LF or CRLF line ends; by default, invalid bytes become U+FFFD, as in kubectl.

    Byte order marks are removed from the start of every line, where joining files leaves them.
    """
    encoding = encoding_of(data)
    text = data.decode(encoding, errors if encoding == "utf-8" else "replace")
    if "\r" in text:
        text = LONE_CR.sub("\n", text)
    return _BYTE_ORDER_MARKS.sub("", text) if "\ufeff" in text else text
