"""Finds values that the rules miss because their fields have the names of Kubernetes' Python client."""

import re
from collections.abc import Iterator, Mapping
from typing import Any, Final, NamedTuple

from podlaw.engine import Policy
from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.syntax.types import Type
from podlaw.manifests.decoding.plain_json import encode
from podlaw.manifests.json_path import Steps, path_text

ADVICE: Final = "in Python, use ApiClient().sanitize_for_serialization(), not to_dict()"

_SNAKE_KEY: Final = re.compile(rb'_[a-z0-9]+":')
"""Few objects have such a key, and searching their JSON is much quicker than following each field."""


class UnreadField(NamedTuple):
    """The path of a value among the inputs, and why it is not read."""

    path: str
    reason: str


def is_from_to_dict(value: Mapping[str, Any]) -> bool:
    """Whether an object comes from ``to_dict()``, which writes this key even if it has no value."""
    return "api_version" in value


def snake_case_field(inputs: Mapping[str, Any], policy: Policy, *, is_on_node: bool) -> UnreadField | None:
    """Return the first field that rules would read if it were in camel case, such as ``init_containers``."""
    if not _SNAKE_KEY.search(encode(inputs)):
        return None

    schemas = [policy.outline.fact_schema]
    if is_on_node and "node" in policy.parts:
        schemas.append(policy.parts["node"].outline.fact_schema)
    for schema in schemas:
        for name, declared in schema.inputs.items():
            if name not in inputs:
                continue
            unread_fields = _search(schema, inputs[name], (name,), (), declared.type)
            if unread := next(unread_fields, None):
                return unread
    return None


def snake_case_on_node(inputs: Mapping[str, Any], policy: Policy) -> UnreadField | None:
    """Return the first field in snake case that rules miss in the Node or its Pods."""
    # There are many Pods, so search only those with an underscore in a key of their spec. None keeps the indices right.
    pods = [
        pod if type(spec := pod.get("spec")) is dict and "_" in "".join(spec) else None for pod in inputs["nodePods"]
    ]
    return snake_case_field({"node": inputs.get("node"), "nodePods": pods}, policy, is_on_node=True)


def _search(schema: FactSchema, value: Any, path: Steps, keys: tuple[str, ...], type_: Type) -> Iterator[UnreadField]:
    """Yield the unread fields in a value at ``path``, by following the fields that the schema declares.

    ``keys`` is what remains of the path of a declared field: it leads from ``value`` to a value of ``type_``.
    """
    if keys:
        if isinstance(value, dict):
            name = keys[0]
            if not name.islower():  # a single word is the same in snake case
                yield from _find_snake_spellings(value, path, name)
            yield from _search(schema, value.get(name), (*path, name), keys[1:], type_)
    elif type_.of and isinstance(value, list):
        for index, item in enumerate(value):
            yield from _search(schema, item, (*path, index), (), type_.of)
    elif type_.kind and isinstance(value, dict):
        for field in schema.kinds[type_.name].fields.values():
            if field.path:
                yield from _search(schema, value, path, field.path, field.type)


def _find_snake_spellings(fields: Mapping[str, Any], path: Steps, name: str) -> Iterator[UnreadField]:
    """Yield the fields that spell ``name`` with underscores, unless they are empty."""
    for key, value in fields.items():
        if "_" in key and key.replace("_", "") == name.lower() and value not in (None, "", []):
            yield UnreadField(path_text((*path, key)), f"is not read, because Kubernetes calls it {name}; {ADVICE}")
