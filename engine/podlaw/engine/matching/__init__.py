"""Match rows of small numbers against rules, with the durable_rules engine. Start at :mod:`.matcher`.

See README.md beside this file for the engine's hazards and where each is guarded.
"""

from podlaw.engine.matching.lowering import MAX_COLUMNS, MAX_CONDITIONS, Condition, Definition, MatchRule, lower
from podlaw.engine.matching.matcher import Matcher, Row
from podlaw.engine.matching.ruleset import EngineFault

__all__ = [
    "MAX_COLUMNS",
    "MAX_CONDITIONS",
    "Condition",
    "Definition",
    "EngineFault",
    "MatchRule",
    "Matcher",
    "Row",
    "lower",
]
