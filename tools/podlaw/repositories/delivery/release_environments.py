"""Guesses from paths which constraints are for the environment of a HelmRelease.

A unit's name decides which constraints it gets, and ``charts/web`` does not say that its HelmRelease is in
``apps/prod``. So if there is an environment to choose, the unit of the release is named after that path too.

Suppose that each folder in the second column has a LimitRange ``bounds`` for the namespace of the release:

    HelmRelease in   LimitRanges in            applicable    foreign            leaves a choice
    apps             limits                    limits                           no
    apps/prod        limits/dev, limits/prod   limits/prod   limits/dev         yes
    apps/eu          limits/eu, limits/us      limits/eu                        yes
    apps             limits/dev, limits/prod   both                             yes
    apps/prod        infra/dev-portal                        infra/dev-portal   yes

In the last row, the LimitRange is also *doubtful*, because ``dev-portal`` may be an application in production.
If the release has no other, the user settles that doubt by listing it in the unit of the chart.
"""

from collections.abc import Iterable, Sequence
from itertools import combinations

from podlaw.manifests.problems.missing_constraints import EVERYWHERE, may_be_same
from podlaw.manifests.reach import folder_names
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import LIMIT_RANGE, LIMITING, QUOTA, Subject
from podlaw.repositories.deployers.gitops import Content
from podlaw.repositories.dividing.shared_constraints import Definition


def sort_constraints(
    release_path: str, namespace: str, contents: Iterable[Content], chart_unit: Documents
) -> tuple[list[Subject], list[Subject]]:
    """Return the constraints that may apply to the HelmRelease at a path, and those for another environment."""

    def is_foreign(path: str) -> bool:
        return _mix_environments([release_path, path], namespace)

    def is_doubtful(item: Definition) -> bool:
        names = (name for path in _list_paths(item) for name in folder_names.split_path(path))
        has_foreign_folder = any(folder_names.is_environment(name) and is_foreign(name) for name in names)
        is_here = item.constraint.namespace in (namespace, EVERYWHERE)
        return item.constraint.kind == LIMIT_RANGE and is_here and not has_foreign_folder

    located = _locate_constraints(namespace, contents)
    possible = [item for item in located if not is_foreign(item.path)]
    applicable = [item.constraint for item in possible if not _has_better_variant(item, possible, release_path)]
    lacks_limit_range = all(constraint.kind != LIMIT_RANGE for constraint in applicable)

    foreign: list[Subject] = []
    for item in located:
        if any(map(is_foreign, _list_paths(item))):
            is_settled = lacks_limit_range and item.owner is chart_unit and is_doubtful(item)
            (applicable if is_settled else foreign).append(item.constraint)
    return applicable, foreign


def _locate_constraints(namespace: str, contents: Iterable[Content]) -> list[Definition]:
    return [
        Definition(subject, content.unit, content.label)
        for content in contents
        for subject in content.subjects
        if subject.kind in LIMITING and _may_be_in(subject, namespace)
    ]


def _list_paths(item: Definition) -> tuple[str, ...]:
    """A LimitRange in ``limits/base`` is for development if ``limits/dev``, or a unit ``dev``, has rendered it."""
    return item.path, item.constraint.file, path_of(item.constraint, item.owner)


def _may_be_in(constraint: Subject, namespace: str) -> bool:
    """Whether a constraint may be deployed to a namespace. One that names no namespace may be deployed to any."""
    if constraint.has_guessed_namespace or constraint.namespace == EVERYWHERE:
        return True
    return may_be_same(constraint.namespace, namespace)


def _has_better_variant(item: Definition, others: Iterable[Definition], release_path: str) -> bool:
    key = item.constraint.kind, item.constraint.name
    variants = (other for other in others if (other.constraint.kind, other.constraint.name) == key)
    return any(_prefers(release_path, variant.path, item.path) for variant in variants)


def _prefers(release_path: str, path: str, other: str) -> bool:
    """Whether a release has the names that set a path apart: ``apps/eu`` prefers ``limits/eu`` to ``limits/us``."""
    release, first, second = (set(folder_names.split_path(text)) for text in (release_path, path, other))
    only_in_first = first - second
    only_in_second = second - first
    return bool(only_in_first) and only_in_first <= release and release.isdisjoint(only_in_second)


def leaves_choice(release_path: str, namespace: str, contents: Sequence[Content]) -> bool:
    """Whether the constraints of a namespace, or the workloads under its quotas, may not all be deployed together."""
    here = [item for item in _locate_constraints(namespace, contents) if item.constraint.namespace == namespace]
    for kind in LIMITING:
        of_kind = [item for item in here if item.constraint.kind == kind]
        owners = {item.owner.name for item in of_kind}
        # `limits/eu.yaml` and `limits/us.yaml` have one owner, but only the first fits `apps/eu`.
        similarities = {folder_names.closeness(release_path, item.path, counts_words=True) for item in of_kind}
        if len(owners) > 1 or len(similarities) > 1:
            return True

    paths = {release_path, *(path for item in here for path in _list_paths(item))}
    if any(item.constraint.kind == QUOTA for item in here):
        for content in contents:
            paths.update(path_of(item, content.unit) for item in content.subjects if item.namespace == namespace)
    return _mix_environments(paths, namespace)


def _mix_environments(paths: Iterable[str], namespace: str) -> bool:
    """Whether two paths are for different environments. In a namespace such as ``shop-prod``, they never are."""
    if folder_names.environments_in(namespace):
        return False
    one_per_environment = {frozenset(folder_names.environments_in(path)): path for path in paths}
    return any(folder_names.differ_in_environment(*pair) for pair in combinations(one_per_environment.values(), 2))


def path_of(subject: Subject, unit: Documents) -> str:
    """Return the plain file of an object, or the name of the unit that renders it."""
    is_rendered = subject.source is not None and subject.source.origin is not None
    return unit.name if is_rendered else subject.file
