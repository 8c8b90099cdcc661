"""Adds to a symptom the requests and limits that are behind it; ``deaths`` does that for evictions and kills."""

import json
from collections.abc import Iterator
from dataclasses import replace
from typing import Any, Final

from podlaw.answers.answer import Ask, RefusedQuestion
from podlaw.diagnosis.inventory import Inventory
from podlaw.diagnosis.questions import failure_hint, meaning_of
from podlaw.diagnosis.room import NodeRoom
from podlaw.diagnosis.symptoms import Symptom, Topic, container_statuses
from podlaw.manifests.json_path import at
from podlaw.manifests.names import amounts
from podlaw.manifests.subjects import POD, containers
from podlaw.messages.request_builder import request_with
from podlaw.v1 import policy_pb2 as pb

_REQUESTS: Final = ("resources", "requests")
_UNRELATED: Final = "Nothing in this report points to requests, limits or quotas."


class Causes:
    """Explains symptoms with the rules."""

    def __init__(self, inventory: Inventory, ask: Ask, kubernetes: str) -> None:
        self._ask, self._kubernetes = ask, kubernetes
        self.room = NodeRoom(inventory, ask, kubernetes)

    def explained(self, symptom: Symptom) -> Symptom:
        """Return a symptom with its causes."""
        causes = list(symptom.causes)
        try:
            causes.extend(() if symptom.is_death else self._causes(symptom))
        except RefusedQuestion as error:
            causes.append(f"The amounts behind this were not checked: {error}")
        return replace(symptom, causes=tuple(causes))

    def defaults(self, pod: Any) -> set[tuple[str, str, str]]:
        """Return the container, the list and the resource of each amount that a LimitRange gave a stored Pod."""
        names = {path: container["name"] for path, container in containers(pod).items()}
        lists = self.conclusion("defaultsInForce", pod)
        paths = ((path.partition(".resources."), resource) for path in lists for resource in lists[path])
        return {(names[holder], side, resource) for (holder, _, side), resource in paths}

    def conclusion(self, question: str, pod: Any) -> Any:
        """Return the answer to a question about a Pod."""
        wanted = pb.EvaluateRequest(kubernetes=self._kubernetes, question=question)
        verdict = self._ask(request_with({"pod": {**pod, "status": {}}}, wanted)).verdict
        return json.loads(verdict.conclusions.more[question].json or "{}")

    def _causes(self, symptom: Symptom) -> Iterator[str]:
        pod, suspect = symptom.value, meaning_of(symptom.reason, symptom.message).get("suspectedCause")
        match symptom.topic if pod["kind"] == POD else None:
            case None:
                yield from filter(None, [failure_hint(symptom.reason, pod)])
            case Topic.SCHEDULING:
                yield from self.room.causes(pod)
            case Topic.RESIZE:
                is_deferred = symptom.reason == "Deferred"
                yield "The resize does not fit yet." if is_deferred else "The resize cannot happen on this node."
                for status in container_statuses(pod):
                    if requests := at(status, _REQUESTS):
                        yield f"Container {status['name']} still runs with requests {amounts(requests)}."
                yield from self.room.causes(pod)
            case Topic.OTHER if suspect == "taints":
                yield from self.room.pressures(pod) or [_UNRELATED]
            case Topic.OTHER if not suspect:
                yield _UNRELATED
