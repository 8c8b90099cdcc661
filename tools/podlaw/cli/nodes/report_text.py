"""Formats the report on a node as text."""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterator, Sequence
from typing import Final

from podlaw.cli.nodes.cause_text import Causes
from podlaw.cli.nodes.details import Details
from podlaw.cli.nodes.new_pods import NewPod
from podlaw.cli.nodes.outcomes import RECLAIMING, TIE_NOTE, order_of, outcome
from podlaw.cli.nodes.text import IN_BYTES, pod_name, size, table, wrapped
from podlaw.cli.output.on_node import DEFAULTS_UNDER_CONFIGURATION
from podlaw.cli.output.style import Style
from podlaw.manifests.names import amounts, counted
from podlaw.messages.findings import labelled
from podlaw.messages.outcome import UNUSABLE
from podlaw.messages.topics import FindingTopic, topic_of
from podlaw.v1 import policy_pb2 as pb

_PARTS: Final = {
    "eviction": "eviction",
    "nodePressure": "node pressure",
    "ranks": "a rank",
    "cgroup": "the cgroup",
    "swap": "swap",
}
_NOTES: Final = 3
_OPTIONAL_FILES: Final = {
    "memory.high": "memory_high_bytes",
    "memory.low": "memory_low_bytes",
    "memory.min": "memory_min_bytes",
}


def report_text(
    details: Details, report: pb.NodeReport, new_pods: Sequence[NewPod], style: Style, *, is_verbose: bool = True
) -> str:
    """Return the report as paragraphs: the cause first, and the next step last.

    The tables of all Pods are left out unless ``is_verbose``, or the node has no measurements that could name a cause.
    """
    arrivals = [_new_pod(pod, style) for pod in new_pods]
    running = [pod for pod in report.pods if pod_name(pod) not in details.finished]
    sums = map(_storage, running)
    if not report.pressures:
        reasons = _reasons(running, next(iter(details.signals), ""))
        has_answer = any(pod.ranks or pod.storage.used for pod in running)  # then nobody has asked for other orders
        is_brief = has_answer and not (is_verbose or details.asked_signal)
        tables = _tables(details, report, _PARTS.keys() - {"ranks"} if is_brief else _PARTS, style)
        paragraphs = [_reported(details, report), *arrivals, *sums, reasons, *tables, _measure(details)]
    else:
        causes = Causes(details, report, style)
        is_about_new_pods = bool(new_pods) and causes.is_calm and not details.asked_signal
        tables = [*_tables(details, report, _PARTS, style), *sums] if is_verbose else [_notes(details, report, causes)]
        order = [] if is_about_new_pods else [causes.order()]
        steps = [] if is_about_new_pods else [causes.next_steps()]
        paragraphs = [*causes.causes(), *order, *tables, *arrivals, *steps]
    not_ready = filter(None, [details.not_ready])
    return "\n".join(filter(None, (wrapped(lines, style) for lines in (not_ready, forecast(report), *paragraphs))))


def remarks(details: Details, report: pb.NodeReport, parts: Collection[str] = _PARTS) -> Iterator[str]:
    """Yield what there is to say about the node as a whole, and about the input."""
    yield from filter(None, [details.not_ready])
    if details.config_error:
        yield f"the kubelet does not start with these settings: {details.config_error}"
    for eviction in details.possible_evictions:
        yield f"may be evicted for {eviction}"
    yield from details.unanswered
    yield from (f"warning: {finding.summary}" for finding in report.findings if finding.name != UNUSABLE)
    yield from _house_warnings_about_pods(report)
    yield from _doubts(details, report, parts)


def status_line(details: Details, report: pb.NodeReport) -> str:
    """Return the Kubernetes version and the conditions of the node."""
    conditions = sorted({*report.conditions, *details.reported_conditions})
    none = "none" if details.has_conditions else "unknown"
    return f"Kubernetes {details.kubernetes}; conditions: {', '.join(conditions) or none}"


def _tables(details: Details, report: pb.NodeReport, parts: Collection[str], style: Style) -> list[Iterator[str]]:
    """Return the paragraphs about all Pods; they say which of the ``parts`` are unknown."""
    running = [pod for pod in report.pods if pod_name(pod) not in details.finished]
    return [
        _heading(details, report, parts),
        _pods(report, details, style),
        (f"  {name} was evicted: {message}" for name, message in details.evicted.items() if name in details.finished),
        _containers(running, style),
        (f"  {pod_name(pod)}: {remark.text}" for pod in running for remark in pod.remarks),
        _ranks(running, details.signals, style),
    ]


def _house_warnings_about_pods(report: pb.NodeReport) -> Iterator[str]:
    for pod in report.pods:
        yield from (f"warning: {pod_name(pod)}: {labelled(finding)}" for finding in pod.findings if finding.rule.house)


