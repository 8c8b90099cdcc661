"""Copies conclusions of the rules into the protobuf fields of the same names.

For example, ``{"podCount": 3, "because": "..."}`` sets ``pod_count`` and ``reason`` of an ``EvictionRank``.
"""

from collections.abc import Mapping
from functools import cache
from typing import Any, Final

from google.protobuf.message import Message

from podlaw.v1 import policy_pb2 as pb

_RENAMED_FIELDS: Final = {
    "because": "reason",
    "most": "limit",
    "qosReason": "reason",
    "memoryMaxBytes": "memoryLimitBytes",
}
"""The fields that have another name in the messages than in the rules."""

DECISIONS: Final = {True: pb.DECISION_YES, False: pb.DECISION_NO, None: pb.DECISION_UNKNOWN}
_NESTED: Final = (dict, list)


def fill_message(message: Message, values: Mapping[str, Any]) -> None:
    """Set the fields of a message from conclusions; what it has no field for is left out."""
    fields = _fields_of(message.DESCRIPTOR)
    for name, value in values.items():
        if name not in fields or value is None:
            continue
        field, is_repeated, has_messages = fields[name]

        if not isinstance(value, _NESTED):
            setattr(message, field, value)
        elif isinstance(value, dict) and is_repeated:  # protobuf counts a map as a repeated field
            getattr(message, field).update(value)
        elif isinstance(value, dict):
            fill_message(getattr(message, field), value)
        elif has_messages:
            for item in value:
                fill_message(getattr(message, field).add(), item)
        else:
            getattr(message, field).extend(value)


@cache
def _fields_of(descriptor: Any) -> dict[str, tuple[str, bool, bool]]:
    """Map the names in the rules to a message's fields, each as ``(name, is_repeated, has_messages)``."""
    by_json_name = descriptor.fields_by_camelcase_name
    fields = {}
    for name in (*by_json_name, *_RENAMED_FIELDS):
        json_name = _RENAMED_FIELDS.get(name, name)
        if field := by_json_name.get(json_name):
            fields[name] = field.name, field.is_repeated, bool(field.message_type)
    return fields
