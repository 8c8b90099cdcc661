"""Finds the answers that depend on the tool that applies a manifest, because an amount has no value.

    requests: {cpu: 100m}
    limits: {cpu: null}

`kubectl apply` drops this limit, and the Pod is admitted. Other tools store 0, which is less than the request, so the
Pod is rejected. podlaw evaluates both. It shows the answer for `kubectl apply`, but leaves the object unchecked if the
outcomes differ, as here. For a chart, it shows the answer for Helm instead: see :mod:`chart_comparison`.
"""

from collections.abc import Iterable, Iterator, Sequence
from enum import Enum, auto
from itertools import chain
from typing import Final

from podlaw.engine.verdict import Outcome
from podlaw.manifests.problems.empty_amounts import documents_as_applied, find_empty_amounts, is_sent_by_helm
from podlaw.manifests.problems.notices import Notice
from podlaw.manifests.units.contents import Documents
from podlaw.workloads.answer import Answer
from podlaw.workloads.chart_comparison import ChartComparison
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


class Difference(Enum):
    """What depends on the tool."""

    NOTHING = auto()
    WARNINGS = auto()
    OUTCOME = auto()


def _compare_tools(dropped: Sequence[Answer], as_zero: Sequence[Answer]) -> Difference:
    """Return what differs: only one tool gets an object rejected, or only 0 leads to a doubt or a warning."""
    if_dropped = {answer.outcome for answer in dropped}
    if_zero = {answer.outcome for answer in as_zero}
    if Outcome.REJECTED in if_dropped | if_zero:
        has_other_outcome = Outcome.REJECTED not in if_dropped & if_zero
    else:
        has_other_outcome = Outcome.NOT_CHECKED in if_zero - if_dropped
    if has_other_outcome:
        return Difference.OUTCOME
    return Difference.WARNINGS if _name_warnings(as_zero) - _name_warnings(dropped) else Difference.NOTHING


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
            helm_answers = list(answers)
            answers, warnings = ChartComparison(self._written, self._in_charts, evaluate).compare(helm_answers)
            self._add_warnings(warnings)
        if self._in_plain_files.subjects:
            kubectl_answers = list(answers)
            as_zero = evaluate_again(self._written, evaluate)
            answers, warnings = _compare_plain_files(kubectl_answers, as_zero, self._in_plain_files)
            self._add_warnings(warnings)
        yield from answers

    def _add_warnings(self, warnings: Iterable[Notice]) -> None:
        known = set(self._written.warnings)
        self._written.warnings += [warning for warning in dict.fromkeys(warnings) if warning not in known]


def _compare_plain_files(
    kubectl_answers: list[Answer], as_zero: dict[ObjectKey, list[Answer]], amounts: EmptyAmounts
) -> tuple[list[Answer], list[Notice]]:
    """Return the answers for `kubectl apply`, corrected where a tool that stores 0 gets others, and the warnings."""
    dropped = group_by_object(kubectl_answers)
    objects = as_zero | dropped
    differences = {key: _compare_tools(dropped[key], as_zero[key]) for key in objects}

    answers = list(kubectl_answers)
    causes: set[ObjectKey] = set()
    for key, difference in differences.items():
        if difference is not Difference.NOTHING:
            causes |= amounts.find_causes(objects[key][0])
        if difference is Difference.OUTCOME and not dropped[key]:
            answers += as_zero[key]  # an object such as a Service has an answer only if it has findings

    results = []
    for answer in answers:
        key = key_of(answer.subject, answer.unit)
        result = answer
        if amounts.fix_fills_limit(answer):
            causes.add(key)
            result = without_fix(answer)
        results.append(leave_unchecked(result) if differences[key] is Difference.OUTCOME else result)
    return results, amounts.make_warnings(causes, _REMOVE_KEY)
