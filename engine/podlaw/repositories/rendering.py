"""Renders charts and kustomizations, several at a time."""

import os
from collections.abc import Generator, Sequence
from pathlib import Path
from threading import Event
from typing import Final, NamedTuple

from podlaw.manifests.subjects import Source
from podlaw.progress import logged
from podlaw.repositories.charts import CHART, require_inside, template, with_local_dependencies
from podlaw.repositories.checkout import working_tree
from podlaw.repositories.discovery import Discovery
from podlaw.repositories.files import real
from podlaw.repositories.kustomizations import Kustomization, build
from podlaw.repositories.programs import RenderError, Runner
from podlaw.repositories.settings import UnitSettings

_MAX_PROGRAMS: Final = 4


class Job(NamedTuple):
    """A folder to render for a unit; ``parts`` are its kustomizations, none for a chart."""

    folder: Path
    unit: UnitSettings
    parts: Sequence[Kustomization]

    @property
    def file(self) -> Path:
        """The file that defines the rendering."""
        return self.parts[0].file if self.parts else self.folder / CHART


class Renderer:
    """Renders jobs. They may read the current folder, the named ones, and the Git repositories around them."""

    def __init__(self, discovery: Discovery, names: Sequence[str]) -> None:
        """Take the discovery, for its settings and files, and the paths that the user named."""
        self._settings = discovery.settings
        self._files = discovery.files
        self._cancelled = Event()
        named = [real(name) for name in (".", *names, str(self._settings.file.parent))]
        self._roots = [working_tree(path) or path for path in named]
        self._around_named = {above for path in named[1:-1] for above in (path, *path.parents)}

    def inputs(self, job: Job) -> list[Path]:
        """Return the files and folders that a job reads."""
        if job.parts:
            return [path for part in job.parts for path in part.paths]
        return [*with_local_dependencies(job.folder, self._files), *map(real, job.unit.values)]

    def render(self, jobs: Sequence[Job]) -> Generator[list[Source] | RenderError, None, None]:
        """Yield the objects of each job, or why there are none."""
        from concurrent.futures import ThreadPoolExecutor

        pool = ThreadPoolExecutor(min(os.cpu_count() or 1, _MAX_PROGRAMS))
        try:
            yield from logged(pool.map(self._result, jobs), len(jobs), "rendered")
        finally:
            self._cancelled.set()
            pool.shutdown(cancel_futures=True)

    def _result(self, job: Job) -> list[Source] | RenderError:
        import tempfile

        from podlaw.repositories.source_maps import ChartMap, KustomizationMap

        with tempfile.TemporaryDirectory(prefix="podlaw-") as folder:
            runner = Runner(real(folder), self._settings.allow_remote, self._cancelled)
            roots = [*self._roots, *self._around_named.intersection([job.folder])]
            try:
                if job.parts:
                    require_inside([chart for part in job.parts for chart in part.charts], roots)
                    if not runner.allow_remote and self._has_repository(job.folder):
                        require_inside([real(part.file) for part in job.parts], roots)
                    output = build(job.parts, runner)
                    return list(KustomizationMap(self._files, job.parts).sources(output, runner.folder))
                require_inside(self.inputs(job), roots)
                output = template(job.folder, job.unit, self._settings.kubernetes, self._files, runner)
                return list(ChartMap(self._files, job.unit.values).sources(output, job.folder))
            except RenderError as error:
                return error

    def _has_repository(self, folder: Path) -> bool:
        """Whether its repository is known. Without Git, an overlay that is named from elsewhere has none."""
        return folder not in self._around_named or folder.is_relative_to(self._roots[0]) or bool(working_tree(folder))
