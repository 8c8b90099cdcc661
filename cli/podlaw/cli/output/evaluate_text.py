"""What `evaluate` prints: refusals first, then warnings, then how many objects would be admitted."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import Final

from podlaw.answers.answer import Answer, Outcome
from podlaw.answers.namespaces import APPLY
from podlaw.answers.outcomes import input_warnings
from podlaw.cli.output.budget import budget_lines
from podlaw.cli.output.conclusions import speaker
from podlaw.cli.output.on_node import on_node_lines
from podlaw.cli.output.orders import order_lines
from podlaw.cli.output.style import Style
from podlaw.cli.output.unchecked import notice_lines, unchecked_lines
from podlaw.cli.output.unit_text import patch_lines, unit_lines
from podlaw.manifests.documents import Documents
from podlaw.manifests.names import counted
from podlaw.manifests.notices import NOT_RENDERED
from podlaw.manifests.subjects import LIMITING, POD, container_names
from podlaw.messages.fix_notes import fix_lines
from podlaw.v1 import policy_pb2 as pb

MAX_WARNED: Final = 10
"""How many objects with warnings are listed without `-v`."""

_MAX_SKIPPED: Final = 8
_RESOURCES: Final = re.compile(r"(?P<holder>.*?)\.?resources\.(?P<list>requests|limits)\[(?P<resource>.+)\]")


def screen(
    answers: Sequence[Answer], documents: Documents, style: Style, detail: int, shown: Sequence[Answer] = ()
) -> Iterator[str]:
    """Yield the lines about all answers; with ``detail``, also rules, Kubernetes' messages and admitted objects.

    ``shown`` are answers that the caller has printed.
    """
    refused = [answer for answer in answers if answer.refused]
    failed = [answer for answer in answers if answer.verdict is None]
    accepted = [answer for answer in answers if answer.verdict is not None and not answer.refused]
    warned = [answer for answer in accepted if answer.warnings or answer.orders is not None]
    admitted = [answer for answer in answers if answer.outcome is Outcome.ADMITTED]
    has_gaps = documents.unchecked or any(answer.reason for answer in answers)
    only_limits = all(answer.subject.kind in LIMITING for answer in admitted)
    sign = "error" if failed or documents.errors or (has_gaps and only_limits) else "admitted"
    for answer in failed:
        yield style.heading("error", answer.label, answer.subject.place)
        for text in answer.error_texts:
            yield from style.paragraph(text, 2)
    for answer in refused:
        yield from _refused(answer, style, detail)
    yield from _accepted_by_apply(refused, style)
    yield from _warned_groups(warned, style, detail)
    yield from notice_lines("warning", input_warnings(documents), style, detail)
    objects = [notice for notice in documents.unchecked if notice.name != NOT_RENDERED]
    yield from unchecked_lines(answers, replace(documents, unchecked=objects), style, detail)
    yield from unit_lines([*shown, *answers], documents, style, detail)
    if detail:
        yield from _admitted(admitted, style, sign)
    elif admitted:
        others = "other" if len(admitted) < len(answers) or documents.unchecked or shown else "object"
        sign = "warning" if any(answer.warnings for answer in admitted) else sign
        yield style.heading(sign, f"{counted(len(admitted), others)} would be admitted", "-v shows more")
    yield from on_node_lines(answers, style, detail)
    yield from _skipped(documents, style, detail)


def _accepted_by_apply(rejected: Sequence[Answer], style: Style) -> Iterator[str]:
    """Yield a note if a workload is stored although its Pods or claims are rejected."""
    workloads = [answer for answer in rejected if answer.subject.owner and answer.subject.source]
    at_once = {answer.subject.place for answer in workloads if any(item.stage == APPLY for item in answer.refusals)}
    if any(answer.subject.place not in at_once for answer in workloads):
        which = "the other" if at_once else "these"
        text = f"`kubectl apply` will accept {which} workloads, but Kubernetes will not create what is rejected here."
        yield from style.paragraph(text, 0)
        yield ""


def finding_lines(answer: Answer, style: Style, detail: int) -> list[str]:
    """Return the lines about the findings of one answer, without its heading."""
    _, *lines = (_refused if answer.refused else _warned)(answer, style, detail)
    return list(filter(None, lines))


def _refused(answer: Answer, style: Style, detail: int) -> Iterator[str]:
    yield style.heading("refused", answer.label, answer.subject.place)
    causes = [
        one
        for one in answer.findings
        if one.severity == pb.SEVERITY_REFUSED and (one.reported or one.changes or detail)
    ]
    warnings = list(answer.warnings)
    seen: set[str] = set()
    for finding in causes:
        if finding.summary in seen and not detail:
            continue
        seen.add(finding.summary)
        related = [one for one in warnings if _same_amount(one, finding)]
        warnings = [one for one in warnings if one not in related]
        yield from style.paragraph(". ".join(_capital(one.summary) for one in (finding, *related)), 2)
        if detail:
            yield from _details(finding, style)
    for finding in warnings:
        yield from style.paragraph(f"Also: {finding.summary}", 2)
    yield from patch_lines(answer, style)
    yield from _fix(answer, style)
    if answer.subject.owner is not None and answer.subject.owner.replicas == 0:
        yield from style.paragraph("It needs no Pods at the moment: spec.replicas is 0", 2)
    yield from order_lines(answer, style)
    yield ""


def _warned_groups(answers: Sequence[Answer], style: Style, detail: int) -> Iterator[str]:
    """Yield the warnings; without ``detail``, once for the copies of an object in other units or namespaces."""
    by_text: dict[object, list[Answer]] = {}
    for number, answer in enumerate(answers):
        texts = (answer.subject.kind, answer.subject.name, *(finding.summary for finding in answer.warnings))
        by_text.setdefault(number if detail or answer.orders is not None else texts, []).append(answer)
    groups = list(by_text.values())
    for first, *copies in groups if detail else groups[:MAX_WARNED]:
        yield from _warned(first, style, detail, f" and {len(copies):,} more" if copies else "")
    if len(groups) > MAX_WARNED and not detail:
        yield f"  and {counted(sum(map(len, groups[MAX_WARNED:])), 'more object')}: -v shows all"


def _warned(answer: Answer, style: Style, detail: int, more: str = "") -> Iterator[str]:
    has_warnings = answer.warnings or answer.gap
    yield style.heading("warning" if has_warnings else "admitted", answer.label + more, answer.subject.place)
    for finding in answer.warnings:
        yield from style.paragraph(_capital(finding.summary), 2)
        yield from budget_lines(answer, finding, style)
        if detail:
            yield from _details(finding, style)
    yield from patch_lines(answer, style)
    yield from order_lines(answer, style)


def _admitted(answers: Iterable[Answer], style: Style, sign: str) -> Iterator[str]:
    for answer in answers:
        if answer.verdict is not None and not answer.refused:
            qos = answer.verdict.conclusions.qos_class
            yield style.heading(
                "warning" if answer.warnings else sign,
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


def _fix(answer: Answer, style: Style) -> Iterator[str]:
    """Yield the changes that make an object admitted, or why there are none."""
    for line in fix_lines(fix_text(answer, answer.findings), answer.findings):
        yield from style.paragraph(line, 2, 5 if line.startswith("Fix") else 2)
    for finding in answer.findings:
        if finding.no_fix and finding.no_fix != finding.summary:
            yield from style.paragraph(f"No request or limit can satisfy both: {finding.no_fix}", 2)


def fix_text(answer: Answer, findings: Iterable[pb.Finding]) -> str:
    """Return the changes that belong to findings, such as ``limits.cpu: 700m``; "" if there are none."""
    several = len(container_names(answer.subject.value)) > 1
    return ", ".join(_change(change, answer, several) for finding in findings for change in finding.changes)


def _change(change: pb.Change, answer: Answer, several: bool) -> str:
    """Return a change as people write it: ``limits.cpu: 700m``, with the container if there are several.

    Amounts of the Pod itself have their whole path, ``spec.resources.limits.cpu``.
    """
    found = _RESOURCES.fullmatch(change.path)
    if found is None:
        return f"{change.path}: {change.after}"
    is_of_pod = answer.subject.kind == POD and found["holder"] == "spec"
    amount = f"{'spec.resources.' if is_of_pod else ''}{found['list']}.{found['resource']}"
    text = f"{amount}: {change.after}" if change.after else f"remove {amount}"
    name = container_names(answer.subject.value).get(found["holder"], "")
    return f"{name} {text}" if several and name and answer.subject.kind == POD else text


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
