"""Guesses from paths which constraints are for the environment of a HelmRelease.

A unit's name decides which constraints it gets, and ``charts/web`` does not say that its HelmRelease is in
``apps/prod``. So a chart can join the namespace of its release only if there is no environment to choose.

Suppose that each folder in the second column has a LimitRange ``bounds`` for the namespace of the release:

    HelmRelease in   LimitRanges in            applicable    foreign            needs a unit
    apps             limits                    limits                           no
    apps/prod        limits/dev, limits/prod   limits/prod   limits/dev         yes
    apps/eu          limits/eu, limits/us      limits/eu                        yes
    apps             limits/dev, limits/prod   both                             yes
    apps/prod        infra/dev-portal                        infra/dev-portal   yes

In the last row, the LimitRange is also *doubtful*, because ``dev-portal`` may be an application in production.
"""

from collections.abc import Iterable, Mapping, Sequence
from itertools import combinations
from typing import NamedTuple

from podlaw.manifests.problems.missing_constraints import EVERYWHERE, may_be_same
from podlaw.manifests.reach.folder_names import (
    closeness,
    differ_in_environment,
    environments_in,
    is_environment,
    split_path,
)
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import LIMIT_RANGE, LIMITING, QUOTA, Source, Subject

Folders = Mapping[Source | None, str]
"""The chart or overlay that each rendered source comes from."""


class Located(NamedTuple):
    """A constraint, the unit that defines it, and its plain file, chart or overlay."""

    constraint: Subject
    owner: Documents
    path: str

    @property
    def all_paths(self) -> tuple[str, ...]:
        """A LimitRange in ``limits/base`` is for development if ``limits/dev``, or a unit ``dev``, has rendered it."""
        return self.path, self.constraint.file, path_of(self.constraint, self.owner)


class EnvironmentGuess(NamedTuple):
    """What paths say about the constraints in one namespace of a release."""

    applicable: list[Subject]
    """All that may apply, whichever unit has them."""
    foreign: list[Subject]
    """Those with a path that names another environment."""
    doubtful: list[Located]
    """The foreign LimitRanges that only a part of a name rules out, if that leaves the release without any."""
    needs_unit: bool
    """Whether the namespace has constraints, or workloads under its quotas, that may be for another environment."""


def guess_environment(
    release_path: str, namespace: str, units: Sequence[Documents], folders: Folders
) -> EnvironmentGuess:
    """Sort the constraints of the input for the HelmRelease at a path."""

    def is_foreign(path: str) -> bool:
        return _mix_environments([release_path, path], namespace)

    def has_foreign_folder(item: Located) -> bool:
        return any(is_environment(name) and is_foreign(name) for path in item.all_paths for name in split_path(path))

    located = [
        Located(subject, unit, folders.get(subject.source, subject.file))
        for unit in units
        for subject in unit.subjects
        if subject.kind in LIMITING and _may_be_in(subject, namespace)
    ]
    possible = [item for item in located if not is_foreign(item.path)]
    applicable = [item.constraint for item in possible if not _has_better_variant(item, possible, release_path)]
    foreign = [item for item in located if any(map(is_foreign, item.all_paths))]
    foreign_here = [item for item in foreign if item.constraint.namespace in (namespace, EVERYWHERE)]

    doubtful = []
    if all(constraint.kind != LIMIT_RANGE for constraint in applicable):
        doubtful = [
            item for item in foreign_here if item.constraint.kind == LIMIT_RANGE and not has_foreign_folder(item)
        ]

    needs_unit = bool(foreign_here) or _leaves_choice(release_path, namespace, units)
    return EnvironmentGuess(applicable, [item.constraint for item in foreign], doubtful, needs_unit)


def _may_be_in(constraint: Subject, namespace: str) -> bool:
    """Whether a constraint may be deployed to a namespace. One that names no namespace may be deployed to any."""
    if constraint.has_guessed_namespace or constraint.namespace == EVERYWHERE:
        return True
    return may_be_same(constraint.namespace, namespace)


def _has_better_variant(item: Located, others: Iterable[Located], release_path: str) -> bool:
    key = item.constraint.kind, item.constraint.name
    variants = (other for other in others if (other.constraint.kind, other.constraint.name) == key)
    return any(_prefers(release_path, variant.path, item.path) for variant in variants)


def _prefers(release_path: str, path: str, other: str) -> bool:
    """Whether a release has the names that set a path apart: ``apps/eu`` prefers ``limits/eu`` to ``limits/us``."""
    release, first, second = (set(split_path(text)) for text in (release_path, path, other))
    only_in_first = first - second
    only_in_second = second - first
    return bool(only_in_first) and only_in_first <= release and release.isdisjoint(only_in_second)


def _leaves_choice(release_path: str, namespace: str, units: Sequence[Documents]) -> bool:
    """Whether the constraints of a namespace, or the workloads under its quotas, may not all be deployed together."""
    paths = {release_path}
    for kind in LIMITING:
        owned = [(constraint, unit) for unit in units for constraint in unit.state.constraints_in(namespace, kind)]
        owners = {unit.name for _, unit in owned}
        constraint_paths = {path_of(constraint, unit) for constraint, unit in owned}
        # `limits/eu.yaml` and `limits/us.yaml` have one owner, but only the first fits `apps/eu`.
        similarities = {closeness(release_path, path, counts_words=True) for path in constraint_paths}
        if len(owners) > 1 or len(similarities) > 1:
            return True
        paths |= constraint_paths

    if any(unit.state.constraints_in(namespace, QUOTA) for unit in units):
        for unit in units:
            paths.update(path_of(subject, unit) for subject in unit.subjects if subject.namespace == namespace)
    return _mix_environments(paths, namespace)


def _mix_environments(paths: Iterable[str], namespace: str) -> bool:
    """Whether two paths are for different environments. In a namespace such as ``shop-prod``, they never are."""
    if environments_in(namespace):
        return False
    one_per_environment = {frozenset(environments_in(path)): path for path in paths}
    return any(differ_in_environment(*pair) for pair in combinations(one_per_environment.values(), 2))


def path_of(subject: Subject, unit: Documents) -> str:
    """Return the plain file of an object, or the name of the unit that renders it."""
    is_rendered = subject.source is not None and subject.source.origin is not None
    return unit.name if is_rendered else subject.file
