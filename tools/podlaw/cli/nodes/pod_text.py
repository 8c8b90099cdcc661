"""Formats the Pods of a node: the tables of Pods, containers and ranks, the sums of local storage, and new Pods."""

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Final

from podlaw.cli.nodes.details import Details
from podlaw.cli.nodes.new_pods import NewPod
from podlaw.cli.nodes.outcomes import TIE_NOTE, RankedPod, order_of, outcome
from podlaw.cli.nodes.text import Row, pod_name, size, table
from podlaw.cli.output.short_sizes import is_in_bytes, short_list, short_size
from podlaw.cli.output.style import Style
from podlaw.engine.values.grouping import grouped
from podlaw.v1 import policy_pb2 as pb

_OPTIONAL_FILES: Final = {
    "memory.high": "memory_high_bytes",
    "memory.low": "memory_low_bytes",
    "memory.min": "memory_min_bytes",
}
"""The cgroup files that get a column only if some container sets them, with their fields in the report."""


def pod_table(report: pb.NodeReport, details: Details, style: Style) -> Iterator[str]:
    """Yield a table of all Pods, with what happens to each."""
    if report.pods:
        rows = [_pod_row(pod, report, details) for pod in report.pods]
        yield from table([("pod", "outcome", "QoS class", "requests", "local storage"), *rows], style)


def _pod_row(pod: pb.PodOnNode, report: pb.NodeReport, details: Details) -> Row:
    name = pod_name(pod)
    if name in details.finished:
        state = "was evicted" if name in details.evicted else "finished"
        storage = "-"
    else:
        state = outcome(pod, report)
        used = size(pod.storage.used) if pod.storage.used else "?"
        storage = f"{used} of {short_size(pod.storage.budget)}" if pod.storage.budget else f"{used}, no limit"
    return name, state, pod.qos.qos_class or "-", short_list(pod.requests) or "-", storage


def container_table(pods: Sequence[pb.PodOnNode], style: Style, *, name_pods: bool = True) -> Iterator[str]:
    """Yield a table of containers with their OOM scores and cgroup values."""
    optional_files = [file for file in _OPTIONAL_FILES if _is_set_anywhere(file, pods)]
    headings = ["container", "oom_score_adj", "cpu.weight", "cpu.max", "memory.max", *optional_files]
    rows = []
    for pod in pods:
        for container in pod.containers:
            name = f"{pod_name(pod)} {container.name}" if name_pods else container.name
            rows.append([name, *_container_cells(container, optional_files)])

    if rows:
        yield from table([headings, *rows], style)
    if any(unknown.part == "oomScoreAdj" and unknown.input == "node.node" for pod in pods for unknown in pod.unknown):
        yield "  OOM scores need the memory of the node: add the Node with --node."


def _is_set_anywhere(file: str, pods: Sequence[pb.PodOnNode]) -> bool:
    return any(getattr(container.cgroup, _OPTIONAL_FILES[file]) for pod in pods for container in pod.containers)


def _container_cells(container: pb.ContainerOnNode, optional_files: Sequence[str]) -> Iterator[str]:
    cgroup = container.cgroup
    yield str(container.oom_score_adj) if container.HasField("oom_score_adj") else "unknown"
    for value in (cgroup.cpu_weight, cgroup.cpu_max, short_size(cgroup.memory_max)):
        yield str(value or "unknown")
    for file in optional_files:
        byte_count = getattr(cgroup, _OPTIONAL_FILES[file])
        yield size(byte_count) if byte_count else "-"


def rank_table(pods: Sequence[pb.PodOnNode], signals: Sequence[str], style: Style) -> Iterator[str]:
    """Yield the eviction ranks of Pods. Signals with the same order share a column, and a legend lists them."""
    if not any(pod.ranks for pod in pods):
        return

    orders = {signal: order_of(pods, signal) for signal in signals}
    ranked_signals = (signal for signal, order in orders.items() if order)
    signals_by_column = grouped(ranked_signals, key=lambda signal: _rank_column(orders[signal], pods))

    marks = [f"[{number + 1}]" for number in range(len(signals_by_column))]
    rows = zip(map(pod_name, pods), *signals_by_column, strict=True)
    yield from table([("eviction rank", *marks), *rows], style)

    for mark, column_signals in zip(marks, signals_by_column.values(), strict=True):
        victim = _name_first_victim(orders[column_signals[0]], pods)
        yield f"  {mark} {', '.join(column_signals)}; evicted first: {victim}"
    if any(ranked.is_tied for order in orders.values() for ranked in order):
        yield f"  {TIE_NOTE}"


