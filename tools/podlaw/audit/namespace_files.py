"""Keeps the objects of each namespace or node in a temporary file, so that the others need not be in memory."""

import hashlib
import pickle
from collections import defaultdict
from collections.abc import Iterable
from pathlib import Path
from typing import Any, Final, NamedTuple

from podlaw.manifests.decoding.decoder import ManifestError
from podlaw.manifests.documents import MAX_OBJECTS, Place, Reader
from podlaw.manifests.json_path import Steps
from podlaw.manifests.objects.kinds import Kinds
from podlaw.manifests.objects.stored_pods import is_exported_pod
from podlaw.manifests.reach.clusters import require_one_cluster
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import POD, Source

_MAX_BUFFERED: Final = 2000
"""How many objects are kept in memory before they are written."""


class Entry(NamedTuple):
    """An object with its kind, and the place of its record."""

    value: dict[str, Any]
    kind: str
    file: str = ""
    line: int = 0

    @property
    def is_running_pod(self) -> bool:
        """Whether it is a Pod that was exported from a cluster."""
        return self.kind == POD and is_exported_pod(self.value)

    def locate(self, _path: Steps) -> tuple[str, int, int]:
        """Return the file, line and column of a field. Only the start of its record is known."""
        return self.file, self.line, 0


class ObjectFiles:
    """Appends objects to one file in a folder for each key, in batches, and with only one file open at a time."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._waiting: dict[tuple[str, ...], list[bytes]] = defaultdict(list)
        self._count = 0

    def append(self, key: tuple[str, ...], entry: Entry) -> None:
        """Add an object; raise :class:`RecursionError` if it is nested too deeply."""
        self._waiting[key].append(pickle.dumps(entry))
        self._count += 1
        if self._count % _MAX_BUFFERED == 0:
            self.flush()

    def flush(self) -> None:
        """Write all objects that are still in memory."""
        for key, objects in self._waiting.items():
            with self._file_of(key).open("ab") as stream:
                stream.writelines(objects)
        self._waiting.clear()

    def has(self, key: tuple[str, ...]) -> bool:
        """Whether any object was written under a key."""
        return self._file_of(key).exists()

    def load(self, key: tuple[str, ...]) -> list[Entry]:
        """Return the objects that were written under a key."""
        objects = []
        if self.has(key):
            with self._file_of(key).open("rb") as stream:
                while stream.peek(1):
                    objects.append(pickle.load(stream))  # noqa: S301 - this audit wrote it, into a private folder
        return objects

    def _file_of(self, key: tuple[str, ...]) -> Path:
        return self._folder / hashlib.sha256(ascii(key).encode()).hexdigest()


def read_objects(objects: Iterable[Entry], namespace: str, kinds: Kinds) -> Documents:
    """Return the documents of some objects of a namespace.

    :raises ManifestError: if they are too many, or from two clusters.
    """
    reader = Reader("", kinds=kinds)
    for number, entry in enumerate(objects):
        source = Source(entry.file, b"", origin=entry.locate)
        reader.add(entry.value, Place(source, entry.line, (number,)), entry.kind)
    if reader.is_over_limit:
        raise ManifestError(f"namespace {namespace} has too many objects, over {MAX_OBJECTS:,}: audit fewer at a time")
    require_one_cluster(reader.documents)
    return reader.documents
