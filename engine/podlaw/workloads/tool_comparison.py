"""Finds the answers that depend on the tool that applies a manifest, because an amount has no value.

    requests: {cpu: 100m}
    limits: {cpu: null}

`kubectl apply` drops this limit, and the Pod is admitted. Other tools store 0, which is less than the request, so the
Pod is rejected. podlaw evaluates both. It shows the answer for `kubectl apply`, but leaves the object unchecked if the
outcomes differ, as here.

For a chart, it shows the answer for Helm, which sends 0:

- If only Helm gets an object rejected, the rejection stays, and says that it assumes Helm.
- If only Helm gets an object admitted, it is not checked. The admission stays if the input names a Helm release, or if
  the settings ignore this doubt.

A comparison finds and reports the example as follows:

1. ``_EmptyAmounts`` records the Pod. A ``Subject`` is such a Pod, or a claim, LimitRange or quota.
2. ``_evaluate_again`` gets the answers for the other tool.
3. Since they differ, ``find_causes`` finds the object to blame, and ``make_warnings`` points at its ``limits.cpu``.
4. ``_leave_unchecked`` and ``_without_fix`` remove from the answer what holds for only one tool.
"""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from copy import deepcopy
from dataclasses import replace
from itertools import chain
from typing import Final

from podlaw.engine.values.grouping import grouped
from podlaw.engine.verdict import Outcome
from podlaw.manifests.json_path import Steps, path_text, steps_of
from podlaw.manifests.problems.empty_amounts import (
    as_sent_by_kubectl,
    as_sent_without_guess,
    documents_as_applied,
    find_empty_amounts,
    is_in_helm_release,
    is_sent_by_helm,
)
from podlaw.manifests.problems.notices import Notice
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import Subject
from podlaw.messages.responses.fix_notes import withdraw_fix
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, changes_of
from podlaw.workloads.places import Field, fill_places

_REMOVE_KEY: Final = "{amount} has no value: `kubectl apply` drops it, but other tools store 0. Remove that key"
ASSUMES_HELM: Final = "assumes that Helm installs the chart: it sends an empty value as 0, but `kubectl apply` drops it"
_REMOVE_FROM_CHART: Final = "{amount} has no value, so Helm sends 0. Remove that key"
_WRITE_ZERO: Final = (
    "{amount} has no value: `kubectl apply` drops it, but Helm sends 0. Write 0 to get Helm's result with every tool"
)
_INVALID_TEMPLATE: Final = "apply/invalid-template"

EMPTY_AMOUNT: Final = "manifest/empty-amount"
DEPENDS_ON_TOOL: Final = "an amount has no value, so the outcome depends on the tool that applies it"
_MAX_WARNINGS: Final = 10
"""How many amounts of one object get a warning."""

ObjectKey = tuple[str, ...]
"""Identifies one object across the evaluations. It comes from :func:`_key_of`, and is never taken apart."""
Evaluate = Callable[[Documents], Iterable[Answer]]


def _has_other_outcome(dropped: Sequence[Answer], as_zero: Sequence[Answer]) -> bool:
    """Whether only one tool gets an object rejected, or only 0 leads to a doubt."""
    if_dropped = {answer.outcome for answer in dropped}
    if_zero = {answer.outcome for answer in as_zero}
    if Outcome.REJECTED in if_dropped | if_zero:
        return Outcome.REJECTED not in if_dropped & if_zero
    return Outcome.NOT_CHECKED in if_zero - if_dropped


def _warning_names(answers: Sequence[Answer]) -> set[str]:
    return {warning.name for answer in answers for warning in answer.warnings}


