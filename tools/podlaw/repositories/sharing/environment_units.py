"""Keeps the workloads of one environment from being checked against the constraints of another.

These plain files are at first one unit, because no two objects have the same name:

    limits/dev.yaml, limits/prod.yaml   stay in ``plain files``, so that all other units still find them
    apps/dev/debugger.yaml              moves to ``plain files for dev``
    apps/prod/shop.yaml                 moves to ``plain files for prod``
    apps/proxy.yaml                     names no environment, so it is checked in both new units

``limits/dev.yaml`` is then *foreign* to ``plain files for prod``, and is not applied there. A file that the user has
*picked*, as in ``-f apps limits/dev.yaml``, is never foreign.

Each namespace has an ``index`` of the *paths* of its objects: their plain files, or the units that render them.
"""

from collections import defaultdict
from collections.abc import Mapping
from itertools import chain

from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.state import is_surrounding
from podlaw.manifests.units.subjects import LIMITING, Subject
from podlaw.repositories.deployers.gitops import is_deployer
from podlaw.repositories.dividing.units import PLAIN, Units
from podlaw.repositories.sharing.foreign_constraints import find_foreign_paths
from podlaw.repositories.sharing.namespace_paths import Constraint, NamespacePaths
from podlaw.workloads.placing.node_files import node_files


def separate_environments(units: Units, indexes: Mapping[str, NamespacePaths], picked: set[str]) -> Units:
    """Tell each unit what is foreign to it, and return the units after dividing those that mix environments."""
    for index in indexes.values():
        for unit, foreign in find_foreign_paths(index):
            unit.foreign_paths |= foreign - picked

    new_units = []
    for unit in units.plain:
        new_units += _split_unit(unit, indexes, picked)
    return units._replace(plain=units.plain + new_units)


def _split_unit(unit: Documents, indexes: Mapping[str, NamespacePaths], picked: set[str]) -> list[Documents]:
    """Move workloads into a new unit for each environment that has constraints, and return the new units."""
    if unit.clusters or node_files(unit).nodes:  # a destination or a Node shows that all objects run together
        return []

    new_units: dict[str, Documents] = {}
    for namespace in sorted(unit.used_namespaces & indexes.keys()):
        index = indexes[namespace]
        by_environment = _group_constraint_paths(unit, index, picked)
        has_matching_workloads = not index.workload_names.isdisjoint(by_environment)
        if len(by_environment) <= 1 or not has_matching_workloads:
            continue

        all_paths = set(chain.from_iterable(by_environment.values()))
        for environment in sorted(by_environment):
            new_unit = new_units.setdefault(environment, _make_unit(unit, environment))
            new_unit.foreign_paths |= all_paths - by_environment[environment]
        destinations = {environment: new_units[environment] for environment in by_environment}
        _move_objects(unit, destinations, index)
    return [new_unit for new_unit in new_units.values() if new_unit.state.objects]


def _group_constraint_paths(unit: Documents, index: NamespacePaths, picked: set[str]) -> dict[str, set[str]]:
    """Return the paths of the constraints that may apply to a unit, as in ``{"dev": {"limits/dev.yaml"}}``."""
    by_environment = defaultdict(set)
    for constraint in index.constraints:
        # For a constraint, a word within a name is enough: `limits/prod-eu.yaml` is for prod.
        environments = index.words_by_constraint_path[constraint.path] & index.environments
        if environments and constraint.path not in picked and _may_apply(constraint, unit):
            for environment in environments:
                by_environment[environment].add(constraint.path)
    return by_environment


def _may_apply(constraint: Constraint, unit: Documents) -> bool:
    """Whether a constraint is the unit's own, in ``plain files``, or in a unit that has no workloads to use it."""
    owner = constraint.owner
    if owner is unit:
        return True
    if constraint.path in unit.foreign_paths:
        return False
    return owner.name == PLAIN or not owner.used_namespaces


def _make_unit(unit: Documents, environment: str) -> Documents:
    return Documents(
        name=f"{unit.name} for {environment}",
        path=environment,
        ignored=unit.ignored,
        has_guessed_namespace=unit.has_guessed_namespace,
        foreign_paths=set(unit.foreign_paths),
        split_from=unit.name,
    )


def _move_objects(unit: Documents, new_units: Mapping[str, Documents], index: NamespacePaths) -> None:
    """Move the objects of a namespace to the units of their environments. If there is no such unit, they stay."""

    def destinations_of(subject: Subject) -> list[Documents]:
        if subject.namespace != index.namespace or _serves_others(subject):
            return [unit]
        # For a workload, the whole name of a folder or file must match: `apps/dev-tools.yaml` is not for dev.
        environments = index.names_in(subject.file) & index.environments
        if not environments:
            return list(new_units.values())
        matching = [new_units[name] for name in environments if name in new_units]
        return matching or [unit]

    # A unit lists objects in three ways. Each list is emptied and dealt out again, first the objects to evaluate.
    subjects, unit.subjects = unit.subjects, []
    for subject in subjects:
        for destination in destinations_of(subject):
            destination.subjects.append(subject)

    # The objects that make up the state of the cluster.
    objects, unit.state.objects = unit.state.objects, []
    for subject in objects:
        for destination in destinations_of(subject):
            destination.state.objects.append(subject)

    # The objects that use an unknown amount of quota.
    for subject in unit.state.unknown_users.pop(index.namespace, ()):
        for destination in destinations_of(subject):
            destination.state.unknown_users[index.namespace].append(subject)


def _serves_others(subject: Subject) -> bool:
    """Whether other units must still find an object: a constraint, Namespace, class, or one of Argo CD or Flux."""
    return subject.kind in LIMITING or is_surrounding(subject) or is_deployer(subject)
