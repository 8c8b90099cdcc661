"""Finds the manifests in the output of ``helm install --dry-run``, ``helm upgrade --dry-run`` and ``helm get all``.

Helm surrounds them with text that is not YAML:

    NAME: web                     the header
    NAMESPACE: shop
    STATUS: pending-install
    MANIFEST:                     a heading
    ---
    # Source: web/templates/pod.yaml
    kind: Pod
    NOTES:                        free text follows, which can contain `---`, too
"""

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
_RELEASE_NAMESPACE: Final = re.compile(rb"\{\{[- ]*\$?\.Release\.Namespace(?: *\| *quote)?[- ]*\}\}")


def with_release_namespace(template: bytes, namespace: str) -> bytes:
    """Return a template with ``{{ .Release.Namespace }}`` replaced, if the namespace is known."""
    return _RELEASE_NAMESPACE.sub(lambda match: namespace.encode(errors="replace") or match[0], template)


def is_helm_output(text: str) -> bool:
    """Whether a text contains the header of a release."""
    return "\nSTATUS: " in text and _HEADER.search(text) is not None


class Releases:
    """Tells the namespace of each document that Helm marks with ``# Source:``, from the header before it."""

    def __init__(self, data: bytes) -> None:
        """``data`` must be a file that can be decoded."""
        text = file_text(data) if b"NAMESPACE: " in data else ""

        # The first line and the namespace of each document.
        self._starts: list[int] = []
        self._namespaces: list[str] = []
        line = 1
        namespace = ""
        for document in _SEPARATOR.split(text):
            self._starts.append(line)
            self._namespaces.append(namespace if "\n# Source: " in document else "")
            line += document.count("\n")
            header = _HEADER.search(document)
            if header and (match := _NAMESPACE.search(header[0])):
                namespace = match[1]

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
        header = _HEADER.search(document)
        heading = _HEADING.search(document)
        prose_start = min((match.start() for match in (header, heading) if match), default=len(document))
        manifest = document[:prose_start]
        if (header or in_notes) and not _is_manifest(manifest, in_notes=in_notes):
            manifest = ""
        documents.append(manifest + "\n" * document.count("\n", len(manifest)))

        # Notes go on until the next manifest or release.
        if _NOTES.search(document, header.end() if header else 0):
            in_notes = True
        elif manifest or header:
            in_notes = False
    return "".join(documents)


def _is_manifest(document: str, *, in_notes: bool) -> bool:
    """Whether a document is a manifest; notes can show one amid prose, so there it also has to be YAML."""
    if in_notes:
        try:
            deque(events(document), maxlen=0)  # parse it, and keep nothing
        except yaml.YAMLError:
            return False
    return _API_VERSION.search(document) is not None
