"""Notes the other constraints that a workload may get, where podlaw has had to guess its cluster or namespace.

The workload is later evaluated with these too, and is not checked if that changes its outcome:

    podlaw cannot tell                                      so it also tries
    whether two folders are one Flux cluster or two         the constraints of both
    which Flux cluster gets a workload                      the constraints of each cluster
    which Flux cluster gets a constraint                    the other constraints alone
    what a path with a variable, chart or link leads to     also the constraints that it may lead to
    what a kustomization that does not render deploys       also the constraints of each other cluster
    whether anybody applies a constraint that Flux omits    the other constraints alone
    which of its clusters a chart or declared unit is for   the constraints of each cluster
    where a workload without a namespace or deployer goes   the constraints that a deployer has moved out of `default`

A guess that only takes constraints away clears no rejection. A deployer outside of the folders of all clusters usually
serves them all, or the folders are environments of one cluster.
"""

from collections import defaultdict
from collections.abc import Container, Hashable, Iterable, Iterator
from itertools import chain
from pathlib import Path
from typing import Final, NamedTuple

from podlaw.manifests.contents import DoubtfulConstraints
from podlaw.manifests.subjects import LIMITING, Subject
from podlaw.manifests.variables import VARIABLE
from podlaw.repositories.delivery.cluster_units import ClusterContents
from podlaw.repositories.delivery.deployed import Deployed
from podlaw.repositories.delivery.routes import find_routes
from podlaw.repositories.deployers.clusters import describe_constraint
from podlaw.repositories.deployers.gitops import Content, DeployedFolder
from podlaw.repositories.deployers.target_namespaces import may_lack_namespace
from podlaw.repositories.deployers.tenants import is_from_chart
from podlaw.repositories.inputs.files import is_within, real
from podlaw.repositories.inputs.sources import walk

_PIPE: Final = "pipe the output of `flux build` for each cluster to `-f -`"
_MAYBE_SAME: Final = (
    "its outcome depends on whether {} and {} are one cluster, which the input does not show. "
    f"Add the bootstrap Kustomization and the GitRepositories of each to the input, or {_PIPE}"
)
_ANY_CLUSTER: Final = (
    "its outcome depends on the cluster that {} is deployed to, which the input does not show. "
    f"Move the deployer into the folder of a cluster, or {_PIPE}"
)
_OPEN_PATH: Final = (
    "its outcome depends on whether the path {0} leads to {1.kind} {1.name} in {1.file}. "
    "podlaw follows no variable, chart or link there: list the folders of its cluster as a unit in podlaw.yaml"
)
_UNRENDERED: Final = (
    "its outcome depends on whether its cluster also gets the LimitRanges and quotas of {}, which {} may deploy. "
    f"Make that folder render, or {_PIPE}"
)
_ONE_CLUSTER: Final = (
    "the LimitRanges and quotas of cluster {} alone reject it, and its unit also has those of other clusters. "
    "List a unit for each cluster in podlaw.yaml"
)
_NOT_DEPLOYED: Final = (
    "it passes only with {0.kind} {0.name} in {0.file}, which Flux does not deploy. "
    "If that is applied by hand, name its file with -f; else deploy or exclude it"
)
_MOVED: Final = (
    "it has neither a namespace nor a deployer, and would be rejected in namespace {0.namespace}, where Argo CD or "
    "Flux deploys {0.kind} {0.name} from {0.file}. If it goes there too, pass `-n {0.namespace}`; "
    "else set its metadata.namespace"
)


class _Possibility(NamedTuple):
    """The constraints that a workload gets if a guess is wrong, and the reason to give if they change its outcome."""

    reason: str
    constraints: list[Subject]
    is_likely: bool = True
    """Whether it can also put a rejection in doubt."""


