"""Finds the questions that the report about a node can skip without losing a finding or an error.

One question *covers* another if it reports every denial, warning and input error that the other would. This is decided
from the compiled rules, so it holds for any request.
"""

from functools import lru_cache
from itertools import takewhile
from typing import Final

from podlaw.engine.policy import Policy
from podlaw.engine.runtime.actions import Action
from podlaw.engine.runtime.passes import CompiledPolicy

_REPORTING: Final = frozenset(("deny", "warn", "refuse"))


@lru_cache(256)
def is_covered(subpolicy: Policy, minor: str, name: str, by: str) -> bool:
    """Whether the question ``name`` is covered by the question ``by``. Both belong to ``subpolicy``.

    A denial or warning counts as covered only in the stages that both questions begin with. After those, it may depend
    on a stage that only one of them runs.
    """
    questions = {question.name: question for question in subpolicy.outline.policy.questions}
    if by not in questions or minor not in subpolicy.minors:
        return False
    question = questions[name]
    covering = questions[by]
    if not set(covering.needs) <= set(question.needs):
        return False

    rules = subpolicy.rules.compiled(minor, question, subpolicy.operations[0])
    covering_rules = subpolicy.rules.compiled(minor, covering, subpolicy.operations[0])
    if not rules.reads <= covering_rules.reads:
        return False

    stage_pairs = zip(question.stages, covering.stages, strict=False)
    shared_stages = {stage for stage, _ in takewhile(lambda pair: pair[0] == pair[1], stage_pairs)}
    covered_cases = {action.reference for action in _reporting_actions(covering_rules)}
    for action in _reporting_actions(rules):
        if action.reference not in covered_cases or action.reference.house:
            return False
        if action.kind != "refuse" and action.stage not in shared_stages:
            return False
    return True


def _reporting_actions(compiled: CompiledPolicy) -> list[Action]:
    runs = (run for rule_pass in (*compiled.cached_passes, *compiled.passes) for run in rule_pass.cases.values())
    return [run.action for run in runs if run.action.kind in _REPORTING]
