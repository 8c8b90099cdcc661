"""Adds up by workload what the Pods of a node use."""

from collections.abc import Mapping
from typing import Any

from podlaw.manifests.objects.names import workload_name
from podlaw.manifests.units.subjects import POD
from podlaw.v1 import policy_pb2 as pb


def workload_of(pod: Any) -> str:
    """Return the kind and the name that all replicas of a Pod share."""
    kind, *names = workload_name(pod, POD)
    return f"{kind} {'/'.join(filter(None, names))}"


def largest_users(pressure: pb.Pressure, workloads: Mapping[str, str]) -> list[pb.Consumer]:
    """Return the workloads with their Pods as parts, the largest first. ``workloads`` are by the name of a Pod."""
    users: dict[str, pb.Consumer] = {}
    for pod in pressure.pods:
        name = workloads.get(pod.pod, pod.name)
        user = users.setdefault(name, pb.Consumer(name=name))
        user.usage += pod.usage
        user.parts.append(pod)
    return sorted(users.values(), key=lambda user: -user.usage)
