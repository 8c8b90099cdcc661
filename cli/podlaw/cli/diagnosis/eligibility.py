"""Which nodes a Pod may use at all, so that room on other nodes is not offered to it."""

from collections.abc import Mapping
from typing import Any, Final

from podlaw.cli.diagnosis.inventory import items_at, name_of
from podlaw.manifests.json_path import at

_CORDON: Final = {"key": "node.kubernetes.io/unschedulable", "effect": "NoSchedule"}
_REQUIRED: Final = ("spec", "affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution")


def is_eligible(pod: Any, node: Any) -> bool:
    """Whether the node selector, the required node affinity and the tolerations of a Pod allow a node."""
    labels = at(node, ("metadata", "labels")) or {}
    taints = items_at(node, "spec", "taints") + ([_CORDON] if at(node, ("spec", "unschedulable")) else [])
    terms = items_at(pod, *_REQUIRED, "nodeSelectorTerms")
    return (
        (at(pod, ("spec", "nodeSelector")) or {}).items() <= labels.items()
        and (not terms or any(_matches(term, labels, name_of(node)) for term in terms))
        and all(taint["effect"] == "PreferNoSchedule" or _tolerates(pod, taint) for taint in taints)
    )


def _tolerates(pod: Any, taint: Any) -> bool:
    return any(
        all(toleration.get(key) in (None, "", taint[key]) for key in ("key", "effect"))
        and (toleration.get("operator") == "Exists" or toleration.get("value", "") == taint.get("value", ""))
        for toleration in items_at(pod, "spec", "tolerations")
    )


def _matches(term: Any, labels: Mapping[str, str], name: str) -> bool:
    results = [_holds(requirement, labels) for requirement in items_at(term, "matchExpressions")]
    results += [_holds(requirement, {"metadata.name": name}) for requirement in items_at(term, "matchFields")]
    return bool(results) and all(results)


def _holds(requirement: Any, labels: Mapping[str, str]) -> bool:
    label, values, operator = labels.get(requirement["key"]), items_at(requirement, "values"), requirement["operator"]
    if operator in ("In", "NotIn"):
        return bool((label in values) == (operator == "In"))
    if operator in ("Exists", "DoesNotExist"):
        return bool((label is not None) == (operator == "Exists"))
    try:
        difference = int(label or "") - int(values[0])
    except ValueError:
        return False
    return difference > 0 if operator == "Gt" else difference < 0
