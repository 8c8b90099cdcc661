"""Makes a unit of each folder that Flux or Argo CD builds otherwise than podlaw has read it.

If a deployer patches ``apps/web``, the patched rendering replaces that kustomization or its plain files. If
another deployer takes the folder as it is, both remain, and the new unit gets a name like ``apps/web via shop``.
A base that is deployed directly becomes a unit too, although an overlay includes it. Patches that cannot matter
cause no build; see ``needless_patches``.

If Kustomize cannot build a folder in this way, what podlaw has read stays, and the deployer is not checked.
"""

from collections import Counter
from collections.abc import Container, Iterable, Iterator, Sequence
from copy import replace
from itertools import count
from pathlib import Path
from typing import Final, NamedTuple

from podlaw.engine.values.grouping import grouped
from podlaw.manifests.units.subjects import Subject
from podlaw.repositories.delivery.deployed import Deployed
from podlaw.repositories.deployers.flux_overlays import describe_build
from podlaw.repositories.deployers.gitops import DeployedFolder
from podlaw.repositories.dividing.plain_units import PlainFiles
from podlaw.repositories.dividing.planning import UnitPlan
from podlaw.repositories.dividing.units import Units
from podlaw.repositories.inputs.files import is_within, real
from podlaw.repositories.inputs.settings import UnitSettings
from podlaw.repositories.renderers.rendering import RenderJob

_MAX_NESTING: Final = 6
"""How deep Flux Kustomizations are followed that only the build of their parent shows."""


class _Build(NamedTuple):
    """A job, and the first deployer that asks for it."""

    job: RenderJob
    deployer: Subject


class FluxUnits:
    """Replaces the discovered kustomizations and plain files by what Flux builds from them."""

    def __init__(self, plain: PlainFiles) -> None:
        self._reader = plain.reader
        self._planner = planner = plain.reader.planner
        self._plain_files = plain
        self._discovered = replace(planner.layout)
        self._declared = {real(path) for entry in planner.declared_layouts for path in entry.paths}

    def with_builds(self, written: Units) -> Units:
        """Return the units with Flux's builds, and without those that nothing deploys as they were read."""
        known = {job.folder for job in written.jobs} | {real(item.label) for item in self._discovered.plain_sources}
        units = written
        previous: tuple[set[Path], set[Path]] = (set(), set())
        for _ in range(_MAX_NESTING):
            deployed = Deployed(units, self._reader)
            builds = self._find_builds(deployed, known)
            failed = self._reader.try_builds([build.job for build in builds.values()])
            builds = {path: build for path, build in builds.items() if path not in failed}

            replaced = _paths_read_by(builds.values()) - set(_list_unbuilt_paths(deployed, builds))
            if (set(builds), replaced) == previous:
                break
            previous = set(builds), replaced
            units = self._replace(written, list(builds.values()), replaced)
        return units

    def _find_builds(self, deployed: Deployed, known: Container[Path]) -> dict[Path, _Build]:
        """Return the builds by their paths. The ``known`` paths are units or plain files already."""
        builds: dict[Path, _Build] = {}
        for deployer in deployed.deployers:
            for target in deployer.known_targets:
                if target.build_path in builds or not self._needs_build(target, deployed, known):
                    continue
                flux = describe_build(deployer.subject, target.top, target.overlay)
                scanner, excludes = self._planner.discovery.kustomizations, self._reader.settings.excludes
                if kustomizations := scanner.as_flux_builds(target.folder, flux.components, excludes):
                    name = f"{self._planner.files.label(target.folder)} via {deployer.subject.name}"
                    settings = UnitSettings(name, namespace=self._planner.namespace)
                    job = RenderJob(target.folder, settings, kustomizations, flux=flux)
                    builds[target.build_path] = _Build(job, deployer.subject)
        return builds

    def _needs_build(self, target: DeployedFolder, deployed: Deployed, known: Container[Path]) -> bool:
        """Whether a target is in the input, belongs to no declared unit, and was not read as Flux builds it."""
        is_built_by_argo = not target.is_recursive and self._planner.discovery.kustomizations.at(target.folder)
        if not (target.is_flux or is_built_by_argo) or not target.is_own_source:
            return False
        paths = deployed.contents.list_target(target)
        if any(is_within(path, self._declared) for path in paths):
            return False
        in_input = [path for path in paths if self._planner.is_in_input(path)]
        if target.overlay.digest:
            return bool(in_input)
        return in_input == paths and any(path not in known and path.suffix != ".json" for path in paths)

    def _replace(self, written: Units, builds: Sequence[_Build], replaced: set[Path]) -> Units:
        """Return the units as they were first read, but with builds instead of the ``replaced`` files and folders."""
        layout, discovered = self._planner.layout, self._discovered
        unused = {item.label for item in discovered.plain_sources if item.is_discovered}
        unused = {label for label in unused | {item.label for item in discovered.unlisted} if real(label) in replaced}
        layout.plain, layout.unlisted = discovered.plain, discovered.unlisted
        layout.remove(unused)
        layout.rendered = [*discovered.rendered, *(build.job.folder for build in builds)]

        undeclared = (plan for plan in written.plans if plan.name not in self._planner.declared_names)
        names = {plan.name for plan in undeclared if plan.jobs[0].kustomizations and plan.jobs[0].folder in replaced}
        units = self._plain_files.read_units(deliveries={}, destinations={})
        units = units.with_results(written.results).without(names)
        return units.with_results(self._reader.render(list(self._plan(builds, units))))

    def _plan(self, builds: Sequence[_Build], others: Units) -> Iterator[UnitPlan]:
        """Yield a plan for each build. It has the name of its folder, unless something else is read from there."""
        taken = {unit.name for unit in others.all}
        plain_folders = {above for item in self._planner.layout.plain_sources for above in real(item.label).parents}
        by_folder = grouped(builds, key=lambda build: build.job.folder)

        for folder, group in by_folder.items():
            is_alone = len(group) == 1 and folder not in plain_folders
            label = self._planner.files.label(folder)
            names = Counter(build.deployer.name for build in group)
            for job, deployer in group:
                candidates = _unit_names(label, deployer, is_alone, names[deployer.name] == 1)
                name = next(name for name in candidates if name not in taken)
                settings = replace(job.settings, name=name, path="" if name == label else label)
                taken.add(settings.name)
                yield UnitPlan(settings, [job._replace(settings=settings)], plain=[])


def _unit_names(folder: str, deployer: Subject, is_alone: bool, has_own_name: bool) -> Iterator[str]:
    """Yield names for the unit of a build, the best first."""
    if is_alone:
        yield folder
    if has_own_name:
        yield f"{folder} via {deployer.name}"
    yield f"{folder} via {deployer.file}"
    yield from (f"{folder} via {deployer.file} {number}" for number in count(2))


def _paths_read_by(builds: Iterable[_Build]) -> set[Path]:
    """Return the files that builds read, and the folders of their kustomizations."""
    kustomizations = (kustomization for build in builds for kustomization in build.job.kustomizations)
    return {path for kustomization in kustomizations for path in (kustomization.file.parent, *kustomization.paths)}


def _list_unbuilt_paths(deployed: Deployed, builds: Container[Path]) -> Iterator[Path]:
    """Yield the paths that a deployer may take as podlaw has first read them."""
    for target in deployed.possible_targets:
        if target.build_path not in builds and target.may_be_from_checkout:
            yield from deployed.contents.list_target(target)
