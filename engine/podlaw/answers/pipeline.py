"""Evaluates a set of manifests: each object alone, then on nodes, then with its namespace."""

from collections import Counter
from collections.abc import Callable, Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import chain, islice
from typing import Final

from podlaw.answers.answer import AFTER_ERROR, Answer, Ask, RefusedQuestion
from podlaw.answers.fix_quota import drop_repeated_need, note_quota_needs
from podlaw.answers.namespaces import Member, Namespaces
from podlaw.answers.node_files import first_node
from podlaw.answers.placement import with_nodes
from podlaw.answers.scopes import scopes
from podlaw.engine import FieldViolation, RequestError
from podlaw.manifests.documents import Documents
from podlaw.manifests.subjects import POD, Subject
from podlaw.messages.fix_notes import ALTERNATIVE_QUOTA_NEEDED, QUOTA_NEEDED
from podlaw.messages.nearest_version import kubelet_version
from podlaw.messages.older_kubelet import control_plane_version
from podlaw.messages.outcome import is_rejected, rejections_among
from podlaw.messages.request_builder import request_with
from podlaw.v1 import policy_pb2 as pb

_ABOUT_QUOTAS: Final = {"quotaRoom", "quotaAmounts"}


def answer_about(subject: Subject, findings: Iterable[pb.Finding], documents: Documents) -> Answer:
    """Return the answer about an object that has findings but no evaluation of its own, such as a Service."""
    quotas, gap = documents.quotas_of(subject), _gap(subject, documents)
    answer = Answer(subject, [], pb.Verdict(allowed=True), quotas=quotas, gap=gap, unit=documents.unit)
    return answer.with_findings(findings)


def _gap(subject: Subject, documents: Documents) -> str:
    return documents.state.gap_for(subject) or (AFTER_ERROR if documents.errors else "")


def answers(  # noqa: PLR0913 - the first four were released
    documents: Documents,
    wanted: pb.EvaluateRequest,
    ask: Ask,
    later: Sequence[pb.EvaluateRequest] = (),
    *,
    node: pb.NodeState | None = None,
    report: pb.NodeReport | None = None,
    observe: Callable[[Iterable[Answer]], Iterable[Answer]] = iter,
) -> Iterator[Answer]:
    """Yield the answers for all subjects, in order; in each unit, those for other objects with findings follow.

    ``wanted`` is a request without objects; ``ask`` returns the response to one, or raises :class:`RefusedQuestion`.
    ``later`` are questions about each Pod after its admission, which replaces the Pods of their nodes. A rejected Pod
    is first changed as its findings propose; without changes, there are no answers.
    Pods are placed on ``node``, whose ``report`` is filled in, or on the Nodes among the objects.
    The answers for single objects pass through ``observe`` first.
    """
    if node is not None and node.assumed_usage:
        _check_assumed_usage(node, ask)
    singles = observe(single_answers(documents, wanted, ask, later, node))
    return with_namespaces(with_nodes(singles, documents, ask, node, report, wanted), documents, ask)


def _check_assumed_usage(node: pb.NodeState, ask: Ask) -> None:
    """Raise :class:`~podlaw.engine.RequestError` for an invalid assumed usage: one error, not one for each Pod."""
    try:
        ask(pb.EvaluateRequest(pod={"text": "{}"}, node={"assumed_usage": node.assumed_usage}, facets=["onNode"]))
    except RefusedQuestion as refused:
        raise RequestError([FieldViolation(*error) for error in refused.errors]) from None


def single_answers(
    documents: Documents,
    wanted: pb.EvaluateRequest,
    ask: Ask,
    later: Sequence[pb.EvaluateRequest] = (),
    node: pb.NodeState | None = None,
) -> Iterator[Answer]:
    """Yield the answer for each subject as if it came alone; the arguments are those of :func:`answers`."""
    for part in documents.parts:
        kubelet = "" if wanted.kubernetes else kubelet_version(first_node(part, node))
        version = control_plane_version(kubelet)
        questions = [
            one if version == kubelet or one.question == "fit" else _for_version(one, kubelet) for one in later
        ]
        yield from _unit_answers(part, _for_version(wanted, version), ask, questions)


def _for_version(wanted: pb.EvaluateRequest, version: str) -> pb.EvaluateRequest:
    """Return a copy of a request for the nearest version that the rules cover, unless it names one."""
    request = pb.EvaluateRequest(kubernetes=version, allow_nearest_kubernetes=bool(version))
    request.MergeFrom(wanted)
    return request


