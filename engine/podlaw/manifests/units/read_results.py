"""Where a value was found in a file, and what reading it has given."""

from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise
from typing import Any, NamedTuple

from podlaw.engine.values.records import Record
from podlaw.manifests.decoding.read_error import ReadError
from podlaw.manifests.json_path import Steps, text_at
from podlaw.manifests.problems.missing_constraints import MissingConstraints
from podlaw.manifests.problems.misspellings import Misspelling
from podlaw.manifests.problems.notices import Notice
from podlaw.manifests.units.subjects import Source, Subject


class FieldWarning(NamedTuple):
    """A warning, and the path to its field from the documents of the file. Without a path, its line is exact."""

    notice: Notice
    path: Steps = ()


class ReadResult(NamedTuple):
    """What one file, list or object adds to the ``Documents``."""

    stored: Subject | None = None
    """The object to keep in the state of the cluster."""
    subjects: Sequence[Subject] = ()
    """What the rules evaluate, such as the Pod of a Deployment."""
    error: ReadError | None = None
    warnings: Sequence[FieldWarning] = ()
    unchecked: Sequence[Notice] = ()
    missing_constraints: Sequence[MissingConstraints] = ()
    unknown_usage: Sequence[str] = ()
    """The namespaces in which the stored object creates Pods or claims that cannot be evaluated."""
    skipped: str = ""
    """The kind or noun under which it is counted as needing no evaluation."""
    remark: str = ""
    has_guessed_namespace: bool = False


class Place(Record, frozen=True):
    """The place of an object: its file, the line of its document, and the path to it from the list of documents."""

    source: Source
    line: int
    path: tuple[str | int, ...]
    release_namespace: str = ""
    """The namespace of its Helm release, if the file is the output of Helm."""

    def item(self, index: int, key: str = "items") -> Place:
        """Return the place of an item of a list."""
        return replace(self, path=(*self.path, key, index))

    def __str__(self) -> str:
        if self.source.is_live:
            return self.source.label
        items = "".join(f" {key}[{step}]" for key, step in pairwise(self.path) if isinstance(step, int))
        return f"{self.source.label}:{self.line}{items}"

    def make_subject(self, value: dict[str, Any], default_namespace: str, kind: str = "") -> Subject:
        """Return the object at this place, with its namespace filled in."""
        named_namespace = text_at(value, "metadata", "namespace") or default_namespace or self.release_namespace
        namespace = named_namespace or "default"
        kind = kind or text_at(value, "kind")
        stored = _with_namespace(value, namespace)
        source = None if self.source.is_live else self.source  # an object of a cluster has no file
        return Subject(
            kind,
            stored,
            str(self),
            namespace,
            source=source,
            path=self.path,
            file=source.label if source else "",
            line=self.line if source else 0,
            has_guessed_namespace=not named_namespace,
        )

    def make_error(self, text: str) -> ReadError:
        """Return an error about the value at this place."""
        return ReadError(str(self), text, self.source.label, self.line)

    def make_notice(self, title: str, text: str, identity: tuple[str, ...] = ()) -> Notice:
        """Return a notice about the value at this place."""
        line = 0 if self.source.is_live else self.line
        return Notice(title.strip(), text, self.source.label, line, identity=identity)

    def make_warning(self, title: str, misspelling: Misspelling) -> FieldWarning:
        """Return a warning about a field of the object at this place."""
        notice = replace(self.make_notice(title, misspelling.text), name=misspelling.name)
        return FieldWarning(notice, (*self.path, *misspelling.path))


def _with_namespace(value: dict[str, Any], namespace: str) -> dict[str, Any]:
    """Return an object with its namespace set, as the API server stores it; invalid metadata is left as it is."""
    metadata = value.get("metadata", {})
    if not isinstance(metadata, dict) or metadata.get("namespace"):
        return value
    return {**value, "metadata": {**metadata, "namespace": namespace}}
