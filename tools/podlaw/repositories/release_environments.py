"""Keeps the chart of a HelmRelease from being checked in another environment.

A unit's name decides which constraints it gets, and ``charts/web`` does not say that its HelmRelease is in
``apps/prod``. So a chart can join the namespace of its release only if there is no environment to choose.

Suppose that each folder in the second column has a LimitRange ``bounds`` for the namespace of the release:

    HelmRelease in   LimitRanges in            may apply     depends on the environment
    apps             limits                    limits        no
    apps/prod        limits/dev, limits/prod   limits/prod   yes, so the user must declare a unit
    apps/eu          limits/eu, limits/us      limits/eu     yes
    apps             limits/dev, limits/prod   both          yes

:func:`constraints_for` gives the third column, and :func:`depends_on_environment` the fourth.
"""

from collections.abc import Iterable, Mapping, Sequence
from itertools import combinations

from podlaw.manifests.contents import Documents
from podlaw.manifests.missing_constraints import EVERYWHERE, may_be_same
from podlaw.manifests.subjects import LIMITING, QUOTA, Source, Subject
from podlaw.repositories.folder_names import closeness, differ_in_environment, environments_in, split_path

Folders = Mapping[Source | None, str]
"""The chart or overlay that each rendered source comes from."""


def constraints_for(release_path: str, namespace: str, units: Sequence[Documents], folders: Folders) -> list[Subject]:
    """Return all constraints of the input that may apply to a release in a namespace, whichever unit has them."""
    defined = [subject for unit in units for subject in unit.subjects if subject.kind in LIMITING]
    located = [(item, folders.get(item.source, item.file)) for item in defined if _may_be_in(item, namespace)]
    possible = [(item, path) for item, path in located if not mix_environments([release_path, path], namespace)]
    constraints = []
    for constraint, path in possible:
        key = constraint.kind, constraint.name
        paths_of_variants = [item_path for item, item_path in possible if (item.kind, item.name) == key]
        if not any(_prefers(release_path, variant, path) for variant in paths_of_variants):
            constraints.append(constraint)
    return constraints


def _may_be_in(constraint: Subject, namespace: str) -> bool:
    """Whether a constraint may be deployed to a namespace. One that names no namespace may be deployed to any."""
    if constraint.has_guessed_namespace or constraint.namespace == EVERYWHERE:
        return True
    return may_be_same(constraint.namespace, namespace)


def _prefers(release_path: str, path: str, other: str) -> bool:
    """Whether a release has the names that set a path apart: ``apps/eu`` prefers ``limits/eu`` to ``limits/us``."""
    release, first, second = (set(split_path(text)) for text in (release_path, path, other))
    only_in_first = first - second
    only_in_second = second - first
    return bool(only_in_first) and only_in_first <= release and release.isdisjoint(only_in_second)


def depends_on_environment(release_path: str, namespace: str, units: Sequence[Documents]) -> bool:
    """Whether a namespace has constraints, or workloads under its quotas, that may be for another environment."""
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

    if any(has_foreign_constraint(unit, release_path, namespace, units) for unit in units):
        return True

    if any(unit.state.constraints_in(namespace, QUOTA) for unit in units):
        for unit in units:
            paths.update(path_of(subject, unit) for subject in unit.subjects if subject.namespace == namespace)
    return mix_environments(paths, namespace)


def has_foreign_constraint(unit: Documents, release_path: str, namespace: str, units: Sequence[Documents]) -> bool:
    """Whether a unit has a constraint whose file or owner is for another environment than a release.

    A LimitRange in ``limits/base`` is for development if the unit ``limits/dev`` has rendered it.
    """
    paths = set()
    for kind in LIMITING:
        for constraint in unit.state.constraints_in(namespace, kind):
            paths.add(constraint.file)
            paths.update(path_of(constraint, owner) for owner in units if _owns(owner, constraint))
    return any(mix_environments([release_path, path], namespace) for path in paths)


def _owns(unit: Documents, constraint: Subject) -> bool:
    return any(subject.source is constraint.source for subject in unit.subjects)


def mix_environments(paths: Iterable[str], namespace: str) -> bool:
    """Whether two paths are for different environments. In a namespace such as ``shop-prod``, they never are."""
    if environments_in(namespace):
        return False
    one_per_environment = {frozenset(environments_in(path)): path for path in paths}
    return any(differ_in_environment(*pair) for pair in combinations(one_per_environment.values(), 2))


def path_of(subject: Subject, unit: Documents) -> str:
    """Return the plain file of an object, or the name of the unit that renders it."""
    is_rendered = subject.source is not None and subject.source.origin is not None
    return unit.name if is_rendered else subject.file