def with_namespaces(singles: Iterable[Answer], documents: Documents, ask: Ask, node_count: int = 0) -> Iterator[Answer]:
    """Yield the result of :func:`single_answers` with the findings about each namespace as a whole."""
    remaining = iter(list(singles))
    by_unit = [list(islice(remaining, len(part.subjects))) for part in documents.parts]
    results = {id(part): list(own) for part, own in zip(documents.parts, by_unit, strict=True)}
    used: dict[int, str] = {}  # the kinds of the objects that reading has counted as skipped
    for scope in scopes(documents):
        own = [by_unit[unit][position] for unit, position in scope.positions]
        namespaces = namespaces_of(own, scope.documents, ask, node_count)
        members = list(namespaces.checked())
        used.update((id(subject), subject.kind) for subject in namespaces.autoscalers)
        _check_fixes(own, members, scope.documents, ask, node_count)
        for member in members:
            places = [scope.positions[position] for position in member.positions]
            unit = documents.parts[places[0][0]] if places else scope.unit_of(member.subject)
            if _add_member(member, [position for _, position in places], results[id(unit)], unit):
                used[id(member.subject)] = member.subject.kind
    documents.skipped -= Counter(used.values())
    yield from chain.from_iterable(results.values())


def _add_member(member: Member, positions: list[int], results: list[Answer], unit: Documents) -> bool:
    """Add what its namespace means for an object to the answers of its unit; return whether it had no answer yet."""
    findings = list(_without(pb.Verdict(findings=member.findings), unit.ignored).findings)
    if not findings and not member.gap:
        return False
    others = range(len(unit.subjects), len(results))
    positions = positions or [at for at in others if results[at].subject is member.subject]
    if is_new := not positions:
        positions = [len(results)]
        results.append(answer_about(member.subject, (), unit))
    at = next((position for position in positions if results[position].refused), positions[0])
    drop_repeated_need(results[at].findings, member)
    results[at] = results[at].with_findings(finding for finding in findings if finding not in results[at].findings)
    for position in positions:
        results[position] = replace(results[position], gap=results[position].gap or member.gap)
    return is_new


def _check_fixes(singles: Sequence[Answer], members: list[Member], unit: Documents, ask: Ask, node_count: int) -> None:
    """Check the namespaces again with the fixes applied, and note with each fix the quota that it needs."""
    fixable = {
        position: finding
        for position, answer in enumerate(singles)
        if answer.quotas and answer.after_changes is not None
        for finding in islice((finding for finding in answer.findings if finding.changes), 1)
    }

    def check(noted: Mapping[int, str]) -> None:
        """Write these notes, by position. Objects without one get their changes, too."""
        fixed = list(singles)
        for position in fixable:
            answer, is_uncut = singles[position], noted.get(position) == ALTERNATIVE_QUOTA_NEEDED
            fixed[position] = answer.counted_as(answer.without_cuts if is_uncut else answer.after_changes)
        fixes = {at: (singles[at].subject.namespace, fixable[at], key) for at, key in noted.items()}
        after = namespaces_of(fixed, unit, ask, node_count).checked({name for name, *_ in fixes.values()})
        note_quota_needs(fixes, members, after)

    cuts = [position for position in fixable if singles[position].without_cuts is not None]
    if fixable:
        check(dict.fromkeys(fixable, QUOTA_NEEDED) | dict.fromkeys(cuts, ALTERNATIVE_QUOTA_NEEDED))
    if cuts:
        check(dict.fromkeys(cuts, QUOTA_NEEDED))


def namespaces_of(singles: Iterable[Answer], unit: Documents, ask: Ask, node_count: int = 0) -> Namespaces:
    """Return the namespaces of one unit; without ``node_count``, the Nodes among its objects count."""

    def evaluate(request: pb.EvaluateRequest) -> pb.Verdict | list[tuple[str, str]]:
        try:
            return ask(request).verdict
        except RefusedQuestion as refused:
            return refused.errors

    evaluated = [(answer.subject, answer.verdict) for answer in singles]
    return Namespaces(unit.state, evaluated, evaluate, node_count, unit.ignored)


