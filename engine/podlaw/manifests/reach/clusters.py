"""Tells clusters apart: the destinations of Argo CD and Flux, and the sources of exports."""

from collections.abc import Callable, Set
from itertools import product
from typing import Final

from podlaw.manifests.decoding.decoder import ManifestError
from podlaw.manifests.decoding.read_error import ReadError
from podlaw.manifests.json_path import text_at
from podlaw.manifests.objects.kinds import group_of
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import POD, Subject

LOCAL: Final = "in-cluster"
"""The cluster in which Argo CD or Flux itself runs."""


class SecondCluster(ReadError):
    """Says that a unit has the exports of two clusters, whose constraints would count for each other."""


class Export:
    """The stored objects of one unit. They are from one cluster, where each name has one UID."""

    def __init__(self) -> None:
        self._first: dict[tuple[str, ...], Subject] = {}
        self._is_reported = False

    def add(self, subject: Subject) -> SecondCluster | None:
        """Add an object of any kind. Return an error for the first that had another UID before."""
        uid = text_at(subject.value, "metadata", "uid")
        is_short_lived = subject.kind in (POD, "Event")  # it can be created again between two calls of kubectl
        if self._is_reported or not uid or not subject.has_name or is_short_lived:
            return None
        first = self._first.setdefault((group_of(text_at(subject.value, "apiVersion")), *subject.object_key), subject)
        if text_at(first.value, "metadata", "uid") == uid:
            return None

        self._is_reported = True
        reason = (
            f"{subject.kind} {subject.name} has another UID in {first.place}, so the objects seem to be from two "
            "clusters: check each cluster separately, or remove metadata.uid from an object that you will apply"
        )
        return SecondCluster(subject.place, reason, subject.file, subject.line)


def require_one_cluster(documents: Documents) -> None:
    """Raise :class:`ManifestError` if a unit has the exports of two clusters."""
    for unit in documents.units:
        for error in unit.errors:
            if isinstance(error, SecondCluster):
                raise ManifestError(error)


def are_different(first: str, second: str) -> bool:
    """Whether two names of destinations stand for two clusters."""
    # A name and a URL may stand for the same cluster. Only the local one is known in both forms.
    are_comparable = LOCAL in (first, second) or ("://" in first) == ("://" in second)
    return are_comparable and first != second


def are_apart(first: Set[str], second: Set[str], differ: Callable[[str, str], bool] = are_different) -> bool:
    """Whether two sets of clusters are both known, and each of the first differs from each of the second."""
    return bool(first and second) and all(differ(*pair) for pair in product(first, second))
