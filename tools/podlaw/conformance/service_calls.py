"""Repeats recorded calls through the service's ``Evaluate``, in this process or on a server.

The service does more than the rules: it supplies the time and the owner, and leaves an object unchecked if the rules
cannot see all of it. So ``cases replay``, ``cases record`` and ``rules diff`` all ask here.
"""

import re
from collections.abc import Callable
from contextlib import suppress
from typing import NamedTuple

from podlaw.analysis.node_aliases import with_aliases
from podlaw.analysis.own_notes import without_notes
from podlaw.cases.answering.messages import Answered, read_verdict
from podlaw.cases.answering.own_facets import OWN_FACETS
from podlaw.cases.answering.request_messages import request_message
from podlaw.cases.answering.whole_call import Call, local_call
from podlaw.conformance.case_files.format import Case
from podlaw.conformance.typed_objects import restore_typed_objects
from podlaw.engine import Policy, Request, RequestError, Verdict
from podlaw.messages.responses.outcome import why_not_checked
from podlaw.v1 import policy_pb2 as pb


class Exchange(NamedTuple):
    """A request with its response, and the function that can ask the same service again."""

    request: pb.EvaluateRequest
    response: pb.EvaluateResponse
    send: Call
    has_own_facets: bool
    """Whether the case records what podlaw itself has answered, such as the outcome."""


class ServiceCalls:
    """The calls for one case: at the logged time, and with the objects in the form in which they were sent."""

    def __init__(self, service: Policy | Call, case: Case | None = None) -> None:
        """``service`` is a policy for this process, or a function that calls a server."""
        self._policy = service if isinstance(service, Policy) else None
        self._send = local_call(service) if isinstance(service, Policy) else service
        self._logged_time = re.sub(r"\.\d+", "", case.time) if case else ""  # the service gives the rules whole seconds
        self._typed = case.typed if case else ()
        self._has_own_facets = case is not None and not OWN_FACETS.isdisjoint(case.expect)
        self.exchanges: list[Exchange] = []
        self.supplied_time = ""
        """The time that the rules have read, if it is not among the inputs."""
        self.reason = ""
        """Why one of the answers so far leaves its object unchecked; "" if none does."""

    def call(self, message: pb.EvaluateRequest) -> pb.EvaluateResponse:
        """Fill in the typed objects and the time of a message, and return the response to it."""
        restore_typed_objects(message, self._typed)
        message.time = message.time or self.supplied_time
        response = self._send(message)
        if response.time:  # the rules read the time, so the service has filled in the present one
            self.supplied_time = message.time = self._logged_time or response.time  # further calls get it, too
            response = self._send(message)
        if response.outcome == pb.ADMISSION_NOT_CHECKED and not self.reason:
            self.reason = response.reason or "the response gives no reason"
        self.exchanges.append(Exchange(message, response, self._send, self._has_own_facets))
        return response

    def ask(self, request: Request) -> Answered:
        """Return the verdict on a request, for the facets of a case."""
        return self.verdict(request, read_verdict)

    def verdict[Result](self, request: Request, convert: Callable[[pb.Verdict], Result]) -> Result | Verdict:
        """Return the converted verdict of the service, or that of the rules if ``Evaluate`` cannot express the request.

        A call cannot have as many LimitRanges as a case, nor podlaw's own notes on the Pods of a logged question.
        If the input is invalid, the rules raise the error, with the names that a case has for the fields.
        """
        if self._policy is None:
            return convert(self.call(request_message(request)).verdict)
        has_internal_notes = request.question and without_notes(request.inputs, self._policy) != request.inputs
        if not has_internal_notes:
            with suppress(RequestError):
                return convert(self.call(request_message(request)).verdict)
        verdict = self._policy.evaluate(with_aliases(self._policy, request))
        if not request.question and not self.reason:  # the answer to a question has no outcome
            self.reason = why_not_checked(verdict)
        return verdict
