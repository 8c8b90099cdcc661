"""Tells the rules in ``rules/fixes`` what a change of files does to an object, and returns their judgement.

The rules judge the new amounts, and separately the files and lines to change. An objection to either means that
``--fix`` leaves the change to a person.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from fractions import Fraction
from functools import cache, partial
from pathlib import Path
from typing import Any, NamedTuple

from podlaw.analysis.fixes.amounts import direction
from podlaw.analysis.fixes.preferences import FixRules
from podlaw.answers.advice import size_of
from podlaw.answers.answer import Answer
from podlaw.engine.values.functions import quantity_of
from podlaw.fixing.files import WritableFiles
from podlaw.fixing.origins import file_facts
from podlaw.fixing.proposals import changes_of
from podlaw.fixing.review import Run
from podlaw.fixing.users import User
from podlaw.manifests.json_path import at, steps_of, text_at
from podlaw.manifests.subjects import LIMIT_RANGE
from podlaw.v1 import policy_pb2 as pb


class Moved(NamedTuple):
    """A written or default amount before and after a change, with its path in the Pod or claim; "" if it is absent."""

    path: str
    old: str
    new: str


class Objection(NamedTuple):
    """Why a proposal is not written."""

    reason: str
    home: str = ""
    """The kind of place where the change belongs instead; see :mod:`podlaw.fixing.homes`."""
    is_about_amounts: bool = False
    """Whether the new amounts are the cause, rather than their place."""
    unit: str = ""
    """The unit that the change would harm, if that is the reason."""


@dataclass(frozen=True, slots=True)
class Judgement:
    """What the rules say about the new amounts of an object."""

    objection: str
    """Why not to write them; "" if there is no reason."""
    other_ways: list[pb.AlternativeStep]
    """The steps that together would make the change unnecessary, such as changing a LimitRange."""
    effects: list[tuple[str, str]]
    """The path of each amount whose change has a further consequence, and a text about that."""
    builds_on_slip: bool
    """Whether the change only follows another amount that is probably a typo, so that nobody should make it."""


def moved_amounts(old: Answer, new: pb.Verdict | None) -> list[Moved]:
    """Return the amounts of an object that differ in a new verdict."""
    before = _amounts_by_path(old.verdict)
    after = _amounts_by_path(new)

    # The verdict on an object that cannot be read has no amounts, so only those in its advice are known.
    advised_changes = {change.path: change for change in changes_of(old)}
    if not after:
        return [Moved(path, change.before, change.after) for path, change in advised_changes.items()]
    if not before and any(change.before for change in advised_changes.values()):
        return [Moved(path, change.before, after.get(path, "")) for path, change in advised_changes.items()]

    return [amount for amount in _pair_amounts(old.verdict, new) if direction(amount.old, amount.new)]


def _amounts_by_path(verdict: pb.Verdict | None) -> dict[str, str]:
    if verdict is None:
        return {}
    return {amount.path: amount.value for amount in verdict.values}


def _pair_amounts(old: pb.Verdict | None, new: pb.Verdict | None) -> list[Moved]:
    """Return all amounts of two verdicts, including those that stay the same."""
    before = _amounts_by_path(old)
    after = _amounts_by_path(new)
    return [Moved(path, before.get(path, ""), after.get(path, "")) for path in before | after]


class Conditions:
    """The conditions under which a fix is written.

    They depend on the Nodes, autoscalers and LimitRanges around an object, so ``run`` must cover the whole input.
    The dictionaries that go to the rules are described in ``rules/fixes/facts.yaml``.
    """

    def __init__(self, rules: FixRules, files: WritableFiles, run: Run) -> None:
        self._rules = rules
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

    def judge_place(self, edited: Iterable[Path], users: Iterable[User]) -> Objection | None:
        """Return the first objection to changing these files, or lines with these users, whatever the amounts."""
        edit = {
            "files": [self._file_facts(file) for file in sorted(edited)],
            "otherUsers": [user._asdict() for user in users],
        }
        conclusions = self._rules.writing(edit)
        if not conclusions.get("objections"):
            return None
        homes = conclusions.get("homes") or [""]
        return Objection(conclusions["objections"][0], homes[0])

    def judge(self, old: Answer, new: pb.Verdict | None) -> Judgement:
        """Judge the amounts in a new verdict on an object."""
        conclusions = self._rules.writing(self._describe_edit(old, new))
        objections = conclusions.get("objections")
        return Judgement(
            objection=objections[0] if objections else "",
            other_ways=list(_other_ways(old, conclusions)),
            effects=[(effect["field"], effect["words"]) for effect in conclusions.get("effects", ())],
            builds_on_slip=bool(conclusions.get("buildsOnSlip")),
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
            "changes": [self._describe_amount(old, amount) for amount in moved_amounts(old, new)],
            "amounts": [self._describe_amount(old, amount) for amount in all_amounts],
            "rejections": list(map(_describe_finding, old.refusals)),
            "warnings": list(map(_describe_finding, warnings)),
            "nodes": self._nodes,
            "autoscalers": autoscalers,
        }

    def _describe_amount(self, answer: Answer, amount: Moved) -> dict[str, Any]:
        *resources_path, requirement, resource = steps_of(
            amount.path
        )  # such as spec.containers[0].resources.limits.cpu
        container = at(answer.subject.value, tuple(resources_path[:-1]))

        old = amount.old
        if quantity_of(old) is None:  # a misspelt amount counts as what its author meant
            old = self._rules.meant(str(resource), old)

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


def _other_ways(answer: Answer, conclusions: Mapping[str, Any]) -> Iterator[pb.AlternativeStep]:
    """Yield the steps that the rules offer instead of a fix, the changes of LimitRanges first."""
    # Of several changes of one field, the largest suits all containers.
    by_distance = sorted(conclusions.get("limitChanges", ()), key=partial(_distance, answer))
    largest = {(change["limitRange"], change["field"]): change for change in by_distance}

    roots = {limit.name: f"limitRanges[{number}]" for number, limit in enumerate(answer.limit_ranges)}
    for (name, path), change in sorted(largest.items()):
        yield pb.AlternativeStep(text=change["advice"], root=roots.get(name, ""), path=path, after=change["amount"])
    for text in dict.fromkeys(conclusions.get("alternatives", ())):
        yield pb.AlternativeStep(text=text)


def _distance(answer: Answer, change: Mapping[str, str]) -> Fraction:
    """Return how far a change moves a field of a LimitRange."""
    manifest = next((limit.value for limit in answer.limit_ranges if limit.name == change["limitRange"]), None)
    current = str(at(manifest, steps_of(change["field"]), "0"))
    return abs(size_of(change["amount"]) - size_of(current))
