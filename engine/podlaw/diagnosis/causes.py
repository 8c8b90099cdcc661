"""Adds to a symptom the requests and limits that are behind it; ``deaths`` does that for evictions and kills."""

from collections.abc import Iterator
from dataclasses import replace
from typing import Any, Final, NamedTuple

from podlaw.diagnosis.inventory import Inventory
from podlaw.diagnosis.questions import failure_hint
from podlaw.diagnosis.room import NodeRoom
from podlaw.diagnosis.symptoms import Symptom, Topic
from podlaw.manifests.units.subjects import POD, container_names
from podlaw.messages.requests.request_builder import request_with
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Ask, RefusedQuestion, read_conclusion
from podlaw.workloads.saved_failures import describe_running_amounts

UNRELATED: Final = "Nothing in this report points to requests, limits or quotas."


class DefaultedAmount(NamedTuple):
    """An amount that a LimitRange gave a container. ``requirement`` is "requests" or "limits"."""

    container: str
    requirement: str
    resource: str


class Causes:
    """Explains symptoms with the rules."""

    def __init__(self, inventory: Inventory, ask: Ask, kubernetes: str) -> None:
        self.inventory = inventory
        self.ask = ask
        self._kubernetes = kubernetes
        self.room = NodeRoom(inventory, ask, kubernetes)

    def explain(self, symptom: Symptom) -> Symptom:
        """Return a symptom with its causes."""
        if symptom.is_death:
            return symptom

        causes = list(symptom.causes)
        try:
            causes.extend(self._find_causes(symptom))
        except RefusedQuestion as error:
            causes.append(f"The amounts behind this were not checked: {error}")
        return replace(symptom, causes=tuple(causes))

    def defaults(self, pod: Any) -> set[DefaultedAmount]:
        """Return the amounts that a LimitRange gave a stored Pod."""
        names_by_path = container_names(pod)
        defaults = set()
        for path, resources in self._ask_about(pod, "defaultsInForce").items():
            container_path, _, requirement = path.partition(".resources.")
            for resource in resources:
                defaults.add(DefaultedAmount(names_by_path[container_path], requirement, resource))
        return defaults

    def storage_budget(self, pod: Any) -> object:
        """Return how much local storage a Pod may use. The result is only passed on to the rules about deaths."""
        return self._ask_about(pod, "localStorageBudget")

    def _ask_about(self, pod: Any, question: str) -> Any:
        """Ask a question about a Pod, and return the conclusion of the same name."""
        settings = pb.EvaluateRequest(kubernetes=self._kubernetes, question=question)
        verdict = self.ask(request_with({"pod": {**pod, "status": {}}}, settings)).verdict
        return read_conclusion(verdict, question, {})

    def _find_causes(self, symptom: Symptom) -> Iterator[str]:
        suspect = symptom.meaning.suspected_cause
        if symptom.value["kind"] != POD:
            if hint := failure_hint(symptom.reason, symptom.value):
                yield hint
            return

        pod = symptom.value
        match symptom.topic:
            case Topic.SCHEDULING:
                yield from self.room.causes(pod)
            case Topic.RESIZE:
                yield from _describe_resize(symptom)
                yield from self.room.causes(pod)
            case Topic.OTHER if suspect == "taints":
                yield from self.room.pressures(pod) or [UNRELATED]
            case Topic.OTHER if not suspect:
                yield UNRELATED


def _describe_resize(symptom: Symptom) -> Iterator[str]:
    if symptom.reason == "Deferred":
        yield "The resize does not fit yet."
    else:
        yield "The resize cannot happen on this node."
    yield from describe_running_amounts(symptom.value)
