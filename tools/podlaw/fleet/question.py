"""What an audit asks: one answer about each object, or two that are compared."""

from collections import defaultdict
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from podlaw.manifests.classes import PRIORITY_CLASS
from podlaw.manifests.state import EVERYWHERE, NAMESPACE, ClusterState
from podlaw.manifests.subjects import LIMIT_RANGE, QUOTA

Place = tuple[str, str]
"""A cluster, "" if there is only one, and a namespace."""


@dataclass(frozen=True, slots=True)
class Side:
    """One way to answer: with these rules and this Kubernetes version, "" for the default.

    ``limit_ranges`` are added to those of a namespace, or replace those with the same name.
    """

    rules: Path
    kubernetes: str = ""
    limit_ranges: Mapping[str, Mapping[str, Any]] = field(default_factory=dict)

    def ranges_in(self, namespace: str) -> dict[str, Any]:
        """Return those for a namespace, by name."""
        return {**self.limit_ranges.get(EVERYWHERE, {}), **self.limit_ranges.get(namespace, {})}


@dataclass(frozen=True, slots=True)
class Question:
    """What an audit asks.

    ``time`` is the time of all requests. ``around`` contains the inputs for each namespace, such as its LimitRanges,
    and ``classes`` the PriorityClasses by cluster and name. ``versions`` are those of clusters; they count where a side
    names none. ``other_classes`` are kept by cluster and kind, and ``gaps`` by cluster, kind and namespace. Warnings
    with ``ignored`` names are no difference.
    """

    sides: tuple[Side, ...]
    time: str
    around: Mapping[Place, Mapping[str, Any]] = field(default_factory=dict)
    classes: Mapping[Place, Any] = field(default_factory=dict)
    versions: Mapping[str, str] = field(default_factory=dict)
    other_classes: Mapping[tuple[str, str], list[Any]] = field(default_factory=dict)
    gaps: Mapping[tuple[str, str, str], str] = field(default_factory=dict)
    ignored: tuple[str, ...] = ()
    custom_owners: tuple[str, ...] = ()
    """The uids of the custom workloads in the input, which stand for the workloads that they own."""
    user: Mapping[str, Any] | None = None
    namespaces: tuple[Any, ...] = ()
    """The Namespaces of the settings; those of a cluster replace them."""

    def states(self) -> Mapping[str, ClusterState]:
        """Return the state of each cluster; for any other name, it has only the user and the Namespaces."""
        states: dict[str, ClusterState] = defaultdict(self._new_state)
        for (cluster, namespace), inputs in self.around.items():
            states[cluster].add_values(LIMIT_RANGE, inputs.get("limitRanges", ()), namespace)
            states[cluster].add_values(QUOTA, inputs.get("resourceQuotas", ()), namespace)
            if own := inputs.get("namespace"):
                states[cluster].surroundings[NAMESPACE, namespace] = own
        for (cluster, _), value in self.classes.items():
            states[cluster].add_values(PRIORITY_CLASS, [value])
        for (cluster, kind), values in self.other_classes.items():
            states[cluster].add_values(kind, values)
        for (cluster, kind, namespace), reason in self.gaps.items():
            states[cluster].add_gap(kind, reason, namespace)
        return states

    def _new_state(self) -> ClusterState:
        state = ClusterState(user=self.user)
        state.add_values(NAMESPACE, self.namespaces)
        return state
