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
    known = {question.name: question for question in part.outline.policy.questions}
    if by not in known or minor not in part.minors or not set(known[by].needs) <= set(known[name].needs):
        return False
    own, other = (part.rules.compiled(minor, known[one], part.operations[0]) for one in (name, by))
    if not own.reads <= other.reads:
        return False
    pairs = zip(known[name].stages, known[by].stages, strict=False)
    shared_stages = {stage for stage, _ in takewhile(lambda pair: pair[0] == pair[1], pairs)}
    reported = {action.reference for action in _reporting(other)}
    return all(
        action.reference in reported
        and not action.reference.house
        and (action.kind == "refuse" or action.stage in shared_stages)
        for action in _reporting(own)
    )


def _reporting(compiled: CompiledPolicy) -> list[Action]:
    runs = (run for one in (*compiled.cached_passes, *compiled.passes) for run in one.cases.values())
    return [run.action for run in runs if run.action.kind in _REPORTING]
