"""Compares a server's response with podlaw's, or with the server's own first response.

Most fields are compared as values. The patch and the returned object are compared by the object that a caller would
store, because two patches can differ and still lead to the same object.
"""

import json
from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any

from podlaw.conformance.call_forms import UNKNOWN_FIELD
from podlaw.conformance.comparison import Difference
from podlaw.conformance.objections import Objection
from podlaw.conformance.servers import returned_objects
from podlaw.conformance.servers.response_fields import OBJECT, ExpectedFrom, Field
from podlaw.conformance.service_calls import Exchange
from podlaw.messages.requests.objects import encode_like, is_typed, read
from podlaw.messages.requests.request import OBJECTS
from podlaw.messages.responses.outcome import is_rejected
from podlaw.v1 import policy_pb2 as pb

ComparedFields = Mapping[Field, str]
"""The fields to compare, each with the facet of the case that it concerns."""


def compare_with_podlaw(
    first: Exchange, own: pb.EvaluateResponse, fields: ComparedFields, *, in_profile: bool
) -> Iterator[Objection]:
    """Judge a server's first response by podlaw's ``own`` response to the same request.

    A profile asks only for what Kubernetes does. So if the case is ``in_profile``, a difference from podlaw alone
    does not count, and one from the recording has failed the case already.
    """
    for field, facet in fields.items():
        if field.expected_from is ExpectedFrom.REQUEST:
            sentences = _judge_object(field, first, own.verdict, in_profile=in_profile)
        else:
            sentences = map(field.expected_from.describe, field.differences(own, first.response, by_value=True))
        yield from (Objection(sentence, facet) for sentence in sentences)


def _judge_object(field: Field, first: Exchange, own: pb.Verdict, *, in_profile: bool) -> Iterator[str]:
    """Judge the returned object or the patch. A server must keep those parts of the request that podlaw keeps."""
    name = returned_objects.object_field(first.request)
    verdict = first.response.verdict
    if is_rejected(own) or is_rejected(verdict):
        return  # nobody stores a rejected object
    if not own.HasField(name):
        return  # there is nothing to compare with
    if field.facet == OBJECT and not verdict.HasField(name):
        yield f"verdict.{name} is absent"
        return

    sent, expected = returned_objects.decode_object(first.request, name), returned_objects.decode_object(own, name)
    answered = _read_resulting_object(field, verdict, name, sent)  # a patch that does not fit is a contradiction
    if not any(returned_objects.object_differences(expected, answered)):
        return  # the usual case, which needs no search for the fields that the API server would store

    stored = returned_objects.stored_part(answered, name)
    changes_by_server = set(returned_objects.object_differences(returned_objects.stored_part(sent, name), stored))
    for found in returned_objects.object_differences(returned_objects.stored_part(expected, name), stored):
        if found in changes_by_server:  # it differs from the request just as from podlaw, so those two agree
            yield ExpectedFrom.REQUEST.describe(_place_in_response(found, field, name))
        elif not in_profile:
            yield ExpectedFrom.PODLAW.describe(_place_in_response(found, field, name))


def compare_with_first(
    first: Exchange, repeated: Exchange, fields: ComparedFields, how_called: str
) -> Iterator[Objection]:
    """Judge the response to a repeated call by the first one. ``how_called`` says how the call was repeated."""
    for field, facet in fields.items():
        if field.expected_from is ExpectedFrom.REQUEST:
            differing = _compare_object_with_first(field, first, repeated.response.verdict)
        else:
            differing = field.differences(first.response, repeated.response, by_value=False)
        for found in differing:
            yield Objection(f"{how_called}, {ExpectedFrom.SERVER.describe(found)}", facet)
        if field.facet == OBJECT:
            # If the first object has the wrong form already, the repetition is not the cause.
            if problem := _describe_wrong_form(first):
                yield Objection(problem, facet)
            elif problem := _describe_wrong_form(repeated):
                yield Objection(f"{how_called}, {problem}", facet)


def _compare_object_with_first(field: Field, first: Exchange, repeated: pb.Verdict) -> Iterator[Difference]:
    """Yield where the object of a repeated call differs from the one that the first call has returned."""
    name = returned_objects.object_field(first.request)
    verdict = first.response.verdict
    if is_rejected(verdict):
        return  # nobody stores a rejected object
    if field.facet == OBJECT and not verdict.HasField(name) and not repeated.HasField(name):
        return  # both calls agree in returning none

    sent = returned_objects.decode_object(first.request, name)
    try:
        answered = _read_resulting_object(field, repeated, name, sent)
    except returned_objects.PatchError as error:
        yield Difference(field.name, "a patch that fits", json.dumps(f"cannot be applied: {error}", ensure_ascii=False))
        return

    # A server that has returned no object has shown no change, so the caller would store what it has sent.
    expected = returned_objects.decode_object(verdict, name) if verdict.HasField(name) else sent
    returned = getattr(repeated, name)
    if field.facet == OBJECT and is_typed(returned):  # such a message has only some of Kubernetes' fields
        _input, kind = OBJECTS[name]
        expected = read(encode_like(returned, expected), path="", kind=kind, errors=[])
    for found in returned_objects.object_differences(expected, answered):
        yield _place_in_response(found, field, name)


def _describe_wrong_form(exchange: Exchange) -> str | None:
    """Say how the returned object differs from the form in which it was sent; None if it does not."""
    name = returned_objects.object_field(exchange.request)
    sent = getattr(exchange.request, name)
    returned = getattr(exchange.response.verdict, name)
    sent_form = sent.WhichOneof("form")
    returned_form = returned.WhichOneof("form")

    if returned_form is None:
        return None  # a missing object is a matter of the comparisons
    if returned_form != sent_form:
        return f"verdict.{name}.{sent_form} is absent, although the object was sent in that form"
    if returned_form == "pod" and _has_unknown_field(sent) and not _has_unknown_field(returned):
        return "verdict.pod has lost a field of a container that the typed message does not know"
    if returned.text and not returned.text.lstrip().startswith("{"):
        return f"verdict.{name}.text is not JSON"
    return None


def _has_unknown_field(message: pb.KubernetesObject) -> bool:
    return UNKNOWN_FIELD in message.SerializeToString()


def _read_resulting_object(field: Field, verdict: pb.Verdict, name: str, sent: Any) -> Any:
    """Return the object that a caller gets from a field; raise :class:`PatchError` if a patch does not fit."""
    if field.facet == OBJECT:
        return returned_objects.decode_object(verdict, name)
    return returned_objects.apply_patch(verdict, sent)


def _place_in_response(found: Difference, field: Field, name: str) -> Difference:
    """Add to a place within an object which field of the response has led to that object."""
    is_whole_object = not found.place  # the server's value is no object at all, but a list, for example
    if field.facet == OBJECT:
        if is_whole_object:
            return Difference(f"verdict.{name}", "an object", found.answered)
        return replace(found, place=f"{found.place} in verdict.{name}")

    if is_whole_object:
        return Difference(field.name, "a patch that fits", found.answered)
    return replace(found, place=f"{found.place} after {field.name}")
