"""Treats an object in a file as an update if the cluster already has it.

The *previous* version is the one in the cluster. For example, a file that has never set ``replicas`` keeps the five
that an autoscaler chose, as it would with ``kubectl apply``.
"""

from dataclasses import replace
from typing import Any

from podlaw.cluster.errors import UnreadableError
from podlaw.diagnosis.inventory import Inventory, name_of
from podlaw.diagnosis.merging import applied
from podlaw.diagnosis.questions import recreation_for
from podlaw.engine.values.grouping import grouped
from podlaw.manifests.decoding.decoder import encode
from podlaw.manifests.json_path import at, fields_at, steps_of, text_at
from podlaw.manifests.objects.kinds import Kinds, shipped_kinds
from podlaw.manifests.objects.stored_pods import is_exported_pod, last_applied
from podlaw.manifests.objects.workloads import subjects_of
from podlaw.manifests.problems.notices import Notice
from podlaw.manifests.problems.variables import known_part
from podlaw.manifests.units.classes import STORAGE_CLASS, storage_class_of
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.state import ClusterState, Previous, is_surrounding
from podlaw.manifests.units.subjects import LIMITING, POD, QUOTA, Subject
from podlaw.messages.requests.request_builder import request_for
from podlaw.messages.responses.fix_notes import drop_how_to_apply
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, Ask, RefusedQuestion
from podlaw.workloads.ignoring import drop_ignored
from podlaw.workloads.namespace_findings import APPLY, CONTROLLERS


def merge_with_stored(unit: Documents, inventory: Inventory, kinds: Kinds) -> None:
    """Record the stored version of each object in the files, and replace the object by what applying it would give.

    Its subjects, such as the Pod and the claims of a StatefulSet, are replaced too, and keep their order.
    """
    positions_by_object = _subject_positions(unit)
    # A merge can change how many subjects an object has, so the unit keeps the old ones until the end.
    replacements: dict[int, list[Subject]] = {}

    for index, manifest in enumerate(unit.state.objects):
        if manifest.source is None:  # it comes from the cluster
            continue
        positions = positions_by_object.get((manifest.object_key, manifest.place), [])
        stored = _record_previous(manifest, unit, inventory, kinds, has_subjects=bool(positions))
        if stored is None or not positions:
            continue
        if any(_is_incomplete(unit.subjects[position]) for position in positions):
            continue

        merged = replace(manifest, value=applied(manifest.value, stored))
        unit.state.objects[index] = merged

        # The new subjects all take the position of the first old one. They lose amounts that depend on variables.
        replacements |= {position: [] for position in positions}
        for subject in subjects_of(replace(merged, may_have_variables=not is_exported_pod(manifest.value)), kinds):
            replacements[positions[0]].append(known_part(subject, kinds.variable_roles).subject)

    unit.subjects = [new for position, old in enumerate(unit.subjects) for new in replacements.get(position, [old])]


def _subject_positions(unit: Documents) -> dict[tuple[object, ...], list[int]]:
    """Return the indexes of the Pods and claims in ``unit.subjects``, by the key and the place of their object."""
    positions = (position for position, subject in enumerate(unit.subjects) if subject.kind not in LIMITING)
    return grouped(positions, lambda position: (unit.subjects[position].object_key, unit.subjects[position].place))


def _record_previous(
    manifest: Subject, unit: Documents, inventory: Inventory, kinds: Kinds, *, has_subjects: bool
) -> Any:
    """Add the stored version of an object to the unit, and return it; None if the object counts as new."""
    try:
        stored = _read_stored(manifest, inventory, unit.state, has_subjects=has_subjects)
    except UnreadableError as error:
        unit.unchecked.append(Notice(manifest.title, f"whether it exists; it counts as new. {error}", manifest.place))
        return None

    if stored is not None:
        old_object = replace(manifest, value=stored, source=None)
        old_subjects = list(subjects_of(old_object, kinds)) if has_subjects else []
        unit.state.previous[manifest.object_key] = Previous(stored, old_subjects)
    return stored


def _read_stored(manifest: Subject, inventory: Inventory, state: ClusterState, *, has_subjects: bool) -> Any:
    """Return the stored object. Other kinds than workloads, such as Secrets, are read only if a quota counts them."""
    if not name_of(manifest.value) or is_surrounding(manifest):  # the latter is a Namespace or a class
        return None
    counted_resources = _resources_in_quotas(state, manifest.namespace)
    if not has_subjects and not counted_resources:
        return None
    resource = inventory.resource_of(text_at(manifest.value, "apiVersion"), manifest.kind)
    if resource is None or not (has_subjects or resource.plural in counted_resources):
        return None

    listing = inventory.listing(resource, manifest.namespace, "" if has_subjects else f"metadata.name={manifest.name}")
    if listing.error:
        raise UnreadableError(listing.error)

    namesakes = listing.where(("metadata", "name"), manifest.name)
    return next((item for item in namesakes if text_at(item, "metadata", "namespace") == manifest.namespace), None)


