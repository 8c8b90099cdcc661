"""Works out again what the rules were asked in a logged request, and turns it into the masked ``input`` of a case.

A request is of one of three kinds:

- Admission alone: it has neither a question nor a node.
- A question, such as "ranking": the node is among its ordinary inputs.
- A *whole call*: it has a node but no question, and gets answers about both admission and the node.
"""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any, Final

from podlaw.analysis.handover import for_question
from podlaw.cases.answering.whole_call import NODE_OBJECTS, node_input
from podlaw.cases.logs.policy_cache import PolicyCache
from podlaw.cases.masking import ANY_VALUE, Masking
from podlaw.engine import EvaluationFault, Policy, Request, RequestError, UnsupportedRequest
from podlaw.engine.inspection import inputs_needed
from podlaw.engine.values.records import Record
from podlaw.engine.verdict import UNKNOWN_VARIABLE
from podlaw.evaluation.call import evaluate
from podlaw.evaluation.doubts.injected_sidecars import find_injector_signs
from podlaw.evaluation.updates.as_new import checks_as_new
from podlaw.manifests.json_path import changed
from podlaw.messages.requests.cluster_versions import choose_versions, versions_of_request
from podlaw.messages.requests.facets import ON_NODE
from podlaw.messages.requests.request import admission_inputs, engine_request
from podlaw.v1 import policy_pb2 as pb

_UNUSED_FOR_EVICTION: Final = ("pod", "node", "summaryAfterReclaim", "at", "fillIn", "onlyPod")
_UNUSED_INPUTS: Final = {"ranking": _UNUSED_FOR_EVICTION, "localStorage": (*_UNUSED_FOR_EVICTION, "signal")}
"""The inputs that a case leaves out, by question. The Pod of the request is already among the node's Pods."""


class LoggedRequest(Record, frozen=True):
    """A request with its response, and with the unmasked inputs that the rules got for it."""

    api_request: pb.EvaluateRequest
    """The request as the caller sent it."""
    response: pb.EvaluateResponse
    digest: str
    """The digest of the policy that answered. If that is no longer available, ``policy`` is another one."""
    kubernetes: str
    policy: Policy
    masking: Masking
    engine_request: Request
    """What the server made of it for the rules."""
    inputs: dict[str, Any]
    """What a replay needs for the question, or else for admission."""
    covers_admission_and_node: bool
    node_inputs: dict[str, Any]
    """What a replay needs in addition for the node of a whole call."""


def read_request(
    message: pb.EvaluateRequest, response: pb.EvaluateResponse, policies: PolicyCache
) -> LoggedRequest | None:
    """Convert a request as the server did; return None if no policy has answered it, or no replay could."""
    digest, kubernetes = _policy_and_version(response)
    if not digest:
        return None
    policy, masking = policies.find(digest)

    completed = _with_server_choices(message, kubernetes, response.time)
    if any(UNKNOWN_VARIABLE in finding.explanation.more for finding in response.verdict.findings):
        as_replayed = _answer_as_replayed(completed, message, policy)
        if as_replayed is None or _list_decision(as_replayed) != _list_decision(response):
            return None
        response = as_replayed
    request = engine_request(completed, policy)
    if request.question and not message.node.stored:
        request = _with_admitted_pod(request, message, policy)

    covers_admission_and_node = completed.HasField("node") and not request.question
    return LoggedRequest(
        api_request=message,
        response=response,
        digest=digest,
        kubernetes=kubernetes,
        policy=policy,
        masking=masking,
        engine_request=request,
        inputs=_case_inputs(request, message.node),
        covers_admission_and_node=covers_admission_and_node,
        node_inputs=_node_inputs(request, message, policy, kubernetes) if covers_admission_and_node else {},
    )


def _answer_as_replayed(
    completed: pb.EvaluateRequest, message: pb.EvaluateRequest, policy: Policy
) -> pb.EvaluateResponse | None:
    """Return the response if every text is a value, as it is in a case; None if the request is then invalid."""
    request = pb.EvaluateRequest(facets=message.facets)
    request.MergeFrom(completed)
    try:
        return evaluate(request, policy)
    except EvaluationFault, RequestError, UnsupportedRequest:
        return None


def _list_decision(response: pb.EvaluateResponse) -> list[object]:
    """Return the rules that answered, the outcome, and the rejections that Kubernetes reports."""
    rejections = [(finding.name, finding.message) for finding in response.verdict.findings if finding.reported]
    return [_policy_and_version(response), response.outcome, *rejections]


