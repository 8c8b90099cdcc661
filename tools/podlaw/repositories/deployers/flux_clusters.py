"""Tells apart the clusters that Flux runs in, and finds the cluster of each deployer.

A Flux Kustomization does not name the cluster that it runs in. So podlaw starts from the *roots*, the deployers that no
other deployer applies, and passes their cluster on to all that they deploy. A root belongs to the first of these:

    the folder that a bootstrap Kustomization deploys   clusters/eu, if clusters/eu/sync.yaml has `path: clusters/eu`
    a folder with a root that another folder has too    eu and us, if each has a Kustomization flux-system/apps
    a folder in `clusters`                              clusters/eu
    the folder of an environment, if there are several  flux/dev and flux/prod

A root that belongs to none, such as an Application of Argo CD, may be in any cluster. With fewer than two such folders,
there is only the cluster ``in-cluster``.

Two clusters are certainly different only if each has its own bootstrap Kustomization, as after ``flux bootstrap``:
these have the same name, so one cluster cannot hold both. Otherwise, their folders may just as well be applied to one.
"""

from collections import defaultdict
from collections.abc import Container, Iterable, Mapping, Sequence
from functools import cache
from pathlib import Path
from typing import Final, NamedTuple

from podlaw.engine.syntax.facts import reached
from podlaw.engine.values.grouping import grouped
from podlaw.manifests.problems.variables import VARIABLE
from podlaw.manifests.reach.clusters import LOCAL, are_different
from podlaw.manifests.reach.folder_names import FOR_ALL, is_environment, without_synonyms
from podlaw.manifests.units.subjects import ObjectKey
from podlaw.repositories.deployers.gitops import DeployedFolder

ANY: Final = "*"
"""Stands for the cluster of a root that may be in any."""


class Link(NamedTuple):
    """One target of a deployer, which podlaw has read from the plain file or rendered folder ``source``."""

    source: Path
    key: ObjectKey
    target: DeployedFolder
    paths: Sequence[Path]
    """The plain files and rendered folders of the target."""

    @property
    def is_guess(self) -> bool:
        """Whether the target may be a folder of the same name in another repository."""
        return not self.target.may_be_from_checkout or not (self.target.url or self.target.is_own_source)


_LinksBySource = Mapping[Path, Sequence[Link]]
"""The targets of the deployers in each plain file or rendered folder that has any."""


class FluxClusters:
    """The clusters that Flux runs in. ``names`` is empty unless there are several."""

    def __init__(self, links: Iterable[Link]) -> None:
        self._links = grouped(links, key=lambda link: link.source)
        descendants = {source: _find_descendants(source, self._links) for source in self._links}
        roots = _find_roots(descendants)

        names_by_root = _name_clusters(roots, self._links)
        names = set(names_by_root.values())
        self.names = sorted(names) if len(names) > 1 else []
        self._clusters_by_source = _pass_on_clusters(roots, names_by_root, self._links) if self.names else {}

        # Each pair of clusters is compared again for each workload.
        self._kustomizations = cache(self._find_kustomizations)
        self.are_different = cache(self._are_different)
        self.seem_different = cache(self._seem_different)

    def clusters_of(self, source: Path) -> list[str]:
        """Return what ``in-cluster`` means for the deployers that were read from a path."""
        if not self.names:
            return [LOCAL]
        clusters = self._clusters_by_source.get(source, {ANY})
        if ANY in clusters:
            return sorted({*clusters, *self.names} - {ANY})
        return sorted(clusters)

    def is_certain(self, source: Path, cluster: str) -> bool:
        """Whether the deployers of a path are in one of :meth:`clusters_of` for more than the lack of a clue."""
        return cluster not in self.names or cluster in self._clusters_by_source.get(source, ())

    def _are_different(self, cluster: str, other: str) -> bool:
        """Whether two names certainly stand for two clusters."""
        if cluster not in self.names or other not in self.names:
            return are_different(cluster, other)
        return any(_bootstrap_two_clusters(first, second) for first, second in self._pair_namesakes(cluster, other))

    def _seem_different(self, cluster: str, other: str) -> bool:
        """Whether they are different, or each define their own Flux Kustomization of one name, whatever its path."""
        for first, second in self._pair_namesakes(cluster, other):
            if {link.source for link in first} != {link.source for link in second}:
                return True
        return self.are_different(cluster, other)

    def _pair_namesakes(self, cluster: str, other: str) -> list[tuple[list[Link], list[Link]]]:
        """Return the Flux Kustomizations that have one name in two clusters, as each cluster has them."""
        first, second = self._kustomizations(cluster), self._kustomizations(other)
        return [(first[key], second[key]) for key in first.keys() & second.keys()]

    def _find_kustomizations(self, cluster: str) -> dict[ObjectKey, list[Link]]:
        """Return the Flux Kustomizations of a cluster by name; nothing if it may not get all its targets."""
        sources = (source for source, clusters in self._clusters_by_source.items() if cluster in clusters)
        links = [link for source in sources for link in self._links[source]]
        if any(link.is_guess and link.paths for link in links):
            return {}

        of_flux = (link for link in links if link.target.is_flux)
        return grouped(of_flux, key=lambda link: link.key)


def _bootstrap_two_clusters(first: Sequence[Link], second: Sequence[Link]) -> bool:
    """Whether namesakes each deploy their own folder. Variables could make their names differ, or their paths equal."""
    for link in (*first, *second):
        folder = link.target.folder
        if VARIABLE.search(f"{link.key} {folder}") or not link.source.is_relative_to(folder):
            return False
    return {link.target.folder for link in first}.isdisjoint(link.target.folder for link in second)


