"""``podlaw explain``: shows how each amount comes to be, and the verdict; with ``-v``, every check and rule."""

import argparse
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from functools import partial
from typing import Final

from podlaw.analysis.comparison import kubernetes_message
from podlaw.cli.evaluation import AnyClient, client_for, show
from podlaw.cli.manifest_input import read_manifests
from podlaw.cli.output.admission_steps import Lines, declared_lines, plain_lines, quota_room_lines, section
from podlaw.cli.output.admitted_list import choose_sign
from podlaw.cli.output.amount_table import amount_tables
from podlaw.cli.output.closing import namespace_advice
from podlaw.cli.output.conclusions import main_conclusions, speaker
from podlaw.cli.output.evaluate_text import finding_lines
from podlaw.cli.output.mistakes import error_lines
from podlaw.cli.output.on_node import volume_lines
from podlaw.cli.output.origins import origin_text
from podlaw.cli.output.pod_totals import default_lines, storage_lines, stored_defaults, total_lines
from podlaw.cli.output.repeats import RepeatFilter
from podlaw.cli.output.style import Style
from podlaw.cli.output.unchecked import notice_lines, unchecked_notices
from podlaw.cli.project import evaluation_settings
from podlaw.engine.verdict import Outcome
from podlaw.manifests.decoding.decoder import encode
from podlaw.manifests.files.kubelet_files import CONFIGURATION
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import LIMIT_RANGE, LIMITING, POD
from podlaw.messages.responses.findings import contradiction, labelled
from podlaw.messages.responses.fix_notes import fix_advice, own_changes
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, Ask, RefusedQuestion
from podlaw.workloads.outcomes import input_warnings
from podlaw.workloads.unit_versions import describe_versions

_OPPOSITES: Final = {"<": ">=", ">=": "<", ">": "<=", "<=": ">", "=": "!=", "!=": "="}


def run(options: argparse.Namespace) -> int:
    """Print an explanation of each answer; return the same status as ``evaluate``."""
    documents = read_manifests(options.filename, options.namespace, evaluation_settings(options), options.output)
    return explain(documents, options)


def explain(documents: Documents, options: argparse.Namespace, node: pb.NodeState | None = None) -> int:
    """Explain manifests that are read already."""
    template = pb.EvaluateRequest(trace=pb.TRACE_LEVEL_FIRINGS, advice=True)
    return show(documents, options, template, partial(_text_lines, options), node)


def _text_lines(
    options: argparse.Namespace, answers: Sequence[Answer], documents: Documents, style: Style
) -> Iterator[str]:
    """Yield the whole screen: errors, the explanations, and remarks about the input."""
    yield from error_lines(answers, style)

    answered = [answer for answer in answers if answer.verdict is not None]
    if options.verbose:
        for answer in answered:
            yield from _explanation(answer, documents, style)
    else:
        kubelet_configs = {unit.name: _find_kubelet_config(unit) for unit in documents.units}
        with client_for(options) as client:
            for answer in answered:
                yield from _overview(answer, documents, client, style, kubelet_configs.get(answer.unit, ""))

    yield from notice_lines("warning", input_warnings(documents), style, detail=1)
    yield from notice_lines("error", unchecked_notices((), documents, detail=1), style, detail=1)
    for note in (*documents.notes, describe_versions(answers), namespace_advice(answers, documents)):
        yield from style.paragraph(note, 0, 2)


def _find_kubelet_config(unit: Documents) -> str:
    """Return the first configuration of a kubelet among the objects as JSON, "" if there is none."""
    return next((encode(item.value).decode() for item in unit.state.objects if item.kind == CONFIGURATION), "")


def _heading(answer: Answer, documents: Documents, style: Style) -> str:
    """Return the line that names an object, with the sign that ``evaluate`` gives it."""
    sign = choose_sign(answer, answer.warnings, documents, usual_sign="admitted")
    return style.heading(sign, answer.label, answer.subject.place)


