"""Finds the Pods that the controller of a custom resource could not create.

Each controller has its own reasons and its own status. But most quote the API server, whose words the rules recognize.

Some controllers, such as a Spark driver, report a rejected Pod only in their log, which podlaw does not read.
"""

from collections.abc import Iterator, Sequence
from typing import Any, Final

from podlaw.cluster.resources import LIMIT_RANGES, PODS
from podlaw.diagnosis.inventory import Inventory, name_of, uid_of
from podlaw.diagnosis.owners import has_custom_group, owners_of, read_referenced
from podlaw.diagnosis.questions import rejecting_bounds, reports_success
from podlaw.diagnosis.symptoms import Symptom, Topic, has_failed
from podlaw.manifests.json_path import at, items_at, leaves, text_at
from podlaw.manifests.objects.events import happened_before, has_created_since, last_seen
from podlaw.workloads.shipped_questions import meaning_of

_NEXT_STEP: Final = "Its controller could not create that Pod. Change the Pod's settings in this {kind}, or {cause}."
_UNKNOWN_CAUSE: Final = "the quota, LimitRange or policy that rejects it"
_MAY_BE_OVER: Final = "That may be out of date, so first check whether the Pod is still missing."


def rejections_in(namespace: str, inventory: Inventory) -> Iterator[Symptom]:
    """Yield the latest rejection of each custom resource that has an event about one, unless it is over."""
    for events in _rejection_events(namespace, inventory).values():
        event = max(events, key=last_seen)
        reference = event["involvedObject"]
        if resource := read_referenced(reference, text_at(reference, "namespace"), inventory):
            yield from _examine(resource, event, inventory)


def rejections_under(resource: Any, inventory: Inventory) -> list[Symptom]:
    """Return the rejections of one custom resource, and of the custom resources that it owns."""
    namespace = text_at(resource, "metadata", "namespace")
    symptoms = [
        symptom for symptom in rejections_in(namespace, inventory) if _belongs_to(symptom.value, resource, inventory)
    ]
    if not symptoms and uid_of(resource) not in _rejection_events(namespace, inventory):
        symptoms += _examine(resource, None, inventory)  # its status outlives the events
    return symptoms


def _rejection_events(namespace: str, inventory: Inventory) -> dict[object, list[Any]]:
    """Return the events that quote a rejection, by the uid of their custom resource."""
    return inventory.warning_events(namespace).by(_uid_if_rejection)


def _uid_if_rejection(event: Any) -> Iterator[str]:
    uid = text_at(event, "involvedObject", "uid")
    if uid and has_custom_group(event["involvedObject"]) and _is_rejection(text_at(event, "message")):
        yield uid


def _is_rejection(text: str) -> bool:
    is_sentence = " " in text  # a status can have thousands of names and times, which need not go to the rules
    return is_sentence and meaning_of("", text).rejected_by == "apiServer"


def _examine(resource: Any, event: Any, inventory: Inventory) -> Iterator[Symptom]:
    """Yield the rejection in an event or else in the status, unless it is over.

    It is a failure if the status still has a rejection, and no Pod was created since. Otherwise it is a warning.
    """
    if reports_success("phase", text_at(resource, "status", "phase")):
        return
    in_status = list(filter(_is_rejection, _texts_in(resource.get("status"))))
    messages = [text_at(event, "message"), *in_status] if event else in_status
    if not messages:
        return

    listing = inventory.listing(PODS, text_at(resource, "metadata", "namespace"))
    pods = listing.by(lambda pod: map(uid_of, owners_of(pod, inventory)), "owners").get(uid_of(resource), [])
    message = next((message for message in messages if not _names_existing_pod(message, pods)), "")
    has_later_pod = has_created_since(event, resource, pods)
    is_healthy = _has_become_healthy(resource, event)
    if is_healthy:  # conditions describe the present, but a field such as lastError can stay for ever
        in_status = list(filter(_is_rejection, _texts_in(at(resource, ("status", "conditions")))))
    has_recovered = event is not None and not in_status and (has_later_pod or is_healthy)
    if not message or has_recovered:
        return

    is_failure = bool(in_status) and not has_later_pod
    next_step = _NEXT_STEP.format(kind=resource["kind"], cause=_name_cause(message, resource, inventory))
    cause = next_step if is_failure else f"{next_step} {_MAY_BE_OVER}"
    reason = text_at(event, "reason")
    yield Symptom(Topic.CREATION, reason, message.strip(), resource, is_failure=is_failure, causes=(cause,))


def _name_cause(message: str, resource: Any, inventory: Inventory) -> str:
    namespace = text_at(resource, "metadata", "namespace")
    limit_ranges = inventory.listing(LIMIT_RANGES, namespace).where(("metadata", "namespace"), namespace)
    return rejecting_bounds(message, limit_ranges) or _UNKNOWN_CAUSE


def _texts_in(value: Any) -> Iterator[str]:
    return (leaf for _, leaf in leaves(value) if isinstance(leaf, str))


def _belongs_to(value: Any, resource: Any, inventory: Inventory) -> bool:
    return uid_of(resource) in map(uid_of, (value, *owners_of(value, inventory)))


def _names_existing_pod(message: str, pods: Sequence[Any]) -> bool:
    return any(f'"{name_of(pod)}"' in message and not has_failed(pod) for pod in pods)


def _has_become_healthy(resource: Any, event: Any) -> bool:
    """Whether a condition reports a success, unless it is known to be older than the rejection."""
    for report in items_at(resource, "status", "conditions"):
        since = text_at(report, "lastTransitionTime")
        is_success = reports_success(text_at(report, "type"), text_at(report, "status"))
        if is_success and (not since or event is None or happened_before(event, since)):
            return True
    return False
