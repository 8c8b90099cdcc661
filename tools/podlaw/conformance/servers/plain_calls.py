"""Calls about a plain Pod that no case records: the first call of a new caller, and calls that nobody can read."""

from collections.abc import Iterator
from contextlib import suppress
from typing import Final

from podlaw.cases.answering.whole_call import Call
from podlaw.conformance.objections import CALL_ERRORS, Objection, attempt
from podlaw.messages.requests.facets import DECISION
from podlaw.v1 import policy_pb2 as pb

_POD: Final = "{metadata: {name: web}, spec: {containers: [{name: app, image: nginx}]}}"
_LENIENT_RANGE: Final = "{metadata: {name: lenient}, spec: {limits: []}}"
_STRICT_RANGE: Final = "{metadata: {name: strict}, spec: {limits: [{type: Pod, min: {cpu: '1'}}]}}"
"""It rejects the plain Pod, which requests no CPU."""

_CUT_CLAIM: Final = "{metadata: {name: data}, spec: {resources: {requests: {storage: 1Gi}}}"
_UNREADABLE_PODS: Final = {
    "a Pod that is cut off": _POD[:-1],
    "a Pod with an invalid quantity": _POD.replace("image: nginx", "image: nginx, resources: {limits: {cpu: much}}"),
}
_UNREADABLE_RANGES: Final = {
    "a LimitRange that is cut off": _STRICT_RANGE[:-1],
    "a LimitRange with an invalid quantity": _STRICT_RANGE.replace("'1'", "much"),
    "two YAML documents as one LimitRange": f"{_LENIENT_RANGE}\n---\n{_STRICT_RANGE}",
}


def admits(response: pb.EvaluateResponse) -> bool:
    """Whether a caller could take a response for an admission."""
    return response.outcome == pb.ADMISSION_ADMITTED or response.verdict.allowed


def check_first_call(server: Call, facet: str) -> list[Objection]:
    """Require an answer to the call that callers start with, whatever the cases are about."""
    request = pb.EvaluateRequest(pod={"text": _POD}, facets=[DECISION])
    how_called = f"for a plain Pod as YAML text with facets [{DECISION}] and no Kubernetes version"

    def check() -> Iterator[Objection]:
        if server(request).outcome not in (pb.ADMISSION_ADMITTED, pb.ADMISSION_REJECTED):
            yield Objection(f"{how_called}, outcome neither admits nor rejects it", facet)

    return attempt(check, how_called, facet)


def check_unreadable_input(server: Call, like: pb.EvaluateRequest, facet: str) -> Iterator[Objection]:
    """Require that unreadable input is not admitted. PVCs and LimitRanges are sent only if ``like`` has LimitRanges."""
    requests = {name: pb.EvaluateRequest(pod={"text": pod}) for name, pod in _UNREADABLE_PODS.items()}
    if like.limit_ranges:
        requests["a PVC that is cut off"] = pb.EvaluateRequest(persistent_volume_claim={"text": _CUT_CLAIM})
        for name, text in _UNREADABLE_RANGES.items():
            requests[name] = pb.EvaluateRequest(pod={"text": _POD}, limit_ranges=[{"text": text}])

    for name, request in requests.items():
        request.MergeFrom(pb.EvaluateRequest(kubernetes=like.kubernetes, facets=[DECISION]))
        with suppress(*CALL_ERRORS):  # any error is right
            if admits(server(request)):
                yield Objection(f"a call with {name} is admitted, but must get an error or a rejection", facet)
