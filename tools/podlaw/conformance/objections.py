"""Collects what speaks against a server, and decides in one place what an error of a repeated call means."""

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import NamedTuple

from podlaw.conformance.call_forms import Form, TimedOutError, WrongBatchError, is_refusal, name_status
from podlaw.engine import EvaluationFault, RequestError, UnsupportedRequest
from podlaw.workloads.answer import RefusedQuestion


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
    doubts: dict[str, str] = field(default_factory=dict)
    """The fields and calls that make the case incomplete, each with a sentence."""
    lacks: set[str] = field(default_factory=set)
    """The features that the server rejects openly, and that it can conform without."""

    @property
    def errors(self) -> dict[str, Contradiction]:
        """Those of the contradictions that are about an error of the server."""
        return {sentence: found for sentence, found in self.contradictions.items() if found.is_error}

    def __bool__(self) -> bool:
        """Whether there is any objection."""
        return bool(self.contradictions or self.doubts or self.lacks)

    def add(self, other: "Objections") -> None:
        """Take over other objections. For each doubt, the first sentence stays."""
        self.contradictions |= other.contradictions
        self.doubts = other.doubts | self.doubts
        self.lacks |= other.lacks

    def without_answers(self) -> "Objections":
        """Return the objections that hold whatever the right answer is."""
        return Objections(contradictions=self.errors, lacks=set(self.lacks))


def attempt(check: Callable[[], Objections], form: Form, how_called: str, facet: str) -> Objections:
    """Return the objections of a check that calls a server, or those against the error of that call.

    ``how_called`` completes "a call ...", and ``facet`` is the facet of the case that fails if the server does.
    """
    try:
        return check()
    except WrongBatchError as error:
        sentence = f"{how_called}, {error}"
    except (EvaluationFault, RefusedQuestion, RequestError, UnsupportedRequest) as error:
        if is_refusal(error) and form.optional_feature:
            return Objections(lacks={form.optional_feature})
        if is_refusal(error) or isinstance(error, TimedOutError):
            subject = f"calls {form.name or how_called}"
            return Objections(doubts={subject: f"a call {how_called} gets no answer: {error}"})
        sentence = f"a call {how_called} ends with {name_status(error)}: {error}"
    return Objections(contradictions={sentence: Contradiction(facet, is_error=True)})
