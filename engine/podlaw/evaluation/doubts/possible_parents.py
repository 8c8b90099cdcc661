"""Doubts the admission of a Pod whose topmost workload is not known, as for the Pod of a Job that was not sent."""

from collections.abc import Iterator
from dataclasses import replace

from podlaw.engine.input_adapter import NOT_CHECKED
from podlaw.engine.verdict import new_warning
from podlaw.evaluation.doubts.withdrawal import Claim, Doubt
from podlaw.evaluation.state import Call
from podlaw.manifests.json_path import at, changed, items_at, text_at
from podlaw.manifests.objects.names import UNCONFIRMED
from podlaw.messages.requests.request import admission_request
from podlaw.messages.responses.findings import finding_message
from podlaw.messages.responses.outcome import is_rejected
from podlaw.v1 import policy_pb2 as pb

_REFERENCES = ("owner", "metadata", "ownerReferences")


def check_owner(call: Call, response: pb.EvaluateResponse) -> Iterator[Doubt]:
    """Withdraw the admission if the Pod is rejected under a workload that may have created its owner."""
    parents = [parent for parent in items_at(call.request.inputs, *_REFERENCES) if at(parent, (UNCONFIRMED,))]
    if not parents or not call.policy.outline.has_house_rules or is_rejected(response.verdict):
        return

    request = admission_request(call.message, call.request, call.policy)
    for parent in parents:
        inputs = changed(request.inputs, _REFERENCES, [parent | {"controller": True}])
        if rejections := call.policy.evaluate(replace(request, inputs=inputs), call.is_cancelled).refusals:
            rule = rejections[0].name
            kind, parent_kind = text_at(inputs, "owner", "kind"), text_at(parent, "kind")
            text = f"its {kind} may belong to a {parent_kind}, and {rule} would then reject it: check that {kind} too"
            yield Doubt(finding_message(new_warning(text, NOT_CHECKED, {"undecidedRule": rule})), Claim.ADMISSION)
            return
