"""Generates situations for the scheduler. Their Nodes are much fuller, and more often tainted, than usual.

After you add a situation, record the scheduler's decisions again, as the package's docstring describes.
"""

from dataclasses import dataclass, field
from random import Random
from typing import Any

NODE_TAINT = "node.kubernetes.io/"
TAINT_OF_TROUBLE = {
    "Ready": NODE_TAINT + "not-ready",
    "MemoryPressure": NODE_TAINT + "memory-pressure",
    "DiskPressure": NODE_TAINT + "disk-pressure",
    "PIDPressure": NODE_TAINT + "pid-pressure",
    "NetworkUnavailable": NODE_TAINT + "network-unavailable",
    "cordon": NODE_TAINT + "unschedulable",
}
"""What can be wrong with a Node, and the taint that Kubernetes sets for it. All but the cordon are conditions."""

_PRIORITY_CLASS = {"apiVersion": "scheduling.k8s.io/v1", "kind": "PriorityClass"}
CLASSES = {
    "middle": _PRIORITY_CLASS | {"metadata": {"name": "middle"}, "value": 100},
    "high": _PRIORITY_CLASS | {"metadata": {"name": "high"}, "value": 1000},
    "sandbox": {
        "apiVersion": "node.k8s.io/v1",
        "kind": "RuntimeClass",
        "metadata": {"name": "sandbox"},
        "handler": "sandbox",
        "overhead": {"podFixed": {"cpu": "250m", "memory": "1Gi"}},
        "scheduling": {"tolerations": [{"key": "sandbox", "operator": "Exists"}]},
    },
}

_DEVICE = "example.com/gpu"
_GI_PER_CPU = 4
_ANY_TAINT = [{"operator": "Exists"}]
_POOL_TAINT = {"key": "pool", "effect": "NoSchedule"}
_CONTROL_PLANE_TAINT = {"key": "node-role.kubernetes.io/control-plane", "effect": "NoSchedule"}


@dataclass
class Situation:
    """Objects in the order in which they are created. The name is also their namespace."""

    name: str
    nodes: list[Any] = field(default_factory=list)
    residents: list[Any] = field(default_factory=list)
    """Bound Pods. Each name begins with the state that the Pod gets: running, finished or terminating."""
    waiting: list[Any] = field(default_factory=list)
    new: list[Any] = field(default_factory=list)


def generate(seed: int, calls: int, clusters: int) -> list[Situation]:
    """Return situations for the call with one Node, and whole clusters. Each depends only on its name."""
    situations = [_Generator(f"call-{seed}-{number}").make_call() for number in range(calls)]
    situations += [_Generator(f"cluster-{seed}-{number}").make_cluster() for number in range(clusters)]
    return situations


def pod_spec(manifest):
    """Return the spec of a Pod, or that of a workload's template."""
    return manifest["spec"].get("template", manifest)["spec"]


