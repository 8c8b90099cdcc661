"""Records the environments that a workload may be deployed to, if its path names none.

With ``limits/dev.yaml`` and ``limits/prod.yaml``, nothing says which of the two applies to ``apps/proxy.yaml``. Its
unit therefore gets this entry in ``possible_environments``, so that each environment can later be tried alone:

    {"dev": [the LimitRange in limits/dev.yaml], "prod": [the LimitRange in limits/prod.yaml]}
"""

from collections.abc import Iterator, Mapping

from podlaw.manifests.contents import ConstraintsByEnvironment, Documents
from podlaw.manifests.missing_constraints import EVERYWHERE
from podlaw.manifests.subjects import LIMITING, Subject
from podlaw.repositories.sharing.environment_units import group_constraint_paths, is_one_cluster
from podlaw.repositories.sharing.namespace_paths import NamespacePaths


def record_possible_environments(index: NamespacePaths, picked: set[str]) -> None:
    """Add the entries for one namespace. The user has chosen the ``picked`` files for all environments."""
    owners = {constraint.path: constraint.owner for constraint in index.constraints}
    by_unit: dict[str, ConstraintsByEnvironment] = {}
    for workload in index.workloads:
        unit = workload.unit
        if unit.name not in by_unit:
            by_unit[unit.name] = _collect_constraints(unit, index, picked, owners)
        by_environment = by_unit[unit.name]
        if len(by_environment) > 1 and index.words_in(workload.path).isdisjoint(index.environments):
            unit.possible_environments[index.namespace, workload.subject.place] = by_environment


def _collect_constraints(
    unit: Documents, index: NamespacePaths, picked: set[str], owners: Mapping[str, Documents]
) -> ConstraintsByEnvironment:
    """Return the constraints that may apply to a unit. ``owners`` has the unit that defines those at each path."""
    if is_one_cluster(unit):
        return {}
    constraints: ConstraintsByEnvironment = {}
    for environment, paths in group_constraint_paths(unit, index, picked).items():
        constraints[environment] = []
        for path in sorted(paths):
            constraints[environment] += _constraints_at(path, owners[path], index.namespace)
    return constraints


def _constraints_at(path: str, owner: Documents, namespace: str) -> Iterator[Subject]:
    """Yield the constraints for a namespace at a path, which is a plain file or the name of a rendered unit."""
    for subject in owner.subjects:
        is_at_path = path in (subject.file, owner.name)
        if is_at_path and subject.kind in LIMITING and subject.namespace in (namespace, EVERYWHERE):
            yield subject
