"""Turns the arguments of the library into the state of a node."""

from collections.abc import Iterable

from podlaw.api.inputs import Manifest, object_in, objects_in
from podlaw.manifests.decoder import encode
from podlaw.manifests.subjects import POD
from podlaw.v1 import policy_pb2 as pb


def node_state(
    node: Manifest | None = None,
    pods: Manifest | Iterable[Manifest] | None = (),
    summary: Manifest | None = None,
    kubelet_config: Manifest | None = None,
) -> pb.NodeState:
    """Return the state of a node: the Node, its Pods, and the kubelet's ``/stats/summary`` and configuration.

    :raises RequestError: if an argument cannot be read.
    """
    listed = () if pods is None else objects_in(pods, "pods", POD)
    state = pb.NodeState(pods=[pb.KubernetesObject(manifest=encode(pod)) for pod in listed])
    if node is not None:
        state.node.manifest = encode(object_in(node, "node", "Node"))
    if summary is not None:
        state.summary = encode(object_in(summary, "summary", "Summary")).decode()
    if kubelet_config is not None:
        state.kubelet_config = encode(object_in(kubelet_config, "kubelet_config", "KubeletConfiguration")).decode()
    return state
