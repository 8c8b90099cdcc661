"""Workloads, by whether they lose Pods to a template that is rejected. ``test_running_violators.py`` confirms it."""

from tests.builders import container, deployment
from tests.webhook.violators import with_form

RECREATE = {"strategy": {"type": "Recreate"}}
ON_DELETE = {"updateStrategy": {"type": "OnDelete"}}


def rolling(key, **settings):
    return {key: {"type": "RollingUpdate", "rollingUpdate": settings}}


LOSING = {
    "recreate": ("Deployment", 1, RECREATE),
    "four": ("Deployment", 4, {}),
    "unavailable": ("Deployment", 2, rolling("strategy", maxUnavailable=1)),
    "no-surge": ("Deployment", 1, rolling("strategy", maxSurge=0)),
    "stateful": ("StatefulSet", 2, {}),
    "partly": ("StatefulSet", 2, rolling("updateStrategy", partition=1)),
    "daemon": ("DaemonSet", 1, {}),
}
KEEPING = {
    "three": ("Deployment", 3, {}),
    "available": ("Deployment", 4, rolling("strategy", maxUnavailable=0)),
    "paused": ("Deployment", 1, RECREATE | {"paused": True}),
    "stateful-on-delete": ("StatefulSet", 1, ON_DELETE),
    "held-back": ("StatefulSet", 1, rolling("updateStrategy", partition=1)),
    "daemon-on-delete": ("DaemonSet", 1, ON_DELETE),
    "daemon-surge": ("DaemonSet", 1, rolling("updateStrategy", maxSurge=1, maxUnavailable=0)),
    "replica-set": ("ReplicaSet", 1, {}),
}
RELEASES = {
    "paused": {"paused": False},
    "three": {"strategy": {"type": "Recreate", "rollingUpdate": None}},
    "stateful-on-delete": rolling("updateStrategy", partition=0),
    "held-back": rolling("updateStrategy", partition=0),
    "daemon-on-delete": rolling("updateStrategy", maxSurge=0, maxUnavailable=1),
}
"""Settings with which a workload that has kept its Pods loses them after all."""


def workload(name, memory, **settings):
    """Return one of these workloads; its Pods have the form ``any`` of ``violators.py``."""
    kind, replicas, own_settings = (LOSING | KEEPING)[name]
    value = deployment(container(requests={"memory": "1Gi"}, limits={"memory": memory}), name=name, replicas=replicas)
    if kind == "DaemonSet":
        del value["spec"]["replicas"]
    return with_form("any", value | {"kind": kind, "spec": value["spec"] | own_settings | settings})
