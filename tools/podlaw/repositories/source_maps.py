"""Splits a rendering into its objects, and traces their fields back to the files that people edit."""

import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from functools import cache, cached_property, lru_cache, partial
from itertools import islice, product, takewhile
from pathlib import Path
from typing import Any, Final, NamedTuple

from podlaw.manifests.decoder import ManifestError, manifest_errors, text_of
from podlaw.manifests.documents import FILE
from podlaw.manifests.json_path import at, items_at, text_at
from podlaw.manifests.positions import FieldPath, literal_block, locate
from podlaw.manifests.subjects import Source, Written
from podlaw.repositories.chart_values import ChartValues, ValuesFile
from podlaw.repositories.charts import CHART, dependencies, local_folder
from podlaw.repositories.files import Files, documents_in, real
from podlaw.repositories.kustomizations import PATCH_LISTS, Kustomization
from podlaw.repositories.overlays import Overlays
from podlaw.repositories.template_literals import literal_lines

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
_AMOUNT_KEYS: Final = 2
"""The keys of an amount below `resources`: its list and its resource."""
_MAX_GUESSES: Final = 8
"""How many values, and how many lines of templates, are tried for one amount."""
_OWN_NAME: Final = ("metadata", "name")


def _matched(pattern: re.Pattern[bytes], text: bytes) -> str:
    match = pattern.search(text)
    return match[1].decode(errors="replace") if match else ""


def kind_of(text: bytes) -> str:
    """Return the kind of a rendered object without decoding it; "" if it is not written plainly."""
    return _matched(_KIND, text)


@lru_cache(64)
def _value(text: bytes) -> Any:
    """Decode an object once for all its fields; the result must not be changed."""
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
        name = _matched(_NAME, text) or text_at(_value(text), *_OWN_NAME)
        sections[kind_of(text)][name].append(_Section(line, text))
        line += text.count(b"\n") + 1
    return sections


def location_of(files: Files, written: Written) -> Location:
    """Return where a field is written."""
    if written.line:
        return files.label(written.file), written.line, 1
    data, path = Files.data(written.file), written.path
    if written.inner and (block := literal_block(data, path, FILE)):
        with suppress(ManifestError):
            line, column = locate(block[1].encode(), [written.inner], FILE)[written.inner].key
            return files.label(written.file), block[0] + line - 1, column
    return files.label(written.file), *locate(data, [path], FILE)[path].key


def _or_beside(trace: Callable[[FieldPath], Written | None], rendered: Any, path: FieldPath) -> Written | None:
    return next(_all_or_beside(lambda field: filter(None, [trace(field)]), rendered, path), None)


def _all_or_beside(
    trace: Callable[[FieldPath], Iterable[Written]], rendered: Any, path: FieldPath
) -> Iterator[Written]:
    """Trace a field. A missing amount belongs beside the others of its container, above all those of its resource."""
    if at(rendered, path) is not None:
        yield from trace(path)
        return
    holder = at(rendered, path[:-2]) if len(path) > _AMOUNT_KEYS else None
    lists = holder.items() if isinstance(holder, dict) else ()
    others = [(side, name) for side, amounts in lists if isinstance(amounts, dict) for name in amounts]
    for keys in [()] if holder == {} else sorted(others, key=lambda keys: keys[1] != path[-1]):
        for written in trace((*path[:-2], *keys)):
            steps = written.inner or written.path
            if steps[len(steps) - len(keys) :] == keys and not written.suffix:
                steps = (*steps[: len(steps) - len(keys)], *path[-2:])
                yield written._replace(inner=steps) if written.inner else written._replace(path=steps)


