"""Notes the gaps that are files or folders: templates, what does not render, and patches that were skipped.

A *gap* is a file that was not read as it is deployed; see ``dividing.gaps``. If the text of ``limits.yaml.j2`` shows a
LimitRange, and an Application deploys its folder to ``shop``, the gap is noted with a constraint in that namespace.
"""

from collections.abc import Collection, Iterable, Sequence
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING

from podlaw.manifests.files.file_decoder import KUSTOMIZATIONS
from podlaw.manifests.problems.notices import GAP, UNAPPLIED_PATCH, Notice
from podlaw.manifests.units.contents import Documents
from podlaw.repositories.dividing.gaps import note_gap, withdraw_admission
from podlaw.repositories.dividing.units import UnitReader, Units
from podlaw.repositories.dividing.unread_objects import role_of, scan_chart, scan_kustomizations, scan_template
from podlaw.repositories.inputs.files import Files, real
from podlaw.repositories.inputs.settings import Settings
from podlaw.repositories.renderers.charts import with_local_dependencies
from podlaw.repositories.renderers.kustomizations import Kustomization
from podlaw.repositories.renderers.rendering import RenderJob

if TYPE_CHECKING:
    from podlaw.repositories.delivery.gap_reach import GapReach
    from podlaw.repositories.dividing.unread_objects import PossiblyChanged


class FileGaps:
    """The gaps among the files and folders of some units."""

    def __init__(self, units: Units, reader: UnitReader) -> None:
        self._units = units
        self._planner = reader.planner
        self._reader = reader
        self._settings = reader.settings

    @cached_property
    def _reach(self) -> GapReach:
        from podlaw.repositories.delivery.deployed import Deployed
        from podlaw.repositories.delivery.gap_reach import GapReach

        return GapReach(Deployed(self._units, self._reader))

    def note_all(self) -> None:
        """Note all three kinds of gaps in the units."""
        for unit in self._units.all:
            for notice in [notice for notice in unit.unchecked if notice.name == GAP]:
                file = real(notice.file)
                found = scan_template(file, Files.data(file))
                unread = self._assign_namespaces(found, file, self._planner.namespace, notice)
                note_template(unit, notice, unread, self._settings)

        # A chart that renders with one of its values files only needs that file.
        working_charts = {unit.tried_chart for unit in self._units.rendered if unit.subjects}
        for result in self._units.results:
            if result.plan.name not in working_charts:
                for job, notice in result.unread_jobs:
                    self._note_unrendered(job, result.unit, notice)

        if not self._settings.render:
            for folder in sorted(file.parent for file in self._planner.layout.files if file.name in KUSTOMIZATIONS):
                if build := self._planner.discovery.kustomizations.closure([folder]):
                    self._note_skipped_patches(build)

    def _note_unrendered(self, job: RenderJob, unit: Documents, notice: Notice) -> None:
        """Note the gap of a kustomization or chart that does not render as a whole."""
        excludable = None
        if job.kustomizations:
            file = job.kustomizations[0].file
            found = list(scan_kustomizations(job.kustomizations, self._reader))
            withdraw_admission(unit, unit.subjects, f"{notice.title} is not rendered as a whole")
        else:
            file = job.file
            charts = with_local_dependencies(job.folder, self._planner.files)
            found = [item for chart in charts for item in scan_chart(chart, job.settings.namespace, self._reader)]
            if job.settings.tried_chart:  # podlaw has only tried this values file, and nobody has asked for it
                excludable = Path(job.settings.values[0])
            elif not job.settings.release and unit.name not in self._planner.declared_names:
                excludable = job.folder
        unread = self._assign_namespaces(found, file, job.settings.namespace, notice)
        note_gap(unit, notice, unread, self._settings, file=file, excludable=excludable, clusters=unit.clusters)

    def _assign_namespaces(
        self, found: Iterable[PossiblyChanged], file: Path, default: str, notice: Notice
    ) -> list[PossiblyChanged]:
        """Return objects in each namespace that they can be in, and withdraw the admission of what they deploy."""
        if self._settings.has_context_namespace and default == self._planner.namespace:
            default = ""  # kubectl cannot apply a gap, so its context says nothing
        pairs = ((item, name) for item in found for name in self._reach.list_namespaces(item, file))
        reached = self._reach.follow_deployers([item._replace(namespace=name or default) for item, name in pairs])
        reached.withdraw_descendant_admissions(notice.title)
        return reached.objects

    def _note_skipped_patches(self, build: Sequence[Kustomization]) -> None:
        """Note a gap if the first kustomization of a build would change an object that was read from its file."""
        from podlaw.repositories.delivery.patched_children import may_be_changed_by

        overlay = build[0]
        label = self._planner.files.label(overlay.file)
        resources = {file for kustomization in build for file in kustomization.resources}
        scanned = list(scan_kustomizations(build, self._reader))
        unread: list[PossiblyChanged] = []
        for unit in self._units.all:
            included = (subject for subject in unit.subjects if real(subject.file) in resources)
            patched = [subject for subject in included if may_be_changed_by(overlay, subject)]
            withdraw_admission(unit, patched, f"--no-render skips the patches in {label}")
            files_and_roles = {(real(subject.file), role_of(subject)) for subject in patched}
            unread += (item for item in scanned if (item.file, item.role) in files_and_roles)

        if unread:
            title = f"Kustomization {self._planner.files.label(overlay.file.parent)}"
            notice = Notice(title, "--no-render skips its patches: leave out that option", label, name=UNAPPLIED_PATCH)
            self._units.plain_unit.unchecked.append(notice)
            note_gap(self._units.plain_unit, notice, unread, self._settings)


def note_template(unit: Documents, notice: Notice, unread: Collection[PossiblyChanged], settings: Settings) -> None:
    """Note the gap of a template, which holds the ``unread`` objects."""
    # The reader has marked its constraints as missing, but without a look at its deployers.
    stale = {missing.reason for missing in unit.missing_constraints if missing.file == notice.file}
    unit.missing_constraints = [missing for missing in unit.missing_constraints if missing.reason not in stale]
    unit.state.missing_objects = {key: why for key, why in unit.state.missing_objects.items() if why not in stale}
    note_gap(unit, notice, unread, settings, excludable=Path(notice.file))