class ToolComparison:
    """Evaluate ``applied`` instead of the documents, and pass the answers through :meth:`compare`."""

    def __init__(self, documents: Documents) -> None:
        self._written = documents
        self._in_charts = _EmptyAmounts()
        self._in_plain_files = _EmptyAmounts()
        for unit in documents.units:
            for subject in chain(unit.subjects, *unit.state.limit_ranges.values(), *unit.state.quotas.values()):
                if find_empty_amounts(subject.value):
                    amounts = self._in_charts if is_sent_by_helm(subject) else self._in_plain_files
                    amounts.subjects.setdefault(_key_of(subject, unit.name), []).append(subject)
        self.applied = documents_as_applied(documents) if self._in_plain_files.subjects else documents
        """The documents as Helm sends the charts, and `kubectl apply` the rest."""

    def compare(self, answers: Iterable[Answer], evaluate: Evaluate) -> Iterator[Answer]:
        """Yield the answers, and add a warning to the documents for each empty amount that makes a difference.

        ``evaluate`` gives the answers for another tool. It is called only if there are empty amounts.
        """
        if self._in_charts.subjects:
            answers = self._compare_charts(list(answers), evaluate)
        if self._in_plain_files.subjects:
            answers = self._compare_plain_files(list(answers), evaluate)
        yield from answers

    def _compare_plain_files(self, answers: list[Answer], evaluate: Evaluate) -> list[Answer]:
        """Return the answers for `kubectl apply`, corrected where a tool that stores 0 gets others."""
        amounts = self._in_plain_files
        dropped, as_zero = _group_by_object(answers), _evaluate_again(self._written, evaluate)
        objects = as_zero | dropped
        differing = {key for key in objects if _has_other_outcome(dropped[key], as_zero[key])}

        causes: set[ObjectKey] = set()
        for key, object_answers in objects.items():
            if key in differing or _warning_names(as_zero[key]) - _warning_names(dropped[key]):
                causes |= amounts.find_causes(object_answers[0])
            if key in differing and not dropped[key]:
                answers += as_zero[key]  # an object such as a Service has an answer only if it has findings

        results = []
        for answer in answers:
            key = _key_of(answer.subject, answer.unit)
            result = answer
            if amounts.fix_fills_limit(answer):
                causes.add(key)
                result = _without_fix(answer)
            results.append(_leave_unchecked(result) if key in differing else result)
        self._add_warnings(amounts.make_warnings(causes, _REMOVE_KEY))
        return results

    def _compare_charts(self, helm_answers: Sequence[Answer], evaluate: Evaluate) -> list[Answer]:
        """Return Helm's answers, corrected where they depend on the tool."""
        amounts = self._in_charts
        by_helm = _group_by_object(helm_answers)
        by_kubectl = _evaluate_again(documents_as_applied(self._written, as_sent_by_kubectl), evaluate)

        # The tool is in doubt only for the charts that no release names.
        in_release = [is_in_helm_release(subject) for subject in chain(*amounts.subjects.values())]
        if all(in_release) or EMPTY_AMOUNT in self._written.ignored:
            by_other_tool = by_helm
        elif any(in_release):
            by_other_tool = _evaluate_again(documents_as_applied(self._written, as_sent_without_guess), evaluate)
        else:
            by_other_tool = by_kubectl

        results, warnings = [], []
        for answer in helm_answers:
            key = _key_of(answer.subject, answer.unit)
            if _has_rejection(by_other_tool[key]) and not _has_rejection(by_helm[key]):
                warnings += amounts.make_warnings(amounts.find_causes(answer), _WRITE_ZERO)
                result = _leave_unchecked(answer)
            elif answer.refused:  # the rejection may call an empty amount 0
                warnings += amounts.make_warnings(amounts.among_inputs(answer), _REMOVE_FROM_CHART)
                result = _assume_helm(answer, by_kubectl[key])
            else:
                result = answer
            results.append(_without_fix(result) if amounts.fix_fills_limit(result) else result)
        self._add_warnings(warnings)
        return results

    def _add_warnings(self, warnings: Iterable[Notice]) -> None:
        known = set(self._written.warnings)
        self._written.warnings += [warning for warning in dict.fromkeys(warnings) if warning not in known]


def _has_rejection(answers: Iterable[Answer]) -> bool:
    return any(answer.refused for answer in answers)


def _assume_helm(answer: Answer, by_kubectl: Iterable[Answer]) -> Answer:
    """Return a rejected answer that names Helm, if it has rejections that `kubectl apply` would not get."""
    answer = replace(answer, verdict=deepcopy(answer.verdict))
    with_any_tool = {finding.name for other in by_kubectl for finding in other.refusals}
    only_with_helm = [finding for finding in answer.refusals if finding.name not in with_any_tool]
    for finding in only_with_helm:
        if finding.name == _INVALID_TEMPLATE:  # its summary names `kubectl apply`
            cause = "its template is invalid" if len(only_with_helm) > 1 else finding.message
            finding.summary = f"Helm cannot install it: {cause}"
    if only_with_helm:
        only_with_helm[-1].summary += f". This {ASSUMES_HELM}"
    return answer


