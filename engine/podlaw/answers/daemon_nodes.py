"""Asks the shipped rules on which Nodes a DaemonSet creates a Pod."""

from typing import Any

from podlaw.engine import Request, RequestError
from podlaw.engine.policy import shipped_policy


def runs_on(template: Any, node: Any) -> bool:
    """Whether the template of a DaemonSet is known to select a Node, and to tolerate its taints."""
    policy = shipped_policy()
    request = Request({"waitingPod": template, "candidateNode": node}, question="nodeEligibility")
    try:
        return policy is not None and bool(policy.parts["diagnosis"].evaluate(request).conclusions["isDaemonNode"])
    except RequestError:  # a malformed selector or taint
        return False
