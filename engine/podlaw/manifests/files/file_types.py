"""Tells manifests from the other YAML and JSON files of a repository."""

import re
from collections.abc import Iterator
from typing import Any, Final

from podlaw.engine.syntax.encodings import file_text
from podlaw.manifests.json_path import text_at
from podlaw.manifests.objects.kinds import Kinds
from podlaw.manifests.problems.missing_constraints import EVERYWHERE
from podlaw.manifests.units.subjects import POD

_PROGRAM_SUFFIXES: Final = (".jsonnet", ".libsonnet", ".cue")
TEMPLATE_SUFFIXES: Final = frozenset(
    {".j2", ".jinja", ".jinja2", ".tpl", ".tmpl", ".template", ".tftpl", ".gotmpl", ".erb", ".envsubst", ".in"}
).union(_PROGRAM_SUFFIXES)

_API_VERSION: Final = re.compile(
    r"""(?:^|[{,])[ \t]*["']?apiVersion["']?[ \t:]+["']?(?:(?:[\w.-]+/)?v\d|\{\{)""", re.MULTILINE
)
"""``apiVersion: apps/v1``, ``{"apiVersion": "v1"`` or ``apiVersion: {{``; the colon may be missing."""
_KIND: Final = re.compile(r"""(?:^|[{,:-])[ \t]*["']?kind["']?[ \t:]+["']?(\w+|\{\{)""", re.MULTILINE)
"""``kind: Pod``, ``- kind: Pod`` or ``kind: {{``. The group is the kind, or the braces."""
_NAMESPACE: Final = re.compile(r"""\bnamespace["']?:[ \t]*(?:["']?([a-z0-9-]+)["']?[ \t]*(?:$|[,}#]))?""", re.MULTILINE)
"""A key ``namespace``. The group is empty unless its value is a plain name."""
_LINE_WITH_KEY: Final = re.compile(rb"^[^#\n]*:", re.MULTILINE)
_MARKDOWN: Final = re.compile(r"\s*+#.*\n```\w", re.DOTALL)
_DIRECTIVE: Final = re.compile(r"^(?:\{\{|\{%|%\{|<%)", re.MULTILINE)
"""A line that begins with the syntax of a template language."""
_EXPRESSION: Final = re.compile(
    r"""
      [^"'#]* (?: \{\{ | \{% | %\{ | <% | \{[A-Z_]+\} )  # such syntax outside of quotes:  image: {{ .image }}
    | \s* \$\{?\w+\}? \s*$                               # only a variable:                ${EXTRA_LINES}
    | [^{]* \{\{ [^}"]* "                                # a quote inside of the braces:   name: "{{ include "x" }}"
    """,
    re.VERBOSE,
)


def lacks_objects(data: bytes) -> bool:
    """Whether a file lacks all words that mark an object or a kubelet's output, so that it need not be parsed.

    A NUL may hide them, as when PowerShell has appended to a file in UTF-8.
    """
    return not any(word in data for word in (b"\0", b"kind", b"apiVersion", b"podRef", b"kubeletconfig"))


def has_keys(data: bytes) -> bool:
    """Whether a file holds data of any sort, valid or not; that of a failed rendering has at most comments."""
    return data.lstrip().startswith((b"[", b"{")) or bool(_LINE_WITH_KEY.search(data))


def is_object(value: Any) -> bool:
    """Whether a document is meant to be a Kubernetes object; a key ``kind`` alone, as in Helm values, is not enough."""
    if not isinstance(value, dict):
        return False
    has_body = any(key in value for key in ("metadata", "spec", "items"))
    return bool(text_at(value, "apiVersion") or (text_at(value, "kind") and has_body))


class UnreadableFile:
    """Guesses the purpose of a file that is not valid YAML."""

    def __init__(self, data: bytes, kinds: Kinds) -> None:
        self._text = file_text(data).replace("\0", "")
        self._kinds = kinds

    @property
    def has_known_kind(self) -> bool:
        """Whether it mentions containers, or a kind that podlaw evaluates."""
        mentioned_kinds = set(_KIND.findall(self._text))
        return "containers:" in self._text or any(
            name in mentioned_kinds and (kind.is_built_in or group in self._text)
            for (group, name), kind in self._kinds.by_group.items()
        )

    @property
    def is_manifest(self) -> bool:
        """Whether it is meant to have Kubernetes objects."""
        return _API_VERSION.search(self._text) is not None or self.has_known_kind

    @property
    def is_markdown(self) -> bool:
        """Whether it has a heading and code blocks. A manifest that was pasted with its fence is just broken."""
        return _MARKDOWN.match(self._text) is not None

    def list_objects(self, file: str) -> Iterator[tuple[set[str], str]]:
        """Yield the kinds that each document mentions, with each namespace that it may have; "" if it names none."""
        for document in self._text.split("\n---"):
            kinds = set(_KIND.findall(document)) | ({POD} if "containers:" in document else set())
            if file.lower().endswith(_PROGRAM_SUFFIXES):  # a program can set the namespace anywhere
                yield kinds, EVERYWHERE
                continue
            yield from ((kinds, name or EVERYWHERE) for name in _NAMESPACE.findall(document))
            # A key `namespace` in the spec of a workload is that of something else.
            if not _NAMESPACE.search(document.partition("spec")[0] if POD in kinds else document):
                yield kinds, ""

    def is_template(self, error_line: int) -> bool:
        """Whether the syntax of a template language, such as Helm's or Jinja, caused the error in a line."""
        if error_line and _DIRECTIVE.search(self._text):
            return True
        lines_to_error = self._text.split("\n", error_line)[:error_line]
        last_two = [line for line in lines_to_error if line.strip()][-2:]
        return any(_EXPRESSION.match(line) for line in last_two)
