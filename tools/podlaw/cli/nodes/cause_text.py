"""Formats what is wrong on a node: the cause, who uses the resource, who goes first, and what to do."""

from collections.abc import Iterator, Sequence
from datetime import datetime, timedelta
from typing import Final

from podlaw.cli.nodes.details import Details
from podlaw.cli.nodes.outcomes import NO_PRESSURE, TIE_NOTE, Place, by_urgency, order_of, outcome
from podlaw.cli.nodes.text import IN_BYTES, pod_name, size, size_in_bytes
from podlaw.cli.output.pod_totals import explain_replaced_budget
from podlaw.cli.output.style import Style
from podlaw.diagnosis.usage import largest_users
from podlaw.manifests.names import counted
from podlaw.v1 import policy_pb2 as pb

_USERS: Final = 3
_PARTS: Final = 2
_OUTCOME: Final = "outcome"
_PLACES: Final = 4
_EVICTIONS: Final = 4
_EARLIER: Final = 2
_HOUR: Final = 60
_RECENT: Final = 24 * _HOUR
"""For how many minutes an OOM kill is mentioned."""
_PENDING: Final = "pendingResize"
_SMALL: Final = 100
"""An amount is too small to show beside one that is this many times as large."""


class Causes:
    """The paragraphs about a node that has measurements."""

    def __init__(self, details: Details, report: pb.NodeReport, style: Style) -> None:
        """Choose the signal to explain: the one asked about, else the most urgent, or memory after an OOM kill."""
        signal, pressures = details.asked_signal, by_urgency(report)
        self._report, self._style, self._asked = report, style, signal
        self._node = f"Node {report.name}" if report.name else "The node"
        self._short = [pressure for pressure in pressures if pressure.state != NO_PRESSURE]
        self._workloads, self._measured = details.workloads, details.measured_at
        self._kills = [kill for kill in details.kills if _minutes(kill[0], self._measured) < _RECENT]
        if self._kills and not self._short:
            pressures.sort(key=lambda pressure: pressure.resource != "memory")
        self._pressure = next((each for each in pressures if not signal or signal in each.signals), None)
        self._order = order_of(report.pods, signal or pressures[0].signal)
        self._over_limit = [(pod, check) for pod in report.pods if (check := _exceeded(pod))]
        self._earlier = list(details.evicted.items())

    @property
    def is_calm(self) -> bool:
        """Whether nothing is short and no Pod is evicted."""
        return not (self._short or self._over_limit)

    @property
    def has_order(self) -> bool:
        """Whether the order for the signal is known."""
        return bool(self._order)

    def causes(self) -> list[Iterator[str]]:
        """Return the paragraphs about what is short, and about Pods that exceed limits or were evicted."""
        if self._short:
            return [self._pressures(), self._storage(), self._history(), self._users()]
        return [self._storage(), self._history(), self._pressures(), self._users()]

    def order(self) -> Iterator[str]:
        """Yield the start of the eviction order; for the signal that was asked about, all of it with reasons."""
        if not self._order or (not self._asked and not self._short and (self._over_limit or self._earlier)):
            return
        signal = self._order[0].rank.signal
        if self._asked:
            yield f"Eviction order for {signal}{', if it runs short' if self._is_plenty else ''}:"
            for place in self._order:
                yield f"  {place.label} {pod_name(place.pod)} {place.rank.reason}{self._fate(place)}"
                yield from (f"     {text}" for text in _remarks(place.pod, _PENDING))
            return
        shown = self._order[:_PLACES]
        heading = "Order of eviction, if it runs short" if self._is_plenty else "Order of eviction"
        rows = [(heading, "uses", "request", "priority", _OUTCOME), *map(self._row, shown)]
        yield from self._columns([row[:-1] if self._is_plenty else row for row in rows])
        if len(shown) < len(self._order):
            yield f"  and {len(self._order) - len(shown)} more; --signal {signal} explains each place"
        if any(place.is_tied for place in shown):
            yield f"  {TIE_NOTE}"
        if any(_remarks(place.pod, _PENDING) for place in shown):
            yield "  * what the kubelet has allocated; a resize of the Pod has not finished"

    def next_steps(self) -> Iterator[str]:
        """Yield what to do, if anything is short or has ended."""
        steps = [advice for pressure in self._short[:1] for advice in pressure.advice]
        if self._short and not steps:
            steps.append("To see who uses it, the summary needs the statistics of all Pods of the node.")
        for pod, check in self._over_limit[:_EVICTIONS]:
            steps.append(f"In {pod_name(pod)}, {check.part} needs {check.to_change}.")
        if self._kills and not steps:
            _, name, container = self._kills[-1]
            steps.append(
                f"Check the memory request and limit of container {container} of {name}. "
                "The kernel kills at a limit, or when the node is full."
            )
        if self._earlier and not steps:
            steps.append(f"Compare the requests and limits of {self._earlier[-1][0]} with its eviction message.")
        for number, step in enumerate(steps):
            yield f"{'Also' if number else 'Next'}: {step}"

    @property
    def _is_plenty(self) -> bool:
        return self._pressure is None or self._pressure.state == NO_PRESSURE

    def _pressures(self) -> Iterator[str]:
        for number, pressure in enumerate(self._short):
            yield f"{f'{self._node} is' if number == 0 else 'It is also'} short of {pressure.title}."
            yield from self._style.paragraph(pressure.summary, 2)
        if not self._short:
            has_doubts = any(
                gap.part in ("nodePressure", "otherSignals") for pod in self._report.pods for gap in pod.unknown
            )
            extent = " that podlaw could check" if has_doubts else ""
            yield f"{self._node} crosses no eviction threshold{extent}{' now' if self._earlier or self._kills else ''}."
        if self._pressure is not None and self._is_plenty and (self._asked or not self._over_limit):
            yield f"  {'' if self._asked or self._kills else 'Closest: '}{self._pressure.summary}"

    def _users(self) -> Iterator[str]:
        pressure = self._pressure
        if pressure is None or not pressure.HasField("outside_pods"):
            return
        workloads = largest_users(pressure, self._workloads)
        users = list(map(_user, workloads[:_USERS]))
        if others := [pod for workload in workloads[_USERS:] for pod in workload.parts]:
            users.append((f"{counted(len(others), 'other Pod')}", sum(consumer.usage for consumer in others), []))
        users.append((pressure.outside_pods.name, pressure.outside_pods.usage, list(pressure.outside_pods.parts)))
        yield f"Largest users of {pressure.title} now:"
        names = min(max(len(name) for name, _, _ in users), self._style.width // 3)
        for name, usage, parts in users:
            line = f"  {_amount(usage, pressure.resource):>7}  {name:{names}}"
            largest = _largest([(part.name, part.usage) for part in parts], pressure.resource)
            if len(line) + 2 + len(largest) <= self._style.width:
                yield f"{line}  {largest}"
            else:
                yield from filter(str.strip, (line, f"{'':13}{largest}"))

    def _columns(self, rows: Sequence[Sequence[str]]) -> Iterator[str]:
        """Yield a table under its heading; if names are too long for that, the values follow each name in words."""
        widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
        if sum(widths) + 2 * (len(widths) - 1) <= self._style.width:
            yield from ("  ".join(map(str.ljust, row, widths)) for row in rows)
            return
        (heading, *titles), *places = rows
        yield f"{heading}:"
        for name, *cells in places:
            yield name
            yield "     " + ", ".join(
                cell if title == _OUTCOME else f"{title} {cell}" for title, cell in zip(titles, cells, strict=True)
            )

    def _row(self, place: Place) -> tuple[str, ...]:
        rank = place.rank
        return (
            f"  {place.label} {pod_name(place.pod)}",
            _amount(rank.usage, rank.resource) if rank.HasField("usage") else "?",
            (size(rank.request) if rank.request else "-") + ("*" if _remarks(place.pod, _PENDING) else ""),
            str(rank.priority),
            outcome(place.pod, self._report),
        )

    def _fate(self, place: Place) -> str:
        return "" if self._is_plenty else f" ({outcome(place.pod, self._report)})"

    def _storage(self) -> Iterator[str]:
        for pod, check in self._over_limit[:_EVICTIONS]:
            used = size_in_bytes(check.used)
            shown = size(used) if -size_in_bytes(check.left) * _SMALL > used else f"{used} bytes"
            what = shown if check.check == "emptyDir" else f"{shown} of local storage"
            yield f"{pod_name(pod)} is evicted: {check.part} uses {what}, above its limit of {check.limit}."
            if check.check == "pod":
                terms = [term for term in pod.storage.usage_terms if term.is_counted]
                if largest := _largest([(term.part, size_in_bytes(term.amount)) for term in terms], IN_BYTES[0]):
                    yield f"  Largest parts: {largest}."
                limits = ", ".join(f"{term.part} {term.amount}" for term in pod.storage.budget_terms)
                reason = explain_replaced_budget(pod.storage)
                yield f"  It has this limit {reason}." if reason else f"  Its limit is the total of: {limits}."
            rounded = _remarks(pod, "pageRounding", check.part) if check.check == "emptyDir" else ()
            yield from (f"  {text[:1].upper()}{text[1:]}." for text in rounded)
        if others := self._over_limit[_EVICTIONS:]:
            yield f"Limits on local storage also evict {counted(len(others), 'other Pod')}; -v lists them."

    def _history(self) -> Iterator[str]:
        shown = self._earlier[-_EARLIER:] if self.is_calm else []
        yield from (f"{name} was evicted: {message}" for name, message in shown)
        if others := len(self._earlier) - len(shown):
            yield f"The kubelet has already evicted {counted(others, 'other Pod' if shown else 'Pod')}; -v lists them."
        for time, pod, container in self._kills[-_EARLIER:]:
            minutes = _minutes(time, self._measured)
            age = counted(minutes // _HOUR, "hour") if minutes >= _HOUR else counted(minutes, "minute")
            when = (f" at {time}" if time else "") + (f", {age} before the statistics" if minutes > 0 else "")
            yield f"Container {container} of {pod} was OOMKilled{when}."
        if older := self._kills[:-_EARLIER]:
            yield f"The kernel has also killed {counted(len(older), 'other container')}."


def _minutes(start: str, end: str) -> int:
    """Return the whole minutes between two times; 0 if one is unknown."""
    try:
        return (datetime.fromisoformat(end) - datetime.fromisoformat(start)) // timedelta(minutes=1)
    except (TypeError, ValueError):
        return 0


def _user(workload: pb.Consumer) -> tuple[str, int, list[pb.Consumer]]:
    """Return the name, the usage and the parts to show: replicas are one user, and a single Pod has its own parts."""
    pod, *replicas = workload.parts
    if replicas:
        return f"{workload.name}, {counted(len(workload.parts), 'Pod')}", workload.usage, []
    return pod.pod or pod.name, pod.usage, list(pod.parts)


def _exceeded(pod: pb.PodOnNode) -> pb.StorageCheck | None:
    """Return the check of local storage that evicts a Pod."""
    return next((check for check in pod.storage.checks if check.is_over and check.check == pod.eviction.check), None)


def _remarks(pod: pb.PodOnNode, kind: str, part: str = "") -> list[str]:
    return [remark.text for remark in pod.remarks if remark.kind == kind and part in ("", remark.part)]


def _amount(number: int, resource: str) -> str:
    return size(number) if resource in IN_BYTES else str(number)


def _largest(parts: Sequence[tuple[str, int]], resource: str) -> str:
    """Return the largest parts of a usage in words."""
    largest = sorted(parts, key=lambda part: -part[1])[:_PARTS]
    return ", ".join(f"{name} {_amount(usage, resource)}" for name, usage in largest if usage * _SMALL > largest[0][1])
