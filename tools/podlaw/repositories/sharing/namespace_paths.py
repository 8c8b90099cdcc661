"""Lists where the workloads and constraints of each namespace are, and takes their paths apart.

The *path* of an object is its plain file, or the name of the unit that renders it. If all paths begin with ``deploy/``,
then ``deploy/limits/prod-eu.yaml`` has:

    names   limits, prod-eu         its folders and its file, without the common beginning
    words   limits, prod-eu, prod   the names, and the environments in them
"""

from collections import defaultdict
from collections.abc import Container, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from podlaw.engine.values.grouping import grouped
from podlaw.manifests.problems.missing_constraints import EVERYWHERE
from podlaw.manifests.reach.folder_names import ENVIRONMENTS, environments_in, find_common_prefix, split_path
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import LIMITING, Subject
from podlaw.repositories.dividing.units import Units
from podlaw.repositories.inputs.files import real


class Constraint(NamedTuple):
    """Where a LimitRange or quota is, which unit defines it, and which clusters it is deployed to."""

    path: str
    owner: Documents
    clusters: frozenset[str]


class Workload(NamedTuple):
    """Where a workload is. ``folder`` is its path without the name of a file."""

    path: str
    folder: str
    unit: Documents
    subject: Subject


class NamespacePaths:
    """The paths of the workloads and constraints of one namespace."""

    def __init__(self, namespace: str, workloads: Sequence[Workload], constraints: Sequence[Constraint]) -> None:
        self.namespace = namespace
        self.workloads = workloads
        self.constraints = constraints
        self.environments = frozenset() if environments_in(namespace) else ENVIRONMENTS
        """The words that name an environment. None does in the namespace ``prod``, where all is for production."""

        workload_paths = {workload.path for workload in workloads}
        constraint_paths = {constraint.path for constraint in constraints}
        # The folders around all files say nothing, even if one is called `dev`.
        self._common_prefix = find_common_prefix(workload_paths | constraint_paths)
        self.workload_names = {name for path in workload_paths for name in self.names_in(path)}
        self.constraint_names = {name for path in constraint_paths for name in self.names_in(path)}
        self.words_by_constraint_path = {path: self.words_in(path) for path in constraint_paths}

    def names_in(self, path: str) -> set[str]:
        """Return the names of the folders and the file in a path."""
        names = split_path(path)
        length = len(self._common_prefix)
        if names[:length] == self._common_prefix:
            return set(names[length:])
        return set(names)

    def words_in(self, path: str) -> set[str]:
        """Like :meth:`names_in`, but ``prod-eu`` also gives ``prod``."""
        names = self.names_in(path)
        return names.union(*map(environments_in, names))


def locate_by_namespace(
    units: Units, everywhere: Container[str], clusters_by_file: Mapping[Path, set[str]]
) -> dict[str, NamespacePaths]:
    """Return the namespaces that have both workloads and constraints.

    ``everywhere`` has the places of the constraints that apply in all namespaces.
    """
    constraints = _locate_constraints(units, everywhere, clusters_by_file)
    namespaces = {}
    for namespace, workloads in _locate_workloads(units).items():
        if applicable := constraints[namespace] + constraints[EVERYWHERE]:
            namespaces[namespace] = NamespacePaths(namespace, workloads, applicable)
    return namespaces


def _locate_workloads(units: Units) -> dict[str, list[Workload]]:
    """Return the workloads by namespace."""
    workloads: list[Workload] = []
    for unit in units.plain:
        workloads += (Workload(item.file, str(Path(item.file).parent), unit, item) for item in unit.subjects)
    for unit in units.rendered:
        workloads += (Workload(unit.name, unit.name, unit, item) for item in unit.subjects)

    without_constraints = (workload for workload in workloads if workload.subject.kind not in LIMITING)
    return grouped(without_constraints, key=lambda workload: workload.subject.namespace)


def _locate_constraints(
    units: Units, everywhere: Container[str], clusters_by_file: Mapping[Path, set[str]]
) -> defaultdict[str, list[Constraint]]:
    """Return, by namespace, the constraints whose path may say what they are for."""
    by_namespace = defaultdict(list)
    for unit in units.plain:
        for subject in unit.subjects:
            if subject.kind in LIMITING:
                namespace = EVERYWHERE if subject.place in everywhere else subject.namespace
                clusters = frozenset(clusters_by_file.get(real(subject.file), ()))
                by_namespace[namespace].append(Constraint(subject.file, unit, clusters))
    for unit in units.rendered:
        if not unit.used_namespaces:  # otherwise, its own workloads tell more than its name
            for subject in unit.subjects:
                by_namespace[subject.namespace].append(Constraint(unit.name, unit, unit.clusters))
    return by_namespace
