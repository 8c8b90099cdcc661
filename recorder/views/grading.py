"""Grades podlaw's answers about generated nodes."""

from collections.abc import Iterator
from dataclasses import replace
from enum import StrEnum
from typing import Final, NamedTuple

from podlaw.engine import Policy
from podlaw.messages.evaluation import evaluate
from podlaw.v1 import policy_pb2 as pb
from recorder.differential.draw import Draw
from recorder.views.calls import Call, View
from recorder.views.doubts import HIDDEN_VOLUME, REASONS, as_assumed
from recorder.views.kubelet import Kubelet
from recorder.views.machines import DEFAULTS, machine


class Grade(StrEnum):
    """How an answer compares with what the kubelet does."""

    RIGHT = "right"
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


class Result(NamedTuple):
    """The grade of ``evicted`` or ``victims``, with the reason of a fair unknown."""

    part: str
    grade: Grade
    reason: str = ""


class Forecast(NamedTuple):
    """The Pods that go according to podlaw, and those that go or may go."""

    certain: set[str]
    possible: set[str]

    def error(self, gone: frozenset[str]) -> Grade | None:
        """Return how the forecast contradicts an outcome, if it does."""
        if gone - self.possible:
            return Grade.MISSED
        return Grade.FALSE_ALARM if self.certain - gone else None


def calls(kubelet: Kubelet, seed: int, count: int) -> Iterator[Call]:
    """Yield the views of some nodes."""
    for number in range(count):
        drawn = machine(Draw(f"{seed}/{number}"))
        if kubelet.conditions(drawn):  # such a node takes no new Pod
            drawn = replace(drawn, is_pod_new=False)
        for view in View:
            if view != View.DEFAULT_CONFIGURATION or drawn.thresholds == DEFAULTS:
                yield Call(drawn, view, kubelet)


def graded(call: Call, policy: Policy, minor: str) -> Iterator[Result]:
    """Grade ``evicted``, and the victims of a new Pod.

    What is asked of the kubelet does not depend on podlaw's answer, so that a recording serves any rules.
    """
    request = call.request()
    request.kubernetes = minor
    answer = evaluate(request, policy).verdict.on_node
    real, assumed = call.kubelet.outcome(call.machine), call.kubelet.outcome(as_assumed(call))
    for part, forecast in _forecasts(call, answer):
        reasons = [name for name, reason in REASONS.items() if reason.applies(call, part)]
        if error := forecast.error(real[part]):
            names_a_pod = error == Grade.FALSE_ALARM or answer.eviction.evicted == pb.DECISION_YES
            if answer.eviction.has_assumed_thresholds and not forecast.error(assumed[part]):
                yield Result(part, _ASSUMED[error])
            else:
                yield Result(part, Grade.WRONG_ORDER if HIDDEN_VOLUME in reasons and names_a_pod else error)
        elif forecast.certain == forecast.possible:
            yield Result(part, Grade.RIGHT)
        elif reasons:
            yield Result(part, Grade.FAIR_UNKNOWN, reasons[0])
        else:
            yield Result(part, Grade.NEEDLESS_UNKNOWN)


def _forecasts(call: Call, answer: pb.PodOnNode) -> Iterator[tuple[str, Forecast]]:
    subject, *others = (pod.name for pod in call.machine.pods)
    yield "evicted", _forecast({subject: answer.eviction.evicted})
    if call.machine.is_pod_new:
        victims = {victim.pod.removeprefix("default/"): victim.evicted for victim in answer.eviction.victims}
        if any(gap.part == "nodePressure" for gap in answer.unknown):  # the list may be incomplete
            victims = dict.fromkeys(others, pb.DECISION_UNKNOWN) | victims
        yield "victims", _forecast(victims)


def _forecast(decisions: dict[str, pb.Decision]) -> Forecast:
    return Forecast(
        certain={name for name, decision in decisions.items() if decision == pb.DECISION_YES},
        possible={name for name, decision in decisions.items() if decision != pb.DECISION_NO},
    )
