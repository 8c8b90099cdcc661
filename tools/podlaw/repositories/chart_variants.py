"""For ``--fix``, renders each chart that it edits with the values files that no unit names.

An edit of ``charts/web/values.yaml`` also reaches whoever installs the chart with ``prod.yaml``. The additional unit
``charts/web with prod.yaml`` shows what the edit does to them.

A ``chart`` here is a :class:`RenderJob`: a folder with the settings of its unit. The *draft* holds the unsaved edits,
and keeps a ``draft_job`` for each chart, which records the files that the chart reads.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from pathlib import Path

from podlaw.manifests.units.contents import Documents
from podlaw.repositories.deployers.gitops import is_deployer
from podlaw.repositories.dividing.planning import UnitPlan
from podlaw.repositories.dividing.shared_constraints import SharedConstraints, give_outer_constraints
from podlaw.repositories.dividing.units import Rendered, UnitReader, Units
from podlaw.repositories.further_values import further_values, installers
from podlaw.repositories.inputs.drafts import Draft, JobKey
from podlaw.repositories.inputs.files import Files, real
from podlaw.repositories.inputs.sources import file_source
from podlaw.repositories.renderers.charts import CHART
from podlaw.repositories.renderers.discovery import InputLayout
from podlaw.repositories.renderers.rendering import RenderJob


def find_edited_charts(draft: Draft, units: Units) -> list[RenderJob]:
    """Return the charts that read a file which is being edited, one for each folder."""
    edited = {JobKey(job.unit_name, job.file) for job in draft.readers_of(draft.watched)}
    by_folder = {chart.folder: chart for chart in units.jobs if _key_in_draft(chart) in edited}
    return list(by_folder.values())


def _key_in_draft(chart: RenderJob) -> JobKey:
    return JobKey(unit_name=chart.settings.name, file=chart.folder / CHART)


def render_chart_variants(
    charts: Iterable[RenderJob], units: Units, reader: UnitReader, common: SharedConstraints
) -> list[Rendered]:
    """Return a unit for each chart and unused values file, under the same constraints as the unit of the chart."""
    planner = reader.planner
    used_values = {real(name) for plan in units.plans for name in plan.settings.all_values}
    variants = []
    for chart in charts:
        original = next(unit for unit in units.all if unit.name == chart.settings.name)
        possible_values = set(further_values(chart.folder, planner.layout.files, planner.discovery))
        for values_file in sorted(possible_values - used_values):
            plan = _plan_variant(chart, values_file, planner.files)
            (variant,) = reader.render([plan])
            variant.unit.foreign_paths = original.foreign_paths
            common.apply_to(variant.unit)
            give_outer_constraints(original, variant.unit)
            variants.append(variant)
    return variants


def _plan_variant(chart: RenderJob, values_file: Path, files: Files) -> UnitPlan:
    label = files.label(values_file)
    settings = replace(chart.settings, name=f"{files.label(chart.folder)} with {label}", values=(label,))
    return UnitPlan(settings, [chart._replace(settings=settings, kustomizations=())], plain=[])


def register_installers(
    draft: Draft, charts: Iterable[RenderJob], units: Sequence[Documents], layout: InputLayout
) -> None:
    """Add a job to the draft for each file that installs one of the charts, such as a ``helmfile.yaml``.

    podlaw cannot render these, but an edit of the chart reaches them. The files of Argo CD and Flux are left out.
    """
    deployer_files = {subject.file for unit in units for subject in unit.state.objects if is_deployer(subject)}
    sources = [*layout.unlisted, *layout.plain_sources, *map(file_source, layout.templates)]
    candidates = [source for source in sources if source.label not in deployer_files]

    for chart in charts:
        draft_job = draft.jobs[_key_in_draft(chart)]
        for installer_file in installers(chart.folder, candidates):
            installer_job = replace(draft_job, unit_name=installer_file, is_rendered=False)
            draft.jobs[JobKey(installer_file, draft_job.file)] = installer_job
