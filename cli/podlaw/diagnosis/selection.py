"""Which objects of a cluster to explain."""

from collections.abc import Iterator, Sequence
from typing import Any

from podlaw.cluster.resources import NAMED, Resource
from podlaw.diagnosis.inventory import Inventory, controller_of, uid_of
from podlaw.diagnosis.observation import Observation
from podlaw.diagnosis.symptoms import condition
from podlaw.manifests.json_path import at, steps_of
from podlaw.manifests.kinds import Kinds
from podlaw.manifests.subjects import CLAIM, POD, Subject


def top_level(inventory: Inventory, namespace: str) -> Iterator[Any]:
    """Yield the workloads that no built-in workload controls, and the other Pods and claims that have a problem."""
    objects = [item for resource in NAMED for item in inventory.listing(resource, namespace).items]
    workloads = {uid_of(item) for item in objects if item["kind"] not in (POD, CLAIM)} - {""}
    for item in objects:
        controller = controller_of(item)
        if item["kind"] == CLAIM:
            is_shown = any(symptom.is_failure for symptom in Observation(item, inventory).symptoms)
        elif controller in workloads:
            is_shown = False
        elif item["kind"] == POD:
            is_shown = bool(Observation(item, inventory).symptoms)
        else:
            is_revision = controller and item["kind"].startswith("Replica") and at(item, ("spec", "replicas")) == 0
            is_shown = not is_revision and not condition(item, "Complete")
        if is_shown:
            yield item


def custom_resources(words: Sequence[str], inventory: Inventory, kinds: Kinds) -> Iterator[Resource]:
    """Yield the resources of the custom workloads in the table of kinds that words may name."""
    names = {name for word in words for name in word.lower().partition("/")[0].split(",")}
    stems = {name.partition(".")[0] for name in names if not any(resource.is_called(name) for resource in NAMED)}
    for kind in kinds.by_group.values():
        if kind.is_workload and not kind.is_built_in and {kind.name.lower(), f"{kind.name.lower()}s"} & stems:
            yield from filter(None, (inventory.resource_of(version, kind.name) for version in kind.api_versions))


def idle_remarks(subjects: Sequence[Subject], kinds: Kinds) -> Iterator[str]:
    """Yield why workloads ask for no Pods."""
    for subject in subjects:
        owner = subject.owner
        if subject.kind != POD or owner is None:
            continue
        kind = kinds.find(owner.kind, owner.value)
        flag, status = kind.entry.get("suspend") if kind else None, owner.value.get("status")
        if owner.replicas == 0:
            yield f"{subject.title} has no Pods because spec.replicas is 0."
        elif flag and at(owner.value, steps_of(flag)) is True:
            yield f"{subject.title} starts no Pods because {flag} is true."
        elif at(status, ("observedGeneration",)) and at(status, ("desiredNumberScheduled",)) == 0:
            yield f"{subject.title} has no Pods because no node matches its node selector, affinity and tolerations."
