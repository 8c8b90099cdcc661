"""Repeats a call with the facets that clients ask for, and compares each short response with the long one.

A case is answered from a long response, whereas a webhook asks only for ``decision``, for example. A server may take
a faster path for that, which can be wrong by itself.
"""

from collections.abc import Callable, Iterator, MutableSequence
from operator import attrgetter
from typing import Any, Final

from google.rpc import code_pb2

from podlaw.answers.answer import RefusedQuestion
from podlaw.conformance.facets import VALIDATIONS
from podlaw.conformance.own_facets import OUTCOME
from podlaw.conformance.service_calls import Exchange
from podlaw.engine import UnsupportedRequest
from podlaw.messages.facets import DECISION, ON_NODE
from podlaw.messages.outcome import rejections_among
from podlaw.messages.request import OBJECTS
from podlaw.v1 import policy_pb2 as pb

Facets = tuple[str, ...]

DECISION_PARTS: Final = ("admission.allowed", "onNode.admitted", OUTCOME, *VALIDATIONS)
"""The parts of a case that say whether its object is admitted."""

WITH_PATCH: Final = (DECISION, "jsonPatch")
WITH_OBJECT: Final = (DECISION, "object")
_QOS_CLASS: Final = ("qosClass",)
_POD_REQUESTS: Final = ("podRequests",)

_REJECTIONS: Final = "whether verdict.findings has a rejection"
_FINDINGS: Final = "verdict.findings"

_COMMON_FIELDS: Final = dict.fromkeys(("outcome", "verdict.allowed", _REJECTIONS), DECISION_PARTS)
_FIELDS: Final[dict[Facets, dict[str, tuple[str, ...]]]] = {
    _QOS_CLASS: {"verdict.conclusions.qos_class": ("qosClass", "onNode.qosClass"), _FINDINGS: ("warnings",)},
    _POD_REQUESTS: {"verdict.conclusions.pod_requests": ("podRequests", "onNode.requests")},
    (ON_NODE,): {
        _FINDINGS: ("onNode.evicted",),
        "verdict.on_node.fit.fits": ("onNode.fits",),
        "verdict.on_node.fit.reasons": ("onNode.fitReasons",),
        "verdict.on_node.eviction.evicted": ("onNode.evicted",),
        "verdict.on_node.eviction.has_assumed_thresholds": ("onNode.evicted",),
        "verdict.on_node.eviction.victims": ("onNode.evicted",),
        "verdict.on_node.unknown": ("onNode.evicted",),
        "verdict.on_node.ranks": ("onNode.ranks",),
        "verdict.on_node.qos.qos_class": ("onNode.qosClass",),
        "verdict.on_node.containers": ("onNode.containers",),
    },
}
"""What a short response adds to the common fields. A field is judged if one of its parts of a case is compared."""


def ask_as_clients(exchange: Exchange) -> Iterator[tuple[Facets, pb.EvaluateResponse]]:
    """Yield the response to each usual choice of facets. A server need not know them all, as 0.2.0 does not."""
    for facets in _list_usual_facets(exchange.request):
        request = pb.EvaluateRequest()
        request.CopyFrom(exchange.request)
        request.facets[:] = facets
        try:
            yield facets, exchange.send(request)
        except UnsupportedRequest:
            continue
        except RefusedQuestion as error:
            if error.status.code != code_pb2.INVALID_ARGUMENT:
                raise


def _list_usual_facets(request: pb.EvaluateRequest) -> list[Facets]:
    has_pod = request.HasField("pod")
    if request.HasField("node"):
        return [(ON_NODE,)] if has_pod else []
    usual: list[Facets] = [(DECISION,)]
    if any(map(request.HasField, OBJECTS)):
        usual += [WITH_PATCH, WITH_OBJECT]
    if has_pod:
        usual += [_QOS_CLASS, _POD_REQUESTS]
    return usual


def find_changed_fields(
    facets: Facets, short: pb.EvaluateResponse, long: pb.EvaluateResponse
) -> Iterator[tuple[str, tuple[str, ...]]]:
    """Yield a sentence for each field in which the responses differ, with the parts of a case that it concerns."""
    for field, parts in (_COMMON_FIELDS | _FIELDS.get(facets, {})).items():
        read = _READERS.get(field) or attrgetter(field)
        if _unordered(read(short)) != _unordered(read(long)):
            yield f"{field} differs from the long response", parts


def _unordered(value: Any) -> Any:
    """Return a list in a fixed order, because a server need not keep one, and any other value as it is."""
    return sorted(value, key=str) if isinstance(value, MutableSequence) else value


_READERS: Final[dict[str, Callable[[pb.EvaluateResponse], Any]]] = {
    _REJECTIONS: lambda response: bool(rejections_among(response.verdict.findings)),
    _FINDINGS: lambda response: {finding.name for finding in response.verdict.findings},
}
