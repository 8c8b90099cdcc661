"""Compares the answer of the rules with what the cluster does. Where they disagree, the cluster wins.

For example, a quota requires a CPU limit that a template lacks, so the rules reject its Pod. A dry run passes, because
a webhook adds the limit. The rejection then becomes a warning, with a note that says why.

The first of these cases that applies decides::

    the rules   the cluster                                    result
    any         has other constraints than the files           a note, if the dry run differs from the rules
    any         rejects the object                             a note, if the rules do not explain that
    reject      passes the dry run                             the rejection is withdrawn
    reject      has created Pods under the same constraints    the rejection is withdrawn
    reject      has older Pods                                 a note that the next Pod is rejected
    admit       passes the dry run, but reports a failure      a note
"""

from collections.abc import Iterable
from copy import deepcopy
from dataclasses import replace
from typing import Any, Final, NamedTuple

from podlaw.diagnosis.inventory import created_at
from podlaw.diagnosis.live_unit import LiveObject
from podlaw.diagnosis.observation import Observation
from podlaw.diagnosis.questions import added_part
from podlaw.diagnosis.symptoms import Symptom, Topic
from podlaw.manifests.json_path import at, items_at, text_at
from podlaw.manifests.objects.rollouts import ROLLING_KINDS, update_progress
from podlaw.manifests.units.subjects import CLAIM, EXCEEDED_QUOTA, POD, Subject
from podlaw.messages.responses.readable_amounts import readable_sizes
from podlaw.messages.responses.topics import NO_ROOM, FindingTopic, topic_of
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, read_conclusion
from podlaw.workloads.namespace_findings import APPLY, CONTROLLERS
from podlaw.workloads.namespace_request import AMOUNTS

_SHORTAGES: Final = (*NO_ROOM, FindingTopic.UPDATE, FindingTopic.LEFTOVERS)

_LIMIT_STAGES: Final = ("rangeValidation", "quotaValidation", "limitRanger", "resourceQuota")
"""The stages in which LimitRanges and ResourceQuotas reject."""

_DISAGREE: Final = "podlaw and the cluster disagree, and the cluster wins"
_MAY_BE_OUTDATED: Final = "If you have just changed something, --dry-run shows whether the cluster still rejects it."
_MAY_BE_REPAIRED: Final = "A webhook may add what is missing."


class Reconciled(NamedTuple):
    """The answer that holds, and a note if the rules and the cluster disagree."""

    answer: Answer
    note: str = ""


def reconcile(answer: Answer, live: LiveObject, symptoms: Iterable[Symptom], *, is_in_back_off: bool) -> Reconciled:
    """Apply the table above. ``is_in_back_off`` says that the controller still waits, although the quotas have room."""
    subject = answer.subject
    if live.has_new_constraints:
        return Reconciled(answer, _describe_outdated_dry_run(answer))
    if subject.is_rejected_by_cluster:
        return Reconciled(answer, _describe_cluster_rejection(answer, is_in_back_off=is_in_back_off))

    rules_reject = bool(_admission_rejections(answer))
    if rules_reject and _has_passed_dry_run(subject):
        note = f"{_DISAGREE}: the rules reject it, but the dry run passed. {_MAY_BE_REPAIRED}"
        return Reconciled(_withdraw_rejections(answer), note)
    if rules_reject and live.observation and live.pods and not live.is_changed:
        return _reconcile_with_pods(answer, live.observation)

    if _has_passed_dry_run(subject) and any(symptom.topic is Topic.CREATION for symptom in symptoms):
        note = "The dry run of its Pod passed: another object is rejected, or the controller has not tried again."
        return Reconciled(answer, note)
    return Reconciled(answer)


def _has_passed_dry_run(subject: Subject) -> bool:
    return subject.dry_run is not None and not subject.dry_run.message


def _describe_outdated_dry_run(answer: Answer) -> str:
    rules_admit = not answer.refused
    if answer.subject.dry_run is None or _has_passed_dry_run(answer.subject) == rules_admit:
        return ""
    return "The dry run used the LimitRanges and quotas that the cluster has now, not those in the files."


