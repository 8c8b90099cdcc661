"""Counts the Pod that a dry run returned against the quotas, because admission may have added a sidecar to it.

Suppose that a template requests 100m of CPU, and the dry run returns its Pod with a sidecar that requests 50m. The
answer still describes the template, but each replica counts as 150m against the quotas.

If the workload exists, the usage of the quotas already includes the sidecars of its old Pods. So the old template gets
a sidecar too, in ``state.as_admitted``. Otherwise, an update would seem to need 50m more for each replica.
"""

from collections.abc import Iterable, Iterator, Mapping
from copy import deepcopy
from dataclasses import replace
from typing import Any, Final

from podlaw.diagnosis.inventory import created_at
from podlaw.diagnosis.live_unit import LiveObject, LiveUnit
from podlaw.evaluation.doubts.injected_sidecars import INJECTED
from podlaw.manifests.json_path import changed, items_at, text_at
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import POD, Subject, containers
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, Ask
from podlaw.workloads.ignoring import drop_ignored
from podlaw.workloads.namespace_request import AMOUNTS
from podlaw.workloads.single_objects import single_answers

_ABOUT_QUOTAS: Final = (AMOUNTS, "quotaRoom")


def count_returned_pods(singles: Iterable[Answer], live_units: Mapping[str, LiveUnit], ask: Ask) -> Iterator[Answer]:
    """Yield the answers about single objects, with the quota usage of the Pods that the API server returned.

    For a workload that exists, this also records in its unit what the quotas count for it now.
    """
    for answer in singles:
        live_unit = live_units[answer.unit]
        yield _count_returned_pod(answer, live_unit.unit, live_unit.find(answer.subject), ask)


def without_sidecar_doubt(answer: Answer) -> Answer:
    """Return an answer without the warning that recommends a dry run, if a dry run has shown the sidecar."""
    returned = _find_returned_pod(answer.subject)
    if answer.verdict is None or len(containers(returned)) <= len(containers(answer.subject.value)):
        return answer
    return replace(answer, verdict=drop_ignored(deepcopy(answer.verdict), {INJECTED}))


def _find_returned_pod(subject: Subject) -> dict[str, Any]:
    return subject.dry_run.pod if subject.kind == POD and subject.dry_run is not None else {}


def _count_returned_pod(answer: Answer, unit: Documents, live: LiveObject, ask: Ask) -> Answer:
    """Evaluate the returned Pod, and copy its conclusions about quotas into the answer about the manifest."""
    subject = answer.subject
    returned = _find_returned_pod(subject)
    previous = unit.state.previous.get(subject.object_key)
    is_existing_pod = subject.owner is None and previous is not None
    if not returned or answer.verdict is None or is_existing_pod:
        return answer

    pod = subject.value | {"spec": returned["spec"]}
    if live.has_new_constraints and any(limit_range.source for limit_range in answer.limit_ranges):
        pod = _with_added_containers(subject.value, subject.value, returned)  # the dry run has the old defaults
    request = pb.EvaluateRequest(kubernetes=answer.verdict.kubernetes)
    admitted = next(single_answers(replace(unit, subjects=[replace(subject, value=pod)]), request, ask))
    if live.has_new_constraints and not answer.refused:
        answer = answer.with_findings(_warn_of_rejections(admitted))

    usage = _read_quota_conclusions(admitted)
    if not usage or usage == _read_quota_conclusions(answer):
        return answer

    if previous is not None:
        old_subjects = unit.state.as_admitted.get(subject.object_key, previous.subjects)
        unit.state.as_admitted[subject.object_key] = [_as_admitted(old, subject, live.pods) for old in old_subjects]

    verdict = deepcopy(answer.verdict) or pb.Verdict()
    for name, conclusion in usage.items():
        verdict.conclusions.more[name].CopyFrom(conclusion)
    is_repaired = answer.refused and not admitted.refused  # admission adds what the manifest lacks
    return answer.counted_as(verdict) if is_repaired else replace(answer, verdict=verdict)


def _read_quota_conclusions(answer: Answer) -> dict[str, Any]:
    conclusions = (answer.verdict or pb.Verdict()).conclusions.more
    return {name: conclusions[name] for name in _ABOUT_QUOTAS if name in conclusions}


def _warn_of_rejections(admitted: Answer) -> Iterator[pb.Finding]:
    """Yield why the constraints in the files reject the returned Pod. The dry run did not apply them."""
    for rejection in admitted.refusals:
        if not rejection.rule.house:
            summary = (
                f"the Pod of the dry run is rejected once the files are applied: {rejection.summary}."
                " Correct the amounts in the injector, or relax the LimitRange or quota"
            )
            yield pb.Finding(name=rejection.name, severity=pb.SEVERITY_WARNING, summary=summary)


def _as_admitted(old: Subject, new: Subject, running: list[Any]) -> Subject:
    """Return the Pod of a stored template with what admission added, since the usage of the quotas includes that."""
    if old.kind != POD or old.title != new.title:
        return old
    returned = _find_returned_pod(new)
    if old.value == new.value:  # no Pod is replaced, so only further replicas need room
        return replace(old, value=old.value | {"spec": returned["spec"]})

    has_one_template = new.owner is not None and not new.owner.group
    if running and has_one_template:
        return replace(old, value=min(running, key=created_at))
    return replace(old, value=_with_added_containers(old.value, new.value, returned))


def _with_added_containers(pod: dict[str, Any], sent: Any, returned: Any) -> dict[str, Any]:
    """Return a Pod with the containers that admission added to the one that was sent."""
    known = {text_at(container, "name") for value in (pod, sent) for container in containers(value).values()}
    for key in ("initContainers", "containers"):
        if added := [item for item in items_at(returned, "spec", key) if text_at(item, "name") not in known]:
            pod = changed(pod, ("spec", key), [*items_at(pod, "spec", key), *added])
    return pod
