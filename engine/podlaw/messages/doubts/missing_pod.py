"""Warns about a request that was meant to have a Pod, but has none.

Such a request validates its LimitRanges and ResourceQuotas, so its outcome is usually "admitted". Some clients drop a
misspelt key such as ``Pod`` without an error.
"""

from typing import Final

from podlaw.v1 import policy_pb2 as pb

MISSING_POD: Final = "inputs/missing-pod"

_POD_FACETS: Final = frozenset(
    (
        *("jsonPatch", "values", "qosClass", "annotation", "defaultsInForce", "quotaRoom"),
        *("podRequests", "podLimits", "limitRangerPodRequests", "limitRangerPodLimits"),
        *("fits", "fitReasons", "fitResources", "emptyDirMemorySize"),
    )
)
"""The facets that say nothing about a LimitRange or ResourceQuota."""


def warn_of_pod_facet(request: pb.EvaluateRequest, verdict: pb.Verdict) -> None:
    """Add the warning if a request without a Pod or claim has a facet about one."""
    if _has_subject(request):
        return
    if facet := next((facet for facet in request.facets if facet in _POD_FACETS), ""):
        _warn(verdict, f"the request asks for {facet}, but has no Pod")


def is_empty_entry(request: pb.EvaluateRequest) -> bool:
    """Whether a request of a batch has nothing to evaluate, before it gets the LimitRanges of the batch."""
    if _has_subject(request):
        return False
    return not (request.limit_ranges or request.resource_quotas or request.objects or request.HasField("node"))


def warn_of_empty_entry(verdict: pb.Verdict) -> None:
    """Add the warning to the verdict on an empty request of a batch, unless one of its facets has caused it."""
    if all(finding.name != MISSING_POD for finding in verdict.findings):
        _warn(verdict, "this request of the batch has no Pod")


def _has_subject(request: pb.EvaluateRequest) -> bool:
    return request.HasField("pod") or request.HasField("persistent_volume_claim")


def _warn(verdict: pb.Verdict, cause: str) -> None:
    text = f"{cause}, so only the LimitRanges and quotas were validated: send the Pod in the field `pod`"
    verdict.findings.add(name=MISSING_POD, severity=pb.SEVERITY_WARNING, summary=text, message=text)
