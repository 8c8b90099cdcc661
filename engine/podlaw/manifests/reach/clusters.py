"""Tells the destination clusters of Argo CD and Flux apart."""

from itertools import product
from typing import Final

from podlaw.manifests.units.contents import Documents

LOCAL: Final = "in-cluster"
"""The cluster in which Argo CD or Flux itself runs."""


def are_apart(unit: Documents, other: Documents) -> bool:
    """Whether two units are certainly in different clusters."""
    if not unit.clusters or not other.clusters:
        return False
    return all(are_different(first, second) for first, second in product(unit.clusters, other.clusters))


def are_different(first: str, second: str) -> bool:
    """Whether two names of destinations stand for two clusters."""
    # A name and a URL may stand for the same cluster. Only the local one is known in both forms.
    are_comparable = LOCAL in (first, second) or ("://" in first) == ("://" in second)
    return are_comparable and first != second
