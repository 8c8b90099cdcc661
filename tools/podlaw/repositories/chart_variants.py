"""For ``--fix``, renders each chart that it edits with the values files that no unit names.

An edit of ``charts/web/values.yaml`` also reaches whoever installs the chart with ``prod.yaml``. The additional unit
``charts/web with prod.yaml`` shows what the edit does to them.

A ``chart`` here is a :class:`RenderJob`: a folder with the settings of its unit. The *draft* holds the unsaved edits,
and keeps a ``draft_job`` for each chart, which records the files that the chart reads.
"""

import re
from collections.abc import Iterable, Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any, Final

from podlaw.manifests.files.file_types import is_object
from podlaw.manifests.units.subjects import Source
from podlaw.repositories.deployers.gitops import is_deployer
from podlaw.repositories.dividing.planning import UnitPlan
from podlaw.repositories.dividing.shared_constraints import SharedConstraints, give_outer_constraints
from podlaw.repositories.dividing.units import Rendered, UnitReader, Units
from podlaw.repositories.inputs.drafts import Draft, JobKey
from podlaw.repositories.inputs.files import Files, real
from podlaw.repositories.inputs.sources import file_source, walk
from podlaw.repositories.renderers.charts import CHART, dependencies
from podlaw.repositories.renderers.discovery import CHART_FOLDERS, MAX_GUESSED_BYTES, Discovery, InputLayout
from podlaw.repositories.renderers.rendering import RenderJob

_STANDARD_ENTRIES: Final = {*CHART_FOLDERS, CHART, "values.yaml", "values.schema.json"} - {"ci"}
"""The entries of a chart that hold no further values. ``ci`` does: tests install the chart with each file in it."""
_MANIFEST: Final = re.compile(rb"^apiVersion:", re.MULTILINE)
_VALUE_REFERENCE: Final = re.compile(rb"""\.Values[. "]+(\w[\w-]*)""")
_CHART_PATH: Final = re.compile(rb"""\bchart(?:Path)?["']?:[ \t]*["']?([\w./-]+)""")


def add_chart_variants(units: Units, reader: UnitReader, common: SharedConstraints) -> Units:
    """If ``--fix`` edits charts, account for the other ways in which they are installed."""
    draft = reader.settings.draft
    if draft is None or not draft.watched:
        return units
    edited = {JobKey(job.unit_name, job.file) for job in draft.readers_of(draft.watched)}
    charts = {chart.folder: chart for chart in units.jobs if _key_in_draft(chart) in edited}.values()  # one per folder
    _register_installers(draft, charts, units, reader.planner.layout)
    return units.with_results(_render_variants(charts, units, reader, common))


def _key_in_draft(chart: RenderJob) -> JobKey:
    return JobKey(unit_name=chart.settings.name, file=chart.folder / CHART)


def _render_variants(
    charts: Iterable[RenderJob], units: Units, reader: UnitReader, common: SharedConstraints
) -> Iterator[Rendered]:
    """Yield a unit for each chart and unused values file, under the same constraints as the unit of the chart."""
    planner = reader.planner
    used_values = {real(name) for plan in units.plans for name in plan.settings.all_values}
    for chart in charts:
        original = next(unit for unit in units.all if unit.name == chart.settings.name)
        possible_values = set(_find_further_values(chart.folder, planner.layout.files, planner.discovery))
        for values_file in sorted(possible_values - used_values):
            plan = _plan_variant(chart, values_file, planner.files)
            (variant,) = reader.render([plan])
            variant.unit.foreign_paths = original.foreign_paths
            common.apply_to(variant.unit)
            give_outer_constraints(original, variant.unit)
            yield variant


def _plan_variant(chart: RenderJob, values_file: Path, files: Files) -> UnitPlan:
    label = files.label(values_file)
    settings = replace(chart.settings, name=f"{files.label(chart.folder)} with {label}", values=(label,))
    return UnitPlan(settings, [chart._replace(settings=settings, kustomizations=())], plain=[])


def _register_installers(draft: Draft, charts: Iterable[RenderJob], units: Units, layout: InputLayout) -> None:
    """Add a job to the draft for each file that installs one of the charts, such as a ``helmfile.yaml``.

    podlaw cannot render these, but an edit of the chart reaches them. The files of Argo CD and Flux are left out.
    """
    deployer_files = {subject.file for unit in units.all for subject in unit.state.objects if is_deployer(subject)}
    sources = [*layout.unlisted, *layout.plain_sources, *map(file_source, layout.templates)]
    candidates = [source for source in sources if source.label not in deployer_files]

    for chart in charts:
        draft_job = draft.jobs[_key_in_draft(chart)]
        for installer_file in _find_installers(chart.folder, candidates):
            installer_job = replace(draft_job, unit_name=installer_file, is_rendered=False)
            draft.jobs[JobKey(installer_file, draft_job.file)] = installer_job


def _find_further_values(chart: Path, elsewhere: Iterable[Path], discovery: Discovery) -> Iterator[Path]:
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


def _find_installers(chart: Path, sources: Iterable[Source]) -> Iterator[str]:
    """Yield the files that name a chart by its path, as those of Helmfile and Skaffold do."""
    for source in sources:
        paths = (Path(source.label).parent / name.decode() for name in _CHART_PATH.findall(source.data))
        if real(chart) in map(real, paths):
            yield source.label
