"""Builds the Kubernetes objects of tests, as plain data. Each one is valid, and is in the namespace `shop`."""

MI, GI = 2**20, 2**30
ROOM = {"cpu": "4", "memory": "4Gi", "ephemeral-storage": "100Gi", "pods": "110"}
HEALTHY = [{"type": f"{name}Pressure", "status": "False"} for name in ("Memory", "Disk", "PID")]


def manifest(kind, name, api_version="v1", **fields):
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, "namespace": "shop"}, **fields}


def within(namespace, value):
    """The object in another namespace; with "", in none."""
    metadata = {key: inner for key, inner in value["metadata"].items() if key != "namespace"}
    return value | {"metadata": metadata | ({"namespace": namespace} if namespace else {})}


def container(name="app", image="app:1", **resources):
    return {"name": name, "image": image, "resources": resources}


def pod(*containers, name="web", **spec):
    return manifest("Pod", name, spec={"containers": list(containers) or [container()], **spec})


def deployment(*containers, name="web", replicas=1, **pod_spec):
    template = {"metadata": {"labels": {"app": name}}, "spec": pod(*containers, **pod_spec)["spec"]}
    spec = {"replicas": replicas, "selector": {"matchLabels": {"app": name}}, "template": template}
    return manifest("Deployment", name, "apps/v1", spec=spec)


def claim(storage="1Gi", name="data", **spec):
    resources = {"requests": {"storage": storage}}
    return manifest(
        "PersistentVolumeClaim", name, spec={"accessModes": ["ReadWriteOnce"], "resources": resources, **spec}
    )


def limit_range(name="bounds", **item):
    return limit_range_of({"type": "Container", **item}, name=name)


def limit_range_of(*items, name="bounds"):
    return manifest("LimitRange", name, spec={"limits": list(items)})


def quota(hard, used=None, name="compute"):
    """A ResourceQuota, with the status that its controller writes."""
    status = {"hard": hard, "used": dict.fromkeys(hard, "0") | (used or {})}
    return manifest("ResourceQuota", name, spec={"hard": hard}, status=status)


def namespace(name="shop", **labels):
    return {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name, "labels": labels}}


def node(name="node-1", allocatable=None, **status):
    status = {"capacity": ROOM, "allocatable": ROOM | (allocatable or {}), "conditions": HEALTHY, **status}
    return {"apiVersion": "v1", "kind": "Node", "metadata": {"name": name}, "status": status}


def usage(name="web", memory=0, layers=None, logs=None, volumes=None):
    """The statistics of a Pod; bytes on disk are by the name of the container or volume."""
    layers, logs, volumes = layers or {}, logs or {}, volumes or {}
    return {
        "podRef": {"name": name, "namespace": "shop"},
        "memory": {"workingSetBytes": memory},
        "containers": [
            {"name": key, "rootfs": {"usedBytes": layers.get(key, 0)}, "logs": {"usedBytes": logs.get(key, 0)}}
            for key in layers | logs
        ],
        "volume": [{"name": key, "usedBytes": used} for key, used in volumes.items()],
        "ephemeral-storage": {"usedBytes": sum([*layers.values(), *logs.values(), *volumes.values()])},
    }


def summary(*statistics, name="node-1", **measured):
    """The kubelet's summary, with the statistics of Pods and what it measures of the node."""
    return {"node": {"nodeName": name, **measured}, "pods": list(statistics)}
