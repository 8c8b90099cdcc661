"""A list that is too large for the memory."""

import pickle
from collections.abc import Iterator
from tempfile import SpooledTemporaryFile
from typing import Final

_IN_MEMORY_BYTES: Final = 16 * 1024 * 1024


class Spool[Item]:
    """Keeps items in a temporary file without a name. They can be read any number of times once all were added."""

    def __init__(self) -> None:
        self._file = SpooledTemporaryFile(_IN_MEMORY_BYTES)  # noqa: SIM115 - until `close`
        self._count = 0

    def append(self, item: Item) -> None:
        """Add an item."""
        pickle.dump(item, self._file)
        self._count += 1

    def close(self) -> None:
        """Delete the file."""
        self._file.close()

    def __len__(self) -> int:
        return self._count

    def __iter__(self) -> Iterator[Item]:
        position = 0
        for _ in range(self._count):
            self._file.seek(position)  # another loop may have run meanwhile
            item = pickle.load(self._file)  # noqa: S301 - only this process has the file
            position = self._file.tell()
            yield item
