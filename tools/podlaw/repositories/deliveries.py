"""Reads files and renderings again as Argo CD and Flux deliver them: in their namespace, and without omitted objects.

The first reading puts an object without a namespace into ``default``, because the deployers are not known yet. If Flux
turns out to deploy the kustomization ``web`` to ``shop`` and to ``blog``, the units ``web:shop`` and ``web:blog``
replace it. A plain file is read once for each namespace. A declared unit keeps its namespace.
"""

from collections import defaultdict
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import chain, product
from pathlib import Path
from typing import Final

from podlaw.manifests.contents import Documents
from podlaw.manifests.delivery import Delivery
from podlaw.manifests.state import is_surrounding
from podlaw.manifests.subjects import LIMITING, Subject
from podlaw.repositories.deployed import Deployed, is_other_release, moved_subjects
from podlaw.repositories.files import real
from podlaw.repositories.gitops import Content
from podlaw.repositories.gitops_units import list_contents
from podlaw.repositories.plain_units import PlainFiles
from podlaw.repositories.planning import Planner
from podlaw.repositories.routes import Route, Routes, find_routes
from podlaw.repositories.tenants import example_of
from podlaw.repositories.units import PlanFilter, UnitPlan, UnitReader, Units

_MAX_NESTING: Final = 4
"""How deep deployers are followed that get their own namespace from another deployer."""

_Deliveries = Mapping[Path, Sequence[Delivery]]


