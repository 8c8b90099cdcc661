"""Follows the paths in the table of kinds to the Pod templates of a workload, and counts their Pods.

Each entry under ``pods`` in that table describes a group of equal Pods. That of a Deployment is:

    {template: spec.template, replicas: spec.replicas, existing: status.replicas, ready: status.readyReplicas}

The comment at the top of rules/kinds.yaml explains all keys.
"""

import re
from collections.abc import Iterator, Mapping
from typing import Any, Final

from podlaw.engine.values.records import Record
from podlaw.manifests import json_path
from podlaw.manifests.objects.kinds import ObjectKind, shipped_kinds
from podlaw.manifests.problems.variables import ANY_VARIABLE, placeholder_in
from podlaw.manifests.units.subjects import POD

MAX_TEMPLATES: Final = 1000
_ABSENT: Final = str(None)
"""What ``_read_counts`` gives for a field that is not set."""
_WHOLE_NUMBER: Final = re.compile(r"(-?[0-9]{1,19})(?:\.0*)?")


class PodGroup(Record, frozen=True):
    """The Pods of one template.

    ``entry`` is its entry in the table of kinds, and ``value`` is where the paths in that entry begin. That is the
    workload itself, unless the entry has ``each``: then it is the list item at ``path`` in the workload.
    """

    entry: Mapping[str, Any]
    value: dict[str, Any]
    path: json_path.Steps = ()

    def keys(self, key: str) -> tuple[str, ...]:
        """Return the path that the entry has under a key, such as ``("spec", "template")``; () if it has none."""
        return _split_path(self.entry.get(key, ""))

    @property
    def name(self) -> str:
        """The name of this group within its workload; "" if there are no others."""
        return (
            json_path.text_at(self.value, *self.keys("nameFrom"))
            or self.entry.get("name")
            or json_path.path_text(self.path)
        )

    def template(self) -> dict[str, Any]:
        """Return the Pod template with what the controller fills in; raise :class:`ShapeError`."""
        try:
            template = json_path.object_at(self.value, *self.keys("template"))
        except json_path.ShapeError as error:
            raise json_path.ShapeError(f"{json_path.path_text(self.path)}.{error}".lstrip(".")) from None

        for key, defaults in self.entry.get("defaults", {}).items():
            if containers := json_path.objects_at(template, "spec", key):
                template = json_path.changed(template, ("spec", key), list(_fill_defaults(containers, defaults)))
        for name in self.entry.get("ownFields", ()):
            if json_path.at(template, ("spec", name)) is not None:
                template = json_path.changed(template, ("spec", name), None)
        return template

    def number(self, key: str) -> int | None:
        """Return the count that a key such as ``replicas`` points to; of several, the first that is a whole number."""
        matches = map(_WHOLE_NUMBER.fullmatch, self._read_counts(key))
        return next((int(match[1]) for match in matches if match), None)

    def _read_counts(self, *keys: str) -> list[str]:
        """Return the values that some keys point to. They come as text, because a count can be in an annotation."""
        return [str(json_path.at(self.value, json_path.steps_of(path))) for key in keys for path in self._paths(key)]

    def _paths(self, key: str) -> list[str]:
        paths = self.entry.get(key, ())
        return [paths] if isinstance(paths, str) else list(paths)

    @property
    def unknown_count(self) -> str:
        """Why the number of Pods is unknown, "" if it is known."""
        texts = self._read_counts("replicas", "minReplicas", "podsPerReplica")
        if variable := ANY_VARIABLE.search(" ".join(texts)):
            return f"the number of Pods depends on the variable {variable[0][:100]}"
        is_known = all(text == _ABSENT or _WHOLE_NUMBER.fullmatch(text) for text in texts)
        return "" if is_known else "the number of Pods is not a whole number"

    @property
    def unchecked(self) -> str:
        """Why the workload does not count as admitted, or "". A placeholder in a count may have been forgotten."""
        texts = self._read_counts("replicas", "minReplicas", "maxReplicas", "podsPerReplica", "totalPods")
        if placeholder := placeholder_in(" ".join(texts)):
            return f"{placeholder} is not a number: replace it"
        return ""

    @property
    def replicas(self) -> int | None:
        """How many Pods the workload asks for, None if it names no number of replicas."""
        count = self.number("replicas")
        if count is None:
            count = self.entry.get("defaultReplicas")
        if minimum := self.number("minReplicas"):
            count = max(count or 0, minimum)
        if count is None:
            return None

        maximum = self.number("maxReplicas")
        if maximum is not None:
            count = min(count, maximum)
        return count * self.pods_per_replica

    @property
    def active(self) -> int | None:
        """How many Pods exist and have not ended, according to the status; None if this kind does not count them."""
        if "existing" not in self.entry:
            return None
        paths = [path for path in self._paths("existing") if path not in self._paths("finished")]
        return PodGroup({"active": paths}, self.value).number("active") or 0

    @property
    def is_finishing(self) -> bool:
        """Whether no further Pod starts: a Job without a number of completions is done after its first success."""
        return self.number("totalPods") is None and bool(self.number("finished"))

    @property
    def pods_per_replica(self) -> int:
        """How many Pods of one replica run at the same time."""
        count = self.number("podsPerReplica")
        if count is None:
            count = 1

        # A Job runs no more Pods than still have to finish.
        total = self.number("totalPods")
        if total is not None:
            finished = self.number("finished") or 0
            count = min(count, total - finished)
        return max(count, 0)


