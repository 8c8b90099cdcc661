"""Asks the shipped rules in ``rules/diagnosis``, for callers that have no policy at hand."""

from collections.abc import Mapping
from typing import Any

from podlaw.engine import Request, RequestError
from podlaw.engine.policy import shipped_policy


def ask_shipped_rules(question: str, inputs: dict[str, Any]) -> Mapping[str, Any]:
    """Return the conclusions; none if an input is malformed."""
    try:
        return shipped_policy().parts["diagnosis"].evaluate(Request(inputs, question=question)).conclusions
    except RequestError:
        return {}
