"""Marks the rules that an answer can do without, so that they run only for callers who want them."""

from collections.abc import Collection
from dataclasses import replace
from typing import Final

from podlaw.engine.checker.checked_rules import CheckedRule
from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.syntax.outline import Question

_ONLY_REPORTING: Final = frozenset(("conclude", "note", "rank", "choose", "remember"))
"""The effects that change neither the decision nor an object."""


def with_details_marked(rules: list[CheckedRule], question: Question | None, facts: FactSchema) -> list[CheckedRule]:
    """Return the rules; those that neither give the core of the answer nor lead to it are details.

    The core of a question is all that it answers. Without a question, it is the decision and the changed object.
    """
    if question is not None and not question.answers:
        return rules
    stored = (name for name, conclusion in facts.conclusions.items() if conclusion.stands_at)
    wanted = {("conclusions", name) for name in (*stored, *(question.answers if question else ()))}
    optional = _ONLY_REPORTING if question else _ONLY_REPORTING | {"warn"}
    details = dict(enumerate(rules))
    while core := [number for number, rule in details.items() if _is_core(rule, optional, wanted)]:
        wanted.update(*(details.pop(number).reads for number in core))
    return [
        replace(rule, shape=replace(rule.shape, is_detail=True)) if number in details else rule
        for number, rule in enumerate(rules)
    ]


def _is_core(rule: CheckedRule, optional: Collection[str], wanted: set[tuple[str, str]]) -> bool:
    return any(case.effect.kind not in optional for case in rule.cases) or not wanted.isdisjoint(rule.writes)
