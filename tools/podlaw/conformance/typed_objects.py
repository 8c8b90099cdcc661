"""Turns the manifests of a logged case back into the protobuf messages that the caller sent.

A typed message has fewer fields than a manifest, so the service can answer differently for it.
"""

from collections.abc import Iterable
from contextlib import suppress
from typing import Any, Final

from podlaw.cases.masking import has_mask
from podlaw.evaluation.doubts.lost_reads import MESSAGES, sent_objects
from podlaw.messages.requests import typed
from podlaw.messages.requests.objects import read
from podlaw.v1 import policy_pb2 as pb

_TYPED_FORMS: Final = {field.message_type: field.name for field in pb.KubernetesObject.DESCRIPTOR.fields}

_UNUSED_TAG: Final = bytes.fromhex("fa7f")
"""Begins a string in the field 2047, which no message of Kubernetes has."""


def encode_unknown_field(text: str) -> bytes:
    """Return the bytes of a field that no message has, with a short text as its value."""
    return _UNUSED_TAG + bytes([len(text)]) + text.encode()  # protobuf's tag, length and content


def restore_typed_objects(message: pb.EvaluateRequest, input_names: Iterable[str]) -> None:
    """Replace the manifests of the named inputs with typed messages, in place."""
    for name in input_names:
        objects = sent_objects(message)[name]
        if name in ("pod", "persistentVolumeClaim"):
            objects.append(message.old_object)
        for sent in objects:
            if sent.manifest:
                _make_typed(sent, _TYPED_FORMS[MESSAGES[name].DESCRIPTOR])


def _make_typed(sent: pb.KubernetesObject, form: str) -> None:
    """Replace a manifest with a typed message. It stays a manifest if it does not fit, as with a mask for a number."""
    converted = pb.KubernetesObject()
    with suppress(AttributeError, TypeError, ValueError):
        typed.write(getattr(converted, form), _with_unknown_fields(read(sent, "", "", [])))
        sent.CopyFrom(converted)


def _with_unknown_fields(value: Any, key: str = "") -> Any:
    """Turn the masks of unknown fields into unknown fields again, so that an update still changes the same ones."""
    if isinstance(value, dict):
        return {name: _with_unknown_fields(inner, name) for name, inner in value.items()}
    if isinstance(value, list):
        return [_with_unknown_fields(item) for item in value]
    if isinstance(value, str) and key.startswith(typed.UNKNOWN) and has_mask(value):
        return encode_unknown_field(value).hex()
    return value
