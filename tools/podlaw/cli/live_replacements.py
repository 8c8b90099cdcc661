"""Checks the running Pods of a namespace under the constraints in files, as ``podlaw audit --limit-ranges`` does."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Final

from podlaw.cluster.resources import PODS
from podlaw.diagnosis.diagnoses import Diagnosis
from podlaw.diagnosis.inventory import Inventory
from podlaw.diagnosis.new_constraints import namespaces_with_new_ranges_or_quotas
from podlaw.manifests.json_path import changed
from podlaw.manifests.objects.names import workload_title
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import POD, Subject
from podlaw.messages.requests.cluster_versions import versions_of_request
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, Ask
from podlaw.workloads.replacements import Replacements, is_running

_NOTE: Final = "This Pod runs. The rejection applies to the one that replaces it."


def replacements_in(unit: Documents, inventory: Inventory, options: pb.EvaluateRequest, ask: Ask) -> list[Answer]:
    """Evaluate the Pods that would replace the running ones, in the namespaces whose constraints the files change."""
    replacements = Replacements(unit, versions_of_request(options), options, ask)
    answers = []
    for namespace in sorted(namespaces_with_new_ranges_or_quotas(unit, inventory)):
        for value in inventory.listing(PODS, namespace).where(("metadata", "namespace"), namespace):
            pod = Subject(POD, value, inventory.cluster.name, namespace, may_exist=True)
            if is_running(pod):
                answer = replacements.count(pod)
                named = changed(answer.subject.value, ("metadata", "name"), pod.name)
                answers.append(replace(answer, subject=replace(answer.subject, value=named)))
    return answers


def rejected_among(replacements: Sequence[Answer], answers: Sequence[Answer]) -> Iterator[Diagnosis]:
    """Yield the rejections that no template shows: of Pods without one, and of containers that a webhook adds."""
    # A workload that is rejected itself, or whose new version is in the files, needs no second answer.
    covered_workloads = {answer.title for answer in answers if answer.refused or answer.subject.source is not None}
    shown = set()
    for replacement in replacements:
        workload = workload_title(replacement.subject.value, POD)
        if not replacement.refused or workload in covered_workloads:
            continue
        reasons = tuple(finding.summary for finding in replacement.refusals)
        if (workload, reasons) not in shown:
            shown.add((workload, reasons))
            yield Diagnosis(replacement, notes=[_NOTE])
