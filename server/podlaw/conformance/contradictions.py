"""Finds the fields of a server's response that contradict the rest of it.

A response gives some decisions in several fields, of which a facet reads one. For example, the facet ``admission``
reads the findings, whereas callers act on ``outcome``. If the facet is as recorded and the other fields agree with it,
every caller gets the recorded answer. Each check must accept the honest responses of all releases.
"""

import json
from collections.abc import Callable, Collection, Iterable, Iterator
from typing import Any, Final

import jsonpatch
from google.protobuf.field_mask_pb2 import FieldMask

from podlaw.conformance import node_contradictions, short_responses
from podlaw.conformance.amounts import is_same_amount
from podlaw.conformance.comparison import differing_paths
from podlaw.conformance.field_selectors import facet_of, overlaps_any
from podlaw.conformance.own_facets import DEFAULTS
from podlaw.conformance.service_calls import Exchange
from podlaw.engine.values.quantity import QuantityError, from_json
from podlaw.messages.objects import read
from podlaw.messages.outcome import is_rejected, outcome_of
from podlaw.messages.request import OBJECTS
from podlaw.messages.typed import UNKNOWN
from podlaw.v1 import policy_pb2 as pb

_PATCH_PARTS: Final = ("admission.resources", DEFAULTS)
_ADMISSIONS: Final = {number: name for name, number in pb.Admission.items()}
_MEANINGS: Final = {
    pb.ADMISSION_ADMITTED: "admits the object",
    pb.ADMISSION_REJECTED: "rejects the object",
    pb.ADMISSION_NOT_CHECKED: "leaves the object unchecked",
}


def find_contradictions(
    exchanges: Collection[Exchange], facets: Collection[str], selectors: Collection[str]
) -> dict[str, str]:
    """Return a sentence for each contradiction in what is compared, with the facet that it concerns."""

    def compared_facet(parts: Iterable[str]) -> str:
        compared = (part for part in parts if facet_of(part) in facets and overlaps_any(part, selectors))
        return facet_of(next(compared, ""))

    # The answer to a question has only one form.
    exchanges = [exchange for exchange in exchanges if not exchange.request.question]
    contradictions: dict[str, str] = {}
    for check, parts in _CHECKS.items():
        if facet := compared_facet(parts):
            for exchange in exchanges:
                contradictions |= dict.fromkeys(check(exchange), facet)
    if contradictions:  # a long response that contradicts itself is no measure for the short ones
        return contradictions

    for exchange in exchanges:
        for sentence, parts in _check_short_responses(exchange):
            if facet := compared_facet(parts):
                contradictions[sentence] = facet
    return contradictions


def _check_short_responses(exchange: Exchange) -> Iterator[tuple[str, tuple[str, ...]]]:
    """Yield each contradiction between a short response and the long one, with the parts that it concerns."""
    for facets, short in short_responses.ask_as_clients(exchange):
        found = list(short_responses.find_changed_fields(facets, short, exchange.response))
        if facets in (short_responses.WITH_PATCH, short_responses.WITH_OBJECT):
            # Two patches can differ and still lead to the same object, so each is applied.
            fields = ["json_patch"] if facets == short_responses.WITH_PATCH else list(OBJECTS)
            mixed = _with_verdict_fields(exchange.response, short.verdict, fields)
            found += [(sentence, _PATCH_PARTS) for sentence in _check_patch(exchange._replace(response=mixed))]
        for sentence, parts in found:
            yield f"with facets [{', '.join(facets)}], {sentence}", parts


def _with_verdict_fields(response: pb.EvaluateResponse, source: pb.Verdict, fields: list[str]) -> pb.EvaluateResponse:
    mixed = pb.EvaluateResponse()
    mixed.CopyFrom(response)
    FieldMask(paths=fields).MergeMessage(source, mixed.verdict, replace_message_field=True)
    return mixed


