"""Reads each unit into documents of its own, and gives it the limits that are meant for all."""

from collections import defaultdict
from collections.abc import Callable, Container, Iterable, Iterator, Sequence
from contextlib import closing
from dataclasses import replace
from itertools import chain
from pathlib import Path
from typing import Final, NamedTuple

from podlaw.manifests.documents import Documents, Reader
from podlaw.manifests.json_path import text_at
from podlaw.manifests.notices import NOT_RENDERED, UNUSED_LIMITS, Notice
from podlaw.manifests.read_error import ReadError
from podlaw.manifests.state import EVERYWHERE
from podlaw.manifests.subjects import LIMIT_RANGE, LIMITING, Source, Subject
from podlaw.progress import logged
from podlaw.repositories.changes import Changes
from podlaw.repositories.charts import CHART
from podlaw.repositories.discovery import MARKERS, Discovery, Layout
from podlaw.repositories.environments import environments
from podlaw.repositories.files import Files, real
from podlaw.repositories.gitops import Content, is_deployer
from podlaw.repositories.patches import full_path, patch_files
from podlaw.repositories.programs import RenderError
from podlaw.repositories.rendering import Job, Renderer
from podlaw.repositories.settings import Settings, UnitSettings
from podlaw.repositories.settings_error import SettingsError
from podlaw.repositories.shared_limits import Shared, mark_outside_limits
from podlaw.repositories.sources import file_source, sources
from podlaw.repositories.totals import emptiness, total

PLAIN: Final = "plain files"
"""The unit of the files that belong to no other."""
_DEFINITION: Final = "CustomResourceDefinition"
"""Objects of this kind are most of the text in many renderings, and no answer depends on them."""


class _Unit(NamedTuple):
    settings: UnitSettings
    jobs: list[Job]
    plain: list[Source]


