"""Files that are read again when they change, such as certificates and tokens."""

import logging
import time
from collections.abc import Callable
from pathlib import Path
from typing import Final

from podlaw.server.log import log_event

_LOOK_SECONDS: Final = 1.0


class WatchedFiles[Value]:
    """A value that is read from files; as long as their new content is not valid, the last value remains."""

    def __init__(self, paths: tuple[Path, ...], read: Callable[..., Value]) -> None:
        """Read the files. ``read`` turns their contents into the value, or raises :class:`ValueError`."""
        self._paths = paths
        self._parse = read
        self._contents = self._read_files()
        self._value = read(*self._contents)
        self._checked_at = time.monotonic()

    @property
    def value(self) -> Value:
        """The value; files that changed more than a second ago have been read again."""
        now = time.monotonic()
        if now - self._checked_at > _LOOK_SECONDS:
            self._checked_at = now
            self._refresh()
        return self._value

    def _refresh(self) -> None:
        names = ", ".join(map(str, self._paths))
        try:
            contents = self._read_files()
            if contents == self._contents:
                return
            self._value = self._parse(*contents)
        except (OSError, ValueError) as error:
            log_event("files not read", logging.ERROR, files=names, message=str(error))
            return
        self._contents = contents
        log_event("files read again", files=names)

    def _read_files(self) -> tuple[bytes, ...]:
        return tuple(path.read_bytes() for path in self._paths)
