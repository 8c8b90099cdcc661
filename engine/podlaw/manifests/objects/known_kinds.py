"""Decides what becomes of an object whose kind is in the table of kinds (kinds.yaml).

    the object is                                   result
    a Pod, claim, LimitRange or ResourceQuota       evaluated
    a workload, such as a Deployment                its Pods and claims are evaluated
    a workload whose Pod template is elsewhere      not checked, and its usage of quotas is unknown, until that is read
    a patch that was discovered in a folder         not checked
    anything else                                   skipped

A LimitRange or ResourceQuota with a misspelling or a variable also counts as missing in its namespace.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from itertools import islice
from typing import Any, Final

from podlaw.manifests.json_path import at, items_at, other_settings, steps_of, text_at
from podlaw.manifests.objects.kinds import Kinds, ObjectKind
from podlaw.manifests.objects.stored_pods import is_exported_pod
from podlaw.manifests.objects.workloads import subjects_of
from podlaw.manifests.problems.empty_labels import fill_empty_labels
from podlaw.manifests.problems.missing_constraints import MissingConstraints, misspelt_constraint
from podlaw.manifests.problems.misspellings import API_VERSION, DUPLICATE_OBJECT, Misspelling, misspellings
from podlaw.manifests.problems.undecodable import wrong_types_in_templates
from podlaw.manifests.problems.variables import HAS_VARIABLES, known_part
from podlaw.manifests.units.read_results import Place, ReadResult
from podlaw.manifests.units.state import ClusterState
from podlaw.manifests.units.subjects import KINDS, LIMITING, Subject

_MAX_NAMES: Final = 3
_PATCH: Final = "it lacks a selector and an image, so it seems to be a patch: exclude it, or pipe the result to `-f -`"


class KnownKindReader:
    """Reads the object at one place."""

    def __init__(self, kind: ObjectKind, place: Place, kinds: Kinds) -> None:
        self._kind = kind
        self._place = place
        self._kinds = kinds

    def read(self, subject: Subject, state: ClusterState) -> ReadResult:
        """Return what the object adds. ``state`` has the earlier objects, and is not changed."""
        kind, place = self._kind, self._place
        subject = replace(subject, value=fill_empty_labels(subject.value))
        if place.source.is_discovered and _is_patch(kind, subject.value):
            return ReadResult(unchecked=[place.make_notice(subject.title, _PATCH)])

        mistakes = list(misspellings(kind, subject.value))
        if reason := _why_not_admitted(kind, subject.value, mistakes, self._kinds):
            subject = replace(subject, unchecked=reason)

        if kind.name in LIMITING:
            result = self._read_constraint(subject, mistakes)
            mistakes += _find_duplicate(result.stored or subject, state)
        else:
            result = self._read_object(subject)

        return result._replace(warnings=[place.make_warning(subject.title, mistake) for mistake in mistakes])

    def _read_constraint(self, constraint: Subject, misspelt: Sequence[Misspelling]) -> ReadResult:
        """Read a LimitRange or ResourceQuota. Only what has no variables is stored, and so applies to other objects."""
        file = self._place.source.label
        missing = []
        if constraint.unchecked:
            reason = f"{constraint.title} may not apply as intended: {constraint.unchecked}"
            missing.append(MissingConstraints(constraint.namespace, reason, file))
        if mistake := misspelt_constraint(constraint.title, constraint.namespace, misspelt):
            missing.append(mistake._replace(file=file))
            constraint = replace(constraint, unchecked=mistake.reason)

        without_variables = known_part(constraint, self._kinds.variable_roles).subject
        if without_variables.unchecked and not missing:
            missing.append(MissingConstraints(constraint.namespace, f"{constraint.title} has variables", file))
        return self._read_object(constraint)._replace(stored=without_variables, missing_constraints=missing)

    def _read_object(self, subject: Subject) -> ReadResult:
        kind = self._kind
        if reason := _why_pods_are_unknown(kind, subject.value):
            notice = self._place.make_notice(subject.title, reason, subject.identity)
            namespace = _find_pod_namespace(kind, subject.value)
            return ReadResult(stored=subject, unchecked=[notice], unknown_usage=[namespace] if namespace else [])
        if kind.is_workload or (kind.is_built_in and kind.name in KINDS):
            return self._find_subjects(subject)
        return ReadResult(stored=subject, skipped=subject.kind)

    def _find_subjects(self, subject: Subject) -> ReadResult:
        """Find what Kubernetes checks for an object: the object itself, or the Pods and claims that it creates."""
        uses_quota = self._kind.name not in LIMITING
        subjects = []
        unchecked = []
        unknown_usage = []
        is_from_cluster = self._place.source.is_live or is_exported_pod(subject.value)
        for created in subjects_of(replace(subject, may_have_variables=not is_from_cluster), self._kinds):
            known, can_be_evaluated = known_part(created, self._kinds.variable_roles)
            if can_be_evaluated:
                subjects.append(known)
                continue
            notice = self._place.make_notice(created.title, known.unchecked, created.identity)
            unchecked.append(replace(notice, name=HAS_VARIABLES, kind=created.kind))
            if uses_quota:
                unknown_usage.append(subject.namespace)

        return ReadResult(
            stored=subject,
            subjects=subjects,
            unchecked=unchecked,
            unknown_usage=unknown_usage,
            remark=_remark_on_controller(self._kind),
            has_guessed_namespace=uses_quota and subject.has_guessed_namespace,
        )


def _find_duplicate(subject: Subject, state: ClusterState) -> list[Misspelling]:
    """Return a mistake if a constraint replaces a different one of the same name."""
    earlier = state.replaced_by(subject)
    if earlier is None or earlier.value.get("spec") == subject.value.get("spec"):
        return []
    text = f"it replaces the one in {earlier.place}, so nothing was checked against that one"
    return [Misspelling(DUPLICATE_OBJECT, text, ("metadata", "name"))]


def _remark_on_controller(kind: ObjectKind) -> str:
    added = kind.entry.get("adds")
    return f"The answers for kind {kind.name} leave out what its controller adds: {added}." if added else ""


def _why_not_admitted(kind: ObjectKind, value: dict[str, Any], misspelt: Iterable[Misspelling], kinds: Kinds) -> str:
    """Return why an object does not count as admitted even if no rule rejects it; "" if it does count."""
    if any(misspelling.name == API_VERSION for misspelling in misspelt):
        return "its API version is wrong"
    # The API server may store such a custom resource, but no Pod can be made from it.
    if not kind.is_built_in and (problem := next(wrong_types_in_templates(kind, value, kinds), None)):
        return problem.text
    if "settings" not in kind.entry:
        return ""

    unapplied = dict.fromkeys(other_settings(value.get("spec"), kind.entry["settings"]))
    if not unapplied:
        return ""
    paths = ", ".join(f"spec.{path}" for path in islice(unapplied, _MAX_NAMES))
    return f"podlaw does not apply {paths}"


def _is_patch(kind: ObjectKind, value: dict[str, Any]) -> bool:
    """Whether a workload lacks both its selector and an image, which a complete one must have."""
    needs_selector = "spec.selector" in kind.entry.get("immutable", ())
    if not needs_selector or at(value, ("spec", "selector")):
        return False
    containers = items_at(value, "spec", "template", "spec", "containers")
    return not all(text_at(container, "image") for container in containers)


def _find_pod_namespace(kind: ObjectKind, value: dict[str, Any]) -> str:
    """Return the namespace in which an object creates its Pods; "" if it names none."""
    for path in kind.entry.get("podNamespace", ["metadata.namespace"]):
        if namespace := text_at(value, *path.split(".")):
            return namespace
    return ""


def _why_pods_are_unknown(kind: ObjectKind, value: dict[str, Any]) -> str:
    """Return why the table does not lead to the Pods of an object, "" if it does."""
    reference = kind.entry.get("templateReference")
    version = text_at(value, "apiVersion")
    if reference and at(value, steps_of(reference)):
        return f"its Pod template is in the object that {reference} names: add that object to its files"
    if kind.is_workload and not kind.is_built_in and version not in kind.api_versions:
        return f"the table of kinds has {kind.api_versions[0]}, not {version[:100]}"
    return str(kind.entry.get("notChecked", ""))
