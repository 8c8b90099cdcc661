"""Gives workloads the label that Helm or Flux adds to each object that it installs.

That matters for a workload without labels of its own, because Kubernetes may give it those of its Pod template instead.
"""

from collections.abc import Mapping
from dataclasses import replace

from podlaw.manifests.json_path import at, changed
from podlaw.manifests.problems.empty_amounts import is_sent_by_helm
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import Source, Subject


def add_installer_labels(unit: Documents, flux_names: Mapping[Source | None, str]) -> None:
    """Label the workloads of a unit that have no labels. ``flux_names`` has the Flux Kustomization of each source."""
    for position, subject in enumerate(unit.subjects):
        if subject.owner and not subject.owner.labels and (labels := _find_labels(subject, flux_names)):
            unit.subjects[position] = replace(subject, owner=replace(subject.owner, labels=labels))

    workloads = {subject.object_key for subject in unit.subjects if subject.owner}
    for position, item in enumerate(unit.state.objects):
        is_unlabelled = item.object_key in workloads and not at(item.value, ("metadata", "labels"))
        can_be_labelled = is_unlabelled and isinstance(item.value.get("metadata"), dict)
        if can_be_labelled and (labels := _find_labels(item, flux_names)):
            unit.state.objects[position] = replace(item, value=changed(item.value, ("metadata", "labels"), labels))


def _find_labels(subject: Subject, flux_names: Mapping[Source | None, str]) -> dict[str, str]:
    if is_sent_by_helm(subject):
        return {"app.kubernetes.io/managed-by": "Helm"}
    return {"kustomize.toolkit.fluxcd.io/name": flux_names[subject.source]} if subject.source in flux_names else {}
