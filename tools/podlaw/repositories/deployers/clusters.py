"""Names the destination clusters of Argo CD and Flux, and divides plain files among them."""

from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Final

from podlaw.manifests.reach.clusters import LOCAL
from podlaw.manifests.units.subjects import Source
from podlaw.repositories.inputs.files import real

_LOCAL_SERVERS: Final = ("https://kubernetes.default.svc", "https://kubernetes.default.svc.cluster.local")


def cluster_name(name_or_server: str) -> str:
    """Return the name of a destination; "" if it is unknown."""
    text = name_or_server.rstrip("/").removesuffix(":443")
    if text in _LOCAL_SERVERS:
        return LOCAL
    return "" if "{{" in text or "$" in text else text


def split_by_cluster(
    groups: dict[str, list[Source]],
    outer_names: dict[str, dict[str, None]],
    destinations: Mapping[Path, set[str]],
    plain_name: str,
    are_alike: Callable[[frozenset[str]], bool],
) -> dict[str, frozenset[str]]:
    """Move plain files into a new unit for each cluster that they are deployed to; return the clusters by unit.

    ``destinations`` has the clusters of each file, and ``plain_name`` names the unit of the files that belong to no
    other. Two arguments are changed in place: ``groups``, the files of each unit, and ``outer_names``, the ordered set
    of units whose constraints it inherits. A new unit inherits from the one that its files came from. ``are_alike``
    tells whether clusters give the same answers.
    """
    if not destinations:
        return {}

    clusters_by_unit: dict[str, frozenset[str]] = {}
    for name, sources in list(groups.items()):
        routes = [(source, _clusters_of(source, destinations)) for source in sources]

        # A separate folder stays whole if all its files go to the same clusters, and one check serves for all.
        distinct = {clusters for _, clusters in routes if clusters}
        if name != plain_name and len(distinct) == 1 and all(map(are_alike, distinct)):
            clusters_by_unit[name] = distinct.pop()
            continue

        groups[name] = [source for source, clusters in routes if not clusters]
        for source, clusters in routes:
            for cluster in sorted(clusters):
                new_name = f"cluster {cluster}" if name == plain_name else f"{name} in cluster {cluster}"
                groups.setdefault(new_name, []).append(source)
                outer_names[new_name] = dict.fromkeys([name, *outer_names.get(name, ())])
                clusters_by_unit[new_name] = frozenset([cluster])
    return clusters_by_unit


def _clusters_of(source: Source, destinations: Mapping[Path, set[str]]) -> frozenset[str]:
    if not source.is_discovered:  # a named file is meant for all
        return frozenset()
    return source.delivery.clusters or frozenset(destinations.get(real(source.label), ()))
