"""Notes the gaps that are files or folders: templates, what does not render, and patches that were skipped."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import cached_property, partial
from pathlib import Path
from typing import TYPE_CHECKING

from podlaw.manifests.documents import KUSTOMIZATIONS
from podlaw.manifests.problems.notices import GAP, UNAPPLIED_PATCH, Notice
from podlaw.manifests.units.contents import Documents
from podlaw.repositories.dividing.gaps import note_gap, withdraw_admission
from podlaw.repositories.dividing.units import UnitReader, Units
from podlaw.repositories.dividing.unread_objects import Unread, role_of, scan_chart, scan_kustomizations, scan_template
from podlaw.repositories.inputs.files import Files, real
from podlaw.repositories.inputs.settings import Settings
from podlaw.repositories.renderers.charts import with_local_dependencies
from podlaw.repositories.renderers.kustomizations import Kustomization
from podlaw.repositories.renderers.rendering import RenderJob

if TYPE_CHECKING:
    from podlaw.repositories.delivery.deployer_gaps import DeployerGaps


class FileGaps:
    """The gaps among the files and folders of some units."""

    def __init__(self, units: Units, reader: UnitReader) -> None:
        self._units = units
        self._planner = reader.planner
        self._reader = reader
        self._settings = reader.settings

    @cached_property
    def _deployer_gaps(self) -> DeployerGaps:
        from podlaw.repositories.delivery.deployed import Deployed
        from podlaw.repositories.delivery.deployer_gaps import DeployerGaps

        return DeployerGaps(Deployed(self._units, self._reader))

    def note_all(self) -> None:
        """Give each notice about such a gap what it holds."""
        units = self._units
        for unit in units.all:
            for notice in [notice for notice in unit.unchecked if notice.name == GAP]:
                place = partial(self._place, namespace=self._planner.namespace, notice=notice)
                note_template(unit, notice, self._settings, place)

        # A chart that renders with one of its values files only needs that file.
        working_charts = {unit.tried_chart for unit in units.rendered if unit.subjects}
        for result in units.results:
            if result.plan.name not in working_charts:
                for job, notice in result.unread_jobs:
                    self._note_job(job, result.unit, notice)

        if not self._settings.render:
            self._note_skipped_patches(units)

    def _note_job(self, job: RenderJob, unit: Documents, notice: Notice) -> None:
        excludable: Path | str = ""
        if job.kustomizations:
            found = list(scan_kustomizations(job.kustomizations, self._reader))
            withdraw_admission(unit, unit.subjects, f"{notice.title} is not rendered as a whole")
        else:
            charts = with_local_dependencies(job.folder, self._planner.files)
            found = [item for chart in charts for item in scan_chart(chart, job.settings.namespace, self._reader)]
            if job.settings.tried_chart:
                excludable = job.settings.values[0]
            elif not job.settings.release and unit.name not in self._planner.declared_names:
                excludable = job.folder
        anchor = job.kustomizations[0].file if job.kustomizations else job.file
        unread = self._place(found, anchor, job.settings.namespace, notice)
        note_gap(unit, notice, unread, self._settings, file=anchor, excludable=excludable, clusters=unit.clusters)

    def _place(self, found: Iterable[Unread], anchor: Path, namespace: str, notice: Notice) -> list[Unread]:
        """Return objects in each namespace that they can be in, and withdraw the admission of what they deploy."""
        if self._settings.has_context_namespace and namespace == self._planner.namespace:
            namespace = ""  # kubectl cannot apply a gap, so its context says nothing
        return self._deployer_gaps.place(found, anchor, namespace, notice.title)

    def _note_skipped_patches(self, units: Units) -> None:
        """Make a gap of each kustomization that would change an object, which was read from its file instead."""
        folders = sorted(file.parent for file in self._planner.layout.files if file.name in KUSTOMIZATIONS)
        for folder in folders:
            kustomizations = self._planner.discovery.kustomizations.closure([folder])
            unread = list(self._withdraw_patched(kustomizations, units)) if kustomizations else []
            if unread:
                label = self._planner.files.label
                text = "--no-render skips its patches: leave out that option"
                notice = Notice(
                    f"Kustomization {label(folder)}", text, label(kustomizations[0].file), name=UNAPPLIED_PATCH
                )
                units.plain_unit.unchecked.append(notice)
                note_gap(units.plain_unit, notice, unread, self._settings)

    def _withdraw_patched(self, kustomizations: Sequence[Kustomization], units: Units) -> Iterator[Unread]:
        from podlaw.repositories.delivery.patched_children import may_be_changed_by

        first = kustomizations[0]
        files = {file for kustomization in kustomizations for file in kustomization.resources}
        scanned = list(scan_kustomizations(kustomizations, self._reader))
        for unit in units.all:
            changed = [item for item in unit.subjects if real(item.file) in files and may_be_changed_by(first, item)]
            withdraw_admission(
                unit, changed, f"--no-render skips the patches in {self._planner.files.label(first.file)}"
            )
            changed_files = {(real(item.file), role_of(item)) for item in changed}
            yield from (item for item in scanned if (item.file, item.role) in changed_files)


def note_template(
    unit: Documents, notice: Notice, settings: Settings, place: Callable[[Iterable[Unread], Path], list[Unread]]
) -> None:
    """Give the notice about a template what it holds. ``place`` says where deployers can put the objects of a file."""
    # The reader has marked its constraints as missing, but without a look at its deployers.
    stale = {missing.reason for missing in unit.missing_constraints if missing.file == notice.file}
    unit.missing_constraints = [missing for missing in unit.missing_constraints if missing.reason not in stale]
    unit.state.missing_objects = {key: why for key, why in unit.state.missing_objects.items() if why not in stale}

    file = real(notice.file)
    unread = place(scan_template(file, Files.data(file)), file)
    note_gap(unit, notice, unread, settings, excludable=notice.file)
