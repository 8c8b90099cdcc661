"""``podlaw explain``: shows how each amount comes to be, and the verdict; with ``-v``, every check and rule."""

import argparse
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import Final

from podlaw.answers.answer import Answer, Ask, Outcome, RefusedQuestion
from podlaw.answers.outcomes import input_warnings
from podlaw.cli.evaluation import client_for, readable, show
from podlaw.cli.output.amount_table import amount_tables
from podlaw.cli.output.closing import namespace_advice
from podlaw.cli.output.conclusions import kubernetes_message, main_conclusions, speaker
from podlaw.cli.output.evaluate_text import finding_lines
from podlaw.cli.output.mistakes import error_lines
from podlaw.cli.output.on_node import volume_lines
from podlaw.cli.output.origins import origin_text
from podlaw.cli.output.pod_totals import default_lines, storage_lines, stored_defaults, total_lines
from podlaw.cli.output.style import Style
from podlaw.cli.output.unchecked import notice_lines, unchecked_lines
from podlaw.manifests.documents import Documents
from podlaw.manifests.names import counted
from podlaw.manifests.subjects import LIMIT_RANGE, LIMITING, POD
from podlaw.messages.findings import contradiction, labelled
from podlaw.messages.fix_notes import fix_advice, own_changes
from podlaw.v1 import policy_pb2 as pb

_SIGNS: Final = {Outcome.ADMITTED: "admitted", Outcome.REJECTED: "refused", Outcome.NOT_CHECKED: "error"}
_OPPOSITES: Final = {"<": ">=", ">=": "<", ">": "<=", "<=": ">", "=": "!=", "!=": "="}

Lines = Iterator[tuple[int, str]]
"""Lines with their indentation depth."""


def run(options: argparse.Namespace) -> int:
    """Print an explanation of each answer; return the same status as ``evaluate``."""
    wanted = pb.EvaluateRequest(trace=pb.TRACE_LEVEL_FIRINGS, advice=True)

    def as_text(found: Sequence[Answer], documents: Documents, style: Style) -> Iterator[str]:
        advice, answered = namespace_advice(documents), [answer for answer in found if answer.verdict is not None]
        yield from error_lines(found, style)
        if getattr(options, "verbose", 0):
            yield from (line for answer in answered for line in explanation(answer, style, has_doubt=bool(advice)))
        else:
            with client_for(options) as client:
                for answer in answered:
                    yield from _overview(answer, client.ask, style, has_doubt=bool(advice))
        yield from notice_lines("warning", input_warnings(documents), style, detail=1)
        yield from unchecked_lines((), documents, style, detail=1)
        yield from (line for note in (*documents.notes, advice) for line in style.paragraph(note, 0, 2))

    return show(readable(options), options, wanted, as_text)


def _heading(answer: Answer, style: Style, *, has_doubt: bool) -> str:
    sign = (
        "warning" if (answer.warnings or has_doubt) and answer.outcome is Outcome.ADMITTED else _SIGNS[answer.outcome]
    )
    return style.heading(sign, answer.label, answer.subject.place)


def _overview(answer: Answer, ask: Ask, style: Style, *, has_doubt: bool) -> Iterator[str]:
    """Yield how an object gets its amounts, its class and the verdict."""
    verdict = answer.verdict or pb.Verdict()
    yield _heading(answer, style, has_doubt=has_doubt)
    if answer.subject.kind not in LIMITING:
        yield from amount_tables(answer, verdict, style, stored_defaults(answer.subject, verdict, ask))
        if answer.subject.kind == POD and not verdict.values:
            yield "  No requests or limits, written or added"
    if answer.subject.kind == LIMIT_RANGE and not answer.refused:
        yield from default_lines(answer, verdict, ask, style)
    if qos := verdict.conclusions.qos_class:
        yield from total_lines(answer, verdict, style)
        yield from storage_lines(verdict, ask, style)
        yield from volume_lines(verdict.on_node, style)
        yield from style.paragraph(": ".join(filter(None, (f"QoS class {qos}", _class_reason(verdict, ask)))), 2, 2)
    for _, room in _room(answer):
        yield from style.paragraph(f"ResourceQuota {room}", 2, 2)
    findings = finding_lines(answer, replace(style, width=style.width - 2), 0)
    if findings or answer.reason or answer.subject.kind not in LIMITING:
        has_warnings = answer.warnings and answer.outcome is Outcome.ADMITTED
        yield f"  {style.painted('Admitted, with warnings' if has_warnings else answer.outcome.capitalize(), 'bold')}"
        yield from style.paragraph(answer.reason, 4)
        yield from (f"  {line}" for line in findings)
    yield ""


