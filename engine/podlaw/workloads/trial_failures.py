"""Finds out why objects fail a trial, and avoids repeating the trials that have passed.

A repository may have a hundred namespaces whose LimitRanges differ only in their names. A Pod that passes in one of
them passes in all. Failures are not remembered, because their reasons name the LimitRange or quota.
"""

from collections.abc import Hashable, Iterable, Sequence

from podlaw.analysis.orders import RANDOM_ORDER
from podlaw.manifests.json_path import fields_at, text_at
from podlaw.manifests.units.state import OBJECT_INPUTS
from podlaw.manifests.units.subjects import Subject, reset_usage
from podlaw.messages.responses.findings import labelled
from podlaw.messages.responses.outcome import CAUSE
from podlaw.workloads.trials import Trials


class FailureFinder:
    """Tries the objects of one unit under LimitRanges and quotas, which are called constraints here."""

    def __init__(self, trials: Trials) -> None:
        self._trials = trials
        self._passed_alone: set[Hashable] = set()
        self._passed_together: set[Hashable] = set()

    def find_rejection(self, subject: Subject, constraints: Sequence[Subject]) -> str | None:
        """Return why constraints reject a Pod or claim, even if they do so only in one order of the LimitRanges."""
        key = _key_of_admission(subject, constraints)
        if key in self._passed_alone:
            return None

        answer = self._trials.evaluate(subject, constraints)
        in_other_order = [one for one in answer.findings if one.explanation.more.get(CAUSE) == RANDOM_ORDER.finding]
        if rejections := answer.refusals or in_other_order:
            return labelled(rejections[0])
        self._passed_alone.add(key)
        return None

    def find_shortage(self, namespace: str, objects: Sequence[Subject], constraints: Sequence[Subject]) -> str | None:
        """Return how the quotas lack room for all objects together."""
        emptied = list(map(reset_usage, constraints))  # the usage that a quota reports may include these objects
        namespace_in_use = self._trials.find_namespace_in_use(constraints)
        key = tuple(map(_key_of_demand, objects)), key_of_constraints(constraints), namespace_in_use
        if key in self._passed_together:
            return None

        # Running Pods still take room. Their usage is listed under their namespace, so the trial takes place there.
        trial = self._trials.prepare(namespace_in_use or namespace, objects, emptied)
        if namespace_in_use:
            trial.documents.state.used_by_replacements = self._trials.unit.state.used_by_replacements
        answers = list(trial.evaluate_each())
        for answer in answers:  # this spares `find_rejection` their trials
            if not answer.refused and not answer.why_not_checked:
                self._passed_alone.add(_key_of_admission(answer.subject, emptied))

        if shortage := trial.add_up(answers).describe_shortage():
            return shortage
        # A Service in a file counts as new, on top of the usage in a file. Only a cluster could show that it exists.
        if not self._trials.knows_cluster and (used := [one for one in constraints if one.source and read_usage(one)]):
            podless = (item for item in objects if item.kind not in OBJECT_INPUTS)
            if shortage := self._trials.prepare(namespace, podless, used).add_up([]).describe_shortage():
                return f"{shortage}. But if it is deployed already, remove the status of the quota instead"
        self._passed_together.add(key)
        return None


def read_usage(constraint: Subject) -> dict[str, object]:
    """Return the amounts other than 0 that a quota reports as used."""
    return {name: amount for name, amount in fields_at(constraint.value, "status", "used").items() if amount != "0"}


def key_of_constraints(constraints: Iterable[Subject]) -> Hashable:
    """Return a key that is equal for constraints that differ only in their names."""
    return tuple(str((constraint.value.get("spec"), read_usage(constraint))) for constraint in constraints)


def _key_of_admission(subject: Subject, constraints: Iterable[Subject]) -> Hashable:
    return str(subject.value), key_of_constraints(constraints)


def _key_of_demand(subject: Subject) -> Hashable:
    """Return all that decides how much quota an object needs. An autoscaler finds its workload by kind and name."""
    kind, _namespace, name = subject.object_key
    replicas = (subject.owner.wanted, subject.owner.missing) if subject.owner else None
    has_uid = bool(text_at(subject.value, "metadata", "uid"))
    return kind, name, str(subject.value.get("spec")), replicas, subject.may_exist, has_uid