def _policy_and_version(response: pb.EvaluateResponse) -> tuple[str, str]:
    """Return the digest of the policy that answered, "" if none did, and the Kubernetes version that it used."""
    verdicts = [response.verdict, *(answer.verdict for answer in response.answers)]
    for verdict in verdicts:
        if verdict.policy_digest:
            return verdict.policy_digest, verdict.kubernetes
    return response.policy_digest, response.kubernetes


def _with_server_choices(message: pb.EvaluateRequest, kubernetes: str, answer_time: str) -> pb.EvaluateRequest:
    """Return a copy of a request with the version and the time that the server chose."""
    completed = pb.EvaluateRequest()
    completed.CopyFrom(message)
    completed.kubernetes = kubernetes
    completed.control_plane = ""
    completed.ClearField("manifest_variables")
    completed.time = message.time or answer_time
    if ON_NODE in message.facets:
        completed.node.SetInParent()  # marks the node as present, even if it is empty

    # The rules can have changed since, and may not know these names any more.
    completed.ClearField("policy")
    completed.ClearField("facets")
    return completed


def _with_admitted_pod(request: Request, message: pb.EvaluateRequest, policy: Policy) -> Request:
    """Return a question about the Pod as the control plane admits it, although an older kubelet may answer."""
    control_plane = versions_of_request(message, policy.minors, request.inputs.get("node")).control_plane
    prepared, _ = for_question(policy, replace(request, kubernetes=control_plane.minor or request.kubernetes))
    return replace(prepared, kubernetes=request.kubernetes)


def _case_inputs(request: Request, node: pb.NodeState) -> dict[str, Any]:
    """Return the inputs that a replay needs for the question of a request, or else for admission."""
    inputs = request.inputs if request.question else admission_inputs(request.inputs)
    if request.subresource == "resize" and "node" in request.inputs:  # the API server compares a resize with the Node
        inputs = {**inputs, "node": request.inputs["node"]}
    unused = {*node.memories, *_UNUSED_INPUTS.get(request.question, ())}
    return {name: value for name, value in inputs.items() if name not in unused}


def _node_inputs(request: Request, message: pb.EvaluateRequest, policy: Policy, kubernetes: str) -> dict[str, Any]:
    """Return the state of the node, with the version of its kubelet if that is not the one of the control plane."""
    inputs = node_input(request.inputs, message.node)
    if node := inputs.get("node"):
        named_by_caller = kubernetes if message.kubernetes else ""
        versions = choose_versions(policy.minors, named=named_by_caller, server=kubernetes, nodes=[node])
        if versions.kubelet.minor != kubernetes:
            inputs["olderKubelet"] = versions.kubelet.minor
    return inputs


def build_case_input(logged: LoggedRequest, *, with_node: bool) -> dict[str, Any]:
    """Return the ``input`` of a case: the masked objects, and the settings of the node and the request."""
    node_inputs = logged.node_inputs if with_node else {}
    objects = logged.inputs | {name: node_inputs[name] for name in NODE_OBJECTS if name in node_inputs}
    if "user" in objects and "user" not in inputs_needed(logged.policy, logged.engine_request):
        objects["user"] = _mask_user(objects["user"])

    masked = _with_injector_annotations(logged.masking.masked(objects, reduced=NODE_OBJECTS), logged)

    # The masked objects replace those in `node_inputs`, of which only the settings remain as they are.
    return node_inputs | masked | _request_settings(logged)


def _with_injector_annotations(masked: dict[str, Any], logged: LoggedRequest) -> dict[str, Any]:
    """Put back the annotations that turn a sidecar on or off, because the outcome can depend on them."""
    signs = find_injector_signs(logged.engine_request, logged.policy)
    if not signs:
        return masked
    for name, metadata in signs.metadata.items():
        for key, value in metadata.get("annotations", {}).items():
            masked = changed(masked, (name, "metadata", "annotations", key), value)
    return masked


def _mask_user(user: Mapping[str, Any]) -> dict[str, Any]:
    """Hide a user whom no rule reads. A replay under other rules must still know that there was one."""
    return {"username": user["username"] and ANY_VALUE, "groups": [ANY_VALUE] * len(user["groups"])}


def _request_settings(logged: LoggedRequest) -> dict[str, Any]:
    """Return the settings that differ from the defaults of a case."""
    request = logged.engine_request
    settings: dict[str, Any] = {}
    if "summary" in logged.inputs and "diskInfo" not in logged.inputs:
        settings["detectLayout"] = True  # otherwise a replay assumes one file system for everything
    if request.without_house_values is not None:
        settings["withoutHouseValues"] = request.without_house_values
    if checks_as_new(logged.api_request):
        settings["checkAsNew"] = True
    if request.operation not in ("", "CREATE"):
        settings["operation"] = request.operation
    if request.subresource:
        settings["subresource"] = request.subresource
    return settings
