"""Lets the replacement of a ranking keep the labels of the original's sort keys.

A label is the ``name`` and ``says`` with which an answer explains why one Pod comes before another. A rule that was
copied before its original had labels would otherwise lose these explanations.
"""

from collections.abc import Mapping
from dataclasses import replace

from podlaw.engine.loading.plain_data import meaning
from podlaw.engine.syntax.effects import Rank
from podlaw.engine.syntax.expression_tree import Tree, expressions
from podlaw.engine.syntax.facts import reached
from podlaw.engine.syntax.rule_tree import Case, Rule


def inherit_labels(new: Rule, old: Rule) -> Rule:
    """Give each unchanged sort key of a ranking its ``name`` and ``says`` from the old rule, if it has neither."""
    old_labels = {}
    for case in old.cases:
        if isinstance(case.effect, Rank):
            for direction, key, name, wording in case.effect.labelled():
                if _uses_same_lets((key, wording), new, old):
                    old_labels[meaning(direction, key)] = name, wording

    if not old_labels:
        return new
    return replace(new, cases=tuple(_fill_labels(case, old_labels) for case in new.cases))


def _fill_labels(case: Case[Tree], old_labels: Mapping[bytes, tuple[str, Tree | None]]) -> Case[Tree]:
    if not isinstance(case.effect, Rank):
        return case
    labels = []
    for direction, key, name, wording in case.effect.labelled():
        if name or wording:
            labels.append((name, wording))
        else:
            labels.append(old_labels.get(meaning(direction, key), ("", None)))
    return replace(case, effect=replace(case.effect, labels=tuple(labels)))


def _uses_same_lets(trees: object, new: Rule, old: Rule) -> bool:
    """Whether the values under ``let`` that expressions of the old rule depend on are the same in the new rule."""
    old_lets = dict(old.lets)
    new_lets = dict(new.lets)
    used = reached(_used_names(trees), lambda name: _used_names(old_lets.get(name, ())))
    return all(meaning(old_lets.get(name)) == meaning(new_lets.get(name)) for name in used)


def _used_names(trees: object) -> set[str]:
    return {node.word for tree in expressions(trees, Tree) for node in tree.walk() if node.form == "name"}