class Assembly:
    """Reads the named files and folders."""

    def __init__(
        self, names: Sequence[str], namespace: str, settings: Settings, reader: Callable[[str], Reader]
    ) -> None:
        """Take the names, the default namespace, the settings, and a function that makes a namespace's reader."""
        self._names = names
        self._namespace = namespace
        self._settings = settings
        self._reader = reader
        self._files = Files(is_relative=not (names and Path(names[0]).is_absolute()))
        self._discovery = Discovery(settings, self._files)
        self._renderer = Renderer(self._discovery, names)
        self._changes = Changes(settings, names)
        self._renderings: list[Content] = []
        self._unrendered = Documents()

    def documents(self) -> Documents:
        """Return the documents of the only unit, or the sum of all."""
        declared = [(unit, self._discovery.layout(unit.paths)) for unit in self._declared()]
        taken = [real(name) for unit, _ in declared for name in (*unit.paths, *unit.values)]
        layout = self._discovery.layout(self._names, taken)
        configured = list(sources(self._settings.limit_ranges))
        rest, *folders = self._plain_units(layout, configured)
        common = self._common(layout, rest, configured)
        units = [self._unit(unit, own) for unit, own in declared]
        units += chain.from_iterable(map(self._discovered, layout.rendered))
        unlisted = self._note_unlisted(chain(layout.unlisted, *(own.unlisted for _, own in declared)), rest)
        self._note_values(layout, rest)
        units = list(filter(self._is_affected, units))
        parts = [rest, *folders, *self._rendered(units)]
        for part in parts:
            common.give(part)
            _count_unused(part)
        names = {unit.name for unit, _ in declared}
        mark_outside_limits(
            [rest, *(part for part in parts[1:] if part.unit not in names)], [*unlisted, self._unrendered]
        )
        if any(is_deployer(subject) for part in parts for subject in part.state.objects):
            from podlaw.repositories.deployed import Deployed

            plain = _Unit(UnitSettings(PLAIN, namespace=self._namespace), [], [source for _, source in layout.plain])
            Deployed(parts, chain(self._renderings, _plain_contents(parts, plain, units))).follow()
        for part in (rest, *folders):
            self._changes.narrow(part)
        if len(parts) == 1:
            rest.unit = ""
        documents = total(parts) if rest.unit else rest
        documents.emptiness = emptiness(documents, [source for _, source in layout.plain])
        return documents

    def _declared(self) -> Iterator[UnitSettings]:
        """Yield the units of the settings that have a path among or below the names."""
        named = {path.parent if path.name in MARKERS else path for path in map(real, self._names)}
        for unit in self._settings.units:
            if any(not named.isdisjoint((path, *path.parents)) for path in map(real, (*unit.paths, *unit.values))):
                yield unit

    def _discovered(self, folder: Path) -> Iterator[_Unit]:
        """Yield the unit of a folder; two if it is both a kustomization and a chart."""
        unit = self._unit(UnitSettings(self._files.label(folder)), Layout([folder]))
        yield unit
        (job,) = unit.jobs
        if job.parts and (folder / CHART).is_file() and folder not in job.parts[0].charts:
            yield _Unit(replace(unit.settings, name=self._files.label(folder / CHART)), [job._replace(parts=())], [])

    def _unit(self, settings: UnitSettings, layout: Layout) -> _Unit:
        settings = replace(settings, namespace=settings.namespace or self._namespace)
        jobs = [Job(folder, settings, self._discovery.kustomizations.closure([folder])) for folder in layout.rendered]
        if settings.values and all(job.parts for job in jobs) and self._settings.render:
            raise SettingsError(f"{self._settings.file}: unit {settings.name!r} has values, but no chart")
        return _Unit(settings, jobs, [source for _, source in layout.plain])

    def _is_affected(self, unit: _Unit) -> bool:
        rendered = (path for job in unit.jobs for path in self._renderer.inputs(job))
        return self._changes.touch(chain(rendered, (real(source.label) for source in unit.plain)))

    def _read(self, given: Sequence[Source], unit: str = "", namespace: str = "") -> Documents:
        reader = self._reader(namespace or self._namespace)
        patches = set(patch_files(source for source in given if not source.origin))
        for source in given if unit != PLAIN else logged(given, len(given), "read"):
            if patches and not source.origin and full_path(Path(source.label)) in patches:
                reader.documents.skipped["Kustomize patch"] += 1
            elif source.origin and _is_definition(source):
                reader.documents.skipped[_DEFINITION] += 1
            else:
                reader.source(source)
        reader.documents.unit, reader.documents.ignored = unit, self._settings.ignored
        return reader.documents

    def _plain_units(self, layout: Layout, configured: Sequence[Source]) -> list[Documents]:
        """Return the plain files that stay together, then each separate folder, with the limits of those above."""
        given = [source for _, source in layout.plain]
        known = {real(source.label) for source in given} if configured else set()
        given += [source._replace(is_discovered=False) for source in configured if real(source.label) not in known]
        pooled = self._read(given, PLAIN)
        names = environments(pooled)
        if not names:
            return [pooled]
        grouped: dict[str, list[Source]] = defaultdict(list, {PLAIN: []})
        above: dict[str, dict[str, None]] = defaultdict(dict)
        for source in chain(given, _linked(layout, names)):
            folders = Path(source.label).parents if source.is_discovered else ()
            own, *outer = *(names[folder] for folder in folders if folder in names), PLAIN
            grouped[own].append(source)
            above[own] |= dict.fromkeys(outer)
        units = {name: self._read(group, name) for name, group in logged(grouped.items(), len(grouped), "read")}
        shared = {name: Shared(unit, unit.state.objects, unit.errors, unit.gaps) for name, unit in units.items()}
        for name, unit in units.items():
            for other in filter(shared.__contains__, above[name]):
                shared[other].give(unit)
        return list(units.values())

    def _common(self, layout: Layout, rest: Documents, configured: Sequence[Source]) -> Shared:
        """Return what applies to all units: the settings, named files, and named folders that only hold limits."""
        working = {s.source.label for s in rest.subjects if s.source and s.kind not in LIMITING}
        mixed = {name for name, source in layout.plain if source.label in working}
        units = (*layout.rendered, *(real(path) for unit in self._settings.units for path in unit.paths))
        around_units = {folder for path in units for folder in (path, *path.parents)}
        mixed |= {name for name in self._names if real(name) in around_units}
        labels = {source.label for name, source in layout.plain if not source.is_discovered or name not in mixed}
        objects = [subject for subject in rest.state.objects if subject.source and subject.source.label in labels]
        errors = [error for error in rest.errors if ReadError.of(error).file in labels]
        settings = self._read(configured)
        objects += [subject for subject in settings.state.objects if subject.kind != LIMIT_RANGE]
        everywhere = self._read(configured, "", EVERYWHERE)
        objects += chain.from_iterable(everywhere.limit_ranges.values())
        gaps = [gap for gap in rest.gaps if gap.file in labels] + everywhere.gaps
        return Shared(rest, objects, errors + settings.errors, gaps)

    def _rendered(self, units: Sequence[_Unit]) -> Iterator[Documents]:
        with closing(self._renderer.render([job for unit in units for job in unit.jobs])) as results:
            for unit in units:
                own = [(job, next(results)) for job in unit.jobs]
                objects = [source for _, result in own if isinstance(result, list) for source in result]
                documents = self._read([*unit.plain, *objects], unit.settings.name, unit.settings.namespace)
                for job, result in own:
                    if isinstance(result, RenderError):
                        self._note_failure(job, result, documents)
                        continue
                    rendered = set(result)
                    subjects = [subject for subject in documents.subjects if subject.source in rendered]
                    self._renderings.append(Content(job.folder, subjects, documents, unit.settings))
                    if not result:
                        documents.emptiness = f"the rendering of {self._files.label(job.folder)} is empty"
                yield documents

    def _note_failure(self, job: Job, error: RenderError, documents: Documents) -> None:
        """Note that a folder is not checked. If a broken manifest is the cause, that is an error."""
        title = f"{'Kustomization' if job.parts else 'Chart'} {self._files.label(job.folder)}"
        documents.unchecked.append(Notice(title, str(error), self._files.label(job.file), name=NOT_RENDERED))
        documents.state.add_gap(LIMIT_RANGE, f"{title} is not rendered, and may contain limits")
        files = [file for part in job.parts for file in part.resources] if error.detail else []
        broken = (file for file in files if self._files.data(file) and not self._files.documents(file))
        unread = [file_source(Path(self._files.label(file)))._replace(is_discovered=True) for file in broken]
        unread += [file_source(Path(self._files.label(part.file))) for part in job.parts if not part.fields]
        documents.errors += self._read(unread).errors
        if all(job.unit.name != declared.name for declared in self._settings.units):
            self._unrendered.subjects += self._written_limits(job)

    def _written_limits(self, job: Job) -> Iterator[Subject]:
        """Yield the limits in the files of a kustomization, each in the namespace that it probably gets."""
        namespaces: dict[Path, str] = {}
        for part in job.parts:
            namespace = namespaces.get(part.file.parent) or text_at(part.fields, "namespace")
            namespaces |= dict.fromkeys(part.includes, namespace)
            for data in map(self._files.data, part.resources):
                if any(kind.encode() in data for kind in LIMITING):
                    limits = (
                        subject for subject in self._read([Source("", data)]).subjects if subject.kind in LIMITING
                    )
                    yield from (replace(limit, namespace=namespace or limit.namespace) for limit in limits)

    def _note_unlisted(self, unlisted: Iterable[Source], rest: Documents) -> list[Documents]:
        """Note and return the files that no kustomization uses: they may be patches, or may be applied by hand."""
        configured = set(map(real, self._settings.limit_ranges))
        contents = []
        for source in unlisted:
            reader = self._reader(self._namespace)
            reader.source(source)
            content = reader.documents
            rest.errors += content.errors
            if (content.subjects or content.unchecked) and real(source.label) not in configured:
                reason = "no kustomization deploys it: name it with -f, or exclude it"
                limits = [subject for subject in content.subjects if subject.kind in LIMITING]
                advice = "no kustomization deploys it, so it limits nothing: add it to one, or name it with -f"
                notices = [Notice(limit.title, advice, limit.file, limit.line, name=UNUSED_LIMITS) for limit in limits]
                if len(limits) < len(content.subjects) + len(content.unchecked):
                    notices.append(Notice("Manifest", reason, source.label))
                rest.unchecked += notices
                contents.append(content)
            else:
                rest.skipped.update(content.skipped)
        return contents

    def _note_values(self, layout: Layout, rest: Documents) -> None:
        for label in map(self._files.label, layout.values):
            rest.unchecked.append(Notice("Values file", "name it for a unit in podlaw.yaml", label))


