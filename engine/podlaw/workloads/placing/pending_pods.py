"""Lets the scheduler's own word on a pending Pod overrule the room that podlaw has found for it."""

from collections import defaultdict
from collections.abc import Iterable
from typing import Final

from podlaw.evaluation.doubts.withdrawal import leave_fit_open
from podlaw.manifests.objects.stored_pods import is_stored
from podlaw.manifests.units.subjects import Subject
from podlaw.messages.responses.outcome import has_room
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer
from podlaw.workloads.placing.running_replicas import find_workloads
from podlaw.workloads.placing.template_changes import is_made_from
from podlaw.workloads.placing.update_warnings import find_room_warnings

_INCOMPLETE: Final = "is incomplete or out of date: the scheduler has found no room"


def withdraw_fits(pending: Iterable[Subject], answers: Iterable[Answer]) -> None:
    """Do not say that a pending Pod fits, nor that the stored template does from which it was made.

    The scheduler has found no room, so the files lack some Pods of the Nodes. This edits the verdicts.
    """
    pods_by_object = defaultdict(list)
    for pod in pending:
        for key in (pod.object_key, *find_workloads(pod.value)):
            pods_by_object[key].append(pod.value)

    for answer in answers:
        pods = pods_by_object.get(answer.subject.object_key)
        if not pods or answer.verdict is None or not has_room(answer.verdict.on_node):
            continue
        owner = answer.subject.owner
        is_waiting = owner is None or (
            is_stored(owner.value) and any(is_made_from(pod, owner.template) for pod in pods)
        )
        if is_waiting and not find_room_warnings(answer.verdict.on_node):
            leave_fit_open(answer.verdict.on_node, pb.Unknown(part="fit", input="node.pods", reason=_INCOMPLETE))
