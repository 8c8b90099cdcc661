"""What `evaluate` prints: rejections, warnings, what was not checked, the units, and a line with all counts."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from functools import partial
from typing import Final

from podlaw.answers.advice import settle_advice
from podlaw.answers.answer import Answer, Outcome
from podlaw.answers.namespaces import APPLY
from podlaw.answers.outcomes import input_warnings
from podlaw.answers.places import quota_places
from podlaw.cli.output.blocks import Block, and_more, fitted, height
from podlaw.cli.output.budget import budget_lines
from podlaw.cli.output.causes import Warned, amounts_of, causes_of, lines_of, rejection_groups, warning_groups
from podlaw.cli.output.closing import closing_lines
from podlaw.cli.output.conclusions import speaker
from podlaw.cli.output.finding_table import table_lines
from podlaw.cli.output.mistakes import affected_lines, error_lines, misnamed_resources, split_rejections
from podlaw.cli.output.on_node import on_node_lines
from podlaw.cli.output.orders import order_lines
from podlaw.cli.output.origins import default_behind
from podlaw.cli.output.style import Style
from podlaw.cli.output.unchecked import notice_lines, unchecked_lines
from podlaw.cli.output.unit_text import failure_lines, unit_lines
from podlaw.cli.output.weights import is_shortage, sign_of
from podlaw.manifests.documents import Documents
from podlaw.manifests.names import counted, listed
from podlaw.manifests.notices import NOT_RENDERED
from podlaw.manifests.subjects import LIMITING, POD, container_names
from podlaw.messages.findings import beside_table, contradiction, labelled
from podlaw.messages.fix_notes import QUOTA, Advice, fix_advice
from podlaw.v1 import policy_pb2 as pb

MAX_WARNED: Final = 10
"""How many objects with warnings are listed without `-v`."""
MAX_LINES: Final = 140
"""Without `-v`, the lists after the rejections are shortened to fit a report into about this many lines."""

_MAX_REJECTION_LINES: Final = 100
_CLOSING: Final = 2
"""The lines below the counts."""
_MAX_OTHERS: Final = 8
_MAX_OTHER_NEEDS: Final = 3
_MAX_SKIPPED: Final = 8
_RESOURCES: Final = re.compile(r"(?P<holder>.*?)\.?resources\.(?P<list>requests|limits)\[(?P<resource>.+)\]")


def screen(  # noqa: PLR0913 - the first five were released
    answers: Sequence[Answer],
    documents: Documents,
    style: Style,
    detail: int,
    shown: Sequence[Answer] | None = None,
    *,
    minor: int = 0,
    commands: Iterable[str] = (),
    printed: Iterable[str] = (),
) -> Iterator[str]:
    """Yield the lines about all answers; with ``detail``, also rules, Kubernetes' messages and admitted objects.

    ``shown`` are answers that the caller has printed. It has its own outcomes, so only the admitted are counted.
    ``minor`` is the number of warnings that the caller has left out. Its ``commands`` follow the rejections.
    ``printed`` is what :func:`finding_lines` has collected.
    """
    settle_advice(answers)
    printed = set(printed)
    lines = [*_rejections(answers, style, detail, printed), *commands]
    warned = [
        answer
        for answer in answers
        if answer.verdict is not None and not answer.refused and (answer.warnings or answer.orders is not None)
    ]
    objects = replace(documents, unchecked=[notice for notice in documents.unchecked if notice.name != NOT_RENDERED])
    lists = [
        partial(_warnings, warned, style, detail, printed),
        partial(notice_lines, "warning", input_warnings(documents), style, detail),
        partial(unchecked_lines, answers, objects, style, detail),
        partial(failure_lines, documents, style, detail),
        partial(unit_lines, [*(shown or ()), *answers], documents, style, detail),
    ]
    end = [*on_node_lines(answers, style, detail, documents), *_skipped(documents, style, detail)]
    lists = [section for section in lists if any(section(0))]
    for done, section in enumerate(lists):
        lines += section((MAX_LINES - _CLOSING - height(lines) - height(end)) // (len(lists) - done) - 1)
    yield from lines
    admitted = [answer for answer in answers if answer.outcome is Outcome.ADMITTED]
    sign = _sign_of_admitted(answers, documents)
    if detail:
        yield from _admitted(admitted, style, sign, has_doubt=bool(documents.suggested_namespaces))
    elif shown is not None and admitted:
        others = "other" if len(admitted) < len(answers) or documents.unchecked or shown else "object"
        sign = "warning" if any(answer.warnings for answer in admitted) else sign
        yield style.heading(sign, f"{counted(len(admitted), others)} would be admitted", "-v shows more")
    yield from end
    if shown is None and (answers or documents.unchecked):
        hint = f"-v shows {counted(minor, 'minor warning') if minor else 'more'}"
        yield from closing_lines(answers, documents, style, "" if detail else hint)


def _sign_of_admitted(answers: Sequence[Answer], documents: Documents) -> str:
    has_gaps = documents.unchecked or any(answer.reason for answer in answers)
    only_limits = all(answer.subject.kind in LIMITING for answer in answers if answer.outcome is Outcome.ADMITTED)
    has_failed = documents.errors or any(answer.verdict is None for answer in answers)
    return "error" if has_failed or (has_gaps and only_limits) else "admitted"


def _rejections(answers: Sequence[Answer], style: Style, detail: int, printed: set[str]) -> Iterator[str]:
    """Yield the errors and the rejections; without ``detail``, each cause once."""
    yield from error_lines(answers, style)
    rejected = [answer for answer in answers if answer.refused]
    own, affected = (rejected, []) if detail else split_rejections(rejected)
    groups = [[answer] for answer in own] if detail else rejection_groups(own)
    told = set(printed)
    lines = [line for first, *others in groups for line in _refused(first, style, detail, others, told)]
    if height(lines) > _MAX_REJECTION_LINES and not detail and all(answer.orders is None for answer in rejected):
        told = set(printed)
        lines = [line for group in groups for line in _brief(group, style, told)]
        lines += style.paragraph("These entries are shortened: -v has all places, alternatives and quotas.", 0)
    printed |= told
    yield from lines
    yield from affected_lines("refused", affected, "Correct the mistake in the LimitRange first", style)
    yield from _accepted_by_apply(own, style)


def _accepted_by_apply(rejected: Sequence[Answer], style: Style) -> Iterator[str]:
    """Yield a note if a workload is stored although its Pods or claims are rejected, and one about house rules."""
    workloads = [answer for answer in rejected if answer.subject.owner and answer.subject.source]
    at_once = {answer.subject.place for answer in rejected if any(item.stage == APPLY for item in answer.refusals)}
    of_house = [answer for answer in rejected if all(finding.rule.house for finding in answer.refusals)]
    notes = []
    if any(answer.subject.place not in at_once and answer not in of_house for answer in workloads):
        which = "the other" if at_once else "these"
        what = "what it rejects" if of_house else "what is rejected here"
        notes.append(f"`kubectl apply` will accept {which} workloads, but Kubernetes will not create {what}.")
    if of_house:
        notes.append("Kubernetes does not apply house rules: `podlaw rules check` says where they take effect.")
    for note in notes:
        yield from style.paragraph(note, 0)
    if notes:
        yield ""


def finding_lines(answer: Answer, style: Style, detail: int, printed: set[str] | None = None) -> list[str]:
    """Return the lines about the findings of one answer, without its heading and the tables in ``printed``."""
    told = set() if printed is None else printed
    settle_advice([answer])
    warned = Warned(answer, answer.warnings, 0)
    _, *lines = _refused(answer, style, detail, (), told) if answer.refused else _warned(warned, style, detail, told)
    return list(filter(None, lines))


def _refused(answer: Answer, style: Style, detail: int, others: Sequence[Answer], told: set[str]) -> Iterator[str]:
    yield style.heading("refused", answer.label + and_more(len(others)), answer.subject.place)
    yield from _cause_lines(answer, style, detail, told)
    yield from _place_lines(answer, answer.findings, style)
    yield from _fix(answer, style, set() if detail else told)
    if answer.subject.owner is not None and answer.subject.owner.replicas == 0:
        yield from style.paragraph("It needs no Pods at the moment: spec.replicas is 0", 2)
    yield from order_lines(answer, style)
    yield from _other_lines(answer, others, style)
    yield ""


def _brief(group: Sequence[Answer], style: Style, told: set[str]) -> Iterator[str]:
    """Yield the cause of a group, the line to change, and the fix without its alternative."""
    answer = group[0]
    first, *others = dict.fromkeys(line for member in group for line in lines_of(member)) or [answer.subject.place]
    yield style.heading("refused", answer.title + and_more(len(group) - 1), first)
    yield from _cause_lines(answer, style, 0, told)
    fixes = fix_advice(fix_text(answer, answer.findings), answer.findings)
    has_steps = any(finding.alternative_steps for finding in answer.findings)
    yield from _advice_lines(fixes[:1] if has_steps else fixes, style, told)
    if len({lines_of(member) for member in group}) > 1:
        is_same = len(set(map(amounts_of, group))) == 1
        more = counted(len({*others} - {*lines_of(answer)}), "more line")
        yield f"  {'The same' if is_same else 'Other amounts'} in {more}"
    yield ""


def _cause_lines(answer: Answer, style: Style, detail: int, told: set[str]) -> Iterator[str]:
    causes = answer.refusals if detail else causes_of(answer)
    misnamed = misnamed_resources(answer)
    warnings = [] if misnamed and not detail else list(answer.warnings)  # they take that amount as missing
    seen: set[str] = set()
    for finding in causes:
        if finding.summary in seen and (not detail or finding.explanation.resource in misnamed):
            yield from _details(finding, style) if detail else ()
            continue
        seen.add(finding.summary)
        related = [one for one in warnings if one.explanation.limit_range and _same_amount(one, finding)]
        warnings = [one for one in warnings if one not in related]
        reasons = [*map(labelled, related)] or default_behind(finding, answer.verdict)
        yield from style.paragraph(". ".join(map(_capital, (beside_table(finding), *reasons))), 2)
        yield from _table(finding, answer, told)
        if detail:
            yield from _details(finding, style)
    for finding in warnings:
        yield from style.paragraph(f"Also: {beside_table(finding)}", 2)
        yield from _table(finding, answer, told)


def _table(finding: pb.Finding, answer: Answer, told: set[str]) -> Iterator[str]:
    return table_lines(finding.explanation.more.get("table", ""), answer.subject.namespace, told)


def _place_lines(answer: Answer, findings: Sequence[pb.Finding], style: Style) -> Iterator[str]:
    """Yield where the amounts of a rendered object are set, unless all are in its own file; and those of quotas."""
    source = answer.subject.source
    places = [finding.place for finding in findings if finding in (causes_of(answer) or answer.warnings)]
    places += (step.place for finding in findings for step in finding.alternative_steps if not step.root)
    if source is not None and source.origin is not None:
        elsewhere = [place for place in places if place.file not in ("", source.label)]
        yield from _named_places("Set in", elsewhere, style)
    yield from _named_places("The quota is in", quota_places(answer, findings), style)


def _named_places(words: str, places: Iterable[pb.Place], style: Style) -> Iterator[str]:
    if lines := sorted({(place.file, place.line) for place in places}):
        yield from style.paragraph(f"{words} {', '.join(f'{file}:{line}' for file, line in lines)}", 2, 2)


def _other_lines(first: Answer, others: Sequence[Answer], style: Style) -> Iterator[str]:
    """Yield the other objects of a group that are written elsewhere: by name, or by line if they are copies.

    If their amounts differ, each is listed.
    """
    kind, _, name = first.subject.object_key
    elsewhere = [answer for answer in others if lines_of(answer) != lines_of(first)]
    if any(amounts_of(answer) != amounts_of(first) for answer in elsewhere):
        yield from _other_amounts(elsewhere, style)
        return
    titles = dict.fromkeys(answer.title for answer in elsewhere if answer.subject.object_key[::2] != (kind, name))
    lines = dict.fromkeys(line for answer in elsewhere for line in lines_of(answer) if line not in lines_of(first))
    if titles:
        yield from style.paragraph(f"The same for {listed(list(titles))}", 2, 2)
    elif lines:
        more = f" and {counted(len(lines) - 1, 'more line')}" if len(lines) > 1 else ""
        yield from style.paragraph(f"The same in {next(iter(lines))}{more}", 2, 2)


def _other_amounts(answers: Iterable[Answer], style: Style) -> Iterator[str]:
    by_lines = {lines_of(answer): answer for answer in answers}
    texts = (f"Also {one.title}: {', '.join(amounts_of(one))} in {', '.join(at)}" for at, one in by_lines.items())
    return fitted([Block(style.paragraph(text, 2, 2)) for text in texts], 0, _MAX_OTHERS)


def _warnings(answers: Sequence[Answer], style: Style, detail: int, printed: set[str], room: int) -> Iterator[str]:
    """Yield the warnings; without ``detail``, each cause once."""
    groups = [Warned(answer, answer.warnings, 0) for answer in answers] if detail else warning_groups(answers)
    groups.sort(key=lambda group: not any(map(is_shortage, group.findings)))  # the end of the list may be cut
    told = set(printed)  # the screen tries this list before it prints it
    blocks = [Block(_warned(group, style, detail, told), group.others + 1) for group in groups]
    return fitted(blocks, detail, MAX_WARNED, room)


def _warned(group: Warned, style: Style, detail: int, told: set[str]) -> Iterator[str]:
    answer = group.answer
    sign = "warning" if answer.gap and not group.findings else sign_of(group.findings)
    yield style.heading(sign, answer.label + and_more(group.others), answer.subject.place)
    for finding in group.findings:
        parts = finding.explanation.more
        yield from style.paragraph(_capital(parts.get("beforeStep") or beside_table(finding)), 2)
        yield from style.paragraph(parts.get("nextStep", ""), 2)
        yield from _table(finding, answer, told)
        yield from budget_lines(answer, finding, style)
        if detail:
            yield from _details(finding, style)
    yield from _place_lines(answer, group.findings, style)
    yield from order_lines(answer, style)
    yield from _other_needs(group, style)


def _other_needs(group: Warned, style: Style) -> Iterator[str]:
    """Return the objects of a group that have other amounts, without the table of the quota."""
    texts: dict[tuple[str, str], str] = {}
    for answer, finding in group.unlike:
        texts.setdefault((answer.label, answer.subject.place), beside_table(finding))
    paragraphs = (style.paragraph(f"Also {label} in {place}: {text}", 2, 2) for (label, place), text in texts.items())
    return fitted(list(map(Block, paragraphs)), 0, _MAX_OTHER_NEEDS)


def _admitted(answers: Iterable[Answer], style: Style, sign: str, *, has_doubt: bool) -> Iterator[str]:
    for answer in answers:
        if answer.verdict is not None and not answer.refused:
            qos = answer.verdict.conclusions.qos_class
            own = "warning" if has_doubt and answer.subject.namespace == "default" else sign
            yield style.heading(
                sign_of(answer.warnings) if answer.warnings else own,
                f"{answer.label}{f'  {qos}' if qos else ''}",
                answer.subject.place,
            )


def _details(finding: pb.Finding, style: Style) -> Iterator[str]:
    """Yield the name, the rule and Kubernetes' message of a finding."""
    rule = finding.rule
    yield from style.paragraph(f"{finding.name}  {f'{rule.file}:{rule.line}' if rule.file else ''}".rstrip(), 4, 2)
    if finding.message and finding.message != finding.summary:
        said = f"{finding.field}: {finding.message}" if finding.field else finding.message
        yield from style.paragraph(f"{speaker(finding)}: {said}", 4, 2)


