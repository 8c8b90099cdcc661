"""Answers the whole call by chaining Kubernetes' code: admission, then the scheduler, then the kubelet."""

import json
from collections.abc import Callable, Iterable
from copy import deepcopy
from typing import Any, Final

from podlaw.cases.answering.whole_call import CALL_FACETS, EVICTION_ORDER
from podlaw.messages.requests.facets import ON_NODE
from recorder.differential.draw import Object
from recorder.differential.kubelets import SIGNALS
from recorder.differential.recorders import RecorderError, Recorders
from recorder.differential.scope import in_scope

Kubernetes = Callable[..., Object]
"""Returns the answers of one version to an input, for the facets that follow it."""

OF_KUBELET: Final = ("qosClass", "podRequests", "podLimits", "oomScoreAdj", "cgroup", "emptyDirMemorySize")
_OF_NODE: Final = ("node", "summary", "kubeletConfig", "diskInfo")
_MEMORY_SIGNALS: Final = ("memory.available", "allocatableMemory.available")


def ask(recorders: Recorders, minor: str, given: Object, *facets: str) -> Object:
    """Return the answers of a recorder; raise :class:`RecorderError` if it has none."""
    line = json.dumps({"id": "chain", "kubernetes": minor, "input": given, "facets": facets}, default=float).encode()
    (answer,) = recorders.answers(minor, [line])
    if "expect" not in answer:
        raise RecorderError(f"{answer.get('error')} at: {line.decode()}")
    return dict(answer["expect"])


def runtime_class(written: Object) -> Object:
    """Return the input with the RuntimeClass of a Pod that names one and has no overhead; both sides get it."""
    if "runtimeClassName" not in written["spec"] or written["spec"].get("overhead"):
        return {}
    return {"runtimeClass": {"metadata": {"name": written["spec"]["runtimeClassName"]}}}


def admitted(kubernetes: Kubernetes, written: Object, ranges: list[Object]) -> tuple[bool | None, Object]:
    """Return whether Kubernetes admits a Pod (None if that is out of scope), and the Pod as the kubelet reads it."""
    answer = kubernetes({"pod": written, "limitRanges": ranges, **runtime_class(written)}, "admission", "qosClass")
    if not answer["admission"]["allowed"]:
        return in_scope(answer["admission"])[0].get("allowed"), {}
    stored, resources = deepcopy(written), answer["admission"]["resources"]
    for field in ("containers", "initContainers"):
        for container in stored["spec"].get(field, ()):
            container["resources"] = resources[field][container["name"]]
    if resources["pod"]:
        stored["spec"]["resources"] = resources["pod"]
        if ranges:  # the API server sets its defaults again when it decodes the stored Pod
            stored = admitted(kubernetes, stored, [])[1]
            if not stored:
                return None, {}
    return True, stored | {"status": {"qosClass": answer["qosClass"]}}


def expectation(kubernetes: Kubernetes, given: Object, facets: Iterable[str]) -> Object:
    """Return the answers to any facets of a case.

    For the whole call, the input has a new Pod with a UID, `nodePods` that Kubernetes admits, and, if it has a summary,
    complete statistics and all eviction settings: the recorder takes what is missing for 0.
    """
    single = [facet for facet in facets if facet not in CALL_FACETS]
    expect = kubernetes(given, *single) if single else {}
    if chained := [facet for facet in facets if facet in CALL_FACETS]:
        answers = _whole_call(kubernetes, given)
        expect |= {facet: answers[facet] for facet in chained if facet in answers}
    return expect


def _whole_call(kubernetes: Kubernetes, given: Object) -> Object:
    allowed, pod = admitted(kubernetes, given["pod"], given.get("limitRanges", []))
    if not allowed:
        return {} if allowed is None else {ON_NODE: {"admitted": False}}
    others = [admitted(kubernetes, other, [])[1] for other in given.get("nodePods", ())]
    state: Object = {name: given[name] for name in _OF_NODE if name in given}
    found = kubernetes(state | {"stored": True, "pod": pod, "nodePods": others}, "scheduling", *OF_KUBELET)
    fields = _resources(pod, found)
    if "summary" not in given:
        return {ON_NODE: fields}
    state["nodePods"] = [*others, pod]
    signals: tuple[str, ...] = (given["signal"],) if "signal" in given else SIGNALS
    if "assumedUsage" in given:
        fields = _under_conditions(kubernetes, state, fields)
        state["summary"], signals = _with_usage(given["summary"], pod, given["assumedUsage"]), _MEMORY_SIGNALS
    else:
        fields |= _eviction(kubernetes, state, given.get("summaryAfterReclaim"))
    rankings = {signal: kubernetes(state | {"signal": signal}, "ranking")["ranking"] for signal in signals}
    fields["ranks"] = {signal: ranking.index(_name(pod)) + 1 for signal, ranking in rankings.items()}
    victims = {
        _name(one): f"{one['metadata']['namespace']}/{_name(one)}"
        for one in state["nodePods"]
        if kubernetes(state | {"nodePods": [one], "signal": signals[0]}, "evicted")["evicted"]
    }
    order = {signal: [victims[name] for name in names if name in victims] for signal, names in rankings.items()}
    return {ON_NODE: fields, EVICTION_ORDER: order}