def _rank_column(order: Sequence[RankedPod], pods: Sequence[pb.PodOnNode]) -> tuple[str, ...]:
    cells = {ranked.pod.about: ranked.cell for ranked in order}
    return tuple(cells.get(pod.about, "-") for pod in pods)


def _name_first_victim(order: Sequence[RankedPod], pods: Sequence[pb.PodOnNode]) -> str:
    """Name the Pod that is evicted first, or all that tie for it. Only an ambiguous name gets its namespace."""
    evictable = [ranked for ranked in order if not ranked.pod.eviction.is_protected]
    victims = [ranked.pod for ranked in evictable if ranked.number == evictable[0].number]

    name_counts = Counter(pod.object.name for pod in pods)
    names = [pod_name(pod) if name_counts[pod.object.name] > 1 else pod.object.name for pod in victims]
    text = ", ".join(names) or "none"
    return f"one of {text}" if len(victims) > 1 else text


def order_lines(pods: Sequence[pb.PodOnNode], signal: str) -> Iterator[str]:
    """Yield the eviction order for a signal, with the reason for each rank."""
    order = order_of(pods, signal)
    if order:
        yield f"eviction order for {signal} (--signal selects the signal):"
    for ranked in order:
        yield f"  {ranked.label} {pod_name(ranked.pod)} {ranked.rank.reason}"


def storage_lines(pod: pb.PodOnNode) -> Iterator[str]:
    """Yield the sums behind the eviction of a Pod, if a limit on local storage evicts it."""
    if pod.eviction.evicted != pb.DECISION_YES or pod.eviction.signal:  # only node pressure has a signal
        return

    storage = pod.storage
    yield f"{pod_name(pod)}: {pod.eviction.message}"
    yield f"  limit {short_size(storage.budget) or 'none'}:"
    yield from _term_lines(storage.budget_terms)
    if storage.usage_terms:
        used = size(storage.used) if storage.used else "an unknown amount"
        yield f"  uses {used}:"
        yield from _term_lines(storage.usage_terms)

    for check in storage.checks:
        change = f", too much. It needs {check.to_change}" if check.is_over else ""
        yield f"  {check.part} uses {size(check.used)} of {short_size(check.limit)}{change}"


def _term_lines(terms: Sequence[pb.StorageTerm]) -> Iterator[str]:
    for term in terms:
        reason = term.reason if term.is_counted else f"not counted, {term.reason}"
        repeats_name = term.part.startswith(reason.removeprefix("a "))  # as "logs" does for "logs of app"
        yield f"    {term.part}: {size(term.amount)}" + ("" if repeats_name else f" ({reason})")


def new_pod_lines(new_pod: NewPod, style: Style) -> Iterator[str]:
    """Yield whether a new Pod fits, and what the kubelet would set up for it."""
    pod = new_pod.on_node
    yield f"{new_pod.title}: the new pod {new_pod.outcome}"
    yield from (f"  {remark}" for remark in new_pod.remarks)
    if pod.fit.resources:
        headings = ("resource", "requested", "used", "allocatable", "free")
        yield from table([headings, *map(_fit_row, pod.fit.resources)], style)
        yield ""

    if pod.qos.reason:
        yield f"  QoS class {pod.qos.qos_class}, in cgroup {pod.qos.cgroup_tier}: {pod.qos.reason}"
    yield from container_table([pod], style, name_pods=False)

    for volume, capacity in sorted(pod.memory_volumes.items()):
        yield f"  volume {volume} holds {short_size(capacity)} in memory"
    yield from (f"  {remark.text}" for remark in pod.remarks)
    if pod.storage.budget:
        yield f"  local storage of the whole Pod, at most {short_size(pod.storage.budget)}:"
        yield from _term_lines(pod.storage.budget_terms)


def _fit_row(fit: pb.ResourceFit) -> Row:
    cells = [fit.requested, fit.used, fit.allocatable, fit.free]
    if is_in_bytes(fit.resource):
        cells = [size(cell) for cell in cells]
    return [fit.resource, *cells]
