"""Inputs about the labels and the size of a Node, and about changed volumes, each beside one that it nearly affects.

A language model wrote the inputs from Kubernetes' source. The answers come from the recorder.
"""

from collections.abc import Iterator
from typing import Any, Final

from recorder.corpus.objects import MI, Statement, amounts, container, limit_range, measured, on_node, pod, usage
from recorder.corpus.profiles.limit_range import claim
from recorder.differential.draw import Object

_ADMISSION: Final = ("admission",)
_LABELS: Final = {"kubernetes.io/os": "linux", "pool": "web", "cores": "16", "spot": ""}


def inputs(minor: str) -> Iterator[Statement]:
    """Yield the inputs for a version. Volumes count in a resize only from 1.38, so one earlier version suffices."""
    for group in (_selections, _resizes_on_nodes, _growing_claims, _default_thresholds):
        yield from group()
    if minor >= "1.37":
        yield from _changed_volumes()


def _with_labels(given: Object, labels: Object) -> Object:
    given["node"]["metadata"]["labels"] = labels
    return given


def _label(key: str, operator: str, *values: str) -> Object:
    return {"matchExpressions": [{"key": key, "operator": operator, "values": list(values)}]}


def _name(operator: str, value: str) -> Object:
    return {"matchFields": [{"key": "metadata.name", "operator": operator, "values": [value]}]}


