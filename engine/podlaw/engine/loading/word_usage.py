"""Finds out which words the expressions of rules and definitions use, by their spelling alone."""

from collections.abc import Iterable, Set

from podlaw.engine.syntax.expression_tree import list_nodes
from podlaw.engine.syntax.facts import reached
from podlaw.engine.syntax.rule_tree import Definition
from podlaw.engine.syntax.tables import Table


def find_dependents(candidates: Iterable[Definition | Table], names: Set[str]) -> list[Definition | Table]:
    """Return the candidates that use one of the names, directly or through other candidates."""
    words_of_candidates = [(candidate, set(used_words(candidate))) for candidate in candidates]
    affected = reached(names, lambda name: (user.name for user, words in words_of_candidates if name in words))
    return [candidate for candidate, words in words_of_candidates if not words.isdisjoint(affected)]


def used_words(node: object) -> Iterable[str]:
    """Yield the words in the expressions within a node, such as `isLarge` and `pod` in `isLarge(pod)`."""
    for subtree in list_nodes(node):
        if subtree.form != "text":
            yield subtree.word.partition(" ")[0]  # the word of a new fact has its fields after the kind
