"""Finds *caps* that let a Pod with an unlimited container pass, and writes the condition that rejects it.

A cap compares a ``sum of`` or ``max of`` limits with a bound::

    when: (sum of c.limits["memory"] for c in pod.sidecars) > 4Gi

An unlimited sidecar does not add to that sum. The advice is the whole condition again, with a test for such a container
in front. :mod:`.partial_sums` splits the conditions of a rule into the single tests that this module looks at.
"""

from collections.abc import Callable, Iterator
from typing import Final, NamedTuple

from podlaw.engine import Problem
from podlaw.engine.checker.checked_rules import CheckedRule
from podlaw.engine.checker.enforced_limits import find_owner, write_call
from podlaw.engine.checker.expressions import Checker
from podlaw.engine.checker.known_comparisons import without_conversions
from podlaw.engine.checker.listed_values import is_resource_of, read_section
from podlaw.engine.checker.reachability import MIRRORED, OPPOSITES
from podlaw.engine.checker.terms import Term
from podlaw.engine.syntax.effects import Deny
from podlaw.engine.syntax.expression_tree import Tree, bare_names, expressions
from podlaw.engine.syntax.types import QUANTITY
from podlaw.engine.values.records import Record

_VERB_BY_EFFECT: Final = {"deny": "reject", "warn": "warn about"}
_CALCULATIONS: Final = ("otherwise", "call", "binary", "index")


class _Limit(NamedTuple):
    """The read of a limit, such as `c.limits["cpu"]` or `enforcedLimit(pod, c, "cpu")`."""

    read: Term
    resource: Term


class _Cap(NamedTuple):
    """A comparison, turned so that the rule applies if ``total operator bound``. The operator is ``>`` or ``>=``."""

    comparison: Tree
    applies_if: bool
    total: Term
    operator: str
    bound: Term

    @property
    def guard(self) -> str:
        """What an author puts before the comparison, because `max of` is absent if all containers are unlimited."""
        return f"{self.total.tree} is present and " if self.applies_if else f"{self.total.tree} is absent or "

    def insert_test(self, unlimited: str, condition: str) -> str:
        """Return a condition with the test ``unlimited`` in front of this cap, and of its guard. For example:

        most > 4Gi                       (unlimited) or most > 4Gi
        most is present and most > 4Gi   (unlimited) or (most is present and most > 4Gi)
        not (most <= 4Gi)                not ((not (unlimited) and most <= 4Gi))
        """
        comparison = str(self.comparison)
        guarded = f"({self.guard}{comparison})" if self.guard in condition else comparison
        corrected = f"({unlimited}) or {guarded}" if self.applies_if else f"not ({unlimited}) and {guarded}"
        unguarded = condition.replace(self.guard, "")
        return corrected if unguarded == comparison else unguarded.replace(comparison, f"({corrected})")