class _Generator:
    def __init__(self, name):
        self._name = name
        self._random = Random(name)  # noqa: S311 - it must be repeatable
        self._pick = self._random.choice

    def make_call(self):
        """Return one Node with some Pods, and a new Pod or DaemonSet."""
        trouble = self._pick(list(TAINT_OF_TROUBLE)) if self._chance(0.25) else None
        taints = [self._make_taint()] if self._chance(0.3) else []
        node = self._make_node("a", 4, {"pool": "a"}, taints, trouble)
        if self._chance(0.6):
            node["status"]["capacity"][_DEVICE] = "1"

        situation = Situation(self._name, [node])
        has_nomination = self._chance(0.15)
        self._add_neighbours(situation, has_nomination)

        spec = self._make_spec([0, 200, 500, 1000, 2000, 3000, 3900])
        taint_key = taints[0]["key"] if taints else TAINT_OF_TROUBLE.get(trouble)
        self._add_settings(spec, taint_key, has_nomination)
        new = self._make_workload("DaemonSet", "new", spec) if self._chance(0.25) else self._make_pod("new", spec)
        situation.new.append(new)
        return situation

    def _make_taint(self):
        return {
            "key": self._pick(["pool", "pool", "sandbox", NODE_TAINT + "out-of-service"]),
            "value": self._pick(["", "a"]),
            "effect": self._pick(["NoSchedule", "NoSchedule", "NoExecute", "PreferNoSchedule"]),
        }

    def _add_neighbours(self, situation, has_nomination):
        bound = {"nodeName": situation.nodes[0]["metadata"]["name"], "tolerations": _ANY_TAINT}
        if self._chance(0.1):
            situation.waiting.append(self._make_pod("too-large", self._make_spec([9000])))

        if has_nomination:
            # The second Pod preempts the first. Without a kubelet, that never ends, so the nomination stays.
            urgent = self._make_spec([2500]) | {"priorityClassName": "middle", "tolerations": _ANY_TAINT}
            situation.residents.append(self._make_pod("running-0", self._make_spec([2000]) | bound))
            situation.waiting.append(self._make_pod("nominated", urgent))
            return

        states = self._random.choices(["running", "finished", "terminating"], [6, 1, 1], k=self._random.randint(0, 3))
        for number, state in enumerate(states):
            situation.residents.append(self._make_pod(f"{state}-{number}", self._make_spec([300, 600, 1000]) | bound))

    def _add_settings(self, spec, taint_key, has_nomination):
        """Add what decides a fit besides cpu and memory. Each setting is more likely where it matters."""
        if taint_key and self._chance(0.6):
            key = {"key": taint_key}
            toleration = self._pick([{"operator": "Exists"}, key | {"operator": "Exists"}, key, key | {"value": "a"}])
            effect = self._pick([{}, {}, {"effect": "NoSchedule"}, {"effect": "NoExecute"}])
            spec["tolerations"] = [toleration | effect]
        if self._chance(0.6 if taint_key == "sandbox" else 0.05):
            spec["runtimeClassName"] = "sandbox"
        if self._chance(0.6 if has_nomination else 0.15):
            spec["priorityClassName"] = self._pick(["middle", "high"])
        if self._chance(0.1):
            spec["nodeSelector"] = {"pool": self._pick("ab")}
        if self._chance(0.15):
            spec["hostNetwork"] = True
        if self._chance(0.1):
            spec["containers"][0]["resources"]["limits"] = {_DEVICE: self._pick("112")}

    def make_cluster(self):
        """Return one to five Nodes, up to two DaemonSets, and one to three Deployments."""
        nodes = []
        for number in range(self._random.randint(1, 3)):
            trouble = "cordon" if number and self._chance(0.1) else None
            nodes.append(self._make_node(f"general-{number}", self._pick([2, 4]), {"pool": "general"}, [], trouble))

        pools = ["general"]
        if self._chance(0.6):
            pool = self._pick(["batch", "search"])  # by name, one comes before the general Nodes, and one after
            pools.append(pool)
            nodes.append(self._make_node(pool, self._pick([2, 8]), {"pool": pool}, self._pick([[], [_POOL_TAINT]])))
        if self._chance(0.3):
            nodes.append(self._make_node("control", 4, {}, [_CONTROL_PLANE_TAINT]))

        new = [self._make_daemon_set(f"agent-{number}", pools) for number in range(self._random.randint(0, 2))]
        new += [self._make_deployment(f"app-{number}", pools) for number in range(self._random.randint(1, 3))]
        return Situation(self._name, nodes, new=new)

    def _make_daemon_set(self, name, pools):
        in_one_pool = {"nodeSelector": {"pool": self._pick(pools)}}
        nowhere = {"nodeSelector": {"kubernetes.io/os": "windows"}}
        where = self._pick([{}, {}, {"tolerations": _ANY_TAINT}, in_one_pool, nowhere])
        return self._make_workload("DaemonSet", name, self._make_spec([100, 300, 600]) | where)

    def _make_deployment(self, name, pools):
        spec = self._make_spec([250, 500, 500, 1000, 1500, 3000])
        if len(pools) > 1 and self._chance(0.6):
            pool = self._pick(pools)
            terms = [{"matchExpressions": [{"key": "pool", "operator": "In", "values": [pool]}]}]
            affinity = {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": terms}}
            spec |= self._pick([{"nodeSelector": {"pool": pool}}, {"affinity": {"nodeAffinity": affinity}}])
            if pool != "general":
                spec["tolerations"] = [_POOL_TAINT]
        return self._make_workload("Deployment", name, spec, replicas=self._random.randint(1, 3))

    def _make_node(self, suffix, cpus, labels, taints, trouble=None):
        name = f"{self._name}-{suffix}"
        conditions = [{"type": "Ready", "status": str(trouble != "Ready")}]
        for condition in ("MemoryPressure", "DiskPressure", "PIDPressure", "NetworkUnavailable"):
            conditions.append({"type": condition, "status": str(trouble == condition)})
        labels = {"kubernetes.io/os": "linux", "kubernetes.io/hostname": name, **labels}
        return {
            "apiVersion": "v1",
            "kind": "Node",
            "metadata": {"name": name, "labels": labels},
            "spec": {"taints": taints, "unschedulable": trouble == "cordon"},
            "status": {
                "capacity": {"cpu": str(cpus), "memory": f"{cpus * _GI_PER_CPU}Gi", "pods": "110"},
                "conditions": conditions,
                "nodeInfo": {"kubeletVersion": "v1.34.3"},
            },
        }

    def _make_spec(self, sizes):
        """Return a spec with cpu and memory picked separately. A size of 1000 is one CPU, or its share of memory."""
        requests = {}
        if cpu := self._pick(sizes):
            requests = {"cpu": f"{cpu}m", "memory": f"{self._pick(sizes) * _GI_PER_CPU * 1024 // 1000}Mi"}
        return {"containers": [{"name": "app", "image": "app:1", "resources": {"requests": requests}}]}

    def _make_pod(self, name, spec):
        return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, "namespace": self._name}, "spec": spec}

    def _make_workload(self, kind, name, spec, **settings):
        template = {"metadata": {"labels": {"app": name}}, "spec": spec}
        return {
            "apiVersion": "apps/v1",
            "kind": kind,
            "metadata": {"name": name, "namespace": self._name},
            "spec": {**settings, "selector": {"matchLabels": {"app": name}}, "template": template},
        }

    def _chance(self, probability):
        return self._random.random() < probability
