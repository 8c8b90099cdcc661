"""Reads ``NAME.examples.yaml``, which has further examples for the rules in ``NAME.yaml``.

Only the tools for authors parse these files; evaluating a request does not.
"""

from collections import Counter
from collections.abc import Iterator
from dataclasses import replace
from functools import lru_cache
from typing import NamedTuple

from podlaw.engine.errors import Problem
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax import schema_errors
from podlaw.engine.syntax.folder_layout import stem_of
from podlaw.engine.syntax.reader import Reader, nearest
from podlaw.engine.syntax.rule_files import MAX_FILES, RuleFile
from podlaw.engine.syntax.rule_parser import read_example
from podlaw.engine.syntax.rule_tree import Example, Rule
from podlaw.engine.syntax.yaml_nodes import Text, as_items, as_mapping, read_file


class _Contents(NamedTuple):
    examples: list[tuple[Text, Example]]
    """Each with the name of its rule."""
    problems: list[Problem]


def all_examples(tree: PolicyTree, rule: Rule) -> tuple[Example, ...]:
    """Return the examples in a rule, then those in its examples file. These get the tables of the first example."""
    examples = list(rule.examples)
    tables = rule.examples[0].tables if rule.examples else None
    for file in tree.example_files.get(stem_of(rule.place.file), ()):
        for rule_name, example in _parse(file).examples:
            if rule_name.value == rule.name:
                examples.append(replace(example, tables=tables))
    return tuple(examples)


def example_file_problems(tree: PolicyTree) -> Iterator[Problem]:
    """Yield the errors in a folder's files of examples, and a problem for examples that belong to no single rule."""
    rules = [rule for subpolicy in (tree, *tree.parts.values()) for rule in subpolicy.rules()]
    for files in tree.example_files.values():
        for file in files:
            if tree.is_own(file.name):
                yield from _check_file(file, rules)


def _check_file(file: RuleFile, rules: list[Rule]) -> Iterator[Problem]:
    examples, problems = _parse(file)
    yield from problems

    stem = file.examples_of
    rule_counts = Counter(rule.name for rule in rules if stem_of(rule.place.file) == stem)
    places = {rule_name.value: rule_name.place for rule_name, _ in examples}
    for name, place in places.items():
        if rule_counts[name] == 0:
            yield place.problem(f"{stem}.yaml has no rule `{name}`", nearest(name, rule_counts))
        elif rule_counts[name] > 1:
            yield place.problem(f"several rules are called `{name}`", "keep their examples in them")


@lru_cache(MAX_FILES)
def _parse(file: RuleFile) -> _Contents:
    node, problems = read_file(file)
    if node is None or problems:
        return _Contents([], problems)
    if problems := schema_errors.problems(node, "examples"):
        return _Contents([], problems)

    reader = Reader()
    examples = []
    for rule_name, items in as_mapping(node).mapping_at("examples of").entries:
        examples += [(rule_name, read_example(reader, item)) for item in as_items(items)]
    return _Contents(examples, reader.problems)
