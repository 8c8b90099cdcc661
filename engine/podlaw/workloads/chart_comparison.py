"""Compares what Helm and `kubectl apply` make of the amounts without a value in a chart.

Helm sends 0 for ``cpu:``, but `kubectl apply` of the rendered chart drops the key. The answers are those for Helm:

- If only Helm gets an object rejected, the rejection stays, and says that it assumes Helm.
- If only Helm gets an object admitted, it is not checked. The admission stays if the input names a Helm release, or if
  the settings ignore this doubt.
"""

from collections.abc import Iterable, Sequence
from copy import deepcopy
from dataclasses import replace
from itertools import chain
from typing import Final

from podlaw.manifests.problems.empty_amounts import (
    as_sent_by_kubectl,
    as_sent_without_guess,
    documents_as_applied,
    is_in_helm_release,
)
from podlaw.manifests.problems.notices import Notice
from podlaw.manifests.units.contents import Documents
from podlaw.workloads.answer import Answer
from podlaw.workloads.empty_amounts import (
    EMPTY_AMOUNT,
    EmptyAmounts,
    Evaluate,
    evaluate_again,
    group_by_object,
    key_of,
    leave_unchecked,
    without_fix,
)

ASSUMES_HELM: Final = "assumes that Helm installs the chart: it sends an empty value as 0, but `kubectl apply` drops it"
_REMOVE_FROM_CHART: Final = "{amount} has no value, so Helm sends 0. Remove that key"
_WRITE_ZERO: Final = (
    "{amount} has no value: `kubectl apply` drops it, but Helm sends 0. Write 0 to get Helm's result with every tool"
)
_INVALID_TEMPLATE: Final = "apply/invalid-template"


def compare_charts(
    helm_answers: Sequence[Answer], documents: Documents, amounts: EmptyAmounts, evaluate: Evaluate
) -> tuple[list[Answer], list[Notice]]:
    """Return Helm's answers, corrected where they depend on the tool, and warnings about the causes."""
    by_helm = group_by_object(helm_answers)
    by_kubectl = evaluate_again(documents_as_applied(documents, as_sent_by_kubectl), evaluate)

    # The tool is in doubt only for the charts that no release names.
    in_release = [is_in_helm_release(subject) for subject in chain(*amounts.subjects.values())]
    if all(in_release) or EMPTY_AMOUNT in documents.ignored:
        by_other_tool = by_helm
    elif any(in_release):
        by_other_tool = evaluate_again(documents_as_applied(documents, as_sent_without_guess), evaluate)
    else:
        by_other_tool = by_kubectl

    results, warnings = [], []
    for answer in helm_answers:
        key = key_of(answer.subject, answer.unit)
        if _has_rejection(by_other_tool[key]) and not _has_rejection(by_helm[key]):
            warnings += amounts.make_warnings(amounts.find_causes(answer), _WRITE_ZERO)
            result = leave_unchecked(answer)
        elif answer.refused:  # the rejection may call an empty amount 0
            warnings += amounts.make_warnings(amounts.among_inputs(answer), _REMOVE_FROM_CHART)
            result = _assume_helm(answer, by_kubectl[key])
        else:
            result = answer
        results.append(without_fix(result) if amounts.fix_fills_limit(result) else result)
    return results, warnings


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
