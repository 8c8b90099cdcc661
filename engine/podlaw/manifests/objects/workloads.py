"""Creates the Pods and claims that controllers would create for workloads.

Random parts of names have placeholders: ten ``x`` for the hash in the name of a Deployment's ReplicaSet, eight ``0``
for the scheduled time in the name of a CronJob's Job. The Pod of a workload ``web`` is named like this:

    Deployment                                           generateName: web-xxxxxxxxxx-
    ReplicaSet, DaemonSet, ReplicationController, Job    generateName: web-
    Indexed Job                                          generateName: web-0-, shortened to at most 58 characters
    CronJob                                              generateName: web-00000000-
    StatefulSet                                          name: web-0, or with the number in spec.ordinals.start

The Pod has the metadata of its template, and what its controller adds: ``ownerReferences``, labels such as
``pod-template-hash``, and the volumes of claims. An unknown UID is written as zeros.

In the StatefulSet ``web``, the template ``data`` gives the claim ``data-web-0``, which has the labels of the selector.
An ephemeral volume ``tmp`` of the same Pod gives the claim ``web-0-tmp``.

``podlaw evaluate`` checks a workload even if it has ``replicas: 0``, because an autoscaler can start it later.
"""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from functools import partial
from typing import Any, Final

import msgspec

from podlaw.engine.syntax.api_fields import fields_of
from podlaw.engine.values.records import Record
from podlaw.manifests.json_path import ShapeError, at, changed, checked_at, fields_at, object_at, objects_at, text_at
from podlaw.manifests.objects.kinds import Kinds, ObjectKind, shipped_kinds
from podlaw.manifests.objects.names import UNSCHEDULED
from podlaw.manifests.objects.pod_groups import PodGroup, has_end_condition, is_stopped, pod_groups, replica_failure
from podlaw.manifests.objects.stored_pods import is_stored, without_empty_overhead
from podlaw.manifests.units.subjects import CLAIM, POD, Owner, Subject

_HASH: Final = "x" * 10
_LONGEST_NAME: Final = 253
_LONGEST_INDEXED: Final = 58
_BATCH: Final = "batch.kubernetes.io/"

_NO_UID: Final = "00000000-0000-0000-0000-000000000000"


class Controlled(Record, frozen=True):
    """The names, labels, annotations and owner that a controller sets in the first Pod that it creates.

    ``names`` contains ``name`` and ``generateName``; ``owner`` is an API version, a kind and a name.
    """

    names: dict[str, str]
    owner: tuple[str, str, str]
    labels: dict[str, str] = msgspec.field(default_factory=dict)
    annotations: dict[str, str] = msgspec.field(default_factory=dict)


def subjects_of(given: Subject, kinds: Kinds | None = None) -> Iterator[Subject]:
    """Yield what Kubernetes checks: the first Pod of each template of a workload, else the object; and their claims."""
    kinds = kinds or shipped_kinds()
    kind = kinds.find(given.kind, given.value) or kinds.built_in.get(given.kind)
    subjects: Iterable[Subject]
    if kind and kind.is_workload:
        subjects = _expand_workload(kind, given)
    else:
        subjects = [replace(given, may_exist=is_stored(given.value))]

    for subject in subjects:
        yield subject
        if subject.kind == POD:
            yield from ephemeral_claims(subject)


def _expand_workload(kind: ObjectKind, workload: Subject) -> Iterator[Subject]:
    """Yield the Pods and claims of a workload, up to its first error."""
    owner = Owner(
        workload.kind,
        workload.name,
        fields_at(workload.value, "metadata", "labels"),
        replica_failure(workload.value),
        has_name=workload.has_name,
        has_ended=has_end_condition(kind.entry, workload.value),
    )
    try:
        groups = pod_groups(kind, workload.value)
        templates = [group.template() for group in groups]
        common_owner = replace(owner, value=_without_templates(workload.value, groups))
        for group, template in zip(groups, templates, strict=True):
            group_owner = _count_pods(replace(common_owner, template=template), kind, group)
            yield from _create_pod_and_claims(kind, group, workload, group_owner)
    except ShapeError as error:
        broken = Subject(POD, workload.value, workload.place, workload.namespace, owner, str(error))
        yield replace(broken, file=workload.file, line=workload.line)


def _without_templates(workload: dict[str, Any], groups: list[PodGroup]) -> dict[str, Any]:
    for group in groups:
        workload = changed(workload, (*group.path, *group.keys("template")), None)
    return workload