def _unit_answers(
    documents: Documents, wanted: pb.EvaluateRequest, ask: Ask, later: Sequence[pb.EvaluateRequest]
) -> Iterator[Answer]:
    with_verdicts = pb.EvaluateRequest(advice_verdicts=wanted.advice)
    with_verdicts.MergeFrom(wanted)
    for subject in documents.subjects:
        limit_ranges, quotas = documents.around(subject), documents.quotas_of(subject)
        if subject.error:
            yield Answer(subject, limit_ranges, None, [("", subject.error)], unit=documents.unit)
            continue
        try:
            answered = _answered(subject, with_verdicts if quotas or later else wanted, documents, ask)
        except RefusedQuestion as refused:
            yield Answer(subject, limit_ranges, None, list(_errors(refused, limit_ranges, quotas)), unit=documents.unit)
            continue
        if subject.unknown_resources:
            _drop_uncertain(answered, subject.unknown_resources)
        orders = answered.orders if answered.HasField("orders") else None
        gap = answered.reason or _gap(subject, documents)
        verdict = _without(answered.verdict, documents.ignored)
        fixed = answered.after_changes if answered.HasField("after_changes") else None
        uncut = answered.without_cuts if answered.HasField("without_cuts") else None
        admitted = fixed if fixed is not None and is_rejected(verdict) else verdict
        runs = subject.kind == POD and not is_rejected(admitted)
        asked = [_later(admitted, question, ask) for question in later if runs]
        yield Answer(
            subject,
            limit_ranges,
            verdict,
            errors=[],
            orders=orders,
            quotas=quotas,
            later=asked,
            gap=gap,
            unit=documents.unit,
            after_changes=fixed,
            without_cuts=uncut,
        )


def _drop_uncertain(response: pb.EvaluateResponse, unknown_resources: Iterable[str]) -> None:
    """Keep only rejections about other resources: to the rules, an unknown amount looked like a missing one."""
    verdict, uncertain = response.verdict, {"", *unknown_resources}
    has_namespace_rules = verdict.has_namespace_rules
    certain = [one for one in rejections_among(verdict.findings) if one.explanation.resource not in uncertain]
    if any(finding.reported for finding in certain):
        del verdict.findings[:]
        verdict.findings.extend(certain)
    elif not is_rejected(verdict):
        del verdict.findings[:]
    else:
        response.ClearField("orders")
        verdict.CopyFrom(pb.Verdict(allowed=True, kubernetes=verdict.kubernetes, pod=verdict.pod))
    response.verdict.has_namespace_rules = has_namespace_rules


def _answered(subject: Subject, wanted: pb.EvaluateRequest, documents: Documents, ask: Ask) -> pb.EvaluateResponse:
    """Return the answer about a subject; one that exists already does not need room in the ResourceQuotas again."""
    state = documents.state
    answered = ask(request_with(state.inputs_for(replace(subject, may_exist=False)), wanted))
    if not is_rejected(answered.verdict) or not subject.may_exist or not documents.quotas_of(subject):
        return answered
    alone = ask(request_with(state.inputs_for(subject), wanted))
    left = answered.verdict.conclusions.more
    for name in _ABOUT_QUOTAS & set(left):  # they say how many more there could be
        alone.verdict.conclusions.more[name].CopyFrom(left[name])
    return alone


def _later(verdict: pb.Verdict, question: pb.EvaluateRequest, ask: Ask) -> pb.Answer:
    """Return the answer to a question about a Pod after its admission, without the Pod."""
    request = pb.EvaluateRequest(kubernetes=verdict.kubernetes, pod=verdict.pod)
    request.MergeFrom(question)
    del request.node.pods[:]
    request.node.pods.append(verdict.pod)
    try:
        answer = ask(request).verdict
    except RefusedQuestion as refused:
        return pb.Answer(question=question.question, refused=str(refused))
    answer.ClearField("pod")
    answer.ClearField("json_patch")
    return pb.Answer(question=question.question, verdict=answer)


def _without(verdict: pb.Verdict, ignored: Container[str]) -> pb.Verdict:
    """Remove the warnings with ignored names from a verdict, and return it."""
    kept = [one for one in verdict.findings if one.severity != pb.SEVERITY_WARNING or one.name not in ignored]
    del verdict.findings[:]
    verdict.findings.extend(kept)
    return verdict


def _errors(refused: RefusedQuestion, limit_ranges: list[Subject], quotas: list[Subject]) -> Iterator[tuple[str, str]]:
    """Yield the field and the text of each error; errors in a LimitRange or ResourceQuota also name its file."""
    around = (("limitRanges", limit_ranges), ("resourceQuotas", quotas))
    places = {f"{name}[{at}]": one.place for name, objects in around for at, one in enumerate(objects)}
    for field, text in refused.errors:
        place = places.get(field.partition(".")[0])
        yield field, f"{text} [{place}]" if place else text
