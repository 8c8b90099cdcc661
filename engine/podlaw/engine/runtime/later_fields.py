"""Finds the fields of an object that a Kubernetes version drops, because only later versions have them."""

from typing import Any

from podlaw.engine.runtime.json_compare import without_field
from podlaw.engine.syntax.facts import Kind
from podlaw.engine.values.minors import covers

Steps = tuple[str, ...]


def later_paths(kind: Kind, minor: str) -> list[Steps]:
    """Return the paths of the fields of a kind that a minor version does not have."""
    return [field.path for field in kind.fields.values() if field.path and not covers(field.since, "", minor)]


def without_paths(value: Any, paths: list[Steps]) -> Any:
    """Return a JSON value without some paths; it is the same object if it has none of them."""
    for path in paths:
        value = without_field(value, path)
    return value
