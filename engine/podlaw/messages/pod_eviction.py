"""Decides whether the kubelet evicts a Pod.

The kubelet's eviction manager runs in *cycles*. Suppose that a node is short of memory, and that the first cycle
evicts Pod ``a``, which frees too little. Pod ``b`` is next in rank, so it gets ``first_cycle: NO`` but
``evicted: YES``. If the figures do not show whether ``a`` frees enough, ``b`` gets ``evicted: UNKNOWN``.

Without statistics about the node, ``evicted`` is unknown even for a Pod within its storage limits, because node
pressure could still evict it. ``storage.checks`` answers for the limits alone.

An assumed usage does not say where the files are, so it is added to each disk. A caller who knows can instead add the
Pod to the summary, subtract its usage from that disk, and read ``NodeReport.pods``; ``victims`` is then empty.

By default, the kubelet measures volumes about once a minute. It ranks a Pod that fills a volume quickly by its old
usage, and can first evict Pods that are not in ``victims``.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from typing import Final, NamedTuple

from msgspec.structs import replace

from podlaw.messages.filling import DECISIONS
from podlaw.messages.node_conclusions import (
    Eviction,
    FirstCycle,
    LaterCycle,
    MessageFields,
    NodeConclusions,
    Unknown,
)
from podlaw.messages.node_results import NodeResults
from podlaw.messages.outcome import OTHER_SIGNALS
from podlaw.v1 import policy_pb2 as pb

_PRESSURE: Final = "nodePressure"
_EVICTION_PARTS: Final = frozenset({"eviction", _PRESSURE})


class Forecast:
    """What follows for one Pod from the usage of the whole node."""

    def __init__(self) -> None:
        self.first_cycle: FirstCycle | None = None
        self.later_cycles: list[LaterCycle] = []
        self.has_assumed_thresholds = False
        self.unknown: list[Unknown] = []
        self.to_reclaim: dict[str, int] = {}
        self.ranks: list[MessageFields] = []
        self.usage_thresholds: list[MessageFields] = []

    @property
    def is_evicted(self) -> bool | None:
        """Whether the rules find a cycle that is certain to evict the Pod; None if they cannot say."""
        for cycle in self.later_cycles:
            if cycle.is_certain:
                return True
        return None if self.first_cycle is None else self.first_cycle.eviction.evicted


class OwnEviction(NamedTuple):
    """An eviction that the assumed usage of the new Pod causes, whatever the other Pods use."""

    cause: Eviction
    is_in_first_cycle: bool


def group_forecasts(results: NodeResults) -> dict[str, Forecast]:
    """Return the forecast for each Pod, by its path. A Pod that the rules do not mention has an empty one."""
    node = results.outlook
    by_index: dict[int, Forecast] = defaultdict(Forecast)
    for first_cycle in node.outlooks:
        forecast = by_index[first_cycle.index]
        forecast.first_cycle = first_cycle
        forecast.has_assumed_thresholds = node.has_assumed_thresholds
        forecast.unknown += first_cycle.unknown
    for missing in node.missing_usage:
        by_index[missing.index].unknown += missing.unknown
    for cycle in node.later_cycles:
        by_index[cycle.index].later_cycles.append(cycle)
    for reclaim in node.reclaims:
        by_index[reclaim.index].to_reclaim[reclaim.resource] = reclaim.amount
    for rank in node.ranks:
        by_index[rank["index"]].ranks.append(rank)
    for threshold in node.usage_thresholds:
        by_index[threshold["index"]].usage_thresholds.append(threshold)
    return defaultdict(Forecast, {results.path_of(index): forecast for index, forecast in by_index.items()})


def find_own_eviction(own_usage: NodeConclusions, forecast: Forecast) -> OwnEviction | None:
    """Return the eviction of the new Pod for its own usage, if that says more than its forecast."""
    for first_cycle in own_usage.outlooks:
        if first_cycle.eviction.evicted:
            return OwnEviction(first_cycle.eviction, is_in_first_cycle=True)
    if own_usage.certain_eviction is None or forecast.is_evicted:
        return None
    return OwnEviction(replace(own_usage.certain_eviction, is_assumed=True), is_in_first_cycle=False)


def with_forecast_doubts(earlier: Iterable[Unknown], forecast: Forecast) -> list[Unknown]:
    """Return what is unknown about a Pod after its forecast, which can both add doubts and settle them."""
    unknowns = [*earlier, *forecast.unknown]
    for cycle in forecast.later_cycles:
        if cycle.is_certain:
            unknowns = without_eviction_doubts(unknowns)
        else:
            unknowns.append(Unknown("eviction", "summary", f"shows that {cycle.message}"))
    return unknowns


def without_eviction_doubts(unknowns: Iterable[Unknown]) -> list[Unknown]:
    """Return what stays unknown once an eviction is certain, so that other reasons for one no longer matter."""
    return [unknown for unknown in unknowns if unknown.part not in _EVICTION_PARTS]


def decide_eviction(
    forecast: Forecast, own: OwnEviction | None, unknowns: Sequence[Unknown], *, is_modelled: bool, has_signal: bool
) -> pb.Eviction:
    """Return whether and why a Pod is evicted, given all that is unknown about it.

    ``is_modelled`` is false on a node whose pressure the rules do not model. ``has_signal`` says that the request
    names a signal, and so does not ask about the others.
    """
    eviction = _describe_cycles(forecast, own)
    unknown_parts = {unknown.part for unknown in unknowns}
    lacks_signals = OTHER_SIGNALS in unknown_parts and not has_signal

    if eviction.check == _PRESSURE and not is_modelled:
        eviction.evicted = pb.DECISION_UNKNOWN
    elif own is not None or forecast.is_evicted:
        eviction.evicted = pb.DECISION_YES
    elif lacks_signals or unknown_parts & _EVICTION_PARTS:  # a no needs every check
        eviction.evicted = pb.DECISION_UNKNOWN
    else:
        eviction.evicted = DECISIONS[forecast.is_evicted]
    return eviction


def list_victims(node: NodeConclusions, *, is_modelled: bool) -> Iterator[pb.Victim]:
    """Yield the Pods that are or may be evicted because of the new one."""
    for victim in node.victims:
        is_certain = victim.is_certain and is_modelled
        yield pb.Victim(pod=victim.pod, evicted=pb.DECISION_YES if is_certain else pb.DECISION_UNKNOWN)


def _describe_cycles(forecast: Forecast, own: OwnEviction | None) -> pb.Eviction:
    """Return all details of an eviction. If there are several causes, the last one has the final word."""
    if forecast.first_cycle is None:
        eviction = pb.Eviction()
    else:
        eviction = _describe_cause(forecast.first_cycle.eviction)
        eviction.first_cycle = DECISIONS[forecast.first_cycle.eviction.evicted]
        eviction.has_assumed_thresholds = forecast.has_assumed_thresholds
    for resource, amount in forecast.to_reclaim.items():
        eviction.to_reclaim[resource] = amount

    for cycle in forecast.later_cycles:
        if cycle.is_certain:
            eviction.MergeFrom(pb.Eviction(check=_PRESSURE, signal=cycle.signal, message=cycle.message))
        else:
            eviction.message = cycle.message
    if own is not None:
        eviction.MergeFrom(_describe_cause(own.cause))
        eviction.check = own.cause.check or _PRESSURE
        if own.is_in_first_cycle:
            eviction.first_cycle = pb.DECISION_YES
    return eviction


def _describe_cause(cause: Eviction) -> pb.Eviction:
    return pb.Eviction(
        check=cause.check,
        signal=cause.signal,
        message=cause.message,
        is_protected=cause.is_protected,
        is_assumed=cause.is_assumed,
    )
