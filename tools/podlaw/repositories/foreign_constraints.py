"""Tells from their paths which constraints are *foreign* to a unit, as those in ``limits/dev`` are to ``apps/prod``.

A name alone is no evidence. The unit must have constraints under its own name, or a *variant* that has: a folder with
the same workload, which cannot be in the same cluster. A unit that matches no environment keeps all constraints.
"""

from collections import defaultdict
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from itertools import chain, takewhile
from pathlib import Path
from typing import Final, NamedTuple

from podlaw.manifests.contents import Documents
from podlaw.manifests.missing_constraints import EVERYWHERE
from podlaw.manifests.misspellings import DUPLICATE_OBJECT
from podlaw.manifests.subjects import LIMITING, Subject
from podlaw.repositories.files import real
from podlaw.repositories.folder_names import ENVIRONMENTS, environments_in, split_path

_FOR_ALL: Final = {"all", "base", "common", "default", "global", "shared"}
"""The names of folders that are no environment, even beside one with the same workload."""


class Constraint(NamedTuple):
    """Where a LimitRange or quota is. ``path`` is its plain file, or the name of the unit that renders it."""

    path: str
    owner: Documents
    clusters: frozenset[str]


class Workload(NamedTuple):
    """Where a workload is. ``path`` is like that of a constraint, and ``folder`` lacks the name of the file."""

    path: str
    folder: str
    unit: Documents
    subject: Subject


class NamespacePaths:
    """The paths of the workloads and constraints of one namespace."""

    def __init__(self, namespace: str, workloads: Sequence[Workload], constraints: Sequence[Constraint]) -> None:
        self.workloads = workloads
        self.constraints = constraints
        # In the namespace `prod`, all is for production, wherever its file is.
        self.environments = frozenset() if environments_in(namespace) else ENVIRONMENTS

        # The folders around all files say nothing, even if one is called `dev`.
        paths = {workload.path for workload in workloads} | {constraint.path for constraint in constraints}
        levels = map(set, zip(*map(split_path, paths), strict=False))
        self._top = [name for (name,) in takewhile(lambda names: len(names) == 1, levels)]
        self.workload_names = {name for workload in workloads for name in self.names_in(workload.path)}
        self._constraint_names = {name for constraint in constraints for name in self.names_in(constraint.path)}
        self.constraint_words = {constraint.path: self.words_in(constraint.path) for constraint in constraints}

    def names_in(self, path: str) -> set[str]:
        """Return the names of the folders and the file in a path."""
        names = split_path(path)
        is_below_top = names[: len(self._top)] == self._top
        return set(names[len(self._top) :] if is_below_top else names)

    def words_in(self, path: str) -> set[str]:
        """Like :meth:`names_in`, but ``prod-eu`` also gives ``prod``."""
        names = self.names_in(path)
        return names.union(*map(environments_in, names))

    def find_foreign(self) -> Iterator[tuple[Documents, set[str]]]:
        """Yield each unit with the paths of the constraints that are foreign to it."""
        by_unit: dict[str, list[Workload]] = defaultdict(list)
        for workload in self.workloads:
            by_unit[workload.unit.name].append(workload)
        variants = _find_variants(self.workloads)
        for name, workloads in by_unit.items():
            yield workloads[0].unit, self._find_foreign_to(workloads, variants[name])

    def _find_foreign_to(self, workloads: Sequence[Workload], variants: Sequence[Mapping[str, Documents]]) -> set[str]:
        unit = workloads[0].unit
        words = set.intersection(*(self.names_in(workload.path) for workload in workloads)) | self.words_in(unit.name)

        foreign = set()
        if any(words & self.environments & its_words for its_words in self.constraint_words.values()):
            foreign |= self._find_named_otherwise(words, self.environments)
        for names in set(map(frozenset, variants)):
            if names & self._constraint_names:
                alternatives = names | self.environments if names & self.environments else names
                foreign |= self._find_named_otherwise(words, alternatives)

        # Argo CD and Flux outweigh names, unless a variant shows that several clusters have the same name.
        others = (other for group in variants for other in group.values() if other is not unit)
        clusters = unit.clusters.difference(*(other.clusters for other in others))
        return foreign - {constraint.path for constraint in self.constraints if constraint.clusters & clusters}

    def _find_named_otherwise(self, words: set[str], alternatives: frozenset[str]) -> set[str]:
        """Return the paths of the constraints that name some of the alternatives, but none that ``words`` has."""
        own = words & alternatives
        if not own:
            return set()
        return {path for path, named in self.constraint_words.items() if named & alternatives and not named & own}


