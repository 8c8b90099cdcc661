"""Collects what speaks against a server, and decides in one place what an error of a repeated call means."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from typing import Final, NamedTuple

from podlaw.conformance.call_forms import TimedOutError, is_refusal, name_status
from podlaw.engine import EvaluationFault, RequestError, UnsupportedRequest
from podlaw.workloads.answer import RefusedQuestion

CALL_ERRORS: Final = (EvaluationFault, RefusedQuestion, RequestError, UnsupportedRequest)
"""What a call raises if the server answers it with an error."""


class Contradiction(NamedTuple):
    """What is known about a sentence that fails a case."""

    facet: str
    """The facet of the case that it concerns."""
    is_error: bool = False
    """Whether it is about an error of the server, and not about an answer."""


@dataclass(slots=True)
class Objections:
    """What is wrong with a server's answers to one case, beyond the differences from the recorded facets."""

    contradictions: dict[str, Contradiction] = field(default_factory=dict)
    """What fails the case, by its sentence in the report."""
    lacks: set[str] = field(default_factory=set)
    """The features that the server rejects openly, and that it can conform without."""

    @classmethod
    def of(cls, facet: str, sentences: Iterable[str]) -> "Objections":
        """Return the objections with some sentences about wrong answers to one facet."""
        return cls(dict.fromkeys(sentences, Contradiction(facet)))

    def __bool__(self) -> bool:
        """Whether there is any objection."""
        return bool(self.contradictions or self.lacks)

    def add(self, other: "Objections") -> None:
        """Take over other objections."""
        self.contradictions |= other.contradictions
        self.lacks |= other.lacks

    def without_answers(self) -> "Objections":
        """Return the objections that hold whatever the right answer is."""
        errors = {sentence: found for sentence, found in self.contradictions.items() if found.is_error}
        return Objections(errors, set(self.lacks))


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
        if is_refusal(error) or isinstance(error, TimedOutError):
            return Objections.of(facet, [f"a call {how_called} gets no answer: {error}"])
        sentence = f"a call {how_called} ends with {name_status(error)}: {error}"
        return Objections({sentence: Contradiction(facet, is_error=True)})
