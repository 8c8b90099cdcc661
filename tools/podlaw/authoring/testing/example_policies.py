"""The policies that examples run against: without the defaults of other house rules, and with their own tables."""

from collections.abc import Collection
from dataclasses import replace

from podlaw.engine.errors import Place, PolicyError
from podlaw.engine.inspection import policy_of
from podlaw.engine.loading.plain_data import meaning
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.policy import Policy
from podlaw.engine.syntax.effect_parser import SETTING
from podlaw.engine.syntax.reader import Reader, nearest
from podlaw.engine.syntax.rule_tree import Example, Source
from podlaw.engine.syntax.tables import with_content
from podlaw.engine.syntax.yaml_nodes import Mapping, as_mapping
from podlaw.engine.values.own_names import resolved


class ExamplePolicies:
    """Makes the variants of a policy; examples that need the same one share it."""

    def __init__(self, policy: Policy, house_files: Collection[str]) -> None:
        """Find the house defaults: the rules in ``house_files`` that set a value."""
        self._policy = policy
        self._tree = policy.rules.tree
        self._variants: dict[tuple[frozenset[Place], bytes], Policy] = {}

        house_rules = [source for source in self._tree.sources() if source.rule_set.place.file in house_files]
        self._defaults = [source for source in house_rules if _sets_value(source)]

    def other_defaults(self, source: Source) -> list[Source]:
        """Return the house rules that set values, except for one rule."""
        name = source.rule_set.name, source.rule.name
        return [other for other in self._defaults if (other.rule_set.name, other.rule.name) != name]

    def runs_with_defaults(self, source: Source, example: Example) -> bool:
        """Whether a house rule can set a value in an example."""
        return any(example.with_defaults or default.rule is source.rule for default in self._defaults)

    def of(self, example: Example, without: list[Source]) -> Policy:
        """Return the policy with the tables of an example, and without some rules.

        :raises PolicyError: if these tables have errors.
        """
        if not without and example.tables is None:
            return self._policy

        left_out = frozenset(source.rule.place for source in without)
        variant_key = left_out, meaning(example.tables)
        if variant_key not in self._variants:
            tree = self._tree.with_rules(rule for rule in self._tree.rules() if rule.place not in left_out)
            tree = _replace_tables(tree, example.tables)
            self._variants[variant_key] = policy_of(tree, self._policy.rules.observer)
        return self._variants[variant_key]


def _sets_value(source: Source) -> bool:
    return any(case.effect.kind in SETTING for case in source.rule.cases)


def _replace_tables(tree: PolicyTree, contents: Mapping | None) -> PolicyTree:
    """Return a policy whose tables have the contents that an example gives them."""
    reader = Reader()
    tables = tree.tables()
    for key, content in as_mapping(contents).entries:
        name = resolved(key.value, tables)
        if name in tables:
            tables[name] = with_content(reader, tables[name], as_mapping(content))
        else:
            reader.problem(key.place, f"there is no table `{name}`", nearest(name, tables), written=name)
    if reader.problems:
        raise PolicyError(reader.problems)

    return tree.with_rule_sets(
        replace(rule_set, tables=tuple(tables[table.name] for table in rule_set.tables))
        for rule_set in tree.rule_sets.values()
    )
