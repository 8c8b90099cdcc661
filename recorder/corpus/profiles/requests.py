"""Inputs for the profile ``requests``."""

from collections.abc import Iterator
from copy import deepcopy
from typing import Final

from recorder.chain import Kubernetes, admitted
from recorder.corpus.objects import amounts
from recorder.corpus.profiles.pods import LADDERS, Named, drawn_containers, drawn_resources, pod_of, resources
from recorder.differential.draw import Draw, Object

_GPU: Final = "nvidia.com/gpu"
_PAGES: Final = "hugepages-2Mi"
_SANDBOX: Final = "cpu=250m memory=120Mi"

# Most inputs use one feature alone, so that the report of a replay can name the one that a program gets wrong.
_OF_CONTAINERS: Final = {
    "containers/nothing": ("",),
    "containers/one": ("cpu=100m memory=64Mi",),
    "containers/are-added": ("cpu=100m memory=1Gi", "cpu=200m memory=512Mi", "cpu=1"),
    "containers/each-with-another-resource": ("cpu=1", "memory=1Gi", "ephemeral-storage=2Gi"),
    "containers/first-without-requests": ("", "cpu=1m memory=1"),
    "containers/limits-do-not-count": ("cpu=100m memory=64Mi / cpu=2 memory=1Gi",),
    "containers/zero-below-a-limit": ("cpu=0 memory=0 / cpu=1 memory=1Gi",),
    "containers/zero-beside-an-amount": ("cpu=0 memory=0", "cpu=500m"),
    "containers/decimal-and-binary-units": ("memory=500M", "memory=125Mi", "memory=1k ephemeral-storage=1Ki"),
    "containers/large-amounts": ("cpu=1k memory=1Ti", "cpu=1m memory=1 ephemeral-storage=1T", "memory=5G"),
    "containers/devices": (f"/ {_GPU}=1", f"/ {_GPU}=2"),
    "containers/huge-pages": (f"memory=1Gi / {_PAGES}=4Mi", f"memory=1Gi / {_PAGES}=2Mi"),
    "init-containers/smaller": ("cpu=1", "init: cpu=500m"),
    "init-containers/larger": ("cpu=500m", "init: cpu=2"),
    "init-containers/alone": ("", "init: memory=1Gi"),
    "init-containers/without-requests": ("cpu=1", "init:"),
    "init-containers/between-one-container-and-their-sum": ("cpu=1", "cpu=1", "init: cpu=1500m"),
    "init-containers/first-is-largest": ("cpu=100m", "init: cpu=2", "init: cpu=1"),
    "init-containers/last-is-largest": ("cpu=100m", "init: cpu=1", "init: cpu=2"),
    "init-containers/each-resource-by-itself": ("cpu=2 memory=64Mi", "init: cpu=1 memory=1Gi"),
    "init-containers/compared-by-value": ("cpu=900m memory=1Gi", "init: cpu=1 memory=1050M"),
    "init-containers/limits-do-not-count": ("cpu=1", "init: cpu=100m / cpu=4"),
    "init-containers/other-resources": (f"/ {_GPU}=1", f"init: ephemeral-storage=1Gi / {_GPU}=2"),
    "sidecars/smaller": ("cpu=1", "sidecar: cpu=100m"),
    "sidecars/larger": ("cpu=100m", "sidecar: cpu=1"),
    "sidecars/alone": ("", "sidecar: memory=64Mi"),
    "sidecars/are-added": ("cpu=1", "sidecar: cpu=100m", "sidecar: cpu=200m memory=64Mi"),
    "sidecars/limits-do-not-count": ("cpu=1", "sidecar: cpu=100m / cpu=4"),
    "sidecars/before-an-init-container": ("cpu=200m", "sidecar: cpu=100m", "init: cpu=500m"),
    "sidecars/after-an-init-container": ("cpu=200m", "init: cpu=500m", "sidecar: cpu=100m"),
    "sidecars/around-an-init-container": ("cpu=50m", "sidecar: cpu=100m", "init: cpu=2", "sidecar: cpu=400m"),
    "sidecars/two-before-an-init-container": ("", "sidecar: cpu=100m", "sidecar: cpu=200m", "init: cpu=1"),
    "sidecars/before-two-init-containers": ("", "sidecar: cpu=100m", "init: cpu=1", "init: cpu=2"),
    "sidecars/make-a-smaller-init-container-decide": ("", "init: cpu=1", "sidecar: cpu=500m", "init: cpu=750m"),
    "sidecars/outweigh-an-init-container": ("cpu=500m", "init: cpu=750m", "sidecar: cpu=500m"),
    "sidecars/other-resources": (f"/ {_GPU}=1", f"sidecar: ephemeral-storage=1Gi / {_GPU}=1"),
}

