"""Groups the objects of a unit that have the same position, so that one trial covers them all.

The Deployments of an overlay usually form one group. *Podless* objects, such as autoscalers and Services, can use up a
quota too. They accompany the workloads of their unit, or form groups of their own where the unit has no workload.
"""

from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping
from functools import cache

import msgspec

from podlaw.engine.values.grouping import grouped
from podlaw.engine.values.records import Record
from podlaw.manifests.problems.missing_constraints import EVERYWHERE
from podlaw.manifests.problems.variables import HAS_VARIABLES
from podlaw.manifests.reach.positions import Constraint, Position, Positions, are_disjoint
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.state import is_in_namespace
from podlaw.manifests.units.subjects import LIMITING, Subject


class Group(Record, frozen=True, eq=False):
    """Either workloads, podless objects or Nodes."""

    position: Position
    namespace: str
    """Where podlaw evaluates them. Unlike the namespace of the position, this may be a guess."""
    applied: list[Subject]
    """The LimitRanges and quotas that podlaw evaluates them with."""
    subjects: list[Subject] = msgspec.field(default_factory=list)
    places: set[str] = msgspec.field(default_factory=set)
    """The ``file:line`` of each workload, including those whose variables keep them from being evaluated."""
    podless: Mapping[Subject, Position] = {}
    """For workloads: the podless objects of their unit and namespace."""
    is_quota: bool = False
    """Whether it has no objects, and a quota takes the place of the workloads."""

    @property
    def is_of_nodes(self) -> bool:
        """Whether its objects are Nodes."""
        return self.subjects[0].kind == "Node"

    @property
    def is_unplaced(self) -> bool:
        """Whether its objects need a namespace, and name none."""
        return self.position.namespace == EVERYWHERE and not self.is_of_nodes

    def list_podless(self) -> list[Subject]:
        """Return the podless objects that are for no other environment than the workloads."""
        own = self.position.environments
        return [item for item, position in self.podless.items() if not are_disjoint(position.environments, own)]

    def has_got(self, constraint: Constraint) -> bool:
        """Whether a constraint is among the applied ones."""
        return any(subject.place == constraint.subject.place for subject in self.applied)


class Groups:
    """Forms the groups of each unit. An object that may go to several namespaces is in several."""

    def __init__(self, positions: Positions) -> None:
        self._locate = positions.locate
        self.of_workloads = cache(self._group_workloads)
        self._podless_by_namespace = cache(self._locate_podless)

    def _group_workloads(self, unit: Documents) -> list[Group]:
        groups: dict[tuple[Position, str], Group] = {}
        podless = self._podless_by_namespace(unit)

        def find_or_add_groups(workload: Subject) -> Iterator[Group]:
            applied = unit.state.all_constraints_in(workload.namespace)
            for position in self._locate(workload, unit):
                new_group = Group(position, workload.namespace, applied, podless=podless[position.namespace])
                yield groups.setdefault((position, workload.namespace), new_group)

        for subject in unit.subjects:
            if subject.kind not in LIMITING:
                for group in find_or_add_groups(subject):
                    group.subjects.append(subject)
                    group.places.add(subject.place)
        for subject in _list_left_out_for_variables(unit):
            for group in find_or_add_groups(subject):
                group.places.add(subject.place)
        return list(groups.values())

    def of_podless(self, unit: Documents, takes_quota: Callable[[Subject], bool]) -> list[Group]:
        """Return the podless objects that take quota where their unit has no workload, as a group for each file."""
        of_workloads = [group.position for group in self.of_workloads(unit) if group.subjects]
        # If some workloads name a namespace, an object without one may belong to those rather than to the rest.
        with_namespace = [position for position in of_workloads if position.namespace != EVERYWHERE]
        occupied = {(position.namespace, position.environments) for position in with_namespace or of_workloads}

        groups: dict[tuple[Position, str, str], Group] = {}
        for podless in self._podless_by_namespace(unit).values():
            for item, position in podless.items():
                if (position.namespace, position.environments) not in occupied and takes_quota(item):
                    new_group = Group(position, item.namespace, unit.state.all_constraints_in(item.namespace))
                    groups.setdefault((position, item.namespace, item.file), new_group).subjects.append(item)
        return list(groups.values())

    def of_nodes(self, unit: Documents) -> list[Group]:
        """Return the Nodes of a unit. They count everywhere, because a DaemonSet takes quota for each."""
        nodes = (item for item in unit.state.objects if item.kind == "Node")
        groups = grouped(nodes, key=lambda node: next(self._locate(node, unit))._replace(namespace=EVERYWHERE))
        return [Group(position, namespace="", applied=[], subjects=members) for position, members in groups.items()]

    def _locate_podless(self, unit: Documents) -> dict[str, dict[Subject, Position]]:
        evaluated = {subject.object_key for subject in unit.subjects}
        by_namespace: dict[str, dict[Subject, Position]] = defaultdict(dict)
        for item in unit.state.objects:
            if item.object_key not in evaluated and is_in_namespace(item):
                for position in self._locate(item, unit):
                    by_namespace[position.namespace][item] = position
        return by_namespace


def _list_left_out_for_variables(unit: Documents) -> list[Subject]:
    identities = {notice.identity for notice in unit.unchecked if notice.name == HAS_VARIABLES}
    return [item for item in unit.state.objects if item.identity in identities] if identities else []