def _check_decision(exchange: Exchange) -> Iterator[str]:
    """Compare ``outcome`` and ``allowed`` with the findings. Servers before 0.2.0 set no outcome."""
    response = exchange.response
    if not response.HasField("verdict") and not response.outcome:  # the request has only a node
        return
    decision = outcome_of(response.verdict).outcome
    # Another implementation may explain its doubt in `reason` alone. That contradicts only a recorded outcome.
    has_explained_doubt = response.outcome == pb.ADMISSION_NOT_CHECKED and response.reason
    if decision == pb.ADMISSION_ADMITTED and has_explained_doubt and not exchange.has_own_facets:
        decision = pb.ADMISSION_NOT_CHECKED

    if response.outcome and response.outcome != decision:
        yield f"outcome is {_ADMISSIONS.get(response.outcome, response.outcome)}, but the verdict {_MEANINGS[decision]}"
    if decision == pb.ADMISSION_NOT_CHECKED:  # `allowed` then depends on the release, and on what is missing
        return
    if response.verdict.allowed != (decision == pb.ADMISSION_ADMITTED):
        yield f"verdict.allowed is {json.dumps(response.verdict.allowed)}, but the verdict {_MEANINGS[decision]}"


def _check_patch(exchange: Exchange) -> Iterator[str]:
    """Apply the patch as a caller would, and compare the result with the returned object."""
    request, verdict = exchange.request, exchange.response.verdict
    field = next(filter(request.HasField, OBJECTS), "")
    if not field or is_rejected(verdict):  # nobody stores a rejected object
        return
    if not verdict.json_patch and not verdict.HasField(field):  # a facet notices this, if it needs them
        return

    name, kind = OBJECTS[field]
    sent = read(getattr(request, field), name, kind, [])
    returned = read(getattr(verdict, field), name, kind, [])
    try:
        patched = jsonpatch.JsonPatch(json.loads(verdict.json_patch or "[]")).apply(sent)
    except (jsonpatch.JsonPatchException, jsonpatch.JsonPointerException, LookupError, TypeError, ValueError) as error:
        yield f"verdict.json_patch cannot be applied: {error}"
        return

    for difference in differing_paths("", returned, _written_like(returned, patched)):
        yield (
            f"verdict.json_patch leads to {difference.answered} at {difference.place}, "
            f"but verdict.{field} has {difference.recorded}"
        )


def _written_like(returned: Any, patched: Any) -> Any:
    """Return a patched value without the differences that decoding alone causes, since no patch has to repeat them."""
    if isinstance(returned, list) and isinstance(patched, list) and len(returned) == len(patched):
        return list(map(_written_like, returned, patched))
    if not isinstance(returned, dict) or not isinstance(patched, dict):
        return returned if returned == patched or _decodes_to(patched, returned) else patched

    fields = {}
    for key in returned | patched:
        is_empty = _is_empty(returned.get(key)) and _is_empty(patched.get(key))
        if is_empty or key.startswith(UNKNOWN):  # no patch touches the unknown fields of a typed message
            if key in returned:
                fields[key] = returned[key]
        elif key in patched:
            fields[key] = _written_like(returned.get(key), patched[key])
    return fields


def _decodes_to(written: Any, returned: Any) -> bool:
    """Whether decoding turns one quantity into another, such as ``0.5`` into ``500m``, or ``1500u`` into ``2m``."""
    try:
        return is_same_amount(written, returned) or is_same_amount(from_json(written).rounded().text, returned)
    except QuantityError:
        return False


def _is_empty(value: Any) -> bool:
    if isinstance(value, dict):
        return all(map(_is_empty, value.values()))
    return value in (None, [])


_CHECKS: Final[dict[Callable[[Exchange], Iterator[str]], tuple[str, ...]]] = {
    _check_decision: short_responses.DECISION_PARTS,
    _check_patch: _PATCH_PARTS,
    node_contradictions.check_eviction: ("onNode.evicted",),
    node_contradictions.check_victims: ("onNode.evicted",),
    node_contradictions.check_qos_class: ("onNode.qosClass",),
    node_contradictions.check_pod_counts: ("onNode.ranks",),
    node_contradictions.check_memory_limits: ("onNode.containers",),
}
"""Each check runs if one of these parts of a case is compared."""