def _overview(
    answer: Answer, documents: Documents, client: AnyClient, style: Style, kubelet_config: str
) -> Iterator[str]:
    """Yield how an object gets its amounts, its class and the verdict."""
    ask = client.ask
    verdict = answer.verdict or pb.Verdict()
    kind = answer.subject.kind
    yield _heading(answer, documents, style)

    if kind not in LIMITING:
        defaults = stored_defaults(answer.subject, verdict, ask)
        yield from amount_tables(answer, verdict, style, defaults, is_simulation=client.is_simulation())
    if kind == POD and not verdict.values:
        yield "  No requests or limits, written or added"
    if kind == LIMIT_RANGE and not answer.refused:
        yield from default_lines(answer, verdict, ask, style)

    if verdict.conclusions.qos_class:
        yield from _whole_pod_lines(answer, verdict, ask, style, kubelet_config)
    for _, room in quota_room_lines(answer):
        yield from style.paragraph(f"ResourceQuota {room}", 2, 2)

    yield from _outcome_lines(answer, style)
    yield ""


def _whole_pod_lines(answer: Answer, verdict: pb.Verdict, ask: Ask, style: Style, kubelet_config: str) -> Iterator[str]:
    """Yield the totals, the storage and the QoS class of a Pod."""
    yield from total_lines(answer, verdict, style)
    yield from storage_lines(verdict, ask, style, kubelet_config)
    yield from volume_lines(verdict.on_node, style)

    qos = f"QoS class {verdict.conclusions.qos_class}"
    if reason := _ask_qos_reason(verdict, ask):
        qos += f": {reason}"
    yield from style.paragraph(qos, 2, 2)


def _outcome_lines(answer: Answer, style: Style) -> Iterator[str]:
    """Yield the outcome with its findings; nothing for a LimitRange or ResourceQuota that is fine."""
    indented_style = replace(style, width=style.width - 2)
    findings = finding_lines(answer, indented_style, 0, RepeatFilter())
    if answer.subject.kind in LIMITING and not findings and not answer.reason:
        return

    title = answer.outcome.capitalize()
    if answer.warnings and answer.outcome is Outcome.ADMITTED:
        title = "Admitted, with warnings"
    yield f"  {style.painted(title, 'bold')}"
    yield from style.paragraph(answer.reason, 4)
    for line in findings:
        yield f"  {line}"


def _ask_qos_reason(verdict: pb.Verdict, ask: Ask) -> str:
    """Ask the rules about nodes why a Pod has its QoS class; return "" if they cannot say."""
    request = pb.EvaluateRequest(kubernetes=verdict.kubernetes, pod=verdict.pod, facets=["onNode"])
    try:
        qos = ask(request).verdict.on_node.qos
    except RefusedQuestion:
        return ""
    return qos.reason if qos.qos_class == verdict.conclusions.qos_class else ""


def _explanation(answer: Answer, documents: Documents, style: Style) -> Iterator[str]:
    """Yield the full trace of one answer."""
    verdict = answer.verdict or pb.Verdict()
    yield _heading(answer, documents, style)

    reported = [finding for finding in answer.refusals if finding.reported]
    unreported = [finding for finding in answer.refusals if not finding.reported]
    sections = {
        "Not checked": plain_lines([answer.reason]),
        "In the manifest": declared_lines(verdict.values),
        "Added": _origin_lines(verdict.values),
        "Removed": _origin_lines(verdict.removed),
        "LimitRanges": _limit_range_lines(answer),
        "Rejected": _finding_details(reported, answer.findings),
        "Would fail next": _finding_details(unreported, answer.findings),
        "Warnings": _finding_details(answer.warnings, answer.findings),
        "Passed checks": _passed_check_lines(verdict.checks),
        "Result": ((0, f"{name}: {text}") for name, text in main_conclusions(verdict.conclusions)),
        "Rules, in the order in which they took effect": _trace_lines(verdict.trace),
    }
    for title, lines in sections.items():
        yield from section(title, lines, style)
    yield ""


def _limit_range_lines(answer: Answer) -> Lines:
    for limit_range in answer.applied_ranges:
        if limit_range is not answer.subject:
            yield 0, f"{limit_range.name}  {limit_range.place}"


