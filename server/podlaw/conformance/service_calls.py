"""Repeats recorded calls through the service's ``Evaluate``, in this process or on a server.

The service does more than the rules: it supplies the time and the owner, and leaves an object unchecked if the rules
cannot see all of it. So ``cases replay``, ``cases record`` and ``rules diff`` all ask here.
"""

import re
from collections.abc import Callable
from contextlib import suppress
from typing import Any, Final, TypeVar

from podlaw.analysis.own_notes import without_notes
from podlaw.conformance.facets import Answered
from podlaw.conformance.format import Case
from podlaw.conformance.masking import has_mask
from podlaw.conformance.messages import read_verdict
from podlaw.conformance.request_messages import request_message
from podlaw.conformance.whole_call import Call, local_call
from podlaw.engine import Policy, Request, RequestError, Verdict
from podlaw.messages import typed
from podlaw.messages.lost_reads import MESSAGES, sent_objects
from podlaw.messages.objects import read
from podlaw.v1 import policy_pb2 as pb

_Result = TypeVar("_Result")

_TYPED_FORMS: Final = {field.message_type: field.name for field in pb.KubernetesObject.DESCRIPTOR.fields}

_UNUSED_TAG: Final = bytes.fromhex("fa7f")
"""Begins a string in the field 2047, which no message of Kubernetes has."""


class ServiceCalls:
    """The calls for one case: at the logged time, and with the objects in the form in which they were sent."""

    def __init__(self, service: Policy | Call, case: Case | None = None) -> None:
        """``service`` is a policy for this process, or a function that calls a server."""
        self._policy = service if isinstance(service, Policy) else None
        self._evaluate = local_call(service) if isinstance(service, Policy) else service
        self._time = re.sub(r"\.\d+", "", case.time) if case else ""  # the service gives the rules whole seconds
        self._typed = case.typed if case else ()
        self.responses: list[pb.EvaluateResponse] = []
        self.supplied_time = ""
        """The time that the rules have read, if it is not among the inputs."""

    def call(self, message: pb.EvaluateRequest) -> pb.EvaluateResponse:
        """Return the response to a message."""
        self._restore_typed_objects(message)
        message.time = message.time or self.supplied_time
        response = self._evaluate(message)
        if response.time:  # the rules read the time, so the service has filled in the present one
            self.supplied_time = message.time = self._time or response.time
            response = self._evaluate(message)
        self.responses.append(response)
        return response

    def ask(self, request: Request) -> Answered:
        """Return the verdict on a request, for the facets of a case."""
        return self.verdict(request, read_verdict)

    def verdict(self, request: Request, convert: Callable[[pb.Verdict], _Result]) -> _Result | Verdict:
        """Return the converted verdict of the service, or that of the rules if ``Evaluate`` cannot express the request.

        A call cannot have as many LimitRanges as a case, nor podlaw's own notes on the Pods of a logged question.
        If the input is invalid, the rules raise the error, with the names that a case has for the fields.
        """
        if self._policy is None:
            return convert(self.call(request_message(request)).verdict)
        has_notes = request.question and without_notes(request.inputs, self._policy) != request.inputs
        if not has_notes:
            with suppress(RequestError):
                return convert(self.call(request_message(request)).verdict)
        return self._policy.evaluate(request)

    def _restore_typed_objects(self, message: pb.EvaluateRequest) -> None:
        for name in self._typed:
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
        return (_UNUSED_TAG + bytes([len(value)]) + value.encode()).hex()
    return value
