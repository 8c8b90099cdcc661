"""Renders a draft: what it changes is copied to a temporary folder, so the repository stays as it is."""

import os
import shutil
import tempfile
from collections.abc import Callable, Generator, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path

from podlaw.engine.syntax.facts import reached
from podlaw.manifests.editing.positions import FieldPath
from podlaw.manifests.units.subjects import FieldInFile, Source
from podlaw.repositories.inputs.drafts import Draft, DraftJob, JobKey, RenderingKey
from podlaw.repositories.inputs.files import Files, is_within, real
from podlaw.repositories.inputs.programs import RenderError
from podlaw.repositories.renderers.discovery import Discovery
from podlaw.repositories.renderers.rendering import Renderer, RenderJob

Result = list[Source] | RenderError


class DraftRenderer(Renderer):
    """Renders each job once for the changes that it reads, and keeps the results in the draft."""

    def __init__(self, discovery: Discovery, names: Sequence[str], draft: Draft) -> None:
        super().__init__(discovery, names)
        self._discovery = discovery
        self._names = names
        self._draft = draft

    def render(self, jobs: Sequence[RenderJob]) -> Generator[Result]:
        """Yield the objects of each job, or why there are none."""
        renderings = self._draft.renderings
        keys = [self._key_of(job) for job in jobs]

        in_place: dict[RenderingKey, RenderJob] = {}
        in_copies: dict[RenderingKey, RenderJob] = {}
        for key, job in zip(keys, jobs, strict=True):
            if key in renderings:
                continue
            if key.edits and self._draft.folder:  # without a folder, the edits are already saved
                in_copies[key] = job
            else:
                in_place[key] = job

        renderings.update(zip(in_place, super().render(list(in_place.values())), strict=True))
        if in_copies:
            renderings.update(zip(in_copies, self._render_copies(list(in_copies.values())), strict=True))
        for key, job in in_place.items():
            self._register(job, renderings[key])

        for key in keys:
            yield renderings[key]

    def _register(self, job: RenderJob, result: Result) -> None:
        """Tell the draft what a job reads, so that the users of an edited file can be found."""
        if job.flux:  # Flux's build replaces the kustomization of that name
            self._draft.jobs.pop(JobKey(job.settings.name, job.kustomizations[0].file), None)
        self._draft.jobs[JobKey(job.settings.name, job.file)] = DraftJob(
            unit_name=job.settings.name,
            file=job.file,
            values=job.settings.values,
            inputs=frozenset(with_link_targets(self.inputs(job))),
            is_rendered=not isinstance(result, RenderError) and self.local_part(job).is_complete,
            render=partial(self._render_alone, job),
        )

    def _render_alone(self, job: RenderJob, draft: Draft) -> Result:
        (result,) = DraftRenderer(self._discovery, self._names, draft).render([job])
        return result

    def _key_of(self, job: RenderJob) -> RenderingKey:
        edits = []
        if self._draft.files:
            inputs = with_link_targets(self.inputs(job))
            edits = [(file, data) for file, data in self._draft.files.items() if is_within(file, inputs)]
        return RenderingKey(job.file, (job.path, job.settings), frozenset(edits))

    def _render_copies(self, jobs: Sequence[RenderJob]) -> Iterator[Result]:
        copies = _Copies(self._files.is_relative, root=real(tempfile.mkdtemp(dir=self._draft.folder)))
        self._copy_inputs(jobs, copies)
        _copy_links(jobs, copies)

        discovery = Discovery(self._settings, copies)
        renderer = Renderer(discovery, names=(), roots=[copies.root])
        for result in renderer.render([_redirect_job(job, copies, discovery) for job in jobs]):
            if isinstance(result, RenderError):
                yield result
            else:
                yield [copies.trace_to_originals(source) for source in result]

    def _copy_inputs(self, jobs: Sequence[RenderJob], copies: _Copies) -> None:
        """Copy what jobs read, with the changes of the draft."""

        def copy_file(source: Path | str, target: Path | str) -> None:
            Path(target).write_bytes(self._draft.files.get(real(source)) or Path(source).read_bytes())

        for path in {real(path) for job in jobs for path in self.inputs(job)}:
            copy = copies.of(path)
            copy.parent.mkdir(parents=True, exist_ok=True)
            if path.is_dir():
                ignored = shutil.ignore_patterns(".git")
                shutil.copytree(path, copy, ignore=ignored, copy_function=copy_file, dirs_exist_ok=True)
            elif path.is_file():
                copy_file(path, copy)


@dataclass(slots=True)
class _Copies(Files):
    """Copies of files below a root: ``/repo/a.yaml`` is at ``ROOT/repo/a.yaml``, but keeps its original label."""

    root: Path = Path()

    def of(self, path: Path) -> Path:
        return self.root / path.relative_to(path.anchor)

    def original(self, path: Path) -> Path:
        if not path.is_relative_to(self.root):
            return path
        return path.anchor / path.relative_to(self.root)

    def label(self, path: Path) -> str:
        return Files.label(self, self.original(path))

    def trace_to_originals(self, source: Source) -> Source:
        """Return a rendered object whose fields lead to the original files."""
        return source._replace(
            written=source.written and partial(self._trace_field, source.written),
            guesses=source.guesses and partial(self._guess_places, source.guesses),
        )

    def _guess_places(self, guess: Callable[[FieldPath], list[FieldInFile]], path: FieldPath) -> list[FieldInFile]:
        return [written._replace(file=self.original(written.file)) for written in guess(path)]

    def _trace_field(self, trace: Callable[[FieldPath], FieldInFile | None], path: FieldPath) -> FieldInFile | None:
        written = trace(path)
        return written._replace(file=self.original(written.file)) if written else None


def _redirect_job(job: RenderJob, copies: _Copies, discovery: Discovery) -> RenderJob:
    """Return a job that reads the copies instead of the originals."""
    folder = copies.of(job.folder)
    if job.flux:
        flux = job.flux._replace(top=copies.of(job.flux.top))
        extended = discovery.kustomizations.as_flux_builds(folder, flux.components)
        return RenderJob(folder, job.settings, extended, flux=flux)
    values = tuple(str(copies.of(real(name))) for name in job.settings.values)
    kustomizations = discovery.kustomizations.closure([folder]) if job.kustomizations else ()
    return RenderJob(folder, replace(job.settings, values=values), kustomizations)


def _copy_links(jobs: Sequence[RenderJob], copies: _Copies) -> None:
    """Copy the links through which kustomizations may reach their files: those below them, and in the folders above."""
    folders = {kustomization.file.parent for job in jobs for kustomization in job.kustomizations}
    links = list(_links_below(folders))
    for parent in {parent for folder in folders for parent in folder.parents}:
        if os.access(parent, os.R_OK):
            links += filter(Path.is_symlink, parent.iterdir())

    for link in links:
        copy = copies.of(link)
        copy.parent.mkdir(parents=True, exist_ok=True)
        with suppress(FileExistsError):
            copy.symlink_to(copies.of(real(link)))


def with_link_targets(paths: Iterable[Path]) -> set[Path]:
    """Return the real paths, and those that the links below them lead to."""
    return reached(map(real, paths), lambda path: map(real, _links_below([path])))


def _links_below(folders: Iterable[Path]) -> Iterator[Path]:
    for folder in folders:
        for parent, subfolders, names in os.walk(folder):
            subfolders[:] = [name for name in subfolders if name != ".git"]
            entries = (Path(parent, name) for name in (*subfolders, *names))
            yield from filter(Path.is_symlink, entries)
