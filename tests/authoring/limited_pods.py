"""Pods that get around a careless rule about limits or requests."""

from tests.builders import container, pod

SMALL = {"cpu": "1", "memory": "1Gi", "ephemeral-storage": "1Gi"}
LARGE = {"cpu": "32", "memory": "32Gi", "ephemeral-storage": "32Gi"}
ZERO = dict.fromkeys(SMALL, "0")
APP = container(limits=SMALL)
PODS = {
    "small": pod(APP),
    "no-resources": pod(container()),
    "zero-limit": pod(container(limits=ZERO)),
    "zero-request": pod(container(requests=ZERO, limits=SMALL)),
    "one-unlimited": pod(APP, container("proxy")),
    "large-sidecar": pod(APP, initContainers=[container("proxy", limits=LARGE) | {"restartPolicy": "Always"}]),
    "large-pod-level": pod(container(), resources={"limits": {"cpu": "32", "memory": "32Gi"}}),
    "small-pod-level": pod(container(), container("proxy"), resources={"limits": {"cpu": "1", "memory": "200Mi"}}),
    "zero-size": pod(APP, volumes=[{"name": "tmp", "emptyDir": {"sizeLimit": "0"}}]),
}
UNLIMITED = {"no-resources", "zero-limit", "one-unlimited"}
"""The Pods with a container whose cgroup gets no limit: see the kubelet's getCPULimit and getMemoryLimit."""
POD_LEVEL = {"large-pod-level", "small-pod-level"}
LARGE_PODS = {"large-sidecar", "large-pod-level"}
