"""Follows the paths in the table of kinds to the Pod templates of a workload, and counts their Pods."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any, Final

from podlaw.manifests.json_path import Steps, at, path_text, steps_of, text_at
from podlaw.manifests.kinds import Kind, shipped_kinds
from podlaw.manifests.subjects import POD, ShapeError, object_at, objects_at
from podlaw.manifests.variables import ANY_VARIABLE, placeholder_in

MAX_TEMPLATES: Final = 1000
_WHOLE_NUMBER: Final = re.compile(r"(-?[0-9]{1,19})(?:\.0*)?")


@dataclass(frozen=True, slots=True)
class PodGroup:
    """The Pods of one template. The paths in ``entry`` begin at ``value``, which is at ``path`` in the workload."""

    entry: Mapping[str, Any]
    value: dict[str, Any]
    path: Steps = ()

    def keys(self, key: str) -> tuple[str, ...]:
        """Return the steps of a path in the entry, () if it has none."""
        return _keys(self.entry.get(key, ""))

    @property
    def name(self) -> str:
        """What tells it from the other groups of its workload; "" for the only one."""
        return text_at(self.value, *self.keys("nameFrom")) or self.entry.get("name") or path_text(self.path)

    def template(self) -> dict[str, Any]:
        """Return the Pod template with what the controller fills in; raise :class:`ShapeError`."""
        try:
            template = object_at(self.value, *self.keys("template"))
        except ShapeError as error:
            raise ShapeError(f"{path_text(self.path)}.{error}".lstrip(".")) from None
        for key, defaults in self.entry.get("defaults", {}).items():
            if containers := objects_at(template, "spec", key):
                template = template | {"spec": template["spec"] | {key: list(_filled(containers, defaults))}}
        return template

    def number(self, key: str) -> int | None:
        """Return the first whole number at the paths under a key; annotations have theirs as text."""
        return next((int(match[1]) for text in self._texts(key) if (match := _WHOLE_NUMBER.fullmatch(text))), None)

    def _texts(self, key: str) -> list[str]:
        paths = self.entry.get(key, ())
        return [str(at(self.value, steps_of(path))) for path in ([paths] if isinstance(paths, str) else paths)]

    @property
    def unknown_count(self) -> str:
        """Why the number of Pods is unknown, "" if it is known."""
        texts = [text for key in ("replicas", "minReplicas", "podsPerReplica") for text in self._texts(key)]
        if variable := ANY_VARIABLE.search(" ".join(texts)):
            return f"the number of Pods depends on the variable {variable[0][:100]}"
        is_known = all(text == str(None) or _WHOLE_NUMBER.fullmatch(text) for text in texts)
        return "" if is_known else "the number of Pods is not a whole number"

    @property
    def unchecked(self) -> str:
        """Why the workload gets no tick: a placeholder in a count may be a slip. "" if it has none."""
        keys = "replicas", "minReplicas", "maxReplicas", "podsPerReplica", "totalPods"
        placeholder = placeholder_in(" ".join(text for key in keys for text in self._texts(key)))
        return placeholder and f"{placeholder} is not a number: replace it"

    @property
    def replicas(self) -> int | None:
        """How many Pods the workload asks for, None if it names no number of replicas."""
        count, least, most = map(self.number, ("replicas", "minReplicas", "maxReplicas"))
        if count is None:
            count = self.entry.get("defaultReplicas")
        if least:
            count = max(count or 0, least)
        if count is None:
            return None
        return (count if most is None else min(count, most)) * self.pods_per_replica

    @property
    def pods_per_replica(self) -> int:
        """How many Pods of one replica run at the same time."""
        at_once, total = self.number("podsPerReplica"), self.number("totalPods")
        count = 1 if at_once is None else at_once
        return max(count if total is None else min(count, total - (self.number("finished") or 0)), 0)


def pod_groups(kind: Kind, workload: dict[str, Any]) -> list[PodGroup]:
    """Return the groups of Pods in a workload; raise :class:`ShapeError`."""
    groups: list[PodGroup] = []
    for entry in kind.entry["pods"]:
        if path := _keys(entry.get("each", "")):
            groups += (PodGroup(entry, item, (*path, index)) for index, item in enumerate(objects_at(workload, *path)))
        else:
            groups.append(PodGroup(entry, workload))
    if not 0 < len(groups) <= MAX_TEMPLATES:
        raise ShapeError(f"has {len(groups)} Pod templates; podlaw reads 1 to {MAX_TEMPLATES}")
    return groups


def is_stopped(entry: Mapping[str, Any], value: Any) -> bool:
    """Whether a workload, or a group of its Pods, is suspended or has ended."""
    return at(value, _keys(entry.get("suspend", ""))) is True or any(
        true_condition(value, name) for name in entry.get("endConditions", ())
    )


def has_ended(pod: Any) -> bool:
    """Whether a Pod is in a phase that it never leaves."""
    return text_at(pod, "status", "phase") in shipped_kinds().built_in[POD].entry["endPhases"]


def true_condition(workload: Any, name: str) -> Any:
    """Return the condition of this type if it holds, else None."""
    conditions = at(workload, ("status", "conditions"))
    for condition in conditions if isinstance(conditions, list) else ():
        if text_at(condition, "type") == name and text_at(condition, "status") == "True":
            return condition
    return None


def _keys(path: str) -> tuple[str, ...]:
    return tuple(map(str, steps_of(path)))


def _filled(containers: list[dict[str, Any]], defaults: Mapping[str, str]) -> Iterator[dict[str, Any]]:
    """Yield containers with defaults for their blank fields; among several, a default name gets a free number."""
    taken = {text_at(container, "name") for container in containers}
    names = (name for index in range(len(containers)) if (name := f"{defaults.get('name')}-{index}") not in taken)
    for container in containers:
        added = {key: text for key, text in defaults.items() if not text_at(container, key).strip()}
        if "name" in added and len(containers) > 1:
            added["name"] = next(names)
        yield container | added