def _describe_cluster_rejection(answer: Answer, *, is_in_back_off: bool) -> str:
    """Say why the cluster rejects what the rules admit. Unlike a dry run, a controller's report can be out of date."""
    has_dry_run = answer.subject.dry_run is not None
    if added := _describe_added_part(answer):  # such as an injected sidecar
        return added if has_dry_run else f"{added} {_MAY_BE_OUTDATED}"
    if _is_cluster_rejection_explained(answer):
        return ""

    disagreement = f"{_DISAGREE}: the rules admit it, but see neither webhooks nor checks beyond resources."
    if has_dry_run:
        return disagreement
    if is_in_back_off:
        return (
            "podlaw finds room now, so the controller is probably still in that back-off."
            " If its next try fails too, --dry-run shows whether a webhook makes the Pod larger."
        )
    return (
        f"{disagreement} If you have just changed a LimitRange or quota, the controller may still be in its back-off."
        " --dry-run shows whether the cluster still rejects it."
    )


def _describe_added_part(answer: Answer) -> str:
    """Return what admission adds to a rejected Pod, with the remedies; "" if the rejection shows nothing of that."""
    subject, verdict = answer.subject, answer.verdict
    if subject.kind != POD or verdict is None or answer.why_not_checked:
        return ""

    evidence = {
        "message": " ".join(subject.cluster_message.split()),
        "pod": subject.value,
        "isAdmitted": not answer.refused,
        "broken": [{"resource": finding.explanation.resource} for finding in answer.refusals],
        "limitRanges": [limit_range.value for limit_range in answer.limit_ranges],
        "quotas": [quota.value for quota in answer.quotas],
        "needs": read_conclusion(verdict, AMOUNTS, []),
    }
    return readable_sizes(added_part(evidence))


def _is_cluster_rejection_explained(answer: Answer) -> bool:
    """Whether the rules predict the cluster's rejection, or it is about a claim of the Pod and not the Pod itself."""
    message = answer.subject.cluster_message
    if answer.refused:
        return True
    if answer.subject.kind == POD and CLAIM.lower() in message:
        return True
    return EXCEEDED_QUOTA in message and any(topic_of(finding) in _SHORTAGES for finding in answer.warnings)


def _reconcile_with_pods(answer: Answer, observation: Observation) -> Reconciled:
    """Explain a rejection of something that runs. Only Pods that are newer than all constraints disprove it."""
    subject = answer.subject
    if subject.kind != POD or not subject.may_exist:
        return Reconciled(answer)

    is_about_constraints = all(finding.stage in _LIMIT_STAGES for finding in _admission_rejections(answer))
    if (
        is_about_constraints
        and _has_pod_newer_than_constraints(observation, answer)
        and _is_rolled_out(observation.value)
    ):
        note = f"{_DISAGREE}: its Pods were created under these LimitRanges and quotas. {_MAY_BE_REPAIRED}"
        return Reconciled(_withdraw_rejections(answer), note)

    if subject.owner is None:
        note = "The Pod exists. The rejection applies if it is created again."
    else:
        note = "Its Pods exist, so the rejection applies to the next one. --dry-run lets the cluster decide."
    return Reconciled(answer, note)


def _is_rolled_out(workload: Any) -> bool:
    """Whether all Pods of a workload are known to have its present template."""
    is_observed = at(workload, ("status", "observedGeneration")) == at(workload, ("metadata", "generation"))
    return is_observed and workload["kind"] in ROLLING_KINDS and not update_progress(workload)


def _has_pod_newer_than_constraints(observation: Observation, answer: Answer) -> bool:
    change_times = [_last_change(limit) for limit in (*answer.limit_ranges, *answer.quotas)]
    if not change_times or "" in change_times:
        return False
    return max(map(created_at, observation.pods)) > max(change_times)


def _last_change(limit: Subject) -> str:
    """Return when a LimitRange or quota was last written, apart from its status; "" if that is unknown."""
    writes = items_at(limit.value, "metadata", "managedFields")
    return max((text_at(write, "time") for write in writes if not text_at(write, "subresource")), default="")


def _withdraw_rejections(answer: Answer) -> Answer:
    """Return a copy in which the API server's rejections are warnings without a fix. Other rejections remain."""
    verdict = deepcopy(answer.verdict) or pb.Verdict()
    result = replace(answer, verdict=verdict)
    for finding in _admission_rejections(result):
        finding.severity = pb.SEVERITY_WARNING
        finding.reported = False
        del finding.changes[:]

    for remaining in result.refusals:
        remaining.reported = True
    if not result.refusals:
        verdict.stage = ""
        verdict.code = 0
    return result


def _admission_rejections(answer: Answer) -> list[pb.Finding]:
    return [finding for finding in answer.refusals if _is_checked_at_admission(finding)]


def _is_checked_at_admission(finding: pb.Finding) -> bool:
    """Whether the API server makes this check when it admits a single object. It does not know house rules."""
    return finding.stage not in (APPLY, CONTROLLERS) and bool(finding.rule.ruleset) and not finding.rule.house
