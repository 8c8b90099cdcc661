"""Declares the fields that house rules read by their paths, and rewrites these rules to use them."""

from collections.abc import Iterable
from dataclasses import replace
from functools import cached_property, partial

from podlaw.engine.checker.dependencies import words_in
from podlaw.engine.checker.rules import RuleChecker
from podlaw.engine.errors import Place
from podlaw.engine.loading.gained_fields import with_added_fields
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.loading.qualifying import rewritten
from podlaw.engine.paths.finder import Findings, PathFinder, rewrite_node
from podlaw.engine.paths.schema import BUILT_IN_KINDS, PathSchema
from podlaw.engine.syntax import types
from podlaw.engine.syntax.api_fields import fields_of, list_entries
from podlaw.engine.syntax.minors import unlike
from podlaw.engine.syntax.rule_tree import Definition, Rule, RuleSet, Source, definitions_in
from podlaw.engine.values.minors import covers


def declare_paths(tree: PolicyTree, rule_sets: Iterable[RuleSet]) -> PolicyTree:
    """Return a policy in which some of its rule sets have ordinary fields in place of their paths."""
    paths = PathSchema(tree)
    searched = [_resolve_parameters(rule_set, tree, paths) for rule_set in rule_sets]
    tree = tree.with_rule_sets(searched)

    search = _Search(tree, paths, searched)
    tree = tree.with_rule_sets(map(search.rewrite, searched))
    return with_added_fields(replace(tree, path_starts=paths.api_types, fact_schema=paths.schema), tree.fact_schema)


def _resolve_parameters(rule_set: RuleSet, tree: PolicyTree, paths: PathSchema) -> RuleSet:
    """Return a rule set whose definitions name kinds in place of API types, as in `given: {probe: Probe}`."""
    definitions = list(rule_set.definitions)
    for index, definition in enumerate(definitions):
        if tree.can_use_paths(definition.place.file):
            given = tuple((name, _resolve_type(words, definition.place, paths)) for name, words in definition.given)
            if given != definition.given:
                definitions[index] = replace(definition, given=given)
    return replace(rule_set, definitions=tuple(definitions))


def _resolve_type(words: str, place: Place, paths: PathSchema) -> str:
    name = words.rpartition(" ")[2]  # as in `list of Toleration`
    if name not in list_entries() or name in BUILT_IN_KINDS.content:
        return words
    declared = paths.schema.kinds.get(name)
    if declared and not declared.is_generated and paths.takes_precedence(declared.place, place):
        return words
    return words.removesuffix(name) + paths.declare_type(types.kind(name), place).name


class _Search:
    """Checks the rules and definitions that may have paths, on each Kubernetes version on which they differ."""

    def __init__(self, tree: PolicyTree, paths: PathSchema, rule_sets: list[RuleSet]) -> None:
        self._tree = tree
        self._paths = paths
        self._rule_sets = rule_sets
        self._findings: Findings = {}

        # A rule can only get to a path through the first step of one, or through a definition that has such a step.
        self._telling_words = self._list_first_steps()
        definitions = definitions_in(rule_sets)
        if any(map(self._may_have_paths, definitions)):
            self._telling_words.update(definition.name for definition in definitions)

    def _list_first_steps(self) -> set[str]:
        steps = set()
        for kind, api_type in self._paths.api_types.items():
            for step in fields_of(api_type):
                built_in = self._paths.find_built_in(kind, (step,))
                if built_in is None or built_in.name != step or built_in.internal_to:
                    steps.add(step)
        return steps

    def _may_have_paths(self, declared: Rule | Definition, *shared_parts: object) -> bool:
        if not self._tree.can_use_paths(declared.place.file):
            return False
        return not self._telling_words.isdisjoint(words_in(declared, *shared_parts))

    @cached_property
    def _finders(self) -> dict[str, PathFinder]:
        tree = self._tree
        minors = unlike(tree.policy.minors, self._rule_sets)
        return {minor: PathFinder(tree, self._paths, tree.definitions(minor), self._findings) for minor in minors}

    def rewrite(self, rule_set: RuleSet) -> RuleSet:
        """Return a rule set without paths."""
        definitions = tuple(map(self._rewrite_definition, rule_set.definitions))
        rules = tuple(self._rewrite_rule(rule, rule_set) for rule in rule_set.rules)
        return replace(rule_set, definitions=definitions, rules=rules, explain=self._apply_findings(rule_set.explain))

    def _rewrite_definition(self, definition: Definition) -> Definition:
        if not self._may_have_paths(definition):
            return definition
        for finder in self._finders.values():
            RuleChecker(finder).check_definitions([definition.name])
        return self._apply_findings(definition)

    def _rewrite_rule(self, rule: Rule, rule_set: RuleSet) -> Rule:
        if not self._may_have_paths(rule, rule_set.explain):
            return rule
        for minor, finder in self._finders.items():
            if covers(rule.since, rule.until, minor):
                checker = RuleChecker(finder)  # a shared one would skip the loops that it has seen in other rules
                checker.check_definitions(sorted(words_in(rule)))
                checker.check_rule(Source("", rule_set, rule), minor)
        return self._apply_findings(rule)

    def _apply_findings[Part](self, part: Part) -> Part:
        if not self._findings:
            return part
        result: Part = rewritten(part, partial(rewrite_node, self._findings))
        return result
