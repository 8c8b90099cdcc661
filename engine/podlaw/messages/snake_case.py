"""Finds values that the rules miss because their fields have the names of Kubernetes' Python client."""

import re
from collections.abc import Iterator, Mapping
from typing import Any, Final, NamedTuple

from podlaw.engine import Policy
from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.syntax.types import Type
from podlaw.manifests.json_path import Steps, path_text
from podlaw.manifests.plain_json import encode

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
    """Return the first such field. The rules about nodes count only if they are asked."""
    if not _SNAKE_KEY.search(encode(inputs)):
        return None
    for part in filter(None, (policy, policy.parts.get("node") if is_on_node else None)):
        schema = part.outline.fact_schema
        for name in filter(inputs.__contains__, schema.inputs):
            if unread := next(_search(schema, inputs[name], (name,), (), schema.inputs[name].type), None):
                return unread
    return None


def snake_case_on_node(inputs: Mapping[str, Any], policy: Policy) -> UnreadField | None:
    """Do the same for the Node and its Pods. There are many Pods, and a converted one shows it in its spec."""
    pods = [
        pod if type(spec := pod.get("spec")) is dict and "_" in "".join(spec) else None for pod in inputs["nodePods"]
    ]
    return snake_case_field({"node": inputs.get("node"), "nodePods": pods}, policy, is_on_node=True)


def _search(schema: FactSchema, value: Any, path: Steps, rest: tuple[str, ...], type_: Type) -> Iterator[UnreadField]:
    """Search the ``rest`` of the way from a value to a fact, and then the fields of that fact."""
    if not rest and type_.of and isinstance(value, list):
        for index, item in enumerate(value):
            yield from _search(schema, item, (*path, index), (), type_.of)
    elif not rest and type_.kind and isinstance(value, dict):
        for field in schema.kinds[type_.name].fields.values():
            yield from _search(schema, value, path, field.path, field.type) if field.path else ()
    elif rest and isinstance(value, dict):
        name = rest[0]
        for key in () if name.islower() else value:
            if "_" in key and key.replace("_", "") == name.lower() and value[key] not in (None, "", []):
                yield UnreadField(path_text((*path, key)), f"is not read, because Kubernetes calls it {name}; {ADVICE}")
        yield from _search(schema, value.get(name), (*path, name), rest[1:], type_)
