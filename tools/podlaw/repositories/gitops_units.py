"""Applies what the Argo CD and Flux objects of the input say: how charts are installed, and in which clusters.

A *unit* is the manifests that are deployed together. Its *plan* has a *job* for each folder to render, and a job's
output is a ``Content``. A *release* is one installation of a chart, with its own name, namespace and values.

A chart that ``podlaw.yaml`` does not list, such as ``charts/web``, is *discovered*: it gets a plan with one job, which
renders its default values. If the Applications ``dev`` and ``prod`` turn out to install it, the plans and units
``charts/web:dev`` and ``charts/web:prod`` replace it. A unit that ``podlaw.yaml`` lists stays as it is.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import chain, count
from pathlib import Path
from typing import TYPE_CHECKING, Final

from podlaw.manifests.contents import Documents, SharedNamespace
from podlaw.manifests.subjects import Subject
from podlaw.repositories.discovery import InputLayout
from podlaw.repositories.files import real
from podlaw.repositories.gitops import Content, is_deployer
from podlaw.repositories.helm_releases import (
    Release,
    find_releases,
    mark_as_checked,
    would_lose_constraints,
)
from podlaw.repositories.planning import Planner
from podlaw.repositories.release_environments import depends_on_environment
from podlaw.repositories.settings import UnitSettings
from podlaw.repositories.units import PLAIN, PlanFilter, UnitPlan, UnitReader, Units

if TYPE_CHECKING:
    from podlaw.repositories.deployed import Deployed

_MAX_NESTING: Final = 4
"""How deep Applications are followed through the charts of other Applications."""


class GitOpsUnits:
    """The steps of reading a repository that follow *deployers*, such as Applications and HelmReleases, in order.

    The ``with_`` methods return new ``Units``; the others change the units or the reader in place.
    """

    def __init__(self, planner: Planner, reader: UnitReader) -> None:
        self._planner = planner
        self._reader = reader

    def with_argo_releases(self, units: Units, select_needed: PlanFilter) -> Units:
        """Replace each discovered chart that Argo CD installs by one unit for each of its releases."""
        charts = self._find_discovered_charts(units)
        if not charts:
            return units

        seen: set[tuple[Path, UnitSettings]] = set()
        for _ in range(_MAX_NESTING):  # a release may contain further Applications
            deployed = self._find_deployments(units)
            if deployed is None:
                break

            new_plans = []
            for chart, settings, application in deployed.releases(charts):
                if (chart, settings) in seen:
                    continue
                seen.add((chart, settings))
                plan = self._plan_release(chart, settings, application, units)
                units = units.without(charts[chart]).with_plan(plan)
                new_plans.append(plan)

            needed = select_needed(new_plans)
            if not needed:
                break
            units = units.with_rendered(self._reader.render(needed))
        return units

    def _find_discovered_charts(self, units: Units) -> dict[Path, UnitPlan]:
        charts = {job.folder: plan for plan in units.plans for job in plan.jobs if not job.kustomizations}
        return {folder: plan for folder, plan in charts.items() if plan.name not in self._planner.declared_names}

    def _plan_release(self, chart: Path, settings: UnitSettings, application: Subject, units: Units) -> UnitPlan:
        files = self._planner.files
        taken = {plan.name for plan in units.plans}
        name = next(name for name in _release_names(files.label(chart), settings) if name not in taken)
        values = tuple(files.label(Path(file)) for file in settings.values)
        plan = self._planner.plan_unit(replace(settings, name=name, values=values), InputLayout(rendered=[chart]))
        if application.source is None:
            return plan
        return plan._replace(deployer_files=(real(application.source.label),))

    def with_flux_releases(self, units: Units, select_needed: PlanFilter) -> Units:
        """Give each discovered chart with exactly one HelmRelease the name and the namespace of that release.

        Also tell the reader which folders Flux installs.
        """
        releases = find_releases(units.all)
        self._reader.installed_by_flux.update(releases)

        discovered = [plan for plan in units.plans if plan.name not in self._planner.declared_names]
        for plan in discovered:
            (job,) = plan.jobs
            chart_releases = releases.get(job.folder, [])
            if len(chart_releases) != 1:
                continue
            (release,) = chart_releases
            settings = _settings_for_flux(plan, release, units)
            if settings is None:
                continue

            jobs = [job._replace(settings=settings)]
            new_plan = UnitPlan(settings, jobs, plain=[], deployer_files=_files_of_release(release, units))
            units = units.without(plan).with_plan(new_plan)
            if select_needed([new_plan]):
                units = units.with_rendered(self._reader.render([new_plan]))
        return units

    def assign_clusters(self, units: Units) -> tuple[dict[Path, set[str]], int]:
        """Set ``unit.clusters``. Return the clusters of each plain file, and how many clusters there are in all."""
        all_clusters = set()
        clusters_by_file: dict[Path, set[str]] = defaultdict(set)
        if deployed := self._find_deployments(units):
            for content, cluster in deployed.destinations():
                all_clusters.add(cluster)
                content.unit.clusters |= {cluster}
                if content.path.is_file():
                    clusters_by_file[content.path].add(cluster)
        return clusters_by_file, len(all_clusters)

    def record_argo_folders(self, units: Units) -> None:
        """Tell the reader which folders Argo CD deploys."""
        if deployed := self._find_deployments(units):
            self._reader.deployed_by_argo.update(deployed.folders_of_argo())

    def check_deployers(
        self, units: Units, releases: Iterable[tuple[Release, Content]], shared: Sequence[SharedNamespace]
    ) -> None:
        """Mark what is deployed otherwise than it was read, and count the remaining deployers as checked."""
        if deployed := self._find_deployments(units):
            from podlaw.repositories.deployer_check import DeployerCheck

            DeployerCheck(deployed, self._reader.failed).mark_units()
        for release, rendering in releases:
            mark_as_checked(release, rendering, shared, units.all)

    def _find_deployments(self, units: Units) -> "Deployed | None":
        """Return what Argo CD and Flux deploy of the units; None if the input uses neither."""
        if not any(is_deployer(subject) for unit in units.all for subject in unit.state.objects):
            return None
        from podlaw.repositories.deployed import Deployed

        return Deployed(units.all, chain(self._reader.renderings_of(units), self._list_plain_contents(units)))

    def _list_plain_contents(self, units: Units) -> Iterator[Content]:
        """Yield what each plain file has given to its unit, even if that is nothing."""
        default_settings = UnitSettings(PLAIN, namespace=self._reader.namespace)
        settings_by_unit = {plan.name: replace(plan.settings, values=()) for plan in units.plans}
        sources = chain(self._planner.layout.plain_sources, *(plan.plain for plan in units.plans))
        without_subjects = {source.label for source in sources}

        for unit in units.all:
            for label, subjects in _subjects_by_plain_file(unit).items():
                without_subjects.discard(label)
                yield Content(real(label), subjects, unit, settings_by_unit.get(unit.name, default_settings))
        for label in without_subjects:
            yield Content(real(label), [], units.plain_unit, default_settings)


def _settings_for_flux(plan: UnitPlan, release: Release, units: Units) -> UnitSettings | None:
    """Return the settings that render a discovered chart as its HelmRelease does; None if it must stay as it is."""
    (job,) = plan.jobs
    target = release.target
    is_default_chart = not job.kustomizations and not job.settings.release
    if not is_default_chart or target is None:
        return None
    if would_lose_constraints(job.settings, target.namespace, units.all):
        return None
    if depends_on_environment(release.path, target.namespace, units.without(plan).all):
        return None
    return replace(job.settings, release=target.release, namespace=target.namespace)


def _files_of_release(release: Release, units: Units) -> tuple[Path, ...]:
    """Return the file of a HelmRelease, and the kustomizations and patches that can change its name or namespace."""
    jobs = (job for plan in units.plans if plan.name == release.unit.name for job in plan.jobs)
    files = [real(release.subject.file)]
    for job in jobs:
        for kustomization in job.kustomizations:
            files += [kustomization.file, *kustomization.other_files]
    return tuple(files)


def _release_names(chart: str, settings: UnitSettings) -> Iterator[str]:
    """Yield names for the unit of a release, the best first: ``charts/web:prod``, then with a namespace or number."""
    name = f"{chart}:{settings.release}"
    yield name
    yield f"{name}:{settings.namespace}"
    for number in count(2):
        yield f"{name}:{number}"


def _subjects_by_plain_file(unit: Documents) -> dict[str, list[Subject]]:
    by_file = defaultdict(list)
    for subject in unit.subjects:
        if subject.source and not subject.source.origin:
            by_file[subject.source.label].append(subject)
    return by_file
