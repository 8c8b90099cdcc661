"""Finds what Kubernetes would create again for an object: Pods, claims, and what workloads create.

:func:`found` yields a :class:`Found` to evaluate, or a :class:`Left` that says why there is none:

- A running Pod gives the Pod that would replace it, without its node and its status.
- A Deployment with three replicas gives one Pod with ``replicas=3``.
- A finished Pod gives ``Left("finished Pod")``.
"""

import re
from collections.abc import Iterator, Mapping
from typing import Any, Final, NamedTuple

from podlaw.manifests.documents import Place, Reader
from podlaw.manifests.json_path import at, items_at, text_at
from podlaw.manifests.objects.kinds import Kinds, shipped_kinds
from podlaw.manifests.objects.names import workload_name
from podlaw.manifests.objects.openshift import TEMPLATE
from podlaw.manifests.objects.stored_pods import (
    as_created,
    has_finished,
    is_exported_pod,
    is_stored,
    may_have_been_resized,
)
from podlaw.manifests.objects.workloads import ephemeral_claims
from podlaw.manifests.problems.empty_labels import fill_empty_labels
from podlaw.manifests.problems.skipped import NEEDS_NO_PODS, NO_NEW_OBJECT, OF_WORKLOAD
from podlaw.manifests.problems.undecodable import is_cluster_input, undecodable
from podlaw.manifests.problems.variables import known_part
from podlaw.manifests.units.subjects import CLAIM, LIMITING, POD, Source, Subject, generated_name
from podlaw.messages.requests.request import admission_inputs

_SERVER_METADATA: Final = ("uid", "resourceVersion", "creationTimestamp", "managedFields", "generation")
"""What the API server adds to the metadata of an object."""

_KINDS_BY_INPUT: Final = {"pod": POD, "persistentVolumeClaim": CLAIM}
"""The inputs of rules that are the object itself, with their kinds."""

_ORDINAL: Final = re.compile(r"-\d+$")

_FINISHED: Final = "finished Pod"
_IDLE: Final = "{}" + NEEDS_NO_PODS


class Found(NamedTuple):
    """An object that Kubernetes creates, as the creation request has it."""

    kind: str
    value: dict[str, Any]
    namespace: str
    workload: str
    """The title of what it belongs to, such as ``Deployment team/web``; replicas share it."""
    replicas: int = 1
    is_planned: bool = False
    """Whether it is made from the template of a workload, and does not exist yet."""
    beside: Mapping[str, Any] = {}
    """More inputs of the rules, such as the workload that creates it."""
    is_replacement: bool = False
    """Whether it is made from a stored Pod, and contains what admission added to that."""
    unchecked: str = ""
    """Why it does not count as admitted."""
    may_be_resized: bool = False
    """Whether the amounts of the stored Pod may not be those that it was created with."""
    is_logged: bool = False
    """Whether it is from a decision log, and so has its own constraints."""
    logged_by: str = ""
    """The digest of the rules that answered the logged call."""
    typed: tuple[str, ...] = ()
    """The inputs of the logged call that were typed messages."""
    written_names: Mapping[str, str] | None = None
    """For a manifest, the ``written_names`` of its subject. None for an object that cannot have variables."""


class Left(NamedTuple):
    """An object that is left out of the evaluation and why, or a warning about an object."""

    reason: str
    title: str = ""
    is_error: bool = False
    """Whether the object is malformed."""
    is_unchecked: bool = False
    """Whether it matters, but cannot be evaluated. With neither flag, it is only skipped."""
    warning: str = ""
    """The name of the warning, if this is one; the object may still be evaluated."""


def found(value: Any, kind: str, kinds: Kinds | None = None) -> Iterator[Found | Left]:
    """Yield what Kubernetes creates for an object of a kind."""
    if not isinstance(value, dict):
        yield Left("is not an object", is_error=True)
    elif kind == POD and value.get("apiVersion", "v1") == "v1" and not _has_variables(value):
        pod = _replacement_for(value if is_stored(value) else fill_empty_labels(value))
        yield pod
        if isinstance(pod, Found) and _has_ephemeral_volumes(value):
            for claim in ephemeral_claims(Subject(POD, pod.value, "", pod.namespace)):
                yield pod._replace(kind=CLAIM, value=claim.value)
    elif "input" in value and "expect" in value:
        yield _from_log_entry(value)
    else:
        yield from _from_manifest(value, kind, kinds)


def idle_reasons(kinds: Kinds) -> set[str]:
    """Return the values of ``Left.reason`` which mean that an object has no Pods at the moment."""
    return {_FINISHED, *map(_IDLE.format, (TEMPLATE, *(name for _, name in kinds.by_group)))}


def _has_ephemeral_volumes(pod: dict[str, Any]) -> bool:
    volumes = at(pod, ("spec", "volumes"))
    if not isinstance(volumes, list):
        return False
    return any(isinstance(volume, dict) and "ephemeral" in volume for volume in volumes)


def _has_variables(pod: dict[str, Any]) -> bool:
    """Whether a Pod has placeholders such as ``${NAME}``. A stored Pod has none."""
    if "status" in pod and is_stored(pod):
        return False
    subject = Subject(POD, pod, "", "")
    return known_part(subject, shipped_kinds().variable_roles).subject is not subject


