"""Chooses the version of the control plane if a request has only that of a kubelet.

The control plane is at least as new as its kubelets. podlaw assumes the same version, but none before
``_OLDEST_ASSUMED``, and warns if that makes a difference to the outcome.
"""

from collections.abc import Callable, Iterator
from dataclasses import replace
from typing import Final

from podlaw.engine import Policy, Request
from podlaw.engine.values.minors import number
from podlaw.engine.verdict import Verdict
from podlaw.messages.outcome import outcome_of
from podlaw.v1 import policy_pb2 as pb

OLDER_KUBELET: Final = "kubernetes/older-kubelet"

_OLDEST_ASSUMED: Final = "1.34"
"""Earlier API servers drop fields of a Pod, so their rules apply only if somebody names the version."""
_OBJECTS: Final = ("pod", "persistentVolumeClaim", "limitRanges", "resourceQuotas")
_VERBS: Final = {pb.ADMISSION_ADMITTED: "admits", pb.ADMISSION_REJECTED: "rejects"}


def control_plane_version(kubelet: str) -> str:
    """Return the minor version to assume for the control plane; "" if that of the kubelet is ""."""
    return kubelet and max(kubelet, _OLDEST_ASSUMED, key=number)


def on_control_plane(request: Request, policy: Policy) -> Request:
    """Replace the kubelet's version in a request by that of the control plane, unless only the kubelet is asked."""
    version = control_plane_version(request.kubernetes)
    if version == request.kubernetes or version not in policy.minors or request.operation not in policy.operations:
        return request
    if request.question:
        asks_control_plane = any(question.name == request.question for question in policy.outline.policy.questions)
    else:
        asks_control_plane = not request.inputs.keys().isdisjoint(_OBJECTS)
    return replace(request, kubernetes=version) if asks_control_plane else request


def version_warnings(
    policy: Policy, request: Request, verdict: Verdict, kubelet: str, is_cancelled: Callable[[], bool] | None
) -> Iterator[pb.Finding]:
    """Yield a warning if an API server of the kubelet's version gives another outcome."""
    older_outcome = outcome_of(policy.evaluate(replace(request, kubernetes=kubelet), is_cancelled)).outcome
    if older_outcome != outcome_of(verdict).outcome:
        text = (
            f"this outcome is for Kubernetes {request.kubernetes}; the kubelet is older, "
            f"and an API server of {kubelet} {_VERBS.get(older_outcome, 'may reject')} the object: "
            "set `kubernetes` or --kubernetes to the version of your API server"
        )
        yield pb.Finding(
            name=OLDER_KUBELET, severity=pb.SEVERITY_WARNING, field="kubernetes", summary=text, message=text
        )