class DeliveryReader:
    """Gives the units their deliveries. Charts get their namespaces from ``gitops_releases`` instead."""

    def __init__(self, planner: Planner, reader: UnitReader, plain: PlainFiles, select_needed: PlanFilter) -> None:
        self._planner = planner
        self._reader = reader
        self._plain_files = plain
        self._select_needed = select_needed
        self._assumed_namespace = reader.namespace or "default"

    def deliver_folders(self, units: Units) -> Units:
        """Return the units with the discovered kustomizations and plain files as they are deployed."""
        written = self._follow(units)
        charts = {job.folder for job in units.jobs if not job.kustomizations}
        contents = {
            path: content
            for path, (content, *_) in written.contents.items()
            if path not in charts and content.unit.name not in self._planner.declared_names
        }

        delivered, deployed = units, written
        previous: _Deliveries = {}
        for _ in range(_MAX_NESTING):
            routes = find_routes(deployed)
            stranded = list(self._find_stranded(written, routes, charts))
            held_back = self._find_held_namespaces(units, contents.values(), routes)
            of_constraints = [route for content, route in stranded if _shares_constraints(content, units)]
            all_routes = chain.from_iterable(routes.values())
            held_back |= {route.target.namespace for route in all_routes if any(map(route.may_meet, of_constraints))}
            of_workloads = [route for content, route in stranded if _has_workloads(content)]

            chosen = {}
            for path in routes.keys() & contents:
                still_needed_by = of_workloads if self._lends_constraints(contents[path], routes[path], units) else []
                chosen[path] = self._choose(contents[path], routes[path], held_back, still_needed_by)
            deliveries = {path: choice for path, choice in chosen.items() if choice != [Delivery()]}
            if deliveries == previous:
                break
            previous = deliveries
            delivered = self._read_again(units, deliveries)
            deployed = self._follow(delivered)
        return delivered

    def omit_hooks(self, units: Units) -> Units:
        """Return the units without the objects that no deployer applies from the charts and the declared units."""
        deployed = self._follow(units)
        routes = find_routes(deployed)

        def choose(path: Path, plan: UnitPlan, release: str) -> Delivery:
            for content in deployed.contents.get(path, ()):
                if content.unit.name == plan.name and content.settings.release == release:
                    return self._choose_omissions(content, routes.get(path, ()))
            return Delivery()

        changed = []
        for plan in units.plans:
            if plan.name not in self._planner.declared_names and plan.jobs[0].kustomizations:
                continue
            jobs = [job._replace(delivery=choose(job.folder, plan, job.settings.release)) for job in plan.jobs]
            plain = [
                source._replace(delivery=choose(real(source.label), plan, plan.settings.release))
                for source in plan.plain
            ]
            if (jobs, plain) != (plan.jobs, plan.plain):
                changed.append((plan, [plan._replace(jobs=jobs, plain=plain)]))
        return self._replace_plans(units, changed)

    def find_deployer_files(self, units: Units) -> dict[Path, set[Path]]:
        """Return, by path, the files that decide how it is deployed."""
        deployed = self._follow(units)
        return {
            path: {file for route in routes for file in self._reader.files_behind(route.deployer)}
            for path, routes in find_routes(deployed).items()
        }

    def _follow(self, units: Units) -> Deployed:
        return Deployed(units.all, list_contents(units, self._planner, self._reader))

    # Choosing deliveries

    def _choose(
        self, content: Content, routes: Sequence[Route], held_back: Container[str], still_needed_by: Sequence[Route]
    ) -> list[Delivery]:
        """Return one delivery for each namespace. With a route that podlaw cannot follow, the objects also stay.

        So do constraints, if one of the routes in ``still_needed_by`` may bring a stranded workload under them.
        """
        selected = [route for route in routes if route.is_selected]
        if not selected:
            return [_omitting(content, routes)]

        certain = {route.target.namespace for route in selected if route.is_certain}
        by_namespace = defaultdict(list)
        for route in selected:
            namespace = route.target.namespace
            can_move = namespace in certain and namespace not in held_back
            by_namespace[namespace if can_move and self._moves(content, route) else ""].append(route)
            if any(map(route.may_meet, still_needed_by)):
                by_namespace[""].append(route)

        deliveries = []
        for namespace, group in sorted(by_namespace.items()):
            overrides = bool(namespace) and any(route.target.is_flux for route in group)
            delivery = _omitting(content, group)._replace(namespace=namespace, overrides=overrides)
            if len(by_namespace) > 1:
                delivery = delivery._replace(clusters=frozenset(route.target.cluster for route in group) - {""})
            deliveries.append(delivery)
        return deliveries

    def _moves(self, content: Content, route: Route) -> bool:
        """Whether a route gives any object its namespace."""
        if route.target.is_flux and any(item.namespace != route.target.namespace for item in content.objects):
            return True
        return any(self._may_lack_namespace(item) and not is_surrounding(item) for item in content.objects)

    def _may_lack_namespace(self, subject: Subject) -> bool:
        return subject.has_guessed_namespace or subject.namespace == self._reader.namespace

    def _choose_omissions(self, content: Content, routes: Sequence[Route]) -> Delivery:
        is_declared = content.unit.name in self._planner.declared_names
        if is_declared:  # the user asks for this unit, whatever a selector says
            routes = [route for route in routes if route.is_selected]
        if is_declared or content.settings.release:
            routes = [route for route in routes if _may_install(route, content)]
        return _omitting(content, routes)

    def _find_stranded(
        self, written: Deployed, routes: Routes, charts: Container[Path]
    ) -> Iterator[tuple[Content, Route]]:
        """Yield the objects that stay in the assumed namespace although a route moves them, with that route."""
        for path, its_routes in routes.items():
            selected = [route for route in its_routes if route.is_selected]
            followed = {route.target.namespace for route in selected if route.is_certain}
            if path in charts and len(selected) > 1:  # a chart follows a HelmRelease only if it has no other
                followed.clear()

            for content, route in product(written.contents.get(path, ()), selected):
                is_placed = content.settings.release or content.unit.name in self._planner.declared_names
                if not is_placed and route.target.namespace not in followed:
                    moved = moved_subjects(content, route.target)
                    subjects = [item for item in moved if item.namespace == self._assumed_namespace]
                    yield content._replace(subjects=subjects), route

    def _lends_constraints(self, content: Content, routes: Sequence[Route], units: Units) -> bool:
        """Whether other folders get constraints from it that its routes can take out of the assumed namespace."""
        if any(route.target.is_flux for route in routes):
            movable = [item for item in content.subjects if item.namespace == self._assumed_namespace]
        else:
            movable = list(filter(self._may_lack_namespace, content.subjects))
        return _shares_constraints(content._replace(subjects=movable), units)

    def _find_held_namespaces(self, units: Units, contents: Iterable[Content], routes: Routes) -> set[str]:
        """Return the namespaces that nothing moves to, because it would escape a constraint that may go there too.

        Such a constraint names no namespace, and has no certain route. Nothing moves either if the user passes ``-n``.
        """
        everywhere = {route.target.namespace for route in chain.from_iterable(routes.values())}
        is_chosen = self._reader.namespace and not self._reader.settings.has_context_namespace
        if is_chosen or self._has_unread_constraints(units):
            return everywhere

        contents = list(contents)
        common = self._plain_files.find_common_constraints(units.plain_unit).places_for_all_namespaces
        routed_units = {content.unit.name for content in contents if content.path in routes}
        held_back = set()
        for content in contents:
            constraints = (item for item in content.subjects if item.kind in LIMITING and item.place not in common)
            if not any(map(self._may_lack_namespace, constraints)):
                continue
            if placing := [route for route in routes.get(content.path, ()) if route.names_namespace]:
                certain = {route.target.namespace for route in placing if route.is_certain}
                held_back |= {route.target.namespace for route in placing} - certain
            elif content.unit is units.plain_unit or content.unit.name in routed_units or _serves_others(content.unit):
                return everywhere
        return held_back

    def _has_unread_constraints(self, units: Units) -> bool:
        """Whether a template, or a folder that does not render, may have constraints without a namespace."""
        namespaces = {constraint.namespace for constraint in self._reader.unrendered_constraints.subjects}
        for unit in units.all:
            read = {subject.file for subject in unit.state.objects}
            namespaces.update(missing.namespace for missing in unit.missing_constraints if missing.file not in read)
        return self._assumed_namespace in namespaces

    # Reading again

    def _read_again(self, units: Units, deliveries: _Deliveries) -> Units:
        of_files = {path: choice for path, choice in deliveries.items() if path.is_file()}
        if of_files or self._plain_files.deliveries:
            self._plain_files.deliveries = of_files
            units = self._plain_files.read_units(destinations={})._replace(plans=units.plans, rendered=units.rendered)

        discovered = [plan for plan in units.plans if plan.name not in self._planner.declared_names]
        changed = [plan for plan in discovered if plan.jobs[0].folder in deliveries]
        return self._replace_plans(units, [(plan, list(_copy_plan(plan, deliveries))) for plan in changed])

    def _replace_plans(self, units: Units, changes: Sequence[tuple[UnitPlan, list[UnitPlan]]]) -> Units:
        """Put new plans and their results in the places of the old ones."""
        if not changes:
            return units
        successors = {old.name: new for old, new in changes}
        plans = [new for plan in units.plans for new in successors.get(plan.name, [plan])]
        results = {unit.name: unit for unit in units.rendered if unit.name not in successors}
        needed = self._select_needed(list(chain.from_iterable(successors.values())))
        results |= {unit.name: unit for unit in self._reader.render(needed)}
        return units._replace(plans=plans, rendered=[results[plan.name] for plan in plans if plan.name in results])


