"""Puts the rejections of a verdict together, as the API server does in the message of its error.

The rules word each rejection. Only the frame around them is here, which is the same for all kinds of objects:

    403   pods "web" is forbidden: [MESSAGE, MESSAGE]
    422   Pod "web" is invalid: FIELD: Invalid value: "350m": MESSAGE
    400   Pod in version "v1" cannot be handled as a Pod: MESSAGE
"""

from collections.abc import Mapping
from http import HTTPStatus
from typing import Any, Final

from podlaw.manifests.json_path import text_at
from podlaw.messages.responses.findings import object_at
from podlaw.v1 import policy_pb2 as pb

_ERROR_TYPES: Final = {
    "FieldValueInvalid": "Invalid value",
    "FieldValueNotSupported": "Unsupported value",
    "FieldValueDuplicate": "Duplicate value",
    "FieldValueNotFound": "Not found",
}
_ERROR_TYPES_WITHOUT_VALUE: Final = {"FieldValueRequired": "Required value", "FieldValueForbidden": "Forbidden"}


def rejection_message(verdict: pb.Verdict, inputs: Mapping[str, Any]) -> str:
    """Return the whole message for a verdict that rejects; if it rejects several objects, that for the first."""
    reported = [finding for finding in verdict.findings[:] if finding.reported]
    root = reported[0].root if reported else ""
    errors = list(dict.fromkeys(_error_text(finding) for finding in reported if finding.root == root))
    text = errors[0] if len(errors) == 1 else f"[{', '.join(errors)}]"

    kind, value = object_at(root, inputs)
    name = text_at(value, "metadata", "name") or text_at(value, "metadata", "generateName")
    match verdict.code:
        case HTTPStatus.BAD_REQUEST:
            return f'{kind} in version "v1" cannot be handled as a {kind}: {text}'
        case HTTPStatus.UNPROCESSABLE_ENTITY:
            return f'{kind} "{name}" is invalid: {text}'
        case _:
            return f'{kind.lower()}s "{name}" is forbidden: {text}'


def _error_text(finding: pb.Finding) -> str:
    if finding.type in _ERROR_TYPES:
        details = finding.explanation
        bad_value = details.more.get("badValue") or (details.observed and f'"{details.observed}"')
        parts = [finding.field, _ERROR_TYPES[finding.type], bad_value, finding.message]
    else:
        parts = [finding.field, _ERROR_TYPES_WITHOUT_VALUE.get(finding.type, ""), finding.message]
    return ": ".join(filter(None, parts))
