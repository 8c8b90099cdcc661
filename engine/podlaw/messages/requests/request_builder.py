"""Builds the messages of a request from inputs of the rules. This is the reverse of ``request.py``."""

from collections.abc import Mapping
from datetime import UTC, datetime
from typing import Any, Final

from podlaw.manifests.decoding.decoder import encode
from podlaw.manifests.decoding.plain_json import encode_like_python
from podlaw.manifests.problems.variable_marks import SIGN_OF_VARIABLE, mark_variables
from podlaw.manifests.units.state import OBJECT_INPUTS, written_names_in_inputs
from podlaw.manifests.units.subjects import Subject
from podlaw.v1 import policy_pb2 as pb

_FIELDS: Final = {field.json_name: field.name for field in pb.EvaluateRequest.DESCRIPTOR.fields}
_STATE_FIELDS: Final = {field.json_name: field.name for field in pb.NodeState.DESCRIPTOR.fields}
_PLAIN_INPUTS: Final = ("at", "signal", "fillIn", "unboundPods")
_JSON_INPUTS: Final = ("summary", "kubeletConfig", "summaryAfterReclaim")
_KIND_BY_INPUT: Final = {name: kind for kind, name in OBJECT_INPUTS.items()}


def now() -> str:
    """Return the current time, as requests contain it."""
    return datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")


def user_input(user: pb.User | None) -> dict[str, Any] | None:
    """Return a user as the rules read it; None for an empty one, which says nothing about who asks."""
    if user is None or not (user.username or user.groups):
        return None
    return {"username": user.username, "groups": user.groups[:]}


def request_with(inputs: Mapping[str, Any], options: pb.EvaluateRequest) -> pb.EvaluateRequest:
    """Return a copy of the request ``options``, filled with the objects that ``ClusterState.inputs_for`` returns."""
    request = pb.EvaluateRequest()
    request.CopyFrom(options)
    request.time = request.time or now()
    for name, value in inputs.items():
        target = getattr(request, _FIELDS.get(name, name))
        if name == "user":
            target.CopyFrom(pb.User(**value))
        elif isinstance(value, list):
            target.extend(pb.KubernetesObject(manifest=encode_like_python(item)) for item in value)
        elif name in _KIND_BY_INPUT:
            target.manifest = encode_like_python({"kind": _KIND_BY_INPUT[name], **value})
        else:
            target.manifest = encode_like_python(value)

    # For a Pod or claim, there are other orders to try only if it has several LimitRanges.
    if _KIND_BY_INPUT.keys() & inputs.keys():
        request.orders = options.orders and len(request.limit_ranges) > 1
    return request


def request_for(subject: Subject, inputs: Mapping[str, Any], options: pb.EvaluateRequest) -> pb.EvaluateRequest:
    """Like :func:`request_with`, for the inputs of a subject. If they have variables, the request says so."""
    request = request_with(inputs, options)
    if not subject.may_have_variables:
        return request
    written_names = written_names_in_inputs(subject.kind, subject.written_names)
    needs_search = written_names or SIGN_OF_VARIABLE in request.SerializeToString()
    if needs_search and mark_variables(inputs, written_names):
        request.manifest_variables.CopyFrom(pb.ManifestVariables(written_names=written_names))
    return request


def state_with(inputs: Mapping[str, Any]) -> pb.NodeState:
    """Return the state of a node from JSON values, by the names of the rules' inputs."""
    state = pb.NodeState()
    for name, value in inputs.items():
        if name == "node":
            state.node.manifest = encode(value)
        elif name == "nodePods":
            state.pods.extend(pb.KubernetesObject(manifest=encode(pod)) for pod in value)
        elif name == "metrics":
            state.metrics.append(encode({"kind": "List", "items": value}).decode())
        elif name == "diskInfo":
            state.disk_info.has_dedicated_image_fs = value.get("hasDedicatedImageFs", False)
            state.disk_info.has_dedicated_container_fs = value.get("hasDedicatedContainerFs", False)
        elif name == "assumedUsage":
            state.assumed_usage.update(value)
        elif name in _PLAIN_INPUTS:
            setattr(state, _STATE_FIELDS[name], value)
        elif name in _JSON_INPUTS:
            setattr(state, _STATE_FIELDS[name], encode(value).decode())
        else:
            state.memories[name] = encode(value).decode()
    return state
