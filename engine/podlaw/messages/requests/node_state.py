"""Converts the state of a node in a request to JSON values, by the names of the policy's inputs."""

from collections.abc import Collection, Container
from functools import partial
from typing import Any, Final

from podlaw.engine.errors import FieldViolation
from podlaw.engine.runtime.kept import CachedObject
from podlaw.manifests.decoding.decoder import REQUEST, ManifestError
from podlaw.manifests.decoding.plain_json import decode
from podlaw.manifests.documents import FILE
from podlaw.manifests.files.kubelet_files import CONFIGURATION, SUMMARY, configuration, why_not
from podlaw.manifests.files.metrics import metrics_inputs
from podlaw.manifests.json_path import text_at
from podlaw.manifests.problems.reasons import INVALID, TOO_LONG, TOO_MANY
from podlaw.messages.requests.node_objects import NodeObjects
from podlaw.messages.requests.objects import read
from podlaw.v1 import policy_pb2 as pb

MAX_PODS: Final = 10_000
MAX_RESOURCES: Final = 100
MAX_TEXT: Final = 253

# The cache key of an object is a prefix and the bytes that were sent. A valid Pod must not be found as a Node.
_NODE_PREFIX: Final = b"N"
_POD_PREFIX: Final = b"P"
_CONFIGURATION_PREFIX: Final = b"C"


def node_inputs(
    state: pb.NodeState, remembered: Collection[str], errors: list[FieldViolation], kept: NodeObjects, pod: Any
) -> dict[str, Any]:
    """Return the inputs in the state, and add errors with the paths of their fields.

    ``remembered`` has the valid keys of ``state.memories``: what the kubelet's eviction manager carries over from one
    cycle to the next. ``kept`` is the cache of decoded objects, and ``pod`` is the Pod of the request.
    """
    inputs = _read_objects(state, errors, kept)
    if state.metrics:
        inputs |= _read_metrics(state, inputs, pod, errors)
    inputs |= _read_options(state)
    inputs |= _read_assumed_usage(state, errors)
    inputs |= _read_memories(state, remembered, errors)
    return inputs


def needs_default_settings(inputs: Container[str], question: str, *, is_stored: bool) -> bool:
    """Whether a request is about thresholds or a cycle of the eviction manager. A stored configuration is complete."""
    return not (is_stored and "kubeletConfig" in inputs) and ("at" in inputs or question == "thresholds")


def _read_options(state: pb.NodeState) -> dict[str, Any]:
    """Return the inputs that need no decoding."""
    inputs: dict[str, Any] = {}
    if state.HasField("disk_info"):
        inputs["diskInfo"] = {
            "hasDedicatedImageFs": state.disk_info.has_dedicated_image_fs,
            "hasDedicatedContainerFs": state.disk_info.has_dedicated_container_fs,
        }
    if state.signal:
        inputs["signal"] = state.signal
    if state.at:
        inputs["at"] = state.at
    if state.fill_in:
        inputs["fillIn"] = True
    if state.unbound_pods and state.pods:
        inputs["unboundPods"] = state.unbound_pods
    return inputs


def _read_objects(state: pb.NodeState, errors: list[FieldViolation], cache: NodeObjects) -> dict[str, Any]:
    """Return the Node, its Pods, and the documents of its kubelet."""
    inputs: dict[str, Any] = {}
    if state.HasField("node"):
        key = _NODE_PREFIX + state.node.SerializeToString()
        read_node = partial(read, state.node, "node.node", "Node", errors)
        inputs["node"] = cache.get_shared(key, read_node, errors)

    if len(state.pods) > MAX_PODS:
        errors.append(FieldViolation("node.pods", f"has {len(state.pods)} Pods; the maximum is {MAX_PODS}", TOO_MANY))
    else:
        inputs["nodePods"] = _read_pods(state, errors, cache)

    # A summary is too short-lived for the cache. Only the questions of this call share what they derive from it.
    for name, text in (("summary", state.summary), ("summaryAfterReclaim", state.summary_after_reclaim)):
        if text:
            inputs[name] = CachedObject(_read_document(text, f"node.{name}", errors, SUMMARY))

    if text := state.kubelet_config:
        key = _CONFIGURATION_PREFIX + text.encode()
        inputs["kubeletConfig"] = cache.get_shared(key, partial(_read_configuration, text, errors), errors)
    return inputs


