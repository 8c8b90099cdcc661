"""Says whether a workload can replace its Pods on full Nodes."""

import re
from fractions import Fraction

from podlaw.manifests.json_path import at, text_at
from podlaw.manifests.subjects import Owner


def needs_extra_pod(owner: Owner) -> bool:
    """Whether an update stops no old Pod until a new one runs (deployment/util.ResolveFenceposts)."""
    if owner.kind != "Deployment" or text_at(owner.value, "spec", "strategy", "type") == "Recreate":
        return False
    return _in_pods(owner, "maxSurge") > 0 and _in_pods(owner, "maxUnavailable") < 1


def _in_pods(owner: Owner, setting: str) -> Fraction:
    """Return a setting of a rolling update as a number of Pods, before it is rounded."""
    written = at(owner.value, ("spec", "strategy", "rollingUpdate", setting))
    match = re.fullmatch("([0-9]{1,10})(%?)", str(written))
    number, percent = match.groups() if match else ("25", "%")
    return Fraction(int(number) * owner.wanted, 100) if percent else Fraction(number)
