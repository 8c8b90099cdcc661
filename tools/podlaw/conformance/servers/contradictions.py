"""Finds the fields of a server's response that contradict the rest of it.

A response gives some decisions in several fields, of which a facet reads one. For example, the facet ``admission``
reads the findings, whereas callers act on ``outcome``. These checks need no other answer to compare with, so they also
hold for users' own cases and house rules.
"""

import json
from collections.abc import Callable, Collection, Iterator
from typing import Final

from podlaw.conformance.case_files.field_selectors import DECISION_PARTS, find_compared_facet
from podlaw.conformance.objections import Objection
from podlaw.conformance.servers import node_contradictions
from podlaw.conformance.servers.response_fields import OBJECT_PARTS
from podlaw.conformance.servers.returned_objects import (
    PatchError,
    apply_patch,
    decode_object,
    object_differences,
    object_field,
)
from podlaw.conformance.service_calls import Exchange
from podlaw.messages.responses.outcome import ADMISSIONS, is_rejected, outcome_of
from podlaw.v1 import policy_pb2 as pb

_ADMISSIONS: Final = {number: name for name, number in pb.Admission.items()}
_MEANINGS: Final = {
    pb.ADMISSION_ADMITTED: "admits the object",
    pb.ADMISSION_REJECTED: "rejects the object",
    pb.ADMISSION_NOT_CHECKED: "leaves the object unchecked",
}


def find_contradictions(
    exchanges: Collection[Exchange], facets: Collection[str], selectors: Collection[str]
) -> Iterator[Objection]:
    """Yield each contradiction in what is compared."""
    for check, parts in _CHECKS.items():
        if facet := find_compared_facet(parts, facets, selectors):
            for exchange in exchanges:
                yield from (Objection(sentence, facet) for sentence in check(exchange))


def _check_decision(exchange: Exchange) -> Iterator[str]:
    """Compare ``outcome`` and ``allowed`` with the findings."""
    request, response = exchange.request, exchange.response
    if not (object_field(request) or request.limit_ranges or request.resource_quotas):  # there is nothing to admit
        return
    decision = ADMISSIONS[outcome_of(response.verdict)]
    # Another implementation may explain its doubt in `reason` alone. That contradicts only a recorded outcome.
    has_explained_doubt = response.outcome == pb.ADMISSION_NOT_CHECKED and response.reason
    if decision == pb.ADMISSION_ADMITTED and has_explained_doubt and not exchange.has_own_facets:
        decision = pb.ADMISSION_NOT_CHECKED

    if response.outcome != decision:
        yield f"outcome is {_ADMISSIONS.get(response.outcome, response.outcome)}, but the verdict {_MEANINGS[decision]}"
    if decision == pb.ADMISSION_NOT_CHECKED:  # another implementation may set `allowed` from its rejections alone
        return
    if response.verdict.allowed != (decision == pb.ADMISSION_ADMITTED):
        yield f"verdict.allowed is {json.dumps(response.verdict.allowed)}, but the verdict {_MEANINGS[decision]}"


def _check_patch(exchange: Exchange) -> Iterator[str]:
    """Apply the patch as a caller would, and compare the result with the returned object."""
    field, verdict = object_field(exchange.request), exchange.response.verdict
    if not field or is_rejected(verdict):  # nobody stores a rejected object
        return
    if not verdict.json_patch and not verdict.HasField(field):  # a facet notices this, if it needs them
        return

    try:
        patched = apply_patch(verdict, decode_object(exchange.request, field))
    except PatchError as error:
        yield f"verdict.json_patch cannot be applied: {error}"
        return

    for difference in object_differences(decode_object(verdict, field), patched):
        yield (
            f"verdict.json_patch leads to {difference.answered} at {difference.place}, "
            f"but verdict.{field} has {difference.recorded}"
        )


_CHECKS: Final[dict[Callable[[Exchange], Iterator[str]], tuple[str, ...]]] = {
    _check_decision: DECISION_PARTS,
    _check_patch: OBJECT_PARTS,
    node_contradictions.check_eviction: ("onNode.evicted",),
    node_contradictions.check_victims: ("onNode.evicted",),
    node_contradictions.check_qos_class: ("onNode.qosClass",),
    node_contradictions.check_pod_counts: ("onNode.ranks",),
    node_contradictions.check_memory_limits: ("onNode.containers",),
}
"""Each check runs if one of these parts of a case is compared."""