def _fix(answer: Answer, style: Style, told: set[str]) -> Iterator[str]:
    """Yield the changes that make an object admitted, or why there are none."""
    yield from _advice_lines(fix_advice(fix_text(answer, answer.findings), answer.findings), style, told)
    for both in filter(None, map(contradiction, answer.findings)):
        yield from style.paragraph(f"No request or limit can satisfy both: {both}", 2)


def _advice_lines(advice: Iterable[Advice], style: Style, told: set[str]) -> Iterator[str]:
    """Yield advice. ``told`` collects what was said about quotas, which is the same for many objects."""
    for line in advice:
        if line.label == QUOTA:
            if (line.table or line.text) in told:
                yield f"  {QUOTA}: as above"
                continue
            told.add(line.table or line.text)
        yield from style.paragraph(f"{line.label}: {line.beside_table or line.text}", 2, 5 if line.is_fix else 2)
        yield from table_lines(line.table, "", told)


def fix_text(answer: Answer, findings: Iterable[pb.Finding]) -> str:
    """Return the changes that belong to findings, such as ``limits.cpu: 700m``; "" if there are none."""
    return ", ".join(_change(change, answer) for finding in findings for change in finding.changes)


def _change(change: pb.Change, answer: Answer) -> str:
    name = field_name(change.path, answer)
    if change.after or name == change.path:
        return f"{name}: {change.after}"
    container, _, amount = name.rpartition(" ")
    return f"{container} remove {amount}".lstrip()


