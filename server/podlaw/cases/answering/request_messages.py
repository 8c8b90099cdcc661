"""Converts the inputs of a case to a request of the service."""

from collections.abc import Mapping
from typing import Any, Final

from google.protobuf import json_format

from podlaw.analysis.handover import PRESENCE
from podlaw.engine import FieldViolation, Request, RequestError
from podlaw.manifests.decoding.decoder import encode
from podlaw.manifests.json_path import at, items_at, text_at
from podlaw.messages.requests.lost_pod import POD_FIELDS
from podlaw.messages.requests.node_state import needs_default_settings
from podlaw.messages.requests.request_builder import state_with
from podlaw.v1 import policy_pb2 as pb

_OBJECT_FIELDS: Final = {
    "pod": "pod",
    "persistentVolumeClaim": "persistent_volume_claim",
    "oldPod": "old_object",
    "oldPersistentVolumeClaim": "old_object",
    "namespace": "namespace",
    "owner": "owner",
    "priorityClass": "priority_class",
    "runtimeClass": "runtime_class",
    "defaultStorageClass": "default_storage_class",
}
_OTHER_ADMISSION_INPUTS: Final = frozenset({"limitRanges", "resourceQuotas", "time", "user"})
_OPERATIONS: Final = {"CREATE": pb.OPERATION_CREATE, "UPDATE": pb.OPERATION_UPDATE, "BIND": pb.OPERATION_BIND}


class CheckAsNewRequest(Request, frozen=True):
    """A request whose message sets ``check_as_new``. The service takes that step, so the engine has no such field."""


def request_of_case(given: Mapping[str, Any], inputs: Mapping[str, Any], kubernetes: str, question: str) -> Request:
    """Return the request about some inputs, with the operation and the other settings that a case has ``given``."""
    request_type = CheckAsNewRequest if given.get("checkAsNew") is True else Request
    return request_type(
        inputs=inputs,
        kubernetes=kubernetes,
        operation=given.get("operation", "CREATE"),
        subresource=given.get("subresource", ""),
        question=question,
        without_house_values=given.get("withoutHouseValues"),
    )


def request_message(request: Request) -> pb.EvaluateRequest:
    """Return the message for a request; objects are sent as JSON manifests.

    :raises RequestError: if an input does not fit into its field.
    """
    try:
        return _build_message(request)
    except (AttributeError, KeyError, json_format.ParseError, TypeError, ValueError) as error:
        raise not_a_request(error) from None


def not_a_request(cause: Exception) -> RequestError:
    """Return the error for the input of a case that cannot become a message."""
    return RequestError([FieldViolation("input", f"is not a request of the service: {cause}")])


def _build_message(request: Request) -> pb.EvaluateRequest:
    message = pb.EvaluateRequest(
        kubernetes=request.kubernetes,
        operation=_OPERATIONS[request.operation],
        subresource=request.subresource,
        question=request.question,
        without_house_values=request.without_house_values is True,
        repeats_mutation=request.without_house_values is False,
        limit_ranges=_objects(request, "limitRanges"),
        resource_quotas=_objects(request, "resourceQuotas"),
        time=request.inputs.get("time", ""),
        user=pb.User(**request.inputs["user"]) if "user" in request.inputs else None,
    )
    if request.operation == "UPDATE":  # in a case, the default is false
        message.check_as_new = isinstance(request, CheckAsNewRequest)
    for name, field in _OBJECT_FIELDS.items():
        if name in request.inputs:
            getattr(message, field).manifest = encode(request.inputs[name])

    # All remaining inputs describe the node.
    written = {*_OBJECT_FIELDS, *_OTHER_ADMISSION_INPUTS}
    state = {name: value for name, value in request.inputs.items() if name not in written}
    if state.get("metrics") is not None:
        state.pop("summary", None)  # the service derives the summary from the metrics
    if needs_default_settings(state, request.question, is_stored=True) and not state.get("fillIn"):
        state["kubeletConfig"] = {}  # in a case, only `fillIn` asks for the kubelet's defaults
    if state:
        message.node.CopyFrom(_build_state(state))
    if request.question:
        message.node.stored = True  # a case has the Pods as the rules about nodes get them
    elif request.inputs.keys().isdisjoint(("pod", "persistentVolumeClaim")):
        _drop_signs_of_pod(message)
    return message


def _drop_signs_of_pod(message: pb.EvaluateRequest) -> None:
    """Remove what has no effect without a Pod. A case may have it, but the service would miss the Pod."""
    unused: list[Any] = [field for field in POD_FIELDS if field != "node"]
    if message.HasField("node"):
        unused += ["limit_ranges", "resource_quotas"]
    for field in unused:
        message.ClearField(field)


def _objects(request: Request, name: str) -> list[pb.KubernetesObject]:
    return [pb.KubernetesObject(manifest=encode(value)) for value in request.inputs.get(name, ())]


def _is_on_node(pod: Any, inputs: Mapping[str, Any]) -> bool:
    """Whether a logged Pod is on the node, according to the ``presence`` that podlaw noted in it.

    The service ignores that note in a request, so the other Pods must be left out.
    """
    presence = at(pod, PRESENCE)
    if presence in ("new", "unbound"):  # such a Pod is there only if it is measured
        measured = (at(entry, ("podRef",)) for entry in items_at(inputs, "summary", "pods"))
        return any(_is_same_pod(reference, at(pod, ("metadata",))) for reference in measured)
    return presence not in ("duplicate", "elsewhere")


def _is_same_pod(reference: Any, metadata: Any) -> bool:
    key = "uid" if text_at(reference, "uid") and text_at(metadata, "uid") else "name"
    return text_at(reference, key) == text_at(metadata, key)


def _build_state(inputs: Mapping[str, Any]) -> pb.NodeState:
    """Return the state of a node; inputs without a field of their own go into ``memories``."""
    others = {name: value for name, value in inputs.items() if name != "diskInfo"}
    others["nodePods"] = [pod for pod in inputs.get("nodePods", ()) if _is_on_node(pod, inputs)]
    state = state_with(others)
    if "diskInfo" in inputs:
        state.disk_info.SetInParent()
        json_format.ParseDict(inputs["diskInfo"], state.disk_info)  # this rejects unknown keys
    return state
