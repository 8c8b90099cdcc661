"""Gives a template the containers and requests that admission gave to a running Pod, since new Pods get them too.

Suppose that the stored template requests 1 CPU, but its Pod only 500m, so a webhook has lowered the request. If the new
template requests 2 CPUs, its Pods *likely* get 500m again. But the webhook may treat the new amount differently, so the
*largest* Pod to expect has 2 CPUs.
"""

from dataclasses import replace
from typing import Any, NamedTuple

from podlaw.engine.values.quantity import Quantity, try_parse
from podlaw.manifests.json_path import at, changed, fields_at, items_at, steps_of, text_at
from podlaw.manifests.units.subjects import Subject, containers


class AdmittedTemplate(NamedTuple):
    """A template, and the Pod that it is expected to become."""

    written: Subject
    likely: Subject
    largest: Subject
    """The Pod if admission does not lower its requests again."""

    @classmethod
    def unchanged(cls, template: Subject) -> AdmittedTemplate:
        """Return a template that admission leaves as it is."""
        return cls(template, template, template)

    @property
    def is_changed(self) -> bool:
        """Whether the likely Pod differs from the template."""
        return self.likely is not self.written

    @property
    def may_be_larger(self) -> bool:
        """Whether the largest Pod differs from the likely one."""
        return self.largest is not self.likely


class _Request(NamedTuple):
    """One request of a container: as ``written`` now, in the ``original`` template, and in the ``actual`` Pod."""

    written: Quantity | None
    original: Quantity | None
    actual: Quantity | None

    def is_set_by_admission(self, *, knows_original: bool, has_limit_ranges: bool) -> bool:
        """Whether new Pods are likely to get the actual amount too."""
        if self.original is None:
            # The Pod got a default. The LimitRanges in the files say better what new Pods get.
            return self.written is None and not has_limit_ranges
        return knows_original and self.actual != self.original

    def may_stay_higher(self, *, was_resized: bool) -> bool:
        """Whether new Pods may keep a higher written amount, because it is new, or a resize has lowered the Pod's."""
        is_lowered = self.written is not None and self.actual is not None and self.actual < self.written
        return is_lowered and (self.written != self.original or was_resized)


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
        for resource in fields_at(running[name], "resources", "requests"):
            request = _Request(
                written=_find_request(container, resource),
                original=_find_request(originals[name], resource),
                actual=_find_request(running[name], resource),
            )
            if request.is_set_by_admission(knows_original=stored is not None, has_limit_ranges=has_limit_ranges):
                likely = _copy_amounts(running[name], resource, likely, path)
                if not request.may_stay_higher(was_resized=was_resized):
                    largest = _copy_amounts(running[name], resource, largest, path)

    for key, container in find_added_containers(pod, stored or template.value):
        if container["name"] not in _by_name(template.value):
            likely, largest = _add_container(likely, key, container), _add_container(largest, key, container)

    admitted = template if likely == template.value else replace(template, value=likely)
    return AdmittedTemplate(template, admitted, admitted if largest == likely else replace(template, value=largest))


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
    return {text_at(container, "name"): container for container in containers(pod).values()}


def _find_request(container: Any, resource: str) -> Quantity | None:
    """Return what a container requests, which is its limit if it names only that."""
    for requirement in ("requests", "limits"):
        amount = at(container, ("resources", requirement, resource))
        if amount is not None:
            return try_parse(amount)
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
