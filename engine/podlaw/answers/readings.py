"""Compares the two readings of amounts without a value: `kubectl apply` drops them, and other tools store 0.

The answers are those for `kubectl apply`. An object that the other reading gives another outcome is not checked.
In a chart, the answers are those for Helm, which sends 0. A rejection then stays, and says that it assumes Helm.
An admission that needs Helm stays only if the input names a release, or if the settings ignore the doubt.
"""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from collections.abc import Set as AbstractSet
from copy import deepcopy
from dataclasses import replace
from enum import Enum, auto
from itertools import chain
from typing import Final, NamedTuple

from podlaw.answers.answer import Answer, Outcome
from podlaw.answers.ignoring import is_ignored
from podlaw.answers.places import Field, fill_places
from podlaw.manifests.contents import Documents
from podlaw.manifests.empty_amounts import (
    as_sent_by_kubectl,
    as_sent_without_guess,
    documents_as_applied,
    find_empty_amounts,
    is_in_helm_release,
    is_sent_by_helm,
)
from podlaw.manifests.json_path import Steps, path_text, steps_of
from podlaw.manifests.notices import Notice
from podlaw.manifests.subjects import Subject
from podlaw.messages.fix_notes import withdraw_fix
from podlaw.v1 import policy_pb2 as pb

EMPTY_AMOUNT: Final = "manifest/empty-amount"
DEPENDS_ON_TOOL: Final = "an amount has no value, so the outcome depends on the tool that applies it"
DEPENDS_ON_TOOL_WITH_STEP: Final = f"{DEPENDS_ON_TOOL}: `podlaw evaluate` shows its line"
"""The reason in a report that has no lines, such as an audit."""
WARNINGS_DEPEND_ON_TOOL: Final = (
    "an amount has no value, and some tools store 0, which has a warning: `podlaw evaluate` shows its line"
)
ASSUMES_HELM: Final = "assumes that Helm installs the chart: it sends an empty value as 0, but `kubectl apply` drops it"
_REMOVE_KEY: Final = "{amount} has no value: `kubectl apply` drops it, but other tools store 0. Remove that key"
_REMOVE_FROM_CHART: Final = "{amount} has no value, so Helm sends 0. Remove that key"
_WRITE_ZERO: Final = (
    "{amount} has no value: `kubectl apply` drops it, but Helm sends 0. Write 0 to get Helm's result with every tool"
)
_INVALID_TEMPLATE: Final = "apply/invalid-template"
_MAX_WARNINGS: Final = 10
"""How many amounts of one object get a warning."""

_Key = tuple[str, ...]
_Subjects = Mapping[_Key, list[Subject]]
_Evaluate = Callable[[Documents], Iterable[Answer]]


class Reading(NamedTuple):
    """What one reading says about an object: the outcomes of its Pods and claims, and the names of their warnings."""

    outcomes: AbstractSet[Outcome] = frozenset()
    warnings: AbstractSet[str] = frozenset()


class Difference(Enum):
    """What depends on the reading."""

    NOTHING = auto()
    WARNINGS = auto()
    OUTCOME = auto()


def compare_readings(dropped: Reading, as_zero: Reading) -> Difference:
    """Return what differs: only one reading rejects an object, or only 0 leads to a doubt or a warning."""
    if Outcome.REJECTED in dropped.outcomes | as_zero.outcomes:
        has_other_outcome = Outcome.REJECTED not in dropped.outcomes & as_zero.outcomes
    else:
        has_other_outcome = Outcome.NOT_CHECKED in as_zero.outcomes - dropped.outcomes
    if has_other_outcome:
        return Difference.OUTCOME
    return Difference.WARNINGS if as_zero.warnings - dropped.warnings else Difference.NOTHING