_WITH_OVERHEAD: Final = {
    "is-added": (_SANDBOX, "cpu=1 memory=1Gi"),
    "is-added-once": (_SANDBOX, "cpu=1", "cpu=500m"),
    "without-requests": (_SANDBOX, ""),
    "beside-a-request-of-zero": (_SANDBOX, "cpu=0"),
    "of-another-resource": ("ephemeral-storage=1Gi", "cpu=1"),
    "beside-a-larger-init-container": ("cpu=250m", "cpu=100m", "init: cpu=1"),
    "beside-a-slightly-larger-init-container": ("cpu=250m", "cpu=900m", "init: cpu=1"),
    "beside-a-smaller-init-container": ("cpu=250m", "cpu=1", "init: cpu=100m"),
    "beside-a-sidecar": (_SANDBOX, "cpu=1", "sidecar: cpu=100m"),
}
"""The overhead, then the containers."""

_OF_PODS: Final = {
    "alone": ("cpu=2 memory=1Gi", ""),
    "replace-the-total": ("cpu=2 memory=1Gi", "cpu=500m memory=64Mi", "cpu=250m"),
    "cpu-only": ("cpu=2", "cpu=500m memory=64Mi"),
    "memory-only": ("memory=1Gi", "cpu=500m memory=64Mi"),
    "limits-do-not-count": ("cpu=1 memory=1Gi / cpu=4 memory=4Gi", "cpu=100m"),
    "zero-below-a-limit": ("cpu=0 / cpu=1", ""),
    "empty": ("", "cpu=1"),
    "leave-local-storage-to-containers": ("cpu=2 memory=1Gi", "ephemeral-storage=1Gi"),
    "leave-devices-to-containers": ("cpu=2", f"/ {_GPU}=1"),
    "huge-pages": (f"memory=1Gi {_PAGES}=8Mi / memory=1Gi {_PAGES}=8Mi", f"memory=64Mi / {_PAGES}=2Mi"),
    "beside-an-init-container": ("cpu=2", "cpu=100m", "init: cpu=1 memory=1Gi"),
    "beside-a-sidecar": ("cpu=2", "cpu=100m memory=64Mi", "sidecar: cpu=1 memory=64Mi"),
}
"""The pod-level resources, then the containers."""

POD_LADDERS: Final = {"cpu": ("3", "6500m", "24"), "memory": ("3G", "6Gi", "24Gi")}


def written() -> Iterator[Named]:
    """Yield the written inputs, still without their defaults."""
    for name, containers in _OF_CONTAINERS.items():
        yield name, of_cluster(pod_of(*containers))
    for name, (overhead, *others) in _WITH_OVERHEAD.items():
        yield f"overhead/{name}", of_cluster(pod_of(*others, **sandboxed(overhead)))
    for name, (pod_level, *others) in _OF_PODS.items():
        yield f"pod-level/{name}", of_cluster(pod_of(*others, resources=resources(pod_level)))
    yield "pod-level/get-the-overhead", of_cluster(pod_of("cpu=1", resources=resources("cpu=2"), **sandboxed()))


def drawn(draw: Draw) -> Object:
    """Return a random input, still without its defaults."""
    spec = sandboxed() if draw.chance(0.4) else {}
    if draw.chance(0.3):
        spec["resources"] = resources(drawn_resources(draw, POD_LADDERS, 0.6))
    return of_cluster(pod_of(*drawn_containers(draw, LADDERS, 0.7), **spec))


def of_cluster(pod: Object) -> Object:
    """Return the input for a Pod that a cluster holds."""
    return {"pod": pod, "stored": True}


def with_defaults(kubernetes: Kubernetes, given: Object) -> Object:
    """Return an input whose Pod has the resources that Kubernetes stores; one that it rejects stays as it is."""
    return of_cluster(_stored(kubernetes, given["pod"]) or given["pod"])


def is_ordinary(kubernetes: Kubernetes, given: Object) -> bool:
    """Whether a cluster can hold the Pod: Kubernetes admits it, and changes none of its resources."""
    created: Object = deepcopy(given["pod"])
    created.pop("status", None)
    created["spec"].pop("ephemeralContainers", None)  # only an update can add them
    return _stored(kubernetes, created) == created


def sandboxed(overhead: str = _SANDBOX) -> Object:
    """Return the fields of a spec for a Pod with an overhead."""
    return {"runtimeClassName": "kata", **amounts(overhead=overhead)}


def _stored(kubernetes: Kubernetes, written_pod: Object) -> Object | None:
    """Return a Pod with its resources as the API server prints them, or None if that rejects it."""
    is_admitted, pod = admitted(kubernetes, written_pod, [])
    if not is_admitted:
        return None
    del pod["status"]
    spec = pod["spec"]
    if not kubernetes({"pod": written_pod}, "admission")["admission"]["resources"]["pod"]:
        spec.pop("resources", None)  # a version without pod-level resources drops them
    for holder in (spec, *spec["containers"], *spec.get("initContainers", ())):
        if "resources" in holder:
            holder["resources"] = {side: found for side, found in holder["resources"].items() if found}
    return pod
