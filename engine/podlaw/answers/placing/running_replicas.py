"""Lets the replicas of a workload take the places of its running Pods, so that they do not count twice."""

from collections import defaultdict
from collections.abc import Iterator, Mapping
from dataclasses import replace
from fractions import Fraction
from typing import Any, Final, NamedTuple

from podlaw.answers.placing.known_nodes import KnownNodes, Node
from podlaw.answers.placing.node_eligibility import may_use
from podlaw.answers.placing.node_room import SharedRoom
from podlaw.answers.placing.node_trials import Trials
from podlaw.answers.placing.pod_identity import PodKey, bound_node, is_daemon, pod_key
from podlaw.answers.placing.template_changes import is_made_from
from podlaw.engine.values.quantity import parse
from podlaw.manifests.json_path import at, items_at, text_at
from podlaw.manifests.names import workload_name
from podlaw.manifests.subjects import POD, Owner, Subject
from podlaw.v1 import policy_pb2 as pb

_FINISHED: Final = ("Succeeded", "Failed")

_WorkloadKey = tuple[str, str, str]
"""The kind, namespace and name of a workload."""


class Replica(NamedTuple):
    """The manifest of a workload's Pod, and the node on which it runs."""

    pod: Any
    node: Node


class Replacements(NamedTuple):
    """The Pods whose places a template has taken, and what happened where it could not."""

    kept: list[Replica]
    failed: list[pb.PodOnNode]


class RunningReplicas:
    """The Pods on the nodes, by their workloads."""

    def __init__(self, nodes: KnownNodes, trials: Trials, room: SharedRoom) -> None:
        self._trials = trials
        self._room = room

        self._by_workload: dict[_WorkloadKey, dict[PodKey, Replica]] = defaultdict(dict)
        for node in nodes.by_name.values():
            for pod in node.pods:
                if _runs_on(pod, node):
                    for workload in _find_workloads(pod):
                        self._by_workload[workload].setdefault(pod_key(pod), Replica(pod, node))

    def find(self, subject: Subject) -> list[Replica]:
        """Return the running Pods of a template. If a workload has several templates, its Pods do not say which."""
        if subject.owner is None or subject.owner.group:
            return []
        return list(self._by_workload[subject.object_key].values())

    def find_outdated(self, template: Subject, replicas: list[Replica]) -> list[Replica]:
        """Return those of some Pods that differ from their template."""
        if not replicas:
            return []
        requests = _to_numbers(self._trials.try_on(template, replicas[0].node).requests)

        def has_other_requests(replica: Replica) -> bool:
            return _to_numbers(self._trials.find_requests(replica.node, replica.pod)) != requests

        return [replica for replica in replicas if _is_edited(template, replica) or has_other_requests(replica)]

    def replace(self, template: Subject, replicas: list[Replica], outdated: list[Replica], wanted: int) -> Replacements:
        """Try a template in the place of each of these Pods, until it has ``wanted`` places."""
        result = Replacements(kept=[], failed=[])
        for replica in replicas:
            if len(result.kept) == wanted:
                break

            # An unchanged Pod is not scheduled again, so it even stays on a Node that takes no new Pods.
            if replica not in outdated and not _must_leave(replica, template):
                result.kept.append(replica)
                continue

            successor = self._trials.try_after(template, replica.node, replica.pod)
            if self._room.take_over(successor, self._trials.find_requests(replica.node, replica.pod)):
                result.kept.append(replica)
            else:
                result.failed.append(successor)
        return result


def at_current_scale(owner: Owner, running: list[Replica]) -> Owner:
    """Return a workload that keeps its number of Pods if it names no replicas, as under an autoscaler."""
    if owner.replicas is not None or owner.wanted == 0:
        return owner
    staying = [replica for replica in running if not _is_being_deleted(replica)]
    return replace(owner, wanted=max(owner.wanted, len(staying)))


def _runs_on(pod: Any, node: Node) -> bool:
    is_bound = bool(node.name) and bound_node(pod) == node.name
    return is_bound and text_at(pod, "status", "phase") not in _FINISHED


def _find_workloads(pod: Any) -> Iterator[_WorkloadKey]:
    """Yield the workload of a Pod, such as a Deployment, and its direct owners, such as a ReplicaSet."""
    namespace, _ = pod_key(pod)
    workload = workload_name(pod, POD)
    yield workload.kind, namespace, workload.name
    for owner in items_at(pod, "metadata", "ownerReferences"):
        yield text_at(owner, "kind"), namespace, text_at(owner, "name")


def _is_edited(template: Subject, replica: Replica) -> bool:
    # A DaemonSet rewrites the affinity of its Pods. With the same requests, each new one fits where the old one was.
    if template.owner is None or is_daemon(template):
        return False
    return not is_made_from(replica.pod, template.owner.template)


def _is_being_deleted(replica: Replica) -> bool:
    return bool(at(replica.pod, ("metadata", "deletionTimestamp")))


def _must_leave(replica: Replica, template: Subject) -> bool:
    """Whether a Pod is being deleted, or its template has lost a toleration that the Node requires."""
    if _is_being_deleted(replica):
        return True
    if is_daemon(template):  # its Pods always have more tolerations than their template
        return False
    node = replica.node.manifest
    return not may_use(template.value, node) and may_use(replica.pod, node)


def _to_numbers(requests: Mapping[str, str]) -> dict[str, Fraction]:
    return {resource: parse(amount).exact for resource, amount in requests.items()}