class SkippedLimits(Record, frozen=True):
    """Finds the caps in one rule. ``terms`` are all its terms, and ``expand`` looks into its author's definitions."""

    rule: CheckedRule
    terms: list[Term]
    checker: Checker
    expand: Callable[[Term], Term]

    def find_hints(self, test: Term, effect: str, *, applies_if: bool) -> Iterator[Problem]:
        """Yield a hint if a test caps a sum or maximum of limits that can be missing."""
        if test.operation != "compare" or test.data in ("=", "!=", "in"):
            return
        total, bound = test.parts
        operator = test.data if applies_if else OPPOSITES[test.data]
        if operator in ("<", "<="):
            total, bound, operator = bound, total, MIRRORED[operator]

        for aggregate, limit in self._find_summed_limits(total):
            if self._may_be_unlimited(limit) and not self._is_tested_alone(limit):
                remedy = self._write_remedy(_Cap(test.tree, applies_if, total, operator, bound), aggregate, limit)
                message = f"hint: `{aggregate.data} of` skips a container without a limit"
                advice = f"so a Pod with an unlimited container passes. To {_VERB_BY_EFFECT[effect]} it, {remedy}"
                yield test.tree.place.problem(message, advice, written=test.tree)
                return

    def _find_summed_limits(self, total: Term) -> Iterator[tuple[Term, _Limit]]:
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

    def _read_limit(self, term: Term) -> _Limit | None:
        """Recognize `enforcedLimit(pod, c, RESOURCE)` and `c.limits[RESOURCE]`, by the names that the rules list."""
        if term.operation == "apply" and term.data in read_section("enforced limits") and len(term.parts) > 1:
            return _Limit(term, resource=term.parts[-1])
        entry = self.checker.missing.listed.find_entry(term, "maps of limits")
        return _Limit(entry, resource=entry.parts[1]) if entry else None

    def _may_be_unlimited(self, limit: _Limit) -> bool:
        """Whether a container without a limit can use any amount. Without that of a device, it gets none."""
        resources = self.checker.missing.listed.presence.list_values(limit.resource)  # None if it can be any
        return resources is None or any(is_resource_of("unlimited by default", name or "") for name in resources)

    def _is_tested_alone(self, limit: _Limit) -> bool:
        """Whether the rule also tests single limits of that resource, and so says what a missing one means."""
        operands = (part for term in self.terms if term.operation in ("test", "compare") for part in term.parts)
        tested = (self._read_limit(without_conversions(self.expand(operand))) for operand in operands)
        return any(other and other.resource.identity() == limit.resource.identity() for other in tested)

    def _write_remedy(self, cap: _Cap, aggregate: Term, limit: _Limit) -> str:
        """Return the advice: the whole condition around a cap, with a test for an unlimited container in front."""
        condition, declared_names = self._find_condition(cap.comparison)
        unlimited = self._write_unlimited_test(cap, aggregate, limit)
        loops = aggregate.tree.loops
        visible_names = {*declared_names, *self.checker.fact_schema.inputs, *(loop.name for loop in loops)}
        if not unlimited or not bare_names(loops, aggregate.tree.where, limit.resource.tree) <= visible_names:
            return "test the limit of each container"  # the names in a definition mean nothing outside it

        remedy = f"write the condition as `{cap.insert_test(unlimited, condition)}`"
        messages = [case.effect.message for case in self.rule.rule.written_cases if isinstance(case.effect, Deny)]
        if cap.guard in condition and str(cap.total.tree) in bare_names(*messages):  # it can now show an absent total
            remedy += f", and `{cap.total.tree} otherwise 0` in the message"
        return remedy

    def _write_unlimited_test(self, cap: _Cap, aggregate: Term, limit: _Limit) -> str:
        """Return the test that an aggregate's loop meets an unlimited container; "" if it cannot be written."""
        loops, where = aggregate.tree.loops, aggregate.tree.where
        container = find_owner(limit.read, "Container")
        pod = find_owner(aggregate, "Pod")
        if container is None or pod is None:
            return ""
        arguments = {"pod": pod.tree, "container": container.tree, "resource": limit.resource.tree}
        enforced = write_call("limit of the container", self.checker.policy, **arguments)
        if not enforced:
            return ""

        test = f"{enforced} is absent"
        # `c.limits[...]` also misses a pod-level limit, such as 16Gi. Without a calculation, the same bound fits that.
        if limit.read.operation == "index" and self._is_bare_aggregate(cap.total):
            test += f" or {enforced} {cap.operator} {cap.bound.tree}"
        if where:
            test = f"({where}) and ({test})"
        return "".join(f"any {loop.name} in {loop.source} where " for loop in loops) + test

    def _is_bare_aggregate(self, total: Term) -> bool:
        """Whether a value is `sum of c.limits[...]` or `(sum of c.limits)[...]`, and not a multiple of that."""
        value = without_conversions(self.expand(total))
        is_aggregate = value.operation == "aggregate" and without_conversions(value.parts[0]).operation != "binary"
        return total.type == QUANTITY and (is_aggregate or value.operation == "index")

    def _find_condition(self, comparison: Tree) -> tuple[str, set[str]]:
        """Return the whole expression around a comparison, and the names that its rule or definition uses."""
        rule = self.rule.rule
        own = (source for source in self.checker.sources.values() if source.place.file == comparison.place.file)
        for declaration in ((rule.bindings, rule.lets, rule.when, rule.written_cases), *own):
            for root in expressions(declaration, Tree):
                if str(comparison) in str(root) and any(node.place == comparison.place for node in root.walk()):
                    return str(root), bare_names(declaration)
        return str(comparison), set()
