"""Warns about the LimitRanges and ResourceQuotas of a request that limit nothing.

These are remarks on the request, not on the object, so they come with every facet and under any rules.
"""

from collections.abc import Iterator
from typing import Any, Final

from podlaw.evaluation.doubts.withdrawal import Doubt
from podlaw.evaluation.state import Call
from podlaw.manifests.json_path import at, text_at
from podlaw.manifests.objects.names import object_name
from podlaw.messages.requests.constraints import CONSTRAINT_KINDS, namespace_of, path_as_sent
from podlaw.messages.responses.outcome import warning_message
from podlaw.v1 import policy_pb2 as pb

OTHER_NAMESPACE: Final = "inputs/other-namespace"
WITHOUT_STATUS: Final = "inputs/quota-without-status"

_MAX_NAMED: Final = 5


def check_constraints(call: Call, _: pb.EvaluateResponse) -> Iterator[Doubt]:
    """For a Pod or claim, warn of each ResourceQuota without a status."""
    inputs = call.request.inputs
    if "pod" not in inputs and "persistentVolumeClaim" not in inputs:
        return
    for index, quota in enumerate(inputs.get("resourceQuotas", ())):
        if lacks_status(quota):
            root = path_as_sent(f"resourceQuotas[{index}]", call.skipped)
            name = object_name(quota, "ResourceQuota")
            problem = "has no status.hard, so it limits nothing: send it as the cluster has it, with its status"
            text = f"ResourceQuota {name.name or root} {problem}"
            yield Doubt(warning_message(WITHOUT_STATUS, text, root=root, object=name._asdict()))


def check_skipped(call: Call, _: pb.EvaluateResponse) -> Iterator[Doubt]:
    """Say in one warning which constraints were skipped, because they are in other namespaces."""
    if not call.skipped:
        return
    titles = []
    for skipped in call.skipped[:_MAX_NAMED]:
        metadata = skipped.value["metadata"]
        titles.append(f"{CONSTRAINT_KINDS[skipped.input]} {metadata['namespace']}/{text_at(metadata, 'name')}")
    rest = f" and {len(call.skipped) - _MAX_NAMED} more" if len(call.skipped) > _MAX_NAMED else ""
    namespace = namespace_of(call.request.inputs)
    text = f"the object is in namespace {namespace}, so podlaw skipped {', '.join(titles)}{rest}"

    first = call.skipped[0]
    name = object_name(first.value, CONSTRAINT_KINDS[first.input])
    yield Doubt(warning_message(OTHER_NAMESPACE, text, root=f"{first.input}[{first.position}]", object=name._asdict()))


def lacks_status(quota: Any) -> bool:
    """Whether Kubernetes does not enforce a ResourceQuota yet."""
    return not at(quota, ("status", "hard")) and bool(at(quota, ("spec", "hard")))