def locate_workloads(plain: Iterable[Documents], rendered: Iterable[Documents]) -> dict[str, list[Workload]]:
    """Return the workloads by namespace."""
    workloads: list[Workload] = []
    for unit in plain:
        workloads += (Workload(item.file, str(Path(item.file).parent), unit, item) for item in unit.subjects)
    for unit in rendered:
        workloads += (Workload(unit.name, unit.name, unit, item) for item in unit.subjects)

    by_namespace = defaultdict(list)
    for workload in workloads:
        if workload.subject.kind not in LIMITING:
            by_namespace[workload.subject.namespace].append(workload)
    return by_namespace


def locate_constraints(
    plain: Iterable[Documents],
    rendered: Iterable[Documents],
    everywhere: Container[str],
    destinations: Mapping[Path, set[str]],
) -> dict[str, list[Constraint]]:
    """Return, by namespace, the constraints that can be foreign.

    ``everywhere`` has the places of those that apply in all namespaces, and ``destinations`` the clusters of each file.
    """
    by_namespace = defaultdict(list)
    for unit in plain:
        for subject in unit.subjects:
            if subject.kind in LIMITING:
                namespace = EVERYWHERE if subject.place in everywhere else subject.namespace
                clusters = frozenset(destinations.get(real(subject.file), ()))
                by_namespace[namespace].append(Constraint(subject.file, unit, clusters))
    for unit in rendered:
        if not unit.used_namespaces:  # otherwise, its own workloads tell more than its name
            for subject in unit.subjects:
                by_namespace[subject.namespace].append(Constraint(unit.name, unit, unit.clusters))
    return by_namespace


def pair_by_namespace(
    workloads: Mapping[str, list[Workload]], constraints: Mapping[str, list[Constraint]]
) -> dict[str, NamespacePaths]:
    """Return the namespaces that have both workloads and constraints."""
    namespaces = {}
    for namespace, its_workloads in workloads.items():
        if its_constraints := list(chain(constraints.get(namespace, ()), constraints.get(EVERYWHERE, ()))):
            namespaces[namespace] = NamespacePaths(namespace, its_workloads, its_constraints)
    return namespaces


def excuse_duplicates(unit: Documents, units: Sequence[Documents]) -> None:
    """Drop the warning that a constraint replaces another, if they are for different environments."""
    latest: dict[tuple[str, str, str], Subject] = {}
    excused = set()
    for subject in unit.subjects:
        earlier = latest.get(subject.object_key)
        if earlier and any(subject.file in other.foreign and earlier.file not in other.foreign for other in units):
            excused.add((DUPLICATE_OBJECT, subject.title, subject.file))
        latest[subject.object_key] = subject
    unit.warnings = [notice for notice in unit.warnings if (notice.name, notice.title, notice.file) not in excused]


def _find_variants(workloads: Iterable[Workload]) -> defaultdict[str, list[dict[str, Documents]]]:
    """Return the groups of variants of each unit. Their folders differ in one name, which is the key in a group."""
    groups: dict[tuple[object, ...], dict[str, Documents]] = defaultdict(dict)
    for _, folder, unit, subject in workloads:
        names = split_path(folder)
        for index, name in enumerate(names):
            if name not in _FOR_ALL:
                # An overlay can rename a workload, which then still has its place in the base.
                for identity in (subject.object_key, subject.place):
                    groups[identity, *names[:index], None, *names[index + 1 :]][name] = unit

    by_unit = defaultdict(list)
    for group in groups.values():
        if len(group) > 1:
            for unit in group.values():
                by_unit[unit.name].append(group)
    return by_unit
