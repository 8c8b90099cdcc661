"""Decides whether the kubelet evicts a Pod.

The kubelet's eviction manager runs in *cycles*. Suppose that a node is short of memory, and that the first cycle
evicts Pod ``a``, which frees too little. Pod ``b`` is next in rank, so it gets ``first_cycle: NO`` but
``evicted: YES``. If the figures do not show whether ``a`` frees enough, ``b`` gets ``evicted: UNKNOWN``.

The functions are called in this order:

1. ``forecasts_by_pod`` sorts what the rules conclude about the cycles by Pod.
2. ``find_own_eviction`` checks whether the new Pod is evicted whatever the others use, as for exceeding its own limit.
3. ``update_unknowns`` brings the list of what is unknown about a Pod in line with its forecast.
4. ``decide_eviction`` sets ``evicted`` by the first row that applies:

    the cause is pressure on a node that the rules do not model    UNKNOWN
    its own usage or a cycle is certain to evict the Pod           YES
    a check could not run, as without the node's statistics        UNKNOWN (``storage.checks`` still has the limits)
    the first cycle spares the Pod                                 NO
    the rules do not say                                           UNKNOWN
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from typing import Final, NamedTuple

from msgspec.structs import replace

from podlaw.evaluation.nodes.node_conclusions import (
    Eviction,
    FirstCycle,
    LaterCycle,
    MessageFields,
    NodeConclusions,
    Unknown,
)
from podlaw.evaluation.nodes.node_results import NodeResults
from podlaw.messages.responses.filling import DECISIONS
from podlaw.messages.responses.outcome import EVICTION_PARTS, OTHER_SIGNALS
from podlaw.v1 import policy_pb2 as pb

_PRESSURE: Final = "nodePressure"


class PodForecast:
    """What follows for one Pod from the usage of the whole node."""

    def __init__(self) -> None:
        self.first_cycle: FirstCycle | None = None
        """None if the rules say nothing about the Pod."""
        self.later_cycles: list[LaterCycle] = []
        """The later cycles that will or may evict it."""
        self.has_assumed_thresholds = False
        """Whether an eviction threshold is the kubelet's default, and not from the request."""
        self.unknown: list[Unknown] = []
        self.to_reclaim: dict[str, int] = {}
        """What deleting unused containers and images has to free for the Pod to stay, by resource."""
        self.ranks: list[MessageFields] = []
        """Its position in the eviction order of each signal."""
        self.usage_thresholds: list[MessageFields] = []
        """From which usage it is the first to go."""

    @property
    def is_evicted(self) -> bool | None:
        """Whether the rules find a cycle that is certain to evict the Pod; None if they cannot say."""
        if any(cycle.is_certain for cycle in self.later_cycles):
            return True
        return None if self.first_cycle is None else self.first_cycle.eviction.evicted


class OwnEviction(NamedTuple):
    """An eviction that the assumed usage of the new Pod causes, whatever the other Pods use."""

    cause: Eviction
    is_in_first_cycle: bool


def forecasts_by_pod(results: NodeResults) -> dict[str, PodForecast]:
    """Return the forecast for each Pod, by its path. A Pod that the rules do not mention has an empty one."""
    node = results.forecast
    by_index: dict[int, PodForecast] = defaultdict(PodForecast)
    for first_cycle in node.first_cycles:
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
    return defaultdict(PodForecast, {results.path_of(index): forecast for index, forecast in by_index.items()})


def find_own_eviction(forecast_alone: NodeConclusions, forecast: PodForecast) -> OwnEviction | None:
    """Return the eviction of the new Pod for its own usage, if that says more than its forecast.

    ``forecast_alone`` is what the rules conclude without the other Pods.
    """
    for first_cycle in forecast_alone.first_cycles:
        if first_cycle.eviction.evicted:
            return OwnEviction(first_cycle.eviction, is_in_first_cycle=True)
    if forecast_alone.certain_eviction is None or forecast.is_evicted:
        return None
    return OwnEviction(replace(forecast_alone.certain_eviction, is_assumed=True), is_in_first_cycle=False)