def _origin_lines(values: Iterable[pb.Value]) -> Lines:
    """Yield each value that a rule added or removed, with its source and the rules involved, the latest first."""
    for value in values:
        origin = value.origin
        if origin.kind == pb.ORIGIN_KIND_DECLARED:
            continue
        yield 0, f"{value.subject}: {value.list} {value.resource} {value.value}, {origin_text(origin)}"
        yield 1, _format_rule(origin.rule)
        while origin.HasField("earlier"):
            origin = origin.earlier
            if origin.HasField("rule"):
                yield 1, _format_rule(origin.rule)


def _finding_details(findings: Iterable[pb.Finding], all_findings: Sequence[pb.Finding]) -> Lines:
    """Yield each finding with its cause, its fix and its rule."""
    for finding in findings:
        yield 0, f"{labelled(finding)}  [{finding.name}]"
        yield from _cause_lines(finding)
        yield from _fix_lines(finding, all_findings)
        if finding.rule.file:
            yield 1, _format_rule(finding.rule)


def _cause_lines(finding: pb.Finding) -> Lines:
    """Yield the original message of a finding, the amounts that would pass, and the comparisons behind it."""
    message = kubernetes_message(finding)
    if message and message != finding.summary:
        yield 1, f"{speaker(finding)}: {message}"

    details = finding.explanation
    amounts = {"at least": details.at_least, "at most": details.at_most}
    bounds = [f"{words} {amount}" for words, amount in amounts.items() if amount]
    if details.at and bounds:
        yield 1, f"passes with {details.at} {' and '.join(bounds)}"

    for comparison in finding.comparisons:
        yield 1, _format_comparison(comparison)


def _fix_lines(finding: pb.Finding, all_findings: Sequence[pb.Finding]) -> Lines:
    own = (change for related in own_changes(finding, all_findings) for change in related.changes)
    changes = [f"{change.path}: {change.before or '(absent)'} -> {change.after or '(removed)'}" for change in own]

    for advice in fix_advice(", ".join(changes), [finding]):
        yield 1, f"{advice.label.lower()}: {advice.text}"
    if conflict := contradiction(finding):
        yield 1, f"no request or limit can satisfy both: {conflict}"


def _passed_check_lines(checks: Iterable[pb.Check]) -> Lines:
    """Yield each comparison of amounts that passed, with its numbers."""
    for check in checks:
        details = check.explanation
        name = check.rule.rule
        if details.limit_range:
            name += f" of LimitRange {details.limit_range}"
        subject = details.at or " ".join(filter(None, (details.subject, details.resource)))
        yield 0, f"{name}: {subject or 'the object'}"
        yield 1, f"ok: {_explain_pass(check.comparisons)}"


def _trace_lines(trace: Iterable[pb.Firing]) -> Lines:
    """Yield what each rule did, and to what."""
    for firing in trace:
        result = " = ".join(filter(None, (firing.target, firing.value)))
        line = f"{firing.stage}: {firing.effect} {result}".rstrip()
        if bindings := [f"{name} {text}" for name, text in sorted(firing.bindings.items()) if text]:
            line += f" for {', '.join(bindings)}"
        yield 0, line
        yield 1, _format_rule(firing.rule)


def _explain_pass(comparisons: Sequence[pb.Comparison]) -> str:
    """Say why a check passed, given the comparisons that would have rejected: ``a > b`` becomes ``a <= b``.

    Several comparisons are negated as a whole.
    """
    first, *others = comparisons
    opposite = _OPPOSITES.get(first.operator)
    if others or opposite is None:
        return f"not {' and '.join(map(_format_comparison, comparisons))}"
    return (
        f"{_format_operand(first.left, first.left_value)} {opposite} {_format_operand(first.right, first.right_value)}"
    )


def _format_operand(written: str, value: str) -> str:
    return value if written == value else f"{written} {value}"


def _format_comparison(comparison: pb.Comparison) -> str:
    written = f"{comparison.left} {comparison.operator} {comparison.right}"
    return f"{written}: {comparison.left_value} {comparison.operator} {comparison.right_value}"


def _format_rule(rule: pb.RuleReference) -> str:
    return f"{rule.ruleset}, rule `{rule.rule}`, case {rule.case}: {rule.file}:{rule.line}"
