"""The facets of ``Evaluate(Pod, LimitRanges, NodeState)``, and the conversions between that call and a case."""

import re
from collections import defaultdict
from collections.abc import Callable, Mapping
from dataclasses import asdict, dataclass
from functools import partial
from typing import Any, Final

from google.protobuf.json_format import ParseError

from podlaw.conformance.request_messages import request_message
from podlaw.engine import FieldViolation, Policy, Request, RequestError
from podlaw.messages.evaluation import evaluate
from podlaw.messages.facets import NODE_REPORT, ON_NODE, WHOLE_VERDICT
from podlaw.messages.nearest_version import with_kubelet_version
from podlaw.messages.older_kubelet import control_plane_version
from podlaw.messages.outcome import has_room, is_rejected
from podlaw.messages.request import admission_inputs
from podlaw.v1 import policy_pb2 as pb

Call = Callable[[pb.EvaluateRequest], pb.EvaluateResponse]

EVICTION_ORDER: Final = "evictionOrder"

NODE_OBJECTS: Final = ("node", "nodePods", "summary", "metrics", "summaryAfterReclaim", "kubeletConfig")
"""The inputs that a cluster prints about a node."""

_SETTINGS: Final = frozenset(
    {"operation", "subresource", "stored", "detectLayout", "withoutHouseValues", "steps", "memories", "olderKubelet"}
)
"""The keys of a case's input that are not inputs of the rules."""

_NO_LIMIT: Final = "max"


def local_call(policy: Policy, is_cancelled: Callable[[], bool] | None = None) -> Call:
    """Return a function that answers calls in this process."""
    return partial(evaluate, policy=policy, is_cancelled=is_cancelled)


def message_for(given: Mapping[str, Any], kubernetes: str, facet: str) -> pb.EvaluateRequest:
    """Return the call that answers a facet of a case; raise :class:`RequestError` if the input is not one."""
    if facet == ON_NODE and "pod" not in given:
        raise RequestError([FieldViolation("pod", "is required")])
    inputs = {name: value for name, value in given.items() if name not in _SETTINGS}
    try:
        inputs |= given.get("memories", {})
        if (kubelet := given.get("olderKubelet")) and control_plane_version(kubelet) == kubernetes:
            inputs["node"], kubernetes = with_kubelet_version(inputs["node"], kubelet), ""
        message = request_message(
            Request(inputs, kubernetes, given.get("operation", "CREATE"), given.get("subresource", ""))
        )
    except (AttributeError, KeyError, ParseError, TypeError, ValueError) as error:
        raise RequestError([FieldViolation("input", f"is not a request of the service: {error}")]) from None
    message.node.SetInParent()
    message.node.stored = given.get("stored") is True
    message.facets.append(WHOLE_VERDICT if facet == ON_NODE else NODE_REPORT)
    return message


def node_input(inputs: Mapping[str, Any], state: pb.NodeState) -> dict[str, Any]:
    """Return the state of a node as the input of a case; ``inputs`` are those of the engine's request for it."""
    others = admission_inputs(inputs).keys() | {"onlyPod"}
    given = {name: value for name, value in inputs.items() if name not in others}
    if state.memories:
        given["memories"] = {name: inputs[name] for name in state.memories}
    return given | ({"stored": True} if state.stored else {})


@dataclass(slots=True)
class _ContainerFacet:
    """A container in :class:`_PodFacet`."""

    requests: dict[str, str]
    limits: dict[str, str]
    oom_score_adj: int | None
    cgroup: dict[str, str] | None


@dataclass(slots=True)
class _PodFacet:
    """The facet for the Pod on its node; None is unknown. A case has the names in camel case."""

    admitted: bool
    qos_class: str | None = None
    cgroup_tier: str | None = None
    requests: dict[str, str] | None = None
    limits: dict[str, str] | None = None
    storage_budget: str | None = None
    containers: dict[str, _ContainerFacet] | None = None
    cgroup: dict[str, str] | None = None
    fits: bool | None = None
    fit_reasons: list[str] | None = None
    memory_volumes: dict[str, str] | None = None
    ranks: dict[str, int] | None = None
    evicted: bool | None = None
    eviction_cause: str | None = None
    eviction_message: str | None = None


def on_node(response: pb.EvaluateResponse) -> dict[str, Any] | None:
    """Return the facet for the Pod on its node, without the parts that are unknown."""
    if not response.verdict.HasField("on_node"):
        return None
    pod = response.verdict.on_node
    facet = _PodFacet(
        admitted=not is_rejected(response.verdict),
        containers={container.name: _container(container) for container in pod.containers} or None,
        cgroup=_cgroup(pod.cgroup),
        ranks={rank.signal: rank.rank for rank in pod.ranks} or None,
    )
    if pod.qos.qos_class:
        facet.qos_class, facet.cgroup_tier = pod.qos.qos_class, pod.qos.cgroup_tier
        facet.requests, facet.limits, facet.storage_budget = dict(pod.requests), dict(pod.limits), pod.storage.budget
    if has_room(pod) or pod.fit.fits == pb.DECISION_NO:
        facet.fits, facet.fit_reasons = has_room(pod), sorted(pod.fit.reasons)
    if all(gap.part != "memoryVolumes" for gap in pod.unknown):
        facet.memory_volumes = dict(pod.memory_volumes)
    decision = pod.eviction.first_cycle or pod.eviction.evicted  # servers before 0.4.0 answer for one cycle only
    if decision == pb.DECISION_YES:
        facet.evicted, facet.eviction_cause, facet.eviction_message = True, pod.eviction.check, pod.eviction.message
    elif decision == pb.DECISION_NO:
        facet.evicted = False
    return asdict(facet, dict_factory=_known_parts)


def _known_parts(parts: list[tuple[str, Any]]) -> dict[str, Any]:
    return {re.sub("_(.)", lambda found: found[1].upper(), name): part for name, part in parts if part is not None}


def _container(container: pb.ContainerOnNode) -> _ContainerFacet:
    score = container.oom_score_adj if container.HasField("oom_score_adj") else None
    return _ContainerFacet(dict(container.requests), dict(container.limits), score, _cgroup(container.cgroup))


def _cgroup(cgroup: pb.Cgroup) -> dict[str, str] | None:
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
    ranked: dict[str, list[tuple[int, str]]] = defaultdict(list)
    for pod in response.node_report.pods:
        for rank in pod.ranks:
            pods = ranked[rank.signal]
            if not pod.eviction.is_protected:
                pods.append((rank.rank, f"{pod.object.namespace or 'default'}/{pod.object.name}"))
    return {signal: [name for _, name in sorted(pods)] for signal, pods in ranked.items()}


CALL_FACETS: Final[dict[str, Callable[[pb.EvaluateResponse], Any]]] = {
    ON_NODE: on_node,
    EVICTION_ORDER: eviction_order,
}