# Following deployers


def _find_descendants(source: Path, links: _LinksBySource) -> set[Path]:
    """Return the paths with deployers that those of a path apply, at any depth."""

    def list_children(parent: Path) -> list[Path]:
        return [path for link in links[parent] for path in link.paths if path in links]

    return reached(list_children(source), list_children)


def _find_roots(descendants: Mapping[Path, set[Path]]) -> list[Path]:
    """Return the paths whose deployers nothing applies, except for what they deploy themselves."""
    applied_by_others = {path for top, paths in descendants.items() for path in paths if top not in descendants[path]}
    return [source for source in descendants if source not in applied_by_others]


def _pass_on_clusters(
    roots: Iterable[Path], names_by_root: Mapping[Path, str], links: _LinksBySource
) -> dict[Path, set[str]]:
    """Return the clusters that the deployers of each path run in, starting from those of the roots."""
    clusters: dict[Path, set[str]] = defaultdict(set)
    waiting = [(root, names_by_root.get(root, ANY)) for root in roots]
    while waiting:
        source, cluster = waiting.pop()
        if source not in links or cluster in clusters[source]:
            continue
        clusters[source].add(cluster)
        for link in links[source]:
            destination = cluster if link.target.cluster in ("", LOCAL) else link.target.cluster
            waiting += ((path, destination) for path in link.paths)
    return dict(clusters)


# Naming clusters


def _name_clusters(roots: Iterable[Path], links: _LinksBySource) -> dict[Path, str]:
    """Return the cluster of each root that has one: the name of its folder, or the path if that name is ambiguous."""
    root_links = [link for root in roots for link in links[root] if link.target.is_flux]
    folders = _find_cluster_folders(root_links)
    short_names = _name_after_folders(folders)
    # A folder need not be for the cluster of the same name that a deployer names.
    destinations = {link.target.cluster for of_source in links.values() for link in of_source}
    ambiguous = _find_shared_names(root_links, short_names, folders) | destinations

    names = {}
    for root, name in short_names.items():
        top = links[root][0].target.top
        names[root] = f"./{folders[root].relative_to(top)}" if name in ambiguous else name
    return names


def _name_after_folders(folders: Mapping[Path, Path]) -> dict[Path, str]:
    """Return a name for each root. ``apps/production`` and ``infra/prod`` are one cluster, so they get the same."""
    names = {root: folder.stem if folder.is_file() else folder.name for root, folder in folders.items()}
    spellings = grouped(names.values(), key=without_synonyms)
    return {root: max(spellings[without_synonyms(name)]) for root, name in names.items()}


def _find_shared_names(root_links: Iterable[Link], names: Mapping[Path, str], folders: Mapping[Path, Path]) -> set[str]:
    """Return the names that may stand for two clusters, as ``prod`` does if eu/prod and us/prod have the same root."""
    defining_folders = defaultdict(set)
    for link in root_links:
        if link.source in names:
            defining_folders[names[link.source], link.key].add(folders[link.source])
    return {name for (name, _), defining in defining_folders.items() if len(defining) > 1}


# Finding the folders of clusters


def _find_cluster_folders(root_links: Iterable[Link]) -> dict[Path, Path]:
    """Return the folder of the cluster for each root that has one."""
    links = [link for link in root_links if link.source.is_relative_to(link.target.top)]
    bootstrapped = {link.target.folder for link in links if link.source in link.paths}
    with_same_roots = _find_folders_with_same_roots(links)

    folders = {}
    environments = {}
    for link in links:
        if folder := _choose_cluster_folder(link, bootstrapped, with_same_roots):
            folders[link.source] = folder
        elif environment := _find_environment_folder(link):
            environments[link.source] = environment

    if _count_environments([*folders.values(), *environments.values()]) > 1:
        return folders | environments
    return folders


def _choose_cluster_folder(link: Link, bootstrapped: Container[Path], with_same_roots: Container[Path]) -> Path | None:
    """Return the folder around a root that has the best clue. Of several with the same clue, take the innermost."""
    enclosing = _list_enclosing_paths(link)
    for candidates in (bootstrapped, with_same_roots):
        for path in enclosing:
            if path in candidates:
                return path
    for folder in _list_enclosing_subfolders(link):
        if folder.parent.name == "clusters" and folder.name not in FOR_ALL:
            return folder
    return None


def _find_environment_folder(link: Link) -> Path | None:
    return next((folder for folder in _list_enclosing_subfolders(link) if is_environment(folder.name)), None)


def _count_environments(folders: Iterable[Path]) -> int:
    names = {without_synonyms(folder.name) for folder in folders}
    return sum(is_environment(name) for name in names)


def _find_folders_with_same_roots(links: Iterable[Link]) -> set[Path]:
    """Return the folders or files that lie side by side, and each define a Flux Kustomization of the same name."""
    holders: dict[tuple[ObjectKey, Path], set[Path]] = defaultdict(set)
    for link in links:
        for path in _list_enclosing_paths(link):
            if path != link.target.top:
                holders[link.key, path.parent].add(path)

    return {path for siblings in holders.values() if len(siblings) > 1 for path in siblings}


def _list_enclosing_paths(link: Link) -> list[Path]:
    """Return the source of a link and the folders around it, from the inside up to the top of the repository."""
    return [path for path in (link.source, *link.source.parents) if path.is_relative_to(link.target.top)]


def _list_enclosing_subfolders(link: Link) -> list[Path]:
    """Return the enclosing folders without the top, whose name depends on who has cloned the repository."""
    return [path for path in _list_enclosing_paths(link) if path != link.target.top and path.is_dir()]
