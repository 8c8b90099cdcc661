"""What podlaw says about the state of a node, in the form in which the kubelet and the kernel show it.

A state has the keys ``node``, ``pods``, ``summary`` and ``configz``, like a folder in ``captures``.

A real node is not exact or instantaneous, so the tests make allowances. Each test explains its own, and this module has
those that the tests share.
"""

import json
import re
from copy import deepcopy

from podlaw.engine.values.quantity import parse
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.local_client import LocalClient

_PAGE = 4096
_AVAILABLE = re.compile(r"available: (\w+)\.")
_USAGE = re.compile(r"was using (\w+),")
_DRIFT = 4 << 20
"""How far the usage of an idle container may move between a summary and its eviction."""


def in_bytes(amount):
    return int(parse(amount).exact)


def _object(value):
    return pb.KubernetesObject(text=json.dumps(value))


def evaluate(policy, state, signal="", new_pod=None, limit_ranges=()):
    node = pb.NodeState(
        node=_object(state["node"]),
        pods=map(_object, state["pods"]["items"]),
        summary=json.dumps(state["summary"]),
        summary_after_reclaim=json.dumps(state["summary"]),  # there is no unused image
        kubelet_config=json.dumps(state["configz"]),
        signal=signal,
    )
    minor = ".".join(state["node"]["status"]["nodeInfo"]["kubeletVersion"].removeprefix("v").split(".")[:2])
    request = pb.EvaluateRequest(
        node=node, kubernetes=minor, pod=new_pod and _object(new_pod), limit_ranges=map(_object, limit_ranges)
    )
    return LocalClient(policy).ask(request)


def on_node(policy, state, signal=""):
    """Return the answers about the Pods of a state, by name."""
    return {pod.object.name: pod for pod in evaluate(policy, state, signal).node_report.pods}


def kernel_values(answer):
    """Return the cgroup files, scores and volume sizes of one Pod. The kernel rounds limits down, and sizes up."""

    def files(cgroup):
        return {
            "memory.max": str(cgroup.memory_limit_bytes // _PAGE * _PAGE or "max"),
            "cpu.max": cgroup.cpu_max.replace("no limit", "max 100000"),
            "cpu.weight": str(cgroup.cpu_weight),
        }

    sizes = {name: -(-in_bytes(size) // _PAGE) * _PAGE for name, size in answer.memory_volumes.items()}
    return {
        "pod": files(answer.cgroup) | {"tier": answer.qos.cgroup_tier},
        **{one.name: files(one.cgroup) | {"oom_score_adj": str(one.oom_score_adj)} for one in answer.containers},
        **{f"volume {name}": {"size": str(size)} for name, size in sizes.items()},
    }


def assert_evictions(policy, before, signal, evictions):
    """Compare the order, and each victim with its message. ``evictions`` are pairs of a name and a message.

    The state is from before the pressure, because a summary has no usage for a container that is being killed.
    For each eviction, it gets what the kubelet then found available, and loses the earlier victims.
    """
    answers = on_node(policy, before, signal)
    ranked = sorted(
        (name for name in answers if answers[name].ranks and not answers[name].eviction.is_protected),
        key=lambda name: answers[name].ranks[0].rank,
    )
    assert ranked == [name for name, _ in evictions]
    state = deepcopy(before)
    for name, message in evictions:
        part = state["summary"]["node"]["memory" if signal == "memory.available" else "fs"]
        part["availableBytes"] = in_bytes(_AVAILABLE.search(message)[1])
        victims = {
            other: answer.eviction.message
            for other, answer in on_node(policy, state).items()
            if answer.eviction.first_cycle == pb.DECISION_YES
        }
        assert list(victims) == [name]
        assert _USAGE.sub("", victims[name]) == _USAGE.sub("", message)
        for ours, theirs in zip(_USAGE.findall(victims[name]), _USAGE.findall(message), strict=True):
            assert abs(in_bytes(ours) - in_bytes(theirs)) <= _DRIFT
        state["pods"]["items"] = [pod for pod in state["pods"]["items"] if pod["metadata"]["name"] != name]
