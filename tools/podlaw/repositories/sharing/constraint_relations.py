"""Judges whether a constraint of one unit, its *owner*, is in the same cluster as another unit in its namespace.

What Argo CD or Flux says comes first. Otherwise a constraint is LIKELY to apply, unless a clue speaks against it:

    clue                unit      owner           circumstance
    These rule it out (APART):
    other example       web       examples/demo
    other environment   web/dev   limits/prod     `dev` is the whole name of the folder
    only for owner      web       api             both are in `default`, and each has a LimitRange
    better owner        web/eu    limits/us       there is a limits/eu

    These only cast doubt on it (UNKNOWN):
    other environment   web-dev   limits/prod     there is no limits/dev
    only for owner      web       api             both are in `default`, and only api has a LimitRange
    better unit         web/eu    api/us          there is a web/us
    optional            web       api/large       api/small has no LimitRange

*Variants*, such as ``web/eu`` and ``web/us``, define the same workload or constraint, so that a cluster can only have
one of them.
"""

from enum import Enum, auto
from functools import cached_property
from pathlib import PurePosixPath
from typing import Final

from podlaw.manifests.reach.clusters import are_apart
from podlaw.manifests.reach.folder_names import closeness, differ_in_environment, environments_in, is_environment
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import is_from_chart
from podlaw.repositories.dividing.shared_constraints import Definition
from podlaw.repositories.sharing.tenants import Tenant, example_of
from podlaw.repositories.sharing.unit_index import UnitIndex

_DEFAULT_NAMESPACE: Final = "default"
"""Units that name no namespace are all in this one, and may have nothing to do with each other."""


class Relation(Enum):
    """Whether a constraint is in the cluster of a unit."""

    CERTAIN = auto()
    """Argo CD or Flux says so."""
    LIKELY = auto()
    """Nothing speaks against it, so the constraint is applied unless a different one competes with it."""
    UNKNOWN = auto()
    """The constraint is not applied, and may compete with those that are."""
    APART = auto()
    """The constraint does not concern the unit."""


def judge_relation(unit: Documents, definition: Definition, index: UnitIndex) -> Relation:
    """Return whether a constraint of another unit, or of an unused file, is in the cluster of a unit."""
    owner = definition.owner
    is_for_other_environment = definition.constraint.file in unit.foreign_paths or owner.name in unit.foreign_paths
    if is_for_other_environment or are_apart(unit.clusters, owner.clusters):
        return Relation.APART

    clues = _Clues(unit, definition, index)
    is_deployed_together = index.share_cluster(unit, owner)
    if not is_deployed_together and (unit.name in index.fully_declared_names or clues.rule_out()):
        return Relation.APART
    if _is_sharing_barred(unit, owner, index):
        return Relation.UNKNOWN
    if is_deployed_together and unit.clusters <= index.clusters_with(definition.constraint):
        return Relation.CERTAIN  # otherwise, there are only clues for its other clusters
    return Relation.UNKNOWN if clues.cast_doubt() else Relation.LIKELY


def _is_sharing_barred(unit: Documents, owner: Documents, index: UnitIndex) -> bool:
    """Whether the owner is not deployed, or podlaw.yaml lists all that goes with either of the two."""
    is_unused_file = owner.name not in index.units
    return is_unused_file or unit.name in index.fully_declared_names or owner.name in index.fully_declared_names


