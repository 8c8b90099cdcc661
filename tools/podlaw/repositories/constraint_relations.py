"""Judges whether a constraint of one unit, its *owner*, is in the same cluster as another unit in its namespace.

What Argo CD or Flux says comes first. Otherwise files prove nothing, and a constraint is LIKELY to apply unless a clue
speaks against it:

    clue               unit       owner            circumstance                                 relation
    other example      web        examples/demo                                                 APART
    environment        web/dev    limits/prod      there is a limits/dev                        APART
                                                   there is none                                UNKNOWN
    private            web        api              both in `default`, each with a LimitRange    APART
                                                   both in `default`, only api with one         UNKNOWN
    better owner       web/eu     limits/us        limits/eu is a variant of the owner          APART
    better receiver    web/eu     api/us           web/us is a variant of the unit              UNKNOWN
    optional           web        api/large        its variant api/small has no LimitRange      UNKNOWN

- *Variants* define the same workload or constraint, so that a cluster can only have one of them.
- The *plain unit* collects the files that belong to no other unit.
- A constraint is *loose* if it is in the plain unit or in an unused file. Its owner then has no name to go by.
- A unit is *complete* if podlaw.yaml lists all that goes with it. It neither takes constraints nor gives any.
- A *tenant* is a unit as seen from one namespace: its workloads, their files, and its quotas there.
"""

from enum import Enum, auto
from pathlib import PurePosixPath
from typing import Final

from podlaw.manifests.contents import Documents
from podlaw.repositories.clusters import are_apart
from podlaw.repositories.folder_names import (
    closeness,
    differ_in_environment,
    environments_in,
    is_environment,
    without_synonyms,
)
from podlaw.repositories.tenants import Tenant, example_of, is_from_chart
from podlaw.repositories.unit_index import OwnedConstraint, UnitIndex

_DEFAULT_NAMESPACE: Final = "default"
"""Units that name no namespace are all in this one, and may have nothing to do with each other."""


class Relation(Enum):
    """Whether a constraint is in the cluster of a unit."""

    CERTAIN = auto()
    """Argo CD or Flux says so."""
    LIKELY = auto()
    """Nothing speaks against it, so the constraint is applied unless a different one competes with it."""
    UNKNOWN = auto()
    """The constraint is not applied, and counts as missing in the unit."""
    APART = auto()
    """The constraint does not concern the unit."""


def judge_relation(unit: Documents, owned: OwnedConstraint, index: UnitIndex) -> Relation:
    """Return whether a constraint of another unit, or of an unused file, is in the cluster of a unit."""
    owner = owned.owner
    is_foreign = owned.constraint.file in unit.foreign_paths or owner.name in unit.foreign_paths
    if is_foreign or are_apart(unit, owner):
        return Relation.APART

    if index.share_cluster(unit, owner):
        return _judge_in_shared_cluster(unit, owned, index)
    return _judge_by_clues(unit, owned, index)


def _judge_in_shared_cluster(unit: Documents, owned: OwnedConstraint, index: UnitIndex) -> Relation:
    """Judge units that Argo CD or Flux deploys to one cluster. They are never APART."""
    if _is_sharing_barred(unit, owned.owner, index):
        return Relation.UNKNOWN
    if unit.clusters <= owned.owner.clusters:
        return Relation.CERTAIN

    # The unit also goes to other clusters, for which there are only clues.
    clues = _Clues(unit, owned, index)
    if clues.judge_environment() is Relation.LIKELY and clues.judge_privacy() is Relation.LIKELY:
        return clues.judge_variants()
    return Relation.UNKNOWN


def _judge_by_clues(unit: Documents, owned: OwnedConstraint, index: UnitIndex) -> Relation:
    """Go through the table above. APART wins over UNKNOWN, which wins over LIKELY."""
    clues = _Clues(unit, owned, index)
    if unit.name in index.complete_names or clues.is_in_other_example():
        return Relation.APART
    by_environment = clues.judge_environment()
    if by_environment is Relation.APART:
        return Relation.APART
    by_privacy = clues.judge_privacy()
    if by_privacy is Relation.APART or clues.has_better_owner():
        return Relation.APART

    if Relation.UNKNOWN in (by_environment, by_privacy) or _is_sharing_barred(unit, owned.owner, index):
        return Relation.UNKNOWN
    return clues.judge_variants()


def _is_sharing_barred(unit: Documents, owner: Documents, index: UnitIndex) -> bool:
    """Whether the owner's constraints must not be applied to the unit, whatever the clues say."""
    is_unused_file = owner.name not in index.units
    return is_unused_file or unit.name in index.complete_names or owner.name in index.complete_names


