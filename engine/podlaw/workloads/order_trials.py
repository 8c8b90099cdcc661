"""Evaluates a namespace again with each of its LimitRanges first, because Kubernetes applies them in random order.

Suppose that the LimitRanges ``a`` and ``b`` have default limits of 128Mi and 512Mi, and that a quota allows 1Gi. Three
replicas fit in the order of the files, but not if ``b`` comes first. So their Deployment is "not checked".
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Sequence
from copy import deepcopy
from dataclasses import replace
from functools import cache, partial

from podlaw.analysis.orders import RANDOM_ORDER
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import LIMIT_RANGE, Subject
from podlaw.messages.responses.findings import labelled
from podlaw.workloads.answer import Answer, Ask
from podlaw.workloads.namespace_findings import is_shortage
from podlaw.workloads.range_defaults import RangeDefaults
from podlaw.workloads.scopes import select_namespaces
from podlaw.workloads.trials import Trials


def with_order_trials(
    answers: Sequence[Answer], documents: Documents, ask: Ask, evaluate: Callable[[Documents], Iterable[Answer]]
) -> Sequence[Answer]:
    """Return the answers. One that fails only in another order fails as "not checked"."""
    competitors = list_competitors(answers, documents, ask)
    if not competitors:
        return answers

    reasons: dict[tuple[str, str], str] = {}
    known = {_key_of(answer) for answer in answers if answer.fails}
    for name, namespaces in competitors.items():
        selected = select_namespaces(documents, namespaces)
        reordered = selected.with_units(partial(put_first, name, namespaces))
        failures = {_key_of(trial): trial for trial in evaluate(reordered) if trial.fails}
        if failures.keys() <= known:
            continue
        # A trial takes fewer steps than the run, so it may also have failures that the order does not cause.
        known |= {_key_of(trial) for trial in evaluate(selected) if trial.fails}
        if new := failures.keys() - known:
            reasons = {key: _explain(failures[key], name) for key in new} | reasons
            documents.remarks += [remark for remark in reordered.remarks if remark not in documents.remarks]

    return [_leave_unchecked(one, reason) if (reason := reasons.get(_key_of(one))) else one for one in answers]


def _leave_unchecked(answer: Answer, reason: str) -> Answer:
    return replace(answer, why_not_checked=reason, doubt=RANDOM_ORDER.finding, fails_for_doubt=True)


def _key_of(answer: Answer) -> tuple[str, str]:
    return answer.label, answer.subject.place


def _name_of(limit_range: Subject) -> str:
    return limit_range.name if limit_range.has_name else f"the one in {limit_range.place}"


def list_competitors(answers: Iterable[Answer], documents: Documents, ask: Ask) -> dict[str, set[str]]:
    """Return the name of each LimitRange that may set other defaults if it comes first, with its namespaces."""
    units = {unit.name: unit for unit in documents.units}
    samples = {(answer.unit, answer.subject.namespace): answer for answer in answers if len(answer.limit_ranges) > 1}
    trials_of = cache(lambda unit, kubernetes: Trials(units[unit], kubernetes, ask))
    defaults: dict[str, RangeDefaults] = defaultdict(RangeDefaults)
    competitors = defaultdict(set)
    for (unit, namespace), answer in samples.items():
        kubernetes = answer.version.minor if answer.version else ""
        if defaults[unit].order_matters(trials_of(unit, kubernetes), namespace, answer.limit_ranges):
            for limit_range in answer.limit_ranges[1:]:
                competitors[_name_of(limit_range)].add(namespace)
    return competitors


def put_first(name: str, namespaces: Collection[str], unit: Documents) -> Documents:
    """Return a unit in whose namespaces a LimitRange comes first."""
    ranges = unit.state.limit_ranges | {
        namespace: sorted(unit.state.constraints_in(namespace, LIMIT_RANGE), key=lambda one: _name_of(one) != name)
        for namespace in namespaces
    }
    usage = deepcopy(unit.state.used_by_replacements)  # evaluating overwrites it
    return unit.with_state(replace(unit.state, limit_ranges=ranges, used_by_replacements=usage), unit.subjects)


def _explain(trial: Answer, first: str) -> str:
    findings = trial.refusals or list(filter(is_shortage, trial.warnings))
    cause = labelled(findings[0]) if findings else trial.why_not_checked
    return (
        f"Kubernetes applies the LimitRanges in random order, and if {first} comes first, {cause.removesuffix('.')}. "
        f"To make the order irrelevant, give {first} the same defaults as the others"
    )
