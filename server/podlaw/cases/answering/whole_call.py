"""The facets of ``Evaluate(Pod, LimitRanges, NodeState)``, and the conversions between that call and a case.

Such a request covers both admission and the Pod's fate on a node. Its facets are the ``CALL_FACETS``; the
other node facets each evaluate a single question of the policy.
"""

from collections.abc import Callable, Mapping
from functools import partial
from typing import Any, Final

from podlaw.cases.answering.own_facets import NODE_EVICTIONS, POD_EVICTION, node_evictions, pod_eviction, qualified_name
from podlaw.cases.answering.request_messages import not_a_request, request_message, request_of_case
from podlaw.engine import FieldViolation, Policy, Request, RequestError
from podlaw.evaluation.call import evaluate
from podlaw.messages.requests.facets import NODE_REPORT, ON_NODE, WHOLE_VERDICT
from podlaw.messages.requests.nearest_version import with_kubelet_version
from podlaw.messages.requests.request import admission_inputs
from podlaw.messages.responses.outcome import eviction_orders, has_room, is_rejected
from podlaw.v1 import policy_pb2 as pb

Call = Callable[[pb.EvaluateRequest], pb.EvaluateResponse]

EVICTION_ORDER: Final = "evictionOrder"

POD_FACETS: Final = (ON_NODE, POD_EVICTION)
"""The facets that need a Pod, but no report on the other Pods."""

NODE_OBJECTS: Final = ("node", "nodePods", "summary", "metrics", "summaryAfterReclaim", "kubeletConfig")
"""The inputs that a cluster prints about a node."""

_SETTINGS: Final = frozenset(
    {
        *("operation", "subresource", "withoutHouseValues", "checkAsNew"),
        *("stored", "detectLayout", "steps", "memories", "olderKubelet"),
    }
)
"""The keys of a case's input that are not inputs of the rules."""

_NO_LIMIT: Final = "max"


def local_call(policy: Policy, is_cancelled: Callable[[], bool] | None = None) -> Call:
    """Return a function that answers calls in this process, as a server does."""
    return partial(evaluate, policy=policy, is_cancelled=is_cancelled, cache=None)


def message_for(given: Mapping[str, Any], kubernetes: str, facet: str) -> pb.EvaluateRequest:
    """Return the call that answers a facet for the input of a case; raise :class:`RequestError` if that is invalid."""
    if facet in POD_FACETS and "pod" not in given:
        raise RequestError([FieldViolation("pod", "is required")])

    try:
        message = request_message(_engine_request(given, kubernetes))
    except (KeyError, TypeError, ValueError) as error:
        raise not_a_request(error) from None

    if given.get("olderKubelet"):
        message.kubernetes, message.control_plane = "", kubernetes
    message.node.SetInParent()
    message.node.stored = given.get("stored") is True
    message.facets.append(WHOLE_VERDICT if facet in POD_FACETS else NODE_REPORT)
    return message


def _engine_request(case_input: Mapping[str, Any], kubernetes: str) -> Request:
    inputs = {name: value for name, value in case_input.items() if name not in _SETTINGS}
    inputs |= case_input.get("memories", {})

    if kubelet := case_input.get("olderKubelet"):
        inputs["node"] = with_kubelet_version(inputs["node"], kubelet)
    return request_of_case(case_input, inputs, kubernetes, question="")


def node_input(inputs: Mapping[str, Any], state: pb.NodeState) -> dict[str, Any]:
    """Return the state of a node as the input of a case; ``inputs`` are those of the engine's request for it."""
    not_about_node = admission_inputs(inputs).keys() | {"onlyPod"}
    case_input = {name: value for name, value in inputs.items() if name not in not_about_node}
    if state.memories:
        case_input["memories"] = {name: inputs[name] for name in state.memories}
    if state.stored:
        case_input["stored"] = True
    return case_input