def _omitting(content: Content, routes: Iterable[Route]) -> Delivery:
    """Return a delivery with the omissions of routes; the default one if it makes no difference to any object."""
    delivery = Delivery(omissions=frozenset(route.target.omission for route in routes))
    matters = any(delivery.omits(item.value) or delivery.ignores_hook(item.value) for item in content.objects)
    return delivery if matters else Delivery()


def _may_install(route: Route, content: Content) -> bool:
    """Whether a rendering may be the release of a route, and not one that somebody installs with Helm."""
    if route.target.release:
        return not is_other_release(route.top, content, route.target)
    return route.target.namespace in ("", content.settings.namespace or "default")


def _has_workloads(content: Content) -> bool:
    return any(item.kind not in LIMITING for item in content.subjects)


def _shares_constraints(content: Content, units: Units) -> bool:
    has_constraints = any(item.kind in LIMITING for item in content.subjects)
    return has_constraints and (content.unit is units.plain_unit or _serves_others(content.unit))


def _serves_others(unit: Documents) -> bool:
    return not unit.used_namespaces and not example_of(unit.name)


def _copy_plan(plan: UnitPlan, deliveries: _Deliveries) -> Iterator[UnitPlan]:
    """Yield the plan of a kustomization once for each of its deliveries."""
    (job,) = plan.jobs
    for delivery in deliveries[job.folder]:
        needs_suffix = delivery.namespace and len(deliveries[job.folder]) > 1
        settings = replace(plan.settings, name=f"{plan.name}:{delivery.namespace}") if needs_suffix else plan.settings
        yield plan._replace(settings=settings, jobs=[job._replace(settings=settings, delivery=delivery)])
