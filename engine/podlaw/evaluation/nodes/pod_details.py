"""Copies into a ``PodOnNode`` what needs no further decision: its resources, cgroups, storage and eviction ranks."""

from collections.abc import Mapping
from typing import Final

from podlaw.evaluation.nodes.node_conclusions import PodConclusions, Unknown
from podlaw.evaluation.nodes.pod_eviction import PodForecast
from podlaw.messages.responses.filling import DECISIONS, fill_message
from podlaw.v1 import policy_pb2 as pb

_INT32: Final = range(-(2**31), 2**31)


def add_resources(pod: pb.PodOnNode, concluded: PodConclusions) -> list[Unknown]:
    """Add what the kubelet derives from the spec of a Pod, and return what of that is unknown."""
    if concluded.qos_class is not None:
        pod.qos.qos_class = concluded.qos_class
        pod.qos.reason = concluded.qos_reason
        pod.qos.cgroup_tier = concluded.cgroup_tier
    pod.requests.update(concluded.pod_requests)
    pod.limits.update(concluded.pod_limits)
    fill_message(pod.storage, concluded.local_storage_budget)
    for container in concluded.container_resources:
        pod.containers.add(name=container.name, requests=container.requests, limits=container.limits)

    if concluded.models("cgroup"):
        _add_cgroups(pod, concluded)
    if concluded.models("memoryVolumes"):
        pod.memory_volumes.update(concluded.empty_dir_memory_size)
    overflows = _add_oom_scores(pod, concluded.oom_score_adj) if concluded.models("oomScoreAdj") else []
    return [*overflows, *concluded.unknown]


def add_usage(pod: pb.PodOnNode, forecast: PodForecast) -> None:
    """Add the storage that a Pod uses, and its rank and usage threshold for each signal."""
    if forecast.first_cycle is not None:
        fill_message(pod.storage, forecast.first_cycle.storage)
    for rank in forecast.ranks:
        shared = pb.EvictionRank()
        fill_message(shared, rank)
        for signal in rank["signals"]:
            pod.ranks.add(signal=signal).MergeFrom(shared)
    for threshold in forecast.usage_thresholds:
        fields = threshold | {"canBeFirst": DECISIONS[threshold.get("canBeFirst")]}
        for signal in threshold["signals"]:
            fill_message(pod.usage_thresholds.add(signal=signal), fields)


def _add_oom_scores(pod: pb.PodOnNode, scores: Mapping[str, int]) -> list[Unknown]:
    """Add the scores that are valid, and return why any others are unknown."""
    valid = {name: score for name, score in scores.items() if score in _INT32}
    for container in pod.containers:
        if container.name in valid:
            container.oom_score_adj = valid[container.name]
    if len(valid) < len(scores):
        return [Unknown("oomScoreAdj", pod.about, "overflows the kubelet's calculation")]
    return []


def _add_cgroups(pod: pb.PodOnNode, concluded: PodConclusions) -> None:
    fill_message(pod.cgroup, concluded.pod_cgroup_files)
    for container in pod.containers:
        fill_message(container.cgroup, concluded.container_cgroup_files.get(container.name, {}))
    for remark in concluded.remarks:
        fill_message(pod.remarks.add(), remark)
