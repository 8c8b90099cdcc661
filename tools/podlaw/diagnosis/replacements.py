"""Checks the running Pods of a namespace under the constraints in files, as ``podlaw audit --limit-ranges`` does."""

from collections.abc import Iterator, Sequence
from typing import Final

from podlaw.answers.answer import Answer, Ask
from podlaw.cluster.resources import PODS
from podlaw.diagnosis.diagnoses import Diagnosis
from podlaw.diagnosis.inventory import Inventory
from podlaw.diagnosis.updates import namespaces_limited_anew
from podlaw.fleet.replacements import Replacement, add_quota_usage, preview_replacements
from podlaw.manifests.contents import Documents
from podlaw.v1 import policy_pb2 as pb

_NOTE: Final = "This Pod runs. The rejection applies to the one that replaces it."


def replacements_in(unit: Documents, inventory: Inventory, wanted: pb.EvaluateRequest, ask: Ask) -> list[Replacement]:
    """Evaluate the Pods that would replace the running ones, in the namespaces whose constraints the files change."""
    pods = (
        pod
        for namespace in sorted(namespaces_limited_anew(unit, inventory))
        for pod in inventory.listing(PODS, namespace).where(("metadata", "namespace"), namespace)
    )
    replacements = preview_replacements(unit, pods, inventory.cluster.name, wanted, ask)
    add_quota_usage(replacements, unit.state)
    return replacements


def rejected_among(replacements: Sequence[Replacement], answers: Sequence[Answer]) -> Iterator[Diagnosis]:
    """Yield the rejections that no template shows: of Pods without one, and of containers that a webhook adds."""
    # A workload that is rejected itself, or whose new version is in the files, needs no second answer.
    covered_workloads = {answer.title for answer in answers if answer.refused or answer.subject.source is not None}
    shown = set()
    for workload, answer, _ in replacements:
        rejection = workload, *(finding.summary for finding in answer.refusals)
        if answer.refused and workload not in covered_workloads and rejection not in shown:
            shown.add(rejection)
            yield Diagnosis(answer, notes=[_NOTE])
