"""Gives the rules the Pod and the Node of a request under second names.

The engine validates every declared field of an input, and runs every rule whose inputs are present. A second name lets
a few rules read what the others must not depend on:

    alias                       is              for
    hostNode                    node            the admission of a resize, without the rules of the scheduler
    waitingPod, candidateNode   pod and node    the node selector and affinity, which admission does not validate
    newcomer, neighbours        pod, nodePods   host ports and anti-affinity, which few Pods have
"""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any, Final

from podlaw.engine import Policy, Request
from podlaw.engine.inspection import inputs_needed
from podlaw.manifests.json_path import at, items_at
from podlaw.manifests.units.subjects import containers

HOST_NODE: Final = "hostNode"
_FOR_SELECTION: Final = {"waitingPod": "pod", "candidateNode": "node"}
ORIGINALS: Final = {HOST_NODE: "node", "newcomer": "pod", "neighbours": "nodePods"} | _FOR_SELECTION
"""The input that each alias stands for."""

POD_OPERATION: Final = "podOperation"
"""The input with the operation of the request, because a report asks about a node as for a creation."""

_SELECTING_FIELDS: Final = ("nodeSelector", "affinity", "runtimeClassName")
_ANTI_AFFINITY: Final = ("spec", "affinity", "podAntiAffinity", "requiredDuringSchedulingIgnoredDuringExecution")


def with_host_node(policy: Policy, admission: Request, node: Any) -> Request:
    """Return the request for the admission of an update with its Node, if the rules read one."""
    if node is None or admission.operation != "UPDATE" or HOST_NODE not in inputs_needed(policy, admission):
        return admission
    return replace(admission, inputs={**admission.inputs, HOST_NODE: node})


def selection_inputs(inputs: Mapping[str, Any], operation: str) -> dict[str, Any]:
    """Return the inputs for comparing the Pod with the Node's labels and with its Pods; none if nothing asks for it."""
    pod = inputs.get("pod")
    if "node" not in inputs or pod is None:
        return {}
    aliases = {}
    if any(at(pod, ("spec", field)) for field in _SELECTING_FIELDS):
        aliases = {alias: inputs[name] for alias, name in _FOR_SELECTION.items()}

    neighbours = items_at(inputs, "nodePods")
    if not has_host_port(pod) and not has_anti_affinity(pod):
        neighbours = [other if has_anti_affinity(other) else {} for other in neighbours]
    if any(neighbours):
        aliases |= {"newcomer": pod, "neighbours": neighbours}
    return aliases | {POD_OPERATION: operation} if aliases else {}


def has_anti_affinity(pod: Any) -> bool:
    """Whether a Pod has a required anti-affinity."""
    return bool(at(pod, _ANTI_AFFINITY))


def has_host_port(pod: Any) -> bool:
    """Whether a container of a Pod lists a port on its node."""
    ports = [port for container in containers(pod).values() for port in items_at(container, "ports")]
    if at(pod, ("spec", "hostNetwork")) is True:
        return bool(ports)
    return any(at(port, ("hostPort",)) for port in ports)


def with_aliases(policy: Policy, request: Request) -> Request:
    """Return a request that goes to the rules as it is, with the aliases that they read."""
    request = with_host_node(policy, request, request.inputs.get("node"))
    selection = selection_inputs(request.inputs, request.operation)
    if not selection or not selection.keys() <= inputs_needed(policy, request):
        return request
    return replace(request, inputs={**request.inputs, **selection})