def _count_pods(owner: Owner, kind: ObjectKind, group: PodGroup) -> Owner:
    """Return the owner with how many Pods of a group it wants, and how many of them are missing."""
    replicas = group.replicas
    desired = replicas
    if is_stopped(kind.entry, owner.value) or is_stopped(group.entry, group.value):
        desired = 0
    elif replicas is None:  # a DaemonSet has the number only in its status
        desired = group.number("scheduled")
    pod_count = group.pods_per_replica if desired is None else max(desired, 0)

    active = group.active
    if active is None and not is_stored(owner.value):
        active = 0
    owner = replace(owner, wanted=pod_count, active=active, is_finishing=group.is_finishing)
    missing_replicas = 0 if desired is None else owner.lacking or 0

    existing = group.number("existing") or 0
    ready = (group.number("ready") or 0) if "ready" in group.entry else existing
    unready = max(min(existing, pod_count) - ready, 0)
    return replace(owner, replicas=replicas, missing=missing_replicas, group=group.name, unready=unready)


def _create_pod_and_claims(kind: ObjectKind, group: PodGroup, workload: Subject, owner: Owner) -> Iterator[Subject]:
    """Yield the first Pod of a template, and the claims created with it."""
    name = workload.stored_name
    if not name:
        raise ShapeError("metadata.name is missing")
    if kind.is_built_in and kind.name in CONTROLLERS:
        controlled = CONTROLLERS[kind.name](name, workload.value)
    else:
        controlled = _of_plain_owner(kind.api_versions[0], kind.name, name, workload.value)

    pod_name = controlled.names.get("name", f"{name}-0")
    claims = _create_claims(workload, group, pod_name) if group.keys("claims") else []
    pod = {
        **_select_unknown(owner.template, "Pod"),
        "apiVersion": "v1",
        "kind": POD,
        "metadata": _create_metadata(owner.template, controlled, workload),
        "spec": _with_volumes(checked_at(owner.template, "spec"), claims),
    }
    pod = without_empty_overhead(pod)

    unchecked = workload.unchecked or group.unchecked
    common = replace(workload, owner=owner, unknown_usage=group.unknown_count, unchecked=unchecked)
    group_path = (*workload.path, *group.path)
    is_running = _has_pods(kind, group, workload) and not owner.missing and not owner.failure
    yield replace(common, kind=POD, value=pod, path=(*group_path, *group.keys("template")), may_exist=is_running)

    for number, (_, claim) in enumerate(claims):
        path = (*group_path, *group.keys("claims"), number)
        # Claims stay when their Pods end, so they may exist even if nothing runs.
        yield replace(common, kind=CLAIM, value=claim, path=path, may_exist=is_stored(workload.value))


def _has_pods(kind: ObjectKind, group: PodGroup, workload: Subject) -> bool:
    """Whether Pods of a group exist. A stored custom resource that does not count them is taken to have some."""
    if kind.is_built_in or "existing" in group.entry:
        return (group.number("existing") or 0) > 0
    return is_stored(workload.value)


def ephemeral_claims(pod: Subject) -> Iterator[Subject]:
    """Yield the claims for the generic ephemeral volumes of a Pod."""
    if pod.error:
        return
    try:
        volumes = objects_at(pod.value, "spec", "volumes")
    except ShapeError:
        return  # the answer about the Pod reports the error

    owner = pod.owner or Owner(pod.kind, pod.name, fields_at(pod.value, "metadata", "labels"), has_name=pod.has_name)
    for number, volume in enumerate(volumes):
        template = at(volume, ("ephemeral", "volumeClaimTemplate"))
        if isinstance(template, dict):
            name = f"{pod.stored_name}-{text_at(volume, 'name')}"
            path = (*pod.path, "spec", "volumes", number, "ephemeral", "volumeClaimTemplate")
            claim = _create_claim(template, name, pod.namespace)
            yield replace(pod, kind=CLAIM, value=claim, owner=owner, path=path)


def _create_metadata(template: dict[str, Any], controlled: Controlled, owner: Subject) -> dict[str, Any]:
    """Return the metadata of a Pod: what it inherits from its template, and what its controller adds."""
    written = template.get("metadata") or {}
    if not isinstance(written, dict):
        raise ShapeError("the metadata of the template is not an object")
    inherited = {key: written[key] for key in ("labels", "annotations", "finalizers") if key in written}
    inherited |= _select_unknown(written, "ObjectMeta")
    _extend_metadata(inherited, "labels", controlled.labels)
    _extend_metadata(inherited, "annotations", controlled.annotations)

    # The UID of an owner in between, such as the ReplicaSet of a Deployment, is unknown.
    version, kind, name = controlled.owner
    uid = text_at(owner.value, "metadata", "uid") if kind == owner.kind else ""
    reference = {
        "apiVersion": version,
        "kind": kind,
        "name": name,
        "uid": uid or _NO_UID,
        "controller": True,
        "blockOwnerDeletion": True,
    }
    return {**controlled.names, "namespace": owner.namespace, "ownerReferences": [reference], **inherited}


def _select_unknown(fields: dict[str, Any], api_type: str) -> dict[str, Any]:
    """Return the fields that Kubernetes lacks. The Pod of a template keeps them, so that they get their warnings."""
    return {name: value for name, value in fields.items() if name not in fields_of(api_type)}


