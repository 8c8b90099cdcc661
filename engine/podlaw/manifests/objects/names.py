"""Names objects as people do: a Pod has the name of the workload that creates it."""

import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from datetime import UTC, datetime
from typing import Any, Final, NamedTuple

from podlaw.engine.values.wording import plural
from podlaw.manifests.json_path import at, items_at, text_at
from podlaw.manifests.objects.kinds import parent_kinds

UNSCHEDULED: Final = "0" * 8
"""Stands for the scheduled time in the name of a Job that podlaw makes from the template of a CronJob."""

UNCONFIRMED: Final = "podlawUnconfirmed"
"""Marks, in place of ``controller``, the reference to a workload that may or may not have created the ``owner``."""

_JOB_OF_CRON_JOB: Final = re.compile(r".+-([0-9]{8})")
"""The name of a CronJob's Job ends with its scheduled time, in minutes since 1970."""
_SCHEDULED_YEARS: Final = range(2021, 2060)
"""Kubernetes has named Jobs like this since 2021. Read as minutes, a date such as 20261216 is in 2008."""
_MAX_NAMES: Final = 3


class ObjectName(NamedTuple):
    """Kind, namespace and name of an object; "" where one is unknown."""

    kind: str
    namespace: str
    name: str


def namespace_and_name(value: Any) -> tuple[str, str]:
    """Return the namespace and the name of an object, "" where one is missing or not a text."""
    return text_at(value, "metadata", "namespace"), text_at(value, "metadata", "name")


def pod_key(value: Any) -> tuple[str, str]:
    """Like :func:`namespace_and_name`, but a missing namespace is "default", as for a Pod on a node."""
    return text_at(value, "metadata", "namespace") or "default", text_at(value, "metadata", "name")


def full_name(value: Any) -> str:
    """Return the name of an object, with its namespace if it has one."""
    return "/".join(part for part in namespace_and_name(value) if part)


def names_in_rules(pods: Iterable[Any]) -> list[str]:
    """Return the name that rules use for each Pod: with the namespace if the name alone is ambiguous."""
    identities = [namespace_and_name(pod) for pod in pods]
    namespace_counts = Counter(name for _, name in set(identities))
    return [f"{namespace}/{name}" if namespace_counts[name] > 1 else name for namespace, name in identities]


def controller_references(value: Any) -> list[dict[str, Any]]:
    """Return the ``ownerReferences`` that name the controller of an object. A valid object has at most one."""
    references = items_at(value, "metadata", "ownerReferences")
    return [owner for owner in references if isinstance(owner, dict) and owner.get("controller") is True]


def object_name(value: Any, kind: str, owner: Any = None) -> ObjectName:
    """Return the name of an object, or that of its owner, if it has one.

    ``owner`` is the workload. Without it, the ``ownerReferences`` of the object name the controller; a ReplicaSet whose
    name ends with a Pod template hash belongs to a Deployment.
    """
    namespace = text_at(value, "metadata", "namespace")
    if isinstance(owner, dict) and owner:
        return ObjectName(text_at(owner, "kind"), namespace, text_at(owner, "metadata", "name"))

    if controllers := controller_references(value):
        return _name_controller(controllers[0], text_at(value, "metadata", "labels", "pod-template-hash"), namespace)

    name = text_at(value, "metadata", "name") or text_at(value, "metadata", "generateName")
    return ObjectName(text_at(value, "kind") or kind, namespace, name)


def _name_controller(reference: dict[str, Any], template_hash: str, namespace: str) -> ObjectName:
    kind = text_at(reference, "kind")
    name = text_at(reference, "name")
    ending = f"-{template_hash}"
    if kind == "ReplicaSet" and template_hash and name.endswith(ending):
        return ObjectName("Deployment", namespace, name.removesuffix(ending))
    return ObjectName(kind, namespace, name)


def workload_name(value: Any, kind: str) -> ObjectName:
    """Return the name that all replicas and runs share.

    It is that of :func:`object_name`, but the Jobs of a CronJob count as one, and so does a static Pod on all nodes.
    """
    owner = object_name(value, kind)
    if owner.kind == "Job" and (scheduled_time(owner.name) or owner.name.endswith(f"-{UNSCHEDULED}")):
        return owner._replace(kind="CronJob", name=owner.name.rpartition("-")[0])
    if owner.kind == "ReplicaSet" and (revision := text_at(value, "metadata", "labels", "rollouts-pod-template-hash")):
        return owner._replace(kind="Rollout", name=owner.name.removesuffix(f"-{revision}"))
    if owner.kind == "Node":  # the name of a static Pod ends with that of its node
        return owner._replace(kind=kind, name=text_at(value, "metadata", "name").removesuffix(f"-{owner.name}"))
    return owner


def workload_title(value: Any, kind: str, namespace: str = "") -> str:
    """Return the title of the workload that an object belongs to; without one, its own title."""
    workload = workload_name(value, kind)
    return f"{workload.kind} {namespace or workload.namespace or 'default'}/{workload.name}"


def scheduled_time(job_name: str) -> datetime | None:
    """Return when a CronJob would have scheduled a Job of this name; None for other numbers, such as 20261230."""
    match = _JOB_OF_CRON_JOB.fullmatch(job_name)
    if match is None:
        return None
    time = datetime.fromtimestamp(int(match[1]) * 60, UTC)
    return time if time.year in _SCHEDULED_YEARS else None


def owner_of(pod: Any) -> dict[str, Any] | None:
    """Return the workload that the metadata of a Pod names, as far as it is known from there; None if it names none."""
    if not at(pod, ("metadata", "ownerReferences")):
        return None
    workload = workload_name(pod, "Pod")
    if workload.kind == "Pod":
        return None

    metadata: dict[str, Any] = {"name": workload.name}
    if workload.kind == "Job":  # `kubectl create job --from=cronjob/...` gives it any name
        creators = parent_kinds()[workload.kind]
        metadata["ownerReferences"] = [{"kind": kind, "name": workload.name, UNCONFIRMED: True} for kind in creators]
    return {"kind": workload.kind, "metadata": metadata}


def listed(names: Sequence[str]) -> str:
    """Return the first few names, and how many more there are."""
    more = f" and {len(names) - _MAX_NAMES} more" if len(names) > _MAX_NAMES else ""
    return ", ".join(names[:_MAX_NAMES]) + more


def counted(number: int, what: str) -> str:
    """Return the number with its noun as commands print it, such as `1,200 Pods`. Rules write no comma."""
    return plural(number, what, separator=",")


def amounts(found: Mapping[str, str]) -> str:
    """Return a resource list as text, such as ``cpu 1, memory 2Gi``."""
    return ", ".join(f"{name} {found[name]}" for name in sorted(found))
