"""Handles the logs that ``kubectl cluster-info dump`` prints between its lists. They can contain any text."""

import re
from typing import Final

_START: Final = "==== START logs for container "
_END: Final = "==== END logs for container "
_LOG: Final = re.compile(rf"^{_START}.*?(?P<end>{_END}[^\n]*|\Z)", re.MULTILINE | re.DOTALL)
_LIST: Final = re.compile(rb'(?m)^items:|"items": ?\[')
_HEAD_BYTES: Final = 1024


def without_logs(text: str) -> str:
    """Return a text with empty lines in place of its logs. A log without its end stays."""
    if f"\n{_START}" not in text:
        return text
    return _LOG.sub(lambda log: "\n" * log[0].count("\n") if log["end"] else log[0], text)


def data_without_logs(data: bytes) -> bytes:
    """Like :func:`without_logs`, for UTF-8 that may be damaged."""
    return without_logs(data.decode("latin-1")).encode("latin-1") if _has_logs(data) else data


def is_in_log(data: bytes, position: int) -> bool:
    """Whether a position in UTF-8 is between the start of a log and its end."""
    start = data.rfind(f"\n{_START}".encode(), 0, position)
    return start >= 0 and data.find(_END.encode(), start, position) < 0


def advise_on_size(data: bytes) -> str:
    """Return what to do about a dump, a list or a series of documents that is too large; "" for other data."""
    if _has_logs(data):
        return "save this dump with `kubectl cluster-info dump --output-directory FOLDER`, and name that folder"
    if _LIST.search(data[:_HEAD_BYTES]):
        return "split the list, or save it with `kubectl get -o json` for `podlaw audit`, which reads that at any size"
    if b"\n---" in data:
        return "split it into smaller files"
    return ""


def _has_logs(data: bytes) -> bool:
    return f"\n{_START}".encode() in data
