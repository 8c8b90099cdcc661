"""Diagnoses as data, for ``--output json`` and ``yaml``."""

from collections.abc import Sequence
from typing import Any, Final

from podlaw.cli.output.data import answers_data
from podlaw.cli.output.why_commands import measuring_commands, patch_commands, rejection_commands, retry_commands
from podlaw.diagnosis.advice import Advice
from podlaw.diagnosis.conclusions import Proposal
from podlaw.diagnosis.diagnoses import Diagnosis
from podlaw.diagnosis.symptoms import Symptom
from podlaw.engine.verdict import Outcome
from podlaw.manifests.units.contents import Documents

_FAILING: Final = {"outcome": "failing"}
"""Replaces any outcome but a rejection if the cluster reports a failure."""


def why_data(diagnoses: Sequence[Diagnosis], documents: Documents, cluster_options: str) -> dict[str, Any]:
    """Return the data of ``evaluate``, with what the cluster reports."""
    extra_keys = [_diagnosis_data(diagnosis, cluster_options) for diagnosis in diagnoses]
    data = answers_data([diagnosis.answer for diagnosis in diagnoses], documents, extra_keys)
    is_failing = data["outcome"] != Outcome.REJECTED and any(diagnosis.is_failing for diagnosis in diagnoses)
    return data | _FAILING if is_failing else data


def _diagnosis_data(diagnosis: Diagnosis, cluster_options: str) -> dict[str, Any]:
    namespace = diagnosis.answer.subject.namespace
    data = {
        "symptoms": [_symptom_data(symptom, namespace, cluster_options) for symptom in diagnosis.symptoms],
        "notes": diagnosis.notes,
        "commands": rejection_commands(diagnosis, cluster_options),
        "retry": retry_commands(diagnosis, cluster_options),
    }
    is_failing = diagnosis.is_failing and diagnosis.answer.outcome is not Outcome.REJECTED
    return data | _FAILING if is_failing else data


def _symptom_data(symptom: Symptom, namespace: str, cluster_options: str) -> dict[str, Any]:
    data: dict[str, Any] = {
        "topic": symptom.topic.value,
        "object": symptom.title,
        "container": symptom.container,
        "count": symptom.count,
        "reason": symptom.reason,
        "message": symptom.message,
        "failure": symptom.is_failure,
        "causes": list(symptom.causes),
        "node": symptom.node,
        "nodes": symptom.nodes,
    }
    if symptom.advice:
        data["advice"] = _advice_data(symptom.advice, namespace, cluster_options)
    return data


def _advice_data(advice: Advice, namespace: str, cluster_options: str) -> dict[str, Any]:
    return {
        "cause": advice.cause,
        "role": advice.role,
        "isFix": advice.is_fix,
        "steps": list(advice.steps),
        "changes": list(map(_proposal_data, advice.proposals)),
        "notes": list(advice.notes),
        "commands": list(patch_commands(advice, cluster_options)),
        "measure": list(measuring_commands(advice, namespace, cluster_options)),
    }


def _proposal_data(proposal: Proposal) -> dict[str, str]:
    names = {"holder": proposal.holder, "field": proposal.field, "path": proposal.path}
    return names | {"before": proposal.old, "after": proposal.new, "purpose": proposal.purpose}
