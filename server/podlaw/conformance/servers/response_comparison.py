"""Compares a server's response with podlaw's, or with the server's own first response, in the fields of the table."""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any, Final

from podlaw.conformance.answering.service_calls import Exchange
from podlaw.conformance.call_forms import PLAIN, UNKNOWN_FIELD, Form
from podlaw.conformance.comparison import ABSENT, Difference
from podlaw.conformance.objections import Objections
from podlaw.conformance.servers.response_fields import OBJECT, ExpectedFrom, Field
from podlaw.conformance.servers.returned_objects import (
    PatchError,
    apply_patch,
    decode_object,
    object_differences,
    object_field,
    stored_part,
)
from podlaw.messages.requests.facets import NODE_REPORT, ON_NODE
from podlaw.messages.requests.objects import encode_like, is_typed, read
from podlaw.messages.requests.request import OBJECTS
from podlaw.messages.responses.outcome import is_rejected
from podlaw.v1 import policy_pb2 as pb

ComparedFields = Mapping[Field, str]
"""The fields to compare, each with the facet of the case that it concerns."""

OBJECT_FORM: Final = "the form of the returned object"
"""The subject of the doubt about a server that returns an object in another form than it was sent in."""

_DOUBTS: Final = ('"DECISION_UNKNOWN"', '"ADMISSION_NOT_CHECKED"')


def compare_with_podlaw(
    first: Exchange, own: pb.EvaluateResponse, fields: ComparedFields, *, in_profile: bool
) -> Objections:
    """Judge a server's first response by podlaw's ``own`` response to the same request.

    A difference from podlaw alone is a doubt: it proves no difference from Kubernetes, and podlaw's own forecasts have
    changed between releases. A difference from the recording has failed the case already, so only a damaged object
    fails it here.
    """
    objections = Objections()
    for field, facet in fields.items():
        if field.expected_from is ExpectedFrom.REQUEST:
            objections.add(_compare_objects(field, facet, first, own, in_profile=in_profile))
            continue
        for found in field.differences(own, first.response, by_value=True):
            expected_from = ExpectedFrom.PODLAW if found.recorded in _DOUBTS else field.expected_from
            if expected_from is ExpectedFrom.RECORDING or not in_profile:
                objections.doubts.setdefault(field.name, expected_from.describe(found))
    return objections


def _compare_objects(
    field: Field, facet: str, first: Exchange, own: pb.EvaluateResponse, *, in_profile: bool
) -> Objections:
    objections = Objections()
    name = object_field(first.request)
    if is_rejected(own.verdict) or is_rejected(first.response.verdict) or not own.verdict.HasField(name):
        return objections  # nobody stores a rejected object
    if field.facet == OBJECT and not first.response.verdict.HasField(name):
        return Objections(doubts={field.name: f"verdict.{name} is absent"})

    sent, expected = decode_object(first.request, name), decode_object(own.verdict, name)
    answered = _stored_object(field, first.response.verdict, name, sent)
    if expected == answered or not any(object_differences(expected, answered)):
        return objections

    sent, expected, answered = (stored_part(value, name) for value in (sent, expected, answered))
    from_request = set(object_differences(sent, answered))
    for found in object_differences(expected, answered):
        expected_from = ExpectedFrom.REQUEST if found in from_request else ExpectedFrom.PODLAW
        sentence = expected_from.describe(_within(field, name, found))
        if expected_from is ExpectedFrom.REQUEST and found.recorded != ABSENT:
            objections.contradictions[sentence] = facet
        elif (
            expected_from is ExpectedFrom.REQUEST
        ):  # Kubernetes sets more defaults than podlaw, so the field may be right
            objections.doubts.setdefault(
                field.name, f"{_within(field, name, found).place} is {found.answered}, but no recording has that field"
            )
        elif not in_profile:
            objections.doubts.setdefault(field.name, sentence)
    return objections


