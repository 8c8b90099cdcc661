"""Lets limits, Namespaces and classes apply outside of the unit that defines them."""

from collections import defaultdict
from collections.abc import Container, Iterable, Sequence
from itertools import chain

from podlaw.manifests.documents import Documents
from podlaw.manifests.state import EVERYWHERE, NAMESPACE, ClusterState, is_surrounding
from podlaw.manifests.subjects import LIMIT_RANGE, LIMITING, Subject
from podlaw.messages.answers import AFTER_ERROR


class Shared:
    """What one unit gives to others; an object of their own with the same name replaces it."""

    def __init__(self, owner: Documents, objects: Iterable[Subject], errors: Sequence[str]) -> None:
        """Take the unit, the objects to share, and the errors of their files."""
        self._owner = owner
        self._has_errors = bool(errors)
        state = ClusterState()
        self._by_namespace: dict[str, list[Subject]] = defaultdict(list)
        for subject in objects:
            state.add(subject)
            if is_surrounding(subject):
                self._by_namespace[subject.name if subject.kind == NAMESPACE else EVERYWHERE].append(subject)
        for namespace, limits in (*state.limit_ranges.items(), *state.quotas.items()):
            self._by_namespace[namespace] += limits

    def give(self, unit: Documents) -> None:
        """Add what applies to the namespaces of a unit."""
        state, used = unit.state, unit.used_namespaces | {EVERYWHERE}
        for namespace in used.union(subject.namespace for subject in state.objects):
            for subject in self._by_namespace.get(namespace, ()):
                state.add_stored(subject)
                if subject.unchecked:
                    state.add_gap(subject.kind, f"{subject.title} has variables", namespace)
                if namespace in used:
                    self._owner.shared.add(subject.place)
        if self._has_errors:
            state.add_gap(LIMIT_RANGE, AFTER_ERROR)


def mark_outside_limits(plain: Documents, others: Sequence[Documents], declared: Container[str]) -> None:
    """Give units a gap for the limits that are probably meant for them, unless the settings say what they consist of.

    These are the limits in plain files, and those that apply to nothing in their own unit.
    """
    outside: dict[str, dict[tuple[str, str], None]] = defaultdict(dict)
    for limit in chain(plain.subjects, *(unit.unused_limits for unit in others if unit.unit not in declared)):
        if limit.kind in LIMITING:
            outside[limit.namespace][limit.kind, limit.name] = None
    for unit in (plain, *others):
        for namespace in () if unit.unit in declared else unit.used_namespaces:
            for kind, name in outside[namespace]:
                if all(own.name != name for own in unit.state.limits_in(namespace, kind)):
                    remedy = "say under `units` in podlaw.yaml what is deployed together"
                    unit.state.add_gap(kind, f"another unit has a {kind} for its namespace: {remedy}", namespace)
