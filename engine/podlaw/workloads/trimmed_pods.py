"""Finds the running Pods of an export that lacks their UIDs, so that no quota counts them twice.

Such a *trimmed* Pod has a controller and a node. Suppose that the rules count it as 1 of ``pods`` and 500m of
``requests.cpu`` in a quota. If that quota reports usage of both, the Pod is taken to be a part of it. If it reports
no usage of one, it has not counted the Pod yet, and the Pod counts as new.
"""

from dataclasses import replace
from typing import Any

from podlaw.manifests.json_path import changed
from podlaw.manifests.objects.stored_pods import is_bound_replica, is_stored
from podlaw.manifests.problems.empty_amounts import documents_as_applied
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import POD, Subject, reset_usage
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, Ask
from podlaw.workloads.double_counting import keys_in_use
from podlaw.workloads.namespace_request import read_quota_usage
from podlaw.workloads.single_objects import single_answers


def find_running_trimmed_pods(unit: Documents, options: pb.EvaluateRequest, ask: Ask) -> list[Subject]:
    """Return the trimmed Pods of a unit that all their quotas have counted."""
    trimmed = dict.fromkeys(filter(_is_trimmed, (*unit.subjects, *unit.state.objects)))
    without_quotas = [pod for pod in trimmed if not unit.quotas_of(pod)]
    with_quotas = [pod for pod in trimmed if unit.quotas_of(pod)]
    if not with_quotas:
        return without_quotas

    # The rules leave out a key whose usage is unknown, so they are asked about an empty namespace.
    empty = documents_as_applied(unit, reset_usage)
    answers = single_answers(replace(empty, subjects=with_quotas), options, ask)
    return without_quotas + [answer.subject for answer in answers if _is_counted(answer, unit)]


def with_stand_in_uid(subject: Subject) -> Any:
    """Return a manifest for the rules about namespaces, which recognize an existing Pod by its UID."""
    if subject.may_exist and _is_trimmed(subject):
        return changed(subject.value, ("metadata", "uid"), subject.name)
    return subject.value


def _is_counted(answer: Answer, unit: Documents) -> bool:
    """Whether the quotas of a unit report usage of all that a Pod takes of them."""
    taken = read_quota_usage(answer.verdict or pb.Verdict())
    return set(taken) <= keys_in_use(unit.quotas_of(answer.subject))


def _is_trimmed(subject: Subject) -> bool:
    is_single_pod = subject.kind == POD and subject.owner is None
    return is_single_pod and not is_stored(subject.value) and is_bound_replica(subject.value)
