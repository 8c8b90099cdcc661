"""Sends a shipped case together with eleven similar ones: in concurrent calls, and in one batch.

This finds a server that mixes up requests, for example by keeping the LimitRanges of one for the next. Each answer must
equal the one that the server gives to the same request alone, so a case does not fail for a wrong answer to another.
The similar cases come from the file of the case, so they are the same if it is replayed alone.
"""

import random
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import lru_cache
from itertools import cycle, islice
from pathlib import Path
from typing import Final, NamedTuple

from google.rpc import code_pb2

from podlaw.cases.answering.facets import CaseError, CaseEvaluator
from podlaw.cases.answering.messages import read_verdict
from podlaw.conformance.call_forms import Service, is_refusal, with_facets
from podlaw.conformance.case_files.format import Case, read_cases
from podlaw.conformance.objections import CALL_ERRORS, Objection, attempt
from podlaw.conformance.servers.plain_calls import admits
from podlaw.conformance.servers.response_comparison import ComparedFields, compare_with_first
from podlaw.conformance.servers.response_fields import Facets, Field, list_usual_facets
from podlaw.conformance.servers.returned_objects import object_field
from podlaw.conformance.service_calls import Exchange, ServiceCalls
from podlaw.engine import UnsupportedRequest
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import RefusedQuestion

_GROUP_SIZE: Final = 12
_COPY_SPACING: Final = 3
"""A batch also has copies of the case with other facets, at every third place."""
_INVALID_INDEX: Final = 5
"""The place of the invalid request in the batch. It has valid ones on both sides."""
_INVALID_REQUEST: Final = pb.EvaluateRequest(pod={"manifest": b"{"})
_CONCLUSIONS: Final = Field("verdict.conclusions", "", (), read=lambda found: read_verdict(found.verdict).conclusions)
"""The answer to a question."""


class _Traits(NamedTuple):
    """What similar cases share. A server that can answer one of them can be asked the others."""

    file: str
    kubernetes: str
    facets: frozenset[str]
    has_limit_ranges: bool

    @classmethod
    def of(cls, case: Case) -> _Traits:
        return cls(case.file, case.kubernetes, frozenset(case.expect), bool(case.input.get("limitRanges")))


class _Member(NamedTuple):
    """A case of a group, with the server's answer to its first call."""

    id: str
    alone: Exchange
    facets: Facets = ()
    """What it asks for in a batch, if not the same as in its first call."""

    def build_request(self) -> pb.EvaluateRequest:
        return with_facets(self.alone.request, self.facets or self.alone.request.facets)


def check_group(
    server: Service, case: Case, facet: str, first: Exchange, fields: ComparedFields
) -> Iterator[Objection]:
    """Yield the objections against the group of a case, whose ``first`` call has been made. They fail ``facet``."""
    own = _Member(case.id, first)
    others = _ask_similar(server, _Traits.of(case), facet) or [own]
    members = [*islice(cycle(others), _GROUP_SIZE - 1), own]
    group = _Group(server, tuple(members), facet, fields)
    yield from attempt(group.send_concurrently, "among concurrent ones", facet)

    if not first.request.question:  # the server has answered these rightly alone, so only the batch is to blame
        for number, facets in enumerate(list_usual_facets(first.request, fields)):
            members.insert(number * _COPY_SPACING, own._replace(facets=facets))
    group = _Group(server, members, facet, fields)
    yield from attempt(group.send_as_batch, "of BatchEvaluate", facet, optional_feature="batches")


@lru_cache(1)
def _read_shipped(file: str) -> list[Case]:
    return read_cases([Path(file)])


@lru_cache(1)  # the similar cases with these traits are sent alone only once
def _ask_similar(server: Service, traits: _Traits, facet: str) -> list[_Member]:
    """Send some cases with these traits one by one, and return those that the server answers."""
    similar = [case for case in _read_shipped(traits.file) if _Traits.of(case) == traits]
    random.Random(0).shuffle(similar)  # noqa: S311 - nothing is secret
    members = []
    for case in similar[: _GROUP_SIZE - 1]:
        calls = ServiceCalls(server.evaluate, case)
        with suppress(CaseError, *CALL_ERRORS):
            CaseEvaluator(case.input, case.kubernetes, calls.ask, calls.call).answer(facet)
        if calls.exchanges:
            members.append(_Member(case.id, alone=calls.exchanges[0]))
    return members


class _Group(NamedTuple):
    """The cases to send together, the facet that an objection fails, and the fields to compare."""

    server: Service
    members: Sequence[_Member]
    facet: str
    fields: ComparedFields

    def send_concurrently(self) -> Iterator[Objection]:
        with ThreadPoolExecutor(len(self.members)) as pool:
            responses = [pool.submit(self.server.evaluate, member.build_request()) for member in self.members]

        for member, response in zip(self.members, responses, strict=True):
            error = response.exception()
            is_busy = isinstance(error, RefusedQuestion) and error.status.code == code_pb2.RESOURCE_EXHAUSTED
            if not is_busy:  # a server may limit its load
                yield from self._compare(member, response.result(), "among concurrent calls")

    def send_as_batch(self) -> list[Objection]:
        batch = self._build_valid_batch()
        batch.requests.insert(_INVALID_INDEX, _INVALID_REQUEST)
        try:
            results = list(self.server.evaluate_batch(batch).results)
        except CALL_ERRORS as error:
            if not is_refusal(error):
                raise
            self.server.evaluate_batch(self._build_valid_batch())  # a server without batches rejects this one, too
            return [Objection("in a batch, one invalid request makes the whole batch fail", self.facet)]

        if len(results) != len(batch.requests):
            return [Objection(f"a batch of {len(batch.requests)} requests has {len(results)} results", self.facet)]
        if all(result.error.code == code_pb2.UNIMPLEMENTED for result in results):
            raise UnsupportedRequest(results[0].error.message)
        return list(self._compare_results(results))

    def _build_valid_batch(self) -> pb.BatchEvaluateRequest:
        """Return a batch that tests inheritance: requests with the LimitRanges of the last get them from the batch."""
        batch = pb.BatchEvaluateRequest(requests=[member.build_request() for member in self.members])
        last = batch.requests[-1]
        if object_field(last) and all(request.limit_ranges for request in batch.requests):
            batch.limit_ranges.extend(last.limit_ranges)
            for request in batch.requests:
                if object_field(request) and request.limit_ranges == batch.limit_ranges:
                    request.ClearField("limit_ranges")
        return batch

    def _compare_results(self, results: list[pb.BatchResult]) -> Iterator[Objection]:
        if admits(results.pop(_INVALID_INDEX).response):
            yield Objection("in a batch, a request with an unreadable Pod is admitted", self.facet)
        for member, result in zip(self.members, results, strict=True):
            if result.HasField("response"):
                yield from self._compare(member, result.response, "in a batch")
            else:
                sentence = f"in a batch, for {member.id}, a valid request gets an error: {result.error.message}"
                yield Objection(sentence, self.facet)

    def _compare(self, member: _Member, response: pb.EvaluateResponse, how_called: str) -> Iterator[Objection]:
        request = member.build_request()
        if member.facets:
            how_called += f" with facets [{', '.join(member.facets)}]"
        if request.question:
            fields = {_CONCLUSIONS: self.facet}
        else:
            fields = {field: facet for field, facet in self.fields.items() if field.is_returned_for(request)}
        repeated = member.alone._replace(request=request, response=response)
        return compare_with_first(member.alone, repeated, fields, f"{how_called}, for {member.id}")
