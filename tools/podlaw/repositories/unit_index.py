"""Looks up which units use a namespace, who defines its constraints, and which units are variants of each other."""

from collections import Counter, defaultdict
from collections.abc import Container, Sequence
from functools import cache
from typing import NamedTuple

from podlaw.manifests.contents import Documents
from podlaw.manifests.subjects import LIMITING, ObjectKey, Subject
from podlaw.repositories.folder_names import without_synonyms
from podlaw.repositories.settings import UnitSettings
from podlaw.repositories.tenants import Tenant, tenant_of


class OwnedConstraint(NamedTuple):
    """A LimitRange or quota, and its *owner*: the unit or unused file that defines it."""

    constraint: Subject
    owner: Documents
    is_loose: bool
    """Whether the owner is only plain or unused files, and so has no name to go by."""

    @property
    def path(self) -> str:
        """The path that may say what the constraint is for."""
        return self.constraint.file if self.is_loose else self.owner.name


class UnitIndex:
    """The units and their constraints, by namespace.

    The first of the ``units`` is that of the plain files. ``unused`` holds constraints, but is not deployed as it is.
    The constraints at the ``common_places`` apply to all, and have no owner.
    """

    def __init__(
        self,
        units: Sequence[Documents],
        unused: Sequence[Documents],
        declared: Sequence[UnitSettings],
        common_places: Container[str],
    ) -> None:
        self.plain_unit = units[0]
        self.units = {unit.name: unit for unit in units}
        self.normalized_names = set(map(without_synonyms, self.units))
        self.common_places = common_places
        self.declared_names = {entry.name for entry in declared}
        self.complete_names = {entry.name for entry in declared if entry.is_complete}
        """The units for which ``podlaw.yaml`` lists all that goes with them."""

        self.users: dict[str, dict[str, Documents]] = defaultdict(dict)
        """For each namespace, the units with workloads in it, by name."""
        for unit in units:
            for namespace in unit.used_namespaces:
                self.users[namespace][unit.name] = unit

        self.constraints: dict[str, list[OwnedConstraint]] = defaultdict(list)
        for owner in (*units, *unused):
            is_loose = owner is self.plain_unit or owner.name not in self.units
            for subject in owner.subjects:
                if subject.kind in LIMITING and subject.place not in common_places:
                    self.constraints[subject.namespace].append(OwnedConstraint(subject, owner, is_loose))

        self._unambiguous_clusters = _find_unambiguous_clusters(units)
        self.tenant = cache(self._make_tenant)
        self.variants = cache(self._find_variants)

    def share_cluster(self, unit: Documents, owner: Documents) -> bool:
        """Whether Argo CD or Flux certainly deploys both to one cluster."""
        return not unit.clusters.isdisjoint(self._unambiguous_clusters.get(id(owner), ()))

    def defines_constraints(self, unit: Documents, namespace: str) -> bool:
        """Whether a unit, or the one that it was split from, owns constraints in a namespace."""
        whole_unit = self.units[unit.split_from] if unit.split_from else unit
        return any(owned.owner is whole_unit for owned in self.constraints[namespace])

    def _make_tenant(self, name: str, namespace: str) -> Tenant:
        return tenant_of(self.units[name], namespace, name in self.declared_names)

    def _find_variants(self, name: str, namespace: str, kind: str) -> dict[str, bool]:
        """Return the names of the variants of a unit, each with whether it has constraints of a kind.

        Variants define the same workload or constraint, so that a cluster can only have one of them.
        """
        tenant = self.tenant(name, namespace)
        with_same_workload = {
            other for other in self.users[namespace] if tenant.is_variant_of(self.tenant(other, namespace))
        }

        names_by_owner = defaultdict(set)
        for owned in self.constraints[namespace]:
            if owned.constraint.kind == kind:
                names_by_owner[owned.owner.name].add(owned.constraint.name)
        own_names = names_by_owner.get(name, set())
        with_same_constraint = {other for other, names in names_by_owner.items() if names & own_names}

        variants = (with_same_workload | with_same_constraint) - {name}
        return {variant: variant in names_by_owner for variant in variants}


def _find_unambiguous_clusters(units: Sequence[Documents]) -> dict[int, frozenset[str]]:
    """Return the clusters of each unit by its ``id``, without the names that may mean several clusters.

    Each cluster can call itself `in-cluster`. An object that two units define there shows that there are several.
    """
    definitions: Counter[tuple[str, ObjectKey]] = Counter()
    for unit in units:
        definitions.update(_objects_in_clusters(unit))

    unambiguous = {}
    for unit in units:
        ambiguous = {cluster for cluster, key in _objects_in_clusters(unit) if definitions[cluster, key] > 1}
        unambiguous[id(unit)] = unit.clusters - ambiguous
    return unambiguous


def _objects_in_clusters(unit: Documents) -> set[tuple[str, ObjectKey]]:
    return {(cluster, subject.object_key) for cluster in unit.clusters for subject in unit.subjects}
