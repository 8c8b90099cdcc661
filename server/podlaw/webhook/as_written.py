"""Undoes the API server's copy of limits to requests, so that house rules see what the author of a Pod wrote."""

import json
from collections.abc import Iterator
from contextlib import suppress
from typing import Any, Final

from podlaw.manifests.json_path import Steps, at, changed, text_at

_APPLIED: Final = "kubectl.kubernetes.io/last-applied-configuration"


def without_copied_requests(pod: Any, controller: Any) -> tuple[Any, dict[str, Any]]:
    """Return a Pod without the requests that only repeat a written limit, and these by their JSON Pointers.

    The template of its controller, or else what ``kubectl apply`` noted, says what was written.
    """
    written = at(controller, ("spec", "template")) if controller else _applied(pod)
    copies = {}
    for steps, original in _containers(pod, written):
        limits = at(original, ("resources", "limits"))
        for resource in limits if isinstance(limits, dict) else ():
            path = (*steps, "resources", "requests", resource)
            request = at(pod, path)
            is_copy = request is not None and request == at(pod, (*steps, "resources", "limits", resource))
            if is_copy and at(original, path[-3:]) is None:
                copies["".join(f"/{str(step).replace('~', '~0').replace('/', '~1')}" for step in path)] = request
                pod = changed(pod, path, None)
    return pod, copies


def _applied(pod: Any) -> Any:
    with suppress(ValueError, RecursionError):
        return json.loads(text_at(pod, "metadata", "annotations", _APPLIED))
    return None


def _containers(pod: Any, written: Any) -> Iterator[tuple[Steps, Any]]:
    """Yield the path of each container that was written, and its written form."""
    for field in ("containers", "initContainers"):
        present, originals = at(pod, ("spec", field)), at(written, ("spec", field))
        if isinstance(present, list) and isinstance(originals, list):
            by_name = {text_at(container, "name"): container for container in originals}
            for index, container in enumerate(present):
                if original := by_name.get(text_at(container, "name")):
                    yield ("spec", field, index), original
