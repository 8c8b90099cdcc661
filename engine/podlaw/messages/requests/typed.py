"""Converts typed messages of ``podlaw.core.v1`` to the JSON of Kubernetes, and back.

In JSON, a quantity is a text, a time is a text in RFC 3339, and the fields of embedded messages are in the outer
object.
"""

import datetime
from collections.abc import Callable
from functools import cache
from typing import Any, Final

from google.protobuf.descriptor import FieldDescriptor
from google.protobuf.message import Message
from google.protobuf.unknown_fields import UnknownFieldSet

UNKNOWN: Final = "podlaw unknown"
"""The key for the unknown fields of a message, as hexadecimal bytes; no field of Kubernetes has this name.

It makes differences in unknown fields visible, and preserves these fields when the message is written again.
"""

EMBEDDED: Final = frozenset(
    {"podlaw.core.v1.Volume.volume_source", "podlaw.core.v1.EphemeralContainer.ephemeral_container_common"}
)
"""Embedded messages: in JSON, their fields are in the outer object."""

_VOLUME: Final = "podlaw.core.v1.Volume"
_VOLUME_SOURCE: Final = "volume_source"
_OMITTED_SOURCE: Final = f"{UNKNOWN} source"
"""The key that tells a volume whose source, or a part of it, was not sent from one that has none."""

_QUANTITY: Final = "podlaw.core.v1.Quantity"
_TIME: Final = "podlaw.core.v1.Time"
_ZERO: Final = "0"
TEXTS: Final = frozenset({_QUANTITY, _TIME})
"""The messages that are texts in JSON."""

Reader = Callable[[Any], Any]


def to_json(message: Message) -> dict[str, Any]:
    """Return a message as a JSON value, with its unknown fields under :data:`UNKNOWN`.

    Fields that are not set are left out. So are empty texts and zeros, unless Kubernetes distinguishes them from absent
    values.

    For a volume of a type that the message lacks, such as ``nfs``, a client must leave ``volume_source`` unset. An
    empty ``volume_source`` counts as an emptyDir. The answer to a question does not warn if house rules read a field
    that the message lacks.
    """
    fields: dict[str, Any] = {}
    for field, value in message.ListFields():
        if field.full_name in EMBEDDED:
            embedded = to_json(value)
            if UNKNOWN in embedded:
                embedded[_unknown_key(field)] = embedded.pop(UNKNOWN)
            fields.update(embedded)
        elif (converted := _get_reader(field)(value)) is not None:
            fields[field.json_name] = converted
    if message.DESCRIPTOR.full_name == _VOLUME and _omits_source(message, fields):
        fields[_OMITTED_SOURCE] = True
    if len(UnknownFieldSet(message)):
        fields[UNKNOWN] = _serialize_unknown(message)
    return fields


def _omits_source(volume: Message, fields: dict[str, Any]) -> bool:
    """Whether a client could not express a source. Kubernetes always writes it, and never leaves these parts empty."""
    parts = (fields.get("configMap"), fields.get("gitRepo"), *fields.get("projected", {}).get("sources", ()))
    return not volume.HasField(_VOLUME_SOURCE) or {} in parts


