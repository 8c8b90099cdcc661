"""Keeps the objects of each namespace in a temporary file, so that only one namespace is in memory at a time."""

import hashlib
import pickle
import re
from collections import defaultdict
from pathlib import Path
from typing import Any, Final, NamedTuple

import re2

from podlaw.audit.question import NamespaceKey
from podlaw.manifests.decoding.decoder import ManifestError
from podlaw.manifests.documents import MAX_OBJECTS, Place, Reader
from podlaw.manifests.json_path import Steps
from podlaw.manifests.objects.kinds import Kinds
from podlaw.manifests.reach.clusters import require_one_cluster
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import Source

_MAX_BUFFERED: Final = 2000
"""How many objects are kept in memory before they are written."""

_POD: Final = re2.compile(rb"kind[\"']?\s*:\s*[\"']?Pod[\"',\s]")
_PHASE: Final = re.compile(rb"phase[\"']?\s*:\s*[\"']?(?:Pending|Running|Succeeded|Failed)")
_LIST: Final = re2.compile(rb"kind[\"']?\s*:\s*[\"']?\w*List\b")


class Entry(NamedTuple):
    """An object with its kind, and the place of its record."""

    value: dict[str, Any]
    kind: str
    file: str = ""
    line: int = 0

    def locate(self, _path: Steps) -> tuple[str, int, int]:
        """Return the file, line and column of a field. Only the start of its record is known."""
        return self.file, self.line, 0


Objects = list[Entry]


def file_of(namespace: NamespaceKey, folder: Path) -> Path:
    """Return the file of a namespace."""
    return folder / hashlib.sha256(ascii(namespace).encode()).hexdigest()


def looks_like_owned_pod(text: bytes) -> bool:
    """Whether a record is one existing Pod of a workload, as most are."""
    return b"ownerReferences" in text and bool(_POD.search(text) and _has_phase(text)) and not _LIST.search(text)


def _has_phase(text: bytes) -> bool:
    position = text.rfind(b"phase")  # the status comes last, and this is far quicker than a search
    return position >= 0 and bool(_PHASE.match(text, position))


class ObjectWriter:
    """Appends objects to many files in batches, with only one file open at a time."""

    def __init__(self) -> None:
        self._waiting: dict[Path, list[bytes]] = defaultdict(list)
        self._count = 0

    def append(self, file: Path, entry: Entry) -> None:
        """Add an object to a file; raise :class:`RecursionError` if it is nested too deeply."""
        self._waiting[file].append(pickle.dumps(entry))
        self._count += 1
        if self._count % _MAX_BUFFERED == 0:
            self.flush()

    def flush(self) -> None:
        """Write all objects that are still in memory."""
        for file, objects in self._waiting.items():
            with file.open("ab") as stream:
                stream.writelines(objects)
        self._waiting.clear()


def read_objects(objects: Objects, namespace: str, kinds: Kinds) -> Documents:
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


def load_objects(file: Path) -> Objects:
    """Return the objects in the file of a namespace; none if nothing was written."""
    objects: Objects = []
    if not file.exists():
        return objects
    with file.open("rb") as stream:
        while stream.peek(1):
            objects.append(pickle.load(stream))  # noqa: S301 - this audit wrote it, into a private folder
    return objects
