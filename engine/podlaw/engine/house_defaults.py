"""Warns that an object is admitted only thanks to values that house rules set.

Kubernetes does not know house rules, so a cluster gets these values only from a mutating webhook.

podlaw therefore evaluates the object a second time, without them, and warns if the object is then rejected.
The topic of that warning leaves the object "not checked".
"""

from collections.abc import Sequence
from dataclasses import replace

from podlaw.engine.verdict import Finding, Request, RuleReference, new_warning

ASSUMED = RuleReference("defaults", "", "assumed", 0, "", 0, house=True)
"""Takes the place of a rule in the warning, which it gives the name ``defaults/assumed``."""

MUTATIONS = "mutations"
"""The input that tells the shipped rules that house rules set a value."""


def lacks_house_values(request: Request) -> bool:
    """Whether house rules set no values in the object of a request.

    The API server gives a new object its UID after the mutating webhooks, so nothing will apply a default to an object
    that has one. In an update, the UID says nothing about that.
    """
    if request.without_house_values is not None:
        return request.without_house_values
    if request.operation == "UPDATE":
        return False
    subject = request.inputs.get("pod") or request.inputs.get("persistentVolumeClaim")
    metadata = subject.get("metadata") if isinstance(subject, dict) else None
    return isinstance(metadata, dict) and bool(metadata.get("uid"))


def assumed_defaults(rules: Sequence[RuleReference], rejection: Finding) -> Finding:
    """Return the warning. ``rules`` have set the values, and ``rejection`` is what happens without them."""
    names = ", ".join(dict.fromkeys(rule.finding for rule in rules))
    otherwise = "; without it, a house rule says: " if rejection.rule.house else "; without it: "
    text = f"admitted only if a mutating webhook applies {names}{otherwise}{rejection.message}"
    rule = replace(ASSUMED, file=rules[0].file, line=rules[0].line)
    remedy = "Set the value in the object, or write `defaults are applied: true` once that webhook runs"
    return new_warning(text, rule, {"topic": "doubt", "remedy": remedy}, stage=rejection.stage)
