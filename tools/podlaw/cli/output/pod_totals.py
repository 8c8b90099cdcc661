"""What `explain` says beyond single amounts: totals, the storage budget, and the defaults of a LimitRange."""

from collections.abc import Iterator
from typing import Final

from podlaw.cli.output.admission_steps import plain_lines, section
from podlaw.cli.output.short_sizes import short_list, short_size
from podlaw.cli.output.style import Style
from podlaw.engine.values.grouping import grouped
from podlaw.manifests.json_path import at
from podlaw.manifests.units.subjects import POD, Subject, container_names
from podlaw.messages.requests.request_builder import request_with
from podlaw.messages.responses.filling import fill_message
from podlaw.messages.responses.findings import labelled
from podlaw.messages.responses.outcome import rejections_among, skipped_ranges
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, Ask, RefusedQuestion, read_conclusion

_BUDGET_QUESTION: Final = "localStorageBudget"
_DEFAULTS_QUESTION: Final = "defaultsInForce"
_BARE_POD: Final = {"metadata": {"name": "pod"}, "spec": {"containers": [{"name": "app", "image": "app"}]}}


def total_lines(answer: Answer, verdict: pb.Verdict, style: Style) -> Iterator[str]:
    """Yield the totals of a Pod, unless they only repeat the amounts of its single container."""
    totals = {"requests": dict(verdict.conclusions.pod_requests), "limits": dict(verdict.conclusions.pod_limits)}
    total_amounts = {
        (requirement, resource, total) for requirement in totals for resource, total in totals[requirement].items()
    }
    single_amounts = {(value.list, value.resource, value.value) for value in verdict.values}
    if total_amounts == single_amounts and len(container_names(answer.subject.value)) == 1:
        return

    lines = (f"{requirement}: {short_list(amounts)}" for requirement, amounts in totals.items() if amounts)
    yield from section("Totals of the Pod, as the scheduler and quotas count them", plain_lines(lines), style)


def storage_lines(verdict: pb.Verdict, ask: Ask, style: Style, kubelet_config: str = "") -> Iterator[str]:
    """Yield the limit on local storage of a Pod with what counts against it, and its volumes in memory."""
    request = pb.EvaluateRequest(kubernetes=verdict.kubernetes, pod=verdict.pod, question=_BUDGET_QUESTION)
    if kubelet_config:
        request.node.kubelet_config = kubelet_config
    try:
        answered = ask(request).verdict
    except RefusedQuestion as error:  # the configuration is wrong, or the rules lack the question
        if kubelet_config:
            yield from style.paragraph(f"The kubelet's configuration is not used: {error}", 2, 2)
            yield from storage_lines(verdict, ask, style)
        return

    yield from _budget_lines(answered, style)
    if not verdict.on_node.memory_volumes:  # a Node gives the exact sizes
        for note in read_conclusion(answered, "memoryVolumeNotes", ()):
            yield from style.paragraph(note, 2, 2)


def _budget_lines(verdict: pb.Verdict, style: Style) -> Iterator[str]:
    storage = pb.LocalStorage()
    fill_message(storage, read_conclusion(verdict, _BUDGET_QUESTION, {}))
    if not storage.budget:
        return

    consequence = "" if "hasOtherStorageRules" in verdict.conclusions.more else ": above it, the kubelet evicts the Pod"
    yield f"  {style.painted(f'Storage budget {short_size(storage.budget)}', 'bold')}{consequence}"
    terms = ", ".join(f"{term.part} {short_size(term.amount)}" for term in storage.budget_terms if term.is_counted)
    yield from style.paragraph(explain_replaced_budget(storage) or f"from the limits of: {terms}", 4, 2)

    counted_first = sorted(storage.uses, key=lambda use: not use.is_counted)
    by_reason = grouped(counted_first, key=lambda use: (use.is_counted, use.reason))
    for (is_counted, reason), uses in by_reason.items():
        verb = "counts" if is_counted else "does not count"
        yield from style.paragraph(f"{verb}: {', '.join(use.part for use in uses)} ({reason})", 4, 2)


def default_lines(answer: Answer, verdict: pb.Verdict, ask: Ask, style: Style) -> Iterator[str]:
    """Yield what a container without amounts gets from a LimitRange, by asking about such a Pod."""
    inputs = {"pod": _BARE_POD, "limitRanges": [answer.subject.value]}
    try:
        pod_verdict = ask(request_with(inputs, pb.EvaluateRequest(kubernetes=verdict.kubernetes))).verdict
    except RefusedQuestion:
        return
    if skipped_ranges(pod_verdict):
        return  # it is for other Pods than the one that was tried

    # What house rules add or reject does not come from the LimitRange.
    defaults: dict[str, dict[str, str]] = {}
    for value in pod_verdict.values:
        if not value.origin.rule.house:
            defaults.setdefault(value.list, {})[value.resource] = value.value

    title = "A container without amounts gets" if defaults else "A container without amounts gets nothing"
    yield f"  {style.painted(title, 'bold')}"
    for requirement in sorted(defaults, reverse=True):  # requests, then limits
        yield from style.paragraph(f"{requirement}: {short_list(defaults[requirement])}", 4, 2)
    for finding in rejections_among(pod_verdict.findings):
        if finding.reported and not finding.rule.house:
            yield from style.paragraph(f"Its Pod is rejected: {labelled(finding)}", 4, 2)


def stored_defaults(subject: Subject, verdict: pb.Verdict, ask: Ask) -> set[str]:
    """Return the paths of the amounts that a LimitRange gave a stored Pod."""
    if subject.kind != POD or subject.owner is not None:
        return set()
    if at(subject.value, ("metadata", "generation"), 1) != 1:  # a resize may have replaced them
        return set()

    question = pb.EvaluateRequest(kubernetes=verdict.kubernetes, question=_DEFAULTS_QUESTION)
    try:
        answered = ask(request_with({"pod": subject.value}, question)).verdict
    except RefusedQuestion:  # the Pod is malformed
        return set()
    resources_by_path = read_conclusion(answered, _DEFAULTS_QUESTION, {})
    return {f"{path}[{resource}]" for path, resources in resources_by_path.items() for resource in resources}


def explain_replaced_budget(storage: pb.LocalStorage) -> str:
    """Say why a budget is set for the Pod as a whole; "" if it is the usual total of limits."""
    return next((f"because {term.reason}" for term in storage.budget_terms if term.part == "the Pod"), "")
