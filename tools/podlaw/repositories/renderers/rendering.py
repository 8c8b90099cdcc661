"""Renders charts and kustomizations, several at a time."""

import os
from collections.abc import Generator, Sequence
from functools import cache, cached_property, partial
from pathlib import Path
from threading import Event
from typing import Final, NamedTuple

from podlaw.engine.values.grouping import grouped
from podlaw.manifests.objects.delivery import Delivery
from podlaw.manifests.units.subjects import Source
from podlaw.progress import logged
from podlaw.repositories.deployers.flux_overlays import FluxBuild
from podlaw.repositories.inputs.checkout import working_tree
from podlaw.repositories.inputs.files import real
from podlaw.repositories.inputs.programs import RenderError, Runner
from podlaw.repositories.inputs.settings import UnitSettings
from podlaw.repositories.inputs.sources import walk
from podlaw.repositories.renderers.capabilities import capabilities
from podlaw.repositories.renderers.charts import (
    CHART,
    is_subchart,
    render_chart,
    require_inside,
    with_local_dependencies,
)
from podlaw.repositories.renderers.discovery import Discovery
from podlaw.repositories.renderers.kustomizations import Kustomization, build
from podlaw.repositories.renderers.local_parts import LocalPart, find_local_part
from podlaw.termination import cleanup_on_termination, temporary_folder

_MAX_PROGRAMS: Final = 4


class RenderJob(NamedTuple):
    """A folder to render for a unit; a chart has no ``kustomizations``."""

    folder: Path
    settings: UnitSettings
    kustomizations: Sequence[Kustomization]
    delivery: Delivery = Delivery()
    flux: FluxBuild | None = None

    @property
    def path(self) -> Path:
        """What deployers lead to: its folder, or a path that stands for one way in which Flux builds that."""
        return self.flux.overlay.path_in(self.folder) if self.flux else self.folder

    @property
    def has_chart(self) -> bool:
        """Whether Helm renders it, or a part of it."""
        return not self.kustomizations or any(kustomization.charts for kustomization in self.kustomizations)

    @property
    def file(self) -> Path:
        """The file that defines the rendering."""
        if self.flux:
            return self.flux.file
        return self.kustomizations[0].file if self.kustomizations else self.folder / CHART


class Renderer:
    """Renders jobs. They may read the current folder, the named ones, and the Git repositories around them."""

    def __init__(self, discovery: Discovery, names: Sequence[str], roots: Sequence[Path] = ()) -> None:
        """``names`` are the paths that the user named. ``roots`` replace the folders that jobs may read."""
        self._settings = discovery.settings
        self._files = discovery.files
        self._scanner = discovery.kustomizations
        self._cancelled = Event()
        self._capabilities = cache(partial(capabilities, self._settings))

        named = [real(name) for name in names]
        readable = roots or [real("."), *named, real(self._settings.file.parent)]
        self._roots = [working_tree(path) or path for path in readable]
        self._named_and_parents = {above for path in named for above in (path, *path.parents)}

        if not self._settings.allow_remote:  # else Helm fetches the published chart
            # Let the charts of the repository stand in for missing dependencies.
            self._files.charts = lambda name: self._charts.get(name, ())

    @cached_property
    def _charts(self) -> dict[str, list[Path]]:
        """The charts of the repository by name, without the copies inside of other charts."""
        listings = (walk(root, {CHART}, self._settings.excludes) for root in set(self._roots))
        folders = sorted({file.parent for listing in listings for file in listing.files})
        charts = (folder for folder in folders if not is_subchart(folder))
        return grouped(charts, key=lambda folder: str(self._files.mapping(folder / CHART).get("name")))

    def inputs(self, job: RenderJob) -> list[Path]:
        """Return the files and folders that a job reads."""
        if job.kustomizations:
            return [job.file, *(path for kustomization in job.kustomizations for path in kustomization.paths)]
        return [*with_local_dependencies(job.folder, self._files), *map(real, job.settings.values)]

    def local_part(self, job: RenderJob) -> LocalPart:
        """Return what can be built of the kustomizations of a job."""
        return find_local_part(job.kustomizations, self._scanner, allow_remote=self._settings.allow_remote)

    def render(self, jobs: Sequence[RenderJob]) -> Generator[list[Source] | RenderError]:
        """Yield the objects of each job, or why there are none."""
        from concurrent.futures import ThreadPoolExecutor

        self._cancelled.clear()
        if any(job.has_chart for job in jobs):
            self._capabilities()  # the rules are loaded once, and not by each thread
        pool = ThreadPoolExecutor(min(os.cpu_count() or 1, _MAX_PROGRAMS))
        with cleanup_on_termination():
            try:
                yield from logged(pool.map(self._run_job, jobs), len(jobs), "rendered")
            finally:
                self._cancelled.set()
                pool.shutdown(cancel_futures=True)

    def _run_job(self, job: RenderJob) -> list[Source] | RenderError:
        roots = list(self._roots)
        if job.folder in self._named_and_parents:  # a named file of a chart stands for the whole chart
            roots.append(job.folder)

        with temporary_folder() as folder:
            runner = Runner(real(folder), self._settings.allow_remote, self._cancelled)
            try:
                if job.kustomizations:
                    return self._run_kustomize(job, runner, roots)
                return self._run_helm(job, runner, roots)
            except RenderError as error:
                return error

    def _run_kustomize(self, job: RenderJob, runner: Runner, roots: Sequence[Path]) -> list[Source]:
        from podlaw.repositories.renderers.kustomization_maps import KustomizationMap

        require_inside([chart for kustomization in job.kustomizations for chart in kustomization.charts], roots)
        if not runner.allow_remote and self._has_repository(job.folder):
            require_inside([real(kustomization.file) for kustomization in job.kustomizations], roots)
        first = job.kustomizations[0]
        if first.is_placeholder:
            return []
        # From a temporary folder, a path that leaves the repository would lead to other files than were scanned.
        if job.flux and not all(path.is_relative_to(job.flux.top) for path in (*first.paths, *first.includes)):
            raise RenderError("it reads files outside of the repository: pipe `flux build` to `-f -`")

        part = self.local_part(job)
        edits = dict(part.files)
        if job.flux:
            edits[first.file] = job.flux.extend(part.kustomizations[0].fields)
        try:
            output = build(part.kustomizations, runner, roots, self._capabilities, edits)
        except RenderError as error:
            if error.detail and part.left_out:  # a patch may be for an object that was left out
                raise part.left_out from None
            raise
        return list(KustomizationMap(self._files, job.kustomizations, job.flux).sources(output, runner.folder))

    def _run_helm(self, job: RenderJob, runner: Runner, roots: Sequence[Path]) -> list[Source]:
        from podlaw.repositories.renderers.chart_maps import ChartMap

        require_inside(self.inputs(job), roots)
        output = render_chart(job.folder, job.settings, self._capabilities(), self._files, runner)
        return list(ChartMap(self._files, job.settings).sources(output, job.folder))

    def _has_repository(self, folder: Path) -> bool:
        """Whether the repository of a folder is known. It is not for a named one outside Git and the current folder."""
        return (
            folder not in self._named_and_parents or folder.is_relative_to(self._roots[0]) or bool(working_tree(folder))
        )
