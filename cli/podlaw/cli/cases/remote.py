"""Evaluates recorded cases on a server."""

from collections.abc import Mapping
from typing import Any, Final

from google.protobuf import json_format
from google.rpc import code_pb2

from podlaw.answers.answer import RefusedQuestion
from podlaw.cli.remote_client import RemoteClient
from podlaw.conformance.facets import Ask
from podlaw.conformance.messages import Message, read_verdict
from podlaw.engine import Request, UnsupportedRequest
from podlaw.manifests.decoder import encode
from podlaw.v1 import policy_pb2 as pb

_FIELDS: Final = {
    "pod": "pod",
    "persistentVolumeClaim": "persistent_volume_claim",
    "oldPod": "old_object",
    "oldPersistentVolumeClaim": "old_object",
    "namespace": "namespace",
    "owner": "owner",
    "priorityClass": "priority_class",
    "runtimeClass": "runtime_class",
}
_DOCUMENTS: Final = {
    "summary": "summary",
    "kubeletConfig": "kubelet_config",
    "summaryAfterReclaim": "summary_after_reclaim",
}
_OTHERS: Final = frozenset({"limitRanges", "resourceQuotas", "time", "user"})
_OPERATIONS: Final = {"CREATE": pb.OPERATION_CREATE, "UPDATE": pb.OPERATION_UPDATE}
_NEVER: Final = frozenset({code_pb2.UNAVAILABLE, code_pb2.CANCELLED})


class UnreachableError(Exception):
    """A server that does not answer."""


def by_server(door: RemoteClient) -> Ask:
    """Return a function that evaluates requests on a server; objects are sent as JSON manifests.

    The function raises :class:`UnreachableError` if the server does not answer, :class:`UnsupportedRequest` if
    it does not support the request, and :class:`~podlaw.answers.pipeline.RefusedQuestion` for every other error status.
    """

    def ask(request: Request) -> Message:
        try:
            return read_verdict(door.ask(_message(request)).verdict)
        except RefusedQuestion as refused:
            if refused.status.code in _NEVER:
                raise UnreachableError(refused.status.message) from None
            if refused.status.code == code_pb2.UNIMPLEMENTED:
                raise UnsupportedRequest(refused.status.message) from None
            raise

    return ask


def _message(request: Request) -> pb.EvaluateRequest:
    message = pb.EvaluateRequest(
        kubernetes=request.kubernetes,
        operation=_OPERATIONS[request.operation],
        subresource=request.subresource,
        question=request.question,
        limit_ranges=_objects(request, "limitRanges"),
        resource_quotas=_objects(request, "resourceQuotas"),
        time=request.inputs.get("time", ""),
        user=pb.User(**request.inputs["user"]) if "user" in request.inputs else None,
    )
    for name, field in _FIELDS.items():
        if name in request.inputs:
            getattr(message, field).manifest = encode(request.inputs[name])
    state = {name: value for name, value in request.inputs.items() if name not in (*_FIELDS, *_OTHERS)}
    if state:
        _write_state(message.node, state)
    if request.question:
        message.node.stored = True  # a case has the Pods as the rules about nodes get them
    return message


def _objects(request: Request, name: str) -> list[pb.KubernetesObject]:
    return [pb.KubernetesObject(manifest=encode(value)) for value in request.inputs.get(name, ())]


def _write_state(state: pb.NodeState, inputs: Mapping[str, Any]) -> None:
    """Write the state of a node into a message; inputs without a field of their own go into ``memories``."""
    state.SetInParent()
    for name, value in inputs.items():
        match name:
            case "node":
                state.node.manifest = encode(value)
            case "nodePods":
                state.pods.extend(pb.KubernetesObject(manifest=encode(pod)) for pod in value)
            case "diskInfo":
                state.disk_info.SetInParent()
                json_format.ParseDict(value, state.disk_info)
            case "signal" | "at":
                setattr(state, name, value)
            case "fillIn":
                state.fill_in = value
            case "summary" | "kubeletConfig" | "summaryAfterReclaim":
                setattr(state, _DOCUMENTS[name], encode(value).decode())
            case _:
                state.memories[name] = encode(value).decode()
