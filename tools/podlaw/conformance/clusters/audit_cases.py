"""Turns the requests in an audit log into masked cases, with the answers that the API server gave.

A request is left out if its input would not explain its answer:

- The log lacks its objects, its LimitRanges or quotas, or a class that the answer depends on.
- The log shows several writes to the object at the same time.
- It is a rejected patch whose result is uncertain, because the log does not name the type of a patch. This concerns
  server-side apply, and changes to a list, except to the fields of existing containers.
- A mutating webhook changed the object, or it was rejected for something other than resources.
- The answer depends on the order of LimitRanges or quotas, or on a change to one of them during the request or in the
  half second before it.

A MutatingAdmissionPolicy leaves no trace in the log, so `record` looks for other signs of one. It leaves out an
admitted Pod that was stored with a container or amount which no LimitRange or RuntimeClass explains. It leaves out a
rejected request if a policy for its resource and operation existed at the time. If no known policy explains a changed
Pod, it leaves out all rejected Pods of the log. The same holds for claims.
"""

import re
import tempfile
from collections import Counter
from collections.abc import Iterable, Iterator
from itertools import chain, product
from typing import IO, Any, Final

import msgspec

from podlaw.cases.masking import Masking
from podlaw.conformance.case_files.format import CasesError
from podlaw.conformance.case_files.tags import tags_of
from podlaw.conformance.clusters.ambiguity import NotComparableError, certain_fields
from podlaw.conformance.clusters.api_responses import admitted_facets, is_about_other_fields, rejection
from podlaw.conformance.clusters.audit_events import Event
from podlaw.conformance.clusters.audit_updates import ObjectHistory, is_object, requested_object
from podlaw.conformance.clusters.limit_history import LimitHistory
from podlaw.conformance.clusters.mutating_policies import MutatingPolicies, is_changed
from podlaw.engine import Policy
from podlaw.manifests.json_path import at, changed, text_at
from podlaw.manifests.units.subjects import OLD_INPUTS

_INPUTS: Final = {"pods": "pod", "persistentvolumeclaims": "persistentVolumeClaim"}
_DEFAULT_CLASSES: Final = {
    "pod": ("priorityClassName", "PriorityClass"),
    "persistentVolumeClaim": ("storageClassName", ".storageclass."),
}
"""The field that admission fills with a default class, and text that appears in quotas which depend on the class."""

_MANAGED_FIELDS: Final = ("metadata", "managedFields")
"""This field is removed instead of masked, because its keys contain values."""

_NO_BODY: Final = "the log lacks the objects (it needs the level RequestResponse)"


