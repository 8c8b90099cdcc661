"""Traces the fields of a rendered chart to its values files and templates.

Helm only names the template of each object. So the keys of a field are followed through the text of that template, and
an expression there, such as ``{{ toYaml .Values.resources }}``, leads on to a values file.

Throughout, ``text`` is one rendered object. A ``field`` is a tuple of keys in it, and a ``path`` is the same with the
number of the document in front.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from functools import partial
from itertools import islice, takewhile
from pathlib import Path
from typing import Final, NamedTuple

from podlaw.manifests.editing.positions import FieldPath
from podlaw.manifests.json_path import at, items_at
from podlaw.manifests.units.subjects import FieldInFile, Source
from podlaw.repositories.inputs.files import Files, real
from podlaw.repositories.inputs.settings import UnitSettings
from podlaw.repositories.renderers import source_maps
from podlaw.repositories.renderers.chart_values import ChartValues, ValuesFile, find_lookalikes
from podlaw.repositories.renderers.charts import CHART, dependencies, local_folder
from podlaw.repositories.renderers.template_literals import literal_lines

_KEY: Final = re.compile(rb"([ -]*)([\w./-]+):")
"""The indentation and the key of a line."""
_CONTROL: Final = re.compile(rb"\{\{-?\s*(?:if|else|end|with|range|/\*)[^{}]*\}\}")
"""An action of a template that prints nothing."""
_SOURCE: Final = re.compile(rb"# Source: [^/\n]*/(.+)")
"""The comment in which Helm names the template of an object."""
_MAX_GUESSES: Final = 8
"""How many values, and how many lines of templates, are tried for one amount."""


class _Template(NamedTuple):
    """A template, or ``Chart.yaml`` if it has no file of its own, and its values files; the first one wins."""

    file: Path
    layers: list[ValuesFile]


class _Key(NamedTuple):
    line: int
    indent: int
    name: str


class _Position(NamedTuple):
    """A place in a template, and the number of steps of a field that lead there."""

    line: int
    column: int
    depth: int


class ChartMap(source_maps.SourceMap):
    """Traces the output of Helm to values files, else to templates. Of the unit's values files, the last one wins."""

    def __init__(self, files: Files, settings: UnitSettings) -> None:
        super().__init__(files)
        self._values = [ValuesFile(real(name)) for name in reversed(settings.values)]
        self._inline = settings.inline

    def sources(self, output: bytes, chart: Path) -> Iterator[Source]:
        """Yield each object of a rendering, with the functions that trace its fields."""
        template = _Template(chart / CHART, self._values)
        for text in source_maps.split_objects(output):
            if _SOURCE.match(text):  # else it comes from the same template as the object before it
                template = self._find_template(chart, Path(source_maps.first_group(_SOURCE, text)).parts, self._values)
            yield Source(
                self._files.label(template.file),
                text,
                origin=partial(self._locate, template, text),
                written=partial(self._trace, template, text),
                guesses=partial(self._guess, template, text),
            )

    def _find_template(self, chart: Path, steps: Sequence[str], outer_layers: list[ValuesFile]) -> _Template:
        """Follow a path such as ``charts/db/templates/pod.yaml`` through a chart and its subcharts."""
        if ".." in steps:
            return _Template(chart / CHART, [])

        layers = [*outer_layers, ValuesFile(chart / "values.yaml")]
        if len(steps) > 1 and steps[0] == "charts":
            name = steps[1]
            # A parent has the values of a subchart under the name of that subchart.
            layers = [ValuesFile(layer.file, (*layer.prefix, name)) for layer in layers]
            if subchart := self._find_subchart(chart, name):
                return self._find_template(subchart, steps[2:], layers)

        file = chart.joinpath(*steps)
        if not self._files.data(file):  # it is in an archive
            file = chart / CHART
        return _Template(file, layers)

    def _find_subchart(self, chart: Path, name: str) -> Path | None:
        """Return the folder of the subchart with a name or alias."""
        candidates = [chart / "charts" / name]
        for entry in dependencies(chart, self._files):
            if name == (entry.get("alias") or entry.get("name")):
                candidates.append(local_folder(chart, entry, self._files) or chart / "charts" / str(entry.get("name")))
        return next((folder for folder in candidates if self._files.mapping(folder / CHART)), None)

    def _locate(self, template: _Template, text: bytes, path: FieldPath) -> source_maps.Location:
        """Return the place that a finding points at: a value if one is known, else a line of the template."""
        field = path[1:]
        if field:
            written = self._trace(template, text, path) or self._find_value(template, text, field)
            if written:
                return self._location(written)
            if location := self._locate_in_application(text, field):
                return location

        label = self._files.label(template.file)
        section = self._section_of(template, text)
        if section is None:
            return label, 1, 1
        position = _follow_field(section, text, field)
        return label, position.line, position.column

    def _locate_in_application(self, text: bytes, field: FieldPath) -> source_maps.Location | None:
        """Return where the Application of a release has the amount of a field among its own values."""
        if self._inline is None:
            return None
        amount = str(at(source_maps.decode_object(text), field))
        overrides = {FieldInFile(file, (0,)): self._files.mapping(file) for file in self._inline.override_files}
        for place in find_lookalikes(overrides, amount, field):
            if not place.suffix:  # a bare number there is rather the tag of an image
                return self._location(place)

        application = self._inline.application
        if application is None or application.source is None:
            return None
        spec = {FieldInFile(real(application.file), (*application.path, "spec")): application.value.get("spec")}
        for place in find_lookalikes(spec, amount, field):
            origin = application.source.origin  # the Application may itself be rendered
            return origin(place.path) if origin else self._location(place)
        return None

    def _trace(self, template: _Template, text: bytes, path: FieldPath) -> FieldInFile | None:
        """Return the value that a fix has to change or add."""
        return source_maps.find_place(
            partial(self._find_value, template, text), source_maps.decode_object(text), path[1:]
        )

    def _guess(self, template: _Template, text: bytes, path: FieldPath) -> list[FieldInFile]:
        """Return the values and lines that look like an amount. Only rendering can tell which one sets it."""
        rendered = source_maps.decode_object(text)

        def find_similar(field: FieldPath) -> Iterator[FieldInFile]:
            amount = str(at(rendered, field))
            yield from islice(ChartValues(self._files, template.layers).guesses(amount, field), _MAX_GUESSES)
            if template.file.name != CHART:
                partials = sorted(template.file.parent.glob("_*"))  # such as _helpers.tpl
                yield from islice(literal_lines([template.file, *partials], field, amount), _MAX_GUESSES)

        return list(dict.fromkeys(source_maps.find_places(find_similar, rendered, path[1:])))

    def _find_value(self, template: _Template, text: bytes, field: FieldPath) -> FieldInFile | None:
        """Return the value that sets a field, or else the nearest one above it."""
        expression = None
        depth = 0
        if section := self._section_of(template, text):
            line, _, depth = _follow_field(section, text, field)
            if depth:
                expression = _expression_at(section, line)

        return ChartValues(self._files, template.layers).setting(
            expression, source_maps.decode_object(text), field, depth
        )

    def _section_of(self, template: _Template, text: bytes) -> source_maps.Section | None:
        if template.file.name == CHART:
            return None
        return self._find_section(template.file, source_maps.kind_of(text), source_maps.name_of(text))


