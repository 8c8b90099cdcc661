"""Makes recorded cases of requests that a service answered, for its decision log."""

import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import chain
from typing import Any, Final

from podlaw.analysis.binding import BIND
from podlaw.analysis.handover import for_question
from podlaw.conformance.facets import OF_INPUT, OF_QUESTION, Answered, Ask, CaseError, Question
from podlaw.conformance.masking import Masking
from podlaw.conformance.messages import read_verdict
from podlaw.conformance.node_facets import TOTALS
from podlaw.conformance.whole_call import CALL_FACETS, NODE_OBJECTS, node_input
from podlaw.engine import Policy, Request, RequestError, UnsupportedRequest
from podlaw.engine.inspection import inputs_needed
from podlaw.manifests.decoder import encode
from podlaw.messages.encoding import decode
from podlaw.messages.facets import DECISION, ON_NODE, Wanted, wanted
from podlaw.messages.nearest_version import kubelet_version, nearest_version
from podlaw.messages.request import admission_inputs, engine_request, request_of
from podlaw.server.decision_log import Entry
from podlaw.v1 import policy_pb2 as pb

_PERSONAL: Final = frozenset({"user"})
"""Inputs about people: they are left out unless a rule reads them."""

_BESIDE_PODS: Final = ("pod", "node", "summaryAfterReclaim", "at", "fillIn", "onlyPod")
_UNUSED: Final = {"ranking": _BESIDE_PODS, "localStorage": (*_BESIDE_PODS, "signal")}
"""What the facets of these questions do without; the Pod of the request is among the node's Pods by then."""

MAX_NODE_BYTES: Final = 512 * 1024
"""The largest state of a node that a line contains, as JSON and after masking."""

WITHOUT_NODE: Final = f"logged without its node, which is larger than {MAX_NODE_BYTES // 1024} KiB"
"""The note of a case that lacks its node."""

UNDER_LOAD: Final = "logged without its node, because the log could not keep up"
"""The note of a case whose node the server has taken out."""

_EARLIER_POLICIES: Final = 8
"""How many replaced policies are kept, for calls that began before a reload."""


class NodeTooLargeError(Exception):
    """A request that is only about a node which is too large for the log."""


class CaseMaker:
    """Makes cases, and masks what the rules that answered cannot read."""

    def __init__(self, load: Callable[[], Policy], *others: Callable[[], Policy]) -> None:
        """The functions load each served policy; they are called again when other rules have answered."""
        self._loaders = [load, *others]
        self._loaded: dict[str, tuple[Policy, Masking]] = {}
        self._digests: set[str] = set()

    def use(self, policies: Sequence[Policy]) -> None:
        """Use these policies from now on; the functions that load them are not called again."""
        self._loaders.clear()
        current = {policy.digest: (policy, Masking(policy)) for policy in policies}
        earlier = [item for item in self._loaded.items() if item[0] not in current]
        self._loaded = current | dict(earlier[:_EARLIER_POLICIES])

    def cases(self, entry: Entry) -> Iterator[dict[str, Any]]:
        """Yield a case for each request in a call that has an answer which replay can compare.

        :raises NodeTooLargeError: after the other cases, if a request has none for that reason.
        """
        is_lost = False
        moment = f"{time.strftime('%Y-%m-%dT%H:%M:%S', time.gmtime(entry.seconds))}.{int(entry.seconds % 1 * 1e6):06d}Z"
        for number, (request, response) in enumerate(exchanges(entry)):
            lost_node = entry.lost_nodes and request.HasField("node")
            case = self._without_node(request, response) if lost_node else self._case(request, response)
            is_lost = is_lost or (bool(case) and not case["expect"])
            if case.get("expect"):
                item = f"/{number}" if entry.method == "BatchEvaluate" else ""
                yield {
                    "id": f"{moment}/{entry.request_id}{item}",
                    "time": moment,
                    "requestId": entry.request_id,
                    **case,
                }
        if is_lost and entry.lost_nodes:
            raise NodeTooLargeError("the writer is too slow for calls that are only about a node")
        if is_lost:
            raise NodeTooLargeError(f"the node is larger than {MAX_NODE_BYTES // 1024} KiB")

    def _follow(self, digest: str) -> None:
        if self._loaders and digest not in self._digests:
            policies = [load() for load in self._loaders]
            self._loaded = {policy.digest: (policy, Masking(policy)) for policy in policies}
            self._digests = {digest, *self._loaded}
        self._policy, self._masking = self._loaded.get(digest) or next(iter(self._loaded.values()))

    def _without_node(self, message: pb.EvaluateRequest, response: pb.EvaluateResponse) -> dict[str, Any]:
        """Return the case of a request whose node the server has taken out: it expects only admission."""
        needs_node = message.question or message.operation == pb.OPERATION_BIND
        case = {} if needs_node else self._case(message, response, has_node=False)
        return case | {"note": UNDER_LOAD} if case else {"expect": {}}

    def _case(
        self, message: pb.EvaluateRequest, response: pb.EvaluateResponse, *, has_node: bool = True
    ) -> dict[str, Any]:
        """Return what the case contains about the request, nothing if it has no comparable answer."""
        verdicts = chain([response.verdict], (answer.verdict for answer in response.answers))
        verdict = next((verdict for verdict in verdicts if verdict.policy_digest), response)
        if not verdict.policy_digest:
            return {}
        self._follow(verdict.policy_digest)
        facets = message.facets[:]
        if ON_NODE in facets:
            message.node.SetInParent()
        names_version = bool(message.kubernetes)
        message.kubernetes, message.time = verdict.kubernetes, message.time or response.time
        for field in ("policy", "facets"):  # the rules can have changed since
            message.ClearField(field)
        request = engine_request(message, self._policy)
        if request.question and not message.node.stored:
            request, _ = for_question(self._policy, request)
        inputs = request.inputs if request.question else admission_inputs(request.inputs)
        unused = {*message.node.memories, *_UNUSED.get(request.question, ())}
        inputs = {name: value for name, value in inputs.items() if name not in unused}
        is_whole_call = message.HasField("node") and not request.question
        node = node_input(request.inputs, message.node) if is_whole_call else {}
        node |= {} if names_version else self._older_kubelet(node.get("node"), verdict.kubernetes)
        has_admission = response.HasField("verdict") and request.operation != BIND
        expect = _of_verdict(inputs, request, response.verdict, wanted(facets)) if has_admission else {}
        if node.get("stored"):  # a replay would ask another question for these
            expect = {facet: answer for facet, answer in expect.items() if facet not in TOTALS}
        if ON_NODE in facets or DECISION in facets:  # one mixes in warnings about the node, the other has none
            expect.pop("warnings", None)
        on_node = {facet: read(response) for facet, read in CALL_FACETS.items()} if is_whole_call and has_node else {}
        on_node = {facet: answer for facet, answer in on_node.items() if answer}
        if not expect and not on_node:
            return {}
        case = {"kubernetes": verdict.kubernetes, "policy": verdict.policy_digest}
        given = self._input(inputs, node if on_node else {}, request)
        if sum(len(encode(given[name])) for name in NODE_OBJECTS if name in given) <= MAX_NODE_BYTES:
            return case | {"input": given, "expect": expect | on_node}
        if request.question or request.operation == BIND:
            return case | {"expect": {}}
        return case | {"note": WITHOUT_NODE, "input": self._input(inputs, {}, request), "expect": expect}

    def _older_kubelet(self, node: Any, kubernetes: str) -> dict[str, str]:
        """Return the input that names the version of the kubelet's rules, if admission had another."""
        kubelet, _ = nearest_version(kubelet_version(node), self._policy.minors)
        return {} if kubelet in ("", kubernetes) else {"olderKubelet": kubelet}

    def _input(self, inputs: Mapping[str, Any], node: Mapping[str, Any], request: Request) -> dict[str, Any]:
        """Return the masked input of a case; ``node`` is that of a whole call."""
        left_out = _PERSONAL & inputs.keys() and _PERSONAL - inputs_needed(self._policy, request)
        objects = {name: value for name, value in inputs.items() if name not in left_out}
        objects |= {name: node[name] for name in NODE_OBJECTS if name in node}
        masked = {**node, **self._masking.masked(objects, NODE_OBJECTS)}
        if "summary" in inputs and "diskInfo" not in inputs:
            masked["detectLayout"] = True
        if request.without_house_values:
            masked["withoutHouseValues"] = True
        more = {"operation": request.operation, "subresource": request.subresource}
        return masked | {name: value for name, value in more.items() if value not in ("", "CREATE")}


