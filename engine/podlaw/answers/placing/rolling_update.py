"""Follows an update that stops an old Pod only after a new one runs, to see whether each step has room."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from copy import deepcopy

from podlaw.answers.placing.known_nodes import Node
from podlaw.answers.placing.node_room import SharedRoom
from podlaw.answers.placing.node_trials import Trials
from podlaw.answers.placing.running_replicas import Replica
from podlaw.manifests.subjects import Subject
from podlaw.v1 import policy_pb2 as pb

_OldPod = tuple[pb.PodOnNode, Mapping[str, str]]
"""The trial of the template on the node of an old Pod, and what the old Pod requests."""


class RollingUpdate:
    """Replaces the ``outdated`` Pods of a template by new ones on ``nodes``, in a copy of the room."""

    def __init__(
        self, template: Subject, outdated: Sequence[Replica], nodes: Sequence[Node], trials: Trials, room: SharedRoom
    ) -> None:
        self._template = template
        self._outdated = outdated
        self._nodes = nodes
        self._trials = trials
        self._room = deepcopy(room)
        self._results: dict[str, pb.PodOnNode] = {}

    def gets_stuck(self, count: int) -> bool:
        """Whether one of ``count`` new Pods finds no room beside the old ones that are left by then."""
        old_pods = self._scale_old_pods(count)
        for left in reversed(range(count)):
            if not any(self._room.take(result, 1) for result in self._try_nodes()):
                return True
            self._stop_old_pods(old_pods, left)
        return False

    def _scale_old_pods(self, count: int) -> list[_OldPod]:
        """Return the old Pods that run when the update starts. The controller scales first (deployment.sync)."""
        old_pods = [(self._try_on(node), self._trials.find_requests(node, pod)) for pod, node in self._outdated]
        for old_pod in old_pods:
            self._room.count_old_pods(*old_pod, change=1)
        _, requests = old_pods[0]

        while len(old_pods) < count:
            host = next((result for result in self._try_nodes() if self._room.fits_old_pod(result, requests)), None)
            if host is None:
                break  # the others stay pending, and are the first to be deleted
            self._room.count_old_pods(host, requests, change=1)
            old_pods.append((host, requests))

        self._stop_old_pods(old_pods, count)
        return old_pods

    def _stop_old_pods(self, old_pods: list[_OldPod], left: int) -> None:
        """Stop all but ``left`` Pods, first those that share a node (controller.ActivePodsWithRanks)."""
        while len(old_pods) > left:
            names = [result.node_name for result, _ in old_pods]
            ((most_crowded, _),) = Counter(names).most_common(1)
            self._room.count_old_pods(*old_pods.pop(names.index(most_crowded)), change=-1)

    def _try_nodes(self) -> Iterator[pb.PodOnNode]:
        return map(self._try_on, self._nodes)

    def _try_on(self, node: Node) -> pb.PodOnNode:
        """Try the template on a node without the old Pods, which count in the room instead."""
        if node.name not in self._results:
            old_pods = [replica.pod for replica in self._outdated if replica.node is node]
            self._results[node.name] = self._trials.try_after(self._template, node, *old_pods)
        return self._results[node.name]
