"""What an audit asks: one answer about each object, or two that are compared."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from podlaw.manifests.json_path import changed
from podlaw.manifests.problems.missing_constraints import MissingConstraints
from podlaw.manifests.units.state import EVERYWHERE, ClusterState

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
    states: dict[str, ClusterState]
    """What the objects of each cluster share: constraints, Namespaces, classes and the user. Other names have none."""
    versions: Mapping[str, str] = field(default_factory=dict)
    """The Kubernetes version of each cluster, for a side that names none."""
    ignored: tuple[str, ...] = ()
    """The names of the warnings to leave out."""
    configured_version: str = ""
    """The version that the settings name for plain files. It stands for their kubelets too."""
    server_versions: Mapping[str, str] = field(default_factory=dict)
    """What the API server of each live cluster reports."""
    unapplied: Mapping[str, Sequence[MissingConstraints]] = field(default_factory=dict)
    """The constraints of each cluster that cannot be applied as they are written. They fail what they may reach."""
    replaced: Mapping[NamespaceKey, list[tuple[str, ...]]] = field(default_factory=dict)
    """The other fields of each ``REPLACED`` row of a namespace, once all Pods are counted."""
