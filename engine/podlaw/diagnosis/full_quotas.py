"""Lets a full quota reject a running workload if, and only if, the workload needs one more Pod.

Suppose that a Deployment has three Pods, and a quota allows three. The rules only warn about such a workload.

- If nothing changes, it stays admitted. A dry run fails, but only because it tries to add a fourth Pod.
- If a file asks for four replicas, the warning about the replicas becomes a rejection.
- If it has a new template, or its controller reports the quota, so does a warning about a stuck update.
"""

from copy import deepcopy
from dataclasses import replace
from typing import Final

from podlaw.diagnosis.live_unit import LiveUnit
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import EXCEEDED_QUOTA, DryRun, Subject
from podlaw.messages.responses.topics import FindingTopic, topic_of
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer

_ROOM: Final = "quotaRoom"


def apply_quota_room(answer: Answer, live_unit: LiveUnit) -> Answer:
    """Return the answer about a running workload, corrected as described above. Other answers stay as they are."""
    subject = answer.subject
    if answer.verdict is None or subject.owner is None or not subject.may_exist:
        return answer

    is_full = _is_quota_full(answer.verdict)
    is_changed = live_unit.find(subject).is_changed
    controller_reports_quota = EXCEEDED_QUOTA in subject.owner.failure
    if is_full and (controller_reports_quota or _has_new_template(subject, live_unit.unit)):
        answer = _reject_for(answer, {FindingTopic.REPLICAS, FindingTopic.STUCK_UPDATE})
    elif is_full and is_changed:
        answer = _reject_for(answer, {FindingTopic.REPLICAS})

    if controller_reports_quota or answer.refused:
        return answer
    return _excuse_dry_run(answer, should_have_fit=is_changed and not is_full)


def _is_quota_full(verdict: pb.Verdict) -> bool:
    """Whether some quota has room for no further Pod."""
    conclusions = verdict.conclusions.more
    return _ROOM in conclusions and "0" in conclusions[_ROOM].entries.values()


def _has_new_template(subject: Subject, unit: Documents) -> bool:
    previous = unit.state.previous.get(subject.object_key)
    return previous is not None and all(subject.value != old.value for old in previous.subjects)


def _reject_for(answer: Answer, topics: set[str]) -> Answer:
    """Return a copy of an answer in which the warnings about these topics are rejections."""
    result = replace(answer, verdict=deepcopy(answer.verdict))
    for finding in result.warnings:
        if topic_of(finding) in topics:
            finding.severity = pb.SEVERITY_REFUSED
            finding.reported = True
            finding.message = ""
    return result


def _excuse_dry_run(answer: Answer, *, should_have_fit: bool) -> Answer:
    """Turn a quota's rejection of the dry run into a note: the dry run adds a Pod to those that exist.

    If podlaw expected room even for that Pod, the answer counts as not checked.
    """
    dry_run = answer.subject.dry_run
    if dry_run is None or EXCEEDED_QUOTA not in dry_run.message:
        return answer

    note = f"a quota does not allow one more in addition to those that exist: {dry_run.message}"
    subject = replace(answer.subject, dry_run=DryRun(note=note))
    reason = "in the dry run, a quota has less left than podlaw expects" if should_have_fit else ""
    return replace(answer, subject=subject, why_not_checked=answer.why_not_checked or reason)