class AuditCases:
    """Makes cases, and counts in ``skipped`` the requests that cannot become one, by reason."""

    def __init__(self, policy: Policy, history: LimitHistory, version: str = "") -> None:
        """The rules decide what is masked; ``history`` has the constraints before the log."""
        self.policies = MutatingPolicies()
        self._policy = policy
        self._masking = Masking(policy)
        self._history = history
        self._version = version
        self.skipped: Counter[str] = Counter()

    def cases(self, events: Iterable[Event]) -> Iterator[dict[str, Any]]:
        """Yield the cases after reading all events; raise :class:`CasesError` if the version is not known."""
        # Events come in any order, so the requests wait in a file until the histories are complete.
        with tempfile.TemporaryFile() as request_file, tempfile.TemporaryFile() as object_file:
            objects = ObjectHistory(object_file)
            logged_minors = self._read_log(events, objects, request_file)
            has_requests = request_file.tell() > 0
            if not has_requests:
                return

            minor = self._choose_minor(logged_minors)
            self._note_unexplained_changes(_read_back(request_file))

            for event in _read_back(request_file):
                try:
                    yield self._make_case(event, minor, objects)
                except NotComparableError as error:
                    self.skipped[str(error)] += 1

    def _read_log(self, events: Iterable[Event], objects: ObjectHistory, request_file: IO[bytes]) -> set[str]:
        """Fill the histories, and write each admission request for a Pod or claim to the file, once.

        Return the minor versions that the API server names when it calls itself.
        """
        minors: set[str] = set()
        seen: set[tuple[str, float]] = set()
        for event in events:
            self._history.add(event)
            self.policies.add(event)
            if event.is_by_api_server:
                minors.update(re.findall(r"^kube-apiserver/v(\d+\.\d+)", event.user_agent))

            if event.target.api_group or event.target.resource not in _INPUTS:
                continue
            objects.add(event)

            identity = (event.id, event.begin.timestamp())
            if _is_admission(event) and identity not in seen:
                seen.add(identity)
                request_file.write(msgspec.json.encode(event) + b"\n")
        return minors

    def _choose_minor(self, logged_minors: set[str]) -> str:
        """Return the minor version that the user named, or else the only one in the log."""
        minors = list(logged_minors)
        if self._version:
            minors = re.findall(r"^v?(\d+\.\d+)", self._version)
        if len(minors) != 1:
            raise CasesError(["name the version of the API server with --kubernetes, such as 1.35"])
        return minors[0]

    def _note_unexplained_changes(self, requests: Iterable[Event]) -> None:
        """Suspect a mutating policy wherever neither a webhook nor the constraints explain how a new object changed."""
        for event in requests:
            if event.verb == "create" and not _has_webhook_change(event) and self._is_changed(event):
                self.policies.suspect(event)

    def _is_changed(self, event: Event) -> bool:
        """Whether an admitted object has changes that the constraints do not explain; false if the log cannot tell."""
        has_objects = is_object(event.request_object) and is_object(event.response_object)
        if not event.has_succeeded or not has_objects:
            return False

        try:
            range_states = self._history.candidates("limitranges", event.target.namespace, event)
            runtime_classes = self._runtime_classes(event) if _runtime_class_name(event) else []
        except NotComparableError:
            return False

        limit_ranges = chain.from_iterable(range_states)
        return is_changed(event, limit_ranges, runtime_classes, has_policy=self.policies.is_known_for(event))

    def _make_case(self, event: Event, minor: str, objects: ObjectHistory) -> dict[str, Any]:
        """Return the case for a request; raise :class:`NotComparableError` with the reason if there is none."""
        if _has_webhook_change(event):
            raise NotComparableError("a mutating webhook changed the object")
        expect = _read_admitted(event) if event.has_succeeded else _read_rejected(event)
        if event.verb != "patch" and self._is_changed(event):
            raise NotComparableError("something else changed the resources, such as a MutatingAdmissionPolicy")
        if not event.has_succeeded and self.policies.may_apply(event):
            raise NotComparableError("a MutatingAdmissionPolicy may have changed the object before it was rejected")

        old_object = None if event.verb == "create" else objects.before(event)
        settings = _request_settings(event)
        stage = expect["admission"]["stage"]
        candidates = [inputs | settings for inputs in self._candidate_inputs(event, stage, old_object)]
        expect["admission"] = certain_fields(expect["admission"], candidates, minor, self._policy.evaluate)

        inputs_at_arrival = candidates[0]
        return {
            "id": f"audit/{event.begin:%Y-%m-%dT%H:%M:%S.%f}/{event.id[:100]}",
            "kubernetes": minor,
            "input": self._masking.masked(inputs_at_arrival) | settings,
            "expect": expect,
            "source": "answered by an API server, from its audit log",
            "tags": tags_of(inputs_at_arrival, expect),
        }

    def _candidate_inputs(self, event: Event, stage: str, old_object: Any) -> list[dict[str, Any]]:
        """Return an input for each state of the constraints that the request may have met.

        ``stage`` is the stage of admission that rejected the request, "" if none did.
        """
        if stage == "priorityClass":
            raise NotComparableError("the answer depends on a PriorityClass, which the log does not show")

        subject = _INPUTS[event.target.resource]
        namespace = event.target.namespace
        manifest = requested_object(event, old_object)
        manifest = changed(manifest, ("metadata", "namespace"), namespace)
        manifest = changed(manifest, _MANAGED_FIELDS, None)

        range_states = self._history.candidates("limitranges", namespace, event)
        quota_states = self._history.candidates("resourcequotas", namespace, event)

        # Only an admitted object shows which default class it got, and a quota can depend on that class.
        class_field, quota_marker = _DEFAULT_CLASSES[subject]
        may_get_default_class = not old_object and at(manifest, ("spec", class_field)) is None
        if class_name := text_at(event.response_object, "spec", class_field):
            manifest = changed(manifest, ("spec", class_field), class_name)
        elif may_get_default_class and stage == "resourceQuota" and quota_marker in str(quota_states):
            raise NotComparableError("the answer depends on a default class that the log does not show")

        related_states = self._related_inputs(event, stage, old_object)
        return [
            {subject: manifest, "limitRanges": limit_ranges, "resourceQuotas": quotas, **related}
            for related, limit_ranges, quotas in product(related_states, range_states, quota_states)
        ]

    def _related_inputs(self, event: Event, stage: str, old_object: Any) -> list[dict[str, Any]]:
        """Return the alternatives for the remaining inputs: the old object, or the RuntimeClass of a new Pod."""
        if old_object:
            subject = _INPUTS[event.target.resource]
            return [{OLD_INPUTS[subject]: changed(old_object, _MANAGED_FIELDS, None)}]
        if _runtime_class_name(event) or stage.startswith("runtimeClass"):
            return [{"runtimeClass": runtime_class} for runtime_class in self._runtime_classes(event)]
        return [{}]

    def _runtime_classes(self, event: Event) -> list[Any]:
        """Return each version of the Pod's RuntimeClass that the request may have met."""
        name = _runtime_class_name(event)
        versions = []
        for classes in self._history.candidates("runtimeclasses", "", event):
            matches = [stored for stored in classes if text_at(stored, "metadata", "name") == name]
            if not matches:
                raise NotComparableError("the Pod has no known RuntimeClass")
            versions.append(matches[0])
        return versions


