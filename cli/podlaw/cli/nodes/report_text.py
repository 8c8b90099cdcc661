"""Formats the report on a node as text."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Final

from podlaw.cli.nodes.new_pods import NewPod
from podlaw.cli.nodes.text import eviction_text, table, wrapped
from podlaw.cli.output.style import Style
from podlaw.engine.values.quantity import parse
from podlaw.manifests.names import counted
from podlaw.v1 import policy_pb2 as pb

_UNITS: Final = ("", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei")
_OUTCOMES: Final = {pb.DECISION_YES: "evicted", pb.DECISION_NO: "stays"}
_EVICTION_PARTS: Final = {"eviction": "eviction", "nodePressure": "node pressure", "ranks": "a rank"}
_IN_BYTES: Final = ("memory", "ephemeral-storage")
_OPTIONAL_FILES: Final = {
    "memory.high": "memory_high_bytes",
    "memory.low": "memory_low_bytes",
    "memory.min": "memory_min_bytes",
}


def report_text(overview: Mapping[str, Any], report: pb.NodeReport, new_pods: Sequence[NewPod], style: Style) -> str:
    """Return the report as paragraphs."""
    finished = {pod["name"] for pod in overview["pods"] if pod.get("isFinished")}
    running = [pod for pod in report.pods if _name(pod) not in finished]
    paragraphs = [
        _heading(overview, report),
        _pods(report.pods, finished, style),
        _containers(running, style),
        _ranks(running, overview["rankings"], style),
        _reasons(running, next(iter(overview["rankings"]), "")),
        *(_storage(pod) for pod in running),
        *(_new_pod(pod, style) for pod in new_pods),
    ]
    return "\n".join(filter(None, (wrapped(lines, style) for lines in paragraphs)))


def remarks(overview: Mapping[str, Any], report: pb.NodeReport) -> Iterator[str]:
    """Yield what there is to say about the node as a whole, and about the input."""
    if overview.get("configError"):
        yield f"the kubelet does not start with these settings: {overview['configError']}"
    for eviction in overview.get("evictions", ()):
        yield f"may be evicted for {eviction_text(eviction)}"
    for finding in report.findings:
        yield f"warning: {finding.summary}"
    for pod in report.pods:
        yield from (f"warning: {_name(pod)}: {finding.summary}" for finding in pod.findings if finding.rule.house)
    doubts = (doubt for pod in report.pods for doubt in pod.unknown if doubt.part in _EVICTION_PARTS)
    for (part, cause), count in Counter((doubt.part, f"{doubt.input} {doubt.reason}") for doubt in doubts).items():
        yield f"{_EVICTION_PARTS[part]} is unknown for {counted(count, 'Pod')}: {cause}"
    for gap in overview["refused"]:
        about = f" of {gap['about']}" if gap["about"] else ""
        yield f"not answered: {gap['question']}{about}: {'; '.join(gap['because'])}"


def status_line(overview: Mapping[str, Any]) -> str:
    """Return the Kubernetes version and the conditions of the node."""
    conditions = ", ".join(overview.get("nodeConditions", ["unknown"])) or "none"
    return f"Kubernetes {overview['kubernetes']}; conditions: {conditions}"


def _heading(overview: Mapping[str, Any], report: pb.NodeReport) -> Iterator[str]:
    yield f"node {overview['node'] or '(without a name)'}, {status_line(overview)}"
    if overview.get("filledIn"):
        yield f"  defaults of the kubelet: {_amounts(overview['filledIn'])}"
    yield from (f"  {remark}" for remark in remarks(overview, report))


def _name(pod: pb.PodOnNode) -> str:
    return "/".join(filter(None, (pod.object.namespace, pod.object.name))) or pod.about


def _amounts(amounts: Mapping[str, str]) -> str:
    return ", ".join(f"{name} {amount}" for name, amount in sorted(amounts.items())) or "-"


def _size(amount: str | int) -> str:
    """Return bytes in the largest unit that fits, with at most one decimal."""
    count = int(parse(amount).exact) if isinstance(amount, str) else amount
    power = max(count.bit_length() - 1, 0) // 10
    if power >= len(_UNITS):
        return str(amount)
    return f"{count / 1024**power:.1f}".removesuffix(".0") + _UNITS[power]


def _pods(pods: Sequence[pb.PodOnNode], finished: set[str], style: Style) -> Iterator[str]:
    rows = [("pod", "outcome", "QoS class", "requests", "local storage")]
    for pod in pods:
        outcome = "finished" if _name(pod) in finished else _OUTCOMES.get(pod.eviction.evicted, "unknown")
        budget = f" of {pod.storage.budget}" if pod.storage.budget else ", no limit"
        storage = f"{_size(pod.storage.used) if pod.storage.used else '?'}{budget}"
        rows.append((_name(pod), outcome, pod.qos.qos_class or "-", _amounts(pod.requests), storage))
    if pods:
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
                f"{_name(pod)} {container.name}" if name_pods else container.name,
                str(container.oom_score_adj) if container.HasField("oom_score_adj") else "unknown",
                *(str(value or "unknown") for value in (cgroup.cpu_weight, cgroup.cpu_max, cgroup.memory_max)),
                *(_size(count) if (count := getattr(cgroup, field)) else "-" for field in optional.values()),
            ]
        )
    if containers:
        yield from table(rows, style)


def _ranks(pods: Sequence[pb.PodOnNode], rankings: Mapping[str, Any], style: Style) -> Iterator[str]:
    """Yield the ranks of Pods by signal; signals with the same ranking share a column."""
    if not any(pod.ranks for pod in pods):
        return
    ranks = [{rank.signal: str(rank.rank) for rank in pod.ranks} for pod in pods]
    columns: dict[tuple[str, ...], list[str]] = {}
    for signal in rankings:
        if any(signal in by_signal for by_signal in ranks):
            columns.setdefault(tuple(by_signal.get(signal, "-") for by_signal in ranks), []).append(signal)
    marks = [f"[{number + 1}]" for number in range(len(columns))]
    yield from table([("eviction rank", *marks), *zip(map(_name, pods), *columns, strict=True)], style)
    for mark, signals in zip(marks, columns.values(), strict=True):
        yield f"  {mark} {', '.join(signals)}; evicted first: {rankings[signals[0]].get('evicted') or 'none'}"


def _reasons(pods: Sequence[pb.PodOnNode], signal: str) -> Iterator[str]:
    places = sorted((rank.rank, _name(pod), rank.reason) for pod in pods for rank in pod.ranks if rank.signal == signal)
    if places:
        yield f"eviction order for {signal} (--signal explains another):"
    yield from (f"  {rank}. {name} {reason}" for rank, name, reason in places)


def _storage(pod: pb.PodOnNode) -> Iterator[str]:
    """Yield the sums behind an eviction for local storage."""
    storage = pod.storage
    if pod.eviction.evicted != pb.DECISION_YES or pod.eviction.signal:
        return
    yield f"{_name(pod)}: {pod.eviction.message}"
    yield f"  limit {storage.budget or 'none'}:"
    yield from _terms(storage.budget_terms)
    yield f"  uses {_size(storage.used) if storage.used else 'an unknown amount'}:"
    yield from _terms(storage.usage_terms)
    for check in storage.checks:
        change = f", too much. Needed: {check.to_change}" if check.is_over else ""
        yield f"  {check.part} uses {_size(check.used)} of {check.limit}{change}"


def _terms(terms: Sequence[pb.StorageTerm]) -> Iterator[str]:
    for term in terms:
        yield f"    {term.part}: {_size(term.amount)} ({'' if term.is_counted else 'not counted, '}{term.reason})"


def _room(row: pb.ResourceFit) -> list[str]:
    amounts = (row.requested, row.used, row.allocatable, row.free)
    return [row.resource, *(map(_size, amounts) if row.resource in _IN_BYTES else amounts)]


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
    for volume, size in sorted(pod.memory_volumes.items()):
        yield f"  volume {volume} holds {size} in memory"
    if pod.storage.budget:
        yield f"  local storage of the whole Pod, at most {pod.storage.budget}:"
        yield from _terms(pod.storage.budget_terms)
