"""Generates questions about a new Pod, with and without a node."""

import random
from dataclasses import dataclass, field
from typing import Any

from tests.builders import GI, MI, container, limit_range, namespace, node, pod, quota, summary, usage

DISK = {"availableBytes": 60 * GI, "capacityBytes": 100 * GI, "inodesFree": 900, "inodes": 1000}


@dataclass
class Question:
    pod: Any
    limit_ranges: list[Any] = field(default_factory=list)
    quotas: list[Any] = field(default_factory=list)
    namespace: Any = None
    node: Any = None
    pods: list[Any] = field(default_factory=list)
    summary: Any = None
    kubelet_config: Any = None

    @property
    def around(self):
        return [*self.limit_ranges, *self.quotas, *filter(None, [self.namespace])]

    @property
    def of_node(self):
        return [*filter(None, (self.node, self.summary, self.kubelet_config)), *self.pods]


def question(seed):
    """Return a question; those with an odd seed have a node."""
    chance = random.Random(seed)  # noqa: S311 - it must be repeatable
    asked = Question(_pod(chance, "new"))
    spec = asked.pod["spec"]
    extras = (
        {"resources": {}},  # its QoS class depends on the version
        {"runtimeClassName": "kata"},
        chance.choice(({"priorityClassName": "system-node-critical"}, {"priorityClassName": "high"}, {"priority": 5})),
        {"nodeName": "node-1"},
        {"volumes": [{"name": "cache", "emptyDir": {"sizeLimit": "2Gi"}}]},
    )
    for extra in extras:
        spec |= extra if chance.random() < 0.15 else {}
    items = (
        {"default": {"memory": "512Mi"}, "defaultRequest": {"cpu": "100m", "memory": "256Mi"}},
        {"max": {"cpu": "2"}},
        {"maxLimitRequestRatio": {"memory": "4"}},
        {"maxx": {"cpu": "1m"}},
    )
    if chance.random() < 0.6:
        asked.limit_ranges = [limit_range(**chance.choices(items, (4, 2, 1, 1))[0])]
    if chance.random() < 0.15:
        asked.quotas = [quota({"requests.memory": "2Gi"}, {"requests.memory": chance.choice(("0", "1900Mi"))})]
    if chance.random() < 0.4:
        asked.namespace = namespace(**chance.choice(({}, {"memory-limits": "optional"})))
    if seed % 2:
        _add_node(asked, chance)
    return asked


def _pod(chance, name, **spec):
    requests = {"cpu": chance.choice(("", "100m", "100m", "1", "3")), "memory": chance.choice(("", "64Mi", "512Mi"))}
    limits = {"memory": chance.choice(("", "512Mi", "512Mi", "1Gi")), "ephemeral-storage": chance.choice(("", "1Gi"))}
    lists = {"requests": requests, "limits": limits}
    app = container(**{key: {name: text for name, text in amounts.items() if text} for key, amounts in lists.items()})
    value = pod(app | {"image": chance.choices(("app:1", "app:latest"), (5, 1))[0]}, name=name, **spec)
    if chance.random() < 0.2:  # the example of house rules has an exception with a date for this team
        value["metadata"]["labels"] = {"team": "search"}
    return value


def _add_node(asked, chance):
    version = chance.choice(("", "v1.34.3", "v1.37.0-eks-1", "v1.37.1", "v1.31.9"))
    system = chance.choices(("linux", "windows"), (9, 1))[0]
    asked.node = node(nodeInfo={"kubeletVersion": version, "operatingSystem": system})
    for name in "abc"[: 0 if asked.quotas else chance.randrange(4)]:
        other = _pod(chance, name, nodeName=chance.choices(("node-1", "node-2"), (5, 1))[0])
        # Without a uid, files apply LimitRanges to it, as to any manifest.
        if asked.limit_ranges or chance.random() < 0.5:
            other["metadata"]["uid"] = f"uid-{name}"
        asked.pods.append(other)
    if chance.random() < 0.75:
        running = [other["metadata"]["name"] for other in asked.pods if other["spec"]["nodeName"] == "node-1"]
        names = running + ["new"] * (chance.random() < 0.5)
        files = [{"app": chance.choices((MI, 2 * GI), (7, 1))[0]} for _ in names]
        used = [usage(name, chance.randrange(900) * MI, own) for name, own in zip(names, files, strict=True)]
        memory = {"availableBytes": chance.choice((50 * MI, 300 * MI, 2 * GI)), "workingSetBytes": 2 * GI}
        asked.summary = summary(*used, memory=memory, **chance.choice(({}, {"fs": DISK}, {"fs": DISK})))
    if chance.random() < 0.5:
        settings = chance.choice(({"evictionHard": {"memory.available": "500Mi"}}, {"cpuCFSQuota": False}))
        file = {"apiVersion": "kubelet.config.k8s.io/v1beta1", "kind": "KubeletConfiguration", **settings}
        asked.kubelet_config = chance.choice((file, {"kubeletconfig": settings}))
    asked.node["metadata"] |= chance.choice(({}, {"uid": "uid-node"}))
    asked.node["status"] |= chance.choices(({}, {"conditions": []}), (3, 1))[0]
    asked.node |= chance.choices(({}, {"spec": {"unschedulable": True}}), (7, 1))[0]
