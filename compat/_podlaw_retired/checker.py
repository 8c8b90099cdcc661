"""Methods of the checker that podlaw no longer uses."""

from podlaw.engine.checker.checked_rules import CheckedLet
from podlaw.engine.checker.rules import RuleChecker
from podlaw.engine.checker.scope import Scope
from podlaw.engine.syntax.expression_tree import Tree


def let(self: RuleChecker, name: str, tree: Tree, scope: Scope, lets: list[CheckedLet]) -> Scope:
    """Check a named value, append it to ``lets``, and return the scope that knows it."""
    checked, scope = self.checker.lets([(name, tree)], scope, self.problems)
    lets.extend(checked)
    return scope
