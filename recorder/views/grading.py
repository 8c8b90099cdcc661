"""Grades podlaw's answers about generated nodes."""

from collections.abc import Iterator
from dataclasses import replace
from enum import StrEnum
from typing import Final, NamedTuple

from podlaw.engine import Policy
from podlaw.evaluation.call import evaluate
from podlaw.v1 import policy_pb2 as pb
from recorder.differential.draw import Draw
from recorder.views.calls import Call, View
from recorder.views.doubts import HIDDEN_VOLUME, REASONS, as_assumed, as_metrics_show
from recorder.views.growth import Evictions, outcome
from recorder.views.kubelet import Kubelet
from recorder.views.machines import DEFAULTS, machine


class Grade(StrEnum):
    """How an answer compares with what the kubelet does."""

    RIGHT_YES = "right yes"
    RIGHT_NO = "right no"
    ONLY_AT_ONCE = "yes, but may stay"
    """The Pod goes if it uses everything at once, and the message says that others may go instead."""
    FAIR_UNKNOWN = "fair unknown"
    ASSUMED_MISS = "assumed: missed"
    ASSUMED_ALARM = "assumed: false alarm"
    WRONG_ORDER = "wrong order"
    """Metrics show the pressure, but rank a Pod without its volume in memory, so podlaw names another Pod."""
    MISSED = "missed eviction"
    FALSE_ALARM = "false alarm"
    NEEDLESS_UNKNOWN = "needless unknown"


FAULTS: Final = (Grade.MISSED, Grade.FALSE_ALARM, Grade.NEEDLESS_UNKNOWN)
_ASSUMED: Final = {Grade.MISSED: Grade.ASSUMED_MISS, Grade.FALSE_ALARM: Grade.ASSUMED_ALARM}

GROWTH: Final = "a neighbour goes or stays depending on how the Pod grows"
CRASH: Final = "a crashing neighbour may be running again by then"


class Result(NamedTuple):
    """The grade of ``evicted`` or ``victims``, with the reason of a fair unknown."""

    field: str
    grade: Grade
    reason: str
    has_eviction: bool
    """Whether the true answer is yes in any run."""


def calls(kubelet: Kubelet, seed: int, count: int) -> Iterator[Call]:
    """Yield the views of some nodes."""
    for number in range(count):
        drawn = machine(Draw(f"{seed}/{number}"))
        if kubelet.conditions(drawn):  # such a node takes no new Pod
            running = replace(drawn, is_pod_new=False)
            drawn = running if running.is_possible else drawn.measured
        for view in View:
            call = Call(drawn, view, kubelet)
            if view == View.DEFAULT_CONFIGURATION and drawn.thresholds != DEFAULTS:
                continue
            if drawn.resource == "disk" or not call.has_later_summary:
                yield call


def graded(call: Call, policy: Policy, minor: str) -> Iterator[Result]:
    """Grade ``evicted``, and the victims of a new Pod.

    What is asked of the kubelet does not depend on podlaw's answer, so that a recording serves any rules.
    """
    request = call.request()
    request.kubernetes = minor
    answer = evaluate(request, policy).verdict.on_node
    real = outcome(call.kubelet, call.machine)
    for field, forecast in _forecasts(call, answer):
        grade, reason = _grade(call, field, forecast, answer.eviction)
        yield Result(field, grade, reason, has_eviction=bool(real[field].possible))


def _grade(call: Call, field: str, forecast: Evictions, eviction: pb.Eviction) -> tuple[Grade, str]:
    """Return the grade of one field of an answer, and the reason if it is a fair unknown."""
    real = outcome(call.kubelet, call.machine)[field]
    assumed = outcome(call.kubelet, as_assumed(call))[field]
    reasons = [name for name, reason in REASONS.items() if reason.applies(call, field)]
    shown = outcome(call.kubelet, as_metrics_show(call))[field] if HIDDEN_VOLUME in reasons else real
    has_caveat = field == "evicted" and "instead" in eviction.message

    if error := _find_error(forecast, real, has_caveat=has_caveat):
        if eviction.has_assumed_thresholds and not _find_error(forecast, assumed, has_caveat=has_caveat):
            return _ASSUMED[error], ""
        names_a_pod = error == Grade.FALSE_ALARM or eviction.evicted == pb.DECISION_YES
        if names_a_pod and not _find_error(forecast, shown, has_caveat=has_caveat):
            return Grade.WRONG_ORDER, ""
        return error, ""

    if not forecast.possible:
        return Grade.RIGHT_NO, ""
    if forecast.certain == forecast.possible:
        return Grade.RIGHT_YES if real.certain else Grade.ONLY_AT_ONCE, ""

    if field == "victims":
        reasons += _explain_possible_victims(call, forecast, assumed)
    if reasons:
        return Grade.FAIR_UNKNOWN, reasons[0]
    return Grade.NEEDLESS_UNKNOWN, ""


def _find_error(forecast: Evictions, truth: Evictions, *, has_caveat: bool) -> Grade | None:
    """Return how a forecast contradicts the runs, if it does. A yes with a caveat has to hold in only one of them."""
    if truth.possible - forecast.possible:
        return Grade.MISSED
    confirmed = truth.possible if has_caveat else truth.certain
    return Grade.FALSE_ALARM if forecast.certain - confirmed else None


def _explain_possible_victims(call: Call, forecast: Evictions, truth: Evictions) -> list[str]:
    """Return the reason for doubts about single neighbours. It excuses no doubt about the others."""
    if forecast == truth:
        return [GROWTH]
    crashing = {pod.name for pod in call.machine.pods if pod.crash_state}
    if forecast == Evictions(truth.certain - crashing, truth.possible):
        return [CRASH]
    return []


def _forecasts(call: Call, answer: pb.PodOnNode) -> Iterator[tuple[str, Evictions]]:
    subject, *others = (pod.name for pod in call.machine.pods)
    yield "evicted", _forecast({subject: answer.eviction.evicted})
    if call.machine.is_pod_new:
        victims = {victim.pod.removeprefix("default/"): victim.evicted for victim in answer.eviction.victims}
        if any(gap.part == "nodePressure" for gap in answer.unknown):  # the list may be incomplete
            victims = dict.fromkeys(others, pb.DECISION_UNKNOWN) | victims
        yield "victims", _forecast(victims)


def _forecast(decisions: dict[str, pb.Decision]) -> Evictions:
    return Evictions(
        certain=frozenset(name for name, decision in decisions.items() if decision == pb.DECISION_YES),
        possible=frozenset(name for name, decision in decisions.items() if decision != pb.DECISION_NO),
    )
