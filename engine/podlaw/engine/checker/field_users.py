"""Finds the rules that use some fields. It goes by their names, so in doubt a field counts as used."""

from collections.abc import Iterator
from typing import NamedTuple

from podlaw.engine.checker.dependencies import DefinitionIndex, words_in
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.rule_tree import Rule, definitions_in


class RuleWords(NamedTuple):
    """A rule by the name of its findings, with all names (``words``) that occur in it or in the definitions it uses."""

    finding: str
    words: frozenset[str]
    operations: tuple[str, ...]
    rule: Rule


def field_users(tree: PolicyTree, fields: frozenset[str]) -> Iterator[RuleWords]:
    """Yield the rules that read or set a field with one of these names."""
    definitions = DefinitionIndex(definitions_in(tree.visible_rule_sets))
    for source in tree.sources():
        rule = source.rule
        words = frozenset(definitions.follow(words_in(rule)))
        if words & fields:
            operations = rule.on or tree.policy.operations[:1]
            yield RuleWords(rule.finding(source.rule_set.name), words, operations, rule)
