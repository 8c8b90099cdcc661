"""Finds the rules that matter to the coverage of a folder, so that the others need not be compiled.

Besides the folder's own rules, these are the extended ones that evaluate an expression from its files. For example, a
built-in rule can call a definition that the folder has replaced.
"""

from collections.abc import Iterator

from podlaw.engine.checker.rule_digests import RuleDigests
from podlaw.engine.syntax.expression_tree import Tree, expressions
from podlaw.engine.syntax.rule_tree import Rule


def find_measured_rules(digests: RuleDigests) -> Iterator[Rule]:
    """Yield the rules of a policy or subpolicy whose evaluation can add to the coverage."""
    tree = digests.tree
    concerns_all = _has_own_field_definition(digests)
    for rule in tree.rules():
        places = [rule.place]
        places += (definition.place for definition in digests.used_by(rule))
        places += (expression.place for expression in expressions(rule, Tree, without=("examples",)))
        if concerns_all or any(tree.is_own(place.file) for place in places):
            yield rule


def _has_own_field_definition(digests: RuleDigests) -> bool:
    """Whether the folder changes a definition that a field names, which rules use without naming it."""
    tree = digests.tree
    names = tree.fact_schema.definitions_of_fields() & digests.definitions.keys()
    return any(tree.is_own(definition.place.file) for name in names for definition in digests.needed_for(name))