class Readings:
    """Evaluate ``applied`` in place of the documents, and pass the answers through :meth:`compare`."""

    def __init__(self, documents: Documents) -> None:
        self._written = documents
        self._with_empty_amounts: dict[_Key, list[Subject]] = defaultdict(list)
        self._with_zeros: dict[_Key, list[Subject]] = defaultdict(list)
        """The subjects of charts with empty amounts."""
        for unit in documents.units:
            for subject in chain(unit.subjects, *unit.limit_ranges.values(), *unit.quotas.values()):
                if find_empty_amounts(subject.value):
                    by_key = self._with_zeros if is_sent_by_helm(subject) else self._with_empty_amounts
                    by_key[_key_of(subject, unit.name)].append(subject)
        self.applied = documents_as_applied(documents) if self._with_empty_amounts else documents

    def compare(self, answers: Iterable[Answer], evaluate: _Evaluate) -> Iterator[Answer]:
        """Yield the answers, and add a warning to the documents for each empty amount that makes a difference.

        ``evaluate`` gives the answers for the other reading. It is called only if there are empty amounts.
        """
        if self._with_zeros:
            answers = list(self._compare_charts(list(answers), evaluate))
        if not self._with_empty_amounts:
            yield from answers
            return

        results = list(answers)
        dropped = _group_by_object(results)
        as_zero = _group_by_object(evaluate(replace(self._written, skipped=Counter())))  # count nothing twice

        undecided: set[_Key] = set()
        causes: set[_Key] = set()
        for key, group in (as_zero | dropped).items():
            difference = compare_readings(_reading_of(dropped[key]), _reading_of(as_zero[key]))
            if difference is Difference.OUTCOME:
                undecided.add(key)
                if not dropped[key]:  # an object such as a Service has an answer only if it has findings
                    results += group
            if difference is not Difference.NOTHING:
                causes.update(_find_causes(group[0], self._with_empty_amounts))

        for position, answer in enumerate(results):
            if _fills_empty_limit(answer, self._with_empty_amounts):
                results[position] = _without_fix(answer)
                causes.add(_key_of(answer.subject, answer.unit))

        self._warn_of(causes, self._with_empty_amounts, _REMOVE_KEY)
        for answer in results:
            yield _leave_unchecked(answer) if _key_of(answer.subject, answer.unit) in undecided else answer

    def find_dependent_on_helm(self, evaluate: _Evaluate) -> list[Answer]:
        """Return the answers that `kubectl apply` of the rendered charts would turn into or out of a rejection."""
        if not self._with_zeros:
            return []
        dropped = self._evaluate_as(as_sent_by_kubectl, evaluate)
        doubts = self._find_doubts(dropped, evaluate)
        dependent = []
        for key, group in _group_by_object(evaluate(self.applied)).items():
            is_dependent = not _is_rejected(dropped[key]) if _is_rejected(group) else key in doubts
            if is_dependent:
                dependent.append(max(group, key=lambda answer: answer.refused))
        return dependent

    def _find_doubts(self, dropped: Mapping[_Key, list[Answer]], evaluate: _Evaluate) -> set[_Key]:
        """Return the objects that are rejected if `kubectl apply` sends the charts whose tool is unknown."""
        in_release = [is_in_helm_release(subject) for subject in chain(*self._with_zeros.values())]
        if all(in_release) or is_ignored(EMPTY_AMOUNT, self._written.ignored):
            return set()
        if any(in_release):
            dropped = self._evaluate_as(as_sent_without_guess, evaluate)
        return {key for key, group in dropped.items() if _is_rejected(group)}

    def _evaluate_as(self, send: Callable[[Subject], Subject], evaluate: _Evaluate) -> dict[_Key, list[Answer]]:
        documents = documents_as_applied(self._written, send)
        return _group_by_object(evaluate(replace(documents, skipped=Counter())))  # count nothing twice

    def _compare_charts(self, answers: Sequence[Answer], evaluate: _Evaluate) -> Iterator[Answer]:
        """Yield Helm's answers. An object that only Helm gets admitted is not checked, if its tool is unknown."""
        by_helm = _group_by_object(answers)
        dropped = self._evaluate_as(as_sent_by_kubectl, evaluate)
        doubts = self._find_doubts(dropped, evaluate)
        for answer in answers:
            key = _key_of(answer.subject, answer.unit)
            if key in doubts and not _is_rejected(by_helm[key]):
                self._warn_of(_find_causes(answer, self._with_zeros), self._with_zeros, _WRITE_ZERO)
                result = _leave_unchecked(answer)
            elif answer.refused:  # the rejection may call an empty amount 0
                self._warn_of(_inputs_of(answer) & self._with_zeros.keys(), self._with_zeros, _REMOVE_FROM_CHART)
                result = _assume_helm(answer, dropped[key])
            else:
                result = answer
            yield _without_fix(result) if _fills_empty_limit(result, self._with_zeros) else result

    def _warn_of(self, causes: Iterable[_Key], subjects: _Subjects, text: str) -> None:
        fields: list[Field] = []
        for subject in chain.from_iterable(subjects[key] for key in sorted(causes)):
            paths = [path for path in find_empty_amounts(subject.value) if path[0] == "spec"]
            fields += ((subject, path, pb.Place()) for path in paths[:_MAX_WARNINGS])
        fill_places(fields)

        known = set(self._written.warnings)
        warnings = dict.fromkeys(_make_warning(*field, text) for field in fields)
        self._written.warnings += (warning for warning in warnings if warning not in known)


