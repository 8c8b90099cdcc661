"""Merges the deaths of a workload that have one cause, so that it is explained only once.

A death's *aftermath* is the new Pods that the node rejects while the pressure lasts.
"""

from collections.abc import Sequence
from dataclasses import replace

from podlaw.diagnosis.symptoms import Symptom
from podlaw.manifests.objects.names import counted


def merge_related_deaths(symptoms: Sequence[Symptom]) -> list[Symptom]:
    """Return the symptoms without the deaths that another one already explains, failures first."""
    symptoms = _merge_aftermath(symptoms)
    symptoms = _drop_settled(symptoms)
    return _merge_kills(symptoms)


def _merge_aftermath(symptoms: Sequence[Symptom]) -> list[Symptom]:
    """Merge the replacements that a node rejected into the eviction under pressure that came before."""
    merged = list(symptoms)
    rejections = [symptom for symptom in symptoms if symptom.is_aftermath]
    for rejection in rejections:
        for position, eviction in enumerate(merged):
            if _led_to(eviction, rejection):
                if eviction.causes:  # a settled eviction is not explained any further
                    remark = f"After the eviction, the node rejected {counted(rejection.count, 'new Pod')}."
                    merged[position] = _with_cause(eviction, remark)
                merged.remove(rejection)
                break
    return merged


def _led_to(eviction: Symptom, rejection: Symptom) -> bool:
    was_under_pressure = bool(eviction.meaning.short_signal)
    return was_under_pressure and set(rejection.nodes) <= set(eviction.nodes)


def _drop_settled(symptoms: Sequence[Symptom]) -> list[Symptom]:
    """Leave out a death that needs no action if another one with the same topic does."""
    open_topics = {symptom.topic for symptom in symptoms if symptom.advice and symptom.advice.steps}
    return [one for one in symptoms if one.topic not in open_topics or one.advice is None or one.advice.steps]


def _merge_kills(symptoms: Sequence[Symptom]) -> list[Symptom]:
    """Merge the kills that one limit of the whole Pod explains into the kill with the most proposals."""
    by_importance = sorted(symptoms, key=lambda symptom: (not symptom.is_failure, -len(_paths_to_change(symptom))))
    merged: list[Symptom] = []
    for symptom in by_importance:
        for position, earlier in enumerate(merged):
            if _are_kills_at_same_limit(earlier, symptom):
                merged[position] = _with_cause(earlier, f"Container {symptom.container} was killed too.")
                break
        else:
            merged.append(symptom)
    return merged


def _are_kills_at_same_limit(first: Symptom, second: Symptom) -> bool:
    if not first.container or not second.container:
        return False
    return bool(_paths_to_change(first) & _paths_to_change(second))


def _paths_to_change(symptom: Symptom) -> set[str]:
    if symptom.advice is None:
        return set()
    return {proposal.path for proposal in symptom.advice.proposals if proposal.path}


def _with_cause(symptom: Symptom, cause: str) -> Symptom:
    return replace(symptom, causes=(*symptom.causes, cause))
