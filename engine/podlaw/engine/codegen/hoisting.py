"""Finds the outermost loop of a `for each` in which each value can be computed, so that inner loops need not repeat it.

The *level* of a statement is the number of loops around it. For example:

    for each: {container: pod.containers, resource: keys of container.limits}

    pod.name = "web"                  level 0, before both loops
    container.name = "app"            level 1
    container.limits[resource] > 0    level 2
"""

from collections.abc import Sequence

from podlaw.engine.checker.checked_rules import CheckedLet
from podlaw.engine.checker.scope import known_present
from podlaw.engine.checker.terms import Term
from podlaw.engine.codegen.conditions import Test
from podlaw.engine.codegen.plan import RowPlan
from podlaw.engine.syntax.types import TEXT


class Hoisting:
    """Tells which tests and values belong to each level."""

    def __init__(self, row_plan: RowPlan, lets: Sequence[CheckedLet]) -> None:
        self._row_plan = row_plan
        self._lets = lets
        self._variable_levels: dict[str, int] = {}
        """By the variable of a loop, the level from which it is bound."""
        self._presence_levels: dict[str, int] = {}
        """By the identity of a value, the level from which a `where` ensures that it is present."""
        for level, binding in enumerate(row_plan.shape.bindings, 1):
            self._variable_levels[binding.slot] = level
            if binding.where is not None:
                for identity in known_present(binding.where, holds=True):
                    self._presence_levels.setdefault(identity, level)

    def guards_at(self, level: int) -> list[Test]:
        """Return the tests that all rules with these loops need, and that become known at a level."""
        return [test for test in self._row_plan.guards if self._find_level(test.term) == level]

    def values_at(self, level: int) -> list[Term]:
        """Return what to compute at a level, before the next loop begins."""
        iterables = [loop.source for loop in self._row_plan.shape.bindings]
        invariant_iterables = list(filter(self._is_invariant, iterables)) if level == 0 else []
        inner_iterables = iterables[level + 1 :]  # the next loop computes its own right here anyway

        named_values = [let.term for let in self._lets]
        tested_values = self._row_plan.columns.values()
        candidates = [*named_values, *tested_values, *filter(_is_computed_texts, inner_iterables)]
        return invariant_iterables + [term for term in candidates if self._find_level(term) == level]

    def _find_level(self, term: Term) -> int:
        """Return the first level at which a term's variables are bound, and its parts are tested for presence."""
        levels = [self._variable_levels.get(slot, 0) for slot in term.slots()]
        if self._presence_levels:
            levels += [self._presence_levels.get(subterm.identity(), 0) for subterm in term.all()]
        return max(levels, default=0)

    def _is_invariant(self, iterable: Term) -> bool:
        """Whether a list is defined by inputs that are present, so that it can be computed before all loops."""
        is_definition = iterable.operation == "apply"
        if not is_definition:
            return False
        present = self._row_plan.shape.inputs
        return all(argument.operation == "input" and argument.data in present for argument in iterable.parts)


def _is_computed_texts(iterable: Term) -> bool:
    """Whether a built-in function computes a list of texts, as `split` does."""
    return iterable.operation == "call" and iterable.type.of == TEXT
