"""Keeps the workloads of one environment from being checked against the constraints of another.

These plain files are at first one unit, because no two objects have the same name:

    limits/dev.yaml, limits/prod.yaml   stay in ``plain files``, so that all other units still find them
    apps/dev/debugger.yaml              moves to ``plain files for dev``
    apps/prod/shop.yaml                 moves to ``plain files for prod``
    apps/proxy.yaml                     names no environment, so it is checked in both new units

``limits/dev.yaml`` is then *foreign* to ``plain files for prod``, and is not applied there. A file that the user has
*picked*, as in ``-f apps limits/dev.yaml``, is never foreign.

Paths tell which constraints are foreign. A name alone is no evidence, so a unit that matches no rule keeps them all:

1. Its environment has constraints. If there is a ``limits/prod``, then ``limits/dev`` is foreign to ``web/prod``.
2. It has a *variant*: a folder with the same workload, which cannot be in the same cluster. If there is a ``web/us``,
   then ``limits/us`` is foreign to ``web/eu``.
3. In spite of both, a constraint is not foreign if Argo CD or Flux deploys it to the cluster of the unit.

The *path* of an object is its plain file, or the name of the unit that renders it. ``limits/prod-eu.yaml`` has the
*names* ``limits`` and ``prod-eu``. Its *words* are these names and the environment in them, ``prod``. An ``index`` has
the paths of all workloads and constraints in one namespace.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import chain

from podlaw.engine.values.grouping import grouped
from podlaw.manifests.reach.folder_names import FOR_ALL, split_path
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.state import is_surrounding
from podlaw.manifests.units.subjects import LIMITING, ObjectKey, Subject
from podlaw.repositories.deployers.gitops import is_deployer
from podlaw.repositories.dividing.units import PLAIN, Units
from podlaw.repositories.sharing.namespace_paths import Constraint, NamespacePaths, Workload
from podlaw.workloads.placing.node_files import node_files

_Variants = dict[str, Documents]
"""Units with the same workload, by the one name in which their folders differ, such as ``eu`` and ``us``."""


def separate_environments(units: Units, indexes: Mapping[str, NamespacePaths], picked: set[str]) -> Units:
    """Tell each unit what is foreign to it, and return the units after dividing those that mix environments."""
    for index in indexes.values():
        for unit, foreign in _find_foreign_paths(index):
            unit.foreign_paths |= foreign - picked

    new_units = [part for unit in units.plain for part in _split_unit(unit, indexes, picked)]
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


def _find_foreign_paths(index: NamespacePaths) -> Iterator[tuple[Documents, set[str]]]:
    """Yield each unit of a namespace with the paths of the constraints that are foreign to it."""
    workloads_by_unit = grouped(index.workloads, key=lambda workload: workload.unit.name)
    groups_by_unit = _group_variants(index.workloads)

    for workloads in workloads_by_unit.values():
        unit = workloads[0].unit
        groups = groups_by_unit[unit.name]
        unit_words = _describe_unit(index, unit, workloads)

        foreign = _for_other_environments(index, unit_words)
        foreign |= _for_other_variants(index, unit_words, groups)
        foreign -= _in_same_cluster(index, unit, groups)
        yield unit, foreign


def _describe_unit(index: NamespacePaths, unit: Documents, workloads: Iterable[Workload]) -> set[str]:
    """Return the words in the name of a unit, and the names of the folders that all its workloads are in."""
    names_per_workload = [index.names_in(workload.path) for workload in workloads]
    common_names = set.intersection(*names_per_workload)
    return index.words_in(unit.name) | common_names


def _for_other_environments(index: NamespacePaths, unit_words: set[str]) -> set[str]:
    """Rule 1: return the paths for other environments, if that of the unit has constraints too."""
    own_environments = unit_words & index.environments
    has_own_constraints = any(own_environments & words for words in index.words_by_constraint_path.values())
    if not has_own_constraints:
        return set()
    return _find_other_choices(index, unit_words, index.environments)


def _for_other_variants(index: NamespacePaths, unit_words: set[str], groups: Sequence[_Variants]) -> set[str]:
    """Rule 2: return the paths that are named after a variant of the unit."""
    foreign = set()
    distinct_names = {frozenset(variants.keys()) for variants in groups}
    for names in distinct_names:  # such as {"eu", "us"}
        if names.isdisjoint(index.constraint_names):
            continue
        # If `web/live` is a variant of `web/dev`, it is an environment, and so differs from `qa` as well.
        choices = names
        if names & index.environments:
            choices |= index.environments
        foreign |= _find_other_choices(index, unit_words, choices)
    return foreign


def _in_same_cluster(index: NamespacePaths, unit: Documents, groups: Sequence[_Variants]) -> set[str]:
    """Rule 3: return the paths that Argo CD or Flux deploys to a cluster of the unit."""
    clusters = unit.clusters
    for variants in groups:
        for variant in variants.values():
            if variant is not unit:  # if it goes to the same cluster, several clusters must have that name
                clusters -= variant.clusters
    return {constraint.path for constraint in index.constraints if constraint.clusters & clusters}


def _find_other_choices(index: NamespacePaths, unit_words: set[str], choices: frozenset[str]) -> set[str]:
    """Return the paths of the constraints that name some of the choices, such as eu or us, but not the unit's."""
    chosen = unit_words & choices
    if not chosen:
        return set()
    return {path for path, words in index.words_by_constraint_path.items() if words & choices and not words & chosen}


def _group_variants(workloads: Iterable[Workload]) -> defaultdict[str, list[_Variants]]:
    """Return the groups of variants that each unit is in, by the name of the unit."""
    # The variants in a group have the same workload, and folders of one pattern, such as `web/:any`.
    groups: dict[tuple[str, ObjectKey | str], _Variants] = defaultdict(dict)
    for workload in workloads:
        for pattern, name in _folder_patterns(workload.folder):
            # An overlay can rename a workload, which then still has its place in the base.
            for identity in (workload.subject.object_key, workload.subject.place):
                groups[pattern, identity][name] = workload.unit

    by_unit = defaultdict(list)
    for variants in groups.values():
        if len(variants) > 1:
            for unit in variants.values():
                by_unit[unit.name].append(variants)
    return by_unit


def _folder_patterns(folder: str) -> Iterator[tuple[str, str]]:
    """Yield a folder with each name left open, and that name: ``web/eu`` gives ``:any/eu`` and ``web/:any``."""
    names = split_path(folder)
    for position, name in enumerate(names):
        if name not in FOR_ALL:
            yield "/".join([*names[:position], ":any", *names[position + 1 :]]), name
