"""What a cluster knows about the node on which a Pod died: its size, its settings, and its usage now."""

from collections.abc import Container, Iterator
from functools import cache
from typing import Any, Final

from podlaw.cluster.resources import NODES, PODS
from podlaw.diagnosis.inventory import Inventory, name_of, uid_of
from podlaw.diagnosis.observation import Observation
from podlaw.diagnosis.symptoms import Symptom, Topic
from podlaw.diagnosis.usage import largest_users, workload_of
from podlaw.manifests.files.kubelet_files import configuration
from podlaw.manifests.json_path import at, items_at, text_at
from podlaw.manifests.objects.names import full_name
from podlaw.manifests.objects.pod_groups import condition
from podlaw.messages.requests.cluster_versions import ClusterVersions
from podlaw.messages.requests.request_builder import state_with
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Ask, RefusedQuestion

_NODE_EVENTS: Final = "default"
"""The namespace of the events about objects that have none."""


class NodeEvidence:
    """Gathers the parts of the input ``death`` that are about nodes; ``rules/diagnosis/facts.yaml`` describes them.

    Whatever cannot be read is left out, and the rules then claim less.
    """

    def __init__(self, inventory: Inventory, ask: Ask, versions: ClusterVersions) -> None:
        self._inventory = inventory
        self._ask = ask
        self._versions = versions
        self._evictions_by_workload: dict[str, list[dict[str, Any]]] = {}
        self._node_report = cache(self._evaluate_node)

    def gather(self, death: Symptom) -> dict[str, Any]:
        """Return the sizes of the nodes, plus the settings for an eviction, or the events and usage for a kill."""
        node = self._inventory.node(death.node)
        evidence = {
            "host": at(node, ("status",)),
            "nodes": [other.get("status") for other in self._inventory.listing(NODES).items],
        }

        if death.topic is Topic.EVICTION:
            settings = self._ask_kubelet(node, "configz")
            evidence["kubelet"] = configuration(settings) if isinstance(settings, dict) else None
        else:
            events = self._inventory.warning_events(_NODE_EVENTS)
            evidence["nodeEvents"] = events.where(("involvedObject", "name"), death.node)
            evidence["statistics"] = {
                "node": at(self._summary_of(node), ("node",)),
                "containers": self._container_statistics(node, [full_name(death.value)]),
            }
        return evidence

    def measure_usage(self, signal: str, death: Symptom) -> dict[str, Any] | None:
        """Return who uses a resource now, from the report that ``podlaw node`` prints."""
        namespace = self._restricted_namespace(death)
        report = self._node_report(signal, death.node, namespace)
        pods = self._pods_on_node(death.node, namespace)
        pressure = next((pressure for pressure in report.pressures if signal in pressure.signals), None)
        if pressure is None:
            return None
        if namespace:  # the largest users may be in other namespaces
            return {"available": pressure.available}

        users = largest_users(pressure, {full_name(pod): workload_of(pod) for pod in pods})
        replicas = [part for user in users if user.name == workload_of(death.value) for part in user.parts]

        node = self._inventory.node(death.node)
        return {
            "available": pressure.available,
            "users": [{"name": user.name, "usage": user.usage, "pods": len(user.parts)} for user in users],
            "replicas": [{"usage": replica.usage} for replica in replicas],
            "containers": self._container_statistics(node, [replica.pod for replica in replicas]),
            "outside": _usage_outside_pods(pressure, pods),
        }

    def pressure_evictions(self, workload: Any) -> list[dict[str, Any]]:
        """Return the evictions under node pressure among the Pods of a stored workload."""
        uid = uid_of(workload)
        if not uid:
            return []
        if uid not in self._evictions_by_workload:
            self._evictions_by_workload[uid] = list(self._find_pressure_evictions(workload))
        return self._evictions_by_workload[uid]

    def _find_pressure_evictions(self, workload: Any) -> Iterator[dict[str, Any]]:
        for group in Observation(workload, self._inventory).symptoms:
            for death in group.alike:
                if death.topic is Topic.EVICTION and death.meaning.short_signal:
                    host = at(self._inventory.node(death.node), ("status",))
                    yield {"pod": full_name(death.value), "message": death.message, "time": death.moment, "host": host}

    def _restricted_namespace(self, death: Symptom) -> str:
        """Return the namespace of the Pod if the Pods of all namespaces cannot be listed, else ""."""
        return text_at(death.value, "metadata", "namespace") if self._inventory.listing(PODS).error else ""

    def _pods_on_node(self, node_name: str, namespace: str) -> list[Any]:
        return self._inventory.listing(PODS, namespace).where(("spec", "nodeName"), node_name)

    def _ask_kubelet(self, node: Any, path: str) -> Any:
        if not condition(node, "Ready"):
            return None  # the request would only time out
        return self._inventory.kubelet(name_of(node), path)

    def _summary_of(self, node: Any) -> Any:
        return self._ask_kubelet(node, "stats/summary")

    def _container_statistics(self, node: Any, pod_names: Container[str]) -> list[Any]:
        """Return what the summary has about the containers of some Pods, named as NAMESPACE/NAME."""
        pods = items_at(self._summary_of(node), "pods")
        named = (pod for pod in pods if full_name({"metadata": at(pod, ("podRef",))}) in pod_names)
        return [container for pod in named for container in items_at(pod, "containers")]

    def _evaluate_node(self, signal: str, node_name: str, namespace: str) -> pb.NodeReport:
        node = self._inventory.node(node_name)
        summary = self._summary_of(node)
        if not summary:
            return pb.NodeReport()

        pods = self._pods_on_node(node_name, namespace)
        state = state_with({"node": node, "nodePods": pods, "summary": summary, "signal": signal})
        request = self._versions.as_request()
        request.node.CopyFrom(state)
        try:
            return self._ask(request).node_report
        except RefusedQuestion:
            return pb.NodeReport()


def _usage_outside_pods(pressure: pb.Pressure, pods: list[Any]) -> int | None:
    """Return what the node uses apart from its Pods. That is unknown unless every ready Pod was measured."""
    ready = {full_name(pod) for pod in pods if condition(pod, "Ready")}
    measured = {consumer.pod for consumer in pressure.pods}
    if ready <= measured and pressure.HasField("outside_pods"):
        return pressure.outside_pods.usage
    return None
