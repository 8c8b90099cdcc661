"""Keeps a stored Pod from getting the defaults that its namespace or its RuntimeClass did not have at its creation.

Suppose that a Pod requests no memory, and that its namespace later gets a LimitRange with a default request of 4Gi.
Evaluated as a new one, the Pod gets these 4Gi. It then seems to break a cap of 2Gi already, which would excuse a resize
to 3Gi.
"""

from collections.abc import Collection
from typing import Any, Final, NamedTuple

from podlaw.evaluation.updates import as_written
from podlaw.manifests.json_path import at, changed, items_at, steps_of
from podlaw.manifests.units.subjects import LIMIT_RANGE, POD
from podlaw.messages.requests.objects import encode_like, read
from podlaw.v1 import policy_pb2 as pb

_OVERHEAD: Final = ("spec", "overhead")
_RANGE_FIELDS: Final = {"limits": ("default", "max"), "requests": ("defaultRequest", "min")}
"""The fields of a LimitRange that lead to a default. A container that lacks a request also lacks the limit."""


class LateDefault(NamedTuple):
    """An amount that the containers of a new Pod get and a stored one lacks, such as ``requests`` and ``memory``."""

    requirement: str
    resource: str


def find_late_defaults(pod: Any, verdict: pb.Verdict) -> set[LateDefault]:
    """Return the amounts that the rules have filled in, and that the containers of a Pod lack."""
    lacking = as_written.amounts_in(verdict).keys() - as_written.amounts_of(pod).keys()
    filled = {steps_of(amount.path) for amount in verdict.values if amount.origin.kind == pb.ORIGIN_KIND_FILLED}
    return {LateDefault(requirement=str(path[-2]), resource=str(path[-1])) for path in lacking & filled}


def remove_late_defaults(request: pb.EvaluateRequest, late: Collection[LateDefault]) -> None:
    """Remove some defaults from the LimitRanges of a request. The others stay, to explain what the Pod did get."""
    if not late:
        return
    amounts = [(field, resource) for requirement, resource in late for field in _RANGE_FIELDS[requirement]]
    for sent in request.limit_ranges:
        limit_range = read(sent, "limit_ranges", LIMIT_RANGE, [])
        sent.CopyFrom(encode_like(sent, _without_amounts(limit_range, amounts)))


def keep_overhead(request: pb.EvaluateRequest) -> None:
    """Keep a Pod without an overhead from getting that of its class. The class stays, for the rules that read it."""
    if not request.HasField("runtime_class"):
        return
    of_class = at(read(request.runtime_class, "runtime_class", "RuntimeClass", []), ("overhead", "podFixed"))
    pod = read(request.pod, "pod", POD, [])
    if of_class and not at(pod, _OVERHEAD):
        zeros = dict.fromkeys(of_class, "0")  # only an empty overhead is filled in
        request.pod.CopyFrom(encode_like(request.pod, changed(pod, _OVERHEAD, zeros)))


def _without_amounts(limit_range: Any, amounts: Collection[tuple[str, str]]) -> Any:
    """Return a LimitRange whose items for containers lack some amounts, such as ``max`` of ``memory``."""
    for index, item in enumerate(items_at(limit_range, "spec", "limits")):
        if at(item, ("type",)) != "Container":
            continue
        for amount in amounts:
            if at(item, amount) is not None:
                limit_range = changed(limit_range, ("spec", "limits", index, *amount), None)
    return limit_range
