"""Functions of ``engine.runtime.effects`` in 13b3c2b."""

from typing import Any

from podlaw.engine.runtime.actions import Action
from podlaw.engine.verdict import Comparison


def compared(found: tuple[Any, ...]) -> tuple[Comparison, ...]:
    """Return the comparisons that held."""
    return tuple(Comparison(left, operator, right, *values) for (left, operator, right), *values in found)


def group_of(action: Action, facts: tuple[Any, ...]) -> Any:
    """Return the fact after which the rule set stops, None if it does not."""
    return dict(zip(action.bindings, facts, strict=True)).get(action.rule_set.stop_after)
