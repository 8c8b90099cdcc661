"""Divides a unit of plain files whose workloads are for several environments, although no two have the same name.

Each environment with constraints gets a *part*, such as ``plain files for prod``. A workload whose path names no
environment is checked in each part. The constraints stay in the unit, so that all other units still find them.
"""

from collections import defaultdict
from collections.abc import Container, Iterator, Mapping

from podlaw.answers.placing.node_files import node_files
from podlaw.manifests.contents import Documents
from podlaw.manifests.state import EVERYWHERE, is_surrounding
from podlaw.manifests.subjects import LIMITING, Subject
from podlaw.repositories.foreign_constraints import NamespacePaths
from podlaw.repositories.gitops import is_deployer
from podlaw.repositories.units import PLAIN


def split_off_parts(
    unit: Documents, namespaces: Mapping[str, NamespacePaths], picked: Container[str]
) -> list[Documents]:
    """Move objects out of a unit, and return their parts. The constraints in the ``picked`` files reach all parts."""
    if _is_one_cluster(unit):
        return []

    parts: dict[str, Documents] = {}
    for namespace in sorted(unit.used_namespaces & namespaces.keys()):
        paths = namespaces[namespace]
        constraints = _find_constraints(unit, paths, picked)
        if len(constraints) <= 1 or paths.workload_names.isdisjoint(constraints):
            continue

        for environment, own in sorted(constraints.items()):
            part = parts.setdefault(environment, _make_part(unit, environment))
            part.foreign.update(*(others - own for others in constraints.values()))
        _move_objects(unit, {name: parts[name] for name in constraints}, namespace, paths)
    return [part for part in parts.values() if part.state.objects]


def note_possible_environments(paths: NamespacePaths, picked: Container[str]) -> None:
    """Record with each workload whose path names no environment the constraints of each one, if there are several."""
    owners = {constraint.path: constraint.owner for constraint in paths.constraints}
    by_unit: dict[str, dict[str, list[Subject]]] = {}
    for workload in paths.workloads:
        unit, subject = workload.unit, workload.subject
        if unit.name not in by_unit:
            found = {} if _is_one_cluster(unit) else _find_constraints(unit, paths, picked)
            by_unit[unit.name] = {
                environment: [item for path in sorted(own) for item in _constraints_at(path, owners[path], subject)]
                for environment, own in found.items()
            }
        if len(by_unit[unit.name]) > 1 and paths.words_in(workload.path).isdisjoint(paths.environments):
            unit.possible_environments[subject.namespace, subject.place] = by_unit[unit.name]


def _constraints_at(path: str, owner: Documents, workload: Subject) -> Iterator[Subject]:
    """Yield the constraints for the namespace of a workload that a plain file has, or a rendered unit."""
    for subject in owner.subjects:
        is_there = subject.kind in LIMITING and path in (subject.file, owner.name)
        if is_there and subject.namespace in (workload.namespace, EVERYWHERE):
            yield subject


def _is_one_cluster(unit: Documents) -> bool:
    return bool(unit.clusters or node_files(unit).nodes)


def _find_constraints(unit: Documents, paths: NamespacePaths, picked: Container[str]) -> dict[str, set[str]]:
    """Return the paths of the constraints that may reach a unit, by environment."""
    by_environment = defaultdict(set)
    for path, owner, _ in paths.constraints:
        environments = paths.constraint_words[path] & paths.environments
        is_left_out = path in unit.foreign and owner is not unit
        if not environments or is_left_out or path in picked:
            continue
        if owner is unit or owner.name == PLAIN or not owner.used_namespaces:
            for environment in environments:
                by_environment[environment].add(path)
    return by_environment


def _make_part(unit: Documents, environment: str) -> Documents:
    return Documents(
        name=f"{unit.name} for {environment}",
        ignored=unit.ignored,
        has_guessed_namespace=unit.has_guessed_namespace,
        foreign=set(unit.foreign),
        part_of=unit.name,
    )


def _serves_others(subject: Subject) -> bool:
    return subject.kind in LIMITING or is_surrounding(subject) or is_deployer(subject)


def _move_objects(unit: Documents, parts: Mapping[str, Documents], namespace: str, paths: NamespacePaths) -> None:
    """Move the objects of a namespace into the parts. Those of an environment without a part stay."""

    def homes_of(subject: Subject) -> list[Documents]:
        if subject.namespace != namespace or _serves_others(subject):
            return [unit]
        environments = paths.names_in(subject.file) & paths.environments
        return [part for name, part in parts.items() if name in environments or not environments] or [unit]

    subjects, unit.subjects = unit.subjects, []
    for subject in subjects:
        for home in homes_of(subject):
            home.subjects.append(subject)

    objects, unit.state.objects = unit.state.objects, []
    for subject in objects:
        for home in homes_of(subject):
            home.state.objects.append(subject)

    for subject in unit.state.unknown_users.pop(namespace, ()):
        for home in homes_of(subject):
            home.state.unknown_users[namespace].append(subject)
