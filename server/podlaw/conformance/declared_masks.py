"""Finds the masked fields of a logged request that a server's rules declare, although those rules are not at hand.

The request is sent with a value of no valid type in place of each mask. The server ignores it in fields that its
rules do not declare, and names the others in its error. A field of a map counts as read with all its entries.
"""

from collections.abc import Iterator
from functools import cached_property
from typing import Any, Final

from podlaw.answers.answer import RefusedQuestion
from podlaw.conformance.facets import Ask, CaseError, Question
from podlaw.conformance.format import Case
from podlaw.conformance.masking import Masking, has_mask
from podlaw.conformance.whole_call import Call
from podlaw.engine import RequestError, UnsupportedRequest
from podlaw.engine.policy import shipped_policy

_INVALID: Final[list[Any]] = [[]]


class DeclaredMasks:
    """Asks a server which masked fields it reads."""

    def __init__(self, ask: Ask, call: Call) -> None:
        self._ask = ask
        self._call = call
        self._known: dict[tuple[object, ...], list[str]] = {}

    def of(self, case: Case, facets: list[str]) -> list[str]:
        """Return the paths of these fields. The server is asked once for cases with masks at the same places."""
        paths: list[tuple[str, ...]] = []
        spoilt = {name: self._spoil(value, (name,), paths) for name, value in case.input.items()}
        if not paths:
            return []

        key = case.kubernetes, case.operation, *facets, *paths
        if key not in self._known:
            named = self._collect_errors(Question(spoilt, case.kubernetes, self._ask, self._call), facets)
            named_anyway = self._collect_errors(Question(case.input, case.kubernetes, self._ask, self._call), facets)
            self._known[key] = sorted(set(named) - set(named_anyway))
        return self._known[key]

    @cached_property
    def _shipped_masking(self) -> Masking | None:
        policy = shipped_policy()
        return Masking(policy) if policy else None

    def _spoil(self, value: Any, path: tuple[str, ...], spoilt_paths: list[tuple[str, ...]]) -> Any:
        if isinstance(value, dict):
            return {name: self._spoil(inner, (*path, name), spoilt_paths) for name, inner in value.items()}
        if isinstance(value, list):
            return [self._spoil(item, path, spoilt_paths) for item in value]
        if not has_mask(value):
            return value
        if self._shipped_masking and self._shipped_masking.can_read(path[0], path[1:]):
            return value  # every server declares it, and the shipped rules work with its mask
        spoilt_paths.append(path)
        return _INVALID

    def _collect_errors(self, question: Question, facets: list[str]) -> Iterator[str]:
        for facet in facets:
            try:
                question.answer(facet)
            except RefusedQuestion as refused:
                yield from (field for field, _ in refused.errors if field)
            except (CaseError, RequestError, UnsupportedRequest):
                continue
