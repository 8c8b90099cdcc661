"""Counts the objects of a report by their outcome.

An object has several *definitions* if the input contains it more than once.
"""

from collections import Counter
from collections.abc import Iterable, Sequence
from enum import StrEnum
from typing import Final

import msgspec

from podlaw.cli.output.weights import is_open
from podlaw.engine.verdict import Outcome
from podlaw.manifests.objects.names import counted
from podlaw.manifests.problems.notices import Notice
from podlaw.manifests.units.subjects import CLAIM, LIMITING, POD
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer
from podlaw.workloads.namespace_findings import is_shortage
from podlaw.workloads.outcomes import as_reported

_WORST_FIRST: Final = (Outcome.REJECTED, Outcome.NOT_CHECKED, Outcome.ADMITTED)


class Caveat(StrEnum):
    """What there is to say about an admitted object, the most serious first."""

    SHORT_OF_QUOTA = "short of quota"
    WARNINGS = "with warnings"
    PARTLY_CHECKED = "checked only in part"


class Tally(msgspec.Struct):
    """Counts each object once, with the worst outcome of its definitions, Pods and claims."""

    objects: Counter[Outcome] = msgspec.field(default_factory=Counter)
    """Workloads and claims, and anything else but constraints that is rejected or not checked."""
    constraints: Counter[tuple[str, Outcome]] = msgspec.field(default_factory=Counter)
    """The LimitRanges and ResourceQuotas that are rejected or not checked, by kind and outcome."""
    claims: int = 0
    """How many of the admitted ``objects`` are claims."""
    caveats: Counter[Caveat] = msgspec.field(default_factory=Counter)
    """The admitted workloads and claims that have a caveat."""
    other_caveats: Counter[Caveat] = msgspec.field(default_factory=Counter)
    """All other admitted objects that have one."""
    classes: Counter[str] = msgspec.field(default_factory=Counter)
    """The admitted Pod templates, by QoS class."""
    has_failure: bool = False
    """Whether one of the objects fails the run."""

    @classmethod
    def of(cls, answers: Iterable[Answer], unchecked: Iterable[Notice]) -> Tally:
        """Count the objects that have answers, and the objects and files that were not checked."""
        answers_by_object: dict[tuple[str, ...], list[Answer]] = {}
        tally = cls()
        for answer in map(as_reported, answers):
            tally.has_failure |= answer.fails
            unit = "" if answer.subject.kind in LIMITING else answer.unit  # one file can limit many units
            answers_by_object.setdefault((unit, *answer.subject.identity), []).append(answer)

        notice_by_object: dict[tuple[str, ...], Notice] = {}
        for notice in unchecked:
            tally.has_failure |= notice.fails
            identity = notice.identity or (notice.place, notice.title)
            notice_by_object[notice.unit, *identity] = notice

        for key, object_answers in answers_by_object.items():
            outcomes = {answer.outcome for answer in object_answers}
            if key in notice_by_object:
                outcomes.add(Outcome.NOT_CHECKED)
            tally._count_object(min(outcomes, key=_WORST_FIRST.index), object_answers)
        for key, notice in notice_by_object.items():
            if key not in answers_by_object:
                tally._count_problem(notice.kind, Outcome.NOT_CHECKED)
        return tally

    def _count_object(self, outcome: Outcome, answers: Sequence[Answer]) -> None:
        # Of several definitions with the worst outcome, the last one stands for the object.
        definition = min(reversed(answers), key=lambda answer: _WORST_FIRST.index(answer.outcome)).subject
        for answer in answers:
            qos_class = answer.verdict.conclusions.qos_class if answer.verdict else ""
            if qos_class and answer.subject.place == definition.place and answer.outcome is Outcome.ADMITTED:
                self.classes[qos_class] += 1

        kind, _, _ = definition.object_key
        warnings = [finding for answer in answers for finding in answer.warnings]
        if outcome is not Outcome.ADMITTED:
            self._count_problem(kind, outcome)
        elif any(map(is_pod_or_claim, answers)):
            self.objects[outcome] += 1
            if kind == CLAIM:
                self.claims += 1
            if any(map(is_shortage, warnings)):
                self.caveats[Caveat.SHORT_OF_QUOTA] += 1
            elif warnings:
                self.caveats[_caveat_of(warnings)] += 1
        elif warnings:
            self.other_caveats[_caveat_of(warnings)] += 1

    def _count_problem(self, kind: str, outcome: Outcome) -> None:
        if kind in LIMITING:
            self.constraints[kind, outcome] += 1
        else:
            self.objects[outcome] += 1

    def has(self, outcome: Outcome) -> bool:
        """Whether an object or a constraint has an outcome."""
        return bool(self.objects[outcome]) or any(self.constraints[kind, outcome] for kind in LIMITING)

    @property
    def limit_texts(self) -> list[str]:
        """The constraints that have a problem, such as "1 LimitRange rejected"."""
        return [f"{counted(number, kind)} {outcome}" for (kind, outcome), number in sorted(self.constraints.items())]


def is_pod_or_claim(answer: Answer) -> bool:
    """Whether an answer is about a Pod or PVC, with or without a workload."""
    return answer.subject.kind in (POD, CLAIM)


def _caveat_of(warnings: Sequence[pb.Finding]) -> Caveat:
    return Caveat.PARTLY_CHECKED if all(map(is_open, warnings)) else Caveat.WARNINGS
