"""Turns the arguments of the library into the state of a node."""

from collections.abc import Iterable, Mapping

from podlaw.api.inputs import Manifest, invalid, object_in, objects_in
from podlaw.manifests.decoding.decoder import encode
from podlaw.manifests.units.subjects import POD
from podlaw.v1 import policy_pb2 as pb


def node_state(  # noqa: PLR0913 - one for each part of the state
    node: Manifest | None = None,
    pods: Manifest | Iterable[Manifest] | None = (),
    summary: Manifest | None = None,
    kubelet_config: Manifest | None = None,
    *,
    assumed_usage: Mapping[str, str | int] | None = None,
    signal: str = "",
) -> pb.NodeState:
    """Return the state of a node: the Node, its Pods, and the kubelet's ``/stats/summary`` and configuration.

    ``assumed_usage`` says what the evaluated Pod will use, such as ``{"memory": "450Mi"}``. With a ``signal`` such as
    ``memory.available``, the Pod is ranked only for that one.

    :raises RequestError: if an argument cannot be read.
    """
    listed = () if pods is None else objects_in(pods, "pods", POD)
    state = pb.NodeState(pods=[pb.KubernetesObject(manifest=encode(pod)) for pod in listed], signal=signal)
    if assumed_usage is not None:
        if not isinstance(assumed_usage, Mapping):
            raise invalid("assumed_usage", 'must be a mapping, such as {"memory": "450Mi"}')
        state.assumed_usage.update({str(name): str(amount) for name, amount in assumed_usage.items()})
    if node is not None:
        state.node.manifest = encode(object_in(node, "node", "Node"))
    if summary is not None:
        state.summary = encode(object_in(summary, "summary", "Summary")).decode()
    if kubelet_config is not None:
        state.kubelet_config = encode(object_in(kubelet_config, "kubelet_config", "KubeletConfiguration")).decode()
    return state