def _doubts(details: Details, report: pb.NodeReport, parts: Collection[str]) -> Iterator[str]:
    """Yield what is unknown about Pods, each cause once. The result of deleting images is no input to add."""
    said = {finding.field for finding in report.findings if finding.name == UNUSABLE}
    if any(pressure.state == RECLAIMING for pressure in report.pressures):
        said.add("node.summaryAfterReclaim")
    by_cause: dict[str, list[tuple[str, str]]] = defaultdict(list)
    for pod in report.pods:
        for doubt in pod.unknown:
            if doubt.part in parts and doubt.input not in said:
                by_cause[details.names.cause(doubt)].append((_PARTS[doubt.part], pod.about))
    for cause, doubts in by_cause.items():
        what, pods = dict(doubts), counted(len({about for _, about in doubts}), "Pod")
        yield f"{' and '.join(what)} {'are' if len(what) > 1 else 'is'} unknown for {pods}: {cause}"


def _notes(details: Details, report: pb.NodeReport, causes: Causes) -> Iterator[str]:
    """Yield what the cause rests on, all warnings of house rules, and the first gaps in the input."""
    assumed = any(pressure.is_assumed for pressure in report.pressures)
    if assumed and details.has_kubelet_config:
        yield DEFAULTS_UNDER_CONFIGURATION
    elif assumed:
        yield "Assumed: the kubelet's thresholds. --kubelet-config sets the real ones."
    unmeasured = [pod for pod in report.pods if any(doubt.input == "node.summary.pods" for doubt in pod.unknown)]
    if unmeasured:
        yield f"Without statistics, and so first in the order: {counted(len(unmeasured), 'Pod')}."
    parts = [
        "nodePressure",
        "swap",
        *(["eviction"] if causes.is_calm and not unmeasured else []),
        *([] if causes.has_order or len(unmeasured) == len(report.pods) else ["ranks"]),
    ]
    yield from (f"warning: {labelled(finding)}" for finding in report.findings if finding.rule.house)
    yield from _house_warnings_about_pods(report)
    shipped = (finding for finding in report.findings if not finding.rule.house and finding.name != UNUSABLE)
    warnings = (f"warning: {one.summary}" for one in shipped if topic_of(one) != FindingTopic.MISSING_STATISTICS)
    gaps = [*details.unanswered, *_doubts(details, report, parts), *warnings]
    yield from gaps[:_NOTES]
    more = f"{counted(len(gaps) - _NOTES, 'more warning')} and " if len(gaps) > _NOTES else ""
    yield f"{status_line(details, report)}. -v shows {more}all Pods."


def forecast(report: pb.NodeReport) -> Iterator[str]:
    """Yield a caution if the report is not about the node as it is."""
    if any(pod.eviction.is_assumed for pod in report.pods):
        yield "A forecast, with the new Pod and its assumed usage."


def _reported(details: Details, report: pb.NodeReport) -> Iterator[str]:
    if details.reported_conditions:
        yield f"Node {report.name} reports {' and '.join(details.reported_conditions)}."


def _measure(details: Details) -> Iterator[str]:
    if details.reported_conditions and not (details.config_error or details.unanswered):
        yield "Next: To see who uses the node, pass the kubelet's /stats/summary with --summary."


def _heading(details: Details, report: pb.NodeReport, parts: Collection[str]) -> Iterator[str]:
    yield (f"node {report.name}, " if report.name else "") + status_line(details, report)
    if details.default_settings and report.pressures:  # without measurements, no threshold plays a part
        yield f"  the kubelet's defaults, assumed unless the node shows otherwise: {amounts(details.default_settings)}"
    yield from (f"  {remark}" for remark in remarks(details, report, parts))


def _pods(report: pb.NodeReport, details: Details, style: Style) -> Iterator[str]:
    rows = [("pod", "outcome", "QoS class", "requests", "local storage")]
    for pod in report.pods:
        name = pod_name(pod)
        if name in details.finished:
            state, storage = "was evicted" if name in details.evicted else "finished", "-"
        else:
            budget = f" of {pod.storage.budget}" if pod.storage.budget else ", no limit"
            state, storage = outcome(pod, report), f"{size(pod.storage.used) if pod.storage.used else '?'}{budget}"
        rows.append((name, state, pod.qos.qos_class or "-", amounts(pod.requests) or "-", storage))
    if report.pods:
        yield from table(rows, style)


