"""Warns about the LimitRanges and ResourceQuotas of a request that were probably sent by mistake.

These are remarks on the request, not on the object, so they come with every facet and under any rules.
"""

from collections.abc import Iterator
from typing import Any, Final

from podlaw.evaluation.doubts.withdrawal import Doubt
from podlaw.evaluation.state import Call
from podlaw.manifests.json_path import at, text_at
from podlaw.manifests.objects.names import object_name
from podlaw.messages.responses.outcome import warning_message
from podlaw.v1 import policy_pb2 as pb

OTHER_NAMESPACE: Final = "inputs/limit-range-of-another-namespace"
WITHOUT_STATUS: Final = "inputs/quota-without-status"


def check_constraints(call: Call, _: pb.EvaluateResponse) -> Iterator[Doubt]:
    """For a Pod or claim, warn of each LimitRange of another namespace, and each ResourceQuota without a status."""
    inputs = call.request.inputs
    subject = inputs.get("pod") or inputs.get("persistentVolumeClaim")
    if not subject:
        return

    namespace = text_at(subject, "metadata", "namespace") or text_at(inputs, "namespace", "metadata", "name")
    if namespace:
        for index, limit_range in enumerate(inputs.get("limitRanges", ())):
            range_namespace = text_at(limit_range, "metadata", "namespace")
            if range_namespace not in ("", namespace):
                text = (
                    f"is in namespace {range_namespace}, but was applied to an object in {namespace}: "
                    f"send the LimitRanges of {namespace}"
                )
                yield _warning(OTHER_NAMESPACE, f"limitRanges[{index}]", "LimitRange", limit_range, text)

    for index, quota in enumerate(inputs.get("resourceQuotas", ())):
        if lacks_status(quota):
            text = "has no status.hard, so it limits nothing: send it as the cluster has it, with its status"
            yield _warning(WITHOUT_STATUS, f"resourceQuotas[{index}]", "ResourceQuota", quota, text)


def lacks_status(quota: Any) -> bool:
    """Whether Kubernetes does not enforce a ResourceQuota yet."""
    return not at(quota, ("status", "hard")) and bool(at(quota, ("spec", "hard")))


def _warning(name: str, root: str, kind: str, value: Any, problem: str) -> Doubt:
    text = f"{kind} {text_at(value, 'metadata', 'name') or root} {problem}"
    return Doubt(warning_message(name, text, root=root, object=object_name(value, kind)._asdict()))
