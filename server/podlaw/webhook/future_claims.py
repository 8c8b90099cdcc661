"""Finds the PVCs that StatefulSets have yet to create. A PVC that exists stays, whatever its template says.

Suppose that the StatefulSet ``web`` has the claim template ``data``, and two of its three Pods. This module asks the
cluster for the PVC of the last replica, ``data-web-2``. If the cluster lacks it, the template has to be checked.
"""

from dataclasses import replace
from typing import NamedTuple

from podlaw.cluster.errors import ClusterError
from podlaw.manifests.json_path import at, changed
from podlaw.manifests.objects.workloads import ephemeral_claims, subjects_of
from podlaw.manifests.units.subjects import CLAIM, Subject
from podlaw.webhook.view import View


class AbsentClaims(NamedTuple):
    """The Pod of a StatefulSet, followed by the PVCs to create for it; nothing if all PVCs exist."""

    subjects: list[Subject]
    doubt: str = ""
    """Why the PVCs may exist after all."""


async def find_absent_claims(view: View, workload: Subject) -> AbsentClaims:
    """Ask the cluster for the PVCs of the last replica, which the controller creates after all others."""
    replicas = _count_future_replicas(workload)
    as_new = changed(workload.value, ("spec", "replicas"), replicas) | {"status": {}}
    pod, *claims = subjects_of(replace(workload, value=as_new))
    ephemeral = {claim.name for claim in ephemeral_claims(pod)}

    absent = []
    doubt = ""
    for claim in claims:
        if claim.name in ephemeral:
            continue
        stem, _, first_ordinal = claim.name.rpartition("-")
        name = f"{stem}-{int(first_ordinal) + replicas - 1}"
        try:
            if await view.stored(CLAIM, name, workload.namespace):
                continue
        except ClusterError:
            doubt = f"PVC {name} may exist, but podlaw cannot read it"
        absent.append(claim)
    return AbsentClaims([pod, *absent] if absent else [], doubt)


def may_lack_claims(workload: Subject) -> bool:
    """Whether a workload has claim templates, and is scaled to zero or lacks a Pod."""
    if not at(workload.value, ("spec", "volumeClaimTemplates")):
        return False
    existing: int = at(workload.value, ("status", "replicas")) or 0
    return existing < _count_future_replicas(workload)


def _count_future_replicas(workload: Subject) -> int:
    """Return the replicas of a workload, or 1 if it is scaled to zero."""
    return at(workload.value, ("spec", "replicas")) or 1