class _Clues:
    """What names and contents say about one unit and one constraint. The table above has an example of each clue."""

    def __init__(self, unit: Documents, owned: OwnedConstraint, index: UnitIndex) -> None:
        self._unit = unit
        self._owned = owned
        self._owner = owned.owner
        self._constraint = owned.constraint
        self._namespace = owned.constraint.namespace
        self._index = index

    def is_in_other_example(self) -> bool:
        """Whether the constraint belongs to an example that nothing deploys, and that the unit takes no files from."""
        folder = str(PurePosixPath(self._constraint.file).parent) if self._owned.is_loose else self._owner.name
        example = example_of(folder)
        if self._owner.clusters or not example:
            return False
        paths = (self._unit.name, *self._tenant(self._unit).files)
        return not any(f"{path}/".startswith(f"{example}/") for path in paths)

    def judge_environment(self) -> Relation:
        """Compare the environments that the two paths name."""
        unit = self._unit
        if environments_in(self._namespace):  # the namespace settles it, whatever the paths say
            return Relation.LIKELY
        # The name of the plain unit says nothing, but those of its files may.
        paths = self._tenant(unit).files if unit is self._index.plain_unit else [unit.name]
        if not all(differ_in_environment(path, self._owned.path) for path in paths):
            return Relation.LIKELY

        # They differ, which is proof only if the environment of the unit is more than a name.
        is_declared = unit.name in self._index.declared_names
        if is_declared or self._owner_has_folder_for_unit() or self._environment_has_constraints():
            return Relation.APART
        return Relation.UNKNOWN

    def _owner_has_folder_for_unit(self) -> bool:
        """Whether there is a ``platform/dev``, for the unit ``web/dev`` and the owner ``platform/prod``."""
        environment = PurePosixPath(self._unit.name).name
        if self._owned.is_loose or not is_environment(environment):
            return False
        sibling = PurePosixPath(self._owner.name).parent / environment
        return without_synonyms(str(sibling)) in self._index.normalized_names

    def _environment_has_constraints(self) -> bool:
        """Whether the path of another constraint of this kind names the environment of the unit."""
        environments = environments_in(self._unit.name) - environments_in(self._owned.path)
        return any(
            other.constraint.kind == self._constraint.kind and environments & environments_in(other.path)
            for other in self._index.constraints[self._namespace]
        )

    def judge_privacy(self) -> Relation:
        """Judge whether the constraint is meant only for the workloads of its owner."""
        owner_has_workloads = self._owner.name in self._index.users[self._namespace]
        if self._owned.is_loose or not owner_has_workloads:
            return Relation.LIKELY

        # Sharing a namespace proves little if both units are built from the same files, or if it is `default`.
        unit, owner = self._tenant(self._unit), self._tenant(self._owner)
        is_default = self._namespace == _DEFAULT_NAMESPACE
        may_meet_by_chance = is_default and not _offers_quota(owner, unit)
        if unit.files.isdisjoint(owner.files) and not may_meet_by_chance:
            return Relation.LIKELY

        is_chart_without_namespace = is_default and is_from_chart(self._constraint)
        if is_chart_without_namespace or self._index.defines_constraints(self._unit, self._namespace):
            return Relation.APART
        return Relation.UNKNOWN

    def has_better_owner(self) -> bool:
        """Whether the unit is itself a variant of the owner, or its name fits another variant better."""
        if self._owned.is_loose:
            return False
        name = self._unit.name
        variants = self._variants(self._owner)
        to_owner = closeness(name, self._owner.name)
        return name in variants or any(closeness(name, variant) > to_owner for variant in variants)

    def judge_variants(self) -> Relation:
        """Judge whether a variant of the unit or of the owner casts doubt on the constraint."""
        return Relation.UNKNOWN if self._has_better_receiver() or self._is_optional() else Relation.LIKELY

    def _has_better_receiver(self) -> bool:
        """Whether the path of the constraint fits a variant of the unit better."""
        path = self._owned.path
        to_unit = closeness(self._unit.name, path)
        return any(closeness(variant, path) > to_unit for variant in self._variants(self._unit))

    def _is_optional(self) -> bool:
        """Whether the owner has a variant without such a constraint, whose name fits the unit just as well."""
        if self._owned.is_loose:
            return False
        to_owner = closeness(self._unit.name, self._owner.name)
        unconstrained = (name for name, has_constraints in self._variants(self._owner).items() if not has_constraints)
        return any(closeness(self._unit.name, name) == to_owner for name in unconstrained)

    def _tenant(self, unit: Documents) -> Tenant:
        return self._index.tenant(unit.name, self._namespace)

    def _variants(self, unit: Documents) -> dict[str, bool]:
        """Return the names of the variants of a unit, each with whether it has a constraint of this kind."""
        return self._index.variants(unit.name, self._namespace, self._constraint.kind)


def _offers_quota(owner: Tenant, other: Tenant) -> bool:
    """Whether an owner defines a quota that another unit is likely to rely on."""
    # A chart stands alone if it is in `default` only because nothing says where it is installed.
    if owner.stands_alone or other.has_own_quota:
        return False
    return owner.has_own_quota
