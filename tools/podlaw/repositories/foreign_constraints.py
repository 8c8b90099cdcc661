"""Tells from their paths which constraints are *foreign* to a unit, that is, meant for another environment.

A name alone is no evidence, so a unit that matches no rule keeps all constraints:

1. Its environment has constraints. If there is a ``limits/prod``, then ``limits/dev`` is foreign to ``web/prod``.
2. It has a *variant*: a folder with the same workload, which cannot be in the same cluster. If there is a ``web/us``,
   then ``limits/us`` is foreign to ``web/eu``.
3. In spite of both, a constraint is not foreign if Argo CD or Flux deploys it to the cluster of the unit.

``namespace_paths`` explains the *names* and *words* of a path.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from typing import Final

from podlaw.manifests.contents import Documents
from podlaw.manifests.misspellings import DUPLICATE_OBJECT
from podlaw.manifests.subjects import ObjectKey, Subject
from podlaw.repositories.folder_names import split_path
from podlaw.repositories.namespace_paths import NamespacePaths, Workload

_FOR_ALL: Final = {"all", "base", "common", "default", "global", "shared"}
"""The names of folders that are no environment, even beside one with the same workload."""

_Variants = dict[str, Documents]
"""Units with the same workload, by the one name in which their folders differ, such as ``eu`` and ``us``."""


def find_foreign_paths(paths: NamespacePaths) -> Iterator[tuple[Documents, set[str]]]:
    """Yield each unit of a namespace with the paths of the constraints that are foreign to it."""
    workloads_by_unit: dict[str, list[Workload]] = defaultdict(list)
    for workload in paths.workloads:
        workloads_by_unit[workload.unit.name].append(workload)
    groups_by_unit = _group_variants(paths.workloads)

    for workloads in workloads_by_unit.values():
        unit = workloads[0].unit
        groups = groups_by_unit[unit.name]
        # A unit is described by its own name, and by the folders that all its workloads are in.
        common_names = set.intersection(*(paths.names_in(workload.path) for workload in workloads))
        unit_words = paths.words_in(unit.name) | common_names

        foreign = _for_other_environments(paths, unit_words) | _for_other_variants(paths, unit_words, groups)
        yield unit, foreign - _in_same_cluster(paths, unit, groups)


def _for_other_environments(paths: NamespacePaths, unit_words: set[str]) -> set[str]:
    """Rule 1: return the paths for other environments, if that of the unit has constraints too."""
    own_environments = unit_words & paths.environments
    has_own_constraints = any(own_environments & words for words in paths.words_by_constraint_path.values())
    if not has_own_constraints:
        return set()
    return _find_other_choices(paths, unit_words, paths.environments)


def _for_other_variants(paths: NamespacePaths, unit_words: set[str], groups: Sequence[_Variants]) -> set[str]:
    """Rule 2: return the paths that are named after a variant of the unit."""
    foreign = set()
    for names in {frozenset(variants) for variants in groups}:
        if names.isdisjoint(paths.constraint_names):
            continue
        # If `web/live` is a variant of `web/dev`, it is an environment, and so differs from `qa` as well.
        are_environments = bool(names & paths.environments)
        choices = names | paths.environments if are_environments else names
        foreign |= _find_other_choices(paths, unit_words, choices)
    return foreign


def _in_same_cluster(paths: NamespacePaths, unit: Documents, groups: Sequence[_Variants]) -> set[str]:
    """Rule 3: return the paths that Argo CD or Flux deploys to a cluster of the unit."""
    clusters = unit.clusters
    for variants in groups:
        for variant in variants.values():
            if variant is not unit:  # if it goes to the same cluster, several clusters must have that name
                clusters -= variant.clusters
    return {constraint.path for constraint in paths.constraints if constraint.clusters & clusters}


def _find_other_choices(paths: NamespacePaths, unit_words: set[str], choices: frozenset[str]) -> set[str]:
    """Return the paths of the constraints that name some of the choices, such as eu or us, but not the unit's."""
    chosen = unit_words & choices
    if not chosen:
        return set()
    return {
        path for path, words in paths.words_by_constraint_path.items() if words & choices and words.isdisjoint(chosen)
    }


def _group_variants(workloads: Iterable[Workload]) -> defaultdict[str, list[_Variants]]:
    """Return the groups of variants that each unit is in, by the name of the unit."""
    groups: dict[tuple[str, ObjectKey | str], _Variants] = defaultdict(dict)
    for workload in workloads:
        for pattern, name in _folder_patterns(workload.folder):
            groups[pattern, workload.subject.object_key][name] = workload.unit
            # An overlay can rename a workload, which then still has its place in the base.
            groups[pattern, workload.subject.place][name] = workload.unit

    by_unit = defaultdict(list)
    for variants in groups.values():
        if len(variants) > 1:
            for unit in variants.values():
                by_unit[unit.name].append(variants)
    return by_unit


def _folder_patterns(folder: str) -> Iterator[tuple[str, str]]:
    """Yield a folder with each name left open, and that name: ``web/eu`` gives ``:any/eu`` and ``web/:any``."""
    names = split_path(folder)
    for index, name in enumerate(names):
        if name not in _FOR_ALL:
            yield "/".join([*names[:index], ":any", *names[index + 1 :]]), name


def excuse_duplicates(unit: Documents, units: Sequence[Documents]) -> None:
    """Drop the warning that a constraint replaces another, if some unit gets only the earlier one."""
    latest: dict[ObjectKey, Subject] = {}
    excused = set()
    for subject in unit.subjects:
        earlier = latest.get(subject.object_key)
        if earlier and any(_gets_only_earlier(other, earlier, subject) for other in units):
            excused.add((DUPLICATE_OBJECT, subject.title, subject.file))
        latest[subject.object_key] = subject
    unit.warnings = [notice for notice in unit.warnings if (notice.name, notice.title, notice.file) not in excused]


def _gets_only_earlier(unit: Documents, earlier: Subject, later: Subject) -> bool:
    return later.file in unit.foreign_paths and earlier.file not in unit.foreign_paths