def update_unknowns(earlier: Iterable[Unknown], forecast: PodForecast) -> list[Unknown]:
    """Add what the forecast leaves unknown about a Pod, and remove what a certain eviction settles."""
    unknowns = [*earlier, *forecast.unknown]
    for cycle in forecast.later_cycles:
        if cycle.is_certain:
            unknowns = without_eviction_unknowns(unknowns)
        else:
            unknowns.append(Unknown("eviction", "summary", f"shows that {cycle.message}"))
    return unknowns


def without_eviction_unknowns(unknowns: Iterable[Unknown]) -> list[Unknown]:
    """Return what stays unknown once an eviction is certain, so that other reasons for one no longer matter."""
    return [unknown for unknown in unknowns if unknown.part not in EVICTION_PARTS]


def decide_eviction(
    forecast: PodForecast, own: OwnEviction | None, unknowns: Sequence[Unknown], *, is_modelled: bool, has_signal: bool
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
    elif lacks_signals or unknown_parts.intersection(EVICTION_PARTS):  # a no needs every check
        eviction.evicted = pb.DECISION_UNKNOWN
    else:
        eviction.evicted = DECISIONS[forecast.is_evicted]
    return eviction


def list_victims(node: NodeConclusions, *, is_modelled: bool) -> Iterator[pb.Victim]:
    """Yield the Pods that are or may be evicted because of the new one.

    An assumed usage does not say where the files are, so it is added to each disk. A caller who knows can instead add
    the Pod to the summary, subtract its usage from that disk, and read ``NodeReport.pods``; this list is then empty.

    By default, the kubelet measures volumes about once a minute. It ranks a Pod that fills a volume quickly by its old
    usage, and can first evict Pods that are not in this list.
    """
    for victim in node.victims:
        is_certain = victim.is_certain and is_modelled
        yield pb.Victim(pod=victim.pod, evicted=pb.DECISION_YES if is_certain else pb.DECISION_UNKNOWN)


def _describe_cycles(forecast: PodForecast, own: OwnEviction | None) -> pb.Eviction:
    """Return all details of an eviction, but not the decision."""
    cause = _choose_cause(forecast, own)
    eviction = pb.Eviction(
        check=cause.check,
        signal=cause.signal,
        message=cause.message,
        is_protected=cause.is_protected,
        is_assumed=cause.is_assumed,
        has_assumed_thresholds=forecast.has_assumed_thresholds,
        to_reclaim=forecast.to_reclaim,
    )
    if own is not None and own.is_in_first_cycle:
        eviction.first_cycle = pb.DECISION_YES
    elif forecast.first_cycle is not None:
        eviction.first_cycle = DECISIONS[forecast.first_cycle.eviction.evicted]
    return eviction


def _choose_cause(forecast: PodForecast, own: OwnEviction | None) -> Eviction:
    """Return the cause to show: the Pod's own usage, or else the last of the later cycles, or else the first cycle."""
    cause = Eviction() if forecast.first_cycle is None else forecast.first_cycle.eviction
    for cycle in forecast.later_cycles:
        if cycle.is_certain:
            cause = _prefer(Eviction(signal=cycle.signal, message=cycle.message), fallback=cause)
        else:  # an eviction that is only possible changes just the message
            cause = replace(cause, message=cycle.message)
    return cause if own is None else _prefer(own.cause, fallback=cause)


def _prefer(cause: Eviction, fallback: Eviction) -> Eviction:
    """Return a cause with the details that it lacks taken from another. If it names no check, it is node pressure."""
    return Eviction(
        check=cause.check or _PRESSURE,
        signal=cause.signal or fallback.signal,
        message=cause.message or fallback.message,
        is_protected=cause.is_protected or fallback.is_protected,
        is_assumed=cause.is_assumed or fallback.is_assumed,
    )
