"""Judges what the facets of a case do not show of a server: the other fields, and the calls that callers really make.

1. The first response must not contradict itself.
2. For a shipped case, it is compared with podlaw's own response.
3. The call is repeated with the facets that callers use and, for a shipped case, in other forms.
4. A shipped case is varied, to reach the answers that no case records.
5. Some shipped cases are also sent in groups and with further facets, and are followed by input that nobody can read.
"""

import random
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from functools import cache, partial
from typing import Final

from podlaw.cases.answering.whole_call import Call
from podlaw.conformance.call_forms import FORMS, PLAIN, Form, Service, with_facets
from podlaw.conformance.case_files.field_selectors import find_compared_facet
from podlaw.conformance.case_files.format import Case
from podlaw.conformance.case_files.profiles import PROFILES
from podlaw.conformance.comparison import differences
from podlaw.conformance.objections import Objection, attempt
from podlaw.conformance.replaying import CaseResult
from podlaw.conformance.servers.call_groups import check_group
from podlaw.conformance.servers.contradictions import find_contradictions
from podlaw.conformance.servers.plain_calls import check_first_call, check_unreadable_input
from podlaw.conformance.servers.reference import Check, Reference
from podlaw.conformance.servers.repeated_questions import (
    MAIN_CALL,
    POD_REQUESTS,
    ask_as_main_call,
    ask_for_pod_requests,
    ask_in_form,
)
from podlaw.conformance.servers.response_comparison import ComparedFields, compare_with_first, compare_with_podlaw
from podlaw.conformance.servers.response_fields import FIELDS, ExpectedFrom, Facets, list_usual_facets
from podlaw.conformance.servers.variations import NODE_VARIATIONS, check_class_after_defaults, check_varied_node
from podlaw.conformance.service_calls import Exchange
from podlaw.manifests.decoding.decoder import encode
from podlaw.messages.requests.facets import OFFERED
from podlaw.v1 import policy_pb2 as pb

_FORMS_PER_CALL: Final = 2
_MAIN_CALL_TURNS: Final = 3
"""A question is repeated as the main call three times as often as in each form."""
_GROUP_TURNS: Final = 24
"""One case in so many gets step 5, which takes many calls."""


class CrossChecker:
    """Checks one server, or one of its policies. Only the parts of a case that ``selectors`` name are judged."""

    def __init__(self, server: Service, selectors: Collection[str], reference: Reference) -> None:
        self.server = server
        self._selectors = selectors
        self._reference = reference
        self._check_first_call = cache(partial(check_first_call, server.evaluate))

    def check(self, result: CaseResult, exchanges: Sequence[Exchange]) -> list[Objection]:
        """Return the objections against the server's answers to a case; ``exchanges`` are the calls for its facets."""
        calls = [exchange for exchange in exchanges if not exchange.request.question]
        objections = list(find_contradictions(calls, result.facets, self._selectors))
        if objections:  # a response that contradicts itself is no measure for others
            return objections

        check = _CaseCheck(result, self.server.evaluate, self._selectors, self._reference)
        for first in calls:
            objections += check.check_call(first)
        if not result.case.is_shipped or not exchanges:  # another case may be meant for house rules
            return objections

        case, facet = result.case, result.facets[0]
        if not calls:
            objections += check.repeat_questions(exchanges[0].request)
        if all(objection.is_optional for objection in objections) and check.draw(range(_GROUP_TURNS), 1) == [0]:
            first = exchanges[0]
            objections += check_group(self.server, case, facet, first, check.select_fields(first.request))
            objections += check.repeat_with_further_facets(first)
            objections += check_unreadable_input(self.server.evaluate, first.request, facet)
        objections += self._check_first_call(facet)
        return objections


