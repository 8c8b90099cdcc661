"""Finds the questions about a node that the typed report can do without, from their compiled rules."""

from functools import lru_cache
from itertools import takewhile
from typing import Final

from podlaw.engine.policy import Policy
from podlaw.engine.runtime.effects import Action
from podlaw.engine.runtime.passes import CompiledPolicy

_REPORTING: Final = frozenset(("deny", "warn", "refuse"))


@lru_cache(256)
def is_covered(part: Policy, minor: str, name: str, by: str) -> bool:
    """Whether a question has no finding or error that the question ``by`` of the same subpolicy lacks.

    A warning is the same only in the stages that both begin with: later, it can depend on what the other one skips.
    """
    questions = {question.name: question for question in part.outline.policy.questions}
    if by not in questions or minor not in part.minors:
        return False
    question = questions[name]
    covering = questions[by]
    if not set(covering.needs) <= set(question.needs):
        return False

    rules = part.rules.compiled(minor, question, part.operations[0])
    covering_rules = part.rules.compiled(minor, covering, part.operations[0])
    if not rules.reads <= covering_rules.reads:
        return False

    pairs = zip(question.stages, covering.stages, strict=False)
    shared_stages = {stage for stage, _ in takewhile(lambda pair: pair[0] == pair[1], pairs)}
    reported = {action.reference for action in _reporting_actions(covering_rules)}
    for action in _reporting_actions(rules):
        if action.reference not in reported or action.reference.house:
            return False
        if action.kind != "refuse" and action.stage not in shared_stages:
            return False
    return True


def _reporting_actions(compiled: CompiledPolicy) -> list[Action]:
    runs = (run for rule_pass in (*compiled.cached_passes, *compiled.passes) for run in rule_pass.cases.values())
    return [run.action for run in runs if run.action.kind in _REPORTING]
