"""Divides the input into what is checked together: each unit, and each namespace that several units share."""

from collections import defaultdict
from collections.abc import Collection, Iterator
from dataclasses import replace
from typing import NamedTuple

from podlaw.manifests.documents import Documents, SharedNamespace
from podlaw.manifests.subjects import LIMITING, QUOTA, Subject


class Scope(NamedTuple):
    """Objects that are applied together, and their ``units``.

    ``positions`` has, for each subject, the number of its unit in the input and its position there.
    """

    documents: Documents
    units: list[Documents]
    positions: list[tuple[int, int]]

    def unit_of(self, subject: Subject) -> Documents:
        """Return the unit that has an object; the first one for a quota that applies to all."""
        having = (unit for unit in self.units if any(other is subject for other in unit.state.objects))
        return next(having, self.units[0]) if len(self.units) > 1 else self.units[0]


def scopes(documents: Documents) -> Iterator[Scope]:
    """Yield the scopes. A unit that shares a namespace with several variants of another is in a scope with each."""
    numbers = {id(unit): number for number, unit in enumerate(documents.parts)}
    shared: dict[int, set[str]] = defaultdict(set)
    for namespace in documents.shared_namespaces:
        for unit in namespace.units:
            shared[id(unit)].add(namespace.name)
    for number, unit in enumerate(documents.parts):
        names = shared[id(unit)]
        positions = [(number, at) for at, subject in enumerate(unit.subjects) if subject.namespace not in names]
        yield Scope(_without(unit, names) if names else unit, [unit], positions)
    for namespace in documents.shared_namespaces:
        positions = [
            (numbers[id(unit)], at)
            for unit in namespace.units
            for at, subject in enumerate(unit.subjects)
            if subject.namespace == namespace.name
        ]
        yield Scope(_joined(namespace), namespace.units, positions)


def _without(unit: Documents, namespaces: Collection[str]) -> Documents:
    objects = [subject for subject in unit.state.objects if subject.namespace not in namespaces]
    subjects = [subject for subject in unit.subjects if subject.namespace not in namespaces]
    return replace(unit, subjects=subjects, _state=replace(unit.state, objects=objects))


def _joined(namespace: SharedNamespace) -> Documents:
    """Return the objects of all units in a namespace. Those that were evaluated without a quota are not counted."""
    name, units = namespace
    joined = Documents(ignored=units[0].ignored, unit=", ".join(unit.unit for unit in units))
    state = joined.state
    for unit in units:
        joined.subjects += (subject for subject in unit.subjects if subject.namespace == name)
        state.objects += (s for s in unit.state.objects if s.namespace == name or s.kind == "Node")
        state.unknown_users[name] += unit.state.unknown_users.get(name, ())
        state.gaps |= unit.state.gaps
        joined.surroundings |= unit.surroundings
        for limit in (limit for kind in LIMITING for limit in unit.state.limits_in(name, kind)):
            state.add_stored(limit)
    for unit in units:
        if len(unit.state.limits_in(name, QUOTA)) < len(state.limits_in(name, QUOTA)):
            keys = {subject.object_key for subject in unit.subjects if subject.kind not in LIMITING}
            state.unknown_users[name] += (s for s in unit.state.objects if s.namespace == name and s.object_key in keys)
    return joined