def _extend_metadata(metadata: dict[str, Any], key: str, added: Any) -> None:
    """Add labels or annotations to metadata; invalid ones stay, so that the evaluation reports them."""
    present = metadata.get(key) or {}
    if added and isinstance(added, dict) and isinstance(present, dict):
        metadata[key] = {**present, **added}


def _create_claims(owner: Subject, group: PodGroup, pod_name: str) -> list[tuple[str, dict[str, Any]]]:
    """Return the claims of a StatefulSet's first Pod, each with the name of its template."""
    claims = []
    selector_labels = checked_at(owner.value, "spec", "selector", "matchLabels")
    for template in objects_at(group.value, *group.keys("claims")):
        name = text_at(template, "metadata", "name")
        claim = _create_claim(template, f"{name}-{pod_name}", owner.namespace)
        _extend_metadata(claim["metadata"], "labels", selector_labels)
        claims.append((name, claim))
    return claims


def _create_claim(template: dict[str, Any], name: str, namespace: str) -> dict[str, Any]:
    metadata = fields_at(template, "metadata")
    claim = {"apiVersion": "v1", "kind": CLAIM, "metadata": {**metadata, "name": name, "namespace": namespace}}
    if "spec" in template:
        claim["spec"] = template["spec"]
    return claim


def _with_volumes(spec: Any, claims: list[tuple[str, dict[str, Any]]]) -> Any:
    """Return the spec of a StatefulSet's Pod, with the volumes of its claims before those of the template."""
    if not claims or not isinstance(spec, dict):
        return spec
    names = {name for name, _ in claims}
    claim_volumes = [
        {"name": name, "persistentVolumeClaim": {"claimName": claim["metadata"]["name"]}} for name, claim in claims
    ]
    other_volumes = [volume for volume in objects_at(spec, "volumes") if text_at(volume, "name") not in names]
    return spec | {"volumes": claim_volumes + other_volumes}


def _name_prefix(name: str) -> dict[str, str]:
    """Return the ``generateName`` for the Pods of a controller, without the dash if it would be too long."""
    return {"generateName": f"{name}-" if len(name) < _LONGEST_NAME else name}


def _of_deployment(name: str, _: dict[str, Any]) -> Controlled:
    replica_set = f"{name}-{_HASH}"
    return Controlled(_name_prefix(replica_set), ("apps/v1", "ReplicaSet", replica_set), {"pod-template-hash": _HASH})


def _of_plain_owner(api_version: str, kind: str, name: str, _: dict[str, Any]) -> Controlled:
    return Controlled(_name_prefix(name), (api_version, kind, name))


def _of_daemon_set(name: str, _: dict[str, Any]) -> Controlled:
    labels = {"controller-revision-hash": _HASH, "pod-template-generation": "1"}
    return Controlled(_name_prefix(name), ("apps/v1", "DaemonSet", name), labels)


def _of_stateful_set(name: str, stateful_set: dict[str, Any]) -> Controlled:
    start = checked_at(stateful_set, "spec", "ordinals", "start")
    index = str(start if isinstance(start, int) else 0)
    labels = {
        "apps.kubernetes.io/pod-index": index,
        "controller-revision-hash": f"{name}-{_HASH}",
        "statefulset.kubernetes.io/pod-name": f"{name}-{index}",
    }
    return Controlled(_name_prefix(name) | {"name": f"{name}-{index}"}, ("apps/v1", "StatefulSet", name), labels)


def _of_job(name: str, job: dict[str, Any]) -> Controlled:
    uid = text_at(job, "metadata", "uid") or _NO_UID
    labels = {f"{prefix}job-name": name for prefix in ("", _BATCH)}
    labels |= {f"{prefix}controller-uid": uid for prefix in ("", _BATCH)}
    owner = ("batch/v1", "Job", name)
    if text_at(job, "spec", "completionMode") != "Indexed":
        return Controlled(_name_prefix(name), owner, labels)

    index = {f"{_BATCH}job-completion-index": "0"}
    suffix = "-0-"
    generate_name = name[: _LONGEST_INDEXED - len(suffix)] + suffix
    return Controlled({"generateName": generate_name}, owner, labels=labels | index, annotations=index)


def _of_cron_job(name: str, cron_job: dict[str, Any]) -> Controlled:
    return _of_job(f"{name}-{UNSCHEDULED}", object_at(cron_job, "spec", "jobTemplate"))


CONTROLLERS: Final[dict[str, Callable[[str, dict[str, Any]], Controlled]]] = {
    "Deployment": _of_deployment,
    "ReplicaSet": partial(_of_plain_owner, "apps/v1", "ReplicaSet"),
    "DaemonSet": _of_daemon_set,
    "StatefulSet": _of_stateful_set,
    "ReplicationController": partial(_of_plain_owner, "v1", "ReplicationController"),
    "Job": _of_job,
    "CronJob": _of_cron_job,
}
"""How Kubernetes' own controllers name and label a Pod, from the name of the workload and the workload."""
