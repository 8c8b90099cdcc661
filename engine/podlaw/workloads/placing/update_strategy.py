"""Asks the shipped rules in which steps a workload replaces its Pods."""

from typing import NamedTuple

from podlaw.manifests.json_path import at, items_at
from podlaw.manifests.units.subjects import Owner
from podlaw.workloads.shipped_questions import ask_shipped_rules


class Strategy(NamedTuple):
    """How many Pods more than its replicas a workload may have during an update, and how many fewer may run."""

    max_surge: int
    max_unavailable: int


def find_strategy(owner: Owner) -> Strategy:
    """Return the strategy of a workload. If it has none, or a malformed one, all old Pods may stop at once."""
    update = {"workload": owner.manifest, "replicas": owner.wanted}
    conclusions = ask_shipped_rules("updateStrategy", {"plannedUpdate": update})
    return Strategy(conclusions.get("extraPods", 0), conclusions.get("unavailablePods", owner.wanted))


def find_pinned_ordinals(owner: Owner) -> range:
    """Return the numbers of the Pods that an update replaces, and that a volume may tie to their nodes."""
    claims = [at(volume, ("persistentVolumeClaim",)) for volume in items_at(owner.template, "spec", "volumes")]
    claims += items_at(owner.value, "spec", "volumeClaimTemplates")
    update = {"workload": owner.manifest, "replicas": owner.wanted, "hasClaims": any(claims)}
    conclusions = ask_shipped_rules("updateStrategy", {"plannedUpdate": update})
    return range(conclusions.get("firstPinnedOrdinal", 0), conclusions.get("lastPinnedOrdinal", -1) + 1)


def needs_extra_pod(owner: Owner) -> bool:
    """Whether an update is known to stop no old Pod until a new one runs."""
    strategy = find_strategy(owner)
    return strategy.max_surge > 0 and strategy.max_unavailable == 0
