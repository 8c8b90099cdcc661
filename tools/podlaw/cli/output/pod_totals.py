"""What `explain` says beyond single amounts: totals, the storage budget, and the defaults of a LimitRange."""

import json
from collections.abc import Iterator
from contextlib import suppress
from typing import Final

from podlaw.answers.answer import Answer, Ask, RefusedQuestion
from podlaw.cli.output.style import Style
from podlaw.manifests.json_path import at
from podlaw.manifests.names import amounts
from podlaw.manifests.subjects import POD, Subject, container_names
from podlaw.messages.findings import labelled
from podlaw.messages.node_report import fill_message
from podlaw.messages.outcome import rejections_among
from podlaw.messages.request_builder import request_with
from podlaw.v1 import policy_pb2 as pb

_BUDGET: Final = "localStorageBudget"
_DEFAULTS: Final = "defaultsInForce"
_BARE_POD: Final = {"metadata": {"name": "pod"}, "spec": {"containers": [{"name": "app", "image": "app"}]}}


def total_lines(answer: Answer, verdict: pb.Verdict, style: Style) -> Iterator[str]:
    """Yield the totals of a Pod, unless they only repeat the amounts of its single container."""
    totals = {"requests": dict(verdict.conclusions.pod_requests), "limits": dict(verdict.conclusions.pod_limits)}
    own = {(value.list, value.resource, value.value) for value in verdict.values}
    are_own = own == {(side, *entry) for side, entries in totals.items() for entry in entries.items()}
    if any(totals.values()) and not (are_own and len(container_names(answer.subject.value)) == 1):
        yield f"  {style.painted('Totals of the Pod, as the scheduler and quotas count them', 'bold')}"
        yield from (
            line
            for side in totals
            if totals[side]
            for line in style.paragraph(f"{side}: {amounts(totals[side])}", 4, 2)
        )


def storage_lines(verdict: pb.Verdict, ask: Ask, style: Style) -> Iterator[str]:
    """Yield the limit on local storage of a Pod, its parts, and what counts against it."""
    request, storage = (
        pb.EvaluateRequest(kubernetes=verdict.kubernetes, pod=verdict.pod, question=_BUDGET),
        pb.LocalStorage(),
    )
    with suppress(RefusedQuestion):  # an old copy of the rules lacks the question
        conclusions = ask(request).verdict.conclusions.more
        fill_message(storage, json.loads(conclusions[_BUDGET].json) if _BUDGET in conclusions else {})
    if not storage.budget:
        return
    consequence = "" if "hasOtherStorageRules" in conclusions else ": above it, the kubelet evicts the Pod"
    yield f"  {style.painted(f'Storage budget {storage.budget}', 'bold')}{consequence}"
    terms = (f"{term.part} {term.amount}" for term in storage.budget_terms if term.is_counted)
    yield from style.paragraph(explain_replaced_budget(storage) or f"from the limits of: {', '.join(terms)}", 4, 2)
    for is_counted, words in ((True, "counts"), (False, "does not count")):
        parts: dict[str, list[str]] = {}
        for use in (use for use in storage.uses if use.is_counted == is_counted):
            parts.setdefault(use.reason, []).append(use.part)
        for reason, names in parts.items():
            yield from style.paragraph(f"{words}: {', '.join(names)} ({reason})", 4, 2)


def default_lines(answer: Answer, verdict: pb.Verdict, ask: Ask, style: Style) -> Iterator[str]:
    """Yield what a container without amounts gets from a LimitRange, by asking about such a Pod."""
    inputs = {"pod": _BARE_POD, "limitRanges": [answer.subject.value]}
    try:
        bare = ask(request_with(inputs, pb.EvaluateRequest(kubernetes=verdict.kubernetes))).verdict
    except RefusedQuestion:
        return
    given: dict[str, dict[str, str]] = {}
    for value in (value for value in bare.values if not value.origin.rule.house):
        given.setdefault(value.list, {})[value.resource] = value.value
    yield f"  {style.painted('A container without amounts gets' + ('' if given else ' nothing'), 'bold')}"
    for side in sorted(given, reverse=True):
        yield from style.paragraph(f"{side}: {amounts(given[side])}", 4, 2)
    for finding in rejections_among(bare.findings):
        if finding.reported and not finding.rule.house:
            yield from style.paragraph(f"Its Pod is rejected: {labelled(finding)}", 4, 2)


def stored_defaults(subject: Subject, verdict: pb.Verdict, ask: Ask) -> set[str]:
    """Return the paths of the amounts that a LimitRange gave a stored Pod, unless a resize may have replaced them."""
    if subject.kind != POD or subject.owner is not None or at(subject.value, ("metadata", "generation"), 1) != 1:
        return set()
    wanted = pb.EvaluateRequest(kubernetes=verdict.kubernetes, question=_DEFAULTS)
    try:
        found = ask(request_with({"pod": subject.value}, wanted)).verdict.conclusions.more[_DEFAULTS]
    except RefusedQuestion:  # an old copy of the rules lacks the question
        return set()
    return {f"{path}[{name}]" for path, names in json.loads(found.json or "{}").items() for name in names}


def explain_replaced_budget(storage: pb.LocalStorage) -> str:
    """Return the reason for a budget that is no total of limits, whose only part is the Pod; "" for any other."""
    return next((f"because {term.reason}" for term in storage.budget_terms if term.part == "the Pod"), "")
