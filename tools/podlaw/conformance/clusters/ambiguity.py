"""Tells whether an API server can answer a request in several ways, because it takes constraints in a random order."""

from collections.abc import Iterable, Iterator, Mapping
from itertools import islice, permutations
from typing import Any, Final

from podlaw.cases.answering.facets import Ask, CaseEvaluator
from podlaw.conformance.comparison import differences
from podlaw.engine import RequestError, UnsupportedRequest

MAX_VARIANTS: Final = 150


class NotComparableError(Exception):
    """A request whose answer cannot be compared. The message is a general reason, without the request's details."""


def certain_fields(
    admission: Mapping[str, Any], candidates: Iterable[Mapping[str, Any]], minor: str, ask: Ask
) -> dict[str, Any]:
    """Return the fields of a server's answer that hold for all candidate inputs, in all orders of their constraints.

    ``admission`` is that answer, with fields such as ``errors`` and LimitRanger's ``annotation``. There are several
    ``candidates`` if it is uncertain which constraints were in force.

    podlaw's answers are compared only with each other, so disagreeing with the server never excludes a case.

    :raises NotComparableError: if more than the annotation varies.
    """
    variants = list(islice(_in_every_order(candidates), MAX_VARIANTS + 1))
    if len(variants) == 1:
        return dict(admission)
    if len(variants) > MAX_VARIANTS:
        raise NotComparableError("the LimitRanges and quotas have too many possible orders or states")

    try:
        answers = [CaseEvaluator(inputs, minor, ask).answer("admission") for inputs in variants]
    except RequestError, UnsupportedRequest:
        raise NotComparableError(
            "the rules cannot tell whether the order of the LimitRanges and quotas matters"
        ) from None

    varying = {field for field in admission if _varies(field, answers)}
    if varying - {"annotation"}:
        raise NotComparableError("the answer depends on the order or timing of the LimitRanges and quotas")
    return {field: value for field, value in admission.items() if field not in varying}


def _in_every_order(candidates: Iterable[Mapping[str, Any]]) -> Iterator[dict[str, Any]]:
    """Yield each input once for every order of its LimitRanges and ResourceQuotas."""
    for inputs in candidates:
        for limit_ranges in permutations(inputs.get("limitRanges", ())):
            for quotas in permutations(inputs.get("resourceQuotas", ())):
                yield {**inputs, "limitRanges": list(limit_ranges), "resourceQuotas": list(quotas)}


def _varies(field: str, answers: list[dict[str, Any]]) -> bool:
    """Whether a field of the first answer, such as its errors, is different in any other answer."""
    first, *others = answers
    if field not in first:
        return False
    return any(differences("admission", {field: first[field]}, other, {}) for other in others)
