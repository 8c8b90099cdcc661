"""Finds conditions in a rule that let a container without a limit pass, such as this one::

    when: (sum of c.limits["memory"] for c in pod.sidecars) > 4Gi

The rule should reject a Pod whose sidecars can use more than 4Gi, but a sidecar without a limit adds nothing to the
sum. Such a comparison of a *total* with a *bound* is a *cap*. `sum of` and `max of` are *aggregates*.

A `Term` is a node of an expression: ``operation`` is its kind, ``data`` its operator or name, ``parts`` its operands.
"""

from collections.abc import Callable, Iterator
from typing import Final

from podlaw.authoring.hints.cap_advice import Cap, resource_of
from podlaw.engine.checker.known_comparisons import without_conversions
from podlaw.engine.checker.listed_values import ListedValues, is_resource_of, read_section
from podlaw.engine.checker.reachability import MIRRORED, OPPOSITES
from podlaw.engine.checker.terms import Term
from podlaw.engine.values.records import Record

# Keys in rules/api/missing-values.json, each with an example of what it lists.
_LIMIT_FUNCTIONS: Final = "enforced limits"  # enforcedLimit
_LIMIT_MAPS: Final = "maps of limits"  # Container.limits
_UNLIMITED_BY_DEFAULT: Final = "unlimited by default"  # memory

_CALCULATIONS: Final = ("binary", "call", "index", "otherwise")  # a + b, f(a), a[b], a otherwise b


def read_cap(test: Term, *, is_negated: bool) -> Cap | None:
    """Return a test as `total > bound` or `total >= bound`; None if it cannot be written so."""
    if test.operation != "compare" or test.data not in ("<", "<=", ">", ">="):
        return None
    left, right = test.parts
    operator = OPPOSITES[test.data] if is_negated else test.data  # `not (a <= b)` means `a > b`
    if operator in (">", ">="):
        return Cap(comparison=test.tree, is_negated=is_negated, total=left, operator=operator, bound=right)
    return Cap(comparison=test.tree, is_negated=is_negated, total=right, operator=MIRRORED[operator], bound=left)


class SkippedLimits(Record, frozen=True):
    """Searches the totals of one rule. ``expand`` replaces a name that the rule's author defined with its value."""

    rule_terms: list[Term]
    listed_values: ListedValues
    expand: Callable[[Term], Term]

    def find_first(self, total: Term) -> tuple[Term, Term] | None:
        """Return the first aggregate in a total that lets an unlimited container pass, and the limit that it reads."""
        for aggregate, element in self._list_aggregates(total):
            for limit in self._list_limits(element):
                if self._may_be_unlimited(limit) and not self._is_tested_alone(limit):
                    return aggregate, limit
        return None

    def _list_aggregates(self, total: Term) -> Iterator[tuple[Term, Term]]:
        """Yield each aggregate that makes a total grow, with its element: the `x` in `sum of x for ...`."""
        match total := self.expand(total):
            case Term(parts=(element,)) if _is_aggregate(total):
                yield total, element
            case Term("index", parts=(amounts, key)) if _is_aggregate(inner := self.expand(amounts)):
                # Treat `(sum of c.limits for ...)["cpu"]` as `sum of c.limits["cpu"] for ...`.
                yield inner, Term("index", total.type, optional=True, tree=total.tree, parts=(*inner.parts, key))
            case Term("binary", data="-" | "/" | "div", parts=(left, _right)):  # these grow only with the left side
                yield from self._list_aggregates(left)
            case Term(operation) if operation in _CALCULATIONS:
                for operand in total.parts:
                    yield from self._list_aggregates(operand)

    def _list_limits(self, element: Term) -> Iterator[Term]:
        element = self.expand(element)
        if limit := self._find_limit(element):
            yield limit
        if element.operation in _CALCULATIONS:
            for operand in element.parts:
                yield from self._list_limits(operand)

    def _find_limit(self, term: Term) -> Term | None:
        """Return the `enforcedLimit(pod, c, RESOURCE)` or `c.limits[RESOURCE]` that a term stands for."""
        if term.operation == "apply" and term.data in read_section(_LIMIT_FUNCTIONS) and len(term.parts) > 1:
            return term
        return self.listed_values.find_entry(term, _LIMIT_MAPS)

    def _may_be_unlimited(self, limit: Term) -> bool:
        """Whether a container without a limit can use any amount. Of a device such as a GPU, it gets none."""
        names = self.listed_values.presence.list_values(resource_of(limit))  # None if it can be any resource
        return names is None or any(is_resource_of(_UNLIMITED_BY_DEFAULT, name or "") for name in names)

    def _is_tested_alone(self, limit: Term) -> bool:
        """Whether the rule also tests single limits of that resource, and so says what a missing one means."""
        tests = (term for term in self.rule_terms if term.operation in ("test", "compare"))
        operands = (without_conversions(self.expand(operand)) for test in tests for operand in test.parts)
        tested_limits = filter(None, map(self._find_limit, operands))
        return any(resource_of(tested).identity() == resource_of(limit).identity() for tested in tested_limits)


def _is_aggregate(term: Term) -> bool:
    return term.operation == "aggregate" and term.data in ("sum", "max")
