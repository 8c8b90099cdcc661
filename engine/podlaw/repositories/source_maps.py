"""Splits a rendering into its objects, and traces their fields back to the files that people edit."""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import suppress
from functools import cache, cached_property, partial
from itertools import takewhile
from pathlib import Path
from typing import Any, Final, NamedTuple

from podlaw.manifests.decoder import ManifestError, manifest_errors, text_of
from podlaw.manifests.documents import FILE
from podlaw.manifests.json_path import at, text_at
from podlaw.manifests.positions import FieldPath, locate
from podlaw.manifests.subjects import Source
from podlaw.repositories.chart_values import ChartValues, ValuesFile
from podlaw.repositories.charts import CHART, dependencies, local_folder
from podlaw.repositories.files import Files, documents_in, listed, real
from podlaw.repositories.kustomizations import Kustomization

Location = tuple[str, int, int]
"""A file, a line and a column."""

_SEPARATOR: Final = re.compile(rb"^---[ \t\r]*(?:#.*)?\n", re.MULTILINE)
_KEY: Final = re.compile(rb"([ -]*)([\w./-]+):")
_CONTROL: Final = re.compile(rb"\{\{-?\s*(?:if|else|end|with|range|/\*)[^{}]*\}\}")
_KIND: Final = re.compile(rb"^kind:[ \"']*(\w+)", re.MULTILINE)
_NAME: Final = re.compile(rb"^metadata:.*\n(?: .*\n)*?  name:[ \"']*([^\s\"']+)", re.MULTILINE)
_TEMPLATE: Final = re.compile(rb"# Source: [^/\n]*/(.+)")
_ORIGIN: Final = re.compile(rb"^    config\.kubernetes\.io/origin: \|\n((?:      .*\n)+)", re.MULTILINE)
_NO_ANNOTATIONS: Final = re.compile(rb"^  annotations:\n(?!   )", re.MULTILINE)


def _matched(pattern: re.Pattern[bytes], text: bytes) -> str:
    match = pattern.search(text)
    return match[1].decode(errors="replace") if match else ""


def kind_of(text: bytes) -> str:
    """Return the kind of a rendered object without decoding it; "" if it is not written plainly."""
    return _matched(_KIND, text)


def _value(text: bytes) -> Any:
    return next((document.value for document in documents_in(text)), None)


class _Section(NamedTuple):
    """One document of a file that may not be YAML yet, with the number of its first line."""

    line: int
    text: bytes

    @property
    def start(self) -> int:
        """The line of its first key."""
        match = re.search(rb"^\w+:", self.text, re.MULTILINE)
        return self.line + (self.text.count(b"\n", 0, match.start()) if match else 0)

    def value_at(self, line: int) -> str:
        """Return the template of the key in a line, with a ``with`` before it; "" if its value is a literal."""
        before, first, *rest = [b"", *self.text.split(b"\n")][line - self.line :]
        column = len(first) - len(first.lstrip(b" -"))
        if first.partition(b":")[2].partition(b"#")[0].strip():
            rest = []
        text = b"\n".join((first, *takewhile(lambda row: not (key := _KEY.match(row)) or len(key[1]) > column, rest)))
        scope = before if b"with " in before else b""
        return (scope + text).decode(errors="replace") if b"{{" in _CONTROL.sub(b"", text) else ""


def _sections(file: Path) -> dict[str, dict[str, list[_Section]]]:
    """Return the documents of a file by kind and name."""
    sections: dict[str, dict[str, list[_Section]]] = defaultdict(lambda: defaultdict(list))
    line, data = 1, Files.data(file)
    with suppress(ManifestError), manifest_errors():
        data = text_of(data, FILE).encode(errors="replace")
    for text in _SEPARATOR.split(data):
        sections[kind_of(text)][_matched(_NAME, text)].append(_Section(line, text))
        line += text.count(b"\n") + 1
    return sections


def _position(file: Path, path: FieldPath) -> tuple[int, int]:
    return locate(Files.data(file), [path], FILE)[path].key


