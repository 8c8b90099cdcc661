"""The fields of Pods and PVCs in Kubernetes, from the table ``rules/api/fields.json``.

An *API type* is a type in Kubernetes' code, such as ``PodSpec``. The table always comes from the installation, because
a full copy of older rules lacks it.
"""

import json
from collections.abc import Iterable
from functools import cache
from pathlib import Path
from typing import Any, Final, NamedTuple

from podlaw.engine.syntax import types
from podlaw.engine.syntax.rule_files import shipped_folder

_NUMBER_OR_TEXT: Final = "number or text"


class ApiField(NamedTuple):
    """One field of an API type. If its type is a kind, that has the name of another API type."""

    type: types.Type
    optional: bool
    reading: tuple[str, ...]
    default: str | int | bool | None
    is_required: bool
    """Whether Kubernetes keeps a 0 or false, although the field is not optional."""

    @property
    def is_group(self) -> bool:
        """Whether it is an object that is always there, such as `spec`. Such an object gets no fact of its own."""
        return self.type.kind and not self.optional


def api_folder() -> Path | None:
    """Return the folder of the table, None if this installation has no rules."""
    folder = shipped_folder() / "api"
    return folder if folder.is_dir() else None


@cache
def read_api_file(name: str) -> dict[str, Any]:
    """Return the content of a JSON file in that folder."""
    folder = api_folder()
    return dict(json.loads((folder / name).read_bytes())) if folder else {}


def list_entries() -> dict[str, dict[str, str]]:
    """Return the table as it is written, such as ``{"Probe": {"periodSeconds": "int64 = 10"}}``."""
    entries: dict[str, dict[str, str]] = read_api_file("fields.json").get("types", {})
    return entries


@cache
def fields_of(api_type: str) -> dict[str, ApiField]:
    """Return the fields of a type by name; none if the table lacks the type."""
    entries = list_entries().get(api_type, {})
    if api_type == "Container":  # rules have one kind for all containers
        entries = list_entries().get("EphemeralContainer", {}) | entries
    return {name: _parse(entry) for name, entry in entries.items()}


@cache
def field_tree(api_type: str) -> dict[str, Any]:
    """Return the names of the fields of a type, each with those below it. Any key is valid below an empty entry."""
    return {name: field_tree(types.innermost(field.type).name) for name, field in fields_of(api_type).items()}


@cache
def _parse(entry: str) -> ApiField:
    declared, _, default = entry.partition(" = ")
    words = declared.removeprefix("optional ").removeprefix("required ")
    type_ = types.named(words, list_entries()) or types.TEXT
    return ApiField(
        type_,
        optional=declared.startswith("optional ") or type_ == types.QUANTITY,  # a quantity has no empty value
        reading=(words,) if words == _NUMBER_OR_TEXT else (),
        default=json.loads(default) if default else None,
        is_required=declared.startswith("required "),
    )


def find_api_field(name: str) -> ApiField:
    """Return a field such as ``PodSpec.hostNetwork``."""
    api_type, _, field = name.partition(".")
    return fields_of(api_type)[field]


def type_at(api_type: str, path: Iterable[str]) -> str:
    """Return the API type of the object or of the list's elements at a path, "" if there are no objects."""
    for step in path:
        field = fields_of(api_type).get(step)
        api_type = types.innermost(field.type).name if field else ""
    if api_type == "EphemeralContainer":
        return "Container"
    return api_type if api_type in list_entries() else ""