def _class_reason(verdict: pb.Verdict, ask: Ask) -> str:
    """Return why a Pod has its class, which the rules about nodes say; "" if an old copy of them does not."""
    request = pb.EvaluateRequest(kubernetes=verdict.kubernetes, pod=verdict.pod, facets=["onNode"])
    try:
        qos = ask(request).verdict.on_node.qos
    except RefusedQuestion:
        return ""
    return qos.reason if qos.qos_class == verdict.conclusions.qos_class else ""


def explanation(answer: Answer, style: Style, *, has_doubt: bool = False) -> Iterator[str]:
    """Yield the full trace of one answer; with ``has_doubt``, it gets no tick."""
    verdict = answer.verdict
    yield _heading(answer, style, has_doubt=has_doubt)
    if verdict is None:
        for text in answer.error_texts:
            yield from style.paragraph(text, 2)
        yield ""
        return
    sections = {
        "Not checked": ((0, reason) for reason in [answer.reason] if reason),
        "In the manifest": _declared(verdict.values),
        "Added": _added(verdict.values),
        "Removed": _added(verdict.removed),
        "LimitRanges": _limit_ranges(answer),
        "Rejected": _findings((one for one in answer.refusals if one.reported), answer.findings),
        "Would fail next": _findings((one for one in answer.refusals if not one.reported), answer.findings),
        "Warnings": _findings(answer.warnings, answer.findings),
        "Passed checks": _checks(verdict.checks),
        "Result": ((0, f"{name}: {text}") for name, text in main_conclusions(verdict.conclusions)),
        "Rules, in the order in which they took effect": _firings(verdict.trace),
    }
    for title, lines in sections.items():
        yield from section(title, lines, style)
    yield ""


def steps(answer: Answer, style: Style) -> Iterator[str]:
    """Yield how an object got its amounts and what Kubernetes says about them, without rules and checks."""
    if answer.verdict is None:
        return
    values = answer.verdict.values
    messages = (kubernetes_message(one) for one in answer.refusals if one.reported and not one.rule.house)
    sections = {
        "In the manifest": _declared(values),
        "Added": _added_briefly(values),
        "Left in ResourceQuotas": _room(answer),
        "Kubernetes says": ((0, message) for message in dict.fromkeys(messages) if message),
        "House rules say": ((0, finding.message) for finding in answer.refusals if finding.rule.house),
    }
    for title, lines in sections.items():
        yield from section(title, lines, style)


def _added_briefly(values: Iterable[pb.Value]) -> Lines:
    """Yield a line for each container and source of the values that rules added."""
    lines: dict[tuple[str, str], list[str]] = {}
    for value in values:
        origin = value.origin
        if origin.kind != pb.ORIGIN_KIND_DECLARED:
            is_default = origin.source.startswith("limitRanges[")
            source = f"filled by LimitRange {origin.source_name}" if is_default else origin_text(origin)
            lines.setdefault((value.subject, source), []).append(f"{value.list} {value.resource} {value.value}")
    for (subject, source), amounts in lines.items():
        yield 0, f"{subject}: {', '.join(amounts)}, {source}"


def _room(answer: Answer) -> Lines:
    """Yield how many such objects fit into each ResourceQuota."""
    what = "such Pod" if answer.subject.kind == POD else "such claim"
    conclusions = answer.verdict.conclusions.more if answer.verdict is not None else {}
    for name, room in sorted(conclusions["quotaRoom"].entries.items()) if "quotaRoom" in conclusions else ():
        yield 0, f"{name} allows {counted(int(room), what)}"


def section(title: str, lines: Lines, style: Style) -> Iterator[str]:
    """Yield a title and the lines below it; nothing without lines."""
    found = list(lines)
    if found:
        yield f"  {style.painted(title, 'bold')}"
    for depth, text in found:
        yield from style.paragraph(text, 4 + 2 * depth, 2)


