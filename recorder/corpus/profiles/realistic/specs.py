"""The spec of a Pod: other resources, overhead, priority, volumes and settings."""

from collections.abc import Sequence
from typing import Final

from recorder.corpus.profiles.pods import LADDERS
from recorder.corpus.profiles.realistic.metadata import NODE, is_static
from recorder.differential.draw import Draw, Object

AMOUNTS: Final = {**LADDERS, "ephemeral-storage": ("50Mi", "200Mi", "500Mi", "1Gi", "1.5Gi", "2Gi", "5Gi")}
DEVICES: Final = {"nvidia.com/gpu": "1", "hugepages-2Mi": "512Mi"}

_OVERHEAD: Final = {"cpu": "250m", "memory": "320Mi", "ephemeral-storage": "300Mi"}
_PRIORITIES: Final = {
    "overprovisioning": -2_000_000_000,
    "batch": -10,
    "low": 90,
    "high": 1000,
    "business-critical": 1_000_000_000,
    "system-cluster-critical": 2_000_000_000,
    "system-node-critical": 2_000_001_000,
}
_CLAIM: Final = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "10Mi"}}}
_VOLUMES: Final[dict[str, Object]] = {
    "work": {"emptyDir": {}},
    "spool": {"emptyDir": {"medium": "", "sizeLimit": "300Mi"}},
    "shm": {"emptyDir": {"medium": "Memory"}},
    "run": {"emptyDir": {"medium": "Memory", "sizeLimit": "2Gi"}},
    "pages": {"emptyDir": {"medium": "HugePages", "sizeLimit": "512Mi"}},
    "var-log": {"hostPath": {"path": "/var/log"}},
    "settings": {"configMap": {"name": "settings"}},
    "tls": {"secret": {"secretName": "tls"}},
    "kube-api-access": {"projected": {"sources": [{"configMap": {"name": "kube-root-ca.crt"}}]}},
    "pod-info": {"downwardAPI": {}},
    "data": {"persistentVolumeClaim": {"claimName": "data"}},
    "generic": {"ephemeral": {"volumeClaimTemplate": {"spec": _CLAIM}}},
    "inline": {"csi": {"driver": "csi.example.com"}},
    "shared": {"nfs": {"server": "nfs.example.com", "path": "/"}},
}
_TAINTS: Final = ("memory-pressure", "disk-pressure", "pid-pressure")
_OF_PODS: Final[dict[str, Sequence[object]]] = {
    "activeDeadlineSeconds": (600,),
    "hostNetwork": (True,),
    "hostPID": (True,),
    "nodeName": (NODE,),
    "nodeSelector": ({"kubernetes.io/os": "linux"},),
    "os": ({"name": "linux"},),
    "schedulerName": ("default-scheduler", "volcano"),
    "securityContext": ({}, {"runAsNonRoot": True, "fsGroup": 1000}),
    "terminationGracePeriodSeconds": (0, 30, 3600),
    "tolerations": (
        [{"operator": "Exists"}],
        [{"key": "CriticalAddonsOnly", "operator": "Exists"}],
        [{"key": f"node.kubernetes.io/{taint}", "operator": "Exists", "effect": "NoSchedule"} for taint in _TAINTS],
    ),
}
_OF_CONTAINERS: Final[dict[str, Sequence[object]]] = {
    "env": ([{"name": "GOMEMLIMIT", "value": "3GiB"}],),
    "imagePullPolicy": ("Always", "IfNotPresent"),
    "securityContext": ({"readOnlyRootFilesystem": True}, {"runAsUser": 0}),
}
_OF_LASTING_CONTAINERS: Final[dict[str, Sequence[object]]] = {
    "readinessProbe": ({"tcpSocket": {"port": 8080}},),
    "resizePolicy": tuple(
        [{"resourceName": "memory", "restartPolicy": policy}] for policy in ("NotRequired", "RestartContainer")
    ),
}


def containers_of(spec: Object) -> list[Object]:
    """Return the containers and the init containers."""
    return [*spec["containers"], *spec.get("initContainers", ())]


