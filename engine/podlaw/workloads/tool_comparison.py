"""Finds the answers that depend on the tool that applies a manifest, because an amount has no value.

    requests: {cpu: 100m}
    limits: {cpu: null}

`kubectl apply` drops this limit, and the Pod is admitted. Other tools store 0, which is less than the request, so the
Pod is rejected. podlaw evaluates both. It shows the answer for `kubectl apply`, but leaves the object unchecked if the
outcomes differ, as here. For a chart, it shows the answer for Helm instead: see :mod:`chart_comparison`.
"""

from collections.abc import Iterable, Iterator, Sequence
from itertools import chain
from typing import Final

from podlaw.engine.verdict import Outcome
from podlaw.manifests.problems.empty_amounts import documents_as_applied, find_empty_amounts, is_sent_by_helm
from podlaw.manifests.problems.notices import Notice
from podlaw.manifests.units.contents import Documents
from podlaw.workloads.answer import Answer
from podlaw.workloads.chart_comparison import compare_charts
from podlaw.workloads.empty_amounts import (
    EmptyAmounts,
    Evaluate,
    ObjectKey,
    evaluate_again,
    group_by_object,
    key_of,
    leave_unchecked,
    without_fix,
)

_REMOVE_KEY: Final = "{amount} has no value: `kubectl apply` drops it, but other tools store 0. Remove that key"


def _has_other_outcome(dropped: Sequence[Answer], as_zero: Sequence[Answer]) -> bool:
    """Whether only one tool gets an object rejected, or only 0 leads to a doubt."""
    if_dropped = {answer.outcome for answer in dropped}
    if_zero = {answer.outcome for answer in as_zero}
    if Outcome.REJECTED in if_dropped | if_zero:
        return Outcome.REJECTED not in if_dropped & if_zero
    return Outcome.NOT_CHECKED in if_zero - if_dropped


def _name_warnings(answers: Sequence[Answer]) -> set[str]:
    return {warning.name for answer in answers for warning in answer.warnings}


class ToolComparison:
    """Evaluate ``applied`` instead of the documents, and pass the answers through :meth:`compare`."""

    def __init__(self, documents: Documents) -> None:
        self._written = documents
        self._in_charts = EmptyAmounts()
        self._in_plain_files = EmptyAmounts()
        for unit in documents.units:
            for subject in chain(unit.subjects, *unit.state.limit_ranges.values(), *unit.state.quotas.values()):
                if find_empty_amounts(subject.value):
                    amounts = self._in_charts if is_sent_by_helm(subject) else self._in_plain_files
                    amounts.add(subject, unit.name)
        self.applied = documents_as_applied(documents) if self._in_plain_files.subjects else documents
        """The documents as Helm sends the charts, and `kubectl apply` the rest."""

    def compare(self, answers: Iterable[Answer], evaluate: Evaluate) -> Iterator[Answer]:
        """Yield the answers, and add a warning to the documents for each empty amount that makes a difference.

        ``evaluate`` gives the answers for another tool. It is called only if there are empty amounts.
        """
        if self._in_charts.subjects:
            answers, warnings = compare_charts(list(answers), self._written, self._in_charts, evaluate)
            self._add_warnings(warnings)
        if self._in_plain_files.subjects:
            answers, warnings = _compare_plain_files(list(answers), self._written, self._in_plain_files, evaluate)
            self._add_warnings(warnings)
        yield from answers

    def _add_warnings(self, warnings: Iterable[Notice]) -> None:
        known = set(self._written.warnings)
        self._written.warnings += [warning for warning in dict.fromkeys(warnings) if warning not in known]


def _compare_plain_files(
    answers: list[Answer], documents: Documents, amounts: EmptyAmounts, evaluate: Evaluate
) -> tuple[list[Answer], list[Notice]]:
    """Return the answers for `kubectl apply`, corrected where a tool that stores 0 gets others, and the warnings."""
    dropped, as_zero = group_by_object(answers), evaluate_again(documents, evaluate)
    objects = as_zero | dropped
    differing = {key for key in objects if _has_other_outcome(dropped[key], as_zero[key])}

    causes: set[ObjectKey] = set()
    for key, object_answers in objects.items():
        if key in differing or _name_warnings(as_zero[key]) - _name_warnings(dropped[key]):
            causes |= amounts.find_causes(object_answers[0])
        if key in differing and not dropped[key]:
            answers += as_zero[key]  # an object such as a Service has an answer only if it has findings

    results = []
    for answer in answers:
        key = key_of(answer.subject, answer.unit)
        result = answer
        if amounts.fix_fills_limit(answer):
            causes.add(key)
            result = without_fix(answer)
        results.append(leave_unchecked(result) if key in differing else result)
    return results, amounts.make_warnings(causes, _REMOVE_KEY)
