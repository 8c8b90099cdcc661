"""Decides which LimitRanges and quotas of the input could reach a workload. Only these facts rule one out:

namespaces     both objects name a namespace, and the names differ
settings       podlaw.yaml lists all that goes with the unit, or lists both units
variants       both units define the same object, as ``web/test`` and ``web/prd`` do, so that no cluster has both
pairing        a variant of the unit has got it by name: ``limits/prd`` goes with ``web/prd``, not ``web/test``
environments   whole names in their paths give different environments, as in ``web/dev`` and ``limits/prod``
replacement    the user has passed another constraint of the same kind and name, which wins
clusters       they go to Flux clusters that each have a bootstrap Kustomization, or to different destinations

A *unit* is a chart, an overlay or a set of plain files. A ``Position`` says where an object of a unit is deployed, and
a ``Group`` holds the workloads at one position. A constraint is *applied* if podlaw evaluates them with it. With
``-f``, the user can name *common* files for all units, or *pick* files for all units and all environments.
"""

from collections import defaultdict
from collections.abc import Hashable, Iterable
from functools import cache

from podlaw.engine.values.grouping import grouped
from podlaw.manifests.problems.missing_constraints import EVERYWHERE, may_be_same
from podlaw.manifests.problems.variables import VARIABLE
from podlaw.manifests.reach.clusters import are_apart
from podlaw.manifests.reach.groups import Group
from podlaw.manifests.reach.layout import Layout
from podlaw.manifests.reach.positions import Constraint, Position, are_disjoint
from podlaw.manifests.reach.unit_variants import UnitVariants


class Reach:
    """Says which constraints could reach which workloads. It keeps both by the namespace of their position."""

    def __init__(self, constraints: Iterable[Constraint], workloads: Iterable[Group], layout: Layout) -> None:
        self.layout = layout
        self.constraints: dict[str, list[Constraint]] = defaultdict(list)
        self._certain_clusters: dict[tuple[str, Hashable], set[str]] = defaultdict(set)
        """The clusters that certainly get a constraint, or an equal one from another unit."""
        for constraint in constraints:
            self.constraints[constraint.position.namespace].append(constraint)
            self._certain_clusters[constraint.position.namespace, constraint.content] |= constraint.certain_clusters
        self.workloads = grouped(workloads, key=lambda group: group.position.namespace)

        self._variable_namespaces = list(filter(VARIABLE.search, self.constraints))
        self.candidates = cache(self._find_candidates)
        self._variants = UnitVariants(self.workloads)

    def could_reach(self, position: Position, file: str | None, workloads: Group) -> bool:
        """Whether no fact keeps an object from some workloads. The ``file`` matters only for a constraint."""
        other = workloads.position
        namespaces = position.namespace, other.namespace
        if EVERYWHERE not in namespaces and not may_be_same(*namespaces):
            return False
        if file in self.layout.picked_files:
            return True
        if are_disjoint(position.environments, other.environments):
            return False
        is_for_all_units = file in self.layout.common_files
        return is_for_all_units or not self.are_units_apart(position, other)

    def may_meet(self, podless: Group, workloads: Group) -> bool:
        """Whether no fact keeps some objects without Pods, such as autoscalers, from some workloads."""
        unit = podless.position.unit
        path = podless.subjects[0].file if unit.name in self.layout.plain_file_units else unit.name
        if not self.could_reach(podless.position, None, workloads):
            return False
        return not self._variants.list_named_like(path, workloads)  # `hpa/prd.yaml` is not meant for `web/test`

    def comes_with(self, constraint: Constraint, position: Position) -> bool:
        """Whether a constraint is certainly deployed wherever the object at a position is."""
        file = constraint.subject.file
        is_for_all = file in self.layout.picked_files or file in self.layout.common_files
        if is_for_all or constraint.position.applied_with == position.applied_with:  # same chart, overlay or file
            return True
        clusters = self._certain_clusters[constraint.position.namespace, constraint.content]
        return bool(position.clusters) and position.clusters <= clusters

    def are_units_apart(self, first: Position, second: Position) -> bool:
        """Whether the settings, the clusters or a common object show that two units are never deployed together."""
        if first.unit is second.unit:
            return False
        if self.layout.are_listed_apart(second.unit, first.unit):
            return True
        in_other_clusters = are_apart(first.clusters, second.clusters, self.layout.deployments.are_different)
        return in_other_clusters or self._variants.collide(first, second)

    def _find_candidates(self, workloads: Group) -> list[Constraint]:
        """Return the constraints that could reach some workloads, including the applied ones."""
        namespace = workloads.position.namespace
        is_known = namespace != EVERYWHERE and not VARIABLE.search(namespace)
        namespaces = [namespace, EVERYWHERE, *self._variable_namespaces] if is_known else self.constraints
        nearby = (constraint for name in namespaces for constraint in self.constraints.get(name, ()))
        return [constraint for constraint in nearby if self.is_candidate(constraint, workloads)]

    def is_candidate(self, constraint: Constraint, workloads: Group) -> bool:
        """Whether no fact rules out a constraint for some workloads."""
        if not self.could_reach(constraint.position, constraint.subject.file, workloads):
            return False
        if workloads.has_got(constraint):  # it is applied, so it is neither replaced nor meant for another variant
            return True
        if self._is_replaced(constraint, workloads):
            return False
        variants = self._variants.list_named_like(constraint.path, workloads)
        is_paired_with_variant = any(variant.has_got(constraint) for variant in variants)
        return not is_paired_with_variant

    def _is_replaced(self, constraint: Constraint, workloads: Group) -> bool:
        """Whether the user wants an applied constraint instead of this one, which has the same kind and name.

        That is so if the user has picked either file. It is also so if the user has put both into one unit in a chosen
        order, in one file or as in ``-f old.yaml new.yaml``. The order of the files in a folder says nothing.
        """
        unapplied = constraint.subject
        if constraint.position.namespace not in (workloads.namespace, EVERYWHERE):
            return False
        for applied in workloads.applied:
            if (applied.kind, applied.name) != (unapplied.kind, unapplied.name):
                continue
            if unapplied.file in self.layout.picked_files or applied.file in self.layout.picked_files:
                return True
            is_from_folder = applied.source is not None and applied.source.is_discovered
            has_chosen_order = applied.file == unapplied.file or not is_from_folder
            if has_chosen_order and applied.namespace == unapplied.namespace:
                return applied.place in {subject.place for subject in constraint.position.unit.subjects}
        return False
