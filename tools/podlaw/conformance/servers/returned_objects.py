"""The Pod or PVC that a caller stores after a call: the one that is returned, or the one to which the patch leads."""

import json
from collections.abc import Iterator
from typing import Any, Final

import jsonpatch
from google.protobuf.message import Message

from podlaw.conformance.case_files.amounts import is_same_amount
from podlaw.conformance.comparison import Difference, differing_paths, in_recorded_order
from podlaw.engine.inspection import without_unknown_fields
from podlaw.engine.values.quantity import QuantityError, from_json
from podlaw.messages.requests.objects import read
from podlaw.messages.requests.request import OBJECTS
from podlaw.messages.requests.typed import UNKNOWN
from podlaw.v1 import policy_pb2 as pb

_DISCARDED: Final = ("apiVersion", "kind", "status")
"""The API server does not take these fields from a request, so a patch does no harm there."""


class PatchError(Exception):
    """A JSON Patch that does not fit its object."""


def object_field(request: pb.EvaluateRequest) -> str:
    """Return the name of the field with the Pod or PVC; "" if a request has neither."""
    return next(filter(request.HasField, OBJECTS), "")


def decode_object(holder: Message, field: str) -> Any:
    """Return the object in a field of a request or a verdict."""
    return read(getattr(holder, field), *OBJECTS[field], [])


def apply_patch(verdict: pb.Verdict, sent: Any) -> Any:
    """Return the object to which the patch of a verdict leads; raise :class:`PatchError` if there is none."""
    try:
        operations = json.loads(verdict.json_patch or "[]")
        return jsonpatch.JsonPatch(operations).apply(sent) if operations != [] else sent
    except (jsonpatch.JsonPatchException, jsonpatch.JsonPointerException, LookupError, TypeError, ValueError) as error:
        raise PatchError(str(error)) from None


def object_differences(expected: Any, answered: Any) -> Iterator[Difference]:
    """Yield where two objects differ, apart from the differences that decoding alone causes."""
    if expected != answered:
        yield from differing_paths("", expected, written_like(expected, answered), by_element=True)


def stored_part(value: Any, field: str) -> Any:
    """Return an object without the fields that the API server would discard, such as misspelled ones."""
    if not isinstance(value, dict):
        return value
    return without_unknown_fields(
        {key: inner for key, inner in value.items() if key not in _DISCARDED}, OBJECTS[field][1]
    )


def written_like(expected: Any, answered: Any) -> Any:
    """Return a value without the differences that decoding alone causes, since no server has to repeat them."""
    if expected == answered:
        return expected
    if isinstance(expected, list) and isinstance(answered, list):
        return [*map(written_like, expected, answered, strict=False), *answered[len(expected) :]]
    if not isinstance(expected, dict) or not isinstance(answered, dict):
        return expected if _decodes_to(answered, expected) else answered

    fields = {}
    for key in expected | answered:
        is_empty = _is_empty(expected.get(key)) and _is_empty(answered.get(key))
        if is_empty or key.startswith(UNKNOWN):  # no patch touches the unknown fields of a typed message
            if key in expected:
                fields[key] = expected[key]
        elif key in answered:
            fields[key] = written_like(expected.get(key), answered[key])
    return fields


def _decodes_to(written: Any, decoded: Any) -> bool:
    """Whether decoding turns one quantity into another, such as ``0.5`` into ``500m``, or ``1500u`` into ``2m``."""
    if isinstance(written, str) and isinstance(decoded, str) and in_recorded_order(decoded, written) == decoded:
        return True  # LimitRanger's annotation has no fixed order
    try:
        return is_same_amount(written, decoded) or is_same_amount(from_json(written).rounded().text, decoded)
    except QuantityError:
        return False


def _is_empty(value: Any) -> bool:
    if isinstance(value, dict):
        return all(map(_is_empty, value.values()))
    return value in (None, [])