def _of_verdict(inputs: Mapping[str, Any], request: Request, verdict: pb.Verdict, wants: Wanted) -> dict[str, Any]:
    """Return the facets of admission, or those of the question."""
    answer = read_verdict(verdict)
    answer = replace(answer, conclusions={name: one for name, one in answer.conclusions.items() if wants(name)})
    subject = next((name for name in OF_INPUT if name in inputs), "")
    facets = OF_QUESTION.get(request.question, ()) if request.question else (*OF_INPUT.get(subject, ()), "warnings")
    return _expectation(inputs, request, facets, _recorded(request.question, inputs, answer))


def exchanges(entry: Entry) -> Iterator[tuple[pb.EvaluateRequest, pb.EvaluateResponse]]:
    """Yield the requests in a call with their responses; requests of a batch get its shared LimitRanges."""
    answered = type(entry.request)(entry.response)  # in the same encoding
    if entry.method == "Evaluate":
        yield decode(entry.request, pb.EvaluateRequest()), decode(answered, pb.EvaluateResponse())
        return
    batch = decode(entry.request, pb.BatchEvaluateRequest())
    results = decode(answered, pb.BatchEvaluateResponse()).results
    for number, result in zip(range(len(batch.requests)), results, strict=True):
        yield request_of(batch, number), result.response


def _recorded(question: str, inputs: Mapping[str, Any], verdict: Answered) -> Ask:
    """Return a function that knows the answer to one request only."""
    known = question, _present(inputs)

    def ask(request: Request) -> Answered:
        if (request.question, _present(request.inputs)) != known:
            raise UnsupportedRequest(request.question)
        return verdict

    return ask


def _present(inputs: Mapping[str, Any]) -> frozenset[str]:
    return frozenset(name for name, value in inputs.items() if value not in ([], {}, None))


def _expectation(inputs: Mapping[str, Any], request: Request, facets: tuple[str, ...], ask: Ask) -> dict[str, Any]:
    """Return the answers to the facets, as far as the client asked for them."""
    question = Question(inputs, request.kubernetes, ask)
    expect = {}
    for facet in facets:
        try:
            expect[facet] = question.answer(facet)
        except (CaseError, RequestError, UnsupportedRequest):
            continue
    return {facet: answer for facet, answer in expect.items() if answer is not None}
