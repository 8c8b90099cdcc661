"""Finds the manifests in the output of ``helm install --dry-run``, ``helm upgrade --dry-run`` and ``helm get all``."""

import re
from bisect import bisect_right
from collections import deque
from typing import Final

import yaml

from podlaw.engine.syntax.encodings import file_text
from podlaw.engine.syntax.yaml_reader import events

_HEADER: Final = re.compile(r"^NAME: .*\n(?:[A-Z][A-Z _]*: .*\n){0,5}STATUS: ", re.MULTILINE)
_SEPARATOR: Final = re.compile(r"^(?=---\s)", re.MULTILINE)
_HEADING: Final = re.compile(r"^(?:HOOKS|MANIFEST|NOTES):\r?$", re.MULTILINE)
_NOTES: Final = re.compile(r"^NOTES:\r?$", re.MULTILINE)
_NAMESPACE: Final = re.compile(r"^NAMESPACE: (\S+)", re.MULTILINE)
_API_VERSION: Final = re.compile(r"""^(?:\{\s*)?["']?(?:apiVersion|kind)["']?:""", re.MULTILINE)


def is_helm_output(text: str) -> bool:
    """Whether a text contains the header of a release."""
    return "\nSTATUS: " in text and _HEADER.search(text) is not None


class Releases:
    """The namespaces in the headers of a file. They apply to the documents that Helm marks with their source."""

    def __init__(self, data: bytes) -> None:
        """Take the content of a file that can be decoded."""
        self._starts, self._namespaces = [1], list[str]()
        text = file_text(data) if b"NAMESPACE: " in data.replace(b"\0", b"") else ""
        namespace = ""
        for document in _SEPARATOR.split(text):
            self._namespaces.append(namespace if "\n# Source: " in document else "")
            self._starts.append(self._starts[-1] + document.count("\n"))
            if (header := _HEADER.search(document)) and (named := _NAMESPACE.search(header[0])):
                namespace = named[1]
        self._starts.pop()

    def namespace_at(self, line: int) -> str:
        """Return the namespace of the release that a line belongs to, or ""."""
        return self._namespaces[bisect_right(self._starts, line) - 1]


def without_helm_prose(text: str) -> str:
    """Return a text with empty lines in place of the header, values and notes of each release.

    Manifests that were joined to the output, before or after it, stay.
    """
    if not is_helm_output(text):
        return text
    documents = []
    in_notes = False
    for document in _SEPARATOR.split(text):
        header, heading = _HEADER.search(document), _HEADING.search(document)
        end = min((match.start() for match in (header, heading) if match), default=len(document))
        if (header or in_notes) and not _is_manifest(document[:end], in_notes=in_notes):
            end = 0
        documents.append(document[:end] + "\n" * document.count("\n", end))
        in_notes = (in_notes and not end and not header) or bool(_NOTES.search(document, header.end() if header else 0))
    return "".join(documents)


def _is_manifest(document: str, *, in_notes: bool) -> bool:
    """Whether a document is a manifest; notes can show one amid prose, so there it also has to be YAML."""
    try:
        if in_notes:
            deque(events(document), maxlen=0)
    except yaml.YAMLError:
        return False
    return _API_VERSION.search(document) is not None
