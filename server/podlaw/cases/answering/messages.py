"""Reads the verdict in a response of the service, so that recorded cases can be compared with it or made of it."""

import json
from collections.abc import Mapping
from typing import Any, Final

from google.protobuf import json_format

from podlaw.analysis.orders import RANDOM_ORDER
from podlaw.engine import Verdict
from podlaw.engine.values.records import Record
from podlaw.evaluation.doubts.injected_sidecars import INJECTED
from podlaw.evaluation.doubts.lost_reads import LOST_FIELD
from podlaw.evaluation.doubts.older_kubelet import OLDER_KUBELET
from podlaw.evaluation.doubts.placeholder_containers import PLACEHOLDER
from podlaw.evaluation.doubts.suspect_constraints import OTHER_NAMESPACE, WITHOUT_STATUS
from podlaw.evaluation.doubts.unknown_requests import UNKNOWN_OVERHEAD
from podlaw.messages.requests.nearest_version import NEAREST_VERSION
from podlaw.messages.requests.objects import read
from podlaw.messages.requests.request import OBJECTS
from podlaw.messages.responses.outcome import is_rejected
from podlaw.v1 import policy_pb2 as pb

_NOT_FROM_RULES: Final = (
    RANDOM_ORDER.finding,
    NEAREST_VERSION,
    OLDER_KUBELET,
    OTHER_NAMESPACE,
    WITHOUT_STATUS,
    UNKNOWN_OVERHEAD,
    INJECTED,
    PLACEHOLDER,
    LOST_FIELD,
)
"""The warnings that the service adds to a verdict."""


class Message(Record, frozen=True):
    """The verdict of a server, with the attributes of a verdict from this process."""

    is_rejected: bool
    stage: str
    refusals: tuple[pb.Finding, ...]
    warnings: tuple[pb.Finding, ...]
    conclusions: Mapping[str, Any]
    objects: Mapping[str, Any]
    patches: Mapping[str, list[dict[str, Any]]]


Answered = Verdict | Message
"""A verdict from this process or from a server."""


def read_verdict(verdict: pb.Verdict) -> Message:
    """Return the verdict; the objects in it are converted to JSON."""
    beyond_admission = {*_NOT_FROM_RULES, *(finding.name for finding in verdict.on_node.findings)}
    refusals = [finding for finding in verdict.findings if finding.severity == pb.SEVERITY_REFUSED]
    warnings = [finding for finding in verdict.findings if finding.severity == pb.SEVERITY_WARNING]
    objects = _read_objects(verdict)
    return Message(
        is_rejected=is_rejected(verdict),
        stage=verdict.stage,
        refusals=tuple(refusal for refusal in refusals if refusal.reported),
        warnings=tuple(warning for warning in warnings if warning.name not in beyond_admission),
        conclusions=_read_conclusions(verdict),
        objects=objects,
        patches={name: json.loads(verdict.json_patch) for name in objects if verdict.json_patch},
    )


def _read_conclusions(verdict: pb.Verdict) -> dict[str, Any]:
    if not verdict.HasField("conclusions"):
        return {}
    typed = json_format.MessageToDict(verdict.conclusions, always_print_fields_with_no_presence=True)
    others = {name: json.loads(conclusion.json) for name, conclusion in verdict.conclusions.more.items()}
    return typed | others


def _read_objects(verdict: pb.Verdict) -> dict[str, Any]:
    objects = {}
    for field_name, (input_name, kind) in OBJECTS.items():
        if verdict.HasField(field_name):
            objects[input_name] = read(getattr(verdict, field_name), input_name, kind, [])
    return objects
