"""Finds the running Pods of a workload, and those of them that its template would replace.

If the input has only some Pods of an existing workload, its other unready replicas are treated as pending.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from fractions import Fraction
from functools import cache
from typing import Any, NamedTuple

from podlaw.manifests.json_path import at, items_at, text_at
from podlaw.manifests.objects.names import pod_key, workload_name
from podlaw.manifests.objects.pod_groups import condition, has_ended, is_active
from podlaw.manifests.objects.stored_pods import is_stored
from podlaw.manifests.units.subjects import POD, ObjectKey, Owner, Subject
from podlaw.workloads.placing.admitted_template import AdmittedTemplate, admit_like, find_added_containers
from podlaw.workloads.placing.known_nodes import KnownNodes, Node
from podlaw.workloads.placing.node_eligibility import may_use, runs_on
from podlaw.workloads.placing.node_room import to_numbers
from podlaw.workloads.placing.node_trials import NodeTrials
from podlaw.workloads.placing.pod_identity import PodKey, bound_node, is_daemon
from podlaw.workloads.placing.template_changes import differs_beyond_admission, is_made_from, is_same_template


class Replica(NamedTuple):
    """The manifest of a workload's Pod, and the node on which it runs."""

    pod: Any
    node: Node

    @property
    def is_being_deleted(self) -> bool:
        """Whether the Pod goes away, whatever its template says."""
        return bool(at(self.pod, ("metadata", "deletionTimestamp")))

    @property
    def ordinal(self) -> int:
        """The number of a Pod of a StatefulSet; -1 if its name has none."""
        _, name = pod_key(self.pod)
        number = name.rpartition("-")[2]
        return int(number) if number.isdecimal() else -1


class RunningReplicas:
    """The Pods on the nodes, by their workloads."""

    def __init__(self, nodes: KnownNodes, trials: NodeTrials) -> None:
        self._trials = trials
        self._stored_templates = nodes.stored_templates

        self._by_workload: dict[ObjectKey, dict[PodKey, Replica]] = defaultdict(dict)
        for node in nodes.by_name.values():
            for pod in node.pods:
                if _runs_on(pod, node):
                    for workload in find_workloads(pod):
                        self._by_workload[workload].setdefault(pod_key(pod), Replica(pod, node))

        # The files may also have Pods of Nodes that they lack.
        pods = trials.list_plain_pods()
        pods += [pod for node in nodes.by_name.values() for pod in node.pods]
        self._bound_but_unready: dict[ObjectKey, set[PodKey]] = defaultdict(set)
        for pod in filter(_is_bound_but_unready, pods):
            for workload in find_workloads(pod):
                self._bound_but_unready[workload].add(pod_key(pod))

    def count_pending(self, template: Subject) -> int:
        """Return how many Pods of a stored workload may be pending: they are neither ready nor known to be bound."""
        owner = template.owner
        if owner is None or not is_stored(owner.value):
            return 0
        return max(owner.unready - len(self._bound_but_unready[template.object_key]), 0)

    def find(self, subject: Subject) -> list[Replica]:
        """Return the running Pods of a template. If a workload has several templates, its Pods do not say which."""
        if subject.owner is None or subject.owner.group:
            return []
        return list(self._by_workload[subject.object_key].values())

    def find_outdated(self, template: Subject, replicas: Sequence[Replica]) -> list[Replica]:
        """Return those of some Pods that were made from another template."""
        owner = template.owner
        if not replicas or owner is None:
            return []

        @cache
        def find_new_requests() -> dict[str, Fraction]:
            admitted = self.predict_admission(template, replicas).likely
            return to_numbers(self._trials.try_on(admitted, replicas[0].node).requests)

        def is_outdated(replica: Replica) -> bool:
            if stored := self._stored_templates.find(replica.pod):
                if is_same_template(stored, owner.template):
                    return False
                # A DaemonSet starts no new Pod on a Node that has got a taint.
                if not is_daemon(template) or runs_on(template.value, replica.node.manifest):
                    return True
            # A DaemonSet rewrites the affinity and tolerations of its Pods. If they do not grow, each keeps its room.
            if not is_daemon(template) and _shows_edit(replica, template, owner):
                return True
            old_requests = to_numbers(self._trials.find_requests(replica.node, replica.pod))
            return any(amount > old_requests.get(resource, 0) for resource, amount in find_new_requests().items())

        return list(filter(is_outdated, replicas))

    def predict_admission(self, template: Subject, replicas: Sequence[Replica]) -> AdmittedTemplate:
        """Return a template with what admission has done to the newest of its Pods."""
        if not replicas:
            return AdmittedTemplate.unchanged(template)
        newest = max(replicas, key=lambda replica: text_at(replica.pod, "metadata", "creationTimestamp"))
        stored = self._stored_templates.find(newest.pod)
        return admit_like(template, newest.pod, stored, has_limit_ranges=self._trials.has_limit_ranges(template))

    def needs_stored_template(self, owner: Owner, outdated: Sequence[Replica]) -> bool:
        """Whether Pods differ from their template in a way that an edit and a webhook could both explain."""
        pods = [replica.pod for replica in outdated if not self._stored_templates.find(replica.pod)]
        return any(
            find_added_containers(pod, owner.template) or not differs_beyond_admission(pod, owner.template)
            for pod in pods
        )


def at_current_scale(owner: Owner, running: list[Replica]) -> Owner:
    """Return a workload that keeps its number of Pods if it names no replicas, as under an autoscaler."""
    if owner.replicas is not None or owner.wanted == 0:
        return owner
    staying = [replica for replica in running if not replica.is_being_deleted]
    return replace(owner, wanted=max(owner.wanted, len(staying)))


def _runs_on(pod: Any, node: Node) -> bool:
    is_bound = bool(node.name) and bound_node(pod) == node.name
    return is_bound and not has_ended(pod)


def _is_bound_but_unready(pod: Any) -> bool:
    if not bound_node(pod) or not is_active(pod):
        return False
    # If an export lacks the condition, its running Pods may be the ready ones.
    return bool(condition(pod, "Ready", "False")) or text_at(pod, "status", "phase") == "Pending"


def find_workloads(pod: Any) -> Iterator[ObjectKey]:
    """Yield the workload of a Pod, such as a Deployment, and its direct owners, such as a ReplicaSet."""
    namespace, _ = pod_key(pod)
    workload = workload_name(pod, POD)
    yield workload.kind, namespace, workload.name
    for owner in items_at(pod, "metadata", "ownerReferences"):
        yield text_at(owner, "kind"), namespace, text_at(owner, "name")


def _shows_edit(replica: Replica, template: Subject, owner: Owner) -> bool:
    """Whether a Pod lacks a value of its template, or the template lacks a toleration that the Node requires."""
    if not is_made_from(replica.pod, owner.template):
        return True
    node = replica.node.manifest
    return not may_use(template.value, node) and may_use(replica.pod, node)
