"""Keeps a rule from taking the labels of a Namespace that the caller has not sent for missing ones.

    when: namespace.labels["tier"] != "paid"

A missing label equals nothing, so this would reject every Pod that comes without its Namespace. The case therefore gets
the test `namespace is present`. ``missing_inputs`` then answers "not checked" if any Namespace gets the Pod rejected.
"""

from collections.abc import Iterable, Iterator

from podlaw.engine.checker.dependencies import walk_with_definitions
from podlaw.engine.checker.expressions import Checker
from podlaw.engine.checker.implied_terms import find_completed_value
from podlaw.engine.checker.scope import Scope
from podlaw.engine.checker.terms import Term
from podlaw.engine.errors import Place
from podlaw.engine.syntax.expression_tree import Tree


def make_input_tests(conditions: Iterable[Term], place: Place, checker: Checker) -> Iterator[Term]:
    """Yield `INPUT is present` for each input that may be unknown, and whose missing labels affect some conditions."""
    unknown_inputs = checker.missing.listed.unknown_inputs
    if not unknown_inputs:  # most policies have none, and need no search
        return

    completed = filter(None, map(find_completed_value, walk_with_definitions(conditions, checker.find_body)))
    inputs = {term.data for term in walk_with_definitions(completed, checker.find_body) if term.operation == "input"}
    for name in sorted(inputs & unknown_inputs):
        subject = Tree("name", name, (), place, written=name)
        yield checker.term(Tree("test", "present", (subject,), place, written=f"{name} is present"), Scope())
