"""Finds what the API server rejects before it validates: a removed API version, or a field of the wrong type."""

from collections.abc import Callable, Iterator
from decimal import Decimal
from typing import Any, Final, NamedTuple

from podlaw.engine.values.quantity import try_parse
from podlaw.manifests.decoding.decoder import encode
from podlaw.manifests.json_path import ShapeError, Steps, at, path_text, text_at
from podlaw.manifests.objects.kinds import Kinds, ObjectKind
from podlaw.manifests.objects.pod_groups import pod_groups
from podlaw.manifests.problems.misspellings import API_VERSION
from podlaw.manifests.problems.variables import may_become_any_type
from podlaw.manifests.units.state import is_of, is_surrounding
from podlaw.manifests.units.subjects import POD, Subject

WRONG_TYPE: Final = "manifest/wrong-type"
_MAX_SHOWN: Final = 40
_ITEMS: Final = ""
"""The key under which ``Kinds.field_types`` has the type of a list's items."""


class Undecodable(NamedTuple):
    """The name of a rejection, its field, and what is wrong."""

    name: str
    field: str
    text: str


def _is_whole(value: Any, bits: int) -> bool:
    """Whether a value is a whole number of this size; kubectl sends 3.0 as 3."""
    is_number = isinstance(value, int | Decimal) and not isinstance(value, bool)
    return is_number and -(2 ** (bits - 1)) <= value < 2 ** (bits - 1) and value == int(value)


_TYPES: Final[dict[str, tuple[Callable[[Any], bool], str]]] = {
    "int32": (lambda value: _is_whole(value, 32), "a whole number of 32 bits"),
    "int64": (lambda value: _is_whole(value, 64), "a whole number"),
    "int32 or string": (lambda value: isinstance(value, str) or _is_whole(value, 32), "a whole number or a string"),
    "boolean": (lambda value: isinstance(value, bool), "true or false"),
    "string": (lambda value: isinstance(value, str), "a string"),
    "quantity": (lambda value: try_parse(value) is not None, "a quantity such as 500m or 2Gi"),
    "mapping": (lambda value: isinstance(value, dict), "a mapping"),
    "list": (lambda value: isinstance(value, list), "a list"),
}
"""For each type in the table of kinds: a test, and its description in a message."""

_ENTRY_TYPES: Final = {"map of strings": "string", "map of quantities": "quantity"}


def undecodable(subject: Subject, kinds: Kinds) -> Iterator[Undecodable]:
    """Yield each reason why the API server cannot decode an object. Of a custom resource, only metadata is checked."""
    version = text_at(subject.value, "apiVersion")
    kind = kinds.find(subject.kind, subject.value)
    is_built_in = kind.is_built_in if kind else version == "v1" or is_cluster_input(subject)

    if not is_built_in:
        # A file of another tool can have a kind too, so an unknown one is checked only for what says where it counts.
        metadata = kinds.field_types.get("metadata", {}) if kind else {"namespace": "string"}
        if kind or isinstance(subject.value.get("metadata"), dict):
            yield from _find_wrong_types(subject.value, {"apiVersion": "string", "metadata": metadata}, ())
    elif kind and (release := kind.entry.get("removed", {}).get(version)):
        text = f"{version} was removed in Kubernetes {release}. Use apiVersion: {kind.api_versions[0]}"
        yield Undecodable(API_VERSION, "apiVersion", text)
    else:
        yield from _find_wrong_types(subject.value, kinds.field_types, ())
        yield from _find_wrong_types(subject.value, kinds.field_types_by_kind.get(subject.kind, {}), ())
        if kind:
            yield from wrong_types_in_templates(kind, subject.value, kinds)


def is_cluster_input(subject: Subject) -> bool:
    """Whether an object is a Namespace, class or Node. Answers depend on these, but they get none of their own."""
    return is_surrounding(subject) or (subject.kind == "Node" and is_of(subject.value, ""))


def wrong_types_in_templates(kind: ObjectKind, workload: dict[str, Any], kinds: Kinds) -> Iterator[Undecodable]:
    """Yield the fields of the wrong type in the Pod templates of a workload."""
    if not kind.is_workload:
        return
    try:
        groups = pod_groups(kind, workload)
    except ShapeError:
        return  # the answer about the workload reports it

    expected = {"metadata": kinds.field_types.get("metadata", {}), **kinds.field_types_by_kind.get(POD, {})}
    for group in groups:
        path = (*group.path, *group.keys("template"))
        yield from _find_wrong_types(at(workload, path), expected, path)


def _find_wrong_types(value: Any, expected: Any, path: Steps) -> Iterator[Undecodable]:
    """Check a value against a node of ``Kinds.field_types``: the name of a type, or the nodes of its children."""
    if value is None or (isinstance(value, str) and may_become_any_type(value)):
        return

    type_name = expected
    if not isinstance(expected, str):
        type_name = "list" if _ITEMS in expected else "mapping"
    accepts, description = _TYPES["mapping" if type_name in _ENTRY_TYPES else type_name]

    if not accepts(value):
        field = path_text(path)
        yield Undecodable(WRONG_TYPE, field, f"{field[:200]} must be {description}, not {_describe_value(value)}")
        return
    for step, child_type in _types_of_children(value, expected).items():
        yield from _find_wrong_types(value[step], child_type, (*path, step))


def _types_of_children(value: Any, expected: Any) -> dict[Any, Any]:
    """Return the expected types of the items or fields of a value that has the right type itself, by index or key."""
    if isinstance(expected, str):
        return dict.fromkeys(value, _ENTRY_TYPES[expected]) if expected in _ENTRY_TYPES else {}
    if _ITEMS in expected:
        return dict.fromkeys(range(len(value)), expected[_ITEMS])
    return {key: expected[key] for key in value if key in expected}


def _describe_value(value: Any) -> str:
    if isinstance(value, list | dict):
        return "a list" if isinstance(value, list) else "a mapping"
    text = encode(value).decode()[:_MAX_SHOWN]
    return f"the string {text}" if isinstance(value, str) else text
