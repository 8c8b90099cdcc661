"""Compares the rejection that a cluster reports with the Pod of the manifest, to find what admission adds."""

import json

from podlaw.diagnosis.questions import added_part
from podlaw.manifests.units.subjects import POD
from podlaw.messages.responses.readable_amounts import readable_sizes
from podlaw.workloads.answer import Answer
from podlaw.workloads.namespace_request import AMOUNTS


def describe_added_part(answer: Answer) -> str:
    """Return what admission adds to a rejected Pod, with the remedies; "" if the rejection shows nothing of that."""
    subject, verdict = answer.subject, answer.verdict
    if subject.kind != POD or verdict is None or answer.why_not_checked:
        return ""

    conclusions = verdict.conclusions.more
    evidence = {
        "message": " ".join(subject.cluster_message.split()),
        "pod": subject.value,
        "isAdmitted": not answer.refused,
        "broken": [{"resource": finding.explanation.resource} for finding in answer.refusals],
        "limitRanges": [limit_range.value for limit_range in answer.limit_ranges],
        "quotas": [quota.value for quota in answer.quotas],
        "needs": json.loads(conclusions[AMOUNTS].json) if AMOUNTS in conclusions else [],
    }
    return readable_sizes(added_part(evidence))
