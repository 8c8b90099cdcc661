"""Recognizes *variants*: charts or overlays that define the same object, so that no cluster can have both.

If ``web/test`` and ``web/prd`` both define the Deployment ``web``, then the LimitRange of one does not reach the other.
Nor is ``limits/prd`` meant for ``web/test``: it is *named like* the other variant.
"""

from collections.abc import Mapping
from functools import cache

from podlaw.manifests.problems.missing_constraints import EVERYWHERE
from podlaw.manifests.reach.folder_names import split_path, words_in
from podlaw.manifests.reach.groups import Group
from podlaw.manifests.reach.positions import Position
from podlaw.manifests.units.subjects import Subject


class UnitVariants:
    """Compares the units of a repository, which are its charts, overlays and sets of plain files."""

    def __init__(self, workloads_by_namespace: Mapping[str, list[Group]]) -> None:
        self._workloads = workloads_by_namespace
        self._siblings = cache(self._find_siblings)
        self._objects_of = cache(lambda unit: {subject.object_key: subject for subject in unit.subjects})

    def collide(self, first: Position, second: Position) -> bool:
        """Whether the units of two positions each have their own definition of one object."""
        # If a position has no namespace, its objects are filed under `default`, but may be in that of the other.
        namespaces = {first.namespace, second.namespace}
        maybe_equal = {*namespaces, "default"} if EVERYWHERE in namespaces else set()

        fewer, more = sorted((self._objects_of(first.unit), self._objects_of(second.unit)), key=len)
        for (kind, namespace, name), subject in fewer.items():
            to_search = maybe_equal if namespace in maybe_equal else {namespace}
            for other_namespace in to_search:
                other = more.get((kind, other_namespace, name))
                if other is not None and not _is_one_definition(subject, other):
                    return True
        return False

    def list_named_like(self, path: str, workloads: Group) -> list[Group]:
        """Return the variants of some workloads that share a name with a path, if the workloads lack that name."""
        names = set(split_path(path)) - words_in(workloads.position.unit.name)  # a part, as in `prd-eu`, is enough
        return [one for one in self._siblings(workloads) if names.intersection(split_path(one.position.unit.name))]

    def _find_siblings(self, workloads: Group) -> list[Group]:
        """Return the same workloads in the units beside their own: for ``web/test``, those in ``web/prd``."""
        unit = workloads.position.unit
        keys = {subject.object_key for subject in workloads.subjects}
        return [
            others
            for others in self._workloads.get(workloads.position.namespace, ())
            if any(subject.object_key in keys for subject in others.subjects)
            and _differ_in_one_name(unit.name, others.position.unit.name)
        ]


def _differ_in_one_name(path: str, other: str) -> bool:
    first, second = split_path(path), split_path(other)
    return len(first) == len(second) and len(set(first) - set(second)) == 1


def _is_one_definition(first: Subject, second: Subject) -> bool:
    """Whether both are one object of a plain file, which podlaw has copied to each cluster that it guessed."""
    is_from_plain_file = first.source is not None and first.source.origin is None  # only a rendering has an origin
    return is_from_plain_file and first.place == second.place
