"""Gives a template the containers and requests that admission gave to a running Pod, since new Pods get them too."""

from dataclasses import replace
from fractions import Fraction
from typing import Any, NamedTuple

from podlaw.engine.values.quantity import QuantityError, parse
from podlaw.manifests.json_path import at, changed, items_at, steps_of, text_at
from podlaw.manifests.subjects import Subject, container_names, containers


class AdmittedTemplate(NamedTuple):
    """The Pod that a template is expected to become. Both fields are the same object if that is not in doubt."""

    likely: Subject
    largest: Subject
    """The Pod if admission does not lower its requests again."""


def admit_like(template: Subject, pod: Any, stored: Any, *, has_limit_ranges: bool) -> AdmittedTemplate:
    """Return what becomes of a template. ``stored`` is the template from which ``pod`` was made, if that is known."""
    likely = largest = template.value
    running = _by_name(pod)
    originals = _by_name(stored or template.value)
    was_resized = at(pod, ("metadata", "generation")) not in (None, 1)

    for path, container in containers(template.value).items():
        name = text_at(container, "name")
        if name not in running or name not in originals:
            continue
        for resource in _list_requests(running[name]):
            written, original, actual = (
                _find_request(one, resource) for one in (container, originals[name], running[name])
            )
            if original is None:
                # The Pod got a default. The LimitRanges in the files say better what new Pods get.
                is_repeated = written is None and not has_limit_ranges
            else:
                is_repeated = stored is not None and actual != original
            if not is_repeated:
                continue

            likely = _copy_amounts(running[name], resource, likely, path)
            is_lowered = written is not None and actual is not None and actual < written
            if not is_lowered or (written == original and not was_resized):
                largest = _copy_amounts(running[name], resource, largest, path)

    for key, container in find_added_containers(pod, stored or template.value):
        if container["name"] not in _by_name(template.value):
            likely, largest = _add_container(likely, key, container), _add_container(largest, key, container)

    admitted = template if likely == template.value else replace(template, value=likely)
    return AdmittedTemplate(admitted, admitted if largest == likely else replace(template, value=largest))


def find_added_containers(pod: Any, template: Any) -> list[tuple[str, Any]]:
    """Return the containers that a Pod has beyond a template, each with the key of its list."""
    written = _by_name(template).keys()
    if not written <= _by_name(pod).keys():
        return []  # the template has another container, which may be one of the Pod's under a new name
    return [
        (key, container)
        for key in ("initContainers", "containers")
        for container in items_at(pod, "spec", key)
        if text_at(container, "name") and container["name"] not in written
    ]


def _by_name(pod: Any) -> dict[str, Any]:
    names = container_names(pod)
    return {names[path]: container for path, container in containers(pod).items()}


def _list_requests(container: Any) -> list[str]:
    requests = at(container, ("resources", "requests"))
    return list(requests) if isinstance(requests, dict) else []


def _find_request(container: Any, resource: str) -> Fraction | None:
    """Return what a container requests, which is its limit if it names only that."""
    for requirement in ("requests", "limits"):
        amount = at(container, ("resources", requirement, resource))
        if amount is not None:
            try:
                return parse(str(amount)).exact
            except QuantityError:
                return None
    return None


def _copy_amounts(container: Any, resource: str, pod: Any, path: str) -> Any:
    for requirement in ("requests", "limits"):
        steps = ("resources", requirement, resource)
        pod = changed(pod, (*steps_of(path), *steps), at(container, steps))
    return pod


def _add_container(pod: Any, key: str, container: Any) -> Any:
    """Add a container without its mounts and the like, which refer to other things that admission has added."""
    added = {field: container[field] for field in ("name", "image", "restartPolicy", "resources") if field in container}
    return changed(pod, ("spec", key), [*items_at(pod, "spec", key), added])
