"""Adds to the response about an update what the house rules for new objects have against it."""

from collections.abc import Sequence

from podlaw.engine import Policy
from podlaw.manifests.units.state import NOT_CHECKED
from podlaw.messages.requests.facets import ON_NODE, shorten
from podlaw.messages.responses.outcome import rejections_among, settle_outcome
from podlaw.v1 import policy_pb2 as pb


def add_objections(
    response: pb.EvaluateResponse, objections: Sequence[pb.Finding], message: pb.EvaluateRequest, policy: Policy
) -> None:
    """Put findings before the warnings of a verdict that rejects nothing, and decide its outcome again."""
    verdict = response.verdict
    rejections = rejections_among(objections)
    if rejections:
        verdict.stage = rejections[0].stage
        verdict.code = next(stage.code for stage in policy.outline.policy.stages if stage.name == verdict.stage)
    for rejection in rejections:  # the rejections that only a new object gets may have come first
        rejection.reported = rejection.stage == verdict.stage

    known = {finding.summary for finding in verdict.findings if finding.name == NOT_CHECKED}
    for finding in reversed(objections):
        if finding.summary not in known:
            verdict.findings.insert(0, finding)
    verdict.digest = ""
    settle_outcome(response)
    if ON_NODE in message.facets:
        shorten(verdict, keeps_details=bool(message.trace))
