"""Says what the overhead of a missing RuntimeClass cannot change about a Pod's totals.

Overhead only raises a total, and it is added to a limit only if that limit exists and is not 0:

    pod.totalLimits["nvidia.com/gpu"] > 0     has the same result with every overhead
    pod.totalLimits["nvidia.com/gpu"] > 4     is false for a Pod without that limit
    pod.totalRequests["cpu"] < 100m           is false with overhead if it is false without

``rules/api/missing-values.json`` lists the definitions of these totals.
"""

from collections.abc import Callable
from dataclasses import dataclass, replace

from podlaw.engine.checker.base import coerce
from podlaw.engine.checker.expressions import Checker
from podlaw.engine.checker.known_comparisons import is_zero, without_conversions
from podlaw.engine.checker.listed_values import read_section
from podlaw.engine.checker.named_values import expand
from podlaw.engine.checker.reachability import MIRRORED, OPPOSITES, named
from podlaw.engine.checker.terms import Term
from podlaw.engine.syntax.expression_tree import Tree
from podlaw.engine.syntax.types import NUMBER


@dataclass(frozen=True, slots=True)
class Totals:
    """Recognises tests of totals."""

    checker: Checker
    is_shipped: Callable[[str], bool]
    reads_missing_input: Callable[[Term], bool]

    def expand(self, term: Term) -> Term:
        """Return what a named value or a definition of the author stands for."""
        return expand(term, self.checker, lambda file: not self.is_shipped(file))

    def ignores_overhead(self, test: Term) -> bool:
        """Whether a test only asks if a total limit is absent or 0."""
        if test.operation not in ("test", "compare"):
            return False
        amounts = [part for part in test.parts if not is_zero(part)]
        return len(amounts) == 1 and self._is_total(amounts[0], "limits with overhead")

    def list_ways_to_change(self, test: Term, *, outcome: bool) -> list[Term] | None:
        """Return conditions of which one must hold for overhead to give a test this outcome; None if it always can."""
        if test.operation != "compare" or test.data == "in":
            return None
        total, bound = test.parts
        operator = test.data if outcome else OPPOSITES[test.data]
        if self.reads_missing_input(bound):
            total, bound, operator = bound, total, MIRRORED[operator]
        if self.reads_missing_input(bound):
            return None

        is_limit = self._is_total(total, "limits with overhead")
        # Overhead can add a request that the Pod lacks, which therefore has to count as 0.
        is_request = named(total).operation == "otherwise" and self._is_total(total, "requests with overhead")
        needs_low_total = operator in ("<", "<=") or (operator == "=" and is_zero(bound))
        if needs_low_total and (is_limit or is_request):
            return []
        if is_limit:
            written_zero = Tree("number", "0", (), test.tree.place, written="0")
            zero = coerce(Term("constant", NUMBER, optional=False, tree=written_zero, data="0"), total.type)
            return [replace(test, parts=(total, zero), data="!=")]
        return None

    def _is_total(self, term: Term, section: str) -> bool:
        """Whether a term is a listed total, as the built-in rules compute it, for a resource that is known."""
        total = without_conversions(term)
        if (expanded := self.expand(total)) is not total:
            return self._is_total(expanded, section)
        call, *keys = total.parts if total.operation == "index" else (total,)
        call = named(call)
        if call.operation != "apply" or call.data not in read_section(section):
            return False
        files = (self.checker.sources[name].place.file for name in self.checker.limits.list_used_definitions(call))
        return all(map(self.is_shipped, files)) and not any(map(self.reads_missing_input, (*call.parts, *keys)))
