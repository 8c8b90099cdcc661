"""A quota, and what takes room in it."""

import yaml

from tests.builders import deployment, manifest, node, quota
from tests.repositories.manifests import CHART

NODES = [node(f"node-{number}") for number in range(3)]


def budget(hard, name="budget"):
    return {key: value for key, value in quota(hard, name=name).items() if key != "status"}


def charts(*workloads):
    """Return a chart for each workload."""
    files = {}
    for workload in workloads:
        folder = workload["metadata"]["name"]
        files |= {f"{folder}/Chart.yaml": CHART, f"{folder}/templates/web.yaml": yaml.safe_dump(workload)}
    return files


def autoscaler(name, least, target="web"):
    reference = {"apiVersion": "apps/v1", "kind": "Deployment", "name": target}
    spec = {"scaleTargetRef": reference, "minReplicas": least, "maxReplicas": 9}
    return manifest("HorizontalPodAutoscaler", name, "autoscaling/v2", spec=spec)


def daemon_set():
    spec = {key: value for key, value in deployment()["spec"].items() if key != "replicas"}
    return manifest("DaemonSet", "agent", "apps/v1", spec=spec)


def service(name):
    return manifest("Service", name, spec={"ports": [{"port": 80}]})
