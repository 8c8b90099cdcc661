"""Has the worker processes evaluate the objects of one review."""

import asyncio
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Final

from google.rpc import error_details_pb2, status_pb2

from podlaw.answers.namespace_request import AMOUNTS
from podlaw.manifests.state import ClusterState
from podlaw.manifests.subjects import Subject
from podlaw.messages.outcome import is_own
from podlaw.messages.request_builder import request_with
from podlaw.server.access import Caller
from podlaw.server.calls import Calls
from podlaw.v1 import policy_pb2 as pb
from podlaw.webhook.messages import Review

SECONDS: Final = 0.6
"""How long the evaluation of a review can take."""

_MAX_AT_ONCE: Final = 20
"""How many requests the event loop writes without a thread: each takes a tenth of a millisecond."""

Check = tuple[Subject, ClusterState]


class NoAnswerError(Exception):
    """A review without an answer; the text says why, and ``fields`` are the invalid ones of the request."""

    fields: tuple[str, ...] = ()

    @classmethod
    def of(cls, status: status_pb2.Status) -> "NoAnswerError":
        """Return the error for the status of a call."""
        error, invalid = cls(status.message), error_details_pb2.BadRequest()
        if any(detail.Unpack(invalid) for detail in status.details):
            error.fields = tuple(violation.field for violation in invalid.field_violations)
        return error


@dataclass(frozen=True, slots=True)
class Evaluation:
    """A review, its Kubernetes version, and the time of the event loop after which nothing more is checked."""

    review: Review
    calls: Calls
    kubernetes: str
    end: float

    def request(self, check: Check, facets: Sequence[str] = (), *, orders: bool = False) -> pb.EvaluateRequest:
        """Return the request about a Pod or claim."""
        subject, state = check
        user = pb.User(username=self.review.user, groups=self.review.groups)
        wanted = pb.EvaluateRequest(kubernetes=self.kubernetes, facets=["values", *facets], user=user, orders=orders)
        return request_with(state.inputs_for(subject), wanted)

    async def verdicts(self, checks: Sequence[Check], facets: Sequence[str] = (AMOUNTS,)) -> list[pb.Verdict | None]:
        """Return the verdict for each check, None where there is no time or an error."""
        try:
            responses = await self.responses((self.request(check, facets) for check in checks), len(checks))
        except NoAnswerError as error:
            if not (facets and any(field.startswith("facets[") for field in error.fields)):
                raise
            return await self.verdicts(checks, ())  # a copy of rules that know no quotas
        return [response.verdict if response else None for response in responses]

    async def responses(self, requests: Iterable[pb.EvaluateRequest], count: int) -> list[pb.EvaluateResponse | None]:
        """Return the responses to ``count`` requests; raise :class:`NoAnswerError` if all fail."""
        if not count:
            return []

        def serialized() -> bytes:
            return pb.BatchEvaluateRequest(requests=requests).SerializeToString()

        data = await asyncio.to_thread(serialized) if count > _MAX_AT_ONCE else serialized()
        seconds = min(SECONDS, self.end - asyncio.get_running_loop().time())

        async def receive() -> bytes:
            return data

        caller = Caller("webhook", (self.review.namespace,))  # namespaces share the workers fairly
        answer = await self.calls.answer("BatchEvaluate", caller, self.review.uid, seconds, receive)
        if answer.status:
            raise NoAnswerError.of(status_pb2.Status.FromString(answer.status))
        results = pb.BatchEvaluateResponse.FromString(answer.data).results
        responses = [result.response if result.HasField("response") else None for result in results]
        if not any(responses):
            raise NoAnswerError.of(results[0].error)
        return responses


def findings_of(verdict: pb.Verdict | None, severity: "pb.Severity" = pb.SEVERITY_REFUSED) -> list[pb.Finding]:
    """Return the findings of a severity that are about the object itself."""
    findings = verdict.findings if verdict is not None else ()
    return [finding for finding in findings if finding.severity == severity and is_own(finding.name, finding.root)]