def _fills_empty_limit(answer: Answer, with_empty_amounts: _Subjects) -> bool:
    """Whether the fix of an object sets a limit where its author has asked for none."""
    written = with_empty_amounts.get(_key_of(answer.subject, answer.unit), ())
    empty_limits = {path for subject in written for path in find_empty_amounts(subject.value) if "limits" in path}
    return any(steps_of(change.path) in empty_limits for finding in answer.findings for change in finding.changes)


def _inputs_of(answer: Answer) -> set[_Key]:
    return {_key_of(subject, answer.unit) for subject in (answer.subject, *answer.limit_ranges, *answer.quotas)}


def _find_causes(answer: Answer, with_empty_amounts: _Subjects) -> set[_Key]:
    """Return where the empty amounts are: in an object and its constraints, or else in its rivals for a quota."""
    if causes := _inputs_of(answer) & with_empty_amounts.keys():
        return causes
    namespace = answer.subject.namespace
    return {key for key, subjects in with_empty_amounts.items() if subjects[0].namespace == namespace}


def _is_rejected(answers: Iterable[Answer]) -> bool:
    return any(answer.refused for answer in answers)


def _assume_helm(answer: Answer, dropped: Iterable[Answer]) -> Answer:
    """Return a rejected answer that names Helm, if it has rejections that `kubectl apply` would not get."""
    answer = replace(answer, verdict=deepcopy(answer.verdict))
    with_any_tool = {finding.name for other in dropped for finding in other.refusals}
    only_with_helm = [finding for finding in answer.refusals if finding.name not in with_any_tool]
    for finding in only_with_helm:
        if finding.name == _INVALID_TEMPLATE:  # its summary names `kubectl apply`
            cause = "its template is invalid" if len(only_with_helm) > 1 else finding.message
            finding.summary = f"Helm cannot install it: {cause}"
    if only_with_helm:
        only_with_helm[-1].summary += f". This {ASSUMES_HELM}"
    return answer


def _make_warning(subject: Subject, path: Steps, place: pb.Place, text: str) -> Notice:
    amount = path_text(path[-2:])[:100]
    return Notice(subject.title, text.format(amount=amount), place.file, place.line, place.column, name=EMPTY_AMOUNT)


def _key_of(subject: Subject, unit: str) -> _Key:
    """Return a key that the Pods and claims of one object share."""
    return unit, subject.place, *subject.object_key


def _group_by_object(answers: Iterable[Answer]) -> dict[_Key, list[Answer]]:
    groups = defaultdict(list)
    for answer in answers:
        groups[_key_of(answer.subject, answer.unit)].append(answer)
    return groups


def _reading_of(answers: Sequence[Answer]) -> Reading:
    warnings = {warning.name for answer in answers for warning in answer.warnings}
    return Reading({answer.outcome for answer in answers}, warnings)


def _without_fix(answer: Answer) -> Answer:
    later = [] if answer.refused else answer.later  # those of a rejected Pod are about the fixed one
    answer = replace(answer, verdict=deepcopy(answer.verdict), later=later, after_changes=None, without_cuts=None)
    for finding in answer.findings:
        withdraw_fix(finding)
    return answer


def _leave_unchecked(answer: Answer) -> Answer:
    """Return an answer without its rejections and their fixes, which hold for only one reading."""
    if answer.verdict is not None and answer.refused:
        verdict = pb.Verdict(allowed=True, kubernetes=answer.verdict.kubernetes)
        verdict.values.extend(answer.verdict.values)
        answer = replace(answer, verdict=verdict, orders=None, later=[], after_changes=None, without_cuts=None)
    return replace(answer, why_not_checked=DEPENDS_ON_TOOL)