@dataclass(slots=True)
class _CaseCheck:
    result: CaseResult
    server: Call
    selectors: Collection[str]
    reference: Reference

    @property
    def case(self) -> Case:
        return self.result.case

    def check_call(self, first: Exchange) -> list[Objection]:
        fields = self.select_fields(first.request)
        objections = self._compare_with_podlaw(first, fields) if self.case.is_shipped else []

        usual_facets = list_usual_facets(first.request, fields)
        if not self.case.is_shipped and not first.response.verdict.conclusions.qos_class:  # own rules may have none
            usual_facets = [facets for facets in usual_facets if facets[0] in OFFERED]
        for facets in usual_facets:
            objections += self._repeat(first, fields, facets, PLAIN, self.server)

        if self.case.is_shipped and fields and not objections:
            objections += self._repeat_in_forms(first, fields, [tuple(first.request.facets), *usual_facets])
            objections += self._vary(first, fields)
        return objections

    def repeat_with_further_facets(self, first: Exchange) -> Iterator[Objection]:
        """Ask for the facets that the case is not about. A server may reject them, but must not decide otherwise."""
        fields = self.select_fields(first.request)
        form = PLAIN._replace(optional_feature="further facets")
        for facets in list_usual_facets(first.request, FIELDS):
            if not first.request.question and facets not in list_usual_facets(first.request, fields):
                objections = self._repeat(first, fields, facets, form, self.server)
                yield from (objection for objection in objections if not objection.is_optional)

    def select_fields(self, request: pb.EvaluateRequest) -> ComparedFields:
        facet_by_field = {}
        for field in FIELDS:
            if (field.in_own_cases or self.case.is_shipped) and field.is_returned_for(request):
                facet_by_field[field] = find_compared_facet(field.parts, self.result.facets, self.selectors)
        return {field: facet for field, facet in facet_by_field.items() if facet}

    def _compare_with_podlaw(self, first: Exchange, fields: ComparedFields) -> list[Objection]:
        in_profile = any(profile.facets_of(self.case) for profile in PROFILES.values())
        left_out = (ExpectedFrom.SERVER, ExpectedFrom.PODLAW) if in_profile else (ExpectedFrom.SERVER,)
        compared = {field: facet for field, facet in fields.items() if field.expected_from not in left_out}
        if not compared:
            return []

        def check(podlaw: Call) -> Iterator[Objection]:
            return compare_with_podlaw(first, podlaw(first.request), compared, in_profile=in_profile)

        return self.reference.compare(self.case, check)

    def _repeat_in_forms(
        self, first: Exchange, fields: ComparedFields, all_facets: Sequence[Facets]
    ) -> Iterator[Objection]:
        """All forms with all facets would take too long, so the cases take turns."""
        turns = [(form, facets) for facets in all_facets for form in FORMS if form.fits(first.request)]
        for form, facets in self.draw(turns, _FORMS_PER_CALL):
            found = self._repeat(first, fields, facets, form, self.server)
            on_podlaw = partial(self._repeat_from_start, first, fields, facets, form)
            yield from self.reference.discount(self.case, form, found, on_podlaw)

    def _vary(self, first: Exchange, fields: ComparedFields) -> list[Objection]:
        if not first.request.HasField("node"):
            return check_class_after_defaults(first, fields, self.server)
        variations = [variation for variation in NODE_VARIATIONS if variation.fits(first.request.node)]
        if not variations:
            return []
        (variation,) = self.draw(variations, 1)
        return self.reference.compare(self.case, partial(check_varied_node, first, fields, variation, self.server))

    def _repeat_from_start(
        self, first: Exchange, fields: ComparedFields, facets: Facets, form: Form, call: Call
    ) -> list[Objection]:
        return self._repeat(first._replace(response=call(first.request)), fields, facets, form, call)

    def _repeat(
        self, first: Exchange, fields: ComparedFields, facets: Facets, form: Form, call: Call
    ) -> list[Objection]:
        request = with_facets(first.request, facets)
        returned = {field: facet for field, facet in fields.items() if field.is_returned_for(request)}
        how_called = f"{form.name} with facets [{', '.join(facets)}]".lstrip() if facets else form.name

        def check() -> Iterator[Objection]:
            repeated = first._replace(request=request, response=form.send(request, call))
            return compare_with_first(first, repeated, returned, how_called)

        return attempt(check, how_called, self.result.facets[0], form.optional_feature)

    def repeat_questions(self, request: pb.EvaluateRequest) -> Iterator[Objection]:
        """Repeat the questions of a case in other forms, as far as the server has answered them rightly."""
        facets = [facet for facet in self.result.facets if facet in self.selectors and self._is_right(facet)]
        forms = [form for form in FORMS if form.fits(request)]
        turns = [*forms, *[MAIN_CALL] * _MAIN_CALL_TURNS]
        for form in dict.fromkeys(self.draw(turns, _FORMS_PER_CALL)):
            if form is MAIN_CALL:
                yield from self._run(form, partial(ask_as_main_call, self.case, facets))
                if POD_REQUESTS in facets:  # a check of its own: admission can change this answer and keep the other
                    yield from self._run(form, partial(ask_for_pod_requests, self.case))
            else:
                yield from self._run(form, partial(ask_in_form, self.case, facets, form))

    def _run(self, form: Form, check: Check) -> list[Objection]:
        """Run a check on the server. Its answers are not judged if the form changes podlaw's own."""
        return self.reference.discount(self.case, form, list(check(self.server)), check)

    def _is_right(self, facet: str) -> bool:
        expect, answered = self.case.expect, self.result.answered
        is_wrong = facet in answered and differences(facet, expect[facet], answered[facet], expect, by_value=True)
        return facet not in self.result.unanswered and not is_wrong

    def draw[Item](self, turns: Sequence[Item], count: int) -> list[Item]:
        """A case always gets the same turns, so that it fails in the same way if it is replayed alone."""
        seed = encode([self.case.kubernetes, self.case.input])
        return random.Random(seed).sample(turns, count)  # noqa: S311 - nothing is secret