def _read_pods(state: pb.NodeState, errors: list[FieldViolation], cache: NodeObjects) -> list[Any]:
    """Return the Pods on the node, decoding only those that are not cached."""
    pods = state.pods[:]  # a slice is faster to loop over

    def read_pod_at(index: int) -> Any:
        return _read_pod(pods[index], f"node.pods[{index}]", errors)

    keys = [_POD_PREFIX + pod.SerializeToString() for pod in pods]
    return cache.get(keys, read_pod_at, errors)


def _read_pod(sent: pb.KubernetesObject, path: str, errors: list[FieldViolation]) -> Any:
    errors_before = len(errors)
    pod = read(sent, path, "Pod", errors)
    # Without this check, any other document would count as a Pod that needs no room.
    if len(errors) == errors_before and pod.keys().isdisjoint(("kind", "metadata", "spec", "status")):
        errors.append(FieldViolation(path, "is not a Pod: it has no kind, metadata or spec", INVALID))
    return pod


def _read_configuration(text: str, errors: list[FieldViolation]) -> Any:
    return configuration(_read_document(text, "node.kubeletConfig", errors, CONFIGURATION))


def _read_metrics(
    state: pb.NodeState, inputs: dict[str, Any], pod: Any, errors: list[FieldViolation]
) -> dict[str, Any]:
    """Convert documents of the metrics API to inputs. ``inputs`` must already have the Node and its Pods."""
    if state.summary:
        errors.append(FieldViolation("node.metrics", "takes the place of node.summary: send only one", INVALID))
    elif len(state.metrics) > MAX_PODS:
        text = f"has {len(state.metrics)} texts; the maximum is {MAX_PODS}"
        errors.append(FieldViolation("node.metrics", text, TOO_MANY))
        return {}

    errors_before = len(errors)
    documents = {}
    for index, text in enumerate(state.metrics):
        path = f"node.metrics[{index}]"
        documents[path] = _read_document(text, path, errors)
    if len(errors) > errors_before:
        return {}

    node = inputs.get("node")
    pods = inputs.get("nodePods", ())
    # Metrics name no node, so they count for the Pod of the request only if it is bound to this one.
    bound_to = text_at(pod, "spec", "nodeName")
    if bound_to and bound_to == text_at(node, "metadata", "name"):
        pods = [pod, *pods]
    return metrics_inputs(documents, node, pods, errors)


def _read_assumed_usage(state: pb.NodeState, errors: list[FieldViolation]) -> dict[str, Any]:
    """Return the inputs for the usage that the caller assumes for the Pod of the request."""
    if not state.assumed_usage:
        return {}
    if len(state.assumed_usage) > MAX_RESOURCES:
        text = f"has {len(state.assumed_usage)} resources; the limit is {MAX_RESOURCES}"
        errors.append(FieldViolation("node.assumedUsage", text, TOO_MANY))
    elif any(len(text) > MAX_TEXT for entry in state.assumed_usage.items() for text in entry):
        errors.append(FieldViolation("node.assumedUsage", f"has a text of more than {MAX_TEXT} characters", TOO_LONG))

    inputs: dict[str, Any] = {"assumedUsage": dict(sorted(state.assumed_usage.items()))}
    if not (state.summary or state.metrics or state.pods):
        # The Pod is alone on the node, so its assumed usage is all the statistics that it needs.
        inputs["summary"] = {}
    return inputs


def _read_document(data: str, path: str, errors: list[FieldViolation], kind: str = "") -> Any:
    """Decode a document, and check that it is of the expected ``kind``, if there is one."""
    limits = FILE if kind == SUMMARY else REQUEST  # a summary grows with its node
    try:
        document = decode(data.encode(), limits.size)
    except ManifestError as error:
        errors.append(FieldViolation(path, str(error), error.reason))
        return {}

    problem = why_not(document, kind) if kind else ""
    if problem:
        errors.append(FieldViolation(path, problem, INVALID))
    return document


def _read_memories(state: pb.NodeState, remembered: Collection[str], errors: list[FieldViolation]) -> dict[str, Any]:
    """Return the state of the previous sync cycle; each value is the JSON of a conclusion."""
    memories: dict[str, Any] = {}
    for name in sorted(state.memories):
        path = f"node.memories[{name[:60]}]"
        if name in remembered:
            # The decoder reads only objects, but a conclusion can be any JSON value.
            wrapped = f'{{"held":{state.memories[name]}}}'
            memories[name] = _read_document(wrapped, path, errors).get("held")
        else:
            text = f"is unknown; expected one of {', '.join(sorted(remembered))}"
            errors.append(FieldViolation(path, text, INVALID))
    return memories
