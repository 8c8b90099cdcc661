"""Says whether the update that follows a patch with a higher request may have no room on the nodes."""

from collections.abc import Iterator, Sequence
from typing import Any, Final

from podlaw.diagnosis.inventory import created_at
from podlaw.diagnosis.questions import room_warning
from podlaw.diagnosis.room import NodeRoom, is_of_daemon_set
from podlaw.manifests.json_path import at, changed, steps_of, text_at
from podlaw.manifests.units.subjects import Subject, containers
from podlaw.workloads.advice import size_of

_NODE_NAME: Final = ("spec", "nodeName")


def warn_about_room(template: Subject, patched: Any, pods: Sequence[Any], room: NodeRoom) -> str:
    """Return the warning about a patch of a Pod template, "" if it raises no request or the update has room.

    ``patched`` is the Pod with the new amounts, and ``pods`` are all Pods of the workload.
    """
    placed_pods = [pod for pod in pods if text_at(pod, *_NODE_NAME)]
    if template.owner is None or not placed_pods:
        return ""

    newest = max(placed_pods, key=created_at)
    if _with_requests_of(patched, newest) == newest:
        return ""

    replicas = template.owner.wanted
    if not room.is_known:
        capacity = None
    elif is_of_daemon_set(newest):
        stuck_pods = [pod for pod in placed_pods if room.shortages_after(_with_requests_of(patched, pod), pod)]
        capacity = replicas - len(stuck_pods)
    else:
        successor = changed(_with_requests_of(patched, newest), _NODE_NAME, None)
        capacity = room.count_in_place_of(placed_pods, successor, enough=replicas + 1)
    return room_warning(template.owner.manifest, replicas, capacity)


def _with_requests_of(template: Any, pod: Any) -> Any:
    """Return a stored Pod with those requests of a template that are higher. It keeps its defaults and sidecars."""
    desired_by_name = {name: resources for name, _, resources in _resources_in(template)}
    for name, path, resources in _resources_in(pod):
        desired = desired_by_name.get(name, {})
        requests = (desired.get("limits") or {}) | (desired.get("requests") or {})  # a limit fills a missing request
        for resource, amount in requests.items():
            if size_of(str(amount)) > size_of(text_at(resources, "requests", resource)):
                pod = changed(pod, (*steps_of(path), "resources", "requests", resource), amount)
    return pod


def _resources_in(pod: Any) -> Iterator[tuple[str, str, Any]]:
    """Yield the name, the path and the ``resources`` of each container, and those of the Pod without a name."""
    for path, container in containers(pod).items():
        yield text_at(container, "name"), path, at(container, ("resources",)) or {}
    if resources := at(pod, ("spec", "resources")):
        yield "", "spec", resources
