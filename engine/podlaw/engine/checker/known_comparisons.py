"""Lists the comparisons that are true once a condition is known to hold, or to fail."""

from collections.abc import Iterable, Iterator
from typing import Any, Final, NamedTuple

from podlaw.engine.checker.reachability import MIRRORED, OPPOSITES, ORDERS, named
from podlaw.engine.checker.terms import Term
from podlaw.engine.values.quantity import Quantity

_KEEPING_ZERO: Final = ("amount", "exact", "plain")
"""The functions whose result is 0 exactly if their argument is."""


class KnownComparison(NamedTuple):
    """A comparison that is true. Its operator is `in`, or else its operands are amounts."""

    left: Term
    operator: str
    right: Term

    def rules_out_zero(self, bounds: Iterable[Any]) -> bool:
        """Whether it is false if the left side is 0, given all values of the right side."""
        return not any(ORDERS[self.operator](0, _as_number(bound)) for bound in bounds)

    def finds_key(self, entries: Term, key: Term) -> bool:
        """Whether it is `key in entries` or `key in keys of entries`."""
        searched = self.right.parts if self.right.operation == "keys" else (self.right,)
        is_this_map = [term.identity() for term in searched] == [entries.identity()]
        return self.operator == "in" and is_this_map and self.left.identity() == key.identity()


def list_known_comparisons(condition: Term, holds: bool) -> Iterator[KnownComparison]:
    """Yield the comparisons that follow from the result of a condition. Those of amounts come in both directions."""
    condition = named(condition)
    if condition.operation == "not":
        yield from list_known_comparisons(condition.parts[0], not holds)
    elif (condition.operation, holds) in (("and", True), ("or", False)):
        for part in condition.parts:
            yield from list_known_comparisons(part, holds)
    elif condition.operation == "compare":
        left, right = condition.parts
        if condition.data == "in" and holds:
            yield KnownComparison(left, "in", right)
        elif condition.data != "in" and left.type.numeric:
            word = condition.data if holds else OPPOSITES[condition.data]
            yield KnownComparison(left, word, right)
            yield KnownComparison(right, MIRRORED[word], left)


def without_conversions(amount: Term) -> Term:
    """Return the term that `request`, `amount(request)` and `request otherwise 0` have in common."""
    amount = named(amount)
    if amount.operation == "call" and amount.data in _KEEPING_ZERO:
        return without_conversions(amount.parts[0])
    if amount.operation == "otherwise" and is_zero(amount.parts[1]):
        return without_conversions(amount.parts[0])
    return amount


def is_zero(term: Term) -> bool:
    """Whether a term is the literal 0."""
    return term.operation == "constant" and _as_number(term.data) == 0


def _as_number(value: Any) -> Any:
    return value.exact if isinstance(value, Quantity) else value
