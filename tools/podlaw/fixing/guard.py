"""Tells the rules in ``rules/fixes`` what a change of files does to an object, and returns their judgement.

The rules judge the new amounts, and separately the files and lines to change. An objection to either means that
``--fix`` leaves the change to a person.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from fractions import Fraction
from functools import cache, partial
from pathlib import Path
from typing import Any, NamedTuple

from podlaw.analysis.fixes.amounts import direction
from podlaw.analysis.fixes.preferences import FixAdvice, FixRules, LimitChange
from podlaw.engine.values.functions import quantity_of
from podlaw.engine.values.records import Record
from podlaw.fixing.dependents import Dependent
from podlaw.fixing.files import WritableFiles
from podlaw.fixing.origins import file_facts
from podlaw.fixing.runs import Run
from podlaw.manifests.json_path import at, steps_of, text_at
from podlaw.manifests.units.subjects import LIMIT_RANGE
from podlaw.messages.responses.outcome import amounts_by_path
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.advice import size_of
from podlaw.workloads.answer import Answer, changes_of


class AmountChange(NamedTuple):
    """A written or default amount before and after a change, with its path in the Pod or claim; "" if it is absent."""

    path: str
    old: str
    new: str


class Objection(NamedTuple):
    """Why a proposal is not written."""

    reason: str
    home: str = ""
    """The kind of place where the change belongs instead, such as ``parent``; see :mod:`podlaw.fixing.homes`."""
    is_about_amounts: bool = False
    """Whether the new amounts are the cause, rather than their place."""
    unit: str = ""
    """The unit that the change would harm, if that is the reason."""


class Effect(NamedTuple):
    """A further consequence of changing the amount at a path, such as that an autoscaler reacts later."""

    path: str
    text: str


class Judgement(Record, frozen=True):
    """What the rules say about the new amounts of an object."""

    objection: str = ""
    """Why not to write them; "" if there is no reason."""
    alternative: Sequence[pb.AlternativeStep] = ()
    """The steps that together would make the change unnecessary, such as changing a LimitRange."""
    effects: Sequence[Effect] = ()
    follows_typo: bool = False
    """Whether the change only follows another amount that is probably a typo, so that nobody should make it."""


def changed_amounts(old: Answer, new: pb.Verdict | None) -> list[AmountChange]:
    """Return the amounts of an object that differ in a new verdict."""
    before = amounts_by_path(old.verdict)
    after = amounts_by_path(new)

    # The verdict on an object that cannot be read has no amounts, so only those in its advice are known.
    advised_changes = {change.path: change for change in changes_of(old)}
    if not after:
        return [AmountChange(path, change.before, change.after) for path, change in advised_changes.items()]
    if not before and any(change.before for change in advised_changes.values()):
        return [AmountChange(path, change.before, after.get(path, "")) for path, change in advised_changes.items()]

    return [amount for amount in _pair_amounts(old.verdict, new) if direction(amount.old, amount.new)]


def rewritten_amounts(old: Answer, new: Answer) -> list[AmountChange]:
    """Return the amounts that have changed in the manifest of an object, and not only among its defaults."""
    amounts = changed_amounts(old, new.verdict)
    return [amount for amount in amounts if written_value(old, amount.path) != written_value(new, amount.path)]


def written_value(answer: Answer, path: str) -> str:
    """Return a value as the manifest has it, before any defaults; "" if it has none."""
    return str(at(answer.subject.value, steps_of(path), ""))


def _pair_amounts(old: pb.Verdict | None, new: pb.Verdict | None) -> list[AmountChange]:
    """Return all amounts of two verdicts, including those that stay the same."""
    before = amounts_by_path(old)
    after = amounts_by_path(new)
    return [AmountChange(path, before.get(path, ""), after.get(path, "")) for path in before | after]


class FixGuard:
    """Asks the rules whether a fix may be written.

    That depends on the Nodes, autoscalers and LimitRanges around an object, so ``run`` must cover the whole input.
    The dictionaries that go to the rules are described in ``rules/fixes/facts.yaml``.
    """

    def __init__(self, rules: FixRules, files: WritableFiles, run: Run) -> None:
        self.rules = rules
        self._file_facts = cache(partial(file_facts, files=files))

        limit_ranges = (answer for answer in run.answers.values() if answer.subject.kind == LIMIT_RANGE)
        self._limit_range_warnings = {answer.subject.place: answer.warnings for answer in limit_ranges}

        self._nodes: list[Any] = []
        self._autoscalers: dict[tuple[str, str, str], list[Any]] = defaultdict(list)
        for unit in run.documents.units:
            for subject in unit.state.objects:
                if subject.kind == "Node":
                    self._nodes.append(subject.value)
                # An autoscaler, which is indexed by the name of its workload.
                elif target := text_at(subject.value, "spec", "scaleTargetRef", "name"):
                    self._autoscalers[unit.name, subject.namespace, target].append(subject.value)

    def judge_place(self, edited: Iterable[Path], dependents: Iterable[Dependent]) -> Objection | None:
        """Return the first objection to changing these files, or lines with these dependents, whatever the amounts."""
        edit = {
            "files": [self._file_facts(file) for file in sorted(edited)],
            "otherUsers": [{"name": dependent.name, "state": dependent.impact.value} for dependent in dependents],
        }
        conclusions = self.rules.judge_edit(edit)
        if not conclusions.get("objections"):
            return None
        homes = conclusions.get("homes") or [""]
        return Objection(conclusions["objections"][0], homes[0])

    def judge(self, old: Answer, new: pb.Verdict | None) -> Judgement:
        """Judge the amounts in a new verdict on an object."""
        conclusions = self.rules.judge_edit(self._describe_edit(old, new))
        objections = conclusions.get("objections")
        return Judgement(
            objection=objections[0] if objections else "",
            alternative=list(_alternative_steps(old, FixAdvice.of(conclusions))),
            effects=[Effect(effect["field"], effect["words"]) for effect in conclusions.get("effects", ())],
            follows_typo=bool(conclusions.get("buildsOnSlip")),
        )

    def _describe_edit(self, old: Answer, new: pb.Verdict | None) -> dict[str, Any]:
        kind, namespace, name = old.subject.object_key
        autoscalers = self._autoscalers[old.unit, namespace, name]
        # An autoscaler measures all containers together, so the amounts that stay matter too.
        all_amounts = _pair_amounts(old.verdict, new) if autoscalers else []

        warnings = list(old.warnings)
        if new is not None:
            warnings += [finding for finding in new.findings if finding.severity == pb.SEVERITY_WARNING]
        for limit_range in old.applied_ranges:
            warnings += self._limit_range_warnings.get(limit_range.place, ())

        return {
            "kind": kind,
            "name": name,
            "changes": [self._describe_amount(old, amount) for amount in changed_amounts(old, new)],
            "amounts": [self._describe_amount(old, amount) for amount in all_amounts],
            "rejections": list(map(_describe_finding, old.refusals)),
            "warnings": list(map(_describe_finding, warnings)),
            "nodes": self._nodes,
            "autoscalers": autoscalers,
        }

    def _describe_amount(self, answer: Answer, amount: AmountChange) -> dict[str, Any]:
        # The path is like spec.containers[0].resources.limits.cpu.
        *resources_path, requirement, resource = steps_of(amount.path)
        container = at(answer.subject.value, tuple(resources_path[:-1]))

        old = amount.old
        if quantity_of(old) is None:  # a misspelt amount counts as what its author meant
            old = self.rules.meant(str(resource), old)

        return {
            "field": amount.path,
            "container": text_at(container, "name"),
            "keepsRunning": "initContainers" not in resources_path or text_at(container, "restartPolicy") == "Always",
            "side": requirement,
            "resource": resource,
            "direction": direction(old, amount.new),
            "old": None if quantity_of(old) is None else old,
            "new": amount.new or None,
        }


def _describe_finding(finding: pb.Finding) -> dict[str, str]:
    explanation = finding.explanation
    return {
        "name": finding.name,
        "limitRange": explanation.limit_range,
        "item": explanation.item,
        "resource": explanation.resource,
        "at": explanation.at,
        "observed": explanation.observed,
        "bound": explanation.bound,
    }


def _alternative_steps(answer: Answer, advice: FixAdvice) -> Iterator[pb.AlternativeStep]:
    """Yield the steps that the rules offer instead of a fix, the changes of LimitRanges first."""
    # Of several changes of one field, the largest suits all containers.
    by_distance = sorted(advice.limit_changes, key=partial(_distance, answer))
    largest = {(change.limit_range, change.field): change for change in by_distance}

    roots = {limit.name: f"limitRanges[{number}]" for number, limit in enumerate(answer.limit_ranges)}
    for (name, path), change in sorted(largest.items()):
        yield pb.AlternativeStep(text=change.advice, root=roots.get(name, ""), path=path, after=change.amount)
    for text in advice.alternatives:
        yield pb.AlternativeStep(text=text)


def _distance(answer: Answer, change: LimitChange) -> Fraction:
    """Return how far a change moves a field of a LimitRange."""
    manifest = next((limit.value for limit in answer.limit_ranges if limit.name == change.limit_range), None)
    current = str(at(manifest, steps_of(change.field), "0"))
    return abs(size_of(change.amount) - size_of(current))