def _requires(*terms: Object) -> Object:
    required = {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": list(terms)}}
    return {"affinity": {"nodeAffinity": required}}


def _selections() -> Iterator[Statement]:
    note = "A Pod fits only on a Node that its node selector and its required node affinity match."
    preference = {"weight": 1, "preference": _label("pool", "In", "gpu")}
    specs: dict[str, Object] = {
        "selector": {"nodeSelector": {"pool": "web"}},
        "selector-other-value": {"nodeSelector": {"pool": "gpu"}},
        "selector-missing-label": {"nodeSelector": {"pool": "web", "disk": "ssd"}},
        "selector-empty-value": {"nodeSelector": {"spot": ""}},
        "selector-missing-empty-value": {"nodeSelector": {"disk": ""}},
        "selector-other-system": {"nodeSelector": {"kubernetes.io/os": "windows"}},
        "in": _requires(_label("pool", "In", "gpu", "web")),
        "in-other-values": _requires(_label("pool", "In", "gpu")),
        "not-in": _requires(_label("pool", "NotIn", "web")),
        "not-in-missing-label": _requires(_label("disk", "NotIn", "ssd")),
        "exists": _requires(_label("spot", "Exists")),
        "exists-missing-label": _requires(_label("disk", "Exists")),
        "does-not-exist": _requires(_label("spot", "DoesNotExist")),
        "greater": _requires(_label("cores", "Gt", "9")),
        "greater-equal-number": _requires(_label("cores", "Gt", "16")),
        "less": _requires(_label("cores", "Lt", "100")),
        "less-no-number": _requires(_label("pool", "Lt", "100")),
        "name": _requires(_name("In", "node-1")),
        "other-name": _requires(_name("In", "node-2")),
        "not-this-name": _requires(_name("NotIn", "node-1")),
        "one-of-two-terms": _requires(_label("pool", "In", "gpu"), _label("spot", "Exists")),
        "half-of-a-term": _requires(_label("pool", "In", "web") | _name("In", "node-2")),
        "empty-term": _requires({}),
        "selector-but-not-affinity": {"nodeSelector": {"pool": "web"}} | _requires(_label("disk", "Exists")),
        "preference": {"affinity": {"nodeAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [preference]}}},
        "also-too-large": {"nodeSelector": {"pool": "gpu"}, "containers": [container(requests="cpu=5")]},
    }
    for name, spec in specs.items():
        yield f"selection/{name}", note, _with_labels(on_node(pod(**spec)), _LABELS), ("scheduling", "onNode")


def _resize(old: Object, new: Object) -> Object:
    statuses = [{"name": "app", "resources": {}, "state": {"running": {}}}]
    stored = {"status": {"containerStatuses": statuses}}
    return {"operation": "UPDATE", "subresource": "resize", "oldPod": old | stored, "pod": new | stored}


def _resize_on_node(old: Object, new: Object, system: str = "linux", **spec: Any) -> Object:
    spec = {"nodeName": "node-1"} | spec
    other = pod(container(requests="cpu=3 memory=2Gi"), name="other")
    state = on_node({}, other, allocatable="cpu=3900m memory=3Gi")
    labels = {"kubernetes.io/os": system} if system else {"pool": "web"}
    return _with_labels(state, labels) | _resize(pod(old, **spec), pod(new, **spec))


def _resizes_on_nodes() -> Iterator[Statement]:
    def new_limit(requests: str, old_limit: str) -> tuple[Object, Object]:
        return container(requests=requests, limits=old_limit), container(requests=requests, limits="cpu=8")

    note = "From 1.36, a resize cannot exceed the allocatable cpu or memory of the Pod's Node. Other Pods do not count."
    small, large = container(requests="cpu=1 memory=1Gi"), container(requests="cpu=6 memory=1Gi")
    full = container(requests="cpu=3900m memory=3Gi")
    limited = container(limits="cpu=1"), container(limits="cpu=6")
    sidecar = container("proxy", requests="cpu=1m") | {"restartPolicy": "Always"}
    quota = {"metadata": {"name": "team"}, "status": amounts(hard="requests.cpu=2", used="requests.cpu=1")}
    for name, given in (
        ("all-allocatable", _resize_on_node(small, full)),
        ("cpu", _resize_on_node(small, container(requests="cpu=3901m memory=1Gi"))),
        ("memory", _resize_on_node(small, container(requests="cpu=1 memory=3073Mi"))),
        ("cpu-and-memory", _resize_on_node(small, container(requests="cpu=6 memory=64Gi"))),
        ("only-the-limit", _resize_on_node(*new_limit("cpu=1", "cpu=2"))),
        ("sidecar", _resize_on_node(small, full, initContainers=[sidecar])),
        ("overhead", _resize_on_node(small, full, runtimeClassName="kata", overhead={"memory": "1Mi"})),
        ("not-bound", _resize_on_node(small, large, nodeName="")),
        ("no-change", _resize_on_node(large, large)),
        ("still-too-large", _resize_on_node(large, container(requests="cpu=5 memory=1Gi"))),
        ("limit-of-a-large-pod", _resize_on_node(*new_limit("cpu=6", "cpu=7"))),
        ("after-limit-range", _resize_on_node(*limited) | {"limitRanges": [limit_range(max="cpu=5")]}),
        ("before-quota", _resize_on_node(small, large) | {"resourceQuotas": [quota]}),
    ):
        yield f"resize/{name}", note, given, _ADMISSION

    note = "From 1.36, a Pod cannot be resized on a Node whose label names another system than Linux."
    for name, given in (
        ("windows", _resize_on_node(small, full, "windows")),
        ("windows-and-too-large", _resize_on_node(small, large, "windows")),
        ("windows-without-change", _resize_on_node(small, small, "windows")),
        ("no-system", _resize_on_node(small, full, "")),
    ):
        yield f"resize/{name}", note, given, _ADMISSION


def _growing_claims() -> Iterator[Statement]:
    def bound(size: str, storage_class: str | None = None, annotated: str | None = None) -> Object:
        stored: Object = claim(size) | {"status": {"phase": "Bound"}}
        if storage_class is not None:
            stored["spec"]["storageClassName"] = storage_class
        if annotated is not None:
            stored["metadata"]["annotations"] = {"volume.beta.kubernetes.io/storage-class": annotated}
        return stored

    note = "A PVC can grow only if it has a StorageClass."
    for name, old, new in (
        ("class", bound("1Gi", "fast"), bound("2Gi", "fast")),
        ("no-class", bound("1Gi"), bound("2Gi")),
        ("empty-class", bound("1Gi", ""), bound("2Gi", "")),
        ("annotated-class", bound("1Gi", annotated="fast"), bound("2Gi", annotated="fast")),
        ("empty-annotation", bound("1Gi", "fast", ""), bound("2Gi", "fast", "")),
        ("gets-a-class", bound("1Gi"), bound("2Gi", "fast")),
        ("only-gets-a-class", bound("1Gi"), bound("1Gi", "fast")),
        ("same-size-in-other-units", bound("1Gi"), bound("1024Mi")),
        ("shrinks", bound("2Gi"), bound("1Gi")),
    ):
        given = {"operation": "UPDATE", "oldPersistentVolumeClaim": old, "persistentVolumeClaim": new}
        yield f"claim/{name}", note, given, _ADMISSION


def _default_thresholds() -> Iterator[Statement]:
    note = "A kubelet without a configuration has its default thresholds."
    for name, free_memory in (("below", 100 * MI - 1), ("at", 100 * MI)):
        step = {"at": "0s", "summary": measured("", usage(), free_memory=free_memory)["summary"]}
        given = {"nodePods": [pod()], "steps": [step], "fillIn": True}
        yield f"default-thresholds/{name}", note, given, ("thresholds", "nodeConditions")


def _changed_volumes() -> Iterator[Statement]:
    def token(**settings: int) -> Object:
        return {"projected": {"sources": [{"serviceAccountToken": {"path": "token", **settings}}]}}

    def own_field(**reference: Object) -> Object:
        return {"downwardAPI": {"items": [{"path": "file", **reference}]}}

    def ephemeral(**spec: str) -> Object:
        return {"ephemeral": {"volumeClaimTemplate": {"spec": claim("1Gi")["spec"] | spec}}}

    def source(kind: str, written: Object, **change: Any) -> tuple[Object, Object]:
        return {kind: written}, {kind: written | change}

    name_field, cpu_field = {"fieldPath": "metadata.name"}, {"containerName": "app", "resource": "limits.cpu"}
    changes: dict[str, tuple[Object, Object]] = {
        "same-config-map": source("configMap", {"name": "a"}),
        "other-config-map": source("configMap", {"name": "a"}, name="b"),
        "default-mode": source("configMap", {"name": "a"}, defaultMode=420),
        "other-mode": source("configMap", {"name": "a"}, defaultMode=256),
        "not-optional": source("configMap", {"name": "a"}, optional=False),
        "other-secret": source("secret", {"secretName": "a"}, secretName="b"),
        "default-mode-of-a-secret": source("secret", {"secretName": "a"}, defaultMode=420),
        "other-claim": source("persistentVolumeClaim", {"claimName": "a"}, claimName="b"),
        "writable-claim": source("persistentVolumeClaim", {"claimName": "a"}, readOnly=False),
        "read-only-claim": source("persistentVolumeClaim", {"claimName": "a"}, readOnly=True),
        "writable-export": source("nfs", {"server": "files", "path": "/"}, readOnly=False),
        "other-host-path": source("hostPath", {"path": "/a"}, path="/b"),
        "default-host-path-type": source("hostPath", {"path": "/a"}, type=""),
        "default-pull-policy": source("image", {"reference": "data:1"}, pullPolicy="IfNotPresent"),
        "other-pull-policy": source("image", {"reference": "data:1"}, pullPolicy="Always"),
        "default-token": (token(), token(expirationSeconds=3600)),
        "other-token": (token(), token(expirationSeconds=3607)),
        "default-version": (own_field(fieldRef=name_field), own_field(fieldRef=name_field | {"apiVersion": "v1"})),
        "default-divisor": (
            own_field(resourceFieldRef=cpu_field),
            own_field(resourceFieldRef=cpu_field | {"divisor": "0"}),
        ),
        "other-divisor": (
            own_field(resourceFieldRef=cpu_field),
            own_field(resourceFieldRef=cpu_field | {"divisor": "1m"}),
        ),
        "default-volume-mode": (ephemeral(), ephemeral(volumeMode="Filesystem")),
        "other-storage-class": (ephemeral(), ephemeral(storageClassName="fast")),
        "default-source": ({}, {"emptyDir": {}}),
        "other-source": ({"emptyDir": {}}, {"projected": {}}),
    }
    note = "From 1.38, a resize cannot change the source of a volume. A default is no change."
    for name, (old, new) in changes.items():
        given = _resize(*(pod(serviceAccountName="web", volumes=[{"name": "data"} | one]) for one in (old, new)))
        yield f"volume/{name}", note, given, _ADMISSION
