"""Checks the running Pods of a namespace under the constraints in files, as ``podlaw audit --limit-ranges`` does."""

from collections.abc import Iterator, Sequence
from typing import Final

from podlaw.audit.replacements import Replacement, add_quota_usage, preview_replacements
from podlaw.cluster.resources import PODS
from podlaw.diagnosis.diagnoses import Diagnosis
from podlaw.diagnosis.inventory import Inventory
from podlaw.diagnosis.new_constraints import namespaces_with_new_ranges_or_quotas
from podlaw.manifests.units.contents import Documents
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, Ask

_NOTE: Final = "This Pod runs. The rejection applies to the one that replaces it."


def replacements_in(unit: Documents, inventory: Inventory, options: pb.EvaluateRequest, ask: Ask) -> list[Replacement]:
    """Evaluate the Pods that would replace the running ones, in the namespaces whose constraints the files change."""
    pods = (
        pod
        for namespace in sorted(namespaces_with_new_ranges_or_quotas(unit, inventory))
        for pod in inventory.listing(PODS, namespace).where(("metadata", "namespace"), namespace)
    )
    replacements = preview_replacements(unit, pods, inventory.cluster.name, options, ask)
    add_quota_usage(replacements, unit.state)
    return replacements


def rejected_among(replacements: Sequence[Replacement], answers: Sequence[Answer]) -> Iterator[Diagnosis]:
    """Yield the rejections that no template shows: of Pods without one, and of containers that a webhook adds."""
    # A workload that is rejected itself, or whose new version is in the files, needs no second answer.
    covered_workloads = {answer.title for answer in answers if answer.refused or answer.subject.source is not None}
    shown = set()
    for replacement in replacements:
        if not replacement.answer.refused or replacement.workload in covered_workloads:
            continue
        reasons = tuple(finding.summary for finding in replacement.answer.refusals)
        if (replacement.workload, reasons) not in shown:
            shown.add((replacement.workload, reasons))
            yield Diagnosis(replacement.answer, notes=[_NOTE])
