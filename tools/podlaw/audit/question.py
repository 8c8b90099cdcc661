"""What an audit asks: one answer about each object, or two that are compared."""

from collections import defaultdict
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from podlaw.manifests.json_path import changed
from podlaw.manifests.units.classes import PRIORITY_CLASS
from podlaw.manifests.units.state import EVERYWHERE, NAMESPACE, ClusterState
from podlaw.manifests.units.subjects import LIMIT_RANGE, QUOTA

NamespaceKey = tuple[str, str]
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
        """Return the LimitRanges that this side adds to a namespace, by name."""
        ranges = {**self.limit_ranges.get(EVERYWHERE, {}), **self.limit_ranges.get(namespace, {})}
        return {name: changed(value, ("metadata", "namespace"), None) for name, value in ranges.items()}


@dataclass(frozen=True, slots=True)
class Question:
    """The sides of an audit, and all that their requests need besides the object itself."""

    sides: tuple[Side, ...]
    time: str
    """The time of all requests."""
    around: Mapping[NamespaceKey, Mapping[str, Any]] = field(default_factory=dict)
    """The inputs that the objects of a namespace share: ``limitRanges``, ``resourceQuotas`` and ``namespace``."""
    classes: Mapping[tuple[str, str], Any] = field(default_factory=dict)
    """The PriorityClasses, by cluster and name."""
    versions: Mapping[str, str] = field(default_factory=dict)
    """The Kubernetes version of each cluster, for a side that names none."""
    other_classes: Mapping[tuple[str, str], list[Any]] = field(default_factory=dict)
    """The other classes, such as RuntimeClasses, by cluster and kind."""
    missing_objects: Mapping[tuple[str, str, str], str] = field(default_factory=dict)
    """Why objects such as LimitRanges may be missing from the input, by cluster, kind and namespace."""
    ignored: tuple[str, ...] = ()
    """The names of the warnings to leave out."""
    user: Mapping[str, Any] | None = None
    namespaces: tuple[Any, ...] = ()
    """The Namespaces of the settings; those of a cluster replace them."""
    configured_version: str = ""
    """The version that the settings name for plain files. It stands for their kubelets too."""
    server_versions: Mapping[str, str] = field(default_factory=dict)
    """What the API server of each live cluster reports."""

    def states(self) -> Mapping[str, ClusterState]:
        """Return the state of each cluster; for any other name, it has only the user and the Namespaces."""
        states: dict[str, ClusterState] = defaultdict(self._new_state)
        for (cluster, namespace), inputs in self.around.items():
            states[cluster].add_values(LIMIT_RANGE, inputs.get("limitRanges", ()), namespace)
            states[cluster].add_values(QUOTA, inputs.get("resourceQuotas", ()), namespace)
            if manifest := inputs.get("namespace"):
                states[cluster].surroundings[NAMESPACE, namespace] = manifest

        for (cluster, _), value in self.classes.items():
            states[cluster].add_values(PRIORITY_CLASS, [value])
        for (cluster, kind), values in self.other_classes.items():
            states[cluster].add_values(kind, values)
        for (cluster, kind, namespace), reason in self.missing_objects.items():
            states[cluster].mark_missing(kind, reason, namespace)
        return states

    def _new_state(self) -> ClusterState:
        state = ClusterState(user=self.user)
        state.add_values(NAMESPACE, self.namespaces)
        return state
