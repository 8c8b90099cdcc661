"""Splits a rendering into its objects, and traces their fields back to the files that people edit.

This module has what ``chart_maps`` and ``kustomization_maps`` share. In all three, a *path* starts with the number of
a document, as in ``(0, "spec", "replicas")``, while a *field* is the rest of it, within one object.
"""

import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from functools import cache, lru_cache, partial
from pathlib import Path
from typing import Any, Final, NamedTuple

from podlaw.manifests.decoding.decoder import ManifestError, manifest_errors, text_of
from podlaw.manifests.documents import FILE
from podlaw.manifests.editing.positions import FieldPath, literal_block, locate
from podlaw.manifests.json_path import at, fields_at, text_at
from podlaw.manifests.units.subjects import FieldInFile
from podlaw.repositories.inputs.files import Files, documents_in

Location = tuple[str, int, int]
"""A file, a line and a column."""

_SEPARATOR: Final = re.compile(rb"^---[ \t\r]*(?:#.*)?\n", re.MULTILINE)
_KIND: Final = re.compile(rb"^kind:[ \"']*(\w+)", re.MULTILINE)
_NAME: Final = re.compile(rb"^metadata:.*\n(?: .*\n)*?  name:[ \"']*([^\s\"']+)", re.MULTILINE)
_AMOUNT_DEPTH: Final = 2
"""How many keys lead from ``resources`` to an amount, as in ``limits.cpu``."""


def split_objects(output: bytes) -> list[bytes]:
    """Return the text of each object in a rendering."""
    return [text for text in _SEPARATOR.split(output) if text.strip()]


def first_group(pattern: re.Pattern[bytes], text: bytes) -> str:
    """Return what the first group of a pattern matches in a text; "" if there is no match."""
    match = pattern.search(text)
    return match[1].decode(errors="replace") if match else ""


def kind_of(text: bytes) -> str:
    """Return the kind of an object without decoding it; "" if it is not written plainly."""
    return first_group(_KIND, text)


def name_of(text: bytes) -> str:
    """Return the name of an object without decoding it; "" if it is not written plainly."""
    return first_group(_NAME, text)


@lru_cache(64)
def decode_object(text: bytes) -> Any:
    """Decode an object once for all its fields; None if it is broken. The result must not be changed."""
    documents = documents_in(text)
    return documents[0].value if documents else None


class Section(NamedTuple):
    """One document of a file that may not be YAML yet, with the number of its first line."""

    line: int
    text: bytes

    @property
    def start(self) -> int:
        """The line of its first key."""
        match = re.search(rb"^\w+:", self.text, re.MULTILINE)
        if match is None:
            return self.line
        return self.line + self.text.count(b"\n", 0, match.start())


class SourceMap:
    """The base of both maps, which finds objects in the files that they were rendered from."""

    def __init__(self, files: Files) -> None:
        self._files = files
        self._sections = cache(_read_sections)
        self._location = cache(partial(location_of, files))

    def _find_section(self, file: Path, kind: str, name: str) -> Section | None:
        """Return the document of a file that a rendered object comes from, if only one can be meant."""
        sections = self._sections(file)
        by_name = sections.get(kind) or sections.get("") or {}  # a template may compute the kind

        if name in by_name:
            written_name = name
        elif len(by_name) == 1:
            (written_name,) = by_name
        else:  # rendering may have added a prefix or suffix
            written_name = max((other for other in by_name if other in name), key=len, default="")

        candidates = by_name.get(written_name, [])
        return candidates[0] if len(candidates) == 1 else None


def _read_sections(file: Path) -> dict[str, dict[str, list[Section]]]:
    """Return the documents of a file by kind and name."""
    data = Files.data(file)
    with suppress(ManifestError), manifest_errors():
        data = text_of(data, FILE).encode(errors="replace")  # the patterns need UTF-8

    sections: dict[str, dict[str, list[Section]]] = defaultdict(lambda: defaultdict(list))
    line = 1
    for text in _SEPARATOR.split(data):
        name = name_of(text) or text_at(decode_object(text), "metadata", "name")
        sections[kind_of(text)][name].append(Section(line, text))
        line += text.count(b"\n") + 1  # and one for the separator
    return sections


def location_of(files: Files, written: FieldInFile) -> Location:
    """Return where a field is written."""
    label = files.label(written.file)
    if written.line:
        return label, written.line, 1

    # YAML inside a text, such as an inline patch, keeps its lines only if it is a literal block.
    data = Files.data(written.file)
    block = literal_block(data, written.path, FILE) if written.inner else None
    if block:
        first_line, text = block
        with suppress(ManifestError):
            line, column = locate_key(text.encode(), written.inner)
            return label, first_line + line - 1, column

    return label, *locate_key(data, written.path)


def locate_key(data: bytes, path: FieldPath) -> tuple[int, int]:
    """Return the line and column of the key at a path."""
    return locate(data, [path], FILE)[path].key


def find_place(trace: Callable[[FieldPath], FieldInFile | None], rendered: Any, field: FieldPath) -> FieldInFile | None:
    """Return the first of :func:`find_places`, for a ``trace`` that finds one place at most."""
    return next(find_places(lambda other: filter(None, [trace(other)]), rendered, field), None)


def find_places(
    trace: Callable[[FieldPath], Iterable[FieldInFile]], rendered: Any, field: FieldPath
) -> Iterator[FieldInFile]:
    """Yield the places in files that set a field of a rendered object, as the function ``trace`` finds them.

    For a request or limit that the object lacks, yield where to add it: beside the other amounts of its container.
    """
    if at(rendered, field) is not None:
        yield from trace(field)
        return
    if len(field) <= _AMOUNT_DEPTH:
        return

    resources_field = field[:-_AMOUNT_DEPTH]
    missing = field[-_AMOUNT_DEPTH:]
    for sibling in _sibling_amounts(at(rendered, resources_field), resource=field[-1]):
        for written in trace((*resources_field, *sibling)):
            if place := _place_beside(written, sibling, missing):
                yield place


def _sibling_amounts(resources: Any, resource: str | int) -> Sequence[FieldPath]:
    """Return the keys of a container's amounts, such as ``("limits", "cpu")``; those of one resource come first."""
    if resources == {}:
        return [()]  # `resources: {}` itself shows the place
    siblings = [(key, name) for key in fields_at(resources) for name in fields_at(resources, key)]
    return sorted(siblings, key=lambda keys: keys[1] != resource)


def _place_beside(written: FieldInFile, sibling: FieldPath, missing: FieldPath) -> FieldInFile | None:
    """Return the place for a missing amount, provided that its sibling is written just as it is rendered."""
    steps = written.inner or written.path
    depth = len(steps) - len(sibling)
    if steps[depth:] != sibling or written.suffix:
        return None

    new_steps = (*steps[:depth], *missing)
    return written._replace(inner=new_steps) if written.inner else written._replace(path=new_steps)