def keeps_running(container: Object, spec: Object) -> bool:
    """Whether a container is anything but an ordinary init container."""
    return container not in spec.get("initContainers", ()) or container.get("restartPolicy") == "Always"


def fill(pod: Object, resources: Sequence[str], draw: Draw, minor: str) -> None:
    """Add what the author of a Pod and the admission plugins write, with some of ``resources``."""
    spec = pod["spec"]
    spec |= _some(_OF_PODS, draw) | {"restartPolicy": draw.choice(("Always", "Always", "OnFailure", "Never"))}
    if is_static(pod["metadata"]):  # it cannot refer to other objects
        spec["nodeName"] = NODE
    else:
        spec["serviceAccountName"] = draw.choice(("default", "operator"))
        for name in draw.some(list(_VOLUMES), 4):
            volumes = spec.setdefault("volumes", [])
            volumes.insert(draw.randint(0, len(volumes)), {"name": name, **_VOLUMES[name]})
    if draw.chance(0.5 if "resources" in spec else 0.3):
        spec["runtimeClassName"] = "kata"
        spec["overhead"] = dict(draw.sample(list(_OVERHEAD.items()), draw.randint(2, 3))) | spec.get("overhead", {})
    if "priority" not in spec and draw.chance(0.3):
        spec["priorityClassName"], spec["priority"] = draw.choice(list(_PRIORITIES.items()))
        if not spec["priorityClassName"].startswith("system-"):
            spec["preemptionPolicy"] = draw.choice(("Never", "PreemptLowerPriority"))
    for container in containers_of(spec):
        container.setdefault("resources", {})
        container.update(_some(_OF_CONTAINERS, draw))
        if keeps_running(container, spec):
            container.update(_some(_OF_LASTING_CONTAINERS, draw))
        elif draw.chance(0.3):
            container.update(_restart_policy(draw, minor))
        for volume in draw.some(spec.get("volumes", ()), 2):
            mount = {"name": volume["name"], "mountPath": f"/{volume['name']}", "readOnly": draw.chance(0.3)}
            container.setdefault("volumeMounts", []).append(mount)
    _add_resources(spec, resources, draw)


def schedule(pod: Object, draw: Draw) -> None:
    """Add what only a Pod on a node has."""
    spec = pod["spec"]
    spec["nodeName"] = NODE
    if draw.chance(0.8):
        spec.setdefault("priority", 0)
    if draw.chance(0.1):
        spec["ephemeralContainers"] = [{"name": "debugger", "image": "busybox:1", "resources": {}}]
    for container in containers_of(spec):
        if limits := container["resources"].get("limits"):
            container["resources"]["requests"] = limits | container["resources"].get("requests", {})


def _restart_policy(draw: Draw, minor: str) -> Object:
    """Return the field for an init container. Versions that reject it draw too, so that later draws are the same."""
    field = {"restartPolicy": draw.choice(("Never", "OnFailure"))}
    return field if minor >= "1.35" else {}


def _some(fields: dict[str, Sequence[object]], draw: Draw) -> Object:
    return {name: draw.choice(values) for name, values in fields.items() if draw.chance(0.15 * len(values))}


def _add_resources(spec: Object, resources: Sequence[str], draw: Draw) -> None:
    """Add no amounts, some, or equal requests and limits throughout, so that every class is common."""
    share = draw.choice((0, 0.6, 1))
    for container in containers_of(spec):
        lists = container["resources"]
        for resource in resources:
            if resource in DEVICES:
                # Huge pages need cpu or memory, and take part in pod-level defaults, which no profile specifies.
                allows_pages = "resources" not in spec and "memory" in lists.get("requests", {})
                is_added = draw.chance(0.15) and (allows_pages or not resource.startswith("hugepages-"))
                request = limit = DEVICES[resource]
            else:
                is_added = draw.chance(share)
                request, limit = sorted(draw.choices(AMOUNTS[resource], k=2), key=AMOUNTS[resource].index)
            if is_added:
                lists.setdefault("requests", {})[resource] = limit if share == 1 else request
                if resource in DEVICES or draw.chance(share):
                    lists.setdefault("limits", {})[resource] = limit
