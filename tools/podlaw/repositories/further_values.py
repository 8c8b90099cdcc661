"""Finds the values files and tools that a chart may be installed with, although no unit names them."""

import re
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any, Final

from podlaw.manifests.files.file_types import is_object
from podlaw.manifests.units.subjects import Source
from podlaw.repositories.inputs.files import Files, real
from podlaw.repositories.inputs.sources import walk
from podlaw.repositories.renderers.charts import CHART, dependencies
from podlaw.repositories.renderers.discovery import CHART_FOLDERS, MAX_GUESSED_BYTES, Discovery

_STANDARD_ENTRIES: Final = {*CHART_FOLDERS, CHART, "values.yaml", "values.schema.json"} - {"ci"}
"""The entries of a chart that hold no further values. ``ci`` does: tests install the chart with each file in it."""
_MANIFEST: Final = re.compile(rb"^apiVersion:", re.MULTILINE)
_VALUE_REFERENCE: Final = re.compile(rb"""\.Values[. "]+(\w[\w-]*)""")
_CHART_PATH: Final = re.compile(rb"""\bchart(?:Path)?["']?:[ \t]*["']?([\w./-]+)""")


def further_values(chart: Path, elsewhere: Iterable[Path], discovery: Discovery) -> Iterator[Path]:
    """Yield the files in a chart's folder, and those ``elsewhere`` outside of charts, that may be its values."""
    in_chart = walk(chart, {".yaml", ".yml", ".json"}, discovery.settings.excludes).files
    candidates = [file for file in in_chart if file.relative_to(chart).parts[0] not in _STANDARD_ENTRIES]
    candidates += [file for file in elsewhere if discovery.chart_around(file.parent) is None and _may_be_values(file)]

    defaults = _read_defaults(chart, discovery)
    for file in dict.fromkeys(map(real, candidates)):
        content = discovery.files.mapping(file)
        if is_object(content):
            continue
        is_called_values = file.is_relative_to(chart) and "values" in str(file.relative_to(chart))
        if is_called_values or _overrides(content, defaults):
            yield file


def _may_be_values(file: Path) -> bool:
    """Whether a file is worth decoding: it is not the hidden settings of a tool, bulk data or a manifest."""
    if file.name.startswith("."):
        return False
    data = Files.data(file)
    looks_like_data = file.suffix.lower() == ".json" or len(data) > MAX_GUESSED_BYTES
    if looks_like_data and "values" not in file.name:
        return False
    return not _MANIFEST.search(data)


def _read_defaults(chart: Path, discovery: Discovery) -> dict[str, Any]:
    """Return all values that a chart reads, at their top level; None for one without a default."""
    files = discovery.files
    templates = walk(chart, {".yaml", ".yml", ".tpl"}, discovery.settings.excludes).files
    names = {name.decode() for file in templates for name in _VALUE_REFERENCE.findall(files.data(file))}

    # Subcharts get the values under their names, and those under `global`.
    names.update(str(entry.get("alias") or entry.get("name")) for entry in dependencies(chart, files))
    names.update(str(files.mapping(file).get("name")) for file in chart.glob(f"charts/*/{CHART}"))
    return dict.fromkeys((*names, "global")) | files.mapping(chart / "values.yaml")


def _overrides(values: dict[str, Any], defaults: dict[str, Any]) -> bool:
    """Whether data sets a value of a chart. A list for a mapping, or the reverse, is meant for something else."""
    pairs = ({type(values[key]), type(defaults[key])} for key in values.keys() & defaults.keys())
    return any(types != {list, dict} for types in pairs)


def installers(chart: Path, sources: Iterable[Source]) -> Iterator[str]:
    """Yield the files that name a chart by its path, as those of Helmfile and Skaffold do."""
    for source in sources:
        paths = (Path(source.label).parent / name.decode() for name in _CHART_PATH.findall(source.data))
        if real(chart) in map(real, paths):
            yield source.label
