"""Finds *caps*, comparisons of a ``sum of`` or ``max of`` limits with a bound, that let an unlimited container pass::

    when: (sum of c.limits["memory"] for c in pod.sidecars) > 4Gi

:mod:`.partial_sums` splits the conditions of a rule into the single tests that this module looks at.
"""

from collections.abc import Callable, Iterator
from typing import Final

from podlaw.authoring.hints.cap_advice import Cap, Limit, write_remedy
from podlaw.engine import Problem
from podlaw.engine.checker.checked_rules import CheckedRule
from podlaw.engine.checker.expressions import Checker
from podlaw.engine.checker.known_comparisons import without_conversions
from podlaw.engine.checker.listed_values import is_resource_of, read_section
from podlaw.engine.checker.reachability import MIRRORED, OPPOSITES
from podlaw.engine.checker.terms import Term
from podlaw.engine.syntax.types import QUANTITY
from podlaw.engine.values.records import Record

_VERB_BY_EFFECT: Final = {"deny": "reject", "warn": "warn about"}
_CALCULATIONS: Final = ("otherwise", "call", "binary", "index")


class SkippedLimits(Record, frozen=True):
    """Finds the caps in one rule. ``terms`` are all its terms, and ``expand`` looks into its author's definitions."""

    rule: CheckedRule
    terms: list[Term]
    checker: Checker
    expand: Callable[[Term], Term]

    def find_hints(self, test: Term, effect: str, *, applies_if: bool) -> Iterator[Problem]:
        """Yield a hint if a test is a cap on limits that can be missing. ``applies_if`` is the result that it needs."""
        if test.operation != "compare" or test.data in ("=", "!=", "in"):
            return
        total, bound = test.parts
        operator = test.data if applies_if else OPPOSITES[test.data]
        if operator in ("<", "<="):
            total, bound, operator = bound, total, MIRRORED[operator]

        for aggregate, limit in self._find_summed_limits(total):
            if self._may_be_unlimited(limit) and not self._is_tested_alone(limit):
                is_bare = self._is_bare_aggregate(total)
                cap = Cap(test.tree, not applies_if, total, operator, bound, aggregate, limit, is_bare)
                remedy = write_remedy(cap, self.rule.rule, self.checker)
                message = f"hint: `{aggregate.data} of` skips a container without a limit"
                advice = f"so a Pod with an unlimited container passes. To {_VERB_BY_EFFECT[effect]} it, {remedy}"
                yield test.tree.place.problem(message, advice, written=test.tree)
                return

    def _find_summed_limits(self, total: Term) -> Iterator[tuple[Term, Limit]]:
        """Yield each `sum of` or `max of` with which a value grows, together with each limit that it reads."""
        total = self.expand(total)
        aggregate = self.expand(total.parts[0]) if total.operation == "index" else total
        if aggregate.operation == "aggregate" and aggregate.data in ("sum", "max"):
            (element,) = aggregate.parts
            if total is not aggregate:  # as in `(sum of c.limits for c in ...)["cpu"]`
                element = Term("index", total.type, optional=True, tree=total.tree, parts=(element, total.parts[1]))
            for limit in filter(None, map(self._read_limit, self._list_operands(element))):
                yield aggregate, limit
        elif total.operation in _CALCULATIONS:
            increasing_parts = total.parts[:1] if total.data in ("-", "/", "div") else total.parts
            for part in increasing_parts:
                yield from self._find_summed_limits(part)

    def _list_operands(self, calculation: Term) -> list[Term]:
        term = self.expand(calculation)
        parts = term.parts if term.operation in _CALCULATIONS else ()
        return [term, *(operand for part in parts for operand in self._list_operands(part))]

    def _read_limit(self, term: Term) -> Limit | None:
        """Recognize `enforcedLimit(pod, c, RESOURCE)` and `c.limits[RESOURCE]`, by the names that the rules list."""
        if term.operation == "apply" and term.data in read_section("enforced limits") and len(term.parts) > 1:
            return Limit(term, resource=term.parts[-1])
        entry = self.checker.missing.listed.find_entry(term, "maps of limits")
        return Limit(entry, resource=entry.parts[1]) if entry else None

    def _may_be_unlimited(self, limit: Limit) -> bool:
        """Whether a container without a limit can use any amount. Without that of a device, it gets none."""
        resources = self.checker.missing.listed.presence.list_values(limit.resource)  # None if it can be any
        return resources is None or any(is_resource_of("unlimited by default", name or "") for name in resources)

    def _is_tested_alone(self, limit: Limit) -> bool:
        """Whether the rule also tests single limits of that resource, and so says what a missing one means."""
        operands = (part for term in self.terms if term.operation in ("test", "compare") for part in term.parts)
        tested = (self._read_limit(without_conversions(self.expand(operand))) for operand in operands)
        return any(other and other.resource.identity() == limit.resource.identity() for other in tested)

    def _is_bare_aggregate(self, total: Term) -> bool:
        """Whether a value is `sum of c.limits[...]` or `(sum of c.limits)[...]`, and not a multiple of that."""
        value = without_conversions(self.expand(total))
        is_aggregate = value.operation == "aggregate" and without_conversions(value.parts[0]).operation != "binary"
        return total.type == QUANTITY and (is_aggregate or value.operation == "index")
