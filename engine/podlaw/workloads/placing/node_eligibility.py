"""Asks the shipped rules which Nodes a Pod may use, going by their labels and taints."""

from collections.abc import Iterable
from typing import Any

from podlaw.manifests.json_path import at, changed
from podlaw.workloads.shipped_questions import ask_shipped_rules


def selection_of(pod: Any) -> dict[str, Any] | None:
    """Return a Pod that has only the node selector and node affinity of ``pod``; None if it has neither."""
    selector = at(pod, ("spec", "nodeSelector"))
    affinity = at(pod, ("spec", "affinity", "nodeAffinity"))
    if not (selector or affinity):
        return None
    return {"spec": {"nodeSelector": selector, "affinity": {"nodeAffinity": affinity}}}


def selects(pod: Any, node: Any) -> bool:
    """Whether the selector and the required node affinity of a Pod match a Node. A malformed one rules out none."""
    return _ask("isSelectedNode", pod, node, if_unknown=True)


def may_use(pod: Any, node: Any) -> bool:
    """Whether a Pod is known to select a Node, and to tolerate its taints and its cordon."""
    return _ask("isEligibleNode", pod, node)


def runs_on(template: Any, node: Any) -> bool:
    """Whether the template of a DaemonSet is known to select a Node, and to tolerate its taints."""
    return _ask("isDaemonNode", template, node)


def count_daemon_nodes(template: Any, nodes: Iterable[Any]) -> int:
    """Return on how many Nodes a DaemonSet may run once they are healthy. Malformed input rules out none."""
    return sum(_ask("mayBeDaemonNode", template, node, if_unknown=True) for node in nodes)


def is_kept_off_by_taint(template: Any, node: Any) -> bool:
    """Whether the template of a DaemonSet is known not to tolerate the taints of a Node, whatever it selects."""
    for setting in ("nodeSelector", "affinity"):
        template = changed(template, ("spec", setting), None)
    return not _ask("isDaemonNode", template, node, if_unknown=True)


def _ask(conclusion: str, pod: Any, node: Any, *, if_unknown: bool = False) -> bool:
    conclusions = ask_shipped_rules("nodeEligibility", {"waitingPod": pod, "candidateNode": node})
    return bool(conclusions.get(conclusion, if_unknown))