class _SourceMap:
    def __init__(self, files: Files) -> None:
        self._files = files
        self._sections = cache(_sections)
        self._position = cache(_position)

    def _section(self, file: Path, text: bytes) -> _Section | None:
        """Return the document of a file that a rendered object comes from; its name may have a prefix or suffix."""
        sections, name = self._sections(file), _matched(_NAME, text)
        by_name = sections.get(kind_of(text)) or sections.get("") or {}
        if name not in by_name:
            name = max((other for other in by_name if other in name or len(by_name) == 1), key=len, default="")
        return by_name[name][0] if len(by_name.get(name, ())) == 1 else None


class ChartMap(_SourceMap):
    """Traces the output of Helm to values files, else to templates."""

    def __init__(self, files: Files, values: Sequence[str]) -> None:
        """Take the values files of the unit; the last one wins."""
        super().__init__(files)
        self._values = [ValuesFile(real(name)) for name in reversed(values)]

    def sources(self, output: bytes, chart: Path) -> Iterator[Source]:
        """Yield each document with its origin."""
        file, layers = chart / CHART, self._values
        for text in filter(bytes.strip, _SEPARATOR.split(output)):
            if _TEMPLATE.match(text):
                file, layers = self._template(chart, Path(_matched(_TEMPLATE, text)).parts, self._values)
            yield Source(self._files.label(file), text, origin=partial(self._locate, file, layers, text))

    def _template(self, chart: Path, steps: Sequence[str], above: list[ValuesFile]) -> tuple[Path, list[ValuesFile]]:
        """Return the file of a template and its values; for one in an archive, the chart that depends on it."""
        layers = [*above, ValuesFile(chart / "values.yaml")]
        if ".." in steps:
            return chart / CHART, []
        if steps[1:] and steps[0] == "charts":
            layers = [ValuesFile(file, (*prefix, steps[1])) for file, prefix in layers]
            folders = [chart / "charts" / steps[1]]
            folders += (
                local_folder(chart, entry, self._files) or chart / "charts" / str(entry.get("name"))
                for entry in dependencies(chart, self._files)
                if steps[1] == (entry.get("alias") or entry.get("name"))
            )
            if folder := next((folder for folder in folders if self._files.mapping(folder / CHART)), None):
                return self._template(folder, steps[2:], layers)
        file = chart.joinpath(*steps)
        return file if self._files.data(file) else chart / CHART, layers

    def _locate(self, file: Path, layers: Sequence[ValuesFile], text: bytes, path: FieldPath) -> Location:
        section = self._section(file, text) if file.name != CHART else None
        line, column, depth = self._nearest_key(section, text, path) if section else (1, 1, 0)
        if path[1:]:
            template = section.value_at(line) if section and depth else None
            if setting := ChartValues(self._files, layers).setting(template, _value(text), path[1:], depth):
                return self._files.label(setting.file), *self._position(setting.file, (0, *setting.path))
        return self._files.label(file), line, column

    @staticmethod
    def _nearest_key(section: _Section, text: bytes, path: FieldPath) -> tuple[int, int, int]:
        """Follow a path by indentation while only one line can be meant; return the line, column and depth."""
        location = section.start, 1, 0
        matches = (_KEY.match(line) for line in section.text.split(b"\n") if path[1:])
        keys = [(line, len(match[1]), match[2].decode()) for line, match in enumerate(matches, section.line) if match]
        for length, step in enumerate(path[1:], 1):
            if isinstance(step, int):
                continue
            hits = [index for index, (_, column, key) in enumerate(keys) if key == step and column == keys[0][1]]
            if isinstance(item := path[length - 1], int) and length > 1:
                items = listed(at(_value(text), path[1 : length - 1]))
                having = [index for index, other in enumerate(items) if isinstance(other, dict) and step in other]
                hits = [hits[having.index(item)]] if len(hits) == len(having) and item in having else []
            if len(hits) != 1:
                break
            (line, column, _), *rest = keys[hits[0] :]
            location = line, column + 1, length
            keys = rest[: next((index for index, key in enumerate(rest) if key[1] <= column), len(rest))]
        return location


class _Patch(NamedTuple):
    """A patch, the kind and name that it selects, and where it is written; an inline patch is one text there."""

    value: Any
    kind: str
    name: str
    file: Path
    path: FieldPath


