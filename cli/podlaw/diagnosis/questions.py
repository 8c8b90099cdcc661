"""Asks the shipped rules in ``rules/diagnosis`` what the reports of a cluster mean."""

from collections.abc import Mapping
from functools import cache, lru_cache
from typing import Any, Final

from podlaw.cluster.errors import ClusterError
from podlaw.engine import Policy, Request
from podlaw.engine.syntax.rule_files import shipped_folder

INPUTS: Final = ("reportedState", "clusterReport", "waitingPod", "candidateNode", "unfinishedUpdate", "death")
"""The inputs that ``podlaw why`` supplies."""


@lru_cache(maxsize=1024)
def failure_topic(name: str, status: str, reason: str = "") -> str:
    """Return the topic of a condition or field of a status if it is a failure, else ""."""
    state = {"type": name, "status": status, "reason": reason}
    return str(_ask("failureState", reportedState=state).get("failureTopic", ""))


@lru_cache(maxsize=1024)
def meaning_of(reason: str, message: str) -> Mapping[str, str]:
    """Return the conclusions about the words of a status or event."""
    return _ask("reportMeaning", clusterReport={"reason": reason, "message": " ".join(message.split())})


def is_eligible(pod: Any, node: Any) -> bool:
    """Whether the node selector, the required node affinity and the tolerations of a Pod allow a node."""
    return bool(_ask("nodeEligibility", waitingPod=pod, candidateNode=node)["isEligibleNode"])


def update_advice(workload: Any, pod: Any, topic: str) -> str:
    """Return what lets an unfinished update get past a Pod that is not ready, "" if the rules know nothing."""
    update = {"workload": workload, "pod": pod, "topic": topic}
    return str(_ask("updateObstacle", unfinishedUpdate=update).get("updateAdvice", ""))


def pressure_advice(pod: Any, node: Any) -> str:
    """Return which pressure keeps a Pod away from a node, "" if none does or something else does too."""
    return str(_ask("nodeEligibility", waitingPod=pod, candidateNode=node).get("pressureAdvice", ""))


def death_of(evidence: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the cause of an eviction or a kill, and the advice; nothing if the evidence names no cause."""
    return _ask("death", death=evidence)


def _ask(question: str, **inputs: Any) -> Mapping[str, Any]:
    return _policy().evaluate(Request(inputs, question=question)).conclusions


@cache
def _policy() -> Policy:
    folder = shipped_folder()
    if folder is None:
        raise ClusterError("this installation lacks the shipped rules, which `why` needs")
    return Policy.load(folder / "diagnosis")
