"""Makes recorded cases of requests that a service answered, for its decision log.

A case has the masked ``input`` of a request, and under ``expect`` the facets that a replay compares. Shortened::

    {"id": "2026-12-16T09:30:00.000000Z/r1", "kubernetes": "1.35",
     "input": {"pod": {"spec": {"containers": [{"name": "app", "command": ["masked 1"]}]}}},
     "expect": {"admission": {"allowed": true}, "qosClass": "BestEffort"}}

The id starts with the time of the call in UTC, so ``--prefix 2026-12-16`` replays the calls of one day.
If the node of a request cannot be logged, the answer about admission still makes a case, with a ``note``.
"""

from collections.abc import Iterator, Mapping
from datetime import UTC, datetime
from typing import Any, Final

from podlaw.cases.answering.whole_call import NODE_OBJECTS
from podlaw.cases.logs.logged_facets import read_defaults_facet, read_facets_without_node, read_node_facets
from podlaw.cases.logs.logged_request import LoggedRequest, build_case_input, read_request
from podlaw.cases.logs.policy_cache import PolicyCache
from podlaw.evaluation.doubts.lost_reads import typed_inputs
from podlaw.manifests.decoding.decoder import encode
from podlaw.messages.encoding import decode, decode_response
from podlaw.messages.requests.cluster_versions import assume_control_plane
from podlaw.messages.requests.request import request_of
from podlaw.server.decision_log import Entry
from podlaw.v1 import policy_pb2 as pb

MAX_NODE_BYTES: Final = 512 * 1024
"""The largest state of a node that a line contains, as JSON and after masking."""

WITHOUT_NODE: Final = f"logged without its node, which is larger than {MAX_NODE_BYTES // 1024} KiB"
"""The note of a case that lacks its node."""

UNDER_LOAD: Final = "logged without its node, because the log could not keep up"
"""The note of a case whose node the server has taken out."""


class NodeTooLargeError(Exception):
    """A request that is only about a node which is too large for the log."""


class _NodeNeededError(Exception):
    """The node of a request cannot be logged, and without it there is nothing to compare."""


def make_cases(entry: Entry, policies: PolicyCache) -> Iterator[dict[str, Any]]:
    """Yield a case for each request in a call that has an answer which replay can compare.

    What the rules that answered cannot read is masked.

    :raises NodeTooLargeError: after the other cases, if a request has none for that reason.
    """
    timestamp = f"{datetime.fromtimestamp(entry.seconds, UTC):%Y-%m-%dT%H:%M:%S.%fZ}"
    has_lost_case = False
    for number, (request, response) in enumerate(exchanges(entry)):
        assume_control_plane(request, entry.control_plane)
        make_case = _make_case_under_load if entry.lost_nodes and request.HasField("node") else _make_case
        try:
            case = make_case(request, response, policies)
        except _NodeNeededError:
            has_lost_case = True
            continue
        if case is None:
            continue

        case_id = f"{timestamp}/{entry.request_id}"
        if entry.method == "BatchEvaluate":
            case_id += f"/{number}"
        yield {"id": case_id, "time": timestamp, "requestId": entry.request_id, **case}

    if has_lost_case and entry.lost_nodes:
        raise NodeTooLargeError("the writer is too slow for calls that are only about a node")
    if has_lost_case:
        raise NodeTooLargeError(f"the node is larger than {MAX_NODE_BYTES // 1024} KiB")


def exchanges(entry: Entry) -> Iterator[tuple[pb.EvaluateRequest, pb.EvaluateResponse]]:
    """Yield the requests in a call with their responses; requests of a batch get its shared LimitRanges."""
    if entry.method == "Evaluate":
        response = decode_response(entry.response, entry.request, pb.EvaluateResponse())
        yield decode(entry.request, pb.EvaluateRequest()), response
        return
    batch = decode(entry.request, pb.BatchEvaluateRequest())
    results = decode_response(entry.response, entry.request, pb.BatchEvaluateResponse()).results
    for number, result in zip(range(len(batch.requests)), results, strict=True):
        yield request_of(batch, number), result.response


def _make_case(
    message: pb.EvaluateRequest, response: pb.EvaluateResponse, policies: PolicyCache
) -> dict[str, Any] | None:
    """Return the case of a request, without id and time; None if replay could compare nothing in the response."""
    logged = read_request(message, response, policies)
    if logged is None:
        return None
    facets_without_node = read_facets_without_node(logged)
    node_facets = read_node_facets(logged)
    if not facets_without_node and not node_facets:
        return None

    case_input = build_case_input(logged, with_node=bool(node_facets))
    if _node_bytes(case_input) <= MAX_NODE_BYTES:
        return _build_case(logged, case_input, facets_without_node | node_facets)

    # Only admission can be replayed without the node.
    if logged.engine_request.question or not facets_without_node:
        raise _NodeNeededError
    return _build_case(logged, build_case_input(logged, with_node=False), facets_without_node, note=WITHOUT_NODE)


def _make_case_under_load(
    message: pb.EvaluateRequest, response: pb.EvaluateResponse, policies: PolicyCache
) -> dict[str, Any]:
    """Return the case of a request whose node the server has taken out: it expects only admission."""
    if message.question or message.operation == pb.OPERATION_BIND or response.verdict.stage == "podResize":
        raise _NodeNeededError
    logged = read_request(message, response, policies)
    if logged is None or not (expect := read_facets_without_node(logged)):
        raise _NodeNeededError
    case = _build_case(logged, build_case_input(logged, with_node=False), expect)
    return case | {"note": UNDER_LOAD}


def _build_case(
    logged: LoggedRequest, case_input: dict[str, Any], expect: dict[str, Any], note: str = ""
) -> dict[str, Any]:
    if "admission" in expect:
        expect = expect | read_defaults_facet(logged, case_input)

    case: dict[str, Any] = {"kubernetes": logged.kubernetes, "policy": logged.digest}
    if note:
        case["note"] = note
    case |= {"input": case_input, "expect": expect}
    if not logged.engine_request.question and (typed := typed_inputs(logged.api_request)):
        case["typed"] = typed  # the inputs that arrived as protobuf messages, and not as manifests
    return case


def _node_bytes(case_input: Mapping[str, Any]) -> int:
    return sum(len(encode(case_input[name])) for name in NODE_OBJECTS if name in case_input)