class ClusterDoubts:
    """Finds the doubts about clusters. The constraints at the ``common_places`` apply to all, and raise none.

    ``unrendered`` names a folder that does not render and may have deployers, or is "".
    """

    def __init__(
        self, deployed: Deployed, common_places: Container[str], declared_names: Container[str], unrendered: str
    ) -> None:
        self._deployed = deployed
        self._flux = deployed.flux_clusters
        self._common_places = common_places
        self._declared_names = declared_names
        self._unrendered = unrendered
        self._contents = ClusterContents(deployed.destinations())

        certain = list(deployed.destinations(only_certain=True))
        self._certain_contents = ClusterContents(certain)
        self._certain_workloads = {(id(content), cluster) for content, cluster in certain}
        self._routed = {id(content) for content, _ in deployed.destinations()}
        subjects = (subject for content, _ in deployed.destinations() for subject in content.subjects)
        self._deployed_places = {subject.place for subject in subjects}
        self._possible_constraints = _find_possible_constraints(deployed)

    def note(self, complete_names: Container[str]) -> None:
        """Add the doubts to the units, except those for which podlaw.yaml lists all that goes with them."""
        for content in chain.from_iterable(self._deployed.contents.values()):
            unit = content.unit
            if not unit.clusters or unit.name in complete_names:
                continue
            for namespace, places in _group_places(content.subjects).items():
                doubts = (doubt._replace(places=places) for doubt in self._find_doubts(content, namespace))
                unit.doubtful_constraints += _drop_repetitions(doubts)

    def _find_doubts(self, content: Content, namespace: str) -> Iterator[DoubtfulConstraints]:
        unit = content.unit
        applied = [item for kind in LIMITING for item in unit.state.constraints_in(namespace, kind)]
        deployed = [item for item in applied if self._is_deployed(item)]

        for possibility in self._list_possibilities(content, namespace, deployed):
            doubt = self._compare(namespace, possibility.reason, deployed, possibility.constraints)
            yield doubt._replace(doubts_rejection=possibility.is_likely and bool(doubt.added))

        # All of a unit's own clusters exist, so a rejection in one of them holds.
        if len(self._contents.group(unit.clusters, [namespace])) > 1:
            for cluster in sorted(unit.clusters):
                constraints = self._contents.constraints(cluster, namespace)
                yield self._compare(namespace, _ONE_CLUSTER.format(cluster), deployed, constraints)

        by_hand = [item for item in applied if self._may_be_applied_by_hand(item)]
        is_by_flux = self._flux.is_bootstrapped and id(content) in self._routed
        if by_hand and is_by_flux and unit.name not in self._declared_names:
            yield DoubtfulConstraints(namespace, _NOT_DEPLOYED.format(by_hand[0]), removed=by_hand)

    def _list_possibilities(self, content: Content, namespace: str, deployed: list[Subject]) -> Iterator[_Possibility]:
        """Yield the constraints that may reach some workloads instead of the ``deployed`` ones."""
        own = [cluster for cluster in sorted(content.unit.clusters) if cluster in self._flux.names]
        is_certain = any((id(content), cluster) in self._certain_workloads for cluster in own)
        if own and not is_certain and id(content) in self._routed:
            for cluster in self._flux.names:
                yield _Possibility(_ANY_CLUSTER.format("it"), self._contents.constraints(cluster, namespace))
            return

        for cluster in own:
            constraints = self._contents.constraints(cluster, namespace)
            certain = self._certain_contents.constraints(cluster, namespace)
            if uncertain := _difference(constraints, certain):
                reason = _ANY_CLUSTER.format(f"{uncertain[0].kind} {uncertain[0].name}")
                yield _Possibility(reason, _difference(deployed, uncertain))

            names = {(item.kind, item.name) for item in constraints}
            for other in self._flux.names:
                if other not in content.unit.clusters:
                    of_other = self._contents.constraints(other, namespace)
                    further = [item for item in of_other if (item.kind, item.name) not in names]
                    yield from self._join_clusters(cluster, other, [*deployed, *further])

            for path, item in self._possible_constraints[cluster, namespace]:
                if (item.kind, item.name) not in names:
                    yield _Possibility(_OPEN_PATH.format(path, item), [*deployed, item])

    def _join_clusters(self, cluster: str, other: str, of_both: list[Subject]) -> Iterator[_Possibility]:
        """Yield the possibility that a cluster also gets the constraints of another one, unless it cannot."""
        if self._unrendered:
            yield _Possibility(_UNRENDERED.format(other, self._unrendered), of_both)
        elif self._flux.may_be_same(cluster, other):
            is_likely = not self._flux.seem_different(cluster, other)
            yield _Possibility(_MAYBE_SAME.format(cluster, other), of_both, is_likely)

    def _compare(self, namespace: str, reason: str, old: list[Subject], new: list[Subject]) -> DoubtfulConstraints:
        added = [item for item in _difference(new, old) if item.place not in self._common_places]
        return DoubtfulConstraints(namespace, reason, added, removed=_difference(old, new))

    def _is_deployed(self, constraint: Subject) -> bool:
        return constraint.place in self._deployed_places and constraint.place not in self._common_places

    def _may_be_applied_by_hand(self, constraint: Subject) -> bool:
        is_accounted_for = constraint.place in self._deployed_places or constraint.place in self._common_places
        return not is_accounted_for and not is_from_chart(constraint)


