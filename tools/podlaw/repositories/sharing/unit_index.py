"""Looks up which units use a namespace, who defines its constraints, and which units are variants of each other."""

from collections import Counter, defaultdict
from collections.abc import Container, Hashable, Sequence
from functools import cache

from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import LIMITING, ObjectKey, Subject, describe_constraint
from podlaw.repositories.dividing.planning import Planner
from podlaw.repositories.dividing.shared_constraints import Definition, shared_by_namespace
from podlaw.repositories.dividing.units import Units
from podlaw.repositories.sharing.tenants import Tenant, tenant_of


class UnitIndex:
    """The units and their constraints, by namespace.

    The constraints at the ``common_places`` apply to all, and have no owner.
    """

    def __init__(self, units: Units, unused: list[Documents], planner: Planner, common_places: Container[str]) -> None:
        self.plain_unit = units.plain_unit
        self.units = {unit.name: unit for unit in units.all}
        self.all_clusters = {cluster for unit in units.all for cluster in unit.clusters}
        self.common_places = common_places
        self.declared_names = planner.declared_names
        self.fully_declared_names = {entry.name for entry in planner.declared_layouts if entry.is_complete}
        """The units for which ``podlaw.yaml`` lists all that goes with them."""

        self.units_by_namespace: dict[str, dict[str, Documents]] = defaultdict(dict)
        """For each namespace, the units with workloads in it, by name."""
        for unit in units.all:
            for namespace in unit.used_namespaces:
                self.units_by_namespace[namespace][unit.name] = unit

        self.definitions: dict[str, list[Definition]] = defaultdict(list)
        self._clusters_by_constraint: dict[Hashable, set[str]] = defaultdict(set)
        for owner in (*units.all, *unused):
            for subject in owner.subjects:
                if subject.kind in LIMITING and subject.place not in common_places:
                    path = owner.name if self.is_named(owner) else subject.file
                    self.definitions[subject.namespace].append(Definition(subject, owner, path))
                    self._clusters_by_constraint[subject.namespace, describe_constraint(subject)] |= owner.clusters

        self._unambiguous_clusters = _find_unambiguous_clusters(units.all)
        self.tenant = cache(self._make_tenant)
        self.variants = cache(self._find_variants)
        self.names_by_owner = cache(self._group_names)
        self.stored = cache(self._find_stored)

    def is_named(self, owner: Documents) -> bool:
        """Whether the name of an owner says something, unlike that of ``plain files`` or of an unused file."""
        return owner is not self.plain_unit and owner.name in self.units

    def share_cluster(self, unit: Documents, owner: Documents) -> bool:
        """Whether Argo CD or Flux certainly deploys both to one cluster."""
        return not unit.clusters.isdisjoint(self._unambiguous_clusters.get(owner.name, ()))

    def are_listed_apart(self, unit: Documents, owner: Documents) -> bool:
        """Whether ``podlaw.yaml`` shows that the constraints of an owner do not go with a unit."""
        is_listed = unit.name in self.fully_declared_names
        are_both_listed = {owner.name, unit.name} <= self.declared_names
        return (is_listed or are_both_listed) and not self.share_cluster(unit, owner)

    def clusters_with(self, constraint: Subject) -> set[str]:
        """Return the clusters that get a constraint, or an equal one from another unit."""
        return self._clusters_by_constraint[constraint.namespace, describe_constraint(constraint)]

    def defines_constraints(self, unit: Documents, namespace: str) -> bool:
        """Whether a unit, or the one that it was split from, owns constraints in a namespace."""
        whole_unit = self.units[unit.split_from] if unit.split_from else unit
        return any(definition.owner is whole_unit for definition in self.definitions[namespace])

    def _make_tenant(self, name: str, namespace: str) -> Tenant:
        return tenant_of(self.units[name], namespace, name in self.declared_names)

    def _find_variants(self, name: str, namespace: str, kind: str) -> set[str]:
        """Return the units with the same workload as a unit, or the same constraint of a kind, in a namespace."""
        tenant = self.tenant(name, namespace)
        with_same_workload = {
            other for other in self.units_by_namespace[namespace] if tenant.is_variant_of(self.tenant(other, namespace))
        }
        names_by_owner = self.names_by_owner(namespace, kind)
        own_names = names_by_owner.get(name, set())
        with_same_constraint = {other for other, names in names_by_owner.items() if names & own_names}
        return (with_same_workload | with_same_constraint) - {name}

    def _group_names(self, namespace: str, kind: str) -> dict[str, set[str]]:
        """Return the names of the constraints of a kind in a namespace, by the name of their owner."""
        names: dict[str, set[str]] = {}
        for constraint, owner, _ in self.definitions[namespace]:
            if constraint.kind == kind:
                names.setdefault(owner.name, set()).add(constraint.name)
        return names

    def _find_stored(self, owner: str, foreign: frozenset[str]) -> dict[str, list[Subject]]:
        """Return an owner's constraints by namespace, as a cluster would store them.

        Those in the ``foreign`` files are for another environment, and do not replace others of the same name.
        """
        return shared_by_namespace(self.units[owner].state.objects, foreign)


def _find_unambiguous_clusters(units: Sequence[Documents]) -> dict[str, frozenset[str]]:
    """Return the clusters of each unit by its name, without the names that may mean several clusters.

    Each cluster can call itself `in-cluster`. An object that two units define there shows that there are several.
    """
    definitions = Counter(key for unit in units for key in _objects_in_clusters(unit))

    unambiguous = {}
    for unit in units:
        ambiguous = {cluster for cluster, key in _objects_in_clusters(unit) if definitions[cluster, key] > 1}
        unambiguous[unit.name] = unit.clusters - ambiguous
    return unambiguous


def _objects_in_clusters(unit: Documents) -> set[tuple[str, ObjectKey]]:
    return {(cluster, subject.object_key) for cluster in unit.clusters for subject in unit.subjects}
