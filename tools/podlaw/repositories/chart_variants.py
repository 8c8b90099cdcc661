"""For ``--fix``, renders each chart that it edits with the values files that no unit names.

An edit of ``charts/web/values.yaml`` also reaches whoever installs the chart with ``prod.yaml``. The additional unit
``charts/web with prod.yaml`` shows what the edit does to them.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from pathlib import Path

from podlaw.manifests.contents import Documents
from podlaw.repositories.charts import CHART
from podlaw.repositories.discovery import InputLayout
from podlaw.repositories.drafts import Draft
from podlaw.repositories.files import Files, real
from podlaw.repositories.further_values import further_values, installers
from podlaw.repositories.gitops import is_deployer
from podlaw.repositories.planning import Planner
from podlaw.repositories.rendering import RenderJob
from podlaw.repositories.shared_constraints import SharedConstraints, give_outer_constraints
from podlaw.repositories.sources import file_source
from podlaw.repositories.units import UnitPlan, UnitReader, Units


def render_chart_variants(
    units: Units, planner: Planner, reader: UnitReader, common: SharedConstraints
) -> list[Documents]:
    """Return a unit for each edited chart and values file, under the same constraints as the unit of the chart."""
    draft = reader.settings.draft
    if draft is None or not draft.watched:
        return []
    edited = {(job.unit, job.file) for job in draft.readers_of(draft.watched)}
    charts = {job.folder: job for job in units.jobs if (job.unit.name, job.folder / CHART) in edited}
    _register_installers(draft, charts.values(), units.all, planner.layout)

    used_values = {real(name) for plan in units.plans for name in plan.settings.all_values}
    variants = []
    for folder, job in charts.items():
        original = next(unit for unit in units.all if unit.name == job.unit.name)
        possible_values = set(further_values(folder, planner.layout.files, planner.discovery))
        for values_file in sorted(possible_values - used_values):
            (variant,) = reader.render([_plan_variant(job, values_file, planner.files)])
            variant.foreign_paths = original.foreign_paths
            common.apply_to(variant)
            give_outer_constraints(original, variant)
            variants.append(variant)
    return variants


def _plan_variant(chart: RenderJob, values_file: Path, files: Files) -> UnitPlan:
    label = files.label(values_file)
    settings = replace(chart.unit, name=f"{files.label(chart.folder)} with {label}", values=(label,))
    return UnitPlan(settings, [RenderJob(chart.folder, settings, kustomizations=())], plain=[])


def _register_installers(
    draft: Draft, charts: Iterable[RenderJob], units: Sequence[Documents], layout: InputLayout
) -> None:
    """Tell a draft what tools such as Helmfile install from these charts, as jobs that are not rendered."""
    deployer_files = {subject.file for unit in units for subject in unit.state.objects if is_deployer(subject)}
    sources = [*layout.unlisted, *layout.plain_sources, *map(file_source, layout.templates)]
    candidates = [source for source in sources if source.label not in deployer_files]

    for chart in charts:
        job = draft.jobs[chart.unit.name, chart.folder / CHART]
        for label in installers(chart.folder, candidates):
            draft.jobs[label, job.file] = replace(job, unit=label, is_rendered=False)
