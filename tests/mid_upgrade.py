"""Objects that Kubernetes 1.37 and 1.38 treat differently, as their recorders show."""

from tests.builders import container, node, pod, summary, usage

_SIDECAR = container("proxy", requests={"cpu": "100m"}, limits={"cpu": "2"}) | {"restartPolicy": "Always"}
MESHED = pod(name="meshed", initContainers=[_SIDECAR], resources={"limits": {"cpu": "1", "memory": "1Gi"}})
"""Only 1.38 rejects it, because the limit of the sidecar is above that of the Pod."""

SHARED_MEMORY = pod(nodeName="old", volumes=[{"name": "shm", "emptyDir": {"medium": "Memory", "sizeLimit": "100M"}}])
FULL = 100_003_840
"""100M in whole pages. Up to 1.37, the kubelet evicts the Pod if its volume holds this much."""


def node_of(minor, name="old"):
    return node(name, nodeInfo={"kubeletVersion": f"v{minor}.3"})


def volume_usage(used):
    return summary(usage(layers={"app": 0}, logs={"app": 0}, volumes={"shm": used}), name="old")
