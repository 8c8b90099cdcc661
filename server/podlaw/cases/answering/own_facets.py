"""The facets that record what a caller of podlaw acts on, beyond what Kubernetes' own code answers."""

from collections.abc import Iterable, Mapping
from typing import Any, Final

from podlaw.engine.verdict import Outcome
from podlaw.manifests.json_path import Steps, at, leaves, path_text
from podlaw.messages.requests.facets import NODE_REPORT
from podlaw.messages.responses.outcome import ADMISSIONS
from podlaw.v1 import policy_pb2 as pb

OUTCOME: Final = "outcome"
DEFAULTS: Final = "defaults"
POD_EVICTION: Final = "podEviction"
NODE_EVICTIONS: Final = "nodeEvictions"

OWN_FACETS: Final = frozenset({OUTCOME, DEFAULTS, POD_EVICTION, NODE_EVICTIONS, NODE_REPORT})
"""Another program is asked for these only if the user names them."""

_COMPANIONS: Final = {
    "admission": (OUTCOME, DEFAULTS),
    "admission.allowed": (OUTCOME,),
    "admission.resources": (DEFAULTS,),
    "onNode": (OUTCOME, POD_EVICTION),
    "onNode.admitted": (OUTCOME,),
    "evictionOrder": (NODE_EVICTIONS, NODE_REPORT),
}

_OUTCOMES: Final = {admission: outcome for outcome, admission in ADMISSIONS.items()}
_DECISIONS: Final = {pb.DECISION_YES: "yes", pb.DECISION_NO: "no"}

_ANNOTATION: Final = ("metadata", "annotations", "kubernetes.io/limit-ranger")
"""It only repeats which defaults were set."""


def companions_of(paths: Iterable[str]) -> list[str]:
    """Return the facets that complete others. For example, ``outcome`` tells whether an object was checked."""
    return list(dict.fromkeys(facet for path in paths for facet in _COMPANIONS.get(path, ())))


def outcome(response: pb.EvaluateResponse) -> str:
    """Return the outcome of admission. A response without one has not checked its object."""
    return _OUTCOMES.get(response.outcome, Outcome.NOT_CHECKED).value


def defaults(original: Any, patch: Iterable[Mapping[str, Any]]) -> dict[str, Any]:
    """Return the values that a JSON Patch changes in an object, by path; None for one that it removes."""
    changes = {}
    for operation in patch:
        for path, value in leaves(operation.get("value"), _steps_of_pointer(operation["path"], original)):
            if path != _ANNOTATION and value != at(original, path):
                changes[path_text(path)] = value
    return changes


def _steps_of_pointer(pointer: str, original: Any) -> Steps:
    steps: Steps = ()
    for token in pointer.split("/")[1:]:
        is_index = token.isdecimal() and isinstance(at(original, steps), list)
        steps = (*steps, int(token) if is_index else token.replace("~1", "/").replace("~0", "~"))
    return steps


def pod_eviction(response: pb.EvaluateResponse) -> dict[str, Any] | None:
    """Return whether the Pod is evicted in any cycle of the kubelet, and which others are evicted because of it."""
    if not response.verdict.HasField("on_node"):
        return None
    eviction = response.verdict.on_node.eviction
    victims = {victim.pod: _word(victim.evicted) for victim in eviction.victims}
    return {"evictedInTheEnd": _word(eviction.evicted), "victims": victims}


def node_evictions(response: pb.EvaluateResponse) -> dict[str, str]:
    """Return for each Pod on the node whether it is evicted."""
    return {qualified_name(pod): _word(pod.eviction.evicted) for pod in response.node_report.pods}


def qualified_name(pod: pb.PodOnNode) -> str:
    """Return ``NAMESPACE/NAME``."""
    return f"{pod.object.namespace or 'default'}/{pod.object.name}"


def _word(decision: pb.Decision) -> str:
    return _DECISIONS.get(decision, "unknown")