def _replacement_for(pod: dict[str, Any]) -> Found | Left:
    """Return the Pod that replaces a stored one: it gets another name, and a node later."""
    metadata = pod.get("metadata")
    if not isinstance(metadata, dict):
        return Left("has no metadata", is_error=True)
    namespace = metadata.get("namespace") or "default"
    if has_finished(Subject(POD, pod, "", "")):
        return Left(_FINISHED)
    if not isinstance(namespace, str):
        return Left("has a namespace that is not a text", is_error=True)

    new_metadata = {name: value for name, value in metadata.items() if name not in _SERVER_METADATA}
    if prefix := text_at(metadata, "generateName"):
        new_metadata["name"] = generated_name(prefix)
    spec = as_created(pod).get("spec")
    may_be_scheduled = is_stored(pod) or pod.get("status") or metadata.get("ownerReferences")
    if isinstance(spec, dict) and may_be_scheduled:  # otherwise the manifest itself names the node
        spec = {name: value for name, value in spec.items() if name != "nodeName"}

    replacement = {"metadata": new_metadata, "spec": spec}
    workload = _workload_title(pod, POD, namespace)
    return Found(
        POD,
        replacement,
        namespace,
        workload,
        is_replacement=is_stored(pod),
        may_be_resized=may_have_been_resized(pod),
        written_names=None if is_exported_pod(pod) else {},
    )


def _from_log_entry(entry: dict[str, Any]) -> Found | Left:
    """Return the object in an entry of a decision log, with the other inputs that were logged for it."""
    inputs = entry["input"]
    if not isinstance(inputs, dict) or inputs.get("operation", "CREATE") != "CREATE":
        return Left(NO_NEW_OBJECT)
    subject_input = next((name for name in _KINDS_BY_INPUT if name in inputs), "")
    if not subject_input:
        return Left(NO_NEW_OBJECT)

    kind = _KINDS_BY_INPUT[subject_input]
    value = inputs[subject_input]
    namespace = text_at(value, "metadata", "namespace") or "default"
    # Of the state of a node, only the node's own rules take the statistics and the kubelet's settings.
    settings = {"operation", "olderKubelet", "withoutHouseValues"}
    usable = {*admission_inputs(inputs), "node", "nodePods"} - settings - {subject_input}
    beside = {name: inputs[name] for name in inputs if name in usable}
    typed = entry.get("typed")
    return Found(
        kind,
        value,
        namespace,
        _workload_title(value, kind, namespace),
        beside=beside,
        is_logged=True,
        logged_by=text_at(entry, "policy"),
        typed=tuple(map(str, typed)) if isinstance(typed, list) else (),
    )


def _workload_title(value: Any, kind: str, namespace: str) -> str:
    """Return the title of the workload that an object belongs to; without one, its own title."""
    workload = workload_name(value, kind)
    return f"{workload.kind} {namespace}/{workload.name}"


def title_in_audit(value: dict[str, Any], kind: str) -> str:
    """Return the title under which a Pod or workload is counted. A ReplicaSet has that of its Deployment."""
    namespace = text_at(value, "metadata", "namespace") or "default"
    if kind == POD or _is_owned_by_workload(value):
        return _workload_title(value, kind, namespace)
    return Subject(kind, value, "", namespace).title


def _is_owned_by_workload(value: dict[str, Any]) -> bool:
    return any(_has_template_for(owner, value) for owner in items_at(value, "metadata", "ownerReferences"))


def _from_manifest(value: dict[str, Any], kind: str, kinds: Kinds | None) -> Iterator[Found | Left]:
    """Yield the Pods and claims of a workload, or a claim."""
    if _is_owned_by_workload(value):
        yield Left(kind + OF_WORKLOAD)  # what owns it says what will be created
        return

    # The check of whole namespaces rejects other objects with a wrong type, but does not see these.
    written = Subject(kind, value, "", "")
    if is_cluster_input(written) and (problem := next(undecodable(written, kinds or shipped_kinds()), None)):
        yield Left(problem.text, is_error=True)
        return

    reader = Reader("", kinds=kinds)
    reader.add(value, Place(Source("", b"", is_live=True), 1, ()), kind)
    documents = reader.documents

    yield from (Left(name) for name in documents.skipped.elements())
    yield from (Left(str(error), is_error=True) for error in documents.errors)
    yield from (Left(notice.text, notice.title, is_unchecked=True) for notice in documents.unchecked)
    yield from (Left(notice.text, notice.title, warning=notice.name) for notice in documents.warnings)

    for subject in documents.subjects:
        if subject.kind in LIMITING:
            continue
        if subject.error:
            yield Left(subject.error, subject.title, is_error=True)
        elif subject.unknown_resources:
            yield Left(subject.unchecked, subject.title, is_unchecked=True)
        elif subject.owner is None or subject.owner.wanted:
            yield _from_subject(subject)._replace(
                written_names=None if is_exported_pod(value) else subject.written_names
            )
        elif subject.kind == POD:
            yield Left(_IDLE.format(kind))


def _from_subject(subject: Subject) -> Found:
    created = Found(subject.kind, subject.value, subject.namespace, _shared_title(subject), unchecked=subject.unchecked)
    owner = subject.owner
    if owner is None:
        return created
    return created._replace(replicas=owner.wanted, is_planned=True, beside={"owner": owner.as_input})


def _has_template_for(owner: Any, value: dict[str, Any]) -> bool:
    """Whether an owner says what will be created: a workload, or a Pod for the claims of its ephemeral volumes."""
    if shipped_kinds().is_built_in_workload(owner):
        return True
    claim_prefix = f"{text_at(owner, 'name')}-"
    return text_at(owner, "kind") == POD and text_at(value, "metadata", "name").startswith(claim_prefix)


def _shared_title(subject: Subject) -> str:
    """Return the title that replicas share. The claims ``data-db-0`` and ``data-db-1`` are both ``data-db-N``."""
    if subject.owner is not None and "ephemeral" in subject.path:
        return f"{subject.owner.kind} {subject.namespace}/{subject.owner.name}"
    if subject.kind == CLAIM and (subject.owner is None or "volumeClaimTemplates" in subject.path):
        return f"{CLAIM} {subject.namespace}/{_ORDINAL.sub('-N', subject.name)}"
    return subject.title
