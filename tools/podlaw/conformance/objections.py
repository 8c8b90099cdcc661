"""Describes what speaks against a server, and decides in one place what an error of a repeated call means."""

from collections.abc import Callable, Iterable
from typing import Final, NamedTuple

from podlaw.conformance.call_forms import is_refusal, name_status
from podlaw.engine import EvaluationFault, RequestError, UnsupportedRequest
from podlaw.workloads.answer import RefusedQuestion

CALL_ERRORS: Final = (EvaluationFault, RefusedQuestion, RequestError, UnsupportedRequest)
"""What a call raises if the server answers it with an error."""


class Objection(NamedTuple):
    """What is wrong with a server's answers to one case, beyond the differences from the recorded facets."""

    text: str
    """The sentence in the report."""
    facet: str
    """The facet of the case that it concerns."""
    is_error: bool = False
    """Whether it holds whatever the right answer is, because the server has failed."""
    is_optional: bool = False
    """Whether ``text`` is only the name of a feature that the server rejects openly, and can conform without."""


def attempt(
    check: Callable[[], Iterable[Objection]], how_called: str, facet: str, optional_feature: str = ""
) -> list[Objection]:
    """Return the objections of a check that calls a server, or those against the error of that call.

    ``how_called`` completes "a call ...", and ``facet`` is the facet of the case that fails if the server does.
    If the call needs an ``optional_feature``, the server may reject it.
    """
    try:
        return list(check())
    except CALL_ERRORS as error:
        if is_refusal(error) and optional_feature:
            return [Objection(optional_feature, facet, is_optional=True)]
        if is_refusal(error):
            return [Objection(f"a call {how_called} gets no answer: {error}", facet)]
        return [Objection(f"a call {how_called} ends with {name_status(error)}: {error}", facet, is_error=True)]
