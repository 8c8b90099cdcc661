"""Formats the report on a node as text: chooses the paragraphs and their order, and adds warnings and unknowns.

A finding of the rules appears in one of two ways:

- With `-v`, or without measurements, :func:`remarks` lists all warnings above the tables of Pods.
- Otherwise, :func:`_brief_notes` shows all those of house rules, and the first few of :func:`_other_warnings`.

Throughout, ``fields`` are the keys of ``_FIELD_NOUNS`` to mention if they are unknown.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from typing import Final

from podlaw.cli.nodes.assessment import Assessment
from podlaw.cli.nodes.cause_text import ASK_FOR_PODS, CauseText
from podlaw.cli.nodes.details import Details
from podlaw.cli.nodes.outcomes import RECLAIMING
from podlaw.cli.nodes.pod_text import container_table, new_pod_lines, order_lines, pod_table, rank_table, storage_lines
from podlaw.cli.nodes.text import eviction_text, pod_name, wrap
from podlaw.cli.output.on_node import DEFAULTS_UNDER_CONFIGURATION
from podlaw.cli.output.style import Style
from podlaw.manifests.objects.names import amounts, counted
from podlaw.messages.responses.findings import labelled
from podlaw.messages.responses.outcome import UNUSABLE, lacks_statistics
from podlaw.messages.responses.topics import FindingTopic, topic_of
from podlaw.v1 import policy_pb2 as pb

_FIELD_NOUNS: Final = {
    "eviction": "eviction",
    "nodePressure": "node pressure",
    "ranks": "a rank",
    "cgroup": "the cgroup",
    "swap": "swap",
}
"""The fields of the answer about a Pod that can be unknown, with the words for them."""

_MAX_WARNINGS: Final = 3
_WITHOUT_POD: Final = "statistics/without-pod"

_Paragraph = Iterable[str]


def report_text(assessment: Assessment, style: Style, *, is_verbose: bool) -> str:
    """Return the report as paragraphs: the cause first, and the next step last.

    The tables of all Pods are left out unless ``is_verbose``, or the node has no measurements that could name a cause.
    """
    paragraphs: list[_Paragraph] = []
    if not_ready := assessment.details.status.not_ready:
        paragraphs.append([not_ready])
    paragraphs.append(forecast(assessment.report))
    if assessment.report.pressures:
        paragraphs += _screen_with_measurements(assessment, style, is_verbose=is_verbose)
    else:
        paragraphs += _screen_without_measurements(assessment, style, is_verbose=is_verbose)

    texts = [wrap(paragraph, style) for paragraph in paragraphs]
    return "\n".join(text for text in texts if text)


def _screen_with_measurements(assessment: Assessment, style: Style, *, is_verbose: bool) -> Iterator[_Paragraph]:
    details, report = assessment.details, assessment.report
    cause_text = CauseText(details, report, style)
    is_only_about_new_pods = bool(assessment.new_pods) and cause_text.is_calm and not details.asked_signal
    yield from cause_text.causes()
    if not is_only_about_new_pods:
        yield cause_text.order()

    if is_verbose:
        yield from _all_tables(details, report, _FIELD_NOUNS, style)
        yield from map(storage_lines, _running_pods(details, report))
    else:
        yield _brief_notes(details, report, cause_text)

    for pod in assessment.new_pods:
        yield new_pod_lines(pod, style)
    if not is_only_about_new_pods:
        yield cause_text.next_steps()


def _screen_without_measurements(assessment: Assessment, style: Style, *, is_verbose: bool) -> Iterator[_Paragraph]:
    """Yield the paragraphs for a node whose own usage is unknown. That of its Pods may be known."""
    details, report = assessment.details, assessment.report
    status = details.status
    if status.conditions_of_node:
        yield [f"Node {report.name} reports {' and '.join(status.conditions_of_node)}."]
    for new_pod in assessment.new_pods:
        yield new_pod_lines(new_pod, style)

    running = _running_pods(details, report)
    yield from map(storage_lines, running)
    if details.signals:
        yield order_lines(running, details.signals[0])

    # If the usage of the Pods gives some answer, mention unknown ranks only with -v or --signal.
    fields = set(_FIELD_NOUNS)
    has_answer = any(pod.ranks or pod.storage.used for pod in running)
    if has_answer and not is_verbose and not details.asked_signal:
        fields.remove("ranks")
    yield from _all_tables(details, report, fields, style)

    if details.lacks_pods:
        yield [f"Next: {ASK_FOR_PODS}"]
    elif status.conditions_of_node and not status.config_error and not details.unanswered:
        yield ["Next: To see who uses the node, pass the kubelet's /stats/summary with --summary."]
    elif details.has_kubelet_config and not (status.config_error or report.name or report.pods or assessment.new_pods):
        yield ["Next: To check its thresholds, pass the kubelet's /stats/summary with --summary."]


def _running_pods(details: Details, report: pb.NodeReport) -> list[pb.PodOnNode]:
    return [pod for pod in report.pods if pod_name(pod) not in details.finished]


def _all_tables(details: Details, report: pb.NodeReport, fields: Collection[str], style: Style) -> Iterator[_Paragraph]:
    """Yield the paragraphs about all Pods; their heading says which of the ``fields`` are unknown."""
    yield _heading_lines(details, report, fields)
    yield pod_table(report, details, style)
    yield [f"  {name} was evicted: {message}" for name, message in details.evicted.items() if name in details.finished]

    running = _running_pods(details, report)
    yield container_table(running, style)
    yield [f"  {pod_name(pod)}: {remark.text}" for pod in running for remark in pod.remarks]
    yield rank_table(running, details.signals, style)


def _heading_lines(details: Details, report: pb.NodeReport, fields: Collection[str]) -> Iterator[str]:
    status = status_line(details, report)
    yield f"node {report.name}, {status}" if report.name else status
    defaults = details.status.filled_in
    if defaults and report.pressures:  # without measurements, no threshold plays a part
        yield f"  the kubelet's defaults, assumed unless the node shows otherwise: {amounts(defaults)}"
    yield from (f"  {remark}" for remark in remarks(details, report, fields))


def forecast(report: pb.NodeReport) -> Iterator[str]:
    """Yield a caution if the report is not about the node as it is."""
    if any(pod.eviction.is_assumed for pod in report.pods):
        yield "A forecast, with the new Pod and its assumed usage."


def status_line(details: Details, report: pb.NodeReport) -> str:
    """Return the Kubernetes version and the conditions of the node."""
    conditions = ", ".join(sorted({*report.conditions, *(details.status.conditions_of_node or ())}))
    if not conditions:
        conditions = "none" if details.has_conditions else "unknown"
    return f"Kubernetes {details.version}; conditions: {conditions}"


def remarks(details: Details, report: pb.NodeReport, fields: Collection[str] = _FIELD_NOUNS) -> Iterator[str]:
    """Yield what there is to say about the node as a whole, and about the input."""
    status = details.status
    if status.not_ready:
        yield status.not_ready
    if status.config_error:
        yield f"the kubelet does not start with these settings: {status.config_error}"
    for eviction in status.evictions:
        yield f"may be evicted for {eviction_text(eviction)}"

    yield from details.unanswered
    yield from (f"warning: {details.names.summary(finding)}" for finding in report.findings if finding.name != UNUSABLE)
    yield from _house_warnings_about_pods(report)
    yield from _unknown_lines(details, report, fields)


def _brief_notes(details: Details, report: pb.NodeReport, cause_text: CauseText) -> Iterator[str]:
    """Yield the assumptions behind the cause, all warnings of house rules, and the first few other warnings."""
    has_assumed_thresholds = any(pressure.is_assumed for pressure in report.pressures)
    if has_assumed_thresholds and details.has_kubelet_config:
        yield DEFAULTS_UNDER_CONFIGURATION
    elif has_assumed_thresholds:
        yield "Assumed: the kubelet's thresholds. --kubelet-config sets the real ones."
    if unmeasured_count := sum(map(lacks_statistics, report.pods)):
        yield f"Without statistics, and so first in the order: {counted(unmeasured_count, 'Pod')}."

    yield from (f"warning: {labelled(finding)}" for finding in report.findings if finding.rule.house)
    yield from _house_warnings_about_pods(report)

    warnings = list(_other_warnings(details, report, cause_text))
    yield from warnings[:_MAX_WARNINGS]
    hidden = warnings[_MAX_WARNINGS:]
    more = f"{counted(len(hidden), 'more warning')} and " if hidden else ""
    yield f"{status_line(details, report)}. -v shows {more}all Pods."


def _other_warnings(details: Details, report: pb.NodeReport, cause_text: CauseText) -> Iterator[str]:
    """Yield the input errors, doubts and warnings that the rest of the brief screen does not cover."""
    yield from details.unanswered

    fields = ["nodePressure", "swap"]
    if cause_text.is_calm and not any(map(lacks_statistics, report.pods)):
        fields.append("eviction")
    if not cause_text.has_order and not all(map(lacks_statistics, report.pods)):
        fields.append("ranks")
    yield from _unknown_lines(details, report, fields)

    for finding in report.findings:
        if finding.rule.house or finding.name == UNUSABLE or topic_of(finding) == FindingTopic.MISSING_STATISTICS:
            continue
        if details.lacks_pods and finding.name == _WITHOUT_POD:  # the next step asks for the Pods
            continue
        yield f"warning: {details.names.summary(finding)}"


def _house_warnings_about_pods(report: pb.NodeReport) -> Iterator[str]:
    for pod in report.pods:
        yield from (f"warning: {pod_name(pod)}: {labelled(finding)}" for finding in pod.findings if finding.rule.house)


def _unknown_lines(details: Details, report: pb.NodeReport, fields: Collection[str]) -> Iterator[str]:
    """Yield which of the ``fields`` are unknown for how many Pods, with one line for each cause."""
    # An unusable input has its own warning, and nobody can supply the result of deleting images in advance.
    skipped_inputs = {finding.field for finding in report.findings if finding.name == UNUSABLE}
    if any(pressure.state == RECLAIMING for pressure in report.pressures):
        skipped_inputs.add("node.summaryAfterReclaim")

    fields_by_cause: dict[str, list[str]] = defaultdict(list)
    pods_by_cause: dict[str, set[str]] = defaultdict(set)
    for pod in report.pods:
        for unknown in pod.unknown:
            if unknown.part in fields and unknown.input not in skipped_inputs:
                cause = details.names.cause(unknown)
                fields_by_cause[cause].append(unknown.part)
                pods_by_cause[cause].add(pod.about)

    for cause, pods in pods_by_cause.items():
        nouns = [_FIELD_NOUNS[field] for field in dict.fromkeys(fields_by_cause[cause])]
        verb = "are" if len(nouns) > 1 else "is"
        yield f"{' and '.join(nouns)} {verb} unknown for {counted(len(pods), 'Pod')}: {cause}"
