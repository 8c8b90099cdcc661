"""Lists the constraints that may reach a workload if podlaw has guessed wrongly what each Flux cluster gets.

``deployment_doubts`` has a table of the guesses, and compares these constraints with those that the workload has got.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from itertools import chain
from pathlib import Path
from typing import Final, NamedTuple

from podlaw.manifests.subjects import LIMITING, Subject
from podlaw.manifests.variables import VARIABLE
from podlaw.repositories.delivery.cluster_units import ClusterContents
from podlaw.repositories.delivery.deployed import Deployed
from podlaw.repositories.deployers.clusters import describe_constraint
from podlaw.repositories.deployers.gitops import Content, DeployedFolder
from podlaw.repositories.inputs.files import is_within, real
from podlaw.repositories.inputs.sources import walk

_PIPE_ADVICE: Final = "pipe the output of `flux build` for each cluster to `-f -`"


class Possibility(NamedTuple):
    """The constraints that a workload gets if a guess is wrong, and the reason to give if they change its outcome."""

    reason: str
    constraints: list[Subject]
    is_likely: bool = True
    """Whether it can also put a rejection in doubt."""


class Destinations(ClusterContents):
    """What each cluster gets, and the reverse: which clusters get a rendered folder or plain file."""

    def __init__(self, destinations: Iterable[tuple[Content, str]]) -> None:
        destinations = list(destinations)
        super().__init__(destinations)
        self.places: set[str] = set()
        """The places of all objects that some cluster gets."""
        self._by_path: dict[Path, list[tuple[Content, str]]] = defaultdict(list)
        for content, cluster in destinations:
            self.places.update(subject.place for subject in content.subjects)
            self._by_path[content.path].append((content, cluster))

    def clusters_of(self, content: Content) -> set[str]:
        """Return the clusters that get this very content, and not just another reading of its path."""
        return {cluster for reading, cluster in self._by_path[content.path] if reading is content}


class _PossibleConstraint(NamedTuple):
    """A constraint that may be in a target whose path podlaw cannot follow."""

    constraint: Subject
    target_path: str


class ClusterGuesses:
    """Knows where the ``destinations`` of the deployers rest on a guess.

    ``unrendered`` names a folder that does not render and may have deployers, or is "".
    """

    def __init__(self, deployed: Deployed, destinations: Destinations, unrendered: str) -> None:
        self._flux = deployed.flux_clusters
        self._assumed = destinations
        self._certain = Destinations(deployed.destinations(only_certain=True))
        self._possible_constraints = _find_possible_constraints(deployed)
        self._unrendered = unrendered

    def list_possibilities(self, content: Content, namespace: str, current: Sequence[Subject]) -> Iterator[Possibility]:
        """Yield the constraints that may reach the workloads of a content, instead of the ``current`` ones."""
        own_clusters = sorted(content.unit.clusters.intersection(self._flux.names))
        if not own_clusters:
            return
        if self._may_be_in_any_cluster(content, own_clusters):
            yield from self._try_each_cluster(namespace)
            return

        other_clusters = [cluster for cluster in self._flux.names if cluster not in own_clusters]
        for cluster in own_clusters:
            yield from self._try_without_uncertain_constraints(cluster, namespace, current)
            yield from self._try_with_other_clusters(cluster, other_clusters, namespace, current)
            yield from self._try_with_unfollowed_paths(cluster, namespace, current)

    def _may_be_in_any_cluster(self, content: Content, own_clusters: Iterable[str]) -> bool:
        has_deployer = bool(self._assumed.clusters_of(content))
        return has_deployer and self._certain.clusters_of(content).isdisjoint(own_clusters)

    def _try_each_cluster(self, namespace: str) -> Iterator[Possibility]:
        for cluster in self._flux.names:
            yield Possibility(_explain_unknown_cluster("it"), self._assumed.constraints(cluster, namespace))

    def _try_without_uncertain_constraints(
        self, cluster: str, namespace: str, current: Sequence[Subject]
    ) -> Iterator[Possibility]:
        """Leave out the constraints that a cluster has only got because their deployer may be in any."""
        assumed = self._assumed.constraints(cluster, namespace)
        certain = self._certain.constraints(cluster, namespace)
        if uncertain := subtract_constraints(assumed, certain):
            example = uncertain[0]
            reason = _explain_unknown_cluster(f"{example.kind} {example.name}")
            yield Possibility(reason, subtract_constraints(current, uncertain))

    def _try_with_other_clusters(
        self, cluster: str, other_clusters: Iterable[str], namespace: str, current: Sequence[Subject]
    ) -> Iterator[Possibility]:
        """Add the constraints of each other cluster, unless the input shows that this one cannot get them."""
        taken_names = self._list_constraint_names(cluster, namespace)
        for other in other_clusters:
            of_other = self._assumed.constraints(other, namespace)
            added = [item for item in of_other if (item.kind, item.name) not in taken_names]
            if self._unrendered:
                reason = (
                    f"its outcome depends on whether its cluster also gets the LimitRanges and quotas of {other}, "
                    f"which {self._unrendered} may deploy. Make that folder render, or {_PIPE_ADVICE}"
                )
                yield Possibility(reason, [*current, *added])
            elif self._flux.may_be_same(cluster, other):
                reason = (
                    f"its outcome depends on whether {cluster} and {other} are one cluster, "
                    "which the input does not show. "
                    f"Add the bootstrap Kustomization and the GitRepositories of each to the input, or {_PIPE_ADVICE}"
                )
                yield Possibility(reason, [*current, *added], is_likely=not self._flux.seem_different(cluster, other))

    def _try_with_unfollowed_paths(
        self, cluster: str, namespace: str, current: Sequence[Subject]
    ) -> Iterator[Possibility]:
        """Add each constraint that a path with a variable, chart or link may lead to."""
        taken_names = self._list_constraint_names(cluster, namespace)
        for constraint, target_path in self._possible_constraints.get((cluster, namespace), ()):
            if (constraint.kind, constraint.name) in taken_names:
                continue
            reason = (
                f"its outcome depends on whether the path {target_path} leads to "
                f"{constraint.kind} {constraint.name} in {constraint.file}. podlaw follows no variable, chart or link "
                "there: list the folders of its cluster as a unit in podlaw.yaml"
            )
            yield Possibility(reason, [*current, constraint])

    def _list_constraint_names(self, cluster: str, namespace: str) -> set[tuple[str, str]]:
        """Return the kind and name of each constraint in a namespace, which cannot hold a second one of that name."""
        return {(item.kind, item.name) for item in self._assumed.constraints(cluster, namespace)}


def subtract_constraints(constraints: Iterable[Subject], others: Iterable[Subject]) -> list[Subject]:
    """Return the constraints that have no equal among others."""
    known = set(map(describe_constraint, others))
    return [constraint for constraint in constraints if describe_constraint(constraint) not in known]


def _explain_unknown_cluster(deployed_object: str) -> str:
    return (
        f"its outcome depends on the cluster that {deployed_object} is deployed to, which the input does not show. "
        f"Move the deployer into the folder of a cluster, or {_PIPE_ADVICE}"
    )


def _find_possible_constraints(deployed: Deployed) -> dict[tuple[str, str], list[_PossibleConstraint]]:
    """Return the deployed constraints that a path which podlaw cannot follow may lead to, by cluster and namespace."""
    found = defaultdict(list)
    for _, top, target in deployed.all_targets():
        if not target.is_flux or not deployed.may_be_from_checkout(top, target):
            continue
        folders = _list_possible_folders(deployed, top, target)
        if not folders:
            continue
        for constraint in _list_deployed_constraints(deployed, folders):
            namespace = target.namespace or constraint.namespace
            found[target.cluster, namespace].append(_PossibleConstraint(constraint, target.path))
    return dict(found)


def _list_possible_folders(deployed: Deployed, top: Path, target: DeployedFolder) -> set[Path]:
    """Return the folders that hold a target whose path has a variable, or whose folder has a chart or a link."""
    if variable := VARIABLE.search(target.path):
        before_variable = target.path[: variable.start()]
        known_path, _, _ = before_variable.rpartition("/")
        return {deployed.target_folder(top, target._replace(path=known_path))}

    if deployed.list_target(top, target):  # podlaw has followed the path
        return set()
    folder = deployed.target_folder(top, target)
    if not deployed.is_own_source(top, target) or not folder.is_relative_to(top):
        return set()
    links = walk(folder, ()).links
    return {folder, *map(real, links)}


def _list_deployed_constraints(deployed: Deployed, folders: set[Path]) -> Iterator[Subject]:
    """Yield the constraints in some folders whose units go to a known cluster."""
    for content in chain.from_iterable(deployed.contents.values()):
        if content.unit.clusters and is_within(content.path, folders):
            yield from (subject for subject in content.subjects if subject.kind in LIMITING)
