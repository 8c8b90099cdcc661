"""What follows from values that only house rules set."""

from collections.abc import Sequence
from dataclasses import replace

from podlaw.engine.verdict import WARNING, Finding, RuleReference

ASSUMED = RuleReference("defaults", "", "assumed", 0, "", 0, house=True)

MUTATIONS = "mutations"
"""The input that tells the shipped rules that house rules set a value."""

HOUSE_DENIAL = "houseDenial"
"""The role, in the explanation of the warning, of what a house rule says without the value."""


def assumed_defaults(rules: Sequence[RuleReference], rejection: Finding) -> Finding:
    """Return the warning, given the rules that set values and the rejection without these."""
    names = ", ".join(dict.fromkeys(rule.finding for rule in rules))
    otherwise = "; without it, a house rule says: " if rejection.rule.house else "; without it: "
    text = f"admitted only if a mutating webhook applies {names}{otherwise}{rejection.message}"
    rule = replace(ASSUMED, file=rules[0].file, line=rules[0].line)
    explanation = {HOUSE_DENIAL: rejection.message} if rejection.rule.house else {}
    return Finding(
        WARNING,
        text,
        stage=rejection.stage,
        message=text,
        field="",
        type="",
        rule=rule,
        explanation=explanation,
        comparisons=(),
        reported=False,
    )