def _containers(pods: Sequence[pb.PodOnNode], style: Style, *, name_pods: bool = True) -> Iterator[str]:
    """Yield a table of containers with their OOM scores and cgroup values."""
    containers = [(pod, container) for pod in pods for container in pod.containers]
    optional = {
        file: field
        for file, field in _OPTIONAL_FILES.items()
        if any(getattr(container.cgroup, field) for _, container in containers)
    }
    rows = [["container", "oom_score_adj", "cpu.weight", "cpu.max", "memory.max", *optional]]
    for pod, container in containers:
        cgroup = container.cgroup
        rows.append(
            [
                f"{pod_name(pod)} {container.name}" if name_pods else container.name,
                str(container.oom_score_adj) if container.HasField("oom_score_adj") else "unknown",
                *(str(value or "unknown") for value in (cgroup.cpu_weight, cgroup.cpu_max, cgroup.memory_max)),
                *(size(count) if (count := getattr(cgroup, field)) else "-" for field in optional.values()),
            ]
        )
    if containers:
        yield from table(rows, style)
    if any(gap.part == "oomScoreAdj" and gap.input == "node.node" for pod in pods for gap in pod.unknown):
        yield "  OOM scores need the memory of the node: add the Node with --node."


def _ranks(pods: Sequence[pb.PodOnNode], ranked: Sequence[str], style: Style) -> Iterator[str]:
    """Yield the ranks of Pods by signal; signals with the same ranking share a column."""
    if not any(pod.ranks for pod in pods):
        return
    orders = {signal: order for signal in ranked if (order := order_of(pods, signal))}
    columns: dict[tuple[str, ...], list[str]] = {}
    for signal, order in orders.items():
        labels = {place.pod.about: place.cell for place in order}
        columns.setdefault(tuple(labels.get(pod.about, "-") for pod in pods), []).append(signal)
    marks = [f"[{number + 1}]" for number in range(len(columns))]
    yield from table([("eviction rank", *marks), *zip(map(pod_name, pods), *columns, strict=True)], style)
    names = Counter(pod.object.name for pod in pods)
    for mark, signals in zip(marks, columns.values(), strict=True):
        evictable = [place for place in orders[signals[0]] if not place.pod.eviction.is_protected]
        first = [place.pod for place in evictable if place.number == evictable[0].number]
        named = ", ".join(pod_name(pod) if names[pod.object.name] > 1 else pod.object.name for pod in first)
        yield f"  {mark} {', '.join(signals)}; evicted first: {'one of ' if first[1:] else ''}{named or 'none'}"
    if any(place.is_tied for order in orders.values() for place in order):
        yield f"  {TIE_NOTE}"


def _reasons(pods: Sequence[pb.PodOnNode], signal: str) -> Iterator[str]:
    if places := order_of(pods, signal):
        yield f"eviction order for {signal} (--signal selects the signal):"
    yield from (f"  {place.label} {pod_name(place.pod)} {place.rank.reason}" for place in places)


def _storage(pod: pb.PodOnNode) -> Iterator[str]:
    """Yield the sums behind an eviction for local storage."""
    storage = pod.storage
    if pod.eviction.evicted != pb.DECISION_YES or pod.eviction.signal:
        return
    yield f"{pod_name(pod)}: {pod.eviction.message}"
    yield f"  limit {storage.budget or 'none'}:"
    yield from _terms(storage.budget_terms)
    if storage.usage_terms:
        yield f"  uses {size(storage.used) if storage.used else 'an unknown amount'}:"
        yield from _terms(storage.usage_terms)
    for check in storage.checks:
        change = f", too much. It needs {check.to_change}" if check.is_over else ""
        yield f"  {check.part} uses {size(check.used)} of {check.limit}{change}"


def _terms(terms: Sequence[pb.StorageTerm]) -> Iterator[str]:
    for term in terms:
        yield f"    {term.part}: {size(term.amount)} ({'' if term.is_counted else 'not counted, '}{term.reason})"


def _room(row: pb.ResourceFit) -> list[str]:
    cells = (row.requested, row.used, row.allocatable, row.free)
    return [row.resource, *(map(size, cells) if row.resource in IN_BYTES else cells)]


def _new_pod(new_pod: NewPod, style: Style) -> Iterator[str]:
    pod = new_pod.on_node
    yield f"{new_pod.title}: the new pod {new_pod.outcome}"
    yield from (f"  {remark}" for remark in new_pod.remarks)
    if pod.fit.resources:
        heads = ("resource", "requested", "used", "allocatable", "free")
        yield from table([heads, *map(_room, pod.fit.resources)], style)
        yield ""
    if pod.qos.reason:
        yield f"  QoS class {pod.qos.qos_class}, in cgroup {pod.qos.cgroup_tier}: {pod.qos.reason}"
    yield from _containers([pod], style, name_pods=False)
    for volume, held in sorted(pod.memory_volumes.items()):
        yield f"  volume {volume} holds {held} in memory"
    yield from (f"  {remark.text}" for remark in pod.remarks)
    if pod.storage.budget:
        yield f"  local storage of the whole Pod, at most {pod.storage.budget}:"
        yield from _terms(pod.storage.budget_terms)
