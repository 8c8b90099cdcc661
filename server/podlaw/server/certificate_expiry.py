"""Reads when a certificate expires: :mod:`ssl` tells that only of a peer's certificate."""

import base64
import re
from datetime import UTC, datetime
from typing import Final

_CERTIFICATE: Final = re.compile(rb"-----BEGIN [A-Z0-9 ]*CERTIFICATE-----(.*?)-----END", re.DOTALL)
_SEQUENCE, _UTC_TIME, _LONG_LENGTH = 0x30, 0x17, 0x80


def expiry_of(chain: bytes) -> float:
    """Return when the first certificate in a PEM file expires, in seconds since 1970; NaN if it cannot be read."""
    try:
        _, certificate = _elements(base64.b64decode(_CERTIFICATE.findall(chain)[0]))[0]
        _, signed = _elements(certificate)[0]
        # RFC 5280, 4.1: the sequences begin with the signature's algorithm, the issuer and the validity.
        validity = [content for tag, content in _elements(signed) if tag == _SEQUENCE][2]
        tag, end = _elements(validity)[1]
        if tag == _UTC_TIME:  # a year of two digits, from 1950 to 2049
            end = (b"19" if end >= b"50" else b"20") + end
        return datetime.strptime(end.decode(), "%Y%m%d%H%M%SZ").replace(tzinfo=UTC).timestamp()
    except IndexError, ValueError:  # OpenSSL accepts more than the standard, and a metric must not stop a server
        return float("nan")


def _elements(data: bytes) -> list[tuple[int, bytes]]:
    """Return the tag and the content of each value in DER."""
    elements = []
    while data:
        start, length = 2, data[1]
        if length >= _LONG_LENGTH:  # the low bits say how many bytes hold the real length
            start += length - _LONG_LENGTH
            length = int.from_bytes(data[2:start])
        elements.append((data[0], data[start : start + length]))
        data = data[start + length :]
    return elements