class KustomizationMap(_SourceMap):
    """Traces the output of Kustomize to the last patch that sets a field, else to the resource."""

    def __init__(self, files: Files, parts: Sequence[Kustomization]) -> None:
        """Take the kustomization, followed by all that it includes."""
        super().__init__(files)
        self._parts = parts

    def sources(self, output: bytes, folder: Path) -> Iterator[Source]:
        """Yield each document with its origin, which Kustomize has noted relative to a folder."""
        for annotated in filter(bytes.strip, _SEPARATOR.split(output)):
            origin = _value(_matched(_ORIGIN, annotated).encode())
            name = "" if text_at(origin, "repo") else text_at(origin, "path") or text_at(origin, "configuredIn")
            file = real(folder / name)
            file = file if name and file.is_file() else self._parts[0].file
            text = _NO_ANNOTATIONS.sub(b"", _ORIGIN.sub(b"", annotated))
            yield Source(self._files.label(file), text, origin=partial(self._locate, file, text))

    @cached_property
    def _patches(self) -> list[_Patch]:
        """All patches; those that apply last come first."""
        return [patch for part in self._parts for patch in reversed(list(self._patches_of(part)))]

    def _patches_of(self, part: Kustomization) -> Iterator[_Patch]:
        for key in ("patchesStrategicMerge", "patches", "patchesJson6902"):
            for index, entry in enumerate(listed(part.fields.get(key.casefold()))):
                written = entry if isinstance(entry, str) else text_at(entry, "path") or text_at(entry, "patch")
                file = real(part.file.parent / written)
                in_file = self._files.documents(file)
                for number, document in enumerate(in_file or documents_in(written.encode(errors="replace"))):
                    value, target = document.value, at(entry, ("target",))
                    name = text_at(target, "name") if target else text_at(value, "metadata", "name")
                    kind = text_at(target or value, "kind")
                    path: FieldPath = (number,) if in_file else (0, key, index)
                    yield _Patch(value, kind, name, file if in_file else part.file, path)

    def _locate(self, file: Path, text: bytes, path: FieldPath) -> Location:
        label, section = self._files.label(file), self._section(file, text)
        if not path[1:]:
            return label, section.start if section else 1, 1
        rendered, original = _value(text), section and _value(section.text)
        name, first_name = (text_at(value, "metadata", "name") for value in (rendered, original))
        for patch in self._patches:
            is_named = not patch.name or "*" in patch.name or (first_name in patch.name and patch.name in name)
            if is_named and patch.kind in ("", kind_of(text)) and (steps := _setting(patch.value, rendered, path[1:])):
                inside = patch.path if patch.path[1:] else (*patch.path, *steps)
                return self._files.label(patch.file), *self._position(patch.file, inside)
        if section is None or original is None:
            return label, 1, 1
        inside = (0, *_translated(path[1:], rendered, original))
        line, column = locate(section.text, [inside], FILE)[inside].key
        return label, section.line + line - 1, column


def _translated(path: FieldPath, rendered: Any, written: Any) -> FieldPath:
    """Return a path of a rendered object in a written one, where the items of lists can have another order."""
    steps: list[str | int] = []
    for step in path:
        rendered = at(rendered, (step,))
        names = [text_at(item, "name") for item in listed(written)]
        if isinstance(step, int) and (name := text_at(rendered, "name")):
            if name not in names:
                break
            steps.append(names.index(name))
        else:
            steps.append(step)
        written = at(written, (steps[-1],))
    return tuple(steps)


def _setting(patch: Any, rendered: Any, path: FieldPath) -> FieldPath:
    """Return where a merge patch or JSON patch sets a field to its rendered value; () if it does not."""
    wanted = at(rendered, path)
    if wanted is None:
        return ()
    pointer = [str(step).replace("~", "~0").replace("/", "~1") for step in path]
    for index, operation in enumerate(listed(patch)):
        target = text_at(operation, "path").split("/")[1:]
        steps: FieldPath = (index, "value", *path[len(target) :])
        if target == pointer[: len(target)] and at(patch, steps) == wanted:
            return steps
    steps = _translated(path, rendered, patch)
    return steps if at(patch, steps) == wanted else ()