def compare_with_first(
    first: Exchange, repeated: Exchange, fields: ComparedFields, form: Form, how_called: str
) -> Objections:
    """Judge the response to a repeated call by the first one. ``how_called`` says how the call was repeated.

    In another form, a server may be unable to tell: a house rule may need a field that a typed message lacks.
    """
    is_plain = form is PLAIN
    was_checked = first.response.outcome != pb.ADMISSION_NOT_CHECKED
    is_checked = repeated.response.outcome != pb.ADMISSION_NOT_CHECKED
    if not is_plain and was_checked and not is_checked:
        return Objections(doubts={"outcome": f"{how_called}, the object is not checked: {repeated.response.reason}"})

    objections = Objections()
    for field, facet in fields.items():
        if field.expected_from is ExpectedFrom.REQUEST:
            differences = _changed_objects(field, first, repeated)
        else:
            differences = field.differences(first.response, repeated.response, by_value=False)
        may_differ = form.only_casts_doubt(is_about_node=field.facet in (ON_NODE, NODE_REPORT))
        for found in differences:
            sentence = f"{how_called}, {ExpectedFrom.SERVER.describe(found)}"
            if may_differ or (not is_plain and found.answered in _DOUBTS):
                objections.doubts.setdefault(field.name, sentence)
            else:
                objections.contradictions[sentence] = facet
        if field.facet == OBJECT:
            objections.add(_check_object_form(first, repeated, how_called))
    return objections


def _check_object_form(first: Exchange, repeated: Exchange, how_called: str) -> Objections:
    """Check the form of both returned objects. If the first one is wrong already, the repetition is not the cause."""
    if problem := _describe_other_form(first):
        return Objections(doubts={OBJECT_FORM: problem})
    if problem := _describe_other_form(repeated):
        return Objections(doubts={OBJECT_FORM: f"{how_called}, {problem}"})
    return Objections()


def _changed_objects(field: Field, first: Exchange, repeated: Exchange) -> Iterator[Difference]:
    """Two patches can differ and still lead to the same object, so each is applied, as a webhook would."""
    name, verdict = object_field(first.request), first.response.verdict
    if is_rejected(verdict) or (field.facet == OBJECT and not _returns_object(name, first, repeated)):
        return
    sent = decode_object(first.request, name)
    expected = decode_object(verdict, name) if verdict.HasField(name) else sent
    answered = _stored_object(field, repeated.response.verdict, name, sent)
    if field.facet == OBJECT and is_typed(getattr(repeated.response.verdict, name)):
        expected = read(encode_like(getattr(repeated.response.verdict, name), expected), "", OBJECTS[name][1], [])
    for found in object_differences(expected, answered):
        yield _within(field, name, found)


def _returns_object(name: str, *exchanges: Exchange) -> bool:
    return any(exchange.response.verdict.HasField(name) for exchange in exchanges)


def _describe_other_form(exchange: Exchange) -> str:
    """Say how the returned object differs from the form in which it was sent; "" if it does not."""
    name = object_field(exchange.request)
    form = getattr(exchange.request, name).WhichOneof("form")
    returned = getattr(exchange.response.verdict, name)
    if returned.WhichOneof("form") not in (form, None):
        return f"verdict.{name}.{form} is absent, although the object was sent in that form"
    sent = getattr(exchange.request, name)
    if (
        returned.HasField("pod")
        and UNKNOWN_FIELD in sent.SerializeToString()
        and UNKNOWN_FIELD not in returned.SerializeToString()
    ):
        return "verdict.pod has lost a field of a container that the typed message does not know"
    if returned.text and not returned.text.lstrip().startswith("{"):
        return f"verdict.{name}.text is not JSON"
    return ""


def _stored_object(field: Field, verdict: pb.Verdict, name: str, sent: Any) -> Any:
    if field.facet == OBJECT:
        return decode_object(verdict, name)
    try:
        return apply_patch(verdict, sent)
    except PatchError as error:
        return f"cannot be applied: {error}"


def _within(field: Field, name: str, found: Difference) -> Difference:
    holder = f"verdict.{name}" if field.facet == OBJECT else field.name
    if not found.place:
        return Difference(holder, "an object" if field.facet == OBJECT else "a patch that fits", found.answered)
    return replace(
        found, place=f"{found.place} in {holder}" if field.facet == OBJECT else f"{found.place} after {holder}"
    )
