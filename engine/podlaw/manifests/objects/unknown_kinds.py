"""Decides what becomes of an object whose kind is not in the table of kinds (kinds.yaml).

the object is                                    result
a Namespace, class or Node with a wrong type     error
a Namespace or class                             stored for the objects that refer to it
of a misspelt kind, such as `Deploymnet`         not checked, with a warning
likely to hold or create LimitRanges or quotas   not checked, and these constraints are missing
harmless                                         skipped
anything else                                    skipped, unless something could reject its Pods (unknown_creators.py)
"""

from dataclasses import replace
from typing import Any, Final

from podlaw.manifests.files.file_types import is_object
from podlaw.manifests.json_path import items_at, text_at
from podlaw.manifests.objects.kinds import Kinds, group_of
from podlaw.manifests.problems.empty_labels import fill_empty_labels
from podlaw.manifests.problems.missing_constraints import EVERYWHERE, MissingConstraints
from podlaw.manifests.problems.misspellings import misspelt_kind
from podlaw.manifests.problems.skipped import NO_KIND
from podlaw.manifests.problems.undecodable import is_cluster_input, undecodable
from podlaw.manifests.units.read_results import Place, ReadResult
from podlaw.manifests.units.state import is_surrounding
from podlaw.manifests.units.subjects import LIMITING, Subject

CREATES_CONSTRAINTS: Final = (
    "its controller seems to create LimitRanges or quotas: "
    "exclude its file by name in podlaw.yaml, and name a copy of them with -f"
)


def read_unknown_kind(
    subject: Subject, place: Place, kinds: Kinds, *, written_namespace: str, default_namespace: str
) -> ReadResult:
    """Return what an object adds. ``written_namespace`` is the one in its manifest, if any."""
    if is_cluster_input(subject):  # in other objects, such as the values of a HelmRelease, a null has its own meaning
        subject = replace(subject, value=fill_empty_labels(subject.value))
        problem = None if place.source.is_live else next(undecodable(subject, kinds), None)
        if problem is not None:
            return ReadResult(error=place.make_error(f"{subject.kind} {subject.name}: {problem.text}"))

    if is_surrounding(subject):
        return ReadResult(stored=subject)
    if strays := describe_stray_objects(items_at(subject.value, "items"), place, kinds, default_namespace):
        return strays._replace(stored=subject)
    return _guess_purpose(subject, place, kinds, written_namespace)


def _guess_purpose(subject: Subject, place: Place, kinds: Kinds, written_namespace: str) -> ReadResult:
    api_version = text_at(subject.value, "apiVersion")
    misspelling = misspelt_kind(subject.kind, subject.value, kinds)
    holds_constraints = kinds.seems_to_hold_constraints(subject.kind, subject.value)
    creates_constraints = kinds.seems_to_create_constraints(subject.kind, subject.value)

    if misspelling:
        reason = "its kind or API version is wrong"
    elif creates_constraints:
        reason = CREATES_CONSTRAINTS
    elif holds_constraints:
        reason = "it looks like a LimitRange or ResourceQuota, but is not one of apiVersion v1"
    else:
        may_create_pods = bool(subject.kind and api_version) and not kinds.is_harmless(subject.kind, subject.value)
        return ReadResult(stored=replace(subject, may_create_pods=may_create_pods), skipped=subject.kind or NO_KIND)

    missing = []
    if holds_constraints or creates_constraints or (misspelling and misspelling.meant in LIMITING):
        is_custom_resource = "." in group_of(api_version)
        may_be_cluster_scoped = is_custom_resource and not written_namespace
        is_open = may_be_cluster_scoped or creates_constraints or subject.has_guessed_namespace
        namespace = EVERYWHERE if is_open else subject.namespace
        title = f"{subject.kind or 'object'} {subject.name}"
        text = f"{title} was not applied"
        if creates_constraints and not misspelling:
            text = f"the LimitRanges or quotas of {title} were not applied"
        missing.append(MissingConstraints(namespace, text, place.source.label))

    return ReadResult(
        stored=subject,
        warnings=[place.make_warning(subject.title, misspelling)] if misspelling else [],
        unchecked=[place.make_notice(subject.title, reason, subject.identity)],
        missing_constraints=missing,
    )


def describe_stray_objects(items: list[Any], place: Place, kinds: Kinds, default_namespace: str) -> ReadResult | None:
    """Say that objects of known kinds are not checked, because their list is not of the kind List; None if none is."""
    strays = [item for item in items if is_object(item) and kinds.find(text_at(item, "kind"), item)]
    if not strays:
        return None

    missing = []
    for stray in strays:
        subject = place.make_subject(stray, default_namespace)
        if subject.kind in LIMITING:
            namespace = EVERYWHERE if subject.has_guessed_namespace else subject.namespace
            missing.append(MissingConstraints(namespace, f"{subject.title} was not applied", place.source.label))
    notice = place.make_notice("list", "put its objects into the items of a List")
    return ReadResult(unchecked=[notice], missing_constraints=missing)
