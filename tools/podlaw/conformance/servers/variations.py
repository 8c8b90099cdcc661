"""Changes the input of a shipped case into a situation that callers meet, but that no case records.

For example, Kubernetes' code has no answer such as "unknown", and names no victims. So the expected answer is podlaw's.
"""

from collections.abc import Callable, Iterator
from typing import Any, Final, NamedTuple

from podlaw.cases.answering.whole_call import Call
from podlaw.conformance.call_forms import with_facets
from podlaw.conformance.comparison import Difference
from podlaw.conformance.objections import Objection, attempt
from podlaw.conformance.servers.response_comparison import ComparedFields, compare_with_podlaw
from podlaw.conformance.servers.response_fields import OBJECT, ExpectedFrom
from podlaw.conformance.service_calls import Exchange
from podlaw.engine import RequestError
from podlaw.manifests.decoding.decoder import decode, encode
from podlaw.manifests.json_path import at
from podlaw.messages.requests.facets import NODE_REPORT, ON_NODE
from podlaw.v1 import policy_pb2 as pb


class Variation(NamedTuple):
    """One change of a node. ``name`` completes "a call ...", and ``apply`` changes the state in place."""

    name: str
    apply: Callable[[pb.NodeState], None]
    fits: Callable[[pb.NodeState], bool]


def _extend_spec(state: pb.NodeState, fields: dict[str, Any]) -> None:
    node = decode(state.node.manifest)
    state.node.manifest = encode({**node, "spec": {**(node.get("spec") or {}), **fields}})


def _available_memory(state: pb.NodeState) -> Any:
    return at(decode(state.summary.encode()), ("node", "memory", "availableBytes")) if state.summary else None


def _use_all_memory(state: pb.NodeState) -> None:
    state.assumed_usage["memory"] = str(_available_memory(state))


def _has_node(state: pb.NodeState) -> bool:
    return bool(state.node.manifest)


NODE_VARIATIONS: Final = (
    Variation("on a cordoned Node", lambda state: _extend_spec(state, {"unschedulable": True}), _has_node),
    Variation(
        "on a Node with a taint",
        lambda state: _extend_spec(state, {"taints": [{"key": "example.com/reserved", "effect": "NoSchedule"}]}),
        _has_node,
    ),
    Variation(
        "without kubelet_config",
        lambda state: state.ClearField("kubelet_config"),
        lambda state: bool(state.kubelet_config and state.summary),
    ),
    Variation(
        "with all available memory as assumed_usage", _use_all_memory, lambda state: bool(_available_memory(state))
    ),
)


def check_varied_node(
    first: Exchange, fields: ComparedFields, variation: Variation, server: Call, podlaw: Call
) -> list[Objection]:
    """Compare a server with podlaw on a variation of a call with a node. No profile has such a call."""
    about_node = (field for field in fields if field.facet in (ON_NODE, NODE_REPORT))
    compared = {field: fields[field] for field in about_node if field.expected_from is ExpectedFrom.PODLAW}
    if not compared:
        return []
    request = with_facets(first.request, [NODE_REPORT if NODE_REPORT in first.request.facets else ON_NODE])
    variation.apply(request.node)
    try:
        own = podlaw(request)
    except RequestError:  # the variation does not suit this case
        return []

    def check() -> Iterator[Objection]:
        varied = first._replace(request=request, response=server(request))
        for found in compare_with_podlaw(varied, own, compared, in_profile=False):
            yield Objection(f"{variation.name}, {found.text}", found.facet)

    return attempt(check, variation.name, next(iter(compared.values())))


def check_class_after_defaults(first: Exchange, fields: ComparedFields, server: Call) -> list[Objection]:
    """Send the returned Pod without the LimitRanges that gave it defaults. If the server names its class, that stays.

    The cases about defaults and those about QoS classes have different Pods, so neither shows which step comes first.
    """
    verdict = first.response.verdict
    facet = next((facet for field, facet in fields.items() if field.facet == OBJECT), "")
    has_defaults = first.response.outcome == pb.ADMISSION_ADMITTED and verdict.conclusions.annotation
    if not (facet and has_defaults and verdict.conclusions.qos_class):
        return []
    request = with_facets(first.request, [])
    request.pod.CopyFrom(verdict.pod)
    request.ClearField("limit_ranges")
    how_called = "for the returned Pod without the LimitRanges"

    def check() -> Iterator[Objection]:
        answered = server(request).verdict.conclusions.qos_class
        if answered not in ("", verdict.conclusions.qos_class):
            found = Difference("verdict.conclusions.qos_class", verdict.conclusions.qos_class, answered)
            yield Objection(f"{how_called}, {ExpectedFrom.SERVER.describe(found)}", facet)

    return attempt(check, how_called, facet)