def on_node(response: pb.EvaluateResponse) -> dict[str, Any] | None:
    """Return the facet for the Pod on its node, without the parts that are unknown."""
    if not response.verdict.HasField("on_node"):
        return None
    pod = response.verdict.on_node
    facet: dict[str, Any] = {"admitted": not is_rejected(response.verdict)}
    if pod.qos.qos_class:
        facet["qosClass"] = pod.qos.qos_class
        facet["cgroupTier"] = pod.qos.cgroup_tier
        facet["requests"] = dict(pod.requests)
        facet["limits"] = dict(pod.limits)
        facet["storageBudget"] = pod.storage.budget
    if pod.containers:
        facet["containers"] = {container.name: _container_facet(container) for container in pod.containers}
    if cgroup := _cgroup_files(pod.cgroup):
        facet["cgroup"] = cgroup

    is_fit_known = has_room(pod) or pod.fit.fits == pb.DECISION_NO
    if is_fit_known:
        facet["fits"] = has_room(pod)
        facet["fitReasons"] = sorted(pod.fit.reasons)

    unknown_parts = {unknown.part for unknown in pod.unknown}
    if "memoryVolumes" not in unknown_parts:
        facet["memoryVolumes"] = dict(pod.memory_volumes)
    if pod.ranks:
        facet["ranks"] = {rank.signal: rank.rank for rank in pod.ranks}

    decision = pod.eviction.first_cycle or pod.eviction.evicted  # the profiles do not require `first_cycle`
    if decision == pb.DECISION_YES:
        facet["evicted"] = True
        facet["evictionCause"] = pod.eviction.check
        facet["evictionMessage"] = pod.eviction.message
    elif decision == pb.DECISION_NO:
        facet["evicted"] = False
    return facet


def _container_facet(container: pb.ContainerOnNode) -> dict[str, Any]:
    facet: dict[str, Any] = {"requests": dict(container.requests), "limits": dict(container.limits)}
    if container.HasField("oom_score_adj"):
        facet["oomScoreAdj"] = container.oom_score_adj
    if cgroup := _cgroup_files(container.cgroup):
        facet["cgroup"] = cgroup
    return facet


def _cgroup_files(cgroup: pb.Cgroup) -> dict[str, str] | None:
    """Return the contents of a cgroup's files by name; None if the response has no cgroup."""
    if not cgroup.cpu_max:
        return None
    return {
        "cpu.max": cgroup.cpu_max if cgroup.HasField("cpu_quota") else _NO_LIMIT,
        "cpu.weight": str(cgroup.cpu_weight),
        "memory.max": str(cgroup.memory_limit_bytes or _NO_LIMIT),
        "memory.high": str(cgroup.memory_high_bytes or _NO_LIMIT),
        "memory.low": str(cgroup.memory_low_bytes),
        "memory.min": str(cgroup.memory_min_bytes),
    }


def eviction_order(response: pb.EvaluateResponse) -> dict[str, list[str]]:
    """Return the Pods that the kubelet can evict, in order, by signal."""
    return eviction_orders(response.node_report, qualified_name)


def node_report(response: pb.EvaluateResponse) -> dict[str, Any] | None:
    """Return the conditions of the node, and what the kubelet gives each Pod on it."""
    if not response.HasField("node_report"):
        return None
    report = response.node_report
    pods = {qualified_name(pod): _reported_pod(pod) for pod in report.pods}
    return {"conditions": sorted(report.conditions), "pods": pods}


def _reported_pod(pod: pb.PodOnNode) -> dict[str, Any]:
    scored = (container for container in pod.containers if container.HasField("oom_score_adj"))
    return {
        "qosClass": pod.qos.qos_class,
        "oomScoreAdj": {container.name: container.oom_score_adj for container in scored},
        "cgroup": _cgroup_files(pod.cgroup) or {},
        "storageBudget": pod.storage.budget,
    }


CALL_FACETS: Final[dict[str, Callable[[pb.EvaluateResponse], Any]]] = {
    ON_NODE: on_node,
    EVICTION_ORDER: eviction_order,
    POD_EVICTION: pod_eviction,
    NODE_EVICTIONS: node_evictions,
    NODE_REPORT: node_report,
}