def _find_possible_constraints(deployed: Deployed) -> dict[tuple[str, str], list[tuple[str, Subject]]]:
    """Return the deployed constraints that a path which podlaw cannot follow may lead to, by cluster and namespace."""
    found = defaultdict(list)
    for _, top, target in deployed.all_targets():
        if not target.is_flux or not deployed.may_be_from_checkout(top, target):
            continue
        if folders := _list_possible_folders(deployed, top, target):
            for content in chain.from_iterable(deployed.contents.values()):
                if content.unit.clusters and is_within(content.path, folders):
                    for item in (item for item in content.subjects if item.kind in LIMITING):
                        found[target.cluster, target.namespace or item.namespace].append((target.path, item))
    return found


def _list_possible_folders(deployed: Deployed, top: Path, target: DeployedFolder) -> set[Path]:
    """Return the folders that hold a target whose path has a variable, or whose folder has a chart or a link."""
    if variable := VARIABLE.search(target.path):
        return {deployed.target_folder(top, target._replace(path=target.path[: variable.start()].rpartition("/")[0]))}
    folder = deployed.target_folder(top, target)
    if deployed.list_target(top, target) or not deployed.is_own_source(top, target) or not folder.is_relative_to(top):
        return set()
    return {folder, *map(real, walk(folder, ()).links)}


def note_moved_constraints(deployed: Deployed, places: Container[str], declared_names: Container[str]) -> None:
    """Add the doubts about workloads without a namespace or deployer.

    The constraints at the ``places`` applied to these in ``default``, until a deployer gave them a namespace.
    """
    contents = list(chain.from_iterable(deployed.contents.values()))
    moved: dict[str, list[Subject]] = defaultdict(list)
    for content in contents:
        for subject in content.subjects:
            if subject.place in places and subject.namespace == content.delivery.namespace:
                moved[subject.namespace].append(subject)
    if not moved:
        return

    routes = find_routes(deployed)
    doubts = _drop_repetitions(DoubtfulConstraints("", _MOVED.format(added[0]), added) for added in moved.values())
    for content in contents:
        if content.path not in routes and content.unit.name not in declared_names:
            unplaced = [subject for subject in content.subjects if may_lack_namespace(subject, content)]
            for namespace, workloads in _group_places(unplaced).items():
                copies = (doubt._replace(namespace=namespace, places=workloads) for doubt in doubts)
                content.unit.doubtful_constraints += copies


def _difference(constraints: Iterable[Subject], others: Iterable[Subject]) -> list[Subject]:
    """Return the constraints that have no equal among others."""
    known = set(map(describe_constraint, others))
    return [constraint for constraint in constraints if describe_constraint(constraint) not in known]


def _group_places(subjects: Iterable[Subject]) -> dict[str, set[str]]:
    """Return the places of the workloads by namespace."""
    places = defaultdict(set)
    for subject in subjects:
        if subject.kind not in LIMITING:
            places[subject.namespace].add(subject.place)
    return places


def _drop_repetitions(doubts: Iterable[DoubtfulConstraints]) -> list[DoubtfulConstraints]:
    """Return the doubts that change the constraints, and do so in different ways."""
    distinct: dict[Hashable, DoubtfulConstraints] = {}
    for doubt in doubts:
        if doubt.added or doubt.removed:
            added = frozenset(map(describe_constraint, doubt.added))
            removed = frozenset(map(describe_constraint, doubt.removed))
            distinct.setdefault((added, removed, doubt.doubts_rejection), doubt)
    return list(distinct.values())
