"""Asks the shipped rules in ``rules/diagnosis`` for a yes or no. An old copy of the rules lacks these questions."""

from typing import Any

from podlaw.engine import Request, RequestError
from podlaw.engine.policy import shipped_policy


def ask_whether(question: str, conclusion: str, inputs: dict[str, Any], *, if_unknown: bool) -> bool:
    """Return a conclusion, or ``if_unknown`` if an input is malformed or the shipped rules are missing."""
    policy = shipped_policy()
    if policy is None:
        return if_unknown

    try:
        return bool(policy.parts["diagnosis"].evaluate(Request(inputs, question=question)).conclusions[conclusion])
    except RequestError:
        return if_unknown
