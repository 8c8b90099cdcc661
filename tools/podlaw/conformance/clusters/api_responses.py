"""Reads the facets of a case from the response of a real API server.

The requests and limits of a Pod are left out, and so are not compared, in two situations:

- The Pod is rejected, so the API server does not return it.
- A LimitRange added defaults to a Pod with ``spec.resources.limits``. The API server may then add pod-level requests
  after admission.
"""

import json
import re
from collections.abc import Mapping
from contextlib import suppress
from typing import Any, Final

from podlaw.cases.answering.facets import resources_of
from podlaw.manifests.json_path import at, text_at

_LIMIT_ERROR: Final = r"(?:(?:minimum|maximum) \S+ usage|\S+ max limit to request ratio) per "
_STAGES: Final = {
    "limitRanger": rf"\[?{_LIMIT_ERROR}",
    "resourceQuota": "(?:exceeded|failed|status unknown for) quota: ",
    "priorityClass": "no PriorityClass with name |the integer value of priority ",
    "runtimeClass": "pod rejected: (?:Pod's Overhead|RuntimeClass )|conflict: runtimeClass[.]scheduling",
    "claimResize": "only dynamically provisioned pvc can be resized",
    "podResize": "node didn't have enough allocatable resources|pod resize is only supported on linux",
    "runtimeClassCheck": "pod rejected: Pod Overhead",
    "defaulting": "quantities must |unable to parse (?:quantity|numeric part)",
}
"""A response does not name the plugin that rejects, so the beginning of the message has to tell."""

_PREFIX: Final = re.compile(r'\w+(?: "[^"]*")? is forbidden: |\w+ in version "v1" cannot be handled as a \w+: ')
_WITHOUT_VALUE: Final = ("FieldValueRequired", "FieldValueForbidden", "FieldValueTooLong", "InternalError")
"""The types of field errors whose messages do not quote the value."""

_RESOURCE_FIELD: Final = re.compile(r"^spec$|\.(?:resources|overhead|resizePolicy|sizeLimit)\b")


def admitted_facets(stored: Mapping[str, Any]) -> dict[str, Any]:
    """Return the facets that an admitted Pod or claim shows."""
    admission: dict[str, Any] = {"allowed": True, "stage": "", "errors": []}
    if stored.get("kind") != "Pod":
        return {"admission": admission}
    admission["resources"] = resources_of(stored)
    admission["annotation"] = text_at(stored, "metadata", "annotations", "kubernetes.io/limit-ranger")
    if admission["annotation"] and at(stored, ("spec", "resources", "limits")):
        del admission["resources"]  # reading the Pod from storage can add pod-level defaults that admission lacks
    return {"admission": admission, "qosClass": text_at(stored, "status", "qosClass")}


def rejection(status: Any) -> dict[str, Any] | None:
    """Return the facet ``admission`` for a Status; None if it is from something else, such as a webhook."""
    if errors := field_errors(status):
        return {"allowed": False, "stage": "validation", "errors": errors}

    message = text_at(status, "message")
    prefix = _PREFIX.match(message)
    if not prefix:
        return None

    reason = message.removeprefix(prefix[0])
    for stage, pattern in _STAGES.items():
        if re.match(pattern, reason):
            return {"allowed": False, "stage": stage, "errors": _split_errors(reason), "distinctErrors": True}
    return None


def _split_errors(reason: str) -> list[str]:
    """Split ``[first, second]``, the form in which LimitRanger reports several errors. They contain commas too."""
    if not reason.startswith("["):
        return [reason]
    return re.split(f", (?={_LIMIT_ERROR})", reason[1:-1])


def field_errors(status: Any) -> list[dict[str, str]]:
    """Return the errors of API validation in a Status."""
    if not re.match(r'\w+ "[^"]*" is invalid: ', text_at(status, "message")):
        return []
    return [
        {"field": text_at(cause, "field"), "type": text_at(cause, "reason"), "detail": _detail(cause)}
        for cause in at(status, ("details", "causes")) or ()
    ]


def is_about_other_fields(status: Any) -> bool:
    """Whether validation rejects fields that have nothing to do with resources."""
    return any(not _RESOURCE_FIELD.search(error["field"]) for error in field_errors(status))


def _detail(cause: Any) -> str:
    """Return the detail in ``TYPE: VALUE: DETAIL``."""
    text = text_at(cause, "message").partition(": ")[2]
    if text_at(cause, "reason") not in _WITHOUT_VALUE:
        with suppress(ValueError):  # before Kubernetes 1.34, structures are in Go's syntax
            _, value_end = json.JSONDecoder().raw_decode(text)
            text = text[value_end:]
        text = text.partition(": ")[2]
    return text.partition("\n")[0]
