"""Lets the replacement of a ranking keep the labels of the original's sort keys.

A label is the ``name`` and ``says`` with which an answer explains why one Pod comes before another. A rule that was
copied before its original had labels would otherwise lose these explanations. For example:

    the old rule is ranked by                 the new rule is ranked by        the result has
    {lowest: pod.priority, name: priority}    {lowest: pod.priority}           the name `priority`
    {first: isAbove, name: aboveRequest}      {first: isAbove, name: greedy}   its own name, `greedy`
    {highest: above, name: excess}            {lowest: above}                  no label, as the direction differs

A key has also changed if it depends on a value under ``let`` that the new rule computes differently.
"""

from collections.abc import Mapping
from dataclasses import replace

from podlaw.engine.loading.plain_data import meaning
from podlaw.engine.syntax.effects import Rank
from podlaw.engine.syntax.expression_tree import Tree, bare_names
from podlaw.engine.syntax.facts import reached
from podlaw.engine.syntax.rule_tree import Case, Rule

_Label = tuple[str, Tree | None]
"""The ``name`` and ``says`` of a sort key; ``("", None)`` if it has neither."""


def inherit_labels(new: Rule, old: Rule) -> Rule:
    """Give each unchanged sort key of a ranking its ``name`` and ``says`` from the old rule, if it has neither."""
    old_labels = {}  # by the digest of the direction and the key, which ignores their place in a file
    for case in old.cases:
        if isinstance(case.effect, Rank):
            for direction, key, name, says in case.effect.labelled():
                if _has_same_lets(bare_names(key, says), new, old):
                    old_labels[meaning(direction, key)] = name, says

    if not old_labels:
        return new
    return replace(new, cases=tuple(_fill_labels(case, old_labels) for case in new.cases))


def _fill_labels(case: Case[Tree], old_labels: Mapping[bytes, _Label]) -> Case[Tree]:
    if not isinstance(case.effect, Rank):
        return case
    labels = []
    for direction, key, name, says in case.effect.labelled():
        inherited = old_labels.get(meaning(direction, key), ("", None))
        labels.append((name, says) if name or says else inherited)
    return replace(case, effect=replace(case.effect, labels=tuple(labels)))


def _has_same_lets(names: set[str], new: Rule, old: Rule) -> bool:
    """Whether both rules have the same text under ``let`` for these names, and for all names that those use in turn."""
    old_lets = dict(old.lets)
    new_lets = dict(new.lets)
    dependencies = reached(names, uses=lambda name: bare_names(old_lets.get(name)))
    return all(meaning(old_lets.get(name)) == meaning(new_lets.get(name)) for name in dependencies)
