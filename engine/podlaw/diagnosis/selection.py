"""Selects the objects of a cluster that ``podlaw why`` explains."""

from collections.abc import Iterator, Sequence
from itertools import takewhile
from typing import Any

from podlaw.cluster.resources import NAMED, PODS, Resource, wanted
from podlaw.diagnosis.death_list import DeathList
from podlaw.diagnosis.inventory import BUILT_IN, Inventory, controller_of, name_of, uid_of
from podlaw.diagnosis.observation import Observation
from podlaw.diagnosis.owners import owners_of
from podlaw.diagnosis.symptoms import Symptom, is_scaled_to_zero
from podlaw.manifests.json_path import at, steps_of, text_at
from podlaw.manifests.objects.kinds import Kinds
from podlaw.manifests.objects.pod_groups import condition
from podlaw.manifests.units.subjects import CLAIM, POD, Subject


def top_level(inventory: Inventory, namespace: str) -> Iterator[Any]:
    """Yield the workloads that no built-in workload controls, and the other Pods and claims that have a problem.

    If there are none of these, yield the healthy Pods.
    """
    objects = list(_built_in_objects(inventory, namespace))
    workload_uids = {uid_of(item) for item in objects if item["kind"] not in (POD, CLAIM)} - {""}
    independent = [item for item in objects if item["kind"] == CLAIM or controller_of(item) not in workload_uids]
    selected = [item for item in independent if _is_worth_showing(item, inventory)]
    yield from selected or inventory.listing(PODS, namespace).items


def gone_pods(inventory: Inventory, namespace: str) -> list[tuple[Symptom, Any]]:
    """Return the evictions of Pods that no longer exist, each with its top-level workload, or None.

    Only events are left of such a Pod, so its workload is inferred from its name.
    """
    evictions = DeathList(inventory, namespace).evictions_of_gone_pods()
    if not evictions:
        return []

    workloads_by_pod: dict[str, Any] = {}
    for workload in filter(_creates_pods, _built_in_objects(inventory, namespace)):
        deaths = DeathList(inventory, text_at(workload, "metadata", "namespace"))
        for eviction in deaths.evictions_gone_from(workload):
            workloads_by_pod[uid_of(eviction.value)] = _highest_built_in_owner(workload, inventory)
    return [(eviction, workloads_by_pod.get(uid_of(eviction.value))) for eviction in evictions]


def owned_by(owner: Any, inventory: Inventory) -> Iterator[Any]:
    """Yield the highest built-in workloads and Pods that belong to a custom resource."""
    for item in _built_in_objects(inventory, text_at(owner, "metadata", "namespace")):
        custom_owners = takewhile(lambda parent: not _is_built_in(parent), owners_of(item, inventory))
        if uid_of(owner) in map(uid_of, custom_owners) and _is_current(item, inventory):
            yield item


def _built_in_objects(inventory: Inventory, namespace: str) -> Iterator[Any]:
    for resource in NAMED:
        yield from inventory.listing(resource, namespace).items


def _is_built_in(item: Any) -> bool:
    return item["kind"].lower() in BUILT_IN


def _creates_pods(item: Any) -> bool:
    """Whether an object creates Pods itself. A Deployment leaves that to its ReplicaSets."""
    return bool(at(item, ("spec", "template"))) and item["kind"] != "Deployment"


def _highest_built_in_owner(workload: Any, inventory: Inventory) -> Any:
    """Return the top of a workload's chain of built-in owners, which may be the workload itself."""
    highest = workload
    for owner in takewhile(_is_built_in, owners_of(workload, inventory)):
        if "spec" in owner:  # an owner that cannot be read has none
            highest = owner
    return highest


def _is_worth_showing(item: Any, inventory: Inventory) -> bool:
    if item["kind"] == POD:
        return bool(Observation(item, inventory).symptoms)
    return _is_current(item, inventory)


def _is_current(item: Any, inventory: Inventory) -> bool:
    """Whether an object still matters: an old revision does not, and a claim or complete Job only if it fails."""
    if item["kind"] == CLAIM or condition(item, "Complete"):
        return any(symptom.is_failure for symptom in Observation(item, inventory).symptoms)
    is_revision = controller_of(item) and item["kind"].startswith("Replica")
    return not is_revision or not is_scaled_to_zero(item)


def custom_resources(words: Sequence[str], inventory: Inventory, kinds: Kinds) -> Iterator[Resource]:
    """Yield the resources of the custom workloads that a command line may name, among those in the table of kinds."""
    names = {kind.lower().partition(".")[0] for kind in _unknown_kinds(words, NAMED)}
    for kind in kinds.by_group.values():
        singular = kind.name.lower()
        is_named = singular in names or f"{singular}s" in names
        if is_named and kind.is_workload and not kind.is_built_in:
            for api_version in kind.api_versions:
                if resource := inventory.resource_of(api_version, kind.name):
                    yield resource


def _unknown_kinds(words: Sequence[str], known: Sequence[Resource]) -> list[str]:
    """Return the kinds on a command line that are none of the ``known`` ones, such as ``rollouts.argoproj.io``."""
    if any("/" in word for word in words):
        kinds = [word.partition("/")[0] for word in words]  # KIND/NAME KIND/NAME
    else:
        kinds = words[0].split(",")  # KIND,KIND NAME
    return [kind for kind in dict.fromkeys(kinds) if not any(resource.is_called(kind) for resource in known)]


def other_resources(words: Sequence[str], known: Sequence[Resource], inventory: Inventory) -> Iterator[Resource]:
    """Ask the cluster for the resources that a command line names, and that are neither built in nor ``known``."""
    for kind in _unknown_kinds(words, [*NAMED, *known]):
        if resource := inventory.custom_resource(kind):
            yield resource


def named_custom_objects(words: Sequence[str], namespace: str, inventory: Inventory, kinds: Kinds) -> Iterator[Any]:
    """Yield the objects of custom resources that a command line names, whether they are workloads or not."""
    resources = list(custom_resources(words, inventory, kinds))
    resources += list(other_resources(words, resources, inventory))
    for target in wanted(words, resources):
        if target.resource in resources:
            objects = inventory.listing(target.resource, namespace).items
            yield from (item for item in objects if target.name in ("", name_of(item)))


def idle_remarks(subjects: Sequence[Subject], kinds: Kinds) -> Iterator[str]:
    """Yield why workloads ask for no Pods."""
    for subject in subjects:
        owner = subject.owner
        if subject.kind != POD or owner is None:
            continue
        kind = kinds.find(owner.kind, owner.value)
        suspend_field = kind.entry.get("suspend") if kind else None
        status = owner.value.get("status")

        if owner.replicas == 0:
            yield f"{subject.title} has no Pods because spec.replicas is 0."
        elif suspend_field and at(owner.value, steps_of(suspend_field)) is True:
            yield f"{subject.title} starts no Pods because {suspend_field} is true."
        # A DaemonSet that its controller has seen.
        elif at(status, ("observedGeneration",)) and at(status, ("desiredNumberScheduled",)) == 0:
            yield f"{subject.title} has no Pods because no node matches its node selector, affinity and tolerations."
