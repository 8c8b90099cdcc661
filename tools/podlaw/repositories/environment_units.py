"""Keeps the workloads of one environment from being checked against the constraints of another.

These plain files are at first one unit, because no two objects have the same name:

    limits/dev.yaml, limits/prod.yaml   stay in ``plain files``, so that all other units still find them
    apps/dev/debugger.yaml              moves to ``plain files for dev``
    apps/prod/shop.yaml                 moves to ``plain files for prod``
    apps/proxy.yaml                     names no environment, so it is checked in both new units

``limits/dev.yaml`` is then *foreign* to ``plain files for prod``, and is not applied there. A file that the user has
*picked*, as in ``-f apps limits/dev.yaml``, is never foreign.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping
from itertools import chain

from podlaw.answers.placing.node_files import node_files
from podlaw.manifests.contents import ConstraintsByEnvironment, Documents
from podlaw.manifests.missing_constraints import EVERYWHERE
from podlaw.manifests.state import is_surrounding
from podlaw.manifests.subjects import LIMITING, Subject
from podlaw.repositories.foreign_constraints import find_foreign_paths
from podlaw.repositories.gitops import is_deployer
from podlaw.repositories.namespace_paths import Constraint, NamespacePaths
from podlaw.repositories.units import PLAIN, Units


def separate_environments(units: Units, namespaces: Mapping[str, NamespacePaths], picked: set[str]) -> Units:
    """Tell each unit what is foreign to it, and return the units after dividing those that mix environments."""
    for paths in namespaces.values():
        for unit, foreign in find_foreign_paths(paths):
            unit.foreign_paths |= foreign - picked

    new_units = []
    for unit in units.plain:
        new_units += _split_unit(unit, namespaces, picked)

    for paths in namespaces.values():
        _record_possible_environments(paths, picked)
    return units._replace(plain=units.plain + new_units)


def _split_unit(unit: Documents, namespaces: Mapping[str, NamespacePaths], picked: set[str]) -> list[Documents]:
    """Move workloads into a new unit for each environment that has constraints, and return the new units."""
    if _is_one_cluster(unit):
        return []

    new_units: dict[str, Documents] = {}
    for namespace in sorted(unit.used_namespaces & namespaces.keys()):
        paths = namespaces[namespace]
        by_environment = _group_constraint_paths(unit, paths, picked)
        has_matching_workloads = not paths.workload_names.isdisjoint(by_environment)
        if len(by_environment) <= 1 or not has_matching_workloads:
            continue

        all_paths = set(chain.from_iterable(by_environment.values()))
        for environment in sorted(by_environment):
            new_unit = new_units.setdefault(environment, _make_unit(unit, environment))
            new_unit.foreign_paths |= all_paths - by_environment[environment]
        _move_objects(unit, {environment: new_units[environment] for environment in by_environment}, paths)
    return [new_unit for new_unit in new_units.values() if new_unit.state.objects]


def _is_one_cluster(unit: Documents) -> bool:
    """Whether a destination or a Node shows that all objects of a unit run together."""
    return bool(unit.clusters or node_files(unit).nodes)


def _group_constraint_paths(unit: Documents, paths: NamespacePaths, picked: set[str]) -> dict[str, set[str]]:
    """Return the paths of the constraints that may apply to a unit, as in ``{"dev": {"limits/dev.yaml"}}``."""
    by_environment = defaultdict(set)
    for constraint in paths.constraints:
        environments = paths.words_by_constraint_path[constraint.path] & paths.environments
        if environments and constraint.path not in picked and _may_apply(constraint, unit):
            for environment in environments:
                by_environment[environment].add(constraint.path)
    return by_environment


def _may_apply(constraint: Constraint, unit: Documents) -> bool:
    """Whether a constraint is the unit's own, a loose file, or in a unit that has no workloads to use it."""
    owner = constraint.owner
    if owner is unit:
        return True
    if constraint.path in unit.foreign_paths:
        return False
    return owner.name == PLAIN or not owner.used_namespaces


def _make_unit(unit: Documents, environment: str) -> Documents:
    return Documents(
        name=f"{unit.name} for {environment}",
        ignored=unit.ignored,
        has_guessed_namespace=unit.has_guessed_namespace,
        foreign_paths=set(unit.foreign_paths),
        split_from=unit.name,
    )


def _move_objects(unit: Documents, new_units: Mapping[str, Documents], paths: NamespacePaths) -> None:
    """Move the objects of a namespace to the units of their environments. If there is no such unit, they stay."""

    def destinations_of(subject: Subject) -> list[Documents]:
        if subject.namespace != paths.namespace or _serves_others(subject):
            return [unit]
        environments = paths.names_in(subject.file) & paths.environments
        if not environments:
            return list(new_units.values())
        matching = [new_units[name] for name in environments if name in new_units]
        return matching or [unit]

    subjects, unit.subjects = unit.subjects, []
    for subject in subjects:
        for destination in destinations_of(subject):
            destination.subjects.append(subject)

    objects, unit.state.objects = unit.state.objects, []
    for subject in objects:
        for destination in destinations_of(subject):
            destination.state.objects.append(subject)

    for subject in unit.state.unknown_users.pop(paths.namespace, ()):
        for destination in destinations_of(subject):
            destination.state.unknown_users[paths.namespace].append(subject)


def _serves_others(subject: Subject) -> bool:
    return subject.kind in LIMITING or is_surrounding(subject) or is_deployer(subject)


def _record_possible_environments(paths: NamespacePaths, picked: set[str]) -> None:
    """Record what each environment would apply to a workload whose path names none, so that each is tried alone."""
    owners = {constraint.path: constraint.owner for constraint in paths.constraints}
    by_unit: dict[str, ConstraintsByEnvironment] = {}
    for workload in paths.workloads:
        unit = workload.unit
        if unit.name not in by_unit:
            by_unit[unit.name] = _collect_constraints(unit, paths, picked, owners)
        by_environment = by_unit[unit.name]
        if len(by_environment) > 1 and paths.words_in(workload.path).isdisjoint(paths.environments):
            unit.possible_environments[paths.namespace, workload.subject.place] = by_environment


def _collect_constraints(
    unit: Documents, paths: NamespacePaths, picked: set[str], owners: Mapping[str, Documents]
) -> ConstraintsByEnvironment:
    """Return the constraints that may apply to a unit. ``owners`` has the unit that defines those at each path."""
    if _is_one_cluster(unit):
        return {}
    constraints: ConstraintsByEnvironment = {}
    for environment, its_paths in _group_constraint_paths(unit, paths, picked).items():
        constraints[environment] = []
        for path in sorted(its_paths):
            constraints[environment] += _constraints_at(path, owners[path], paths.namespace)
    return constraints


def _constraints_at(path: str, owner: Documents, namespace: str) -> Iterator[Subject]:
    """Yield the constraints for a namespace at a path, which is a plain file or the name of a rendered unit."""
    for subject in owner.subjects:
        is_at_path = path in (subject.file, owner.name)
        if is_at_path and subject.kind in LIMITING and subject.namespace in (namespace, EVERYWHERE):
            yield subject
