"""Pods beside a neighbour, PVCs that grow and sandboxed Pods, with what a control plane 1.34.3 does with them."""

from tests.builders import claim, container, pod, within

CLAIM_GROWTH = [({}, False), ({"allowVolumeExpansion": False}, False), ({"allowVolumeExpansion": True}, True)]
"""The settings of a StorageClass, and whether its PVC can grow."""

SANDBOXES = [({"key": "sandbox", "value": "gvisor"}, True), ({"key": "sandbox", "value": "kata"}, False)]
"""The toleration of a RuntimeClass, and whether its Pod gets onto a Node with the taint sandbox=gvisor."""


def bound_claim(size, storage_class):
    return claim(size, storageClassName=storage_class) | {"status": {"phase": "Bound"}}


def sandbox(name, toleration):
    fields = {"handler": "runsc", "scheduling": {"tolerations": [toleration]}}
    return {"apiVersion": "node.k8s.io/v1", "kind": "RuntimeClass", "metadata": {"name": name}, **fields}


def labelled(value, **labels):
    return value | {"metadata": value["metadata"] | {"labels": labels}}


def _listening(name="app", **port):
    return container(name) | {"ports": [{"containerPort": 80} | port]}


def _avoiding(name="web", **term):
    terms = [{"topologyKey": "kubernetes.io/hostname"} | term]
    return pod(name=name, affinity={"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": terms}})


def _requirement(operator, *values):
    return {"matchExpressions": [{"key": "app", "operator": operator, "values": list(values)}]}


_ON_80 = pod(_listening(hostPort=80), name="other")
_ON_ADDRESS = pod(_listening(hostPort=80, hostIP="10.0.0.1"), name="other")
_SETUP = _listening("setup", hostPort=80)
_DB = {"matchLabels": {"app": "db"}}
_DATABASE = labelled(pod(name="other"), app="db", track="old")
_FOREIGN = within("billing", _DATABASE)
_SAME_TRACK = _avoiding(labelSelector=_DB, matchLabelKeys=["track"])
_OTHER_TRACK = _avoiding(labelSelector=_DB, mismatchLabelKeys=["track"])

NEIGHBOURS = {
    "same port": (pod(_listening(hostPort=80)), _ON_80, "port"),
    "other port": (pod(_listening(hostPort=81)), _ON_80, ""),
    "no host port": (pod(_listening()), _ON_80, ""),
    "other protocol": (pod(_listening(hostPort=80, protocol="UDP")), _ON_80, ""),
    "default protocol": (pod(_listening(hostPort=80, protocol="TCP")), _ON_80, "port"),
    "host network": (pod(_listening(), hostNetwork=True), _ON_80, "port"),
    "neighbour on the host network": (
        pod(_listening(hostPort=80)),
        pod(_listening(), name="other", hostNetwork=True),
        "port",
    ),
    "all addresses": (pod(_listening(hostPort=80)), _ON_ADDRESS, "port"),
    "other address": (pod(_listening(hostPort=80, hostIP="10.0.0.2")), _ON_ADDRESS, ""),
    "init container": (pod(initContainers=[_SETUP]), _ON_80, ""),
    "sidecar": (pod(initContainers=[_SETUP | {"restartPolicy": "Always"}]), _ON_80, "port"),
    "own anti-affinity": (_avoiding(labelSelector=_DB), _DATABASE, "affinity"),
    "other labels": (_avoiding(labelSelector={"matchLabels": {"app": "web"}}), _DATABASE, ""),
    "no selector": (_avoiding(), _DATABASE, ""),
    "in": (_avoiding(labelSelector=_requirement("In", "db", "web")), _DATABASE, "affinity"),
    "not in": (_avoiding(labelSelector=_requirement("NotIn", "db")), _DATABASE, ""),
    "other namespace": (_avoiding(labelSelector=_DB), _FOREIGN, ""),
    "listed namespace": (_avoiding(labelSelector=_DB, namespaces=["billing"]), _FOREIGN, "affinity"),
    "all namespaces": (_avoiding(labelSelector=_DB, namespaceSelector={}), _FOREIGN, "affinity"),
    "same track": (labelled(_SAME_TRACK, track="old"), _DATABASE, "affinity"),
    "not the same track": (labelled(_SAME_TRACK, track="new"), _DATABASE, ""),
    "other track": (labelled(_OTHER_TRACK, track="new"), _DATABASE, "affinity"),
    "no other track": (labelled(_OTHER_TRACK, track="old"), _DATABASE, ""),
    "anti-affinity of the neighbour": (labelled(pod(), app="db"), _avoiding("other", labelSelector=_DB), "affinity"),
    "neighbour avoids others": (labelled(pod(), app="web"), _avoiding("other", labelSelector=_DB), ""),
}
"""A new Pod, its neighbour, and what keeps the scheduler from placing it there, if anything."""
