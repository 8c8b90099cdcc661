"""What a cluster knows about the node on which a Pod died: its size, its settings, and its usage now."""

from collections.abc import Container
from contextlib import suppress
from typing import Any, Final

from podlaw.answers.answer import Ask, RefusedQuestion
from podlaw.answers.node_overview import name_of as full_name
from podlaw.cluster.resources import NODES, PODS
from podlaw.diagnosis.inventory import Inventory, name_of, uid_of
from podlaw.diagnosis.observation import Observation
from podlaw.diagnosis.questions import meaning_of
from podlaw.diagnosis.symptoms import Symptom, Topic, condition
from podlaw.diagnosis.usage import largest_users, workload_of
from podlaw.manifests.decoder import encode
from podlaw.manifests.json_path import at, items_at, text_at
from podlaw.v1 import policy_pb2 as pb

_NODE_EVENTS: Final = "default"
"""The namespace of the events about objects that have none."""


class NodeEvidence:
    """Gathers the facts about nodes for ``rules/diagnosis``. What cannot be read is left out, and they claim less."""

    def __init__(self, inventory: Inventory, ask: Ask, kubernetes: str) -> None:
        self._inventory, self._ask, self._kubernetes = inventory, ask, kubernetes
        self._earlier: dict[str, list[dict[str, Any]]] = {}
        self._reports: dict[tuple[str, str], pb.NodeReport] = {}

    def about(self, death: Symptom) -> dict[str, Any]:
        """Return the part of the input ``death`` that matters for this way to die."""
        node = self._node(death)
        sizes = {
            "host": at(node, ("status",)),
            "nodes": [one.get("status") for one in self._inventory.listing(NODES).items],
        }
        if death.topic is not Topic.EVICTION:
            events = self._inventory.warning_events(_NODE_EVENTS).where(("involvedObject", "name"), death.node)
            return sizes | {"nodeEvents": events, "statistics": self._statistics(node, [full_name(death.value)])}
        return sizes | {"kubelet": at(self._kubelet(node, "configz"), ("kubeletconfig",))}

    def usage(self, signal: str, death: Symptom) -> dict[str, Any] | None:
        """Return who uses a resource now, from the report that ``podlaw node`` prints."""
        report, pods = self._report(self._node(death), signal, death), self._pods_on(death)
        pressure = next((item for item in report.pressures if signal in item.signals), None)
        if pressure is None:
            return None
        if self._scope(death):  # the largest users may be in other namespaces
            return {"available": pressure.available}
        users = largest_users(pressure, {full_name(pod): workload_of(pod) for pod in pods})
        replicas = [pod for user in users if user.name == workload_of(death.value) for pod in user.parts]
        is_complete = {full_name(pod) for pod in pods if condition(pod, "Ready")} <= {pod.pod for pod in pressure.pods}
        return {
            "available": pressure.available,
            "users": [{"name": user.name, "usage": user.usage, "pods": len(user.parts)} for user in users],
            "replicas": [{"usage": pod.usage} for pod in replicas],
            "containers": self._statistics(self._node(death), [pod.pod for pod in replicas])["containers"],
            "outside": pressure.outside_pods.usage if is_complete and pressure.HasField("outside_pods") else None,
        }

    def of_workload(self, workload: Any) -> list[dict[str, Any]]:
        """Return the evictions under pressure among the Pods of a stored workload."""
        if uid_of(workload) not in self._earlier:
            groups = Observation(workload, self._inventory).symptoms if uid_of(workload) else []
            deaths = (death for group in groups for death in group.alike if death.topic is Topic.EVICTION)
            short = (death for death in deaths if "shortSignal" in meaning_of(death.reason, death.message))
            self._earlier[uid_of(workload)] = list(map(self._victim, short))
        return self._earlier[uid_of(workload)]

    def _node(self, death: Symptom) -> Any:
        return next(iter(self._inventory.listing(NODES).where(("metadata", "name"), death.node)), None)

    def _victim(self, death: Symptom) -> dict[str, Any]:
        host = at(self._node(death), ("status",))
        return {"pod": full_name(death.value), "message": death.message, "time": death.moment, "host": host}

    def _scope(self, death: Symptom) -> str:
        """Return "" if the Pods of all namespaces can be read, else the namespace of the Pod."""
        return text_at(death.value, "metadata", "namespace") if self._inventory.listing(PODS).error else ""

    def _pods_on(self, death: Symptom) -> list[Any]:
        return self._inventory.listing(PODS, self._scope(death)).where(("spec", "nodeName"), death.node)

    def _kubelet(self, node: Any, path: str) -> Any:
        """Return what a kubelet answers. That of a lost node would only let the request time out."""
        return self._inventory.kubelet(name_of(node), path) if condition(node, "Ready") else None

    def _statistics(self, node: Any, names: Container[str]) -> dict[str, Any]:
        """Return what the summary has about the node, and about the containers of the Pods with these full names."""
        summary = self._kubelet(node, "stats/summary")
        pods = (one for one in items_at(summary, "pods") if full_name({"metadata": at(one, ("podRef",))}) in names)
        return {"node": at(summary, ("node",)), "containers": [c for pod in pods for c in items_at(pod, "containers")]}

    def _report(self, node: Any, signal: str, death: Symptom) -> pb.NodeReport:
        key = death.node, signal
        if key not in self._reports:
            self._reports[key] = pb.NodeReport()
            if summary := self._kubelet(node, "stats/summary"):
                state = pb.NodeState(summary=encode(summary).decode(), signal=signal, node={"manifest": encode(node)})
                state.pods.extend(pb.KubernetesObject(manifest=encode(pod)) for pod in self._pods_on(death))
                with suppress(RefusedQuestion):
                    wanted = pb.EvaluateRequest(kubernetes=self._kubernetes, node=state)
                    self._reports[key] = self._ask(wanted).node_report
        return self._reports[key]
