"""Members of the checker that podlaw no longer uses."""

from collections.abc import Mapping
from operator import attrgetter

from podlaw.engine.checker.calls import Calls
from podlaw.engine.checker.checked_rules import CheckedLet
from podlaw.engine.checker.rules import RuleChecker
from podlaw.engine.checker.scope import Scope
from podlaw.engine.checker.terms import Term
from podlaw.engine.syntax.expression_tree import Tree


def let(self: RuleChecker, name: str, tree: Tree, scope: Scope, lets: list[CheckedLet]) -> Scope:
    """Check a named value, append it to ``lets``, and return the scope that knows it."""
    checked, scope = self.checker.check_lets([(name, tree)], scope, self.problems)
    lets.extend(checked)
    return scope


def unfolded(term: Term, known: Mapping[str, int]) -> int:
    """Return the number of operations in a term with its named values and definitions expanded.

    ``known`` has their expanded sizes, under "variable NAME" for a named value and "apply NAME" for a definition.
    """
    count = 0
    for subterm in term.walk():
        count += 1
        if subterm.operation in ("variable", "apply"):
            count += known.get(f"{subterm.operation} {subterm.data}", 0)
    return count


def record_size(self: Calls, name: str, term: Term) -> None:
    """Measure "variable SLOT" or "apply NAME"; reject one that is too large."""
    operation, _, key = name.partition(" ")
    if operation == "apply" and key in self.sources:
        self.limits.add_definition(key, term)
    else:
        self.limits.add_let(key, term)


def _get_sizes(self: Calls) -> dict[str, int]:
    of_lets = {f"variable {slot}": size for slot, size in self.limits.let_sizes.items()}
    return of_lets | {f"apply {name}": size for name, size in self.limits.sizes.items()}


work = property(_get_sizes)
again = property(attrgetter("recheck_depth"))
unsure = property(attrgetter("recovery_depth"))
mistaken = property(attrgetter("definition_errors"))
slots = property(attrgetter("slot_count"))
numbers = property(attrgetter("definition_count"))
levels = property(attrgetter("limits.levels"))
