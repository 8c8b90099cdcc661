"""Lets limits, Namespaces and classes apply outside of the unit that defines them."""

from collections import defaultdict
from collections.abc import Iterable, Sequence

from podlaw.manifests.documents import Documents
from podlaw.manifests.state import EVERYWHERE, NAMESPACE, ClusterState, is_surrounding
from podlaw.manifests.subjects import LIMIT_RANGE, Subject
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
                if namespace in used:
                    self._owner.shared.add(subject.place)
        if self._has_errors:
            state.add_gap(LIMIT_RANGE, AFTER_ERROR)