def _runtime_class_name(event: Event) -> str:
    return text_at(event.request_object, "spec", "runtimeClassName")


def _request_settings(event: Event) -> dict[str, str]:
    """Return the keys of a case's input that describe the request instead of an object."""
    settings = {}
    if event.verb != "create":
        settings["operation"] = "UPDATE"
    if event.target.subresource:
        settings["subresource"] = event.target.subresource
    settings["time"] = event.begin.isoformat(timespec="seconds")
    return settings


def _is_admission(event: Event) -> bool:
    return event.target.subresource in ("", "resize") and event.verb in ("create", "update", "patch")


def _read_back(file: IO[bytes]) -> Iterator[Event]:
    file.seek(0)
    return (msgspec.json.decode(line, type=Event) for line in file)


def _has_webhook_change(event: Event) -> bool:
    return any(
        name.startswith("mutation.webhook.admission.k8s.io/") and re.search(r'"mutated": ?true', value)
        for name, value in event.annotations.items()
    )


def _read_admitted(event: Event) -> dict[str, Any]:
    if not _has_request_body(event) or not is_object(event.response_object):
        raise NotComparableError(_NO_BODY)
    try:
        return admitted_facets(event.response_object)
    except AttributeError, TypeError, ValueError:
        raise NotComparableError("the logged object is damaged") from None


def _read_rejected(event: Event) -> dict[str, Any]:
    status = event.response_object or event.response_status
    admission = rejection(status)
    if admission is None or is_about_other_fields(status):
        code = event.response_status.get("code")
        raise NotComparableError(f"rejected for something other than resources (status {code})")
    if admission["stage"] == "defaulting":
        raise NotComparableError("the server could not decode the object, and did not log it")
    if not _has_request_body(event):
        raise NotComparableError(_NO_BODY)
    return {"admission": admission}


def _has_request_body(event: Event) -> bool:
    if event.verb == "patch":
        return event.request_object is not None
    return is_object(event.request_object)
