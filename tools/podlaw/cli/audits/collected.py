"""What ``podlaw audit`` has collected before it checks anything.

Each file belongs to a cluster. Its name is the context for a live cluster, the unit (such as a chart) for a repository,
and "" for plain files.
"""

from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from podlaw.audit.nodes import Node
from podlaw.audit.rows import Row
from podlaw.cli.audits.units import Repository
from podlaw.manifests.units.contents import Documents


@dataclass(frozen=True, slots=True)
class Inputs:
    """Files with objects, each with the name of its cluster, and what else is known about clusters."""

    repository: Repository
    """The manifests that are evaluated together, instead of being read from ``files``."""
    left_out: Documents
    """What reading says about the files that were set aside, such as templates."""
    files: list[tuple[str, str]] = field(default_factory=list)
    versions: dict[str, str] = field(default_factory=dict)
    """The Kubernetes version of each cluster."""
    summaries: dict[Node, Path] = field(default_factory=dict)
    """Files with the statistics of nodes, by cluster and node name."""
    missing_objects: dict[tuple[str, str, str], str] = field(default_factory=dict)
    """Why objects cannot be read, by cluster, kind and namespace."""
    unanswered: list[Row] = field(default_factory=list)
    """Rows for the tally about what is in none of the files, such as a node without statistics."""
    kubelet_configs: dict[Node, Any] = field(default_factory=dict)
    unit_nodes: dict[str, list[Any]] = field(default_factory=dict)
    """The Nodes of each unit of a repository, including shared ones."""
    unit_files: set[str] = field(default_factory=set)
    """The ``files`` that were exported from the units of the repository."""
    injecting_namespaces: dict[tuple[str, str], Any] = field(default_factory=dict)
    """The Namespaces of live clusters that may ask for a sidecar, by cluster and name."""