class _EmptyAmounts:
    """The subjects that have empty amounts, by their object."""

    def __init__(self) -> None:
        self.subjects: dict[ObjectKey, list[Subject]] = {}

    def among_inputs(self, answer: Answer) -> set[ObjectKey]:
        """Return which of an object, its LimitRanges and its quotas have empty amounts."""
        inputs = (answer.subject, *answer.limit_ranges, *answer.quotas)
        return {_key_of(subject, answer.unit) for subject in inputs} & self.subjects.keys()

    def find_causes(self, answer: Answer) -> set[ObjectKey]:
        """Return the objects that can make an answer differ: its own inputs, or else those that share its quota."""
        if causes := self.among_inputs(answer):
            return causes
        namespace = answer.subject.namespace
        return {key for key, subjects in self.subjects.items() if subjects[0].namespace == namespace}

    def fix_fills_limit(self, answer: Answer) -> bool:
        """Whether the fix of an object sets a limit where its author has asked for none."""
        subjects = self.subjects.get(_key_of(answer.subject, answer.unit), ())
        empty_limits = {path for subject in subjects for path in find_empty_amounts(subject.value) if "limits" in path}
        return any(steps_of(change.path) in empty_limits for change in changes_of(answer))

    def make_warnings(self, objects: Iterable[ObjectKey], text: str) -> list[Notice]:
        """Return a warning at each empty amount of some objects. Its name replaces ``{amount}`` in the text."""
        fields: list[Field] = []
        for key in sorted(objects):
            for subject in self.subjects[key]:
                paths = [path for path in find_empty_amounts(subject.value) if path[0] == "spec"]
                fields += ((subject, path, pb.Place()) for path in paths[:_MAX_WARNINGS])
        fill_places(fields)  # sets the file, line and column of each empty Place
        return [_make_warning(subject, path, place, text) for subject, path, place in fields]


def _make_warning(subject: Subject, path: Steps, place: pb.Place, text: str) -> Notice:
    amount = path_text(path[-2:])[:100]  # such as `limits.cpu`
    return Notice(subject.title, text.format(amount=amount), place.file, place.line, place.column, name=EMPTY_AMOUNT)


def _key_of(subject: Subject, unit: str) -> ObjectKey:
    """Return a key that the Pods and claims of one object share."""
    return unit, subject.place, *subject.object_key


def _group_by_object(answers: Iterable[Answer]) -> dict[ObjectKey, list[Answer]]:
    """Return the answers about each object; the result has an empty list for any other key."""
    return grouped(answers, key=lambda answer: _key_of(answer.subject, answer.unit))


def _evaluate_again(documents: Documents, evaluate: Evaluate) -> dict[ObjectKey, list[Answer]]:
    """Return the answers for another tool by object, without counting any skipped object twice."""
    return _group_by_object(evaluate(replace(documents, skipped=Counter())))


def _without_fix(answer: Answer) -> Answer:
    """Return a copy of an answer that proposes no changes."""
    # For a rejected Pod, the later findings are about the fixed Pod, so they go with the fix.
    later = [] if answer.refused else answer.later
    answer = replace(answer, verdict=deepcopy(answer.verdict), later=later, after_changes=None, without_cuts=None)
    for finding in answer.findings:
        withdraw_fix(finding)
    return answer


def _leave_unchecked(answer: Answer) -> Answer:
    """Return an answer without its rejections and their fixes, which hold for only one tool."""
    if not answer.refused:
        return replace(answer, why_not_checked=DEPENDS_ON_TOOL, doubt=EMPTY_AMOUNT)
    answer = replace(answer, orders=None, later=[], after_changes=None, without_cuts=None)
    return answer.withdrawn(DEPENDS_ON_TOOL, EMPTY_AMOUNT, keep_only=("values",))
