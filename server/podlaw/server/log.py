"""Log lines: JSON objects, without any text of a manifest."""

import contextlib
import json
import logging
import os
import select
import time
from collections.abc import Iterator
from typing import Final, TextIO

_LOGGER = logging.getLogger("podlaw.server")
_MAX_TEXT: Final = 1400
"""A longer text is shortened in the middle, so that a line fits into a pipe that has room for anything at all."""


@contextlib.contextmanager
def log_to(stream: TextIO, level: str) -> Iterator[None]:
    """Write log lines as JSON objects to a file or pipe, and nowhere else, inside the ``with`` block.

    ``level`` is the lowest one to write, such as "INFO".
    """
    before = _LOGGER.handlers, _LOGGER.propagate, _LOGGER.level
    _LOGGER.handlers, _LOGGER.propagate = [_Lines(stream)], False
    _LOGGER.setLevel(level)
    try:
        yield
    finally:
        _LOGGER.handlers, _LOGGER.propagate = before[:2]
        _LOGGER.setLevel(before[2])


def log_event(event: str, level: int = logging.INFO, **fields: object) -> None:
    """Write one line."""
    _LOGGER.log(level, event, extra={"fields": fields})


class _Lines(logging.Handler):
    """Writes lines, except when nobody reads them: no call waits for its line."""

    def __init__(self, stream: TextIO) -> None:
        super().__init__()
        self._stream = stream

    def emit(self, record: logging.LogRecord) -> None:
        """Write a line."""
        line = _line(record)[: select.PIPE_BUF - 1] + b"\n"
        with contextlib.suppress(OSError):  # the reader has gone, or the stream is not a file
            if select.select([], [self._stream], [], 0)[1]:
                os.write(self._stream.fileno(), line)


def _line(record: logging.LogRecord) -> bytes:
    fields = {
        "time": time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime(record.created)) + f".{int(record.msecs):03d}Z",
        "level": record.levelname.lower(),
        "event": record.getMessage(),
        **getattr(record, "fields", {}),
    }
    text = json.dumps({name: _short(value) for name, value in fields.items()}, ensure_ascii=False)
    return text.encode("utf-8", "replace")


def _short(value: object) -> object:
    if not isinstance(value, str) or len(value) <= _MAX_TEXT:
        return value
    return f"{value[: _MAX_TEXT // 2]} ... {value[-_MAX_TEXT // 2 :]}"