def _resources_in_quotas(state: ClusterState, namespace: str) -> set[str]:
    """Return what the quotas of a namespace limit, such as "jobs" for ``count/jobs.batch``."""
    keys = (key for quota in state.constraints_in(namespace, QUOTA) for key in fields_at(quota.value, "spec", "hard"))
    return {key.removeprefix("count/").partition(".")[0] for key in keys}


def _is_incomplete(subject: Subject) -> bool:
    return bool(subject.error or subject.unchecked or subject.unknown_resources)


def immutable_change(merged: Subject, stored: Any) -> str:
    """Return why an update may be invalid. Kubernetes makes exceptions, and some tools replace the object."""
    kind = shipped_kinds().find(merged.kind, merged.value)
    if kind is None:
        return ""
    for path in kind.entry.get("immutable", ()):
        if at(merged.value, steps_of(path)) != at(stored, steps_of(path)):
            reason = f"the file changes {path}, which is normally immutable: try `kubectl apply --dry-run=server`"
            recreation = recreation_for({"kind": merged.kind}, path)
            return f"{reason}. If that fails, {recreation}" if recreation else reason
    return ""


def as_update(answer: Answer, unit: Documents, ask: Ask) -> tuple[Answer, list[str]]:
    """Evaluate an existing Pod or claim again, as an update. Return the answer, and notes on whether a resize works."""
    subject = answer.subject
    previous = unit.state.previous.get(subject.object_key)
    if previous is None or not previous.subjects:
        return answer, []
    if subject.owner or answer.verdict is None or _is_incomplete(subject):
        return answer, []

    request = _update_request(subject, previous, unit.state, answer.verdict.kubernetes)
    try:
        update = _evaluate_update(answer, request, unit, ask)
        if update.refused and subject.kind == POD:
            return _try_resize(update, request, unit, ask)
    except RefusedQuestion as error:
        return replace(answer, verdict=None, errors=[("", str(error))]), []
    return update, []


def _update_request(subject: Subject, previous: Previous, state: ClusterState, kubernetes: str) -> pb.EvaluateRequest:
    settings = pb.EvaluateRequest(kubernetes=kubernetes, operation=pb.OPERATION_UPDATE, advice=True)
    settings.old_object.manifest = encode(previous.value)
    inputs = state.inputs_for(replace(subject, may_exist=False))
    if storage_class := state.surroundings.get((STORAGE_CLASS, storage_class_of(previous.value))):
        inputs["defaultStorageClass"] = storage_class  # it decides whether a claim can grow
    request = request_for(subject, inputs, settings)
    if is_unchanged(subject, state):
        request.ClearField("limit_ranges")  # kubectl sends nothing that they could reject
    return request


def _evaluate_update(answer: Answer, request: pb.EvaluateRequest, unit: Documents, ask: Ask) -> Answer:
    update = replace(answer, verdict=drop_ignored(ask(request).verdict, unit.ignored))
    if update.refused:
        return update
    # These stages look at all objects together, so a request about one object does not repeat their findings.
    return update.with_findings(finding for finding in answer.findings if finding.stage in (APPLY, CONTROLLERS))


def _try_resize(update: Answer, request: pb.EvaluateRequest, unit: Documents, ask: Ask) -> tuple[Answer, list[str]]:
    """Evaluate the rejected update of a Pod as a resize. Return the answer to show, and a note."""
    request.subresource = "resize"
    request.advice = False
    resize = replace(update, verdict=drop_ignored(ask(request).verdict, unit.ignored, is_resize=True))
    if resize.refused:
        # An update can never change amounts, so the rejection of the resize is the one that shows the cause.
        return resize, ["The Pod exists, and a resize would be rejected, too."]
    drop_how_to_apply(update.refusals)
    return update, ["The Pod exists. Its new amounts are admitted as a resize: `kubectl patch --subresource resize`."]


def is_unchanged(subject: Subject, state: ClusterState) -> bool:
    """Whether ``kubectl apply`` would send nothing for a Pod or claim."""
    previous = state.previous.get(subject.object_key)
    return previous is not None and previous.value == subject.value and last_applied(previous.value) is not None