def without_unknown(operations: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Return the operations of a JSON Patch, except those on unknown fields, which have no JSON."""
    return [
        _strip_unknown(operation)
        for operation in operations
        if not operation["path"].rpartition("/")[2].startswith(UNKNOWN)
    ]


def _strip_unknown(value: Any) -> Any:
    if isinstance(value, dict):
        return {name: _strip_unknown(inner) for name, inner in value.items() if not name.startswith(UNKNOWN)}
    return [_strip_unknown(inner) for inner in value] if isinstance(value, list) else value


def _unknown_key(field: FieldDescriptor) -> str:
    """Return the key for the unknown fields of an embedded message."""
    return f"{UNKNOWN} {field.name}"


def _serialize_unknown(message: Message) -> str:
    """Return the unknown fields of a message as hexadecimal bytes."""
    rest = type(message)()
    rest.CopyFrom(message)
    for field, _ in message.ListFields():
        rest.ClearField(field.name)
    return rest.SerializeToString().hex()


@cache
def _get_reader(field: FieldDescriptor) -> Reader:
    """Return the function that converts the value of a field to JSON. It is built on first use."""
    if _is_map(field):
        read_entry = _build_item_reader(_map_value_field(field))
        return lambda value: {key: read_entry(value[key]) for key in sorted(value)}
    read_item = _build_item_reader(field)
    if field.is_repeated:
        return lambda value: [read_item(item) for item in value]
    return read_item


def _build_item_reader(field: FieldDescriptor) -> Reader:
    if field.message_type is None:
        return lambda value: value
    if field.message_type.full_name == _QUANTITY:
        return lambda value: value.string or _ZERO
    if field.message_type.full_name == _TIME:
        # Go writes an unset time as an empty message.
        return lambda value: _format_time(value.seconds) if value.ListFields() else None
    return to_json


def _format_time(seconds: int) -> str:
    try:
        return datetime.datetime.fromtimestamp(seconds, datetime.UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
    except ValueError, OverflowError, OSError:
        return str(seconds)


def _map_value_field(field: Any) -> Any:
    """Return the value field of a map."""
    return field.message_type.fields[1]


def _is_map(field: FieldDescriptor) -> bool:
    return field.message_type is not None and field.message_type.GetOptions().map_entry


def message_in(field: Any) -> Any:
    """Return the descriptor of the message in a field; None if the field is a text, a number or a map in JSON."""
    inner = field.message_type
    return None if inner is None or inner.full_name in TEXTS or _is_map(field) else inner


def field_at(descriptor: Any, path: tuple[str, ...]) -> Any:
    """Return the field that holds the value at a path of JSON; None if the message has no such field."""
    for field in descriptor.fields:
        if field.full_name in EMBEDDED:
            if embedded_field := field_at(field.message_type, path):
                return embedded_field
        elif field.json_name == path[0]:
            return field_at(field.message_type, path[1:]) if path[1:] and message_in(field) else field
    return None


def write(message: Message, value: dict[str, Any]) -> None:
    """Replace the content of a message with a JSON value, including its unknown fields.

    Keys that the message does not have are skipped.
    """
    message.Clear()
    message.MergeFromString(bytes.fromhex(value.get(UNKNOWN, "")))
    for field in message.DESCRIPTOR.fields:
        if field.full_name in EMBEDDED:
            _write_embedded(message, field, value)
        elif value.get(field.json_name) is not None:
            _write_field(message, field, value[field.json_name])


def _write_embedded(message: Message, field: Any, value: dict[str, Any]) -> None:
    embedded = {
        nested.json_name: value[nested.json_name] for nested in field.message_type.fields if nested.json_name in value
    }
    if _unknown_key(field) in value:
        embedded[UNKNOWN] = value[_unknown_key(field)]
    has_no_source = field.name == _VOLUME_SOURCE and all(value[key] is None for key in value.keys() - {"name"})
    if has_no_source:
        getattr(message, field.name).SetInParent()
    elif embedded:
        write(getattr(message, field.name), embedded)


def _write_field(message: Message, field: Any, value: Any) -> None:
    target = getattr(message, field.name)
    if _is_map(field):
        _write_map(target, _map_value_field(field), value)
    elif field.is_repeated and field.message_type is None:
        target.extend(value)
    elif field.is_repeated:
        for item in value:
            _write_message(target.add(), item)
    elif field.message_type is None:
        setattr(message, field.name, value)
    else:
        _write_message(target, value)


def _write_map(entries: Any, field: Any, value: dict[str, Any]) -> None:
    for key, inner in value.items():
        if field.message_type is None:
            entries[key] = inner
        else:
            _write_message(entries[key], inner)


def _write_message(message: Any, value: Any) -> None:
    match message.DESCRIPTOR.full_name:
        case name if name == _QUANTITY:
            message.string = _ZERO if value is None else str(value)
        case name if name == _TIME:
            message.seconds = _parse_time(value)
        case _:
            message.SetInParent()
            write(message, value or {})


def _parse_time(text: str) -> int:
    """Return the seconds of a time, as written by :func:`_format_time`."""
    try:
        return int(text)
    except ValueError:
        return int(datetime.datetime.fromisoformat(text).timestamp())
