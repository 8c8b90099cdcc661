"""Finds what Kubernetes would create again for an existing Pod or a logged call.

:func:`list_creations` yields a :class:`Found` to evaluate, or a row that says why there is none:

- A running Pod gives the Pod that would replace it, without its node and its status.
- A finished Pod gives a ``SKIPPED`` row.
- A manifest gives nothing, because it is evaluated with its namespace.
"""

from collections.abc import Iterator, Mapping
from typing import Any, Final, NamedTuple

from podlaw.audit.rows import Row, RowKind, TextRow, error_row
from podlaw.conformance.case_files.mask_repairs import with_quota_namespaces
from podlaw.manifests.json_path import at, items_at, text_at
from podlaw.manifests.objects.names import workload_title
from podlaw.manifests.objects.pod_groups import has_ended
from podlaw.manifests.objects.stored_pods import as_replaced, is_existing_pod, is_stored, may_have_been_resized
from podlaw.manifests.objects.workloads import ephemeral_claims
from podlaw.manifests.problems.skipped import NO_NEW_OBJECT
from podlaw.manifests.units.state import OBJECT_INPUTS
from podlaw.manifests.units.subjects import CLAIM, POD, Subject
from podlaw.messages.requests.request import admission_inputs

FINISHED: Final = "finished Pod"


class Found(NamedTuple):
    """An object that Kubernetes creates, as the creation request has it."""

    kind: str
    value: dict[str, Any]
    cluster: str
    namespace: str
    workload: str
    """The title of what it belongs to, such as ``Deployment team/web``; replicas share it."""
    beside: Mapping[str, Any] = {}
    """More inputs of the rules, which a logged call had."""
    may_be_resized: bool = False
    """Whether the amounts of the stored Pod may not be those that it was created with."""
    is_logged: bool = False
    """Whether it is from a decision log, and so has its own constraints."""
    logged_by: str = ""
    """The digest of the rules that answered the logged call."""
    typed: tuple[str, ...] = ()
    """The inputs of the logged call that were typed messages."""
    has_old_defaults: bool = True
    """Whether the defaults that its annotation lists are from LimitRanges. A manifest may have copied them."""

    @property
    def subject(self) -> Subject:
        """The object in the form that ``workloads`` takes."""
        return Subject(self.kind, self.value, "", self.namespace)


def list_creations(value: Any, kind: str, place: str, cluster: str) -> Iterator[Found | Row]:
    """Yield what Kubernetes creates for an object of a kind."""
    if not isinstance(value, dict):
        yield error_row(place, "is not an object")
    elif is_existing_pod(value, kind):
        pod = _replacement_for(value, place, cluster)
        yield pod
        if isinstance(pod, Found) and _has_ephemeral_volumes(value):
            for claim in ephemeral_claims(pod.subject):
                yield pod._replace(kind=CLAIM, value=claim.value)
    elif is_logged_call(value):
        yield _from_log_entry(value, cluster)


def is_logged_call(value: dict[str, Any]) -> bool:
    """Whether an object is an entry of a decision log."""
    return "input" in value and "expect" in value


def namespace_of(value: Any) -> str:
    """Return the namespace of an object in an audit."""
    return text_at(value, "metadata", "namespace") or "default"


def _has_ephemeral_volumes(pod: dict[str, Any]) -> bool:
    """Few Pods have one, and this is far quicker than listing their claims."""
    return any(isinstance(volume, dict) and "ephemeral" in volume for volume in items_at(pod, "spec", "volumes"))


def _replacement_for(pod: dict[str, Any], place: str, cluster: str) -> Found | Row:
    """Return the Pod that replaces a stored one."""
    namespace = pod["metadata"].get("namespace") or "default"
    if has_ended(pod) and is_stored(pod):
        return TextRow(RowKind.SKIPPED, FINISHED)
    if not isinstance(namespace, str):
        return error_row(place, "has a namespace that is not a text")

    workload = workload_title(pod, POD)
    return Found(POD, as_replaced(pod), cluster, namespace, workload, may_be_resized=may_have_been_resized(pod))


def _from_log_entry(entry: dict[str, Any], cluster: str) -> Found | Row:
    """Return the object in an entry of a decision log, with the other inputs that were logged for it."""
    inputs = entry["input"]
    is_creation = isinstance(inputs, dict) and inputs.get("operation", "CREATE") == "CREATE"
    kind = next((kind for kind, name in OBJECT_INPUTS.items() if is_creation and name in inputs), None)
    if kind is None:
        return TextRow(RowKind.SKIPPED, NO_NEW_OBJECT)

    subject_input = OBJECT_INPUTS[kind]
    value = inputs[subject_input]
    # Of the state of a node, only the node's own rules take the statistics and the kubelet's settings.
    settings = {"operation", "olderKubelet", "withoutHouseValues"}
    usable = {*admission_inputs(inputs), "node", "nodePods"} - settings - {subject_input}
    beside = {name: value for name, value in with_quota_namespaces(inputs).items() if name in usable}
    typed = entry.get("typed")
    is_template = "owner" in inputs and not at(value, ("metadata", "ownerReferences"))
    return Found(
        kind,
        value,
        cluster,
        namespace_of(value),
        workload_title(value, kind),
        beside=beside,
        is_logged=True,
        logged_by=text_at(entry, "policy"),
        typed=tuple(map(str, typed)) if isinstance(typed, list) else (),
        has_old_defaults=kind == POD and not is_template and at(entry, ("expect", "allowed")) is not False,
    )
