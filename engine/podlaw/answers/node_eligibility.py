"""Asks the shipped rules which Nodes a Pod may use, going by their labels and taints."""

from typing import Any, Final

from podlaw.engine import Request, RequestError
from podlaw.engine.policy import shipped_policy
from podlaw.manifests.json_path import at, changed, text_at

_PLATFORM_LABELS: Final = ("kubernetes.io/os", "kubernetes.io/arch")


def selects(pod: Any, node: Any) -> bool:
    """Whether the selector and the required node affinity of a Pod match a Node. A malformed one rules out none."""
    # Every kubelet sets these labels. A Node that lacks one was written by hand, and could have any value.
    for label in _PLATFORM_LABELS:
        wanted = text_at(pod, "spec", "nodeSelector", label)
        if wanted and _lacks_label(node, label):
            node = changed(node, ("metadata", "labels", label), wanted)

    return _ask("isSelectedNode", pod, node, if_unknown=True)


def may_use(pod: Any, node: Any) -> bool:
    """Whether a Pod is known to select a Node, and to tolerate its taints and its cordon."""
    return _ask("isEligibleNode", pod, node, if_unknown=False)


def runs_on(template: Any, node: Any) -> bool:
    """Whether the template of a DaemonSet is known to select a Node, and to tolerate its taints."""
    return _ask("isDaemonNode", template, node, if_unknown=False)


def _lacks_label(node: Any, label: str) -> bool:
    labels = at(node, ("metadata", "labels"))
    return isinstance(labels, dict) and label not in labels


def _ask(conclusion: str, pod: Any, node: Any, *, if_unknown: bool) -> bool:
    policy = shipped_policy()
    if policy is None:
        return if_unknown

    request = Request({"waitingPod": pod, "candidateNode": node}, question="nodeEligibility")
    try:
        return bool(policy.parts["diagnosis"].evaluate(request).conclusions[conclusion])
    except RequestError:  # a malformed selector or taint
        return if_unknown
