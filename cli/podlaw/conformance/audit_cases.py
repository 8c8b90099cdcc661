"""Turns the requests in an audit log into masked cases, with the answers that the API server gave."""

import re
import tempfile
from collections import Counter
from collections.abc import Iterable, Iterator
from typing import Any, Final

import msgspec

from podlaw.conformance.ambiguity import NotComparableError, certain_parts
from podlaw.conformance.api_responses import admitted_facets, is_about_other_fields, rejection
from podlaw.conformance.audit_events import Event
from podlaw.conformance.format import CasesError
from podlaw.conformance.limit_history import LimitHistory
from podlaw.conformance.masking import Masking
from podlaw.engine import Policy
from podlaw.manifests.json_path import at, changed, text_at

_INPUTS: Final = {"pods": "pod", "persistentvolumeclaims": "persistentVolumeClaim"}
_DEFAULT_CLASSES: Final = {
    "pod": ("priorityClassName", "PriorityClass"),
    "persistentVolumeClaim": ("storageClassName", ".storageclass."),
}
"""The field that admission fills with a default class, and the sign of a quota that depends on it."""
_NO_BODY: Final = "the log lacks the objects (it needs the level RequestResponse)"


class AuditCases:
    """Makes cases, and counts in ``skipped`` the requests that cannot become one, by reason."""

    def __init__(self, policy: Policy, history: LimitHistory, version: str = "") -> None:
        """Take the rules that decide what is masked, the limits before the log, and the version if it is known."""
        self._policy = policy
        self._masking = Masking(policy)
        self._history = history
        self._version = version
        self.skipped: Counter[str] = Counter()

    def cases(self, events: Iterable[Event]) -> Iterator[dict[str, Any]]:
        """Yield the cases after reading all events; raise :class:`CasesError` if the version is not known."""
        versions: set[str] = set()
        seen: set[tuple[str, float]] = set()
        with tempfile.TemporaryFile() as pending:
            for event in events:
                self._history.add(event)
                if event.is_by_api_server:
                    versions.update(re.findall(r"^kube-apiserver/v(\d+\.\d+)", event.user_agent))
                if _is_admission(event) and (identity := (event.id, event.begin.timestamp())) not in seen:
                    seen.add(identity)
                    pending.write(msgspec.json.encode(event) + b"\n")
            minors = re.findall(r"^v?(\d+\.\d+)", self._version) if self._version else list(versions)
            if seen and len(minors) != 1:
                raise CasesError(["name the version of the API server with --kubernetes, such as 1.35"])
            pending.seek(0)
            for line in pending:
                try:
                    yield self._case(msgspec.json.decode(line, type=Event), minors[0])
                except NotComparableError as error:
                    self.skipped[str(error)] += 1

    def _case(self, event: Event, minor: str) -> dict[str, Any]:
        expect = _expectation(event)
        candidates = self._inputs(event, expect["admission"]["stage"])
        expect["admission"] = certain_parts(expect["admission"], candidates, minor, self._policy.evaluate)
        return {
            "id": f"audit/{event.begin:%Y-%m-%dT%H:%M:%S.%f}/{event.id[:100]}",
            "kubernetes": minor,
            "input": self._masking.masked(candidates[0]) | {"time": event.begin.isoformat(timespec="seconds")},
            "expect": expect,
            "source": "answered by an API server, from its audit log",
        }

    def _inputs(self, event: Event, stage: str) -> list[dict[str, Any]]:
        """Return the input with each state of the limits that the request may have met."""
        key, namespace = _INPUTS[event.target.resource], event.target.namespace
        manifest = changed(event.request_object, ("metadata", "namespace"), namespace)
        manifest = changed(manifest, ("metadata", "managedFields"), None)  # its keys contain values
        ranges = self._history.candidates("limitranges", namespace, event)
        quotas = self._history.candidates("resourcequotas", namespace, event)
        field, sign = _DEFAULT_CLASSES[key]
        if class_name := text_at(event.response_object, "spec", field):
            manifest = changed(manifest, ("spec", field), class_name)
        elif stage == "resourceQuota" and at(manifest, ("spec", field)) is None and sign in str(quotas):
            raise NotComparableError("the answer depends on a default class that the log does not show")
        return [
            {key: manifest, "limitRanges": some_ranges, "resourceQuotas": some_quotas, **runtime_class}
            for runtime_class in self._runtime_classes(event, stage)
            for some_ranges in ranges
            for some_quotas in quotas
        ]

    def _runtime_classes(self, event: Event, stage: str) -> Iterator[dict[str, Any]]:
        name = text_at(event.request_object, "spec", "runtimeClassName")
        if not name and not stage.startswith("runtimeClass"):
            yield {}
            return
        for classes in self._history.candidates("runtimeclasses", "", event):
            matches = [stored for stored in classes if text_at(stored, "metadata", "name") == name]
            if not matches:
                raise NotComparableError("the Pod has no known RuntimeClass")
            yield {"runtimeClass": matches[0]}


def _is_admission(event: Event) -> bool:
    target = event.target
    is_subject = not target.api_group and target.resource in _INPUTS and target.subresource in ("", "resize")
    return is_subject and event.verb in ("create", "update", "patch")


def _expectation(event: Event) -> dict[str, Any]:
    if event.verb != "create":
        raise NotComparableError("an update or patch: the event lacks the object before it")
    for name, value in event.annotations.items():
        if name.startswith("mutation.webhook.admission.k8s.io/") and re.search(r'"mutated": ?true', value):
            raise NotComparableError("a mutating webhook changed the object")
    status = event.response_object or event.response_status
    admission = None if event.has_succeeded else rejection(status)
    if not event.has_succeeded and (admission is None or is_about_other_fields(status)):
        code = event.response_status.get("code")
        raise NotComparableError(f"rejected for something other than resources (status {code})")
    if admission and admission["stage"] == "defaulting":
        raise NotComparableError("the server could not decode the object, and did not log it")
    bodies = (event.request_object,) if admission else (event.request_object, event.response_object)
    if not all(isinstance(at(body, (part,)), dict) for body in bodies for part in ("metadata", "spec")):
        raise NotComparableError(_NO_BODY)
    try:
        return {"admission": admission} if admission else admitted_facets(event.response_object)
    except (AttributeError, TypeError, ValueError):
        raise NotComparableError("the logged object is damaged") from None
