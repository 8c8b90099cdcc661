"""Looks up the objects of a unit in the cluster, and tells the unit which of their Pods exist already.

For example, a Deployment that has all its three Pods fills a quota for three Pods. Taken as a new object, it would be
rejected. So its Pod is marked with ``may_exist``, which says that the quotas may be counting it already.

A subject without a ``source`` comes from the cluster and not from a file.
"""

from dataclasses import replace
from typing import Any, Final

from podlaw.cluster.resources import NODES, PODS
from podlaw.diagnosis.inventory import Inventory
from podlaw.diagnosis.new_constraints import namespaces_with_new_constraints
from podlaw.diagnosis.observation import Observation
from podlaw.diagnosis.updates import immutable_change
from podlaw.engine.values.records import Record
from podlaw.manifests.json_path import at, changed
from podlaw.manifests.objects.pod_groups import has_ended
from podlaw.manifests.objects.rollouts import update_progress
from podlaw.manifests.objects.workloads import subjects_of
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.state import Previous
from podlaw.manifests.units.subjects import CLAIM, QUOTA, ObjectKey, Owner, Subject
from podlaw.workloads.placing.pod_identity import is_daemon

_POD_COUNT: Final = ("spec", "hard", "count/pods")


class LiveObject(Record, frozen=True):
    """What the cluster reports about an object, and what the files would change for it."""

    observation: Observation | None = None
    """None if the cluster does not have the object."""
    is_changed: bool = False
    """Whether a file changes its spec."""
    immutable_change: str = ""
    """Why that change may be invalid."""
    has_new_constraints: bool = False
    """Whether the files add or change a LimitRange, a quota or a class for its namespace."""

    @property
    def may_be_fixed(self) -> bool:
        """Whether the files change the object or its constraints, so that today's failures say nothing about them."""
        return self.is_changed or self.has_new_constraints

    @property
    def pods(self) -> list[Any]:
        """Its Pods that have not ended."""
        return self.observation.pods if self.observation else []


class LiveUnit(Record, frozen=True):
    """A unit, and the state of its objects in the cluster."""

    unit: Documents
    objects: dict[ObjectKey, LiveObject]
    namespaces_with_new_constraints: set[str]

    def find(self, subject: Subject) -> LiveObject:
        """Return the state of the object that a subject is, or is created by."""
        live = self.objects.get(subject.object_key) or LiveObject()
        return replace(live, has_new_constraints=subject.namespace in self.namespaces_with_new_constraints)


def add_cluster_state(unit: Documents, inventory: Inventory) -> LiveUnit:
    """Record in a unit what the quotas count already, and return all that was read. Call this before evaluating it."""
    namespaces = namespaces_with_new_constraints(unit, inventory)
    objects: dict[ObjectKey, LiveObject] = {}
    for item in unit.state.objects:
        key = item.object_key
        known = objects.get(key) or LiveObject()  # a unit can have an object twice
        objects[key] = _observe(item, unit.state.previous.get(key), inventory, known)
        if old_revision := _find_old_revision(item, objects[key].observation):
            unit.state.previous[key] = old_revision

    live_unit = LiveUnit(unit, objects, namespaces)
    unit.subjects = [_mark_existing(subject, live_unit.find(subject)) for subject in unit.subjects]
    unit.state.finished_pods.update(_count_finished_pods(unit, inventory))
    if any(is_daemon(subject) and subject.source for subject in unit.subjects):  # a stored one reports its Nodes
        unit.state.shared_nodes = [*inventory.listing(NODES).items, *unit.state.shared_nodes]
    return live_unit


def _observe(item: Subject, previous: Previous | None, inventory: Inventory, known: LiveObject) -> LiveObject:
    """Collect the symptoms of an object; for one from a file, those of its stored version."""
    if item.source is None:
        return replace(known, observation=Observation({"kind": item.kind, **item.value}, inventory))
    if previous is None or not previous.subjects:
        return known

    observation = Observation(previous.value, inventory)
    if item.value.get("spec") == previous.value.get("spec"):
        return replace(known, observation=observation)
    return LiveObject(observation, is_changed=True, immutable_change=immutable_change(item, previous.value))


def _find_old_revision(item: Subject, observation: Observation | None) -> Previous | None:
    """Return a Deployment with its old template while its update has no new Pod: the quotas still count that one."""
    if observation is None:
        return None
    workload = observation.value
    revisions = [child for child in observation.descendants.values() if at(child, ("status", "replicas"))]
    has_new_pod = at(workload, ("status", "updatedReplicas"))
    if not revisions or not update_progress(workload) or has_new_pod:
        return None

    old_workload = changed(workload, ("spec", "template"), revisions[0]["spec"]["template"])
    return Previous(old_workload, subjects=list(subjects_of(replace(item, value=old_workload))))


def _mark_existing(subject: Subject, live: LiveObject) -> Subject:
    """Mark whether the Pod or claim of a workload may exist, and why its controller cannot create it."""
    observation = live.observation
    owner = subject.owner
    if observation is None or owner is None:
        return subject

    if subject.kind == CLAIM:
        # The controller's message can name the claim of any replica.
        name_without_ordinal = subject.name.rpartition("-")[0]
        is_rejected = f'"{name_without_ordinal}-' in observation.rejection
        return replace(subject, may_exist=subject.may_exist and not is_rejected)

    may_exist = subject.may_exist or _is_idle(owner) or _has_counted_pods(owner, observation, live.is_changed)
    failure = "" if live.may_be_fixed else observation.rejection
    return replace(subject, may_exist=may_exist, owner=replace(owner, failure=failure, is_observed=True))


def _is_idle(workload: Owner) -> bool:
    """Whether a workload without a number of replicas should run no Pod now, as a suspended Job."""
    return workload.replicas is None and not workload.wanted


def _has_counted_pods(workload: Owner, observation: Observation, is_changed: bool) -> bool:
    """Whether a workload has all its Pods, or has some that a change of its spec may replace."""
    has_pods = bool(observation.pods or at(observation.value, ("status", "replicas")))
    has_all_replicas = not workload.missing
    return has_pods and (has_all_replicas or is_changed)


def _count_finished_pods(unit: Documents, inventory: Inventory) -> dict[str, int]:
    """Return the number of finished Pods in each namespace where a quota has ``count/pods``, which counts them too."""
    counts = {}
    for namespace in {subject.namespace for subject in unit.subjects}:
        if any(at(quota.value, _POD_COUNT) for quota in unit.state.constraints_in(namespace, QUOTA)):
            pods = inventory.listing(PODS, namespace).where(("metadata", "namespace"), namespace)
            counts[namespace] = sum(map(has_ended, pods))
    return counts