def _follow_field(section: source_maps.Section, text: bytes, field: FieldPath) -> _Position:
    """Follow a field of a rendered object through its template, by indentation, while only one line can be meant."""
    position = _Position(section.start, column=1, depth=0)
    if not field:
        return position

    keys = list(_keys_in(section))
    for depth, step in enumerate(field, 1):
        if isinstance(step, int):  # an index has no line, but selects among the matches of the next step
            continue
        matches = [key for key in keys if key.name == step and key.indent == keys[0].indent]
        key = _choose_key(matches, text, field[:depth])
        if key is None:
            break
        position = _Position(key.line, key.indent + 1, depth)
        keys = _keys_below(key, keys)
    return position


def _keys_in(section: source_maps.Section) -> Iterator[_Key]:
    for number, line in enumerate(section.text.split(b"\n"), section.line):
        if match := _KEY.match(line):
            yield _Key(number, indent=len(match[1]), name=match[2].decode())


def _keys_below(parent: _Key, keys: list[_Key]) -> list[_Key]:
    following = keys[keys.index(parent) + 1 :]
    return list(takewhile(lambda key: key.indent > parent.indent, following))


def _choose_key(matches: Sequence[_Key], text: bytes, field: FieldPath) -> _Key | None:
    """Return which of the keys with the right name and indentation creates a field; None if that is unclear."""
    index = field[-2] if len(field) > 1 else None
    if not isinstance(index, int):
        return matches[0] if len(matches) == 1 else None

    # In a list, keys and rendered items can be paired only if no loop or condition has changed their number.
    items = items_at(at(source_maps.decode_object(text), field[:-2]))
    with_key = [number for number, item in enumerate(items) if isinstance(item, dict) and field[-1] in item]
    if len(matches) != len(with_key) or index not in with_key:
        return None
    return matches[with_key.index(index)]


def _expression_at(section: source_maps.Section, line: int) -> str:
    """Return the text that creates the value of the key in a line; "" if that value is a literal."""
    lines = section.text.split(b"\n")
    index = line - section.line
    text = b"\n".join(_lines_of_entry(lines[index], lines[index + 1 :]))
    if b"{{" not in _CONTROL.sub(b"", text):
        return ""

    # After `{{ with .Values.resources }}`, the entry itself only refers to the dot.
    if index > 0 and b"with " in lines[index - 1]:
        text = lines[index - 1] + text
    return text.decode(errors="replace")


def _lines_of_entry(key_line: bytes, following: Iterable[bytes]) -> Iterator[bytes]:
    """Yield the line of a key, and the lines below it that hold its value."""
    yield key_line
    inline_value = key_line.partition(b":")[2].partition(b"#")[0]
    if inline_value.strip():
        return

    indent = len(key_line) - len(key_line.lstrip(b" -"))
    for line in following:
        key = _KEY.match(line)
        if key and len(key[1]) <= indent:
            return
        yield line