def _name(pod: Object) -> str:
    return str(pod["metadata"]["name"])


def _resources(pod: Object, found: Object) -> Object:
    containers = {
        container["name"]: {
            **container["resources"],
            "oomScoreAdj": found["oomScoreAdj"][container["name"]],
            "cgroup": _files(found["cgroup"]["containers"][container["name"]]),
        }
        for container in (*pod["spec"]["containers"], *pod["spec"].get("initContainers", ()))
    }
    return {
        "admitted": True,
        "qosClass": found["qosClass"],
        "requests": found["podRequests"],
        "limits": found["podLimits"],
        "fits": found["scheduling"]["fits"],
        "fitReasons": found["scheduling"]["reasons"],
        "cgroup": _files(found["cgroup"]["pod"]),
        "containers": containers,
        "memoryVolumes": found["emptyDirMemorySize"],
        "storageBudget": found["podLimits"].get("ephemeral-storage", ""),
    }


def _files(cgroup: Object) -> dict[str, str]:
    return {
        "cpu.max": f"{cgroup['cpuQuota']} {cgroup['cpuPeriod']}" if cgroup.get("cpuQuota", 0) > 0 else "max",
        "cpu.weight": str(cgroup["cpuWeight"]),
        "memory.max": str(cgroup.get("memoryMax") or "max"),
        "memory.high": str(cgroup.get("memoryHigh") or "max"),
        "memory.low": str(cgroup.get("memoryLow", 0)),
        "memory.min": str(cgroup.get("memoryMin", 0)),
    }


def _under_conditions(kubernetes: Kubernetes, state: Object, fields: Object) -> Object:
    """Return the fields of the answer for a Pod that does not run yet, which a node under pressure can reject.

    The recorder has neither the kubelet's reason nor the scheduler's check of taints, so what they decide is left out.
    """
    (cycle,) = kubernetes(state | {"steps": [{"at": "0s", "summary": state["summary"]}]}, "steps")["steps"]
    if not cycle["nodeConditions"]:
        return fields
    others = {name: value for name, value in fields.items() if name not in ("fits", "fitReasons")}
    return others if fields["fits"] and cycle["admit"][_name(state["nodePods"][-1])] else others | {"fits": False}


def _with_usage(summary: Object, pod: Object, usage: dict[str, str]) -> Object:
    """Return the summary that the kubelet would have if the Pod used so many bytes of memory."""
    reference = {key: pod["metadata"][key] for key in ("name", "namespace", "uid")}
    entry = {"podRef": reference, "memory": {"workingSetBytes": int(usage["memory"])}}
    return summary | {"pods": [*summary["pods"], entry]}


def _eviction(kubernetes: Kubernetes, state: Object, after_reclaim: Object | None) -> Object:
    """Return what one cycle does with the last Pod; what the kubelet chooses at random is left out."""
    name = _name(state["nodePods"][-1])
    storage = kubernetes(state, "localStorageEvictions")["localStorageEvictions"]
    if storage[name]["evict"]:
        return {"evicted": True, "evictionCause": storage[name]["cause"], "evictionMessage": storage[name]["message"]}
    step = {"at": "0s", "summary": state["summary"], "summaryAfterReclaim": after_reclaim}
    (cycle,) = kubernetes(state | {"steps": [step]}, "steps")["steps"]
    outcomes: list[Any] = [cycle["evictions"].get(signal, {}) for signal in cycle["signals"]]
    victims = {victim for outcome in outcomes for victim in outcome.get("pods") or [""]}
    if victims != {name}:
        return {} if name in victims else {"evicted": False}
    message, *others = {message for outcome in outcomes for message in outcome["messages"]}
    return {"evicted": True, "evictionCause": "nodePressure"} | ({} if others else {"evictionMessage": message})
