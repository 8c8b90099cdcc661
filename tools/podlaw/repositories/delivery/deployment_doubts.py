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

``cluster_guesses`` finds the constraints for the first five.

A guess that only takes constraints away clears no rejection. A deployer outside of the folders of all clusters usually
serves them all, or the folders are environments of one cluster.
"""

from collections import defaultdict
from collections.abc import Container, Hashable, Iterable, Iterator, Sequence
from itertools import chain

from podlaw.manifests.contents import Documents, DoubtfulConstraints
from podlaw.manifests.subjects import LIMITING, Subject
from podlaw.repositories.delivery.cluster_guesses import ClusterGuesses, Destinations, subtract_constraints
from podlaw.repositories.delivery.deployed import Deployed
from podlaw.repositories.delivery.routes import find_routes
from podlaw.repositories.deployers.clusters import describe_constraint
from podlaw.repositories.deployers.gitops import Content
from podlaw.repositories.deployers.target_namespaces import may_lack_namespace
from podlaw.repositories.deployers.tenants import is_from_chart


class ClusterDoubts:
    """Finds the doubts about clusters. The constraints at the ``common_places`` apply to all, and raise none.

    ``unrendered`` names a folder that does not render and may have deployers, or is "".
    """

    def __init__(
        self, deployed: Deployed, common_places: Container[str], declared_names: Container[str], unrendered: str
    ) -> None:
        self._deployed = deployed
        self._common_places = common_places
        self._declared_names = declared_names
        self._destinations = Destinations(deployed.destinations())
        self._guesses = ClusterGuesses(deployed, self._destinations, unrendered)

    def note(self, complete_names: Container[str]) -> None:
        """Add the doubts to the units, except those for which podlaw.yaml lists all that goes with them."""
        for content in chain.from_iterable(self._deployed.contents.values()):
            unit = content.unit
            if not unit.clusters or unit.name in complete_names:
                continue
            for namespace, places in _group_workload_places(content.subjects).items():
                doubts = _drop_repetitions(self._find_doubts(content, namespace))
                unit.doubtful_constraints += [doubt._replace(places=places) for doubt in doubts]

    def _find_doubts(self, content: Content, namespace: str) -> Iterator[DoubtfulConstraints]:
        """Yield the doubts about the workloads that a content has in one namespace."""
        constraints = [item for kind in LIMITING for item in content.unit.state.constraints_in(namespace, kind)]
        not_common = [item for item in constraints if item.place not in self._common_places]
        with_deployer = [item for item in not_common if item.place in self._destinations.places]
        without_deployer = [item for item in not_common if item.place not in self._destinations.places]

        yield from self._try_other_guesses(content, namespace, with_deployer)
        yield from self._try_each_own_cluster(content.unit, namespace, with_deployer)
        if self._gets_only_what_flux_deploys(content):
            yield from _try_without_undeployed(namespace, without_deployer)

    def _try_other_guesses(
        self, content: Content, namespace: str, current: Sequence[Subject]
    ) -> Iterator[DoubtfulConstraints]:
        for possibility in self._guesses.list_possibilities(content, namespace, current):
            doubt = self._compare(namespace, possibility.reason, current, possibility.constraints)
            if possibility.is_likely:
                yield doubt._replace(doubts_rejection=bool(doubt.added))
            else:
                yield doubt._replace(is_advisory=True)

    def _try_each_own_cluster(
        self, unit: Documents, namespace: str, current: Sequence[Subject]
    ) -> Iterator[DoubtfulConstraints]:
        """Try the clusters of a unit one by one, if they differ. All of them exist, so a rejection in one holds."""
        groups_of_clusters = self._destinations.group(unit.clusters, [namespace])
        if len(groups_of_clusters) <= 1:
            return
        for cluster in sorted(unit.clusters):
            reason = (
                f"the LimitRanges and quotas of cluster {cluster} alone reject it, and its unit also has those of "
                "other clusters. List a unit for each cluster in podlaw.yaml"
            )
            yield self._compare(namespace, reason, current, self._destinations.constraints(cluster, namespace))

    def _gets_only_what_flux_deploys(self, content: Content) -> bool:
        """Whether the input shows all that is deployed with a content. For a declared unit, the user has said so."""
        if content.unit.name in self._declared_names:
            return False
        has_deployer = bool(self._destinations.clusters_of(content))
        return has_deployer and self._deployed.flux_clusters.is_bootstrapped

    def _compare(
        self, namespace: str, reason: str, current: Sequence[Subject], possible: Sequence[Subject]
    ) -> DoubtfulConstraints:
        """Return the doubt that replaces the ``current`` constraints by the ``possible`` ones."""
        added = [item for item in subtract_constraints(possible, current) if item.place not in self._common_places]
        return DoubtfulConstraints(namespace, reason, added, removed=subtract_constraints(current, possible))


def _try_without_undeployed(namespace: str, without_deployer: Iterable[Subject]) -> Iterator[DoubtfulConstraints]:
    """Leave out the constraints that exist only if somebody applies them by hand. Helm installs those of a chart."""
    by_hand = [constraint for constraint in without_deployer if not is_from_chart(constraint)]
    if not by_hand:
        return
    example = by_hand[0]
    reason = (
        f"it passes only with {example.kind} {example.name} in {example.file}, which Flux does not deploy. "
        "If that is applied by hand, name its file with -f; else deploy or exclude it"
    )
    yield DoubtfulConstraints(namespace, reason, removed=by_hand)


def note_moved_constraints(deployed: Deployed, places: Container[str], declared_names: Container[str]) -> None:
    """Add the doubts about workloads without a namespace or deployer.

    The constraints at the ``places`` applied to these in ``default``, until a deployer gave them a namespace.
    """
    contents = list(chain.from_iterable(deployed.contents.values()))
    moved = _group_moved_constraints(contents, places)
    if not moved:
        return

    # The doubts are the same for all workloads, which fill in their namespace and places below.
    doubts = _drop_repetitions(DoubtfulConstraints("", _explain_move(added[0]), added) for added in moved.values())
    routes = find_routes(deployed)
    for content in contents:
        if content.path in routes or content.unit.name in declared_names:
            continue
        unplaced = [subject for subject in content.subjects if may_lack_namespace(subject, content)]
        for namespace, workloads in _group_workload_places(unplaced).items():
            for doubt in doubts:
                content.unit.doubtful_constraints.append(doubt._replace(namespace=namespace, places=workloads))


def _group_moved_constraints(contents: Iterable[Content], places: Container[str]) -> dict[str, list[Subject]]:
    """Return the constraints at the ``places`` that have got the namespace of their deployer, by that namespace."""
    moved = defaultdict(list)
    for content in contents:
        for subject in content.subjects:
            if subject.place in places and subject.namespace == content.delivery.namespace:
                moved[subject.namespace].append(subject)
    return moved


def _explain_move(constraint: Subject) -> str:
    return (
        f"it has neither a namespace nor a deployer, and would be rejected in namespace {constraint.namespace}, "
        f"where Argo CD or Flux deploys {constraint.kind} {constraint.name} from {constraint.file}. "
        f"If it goes there too, pass `-n {constraint.namespace}`; else set its metadata.namespace"
    )


def _group_workload_places(subjects: Iterable[Subject]) -> dict[str, set[str]]:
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
            distinct.setdefault((added, removed, doubt.doubts_rejection, doubt.is_advisory), doubt)
    return list(distinct.values())
