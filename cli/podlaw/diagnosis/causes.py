"""Adds to a symptom the requests and limits that are behind it."""

import json
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any, Final

from podlaw.answers.answer import Ask, RefusedQuestion
from podlaw.diagnosis.inventory import Inventory, items_at
from podlaw.diagnosis.questions import meaning_of
from podlaw.diagnosis.room import NodeRoom
from podlaw.diagnosis.symptoms import Symptom, Topic, container_statuses
from podlaw.manifests.json_path import at, text_at
from podlaw.manifests.names import amounts
from podlaw.manifests.subjects import POD, Subject, containers
from podlaw.messages.request_builder import request_with
from podlaw.v1 import policy_pb2 as pb

_MEMORY: Final = ("resources", "limits", "memory")
_STORAGE: Final = ("resources", "limits", "ephemeral-storage")
_REQUESTS: Final = ("resources", "requests")


class Causes:
    """Explains symptoms with the rules."""

    def __init__(self, inventory: Inventory, ask: Ask, kubernetes: str) -> None:
        """Take the cluster and the rules."""
        self._ask, self._kubernetes = ask, kubernetes
        self._room = NodeRoom(inventory, ask, kubernetes)

    def explained(self, symptom: Symptom, limit_ranges: Sequence[Subject]) -> Symptom:
        """Return a symptom with its causes."""
        causes: list[str] = []
        try:
            causes.extend(self._causes(symptom, limit_ranges))
        except RefusedQuestion as error:
            causes.append(f"The amounts behind this were not checked: {error}")
        return replace(symptom, causes=tuple(causes))

    def defaults(self, pod: Any) -> set[tuple[str, str, str]]:
        """Return the container, the list and the resource of each amount that a LimitRange gave a stored Pod."""
        names = {path: container["name"] for path, container in containers(pod).items()}
        lists = self._conclusion("defaultsInForce", pod)
        paths = ((path.partition(".resources."), resource) for path in lists for resource in lists[path])
        return {(names[holder], side, resource) for (holder, _, side), resource in paths}

    def _conclusion(self, question: str, pod: Any) -> Any:
        wanted = pb.EvaluateRequest(kubernetes=self._kubernetes, question=question)
        verdict = self._ask(request_with({"pod": {**pod, "status": {}}}, wanted)).verdict
        return json.loads(verdict.conclusions.more[question].json or "{}")

    def _causes(self, symptom: Symptom, limit_ranges: Sequence[Subject]) -> Iterator[str]:
        pod, suspect = symptom.value, meaning_of(symptom.reason, symptom.message).get("suspectedCause")
        match symptom.topic if pod["kind"] == POD else None:
            case Topic.SCHEDULING:
                yield from self._room.causes(pod)
            case Topic.RESIZE:
                is_deferred = symptom.reason == "Deferred"
                yield "The resize waits for room." if is_deferred else "The resize cannot happen on this node."
                for status in container_statuses(pod):
                    if requests := at(status, _REQUESTS):
                        yield f"Container {status['name']} still runs with requests {amounts(requests)}."
                yield from self._room.causes(pod)
            case Topic.OUT_OF_MEMORY:
                yield from self._out_of_memory(pod, symptom.container, limit_ranges)
            case Topic.EVICTION:
                yield from self._eviction(symptom, limit_ranges)
            case Topic.OTHER if suspect == "memoryLimit":
                yield from self._suspected_limits(pod, symptom.container, limit_ranges)
            case Topic.OTHER if not suspect:
                yield "Nothing in this report points to requests, limits or quotas."

    def _suspected_limits(self, pod: Any, name: str, limit_ranges: Sequence[Subject]) -> Iterator[str]:
        """Yield the memory limit of a container, or of all if the report names none."""
        yield "A lack of memory can cause this, although the status does not say OOMKilled."
        for container in containers(pod).values():
            if name in ("", container["name"]) and (at(container, _MEMORY) or at(pod["spec"], _MEMORY)):
                limits = self._out_of_memory(pod, container["name"], limit_ranges)
                yield f"Container {container['name']}: {' '.join(limits)}"

    def _out_of_memory(self, pod: Any, name: str, limit_ranges: Sequence[Subject]) -> Iterator[str]:
        specified = next((text_at(item, *_MEMORY) for item in containers(pod).values() if item["name"] == name), "")
        actual = next((text_at(item, *_MEMORY) for item in container_statuses(pod) if item["name"] == name), "")
        shared = text_at(pod, "spec", *_MEMORY)
        if specified and actual not in ("", specified):
            yield f"Its memory limit is {actual}; the resize to {specified} is not in effect yet."
        elif specified and (name, *_MEMORY[1:]) in self.defaults(pod):
            source = _default_source(_MEMORY[-1], specified, limit_ranges)
            yield f"Its memory limit is {specified}, {source}. Give the container a limit of its own."
        elif specified:
            yield f"Its memory limit is {specified}. No LimitRange set it."
        if shared:
            yield f"All containers share the Pod's memory limit of {shared}."
        elif not specified:
            yield "It has no memory limit, so the node ran out of memory. A higher request protects it better."

    def _eviction(self, symptom: Symptom, limit_ranges: Sequence[Subject]) -> Iterator[str]:
        pod, meaning = symptom.value, meaning_of(symptom.reason, symptom.message)
        if "evictionCheck" in meaning:
            yield f"The check: {meaning['evictionCheck']}."
        if "spec" not in pod or meaning.get("suspectedCause") != "localStorage":
            return
        budget, defaults = self._conclusion("localStorageBudget", pod), self.defaults(pod)
        if not budget.get("budget"):
            yield "The Pod has no storage budget, because no container limits ephemeral-storage."
            return
        yield f"The storage budget of the Pod is {budget['budget']}:"
        for term in budget["budgetTerms"]:
            is_default = (term["part"].rpartition(" ")[2], *_STORAGE[1:]) in defaults
            source = f", {_default_source(_STORAGE[-1], term['amount'], limit_ranges)}" if is_default else ""
            yield f"- {term['part']}: {term['amount']} ({term['because']}{source})"
        yield f"It is shared by {', '.join(use['part'] for use in budget['uses'] if use['isCounted'])}."


def _default_source(resource: str, amount: str, limit_ranges: Sequence[Subject]) -> str:
    """Name the LimitRanges with this default limit; the Pod records only that there was one."""
    names = [
        limit_range.name
        for limit_range in limit_ranges
        if any(text_at(item, "default", resource) == amount for item in items_at(limit_range.value, "spec", "limits"))
    ]
    return f"the default of LimitRange {' or '.join(names)}" if names else "an earlier default of a LimitRange"