class _Clues:
    """What names and contents say about one unit and one constraint. The table above has an example of each clue."""

    def __init__(self, unit: Documents, definition: Definition, index: UnitIndex) -> None:
        self._unit = unit
        self._owner = definition.owner
        self._has_named_owner = index.is_named(definition.owner)
        self._constraint = definition.constraint
        self._constraint_path = definition.path
        self._namespace = definition.constraint.namespace
        self._index = index

    def rule_out(self) -> bool:
        """Whether the constraint does not concern the unit."""
        return (
            self._is_in_other_example()
            or (self._names_other_environment and self._has_own_environment())
            or (self._may_be_only_for_owner and self._is_independent())
            or self._has_better_owner()
        )

    def cast_doubt(self) -> bool:
        """Whether the constraint may not concern the unit."""
        return (
            self._names_other_environment
            or self._may_be_only_for_owner
            or self._has_better_unit()
            or self._is_optional()
        )

    def _is_in_other_example(self) -> bool:
        """Whether the constraint belongs to an example that nothing deploys, and that the unit takes no files from."""
        folder = self._owner.name if self._has_named_owner else str(PurePosixPath(self._constraint.file).parent)
        example = example_of(folder)
        if self._owner.clusters or not example:
            return False
        paths = (self._unit.name, *self._tenant(self._unit).files)
        return not any(f"{path}/".startswith(f"{example}/") for path in paths)

    @cached_property
    def _names_other_environment(self) -> bool:
        """Whether the paths of the unit and of the constraint name different environments."""
        unit = self._unit
        if environments_in(self._namespace):  # the namespace settles it, whatever the paths say
            return False
        # The name `plain files` says nothing, but those of its files may.
        paths = self._tenant(unit).files if unit is self._index.plain_unit else [unit.name]
        return all(differ_in_environment(path, self._constraint_path) for path in paths)

    def _has_own_environment(self) -> bool:
        """Whether the environment of the unit is more than a word in its path."""
        is_declared = self._unit.name in self._index.declared_names
        is_whole_name = is_environment(PurePosixPath(self._unit.name).name)
        return is_declared or is_whole_name or self._environment_has_constraints()

    def _environment_has_constraints(self) -> bool:
        """Whether the path of another constraint of this kind names the environment of the unit."""
        environments = environments_in(self._unit.name) - environments_in(self._constraint_path)
        return any(
            other.constraint.kind == self._constraint.kind and environments & environments_in(other.path)
            for other in self._index.definitions[self._namespace]
        )

    @cached_property
    def _may_be_only_for_owner(self) -> bool:
        """Whether the owner has workloads of its own, and may be in the namespace of the unit only by chance."""
        owner_has_workloads = self._owner.name in self._index.units_by_namespace[self._namespace]
        if not self._has_named_owner or not owner_has_workloads or self._is_plain_file_of_all_clusters():
            return False

        unit, owner = self._tenant(self._unit), self._tenant(self._owner)
        if unit.files & owner.files:  # both have the namespace from a common base
            return True
        return self._namespace == _DEFAULT_NAMESPACE and not _offers_quota(owner, unit)

    def _is_plain_file_of_all_clusters(self) -> bool:
        """Whether the constraint has an owner only because the plain files are divided by cluster."""
        source = self._constraint.source
        clusters = self._index.clusters_with(self._constraint)
        return source is not None and not source.origin and len(clusters) > 1 and clusters == self._index.all_clusters

    def _is_independent(self) -> bool:
        """Whether the unit brings its own constraints, or the owner is a chart that could be installed anywhere."""
        is_chart_without_namespace = self._namespace == _DEFAULT_NAMESPACE and is_from_chart(self._constraint)
        return is_chart_without_namespace or self._index.defines_constraints(self._unit, self._namespace)

    def _has_better_owner(self) -> bool:
        """Whether the unit is itself a variant of the owner, or its name fits another variant better."""
        if not self._has_named_owner:
            return False
        name = self._unit.name
        variants = self._variants(self._owner)
        to_owner = closeness(name, self._owner.name)
        return any(variant == name or closeness(name, variant) > to_owner for variant in variants)

    def _has_better_unit(self) -> bool:
        """Whether the path of the constraint fits a variant of the unit better."""
        path = self._constraint_path
        to_unit = closeness(self._unit.name, path)
        return any(closeness(variant, path) > to_unit for variant in self._variants(self._unit))

    def _is_optional(self) -> bool:
        """Whether the owner has a variant without such a constraint, whose name fits the unit just as well."""
        if not self._has_named_owner:
            return False
        to_owner = closeness(self._unit.name, self._owner.name)
        owners = self._index.names_by_owner(self._namespace, self._constraint.kind).keys()
        unconstrained = self._variants(self._owner) - owners
        return any(closeness(self._unit.name, name) == to_owner for name in unconstrained)

    def _tenant(self, unit: Documents) -> Tenant:
        """Return what a unit has in this namespace: its workloads, their files, and its quotas."""
        return self._index.tenant(unit.name, self._namespace)

    def _variants(self, unit: Documents) -> set[str]:
        return self._index.variants(unit.name, self._namespace, self._constraint.kind)


def _offers_quota(owner: Tenant, other: Tenant) -> bool:
    """Whether an owner defines a quota that another unit is likely to rely on."""
    # A chart stands alone if it is in `default` only because nothing says where it is installed.
    return owner.has_own_quota and not owner.stands_alone and not other.has_own_quota
