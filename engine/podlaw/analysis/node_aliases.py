"""Gives the rules the Pod and the Node of a request under second names.

The engine validates every declared field of an input, and runs every rule whose inputs are present. A second name lets
a few rules read what the others must not depend on:

    alias                       is              for
    hostNode                    node            the admission of a resize, without the rules of the scheduler
    waitingPod, candidateNode   pod and node    the node selector and affinity, which admission does not validate
"""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any, Final

from podlaw.engine import Policy, Request
from podlaw.engine.inspection import inputs_needed
from podlaw.manifests.json_path import at

HOST_NODE: Final = "hostNode"
WAITING_POD: Final = "waitingPod"
SELECTION_ALIASES: Final = {"pod": WAITING_POD, "node": "candidateNode"}
ORIGINALS: Final = {HOST_NODE: "node"} | {alias: name for name, alias in SELECTION_ALIASES.items()}
"""The input that each alias stands for."""

POD_OPERATION: Final = "podOperation"
"""The input with the operation of the request, because a report asks about a node as for a creation."""

_SELECTING_FIELDS: Final = ("nodeSelector", "affinity", "runtimeClassName")


def with_host_node(policy: Policy, admission: Request, node: Any) -> Request:
    """Return the request for the admission of an update with its Node, if the rules read one."""
    if node is None or admission.operation != "UPDATE" or HOST_NODE not in inputs_needed(policy, admission):
        return admission
    return replace(admission, inputs={**admission.inputs, HOST_NODE: node})


def selection_inputs(inputs: Mapping[str, Any], operation: str) -> dict[str, Any]:
    """Return the inputs for comparing the Pod with the labels of the Node; none if nothing selects by labels."""
    spec = at(inputs, ("pod", "spec"))
    if "node" not in inputs or not any(at(spec, (field,)) for field in _SELECTING_FIELDS):
        return {}
    return {alias: inputs[name] for name, alias in SELECTION_ALIASES.items()} | {POD_OPERATION: operation}


def with_aliases(policy: Policy, request: Request) -> Request:
    """Return a request that goes to the rules as it is, with the aliases that they read."""
    request = with_host_node(policy, request, request.inputs.get("node"))
    selection = selection_inputs(request.inputs, request.operation)
    if not selection or not selection.keys() <= inputs_needed(policy, request):
        return request
    return replace(request, inputs={**request.inputs, **selection})
