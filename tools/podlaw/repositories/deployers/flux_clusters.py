"""Tells apart the clusters that Flux runs in, and finds the cluster of each deployer.

A Flux Kustomization does not name the cluster that it runs in. So podlaw starts from the *roots*, the deployers that no
other deployer applies, and passes their cluster on to all that they deploy. A root belongs to the first of these:

    the folder that a bootstrap Kustomization deploys   clusters/eu, if clusters/eu/sync.yaml has `path: clusters/eu`
    a folder with a root that another folder has too    eu and us, if each has a Kustomization flux-system/apps
    a folder in `clusters`                              clusters/eu
    the folder of an environment, if there are several  flux/dev and flux/prod

A root that belongs to none, such as an Application of Argo CD, may be in any cluster. With fewer than two such folders,
there is only the cluster ``in-cluster``.

Two clusters are certainly different only if each has a Flux Kustomization of the same name, but with another path, as
after ``flux bootstrap``: one cluster cannot hold both. Otherwise, their folders may just as well be applied to one.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import cache, cached_property
from pathlib import Path
from typing import Final, NamedTuple

from podlaw.manifests.subjects import ObjectKey
from podlaw.manifests.variables import VARIABLE
from podlaw.repositories.deployers.clusters import LOCAL
from podlaw.repositories.inputs.folder_names import FOR_ALL, is_environment, without_synonyms

ANY: Final = "*"
"""Stands for the cluster of a root that may be in any."""


class Link(NamedTuple):
    """One target of a deployer, which podlaw has read from the plain file or rendered folder ``source``."""

    source: Path
    top: Path
    key: ObjectKey
    is_flux: bool
    cluster: str
    folder: Path
    paths: Sequence[Path]
    """The plain files and rendered folders of the target."""
    is_guess: bool
    """Whether the target may be a folder of the same name in another repository."""


@dataclass(frozen=True)
class _Namesakes:
    """The Flux Kustomizations that have one name in two clusters."""

    first: Sequence[Link]
    second: Sequence[Link]

    @cached_property
    def have_different_sources(self) -> bool:
        """Whether the clusters get them from different files or folders."""
        return {link.source for link in self.first} != {link.source for link in self.second}

    @cached_property
    def have_different_paths(self) -> bool:
        """Whether one cluster cannot hold both. Variables could make their names differ, or their paths equal."""
        if any(VARIABLE.search(f"{link.key} {link.folder}") for link in (*self.first, *self.second)):
            return False
        first_folders = {link.folder for link in self.first}
        return first_folders.isdisjoint(link.folder for link in self.second)


class FluxClusters:
    """The clusters that Flux runs in. ``names`` is empty unless there are several."""

    def __init__(self, links: Iterable[Link]) -> None:
        self._links: dict[Path, list[Link]] = defaultdict(list)
        for link in links:
            self._links[link.source].append(link)
        self._below = cache(self._find_deployers_below)
        self._kustomizations = cache(self._find_kustomizations)
        self._namesakes = cache(self._find_namesakes)

        roots = self._find_roots()
        names_by_root = self._name_clusters(roots)
        self.names = sorted(set(names_by_root.values())) if len(set(names_by_root.values())) > 1 else []
        self.is_bootstrapped = bool(roots) and all(root in self._below(root) for root in roots)
        """Whether each root deploys itself, so that the input shows all that Flux applies."""
        self._clusters: dict[Path, set[str]] = defaultdict(set)
        if self.names:
            for root in roots:
                self._pass_on(root, names_by_root.get(root, ANY))

    def clusters_of(self, source: Path) -> list[str]:
        """Return what ``in-cluster`` means for the deployers that were read from a path."""
        if not self.names:
            return [LOCAL]
        clusters = self._clusters[source] or {ANY}
        return sorted(clusters.union(self.names) - {ANY} if ANY in clusters else clusters)

    def is_certain(self, source: Path, cluster: str) -> bool:
        """Whether the deployers of a path are in one of :meth:`clusters_of` for more than the lack of a clue."""
        return cluster not in self.names or cluster in self._clusters[source]

    def may_be_same(self, cluster: str, other: str) -> bool:
        """Whether nothing proves that two of the ``names`` are different clusters."""
        return not any(namesakes.have_different_paths for namesakes in self._namesakes(cluster, other))

    def seem_different(self, cluster: str, other: str) -> bool:
        """Whether two of the ``names`` each define their own Flux Kustomization of one name, whatever its path is."""
        return any(namesakes.have_different_sources for namesakes in self._namesakes(cluster, other))

    def _find_namesakes(self, cluster: str, other: str) -> list[_Namesakes]:
        first, second = self._kustomizations(cluster), self._kustomizations(other)
        return [_Namesakes(first[key], second[key]) for key in first.keys() & second.keys()]

    def _find_kustomizations(self, cluster: str) -> dict[ObjectKey, list[Link]]:
        """Return the Flux Kustomizations of a cluster by name; nothing if it may not get all its targets."""
        links = [link for source, links in self._links.items() if cluster in self._clusters[source] for link in links]
        if any(link.is_guess and link.paths for link in links):
            return {}
        kustomizations = defaultdict(list)
        for link in links:
            if link.is_flux:
                kustomizations[link.key].append(link)
        return dict(kustomizations)

    # Following deployers

    def _find_deployers_below(self, source: Path) -> set[Path]:
        """Return the paths with deployers that those of a path apply, at any depth."""
        reached: set[Path] = set()
        waiting = [source]
        while waiting:
            new = {path for link in self._links[waiting.pop()] for path in link.paths if path in self._links} - reached
            reached |= new
            waiting += new
        return reached

    def _find_roots(self) -> list[Path]:
        """Return the paths whose deployers nothing applies, except for what they deploy themselves."""
        children = {child for path in self._links for child in self._below(path) if path not in self._below(child)}
        return [path for path in self._links if path not in children]

    def _pass_on(self, root: Path, name: str) -> None:
        waiting = [(root, name)]
        while waiting:
            source, cluster = waiting.pop()
            if source not in self._links or cluster in self._clusters[source]:
                continue
            self._clusters[source].add(cluster)
            for link in self._links[source]:
                destination = cluster if link.cluster in ("", LOCAL) else link.cluster
                waiting += ((path, destination) for path in link.paths)

    # Naming clusters

    def _name_clusters(self, roots: Sequence[Path]) -> dict[Path, str]:
        """Return the cluster of each root that has one. It is named after its folder."""
        links = [link for root in roots for link in self._links[root] if link.is_flux]
        folders = _find_cluster_folders(links)
        names = {root: folder.stem if folder.is_file() else folder.name for root, folder in folders.items()}

        # `apps/production` and `infra/prod` are one cluster, but `eu/prod` and `us/prod` may not be.
        spellings = {without_synonyms(name): name for name in sorted(names.values())}
        names = {root: spellings[without_synonyms(name)] for root, name in names.items()}
        definitions = {(names[link.source], link.key, folders[link.source]) for link in links if link.source in names}
        counts = Counter((name, key) for name, key, _ in definitions)
        ambiguous = {name for (name, _), number in counts.items() if number > 1}
        ambiguous |= {link.cluster for links in self._links.values() for link in links}

        for root, name in names.items():
            if name in ambiguous:
                names[root] = f"./{folders[root].relative_to(self._links[root][0].top)}"
        return names


def _find_cluster_folders(links: Sequence[Link]) -> dict[Path, Path]:
    """Return the folder of the cluster for each root that has one. ``links`` are those of the roots."""
    links = [link for link in links if link.source.is_relative_to(link.top)]
    bootstrapped = {link.folder for link in links if link.source in link.paths}
    with_same_roots = set(_find_folders_with_same_roots(links))

    folders = {}
    environments = {}
    for link in links:
        around = [path for path in (link.source, *link.source.parents) if path.is_relative_to(link.top)]
        named = [path for path in around if path != link.top and path.is_dir()]
        candidates = [path for path in around if path in bootstrapped]
        candidates += [path for path in around if path in with_same_roots]
        candidates += [path for path in named if path.parent.name == "clusters" and path.name not in FOR_ALL]
        if candidates:
            folders[link.source] = candidates[0]
        elif environment := next((path for path in named if is_environment(path.name)), None):
            environments[link.source] = environment

    names = {without_synonyms(path.name) for path in (*folders.values(), *environments.values())}
    return folders | environments if len(list(filter(is_environment, names))) > 1 else folders


def _find_folders_with_same_roots(links: Iterable[Link]) -> Iterator[Path]:
    """Yield the folders or files that lie side by side, and each define a Flux Kustomization of the same name."""
    holders: dict[tuple[ObjectKey, Path], set[Path]] = defaultdict(set)
    for link in links:
        for path in (link.source, *link.source.parents):
            if path != link.top and path.is_relative_to(link.top):
                holders[link.key, path.parent].add(path)
    for siblings in holders.values():
        if len(siblings) > 1:
            yield from siblings