class _SourceMap:
    def __init__(self, files: Files) -> None:
        self._files = files
        self._sections = cache(_sections)
        self._location = cache(partial(location_of, files))

    def _section(self, file: Path, text: bytes, name: str | None = None, kind: str = "") -> _Section | None:
        """Return the document of a file that a rendered object comes from; its name may have a prefix or suffix."""
        sections, rendered = self._sections(file), _matched(_NAME, text) if name is None else name
        by_name = sections.get(kind or kind_of(text)) or sections.get("") or {}
        written = rendered
        if rendered not in by_name:
            written = max((other for other in by_name if other in rendered or len(by_name) == 1), key=len, default="")
        return by_name[written][0] if len(by_name.get(written, ())) == 1 else None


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
            origin, written = partial(self._locate, file, layers, text), partial(self._written, file, layers, text)
            guesses = partial(self._guesses, file, layers, text)
            yield Source(self._files.label(file), text, origin=origin, written=written, guesses=guesses)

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
        if path[1:]:
            written = self._written(file, layers, text, path) or self._setting(file, layers, text, path[1:])
            if written:
                return self._location(written)
        section = self._section(file, text) if file.name != CHART else None
        line, column, _ = self._nearest_key(section, text, path) if section else (1, 1, 0)
        return self._files.label(file), line, column

    def _written(self, file: Path, layers: Sequence[ValuesFile], text: bytes, path: FieldPath) -> Written | None:
        return _or_beside(partial(self._setting, file, layers, text), _value(text), path[1:])

    def _guesses(self, file: Path, layers: Sequence[ValuesFile], text: bytes, path: FieldPath) -> list[Written]:
        rendered = _value(text)

        def places(field: FieldPath) -> Iterator[Written]:
            amount = str(at(rendered, field))
            in_values = ChartValues(self._files, layers).guesses(amount, field)
            templates = [file, *sorted(file.parent.glob("_*"))] if file.name != CHART else []
            yield from islice(in_values, _MAX_GUESSES)
            yield from islice(literal_lines(templates, field, amount), _MAX_GUESSES)

        return list(dict.fromkeys(_all_or_beside(places, rendered, path[1:])))

    def _setting(self, file: Path, layers: Sequence[ValuesFile], text: bytes, path: FieldPath) -> Written | None:
        """Return the value that sets a field, or else the nearest one above it."""
        section = self._section(file, text) if file.name != CHART else None
        line, _, depth = self._nearest_key(section, text, (0, *path)) if section else (1, 1, 0)
        template = section.value_at(line) if section and depth else None
        setting = ChartValues(self._files, layers).setting(template, _value(text), path, depth)
        return Written(setting.file, (0, *setting.path)) if setting else None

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
                items = items_at(at(_value(text), path[1 : length - 1]))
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
    kustomization: Path

    @property
    def new_name(self) -> str:
        """The name that it gives to its objects; "" if it names none."""
        return self.text_for(*_OWN_NAME)

    def text_for(self, *keys: str) -> str:
        """Return the text that it gives to a field; "" if it has none."""
        operations = (step for step in items_at(self.value) if text_at(step, "path") == f"/{'/'.join(keys)}")
        return next((text_at(step, "value") for step in operations), "") or text_at(self.value, *keys)

    def written(self, rendered: Any, path: FieldPath) -> Written | None:
        """Return where it sets a field to its rendered value, if it does."""
        if not (steps := _setting(self.value, rendered, path)):
            return None
        if self.path[1:]:
            return Written(self.file, self.path, (0, *steps))
        return Written(self.file, (*self.path, *steps))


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
            locator, written = partial(self._locate, file, text), partial(self._written, file, text)
            yield Source(self._files.label(file), text, origin=locator, written=written)

    @cached_property
    def _patches(self) -> list[_Patch]:
        """All patches; those that apply last come first."""
        return [patch for part in self._parts for patch in reversed(list(self._patches_of(part)))]

    @cached_property
    def _bypassed(self) -> Callable[[Path, str, str], set[Path]]:
        new_names = defaultdict(list)
        for patch in (patch for patch in self._patches if patch.new_name != patch.name):
            new_names[patch.kustomization].append(patch.new_name)
        return cache(Overlays(self._parts, new_names).bypassed)

    def _patches_of(self, part: Kustomization) -> Iterator[_Patch]:
        for key in PATCH_LISTS:
            for index, entry in enumerate(items_at(part.fields, key.casefold())):
                written = entry if isinstance(entry, str) else text_at(entry, "path") or text_at(entry, "patch")
                file = real(part.file.parent / written)
                in_file = self._files.documents(file)
                for number, document in enumerate(in_file or documents_in(written.encode(errors="replace"))):
                    value, target = document.value, at(entry, ("target",))
                    name = text_at(target, "name") if target else text_at(value, "metadata", "name")
                    kind = text_at(target or value, "kind")
                    inline: FieldPath = (0, key, index) if isinstance(entry, str) else (0, key, index, "patch")
                    path = (number,) if in_file else inline
                    yield _Patch(value, kind, name, file if in_file else part.file, path, part.file)

    def _names(self, file: Path, text: bytes) -> list[str]:
        """Return the name of a rendered object, and those that it had before patches renamed it."""
        names = [_matched(_NAME, text)]
        if names[0] not in self._sections(file).get(kind_of(text), ()):
            for patch in self._patches:
                is_renaming = patch.new_name not in ("", patch.name) and patch.kind in ("", kind_of(text))
                if is_renaming and patch.name and patch.new_name in names[-1]:
                    names.append(patch.name)
        return names

    def _original(self, file: Path, text: bytes) -> _Section | None:
        names, kinds = reversed(self._names(file, text)), self._kinds(file, text)
        return next(filter(None, (self._section(file, text, name, kind) for name, kind in product(names, kinds))), None)

    def _kinds(self, file: Path, text: bytes) -> list[str]:
        """Return the kind of a rendered object, and those that it may have had before a patch changed it."""
        kinds = [kind_of(text)]
        for patch in self._patches:
            if patch.text_for("kind") == kinds[0] != patch.kind:
                sections = self._sections(file).items()
                kinds += [patch.kind] if patch.kind else [kind for kind, names in sections if patch.name in names]
        return kinds

    def _locate(self, file: Path, text: bytes, path: FieldPath) -> Location:
        if path[1:] and (written := self._patched(file, text, path[1:])):
            return self._location(written)
        label, section = self._files.label(file), self._original(file, text)
        if not path[1:]:
            return label, section.start if section else 1, 1
        if section is None or (original := _value(section.text)) is None:
            return label, 1, 1
        inside = (0, *_translated(path[1:], _value(text), original))
        line, column = locate(section.text, [inside], FILE)[inside].key
        return label, section.line + line - 1, column

    def _written(self, file: Path, text: bytes, path: FieldPath) -> Written | None:
        if written := self._patched(file, text, path[1:]):
            return written
        documents = self._files.documents(file)
        section = self._original(file, text)
        numbers = (number for number, document in enumerate(documents) if section and document.line >= section.line)
        number = next(numbers, None)
        if number is None or text_at(documents[number].value, "kind") not in self._kinds(file, text):
            return None
        steps = _translated(path[1:], _value(text), documents[number].value)
        return Written(file, (number, *steps)) if len(steps) == len(path[1:]) else None

    def _patched(self, file: Path, text: bytes, path: FieldPath) -> Written | None:
        """Return where the last patch sets a field of an object; None if no patch does."""
        rendered, section, names = _value(text), self._original(file, text), self._names(file, text)
        first_name, kinds = text_at(section and _value(section.text), *_OWN_NAME), self._kinds(file, text)
        is_resource = file != self._parts[0].file  # what comes from elsewhere may have passed through any part
        bypassed = self._bypassed(file, names[0], text_at(rendered, "metadata", "namespace")) if is_resource else ()

        def selects(patch: _Patch) -> bool:
            has_affixes = first_name in patch.name and patch.name in names[-1]
            is_named = not patch.name or "*" in patch.name or has_affixes or {*names} & {*patch.name.split("|")}
            return bool(is_named) and patch.kind in ("", *kinds) and patch.kustomization not in bypassed

        def trace(field: FieldPath) -> Written | None:
            return next(
                filter(None, (patch.written(rendered, field) for patch in filter(selects, self._patches))), None
            )

        return _or_beside(trace, rendered, path)


def _translated(path: FieldPath, rendered: Any, written: Any) -> FieldPath:
    """Return a path of a rendered object in a written one, where the items of lists can have another order."""
    steps: list[str | int] = []
    for step in path:
        rendered = at(rendered, (step,))
        names = [text_at(item, "name") for item in items_at(written)]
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
    for index, operation in enumerate(items_at(patch)):
        target = text_at(operation, "path").split("/")[1:]
        steps: FieldPath = (index, "value", *path[len(target) :])
        is_above = len(target) <= len(pointer) and all(a in (b, "-") for a, b in zip(target, pointer, strict=False))
        if target and is_above and at(patch, steps) == wanted:
            return steps
    steps = _translated(path, rendered, patch)
    return steps if at(patch, steps) == wanted else ()
