"""Divides the input into what is checked together: each unit, and each namespace that several units share.

If two charts deploy to the namespace ``shop``, they compete for its quota. So there are three scopes: each chart
without ``shop``, and ``shop`` with the objects of both.
"""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import replace
from typing import NamedTuple

from podlaw.manifests.units.contents import Documents, SharedNamespace
from podlaw.manifests.units.subjects import LIMITING, QUOTA, Subject
from podlaw.workloads.answer import Answer
from podlaw.workloads.namespace_findings import EXCEEDED_QUOTA


class Scope(NamedTuple):
    """Objects that are applied together, and the units that they come from."""

    documents: Documents
    units: list[Documents]

    def select(self, answers: Mapping[Documents, Iterable[Answer]]) -> dict[Answer, Documents]:
        """Return those of the answers of all units that are about its subjects, each with its unit."""
        namespaces = {subject.namespace for subject in self.documents.subjects}
        return {one: unit for unit in self.units for one in answers[unit] if one.subject.namespace in namespaces}

    def unit_of(self, subject: Subject) -> Documents:
        """Return the unit that has an object; the first one for a quota that applies to all."""
        holders = (unit for unit in self.units if len(self.units) == 1 or subject in unit.state.objects)
        return next(holders, self.units[0])


def scopes(documents: Documents) -> Iterator[Scope]:
    """Yield the scopes. A unit that shares a namespace with several variants of another is in a scope with each."""
    shared_by_unit: dict[Documents, set[str]] = defaultdict(set)
    for namespace in documents.shared_namespaces:
        for unit in namespace.units:
            shared_by_unit[unit].add(namespace.name)

    for unit in documents.units:
        shared = shared_by_unit[unit]
        yield Scope(_exclude_namespaces(unit, shared) if shared else unit, [unit])
    for namespace in documents.shared_namespaces:
        yield Scope(_join_units(namespace), namespace.units)


def select_namespaces(documents: Documents, namespaces: set[str]) -> Documents:
    """Return a copy with only some namespaces. Evaluating it adds no count or remark to the original."""
    others = {item.namespace for unit in documents.units for item in (*unit.subjects, *unit.state.objects)} - namespaces
    selected = documents.with_units(lambda unit: _exclude_namespaces(unit, others))
    shared = [namespace for namespace in selected.shared_namespaces if namespace.name in namespaces]
    return replace(selected, shared_namespaces=shared, skipped=Counter(), remarks=[], unchecked=[])


def find_full_namespaces(answers: Iterable[Answer], documents: Documents) -> set[tuple[str, str]]:
    """Return the unit and namespace of each answer that fails for a quota, and of the units that share that quota."""
    full = {
        (answer.unit, answer.subject.namespace)
        for answer in answers
        if answer.fails_for_quota or any(refusal.name == EXCEEDED_QUOTA for refusal in answer.refusals)
    }
    groups = ({(unit.name, name) for unit in units} for name, units in documents.shared_namespaces)
    return full.union(*(group for group in groups if group & full))


def _exclude_namespaces(unit: Documents, namespaces: Collection[str]) -> Documents:
    objects = [item for item in unit.state.objects if item.namespace not in namespaces or item.kind == "Node"]
    subjects = [subject for subject in unit.subjects if subject.namespace not in namespaces]
    return unit.with_state(replace(unit.state, objects=objects), subjects)


def _join_units(namespace: SharedNamespace) -> Documents:
    """Return what all units have in a namespace, and their Nodes, as if they were one unit."""
    name, units = namespace
    joined = Documents(ignored=units[0].ignored, name=", ".join(unit.name for unit in units))
    state = joined.state
    for unit in units:
        joined.subjects += (subject for subject in unit.subjects if subject.namespace == name)
        joined.doubtful_constraints += unit.doubtful_constraints
        state.objects += (item for item in unit.state.objects if item.namespace == name or item.kind == "Node")
        state.unknown_users[name] += unit.state.unknown_users.get(name, ())
        state.used_by_replacements.setdefault(name, {}).update(unit.state.used_by_replacements.get(name, {}))
        state.shared_nodes = [*state.shared_nodes, *unit.state.shared_nodes]
        state.missing_objects |= unit.state.missing_objects
        joined.state.surroundings |= unit.state.surroundings
        for constraint in unit.state.all_constraints_in(name):
            if not any(other.is_apart_from(constraint) for other in units):
                state.add_stored(constraint)

    # A unit that lacks one of the quotas was evaluated without it, so what its objects use of that quota is unknown.
    quotas = {quota.name for quota in state.constraints_in(name, QUOTA)}
    for unit in units:
        if quotas - {quota.name for quota in unit.state.constraints_in(name, QUOTA)}:
            state.unknown_users[name] += _quota_users(unit, name)
    return joined


def _quota_users(unit: Documents, namespace: str) -> list[Subject]:
    """Return the objects of a unit in a namespace that are Pods or claims, or create them."""
    keys = {subject.object_key for subject in unit.subjects if subject.kind not in LIMITING}
    return [item for item in unit.state.objects if item.namespace == namespace and item.object_key in keys]
