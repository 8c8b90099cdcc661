"""Reads the LimitRanges and ResourceQuotas of a request, and skips those of other namespaces.

The rules get only the rest, so they count differently from the caller: if the first of two LimitRanges is skipped,
their ``limitRanges[0]`` is the caller's ``limitRanges[1]``.
"""

import re
from collections.abc import Mapping, Sequence
from typing import Any, Final, NamedTuple

from google.protobuf.message import Message

from podlaw.engine import FieldViolation
from podlaw.manifests.json_path import text_at
from podlaw.manifests.problems.reasons import TOO_MANY
from podlaw.messages.requests.objects import read_limit
from podlaw.v1 import policy_pb2 as pb

MAX_CONSTRAINTS: Final = 256
CONSTRAINT_KINDS: Final = {"limitRanges": "LimitRange", "resourceQuotas": "ResourceQuota"}
"""The kinds, by input."""

_POSITION: Final = re.compile(r"(\w+)\[(\d+)\]")


class Skipped(NamedTuple):
    """A constraint of another namespace, with its position in the request."""

    input: str
    position: int
    value: Any


def namespace_of(inputs: Mapping[str, Any]) -> str:
    """Return the namespace of the Pod or claim; "" if the request has no such object, or names none."""
    subject = inputs.get("pod") or inputs.get("persistentVolumeClaim")
    if not subject:
        return ""
    return text_at(subject, "metadata", "namespace") or text_at(inputs, "namespace", "metadata", "name")


def read_constraints(
    sent: Sequence[pb.KubernetesObject], name: str, namespace: str, errors: list[FieldViolation], skipped: list[Skipped]
) -> list[Any]:
    """Return the input ``name`` for an object in ``namespace``, and add the other constraints to ``skipped``."""
    applying = []
    for position, constraint in enumerate(sent[:]):
        value = read_limit(constraint, f"{name}[{position}]", CONSTRAINT_KINDS[name], errors)
        if namespace and text_at(value, "metadata", "namespace") not in ("", namespace):
            skipped.append(Skipped(name, position, value))
            continue
        applying.append(value)
        if len(applying) > MAX_CONSTRAINTS:
            text = f"has more than {MAX_CONSTRAINTS} objects that apply: send fewer, or name the object's namespace"
            errors.append(FieldViolation(name, text, TOO_MANY))
            return []
    return applying


def path_as_sent(path: str, skipped: Sequence[Skipped]) -> str:
    """Return a path in the inputs of the rules with the position that its object has in the request."""
    match = _POSITION.match(path)
    if match is None:
        return path
    name, position = match[1], int(match[2])
    for constraint in skipped:
        if constraint.input == name and constraint.position <= position:
            position += 1
    return f"{name}[{position}]{path[match.end() :]}"


def restore_positions(message: Message, skipped: Sequence[Skipped]) -> None:
    """Apply :func:`path_as_sent` to the roots of findings and the sources of values, anywhere in a response."""
    for field, value in message.ListFields():
        if field.name in ("root", "source"):
            setattr(message, field.name, path_as_sent(value, skipped))
        elif field.message_type and not isinstance(value, Mapping):
            parts = value if field.is_repeated else [value]
            for part in parts:
                restore_positions(part, skipped)