def _plain_contents(parts: Sequence[Documents], plain: _Unit, units: Sequence[_Unit]) -> Iterator[Content]:
    """Yield what each plain file has given to its unit."""
    settings = {unit.settings.name: unit.settings for unit in units}
    empty = {source.label for unit in (plain, *units) for source in unit.plain}
    for part in parts:
        by_file: dict[str, list[Subject]] = defaultdict(list)
        for subject in part.subjects:
            if subject.source and not subject.source.origin:
                by_file[subject.source.label].append(subject)
        empty.difference_update(by_file)
        own = replace(settings.get(part.unit, plain.settings), values=())
        yield from (Content(real(label), subjects, part, own) for label, subjects in by_file.items())
    yield from (Content(real(label), [], parts[0], plain.settings) for label in empty)


def _linked(layout: Layout, separate: Container[Path]) -> Iterator[Source]:
    """Yield the plain files that a separate folder takes from elsewhere through a link, under their names there."""
    below: dict[Path, list[Source]] = defaultdict(list)
    for _, source in layout.plain if layout.links else ():
        for above in real(source.label).parents:
            below[above].append(source)
    for link in layout.links:
        target, own = real(link), next((real(above) for above in link.parents if above in separate), None)
        if own and not own.is_relative_to(target) and not target.is_relative_to(own):
            for source in below[target]:
                yield source._replace(label=str(link / real(source.label).relative_to(target)), is_discovered=True)


def _is_definition(source: Source) -> bool:
    from podlaw.repositories.source_maps import kind_of

    return kind_of(source.data) == _DEFINITION


def _count_unused(documents: Documents) -> None:
    """Count the Namespaces and classes that no object refers to as skipped."""
    state = documents.state
    used = {key for subject in documents.subjects for key in state.references(subject)}
    own = {(subject.kind, subject.name) for subject in state.objects}
    documents.skipped.update(key[0] for key in state.surroundings if key in own and key not in used)
