"""Asks the shipped rules in ``rules/diagnosis``. An old copy of the rules lacks these questions."""

from collections.abc import Mapping
from typing import Any

from podlaw.engine import Request, RequestError
from podlaw.engine.policy import shipped_policy


def ask_shipped_rules(question: str, inputs: dict[str, Any]) -> Mapping[str, Any]:
    """Return the conclusions; none if an input is malformed or the shipped rules are missing."""
    policy = shipped_policy()
    if policy is None:
        return {}

    try:
        return policy.parts["diagnosis"].evaluate(Request(inputs, question=question)).conclusions
    except RequestError:
        return {}


def ask_whether(question: str, conclusion: str, inputs: dict[str, Any], *, if_unknown: bool) -> bool:
    """Return one conclusion, or ``if_unknown`` if there is none."""
    return bool(ask_shipped_rules(question, inputs).get(conclusion, if_unknown))