def _limit_ranges(answer: Answer) -> Lines:
    for limit_range in answer.limit_ranges:
        if limit_range is not answer.subject:
            yield 0, f"{limit_range.name}  {limit_range.place}"


def _declared(values: Iterable[pb.Value]) -> Lines:
    """Yield a line for each container and list with what the manifest contains."""
    lists: dict[tuple[str, str], list[str]] = {}
    for value in values:
        if value.origin.kind == pb.ORIGIN_KIND_DECLARED:
            lists.setdefault((value.subject, value.list), []).append(f"{value.resource} {value.value}")
    for (subject, name), amounts in lists.items():
        yield 0, f"{subject}: {name} {', '.join(amounts)}"


def _added(values: Iterable[pb.Value]) -> Lines:
    """Yield each value that a rule added, its source, and the rules that set it."""
    for value in values:
        if value.origin.kind != pb.ORIGIN_KIND_DECLARED:
            yield 0, f"{value.subject}: {value.list} {value.resource} {value.value}, {origin_text(value.origin)}"
            origin = value.origin
            yield 1, _rule(origin.rule)
            while origin.HasField("earlier"):
                origin = origin.earlier
                if origin.HasField("rule"):
                    yield 1, _rule(origin.rule)


def _findings(findings: Iterable[pb.Finding], everything: Sequence[pb.Finding]) -> Lines:
    for finding in findings:
        yield 0, f"{labelled(finding)}  [{finding.name}]"
        message = kubernetes_message(finding)
        if message and message != finding.summary:
            yield 1, f"{speaker(finding)}: {message}"
        about = finding.explanation
        pairs = (("at least", about.at_least), ("at most", about.at_most))
        bounds = [f"{words} {bound}" for words, bound in pairs if bound]
        if about.at and bounds:
            yield 1, f"passes with {about.at} {' and '.join(bounds)}"
        for comparison in finding.comparisons:
            yield 1, _comparison(comparison)
        changes = ", ".join(
            f"{change.path}: {change.before or '(absent)'} -> {change.after or '(removed)'}"
            for other in own_changes(finding, everything)
            for change in other.changes
        )
        yield from ((1, f"{line.label.lower()}: {line.text}") for line in fix_advice(changes, [finding]))
        if both := contradiction(finding):
            yield 1, f"no request or limit can satisfy both: {both}"
        if finding.rule.file:
            yield 1, _rule(finding.rule)


def _checks(checks: Iterable[pb.Check]) -> Lines:
    """Yield each comparison of amounts that passed, with its numbers."""
    for check in checks:
        about = check.explanation
        subject = about.at or " ".join(part for part in (about.subject, about.resource) if part)
        by = f" of LimitRange {about.limit_range}" if about.limit_range else ""
        yield 0, f"{check.rule.rule}{by}: {subject or 'the object'}"
        yield 1, f"ok: {_passed(check.comparisons)}"


def _firings(trace: Iterable[pb.Firing]) -> Lines:
    for firing in trace:
        names = ", ".join(f"{name} {text}" for name, text in sorted(firing.bindings.items()) if text)
        result = " = ".join(part for part in (firing.target, firing.value) if part)
        yield 0, f"{firing.stage}: {firing.effect} {result}".rstrip() + (f" for {names}" if names else "")
        yield 1, _rule(firing.rule)


def _passed(comparisons: Sequence[pb.Comparison]) -> str:
    """Say why a check passed: the opposite of its comparison; for several comparisons, that not all are true."""
    first, *others = comparisons
    opposite = _OPPOSITES.get(first.operator)
    if others or opposite is None:
        return f"not {' and '.join(map(_comparison, comparisons))}"
    return f"{_side(first.left, first.left_value)} {opposite} {_side(first.right, first.right_value)}"


def _side(written: str, value: str) -> str:
    return value if written == value else f"{written} {value}"


def _comparison(comparison: pb.Comparison) -> str:
    written = f"{comparison.left} {comparison.operator} {comparison.right}"
    return f"{written}: {comparison.left_value} {comparison.operator} {comparison.right_value}"


def _rule(rule: pb.RuleReference) -> str:
    return f"{rule.ruleset}, rule `{rule.rule}`, case {rule.case}: {rule.file}:{rule.line}"
