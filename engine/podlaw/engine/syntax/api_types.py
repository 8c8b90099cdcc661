"""Relates declared kinds to the types of Kubernetes' API, and suggests corrections for paths. It serves only hints."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from typing import Final

from podlaw.engine.syntax.api_fields import fields_of, type_at
from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.syntax.reader import nearest
from podlaw.engine.syntax.types import innermost

_PARTLY_KNOWN: Final[dict[str, dict[str, tuple[str, ...]]]] = {
    "any object": {"metadata": ("ObjectMeta",)},
    "workload": {"metadata": ("ObjectMeta",), "spec": ("workload spec",), "stored": ("workload",)},
    "workload spec": {"template": ("Pod",), "jobTemplate": ("workload",)},
    "template": {"object": ("Pod", "PersistentVolumeClaim")},
}
"""What rules read besides Pods and PVCs, with those fields that lead to types of the table."""
_ROOTS: Final = {
    "Pod": "Pod",
    "PersistentVolumeClaim": "PersistentVolumeClaim",
    "Object": "workload",
    "Template": "template",
}
"""The kinds whose name tells their type."""
_MAX_LISTED: Final = 12
_MAX_LEVELS: Final = 3
"""How far below an object a misplaced field is looked for."""


def find_api_types(schema: FactSchema) -> dict[str, set[str]]:
    """Return the types that each kind describes, such as "VolumeMount" for `Mount`. "" is an unknown type."""
    roots = {innermost(declared.type).name: "any object" for declared in schema.inputs.values()} | _ROOTS
    api_types: dict[str, set[str]] = defaultdict(set)
    waiting = [(kind, api_type) for kind, api_type in roots.items() if kind in schema.kinds]
    while waiting:
        kind, api_type = waiting.pop()
        if api_type in api_types[kind]:
            continue
        api_types[kind].add(api_type)
        for field in schema.kinds[kind].fields.values():
            inner = innermost(field.type)
            if field.path and inner.kind and inner.name not in _ROOTS:
                waiting += [(inner.name, reached) for reached in follow([api_type], field.path) or {""}]
    return api_types


def follow(api_types: Iterable[str], path: Iterable[str]) -> set[str]:
    """Return the known types of the objects at a path within some types."""
    reached = set(api_types)
    for step in path:
        reached = {inner for api_type in reached for inner in _follow_step(api_type, step) if inner}
    return reached


def _follow_step(api_type: str, step: str) -> tuple[str, ...]:
    return _PARTLY_KNOWN.get(api_type, {}).get(step) or (type_at(api_type, [step]),)


def list_steps(api_types: Iterable[str]) -> list[str]:
    """Return the names of the known fields of some types."""
    return sorted({name for api_type in api_types for name in _PARTLY_KNOWN.get(api_type) or fields_of(api_type)})


def are_complete(api_types: set[str]) -> bool:
    """Whether the table has all fields of these types."""
    return bool(api_types) and all(map(fields_of, api_types))


def find_nested(api_type: str, name: str) -> str:
    """Return the shortest path to a field below an object, such as `spec.hostNetwork`; "" if there is none."""
    objects: list[tuple[tuple[str, ...], str]] = [((), api_type)]
    for path, outer in objects:  # the list grows, so this is a breadth-first search
        fields = fields_of(outer)
        if name in fields:
            return ".".join((*path, name))
        if len(path) < _MAX_LEVELS:
            objects += [((*path, step), field.type.name) for step, field in fields.items() if field.type.kind]
    return ""


def suggest_step(api_types: Iterable[str], before: Sequence[str], step: str) -> str:
    """Return the hint for an unknown step of a path, which starts at some types and has valid steps ``before`` it."""
    starts = sorted(api_types)
    reached = sorted(follow(starts, before))
    if step in ("template", "jobTemplate") and "PodSpec" in reached:
        return "rules see a workload's template as a Pod, so its path has `spec` only once, as in `spec.containers`"

    for api_type in reached:
        if path := find_nested(api_type, step):
            return f"did you mean `{path}`?"
    for api_type in starts:
        if path := find_nested(api_type, step):
            return f"write `{path}` in place of `{'.'.join((*before, step))}`"
    if {"Pod", "PodSpec", "PodSecurityContext"}.intersection(reached) and (path := find_nested("Container", step)):
        return f"each container has its own: `container.{path}`"

    known = list_steps(reached)
    if hint := nearest(step, known):
        return hint
    if 0 < len(known) <= _MAX_LISTED:
        return f"use one of: {', '.join(known)}"
    return "look up the name with `kubectl explain`"