def pod_groups(kind: ObjectKind, workload: dict[str, Any]) -> list[PodGroup]:
    """Return the groups of Pods in a workload; raise :class:`ShapeError`."""
    groups: list[PodGroup] = []
    for entry in kind.entry["pods"]:
        if path := _split_path(entry.get("each", "")):
            for index, item in enumerate(json_path.objects_at(workload, *path)):
                groups.append(PodGroup(entry, item, (*path, index)))
        else:
            groups.append(PodGroup(entry, workload))

    if not 0 < len(groups) <= MAX_TEMPLATES:
        raise json_path.ShapeError(f"has {len(groups)} Pod templates; podlaw reads 1 to {MAX_TEMPLATES}")
    return groups


def is_stopped(entry: Mapping[str, Any], value: Any) -> bool:
    """Whether a workload, or a group of its Pods, is suspended or has ended."""
    is_suspended = json_path.at(value, _split_path(entry.get("suspend", ""))) is True
    return is_suspended or has_end_condition(entry, value)


def has_end_condition(entry: Mapping[str, Any], value: Any) -> bool:
    """Whether a workload, or a group of its Pods, has completed or failed for good."""
    return any(condition(value, name) for name in entry.get("endConditions", ()))


def replica_failure(workload: Any) -> str:
    """Return why the controller of a workload cannot create a Pod, according to its status."""
    return json_path.text_at(condition(workload, "ReplicaFailure"), "message")


def has_ended(pod: Any) -> bool:
    """Whether a Pod is in a phase that it never leaves."""
    return json_path.text_at(pod, "status", "phase") in shipped_kinds().built_in[POD].entry["endPhases"]


def is_active(pod: Any) -> bool:
    """Whether a Pod has not ended and is not being deleted."""
    return not json_path.text_at(pod, "metadata", "deletionTimestamp") and not has_ended(pod)


def condition(value: Any, name: str, status: str | None = "True") -> Any:
    """Return the condition of an object with this type and status, or None. For a ``status`` of None, any will do."""
    for report in json_path.items_at(value, "status", "conditions"):
        if json_path.text_at(report, "type") == name and status in (None, json_path.text_at(report, "status")):
            return report
    return None


def _split_path(path: str) -> tuple[str, ...]:
    return tuple(map(str, json_path.steps_of(path)))


def _fill_defaults(containers: list[dict[str, Any]], defaults: Mapping[str, str]) -> Iterator[dict[str, Any]]:
    """Yield containers with defaults for their blank fields; among several, a default name gets a free number."""
    taken = {json_path.text_at(container, "name") for container in containers}
    numbered_names = (f"{defaults.get('name')}-{index}" for index in range(len(containers)))
    free_names = (name for name in numbered_names if name not in taken)

    for container in containers:
        added = {key: text for key, text in defaults.items() if not json_path.text_at(container, key).strip()}
        if "name" in added and len(containers) > 1:
            added["name"] = next(free_names)
        yield container | added
