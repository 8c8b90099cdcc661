"""Says what the overhead of a missing RuntimeClass cannot change about a Pod's totals.

Overhead only raises a total, and it is added to a limit only if that limit exists and is not 0:

    pod.totalLimits["nvidia.com/gpu"] > 0     has the same result with every overhead
    pod.totalLimits["nvidia.com/gpu"] > 4     is false for a Pod without that limit
    pod.totalRequests["cpu"] < 100m           is false with overhead if it is false without

``rules/api/missing-values.json`` lists the definitions of these totals.
"""

from collections.abc import Callable
from dataclasses import replace
from typing import Final, NamedTuple

from podlaw.engine.checker.base import coerce
from podlaw.engine.checker.expressions import Checker
from podlaw.engine.checker.known_comparisons import is_zero, without_conversions
from podlaw.engine.checker.listed_values import read_section
from podlaw.engine.checker.named_values import expand
from podlaw.engine.checker.reachability import MIRRORED, OPPOSITES, named
from podlaw.engine.checker.terms import Term
from podlaw.engine.syntax.expression_tree import Tree
from podlaw.engine.syntax.types import BOOL, NUMBER
from podlaw.engine.values.records import Record

# The sections of missing-values.json.
_LIMITS: Final = "limits with overhead"
_REQUESTS: Final = "requests with overhead"


class _Comparison(NamedTuple):
    """A comparison such as ``total > bound``, with the side that overhead may change on the left."""

    total: Term
    operator: str
    bound: Term

    @property
    def needs_low_total(self) -> bool:
        """Whether a higher total can make it false, but never true."""
        return self.operator in ("<", "<=") or (self.operator == "=" and is_zero(self.bound))


class Totals(Record, frozen=True):
    """Recognises tests of totals."""

    checker: Checker
    reads_missing_input: Callable[[Term], bool]

    def expand(self, term: Term) -> Term:
        """Return what a named value or a definition of the author stands for."""
        return expand(term, self.checker, lambda file: not self.checker.policy.is_shipped(file))

    def ignores_overhead(self, test: Term) -> bool:
        """Whether a test only asks if a total limit is absent or 0."""
        if test.operation not in ("test", "compare"):
            return False
        amounts = [part for part in test.parts if not is_zero(part)]
        return len(amounts) == 1 and self._is_total(amounts[0], _LIMITS)

    def relax(self, test: Term, as_sent: Term, *, outcome: bool) -> Term | None:
        """Return a condition that holds wherever some overhead gives a test this outcome, or None if none is known.

        ``as_sent`` is the condition that the test has this outcome without any overhead.
        """
        comparison = self._read_comparison(test, outcome=outcome)
        if comparison is None:
            return None

        total = comparison.total
        is_limit = self._is_total(total, _LIMITS)
        # Overhead can add a request that the Pod lacks, so the rule must count a missing one, as in `otherwise 0`.
        is_request = self._is_total(total, _REQUESTS) and named(total).operation == "otherwise"
        if comparison.needs_low_total and (is_limit or is_request):
            return as_sent
        if is_limit:
            has_limit = replace(test, parts=(total, _make_zero(total, test)), data="!=")
            return Term("or", BOOL, optional=False, tree=test.tree, parts=(as_sent, has_limit))
        return None

    def _read_comparison(self, test: Term, *, outcome: bool) -> _Comparison | None:
        """Return what holds if a test has this outcome, provided that it compares an unknown value with a known one."""
        if test.operation != "compare" or test.data == "in":
            return None
        left, right = test.parts
        operator = test.data if outcome else OPPOSITES[test.data]
        if not self.reads_missing_input(right):
            return _Comparison(left, operator, right)
        if not self.reads_missing_input(left):
            return _Comparison(right, MIRRORED[operator], left)
        return None

    def _is_total(self, term: Term, section: str) -> bool:
        """Whether a term is a listed total, as the built-in rules compute it, for a resource that is known."""
        total = without_conversions(term)
        if (expanded := self.expand(total)) is not total:
            return self._is_total(expanded, section)

        # In `pod.totalLimits["cpu"]`, the definition totalLimits is called for `pod`, and "cpu" is the key.
        call, *keys = total.parts if total.operation == "index" else (total,)
        call = named(call)
        if call.operation != "apply" or call.data not in read_section(section):
            return False
        definitions = self.checker.limits.list_used_definitions(call)
        is_built_in = all(self.checker.policy.is_shipped(self.checker.sources[name].place.file) for name in definitions)
        has_known_arguments = not any(map(self.reads_missing_input, (*call.parts, *keys)))
        return is_built_in and has_known_arguments


def _make_zero(total: Term, test: Term) -> Term:
    """Return a 0 of the type of a total, as if it were written in a test."""
    written = Tree("number", "0", (), test.tree.place, written="0")
    return coerce(Term("constant", NUMBER, optional=False, tree=written, data="0"), total.type)
