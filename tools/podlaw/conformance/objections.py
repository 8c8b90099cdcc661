"""Collects what speaks against a server, and decides in one place what an error of a repeated call means."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from typing import Final

from podlaw.conformance.call_forms import is_refusal, name_status
from podlaw.engine import EvaluationFault, RequestError, UnsupportedRequest
from podlaw.workloads.answer import RefusedQuestion

CALL_ERRORS: Final = (EvaluationFault, RefusedQuestion, RequestError, UnsupportedRequest)
"""What a call raises if the server answers it with an error."""


@dataclass(slots=True)
class Objections:
    """What is wrong with a server's answers to one case, beyond the differences from the recorded facets."""

    contradictions: dict[str, str] = field(default_factory=dict)
    """What fails the case: the sentences in the report, each with the facet that it concerns."""
    errors: dict[str, str] = field(default_factory=dict)
    """Those of the contradictions that hold whatever the right answer is, because the server has failed."""
    lacks: set[str] = field(default_factory=set)
    """The features that the server rejects openly, and that it can conform without."""

    @classmethod
    def of(cls, facet: str, sentences: Iterable[str]) -> Objections:
        """Return the objections with some sentences about wrong answers to one facet."""
        return cls(dict.fromkeys(sentences, facet))

    def __bool__(self) -> bool:
        """Whether there is any objection."""
        return bool(self.contradictions or self.lacks)

    def add(self, other: Objections) -> None:
        """Take over other objections."""
        self.contradictions |= other.contradictions
        self.errors |= other.errors
        self.lacks |= other.lacks


def attempt(check: Callable[[], Objections], how_called: str, facet: str, optional_feature: str = "") -> Objections:
    """Return the objections of a check that calls a server, or those against the error of that call.

    ``how_called`` completes "a call ...", and ``facet`` is the facet of the case that fails if the server does.
    If the call needs an ``optional_feature``, the server may reject it.
    """
    try:
        return check()
    except CALL_ERRORS as error:
        if is_refusal(error) and optional_feature:
            return Objections(lacks={optional_feature})
        if is_refusal(error):
            return Objections.of(facet, [f"a call {how_called} gets no answer: {error}"])
        errors = {f"a call {how_called} ends with {name_status(error)}: {error}": facet}
        return Objections(dict(errors), errors)
