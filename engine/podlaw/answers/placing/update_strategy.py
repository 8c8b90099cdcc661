"""Asks the shipped rules whether a workload can replace its Pods on full Nodes."""

from podlaw.answers.placing.shipped_questions import ask_whether
from podlaw.manifests.subjects import Owner


def needs_extra_pod(owner: Owner) -> bool:
    """Whether an update is known to stop no old Pod until a new one runs."""
    update = {"workload": owner.manifest, "replicas": owner.wanted}
    return ask_whether("updateStrategy", "needsExtraPod", {"plannedUpdate": update}, if_unknown=False)