def field_name(path: str, answer: Answer) -> str:
    """Return an amount as people call it: ``limits.cpu``, after its container if there are several.

    Amounts of the Pod itself have their whole path, ``spec.resources.limits.cpu``.
    """
    found = _RESOURCES.fullmatch(path)
    if found is None:
        return path
    is_pod, names = answer.subject.kind == POD, container_names(answer.subject.value)
    amount = f"{'spec.resources.' if is_pod and found['holder'] == 'spec' else ''}{found['list']}.{found['resource']}"
    name = names.get(found["holder"], "")
    return f"{name} {amount}" if is_pod and name and len(names) > 1 else amount


def _same_amount(one: pb.Finding, other: pb.Finding) -> bool:
    """Whether two findings are about the same resource of the same container."""
    places = [found.explanation.at.partition(".resources.")[0] for found in (one, other)]
    return bool(places[0]) and places[0] == places[1] and one.explanation.resource == other.explanation.resource


def _capital(text: str) -> str:
    """Return a sentence with a capital letter; a path such as ``spec.limits`` stays as it is."""
    return text[:1].upper() + text[1:] if text.partition(" ")[0].isalpha() else text


def _skipped(documents: Documents, style: Style, detail: int) -> Iterator[str]:
    if documents.skipped:
        is_short = detail or len(documents.skipped) <= _MAX_SKIPPED
        total = f"{documents.skipped.total():,} objects and files of {len(documents.skipped)} other kinds"
        yield from style.paragraph(f"Skipped: {documents.skipped_kinds if is_short else total}", 0, 2)
    for note in documents.notes:
        yield from style.paragraph(note, 0, 2)
