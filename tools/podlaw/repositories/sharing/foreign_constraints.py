"""Tells from their paths which constraints are *foreign* to a unit, that is, meant for another environment.

A name alone is no evidence, so a unit that matches no rule keeps all constraints:

1. Its environment has constraints. If there is a ``limits/prod``, then ``limits/dev`` is foreign to ``web/prod``.
2. It has a *variant*: a folder with the same workload, which cannot be in the same cluster. If there is a ``web/us``,
   then ``limits/us`` is foreign to ``web/eu``.
3. In spite of both, a constraint is not foreign if Argo CD or Flux deploys it to the cluster of the unit.

The *path* of an object is its plain file, or the name of the unit that renders it. ``limits/prod-eu.yaml`` has the
*names* ``limits`` and ``prod-eu``. Its *words* are these names and the environment in them, ``prod``. An ``index`` has
the paths of all workloads and constraints in one namespace.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence

from podlaw.manifests.reach.folder_names import FOR_ALL, split_path
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import ObjectKey
from podlaw.repositories.sharing.namespace_paths import NamespacePaths, Workload

_Variants = dict[str, Documents]
"""Units with the same workload, by the one name in which their folders differ, such as ``eu`` and ``us``."""


def find_foreign_paths(index: NamespacePaths) -> Iterator[tuple[Documents, set[str]]]:
    """Yield each unit of a namespace with the paths of the constraints that are foreign to it."""
    workloads_by_unit: dict[str, list[Workload]] = defaultdict(list)
    for workload in index.workloads:
        workloads_by_unit[workload.unit.name].append(workload)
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
    paths = set()
    for path, words in index.words_by_constraint_path.items():
        meant_for = words & choices
        if meant_for and meant_for.isdisjoint(chosen):
            paths.add(path)
    return paths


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
