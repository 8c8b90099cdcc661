"""Asks the shipped rules in ``rules/diagnosis``, for callers that have no policy at hand."""

from collections.abc import Mapping
from functools import lru_cache
from typing import Any

import msgspec

from podlaw.engine import Request, RequestError
from podlaw.engine.policy import shipped_policy


class ReportMeaning(msgspec.Struct, frozen=True, rename="camel"):
    """What the reason and the message of a status, a condition or an event mean."""

    report_topic: str = ""
    suspected_cause: str = ""
    death_sign: str = ""
    reported_usage: int = 0
    short_signal: str = ""
    rejected_by: str = ""


def conclude(question: str, **inputs: Any) -> Mapping[str, Any]:
    """Return the conclusions by their names in ``facts.yaml``. One is absent if no rule applies."""
    return shipped_policy().parts["diagnosis"].evaluate(Request(inputs, question=question)).conclusions


def ask_shipped_rules(question: str, inputs: dict[str, Any]) -> Mapping[str, Any]:
    """Like :func:`conclude`, but return no conclusions if an input is malformed."""
    try:
        return conclude(question, **inputs)
    except RequestError:
        return {}


@lru_cache(maxsize=1024)
def failure_topic(name: str, status: str, reason: str = "") -> str:
    """Return the topic of a condition or field of a status if it is a failure, else ""."""
    state = {"type": name, "status": status, "reason": reason}
    return str(ask_shipped_rules("failureState", {"reportedState": state}).get("failureTopic", ""))


@lru_cache(maxsize=1024)
def meaning_of(reason: str, message: str, exit_code: int | None = None) -> ReportMeaning:
    """Return the conclusions about the words of a status or event."""
    report = {"reason": reason, "message": " ".join(message.split()), "exitCode": exit_code}
    return msgspec.convert(ask_shipped_rules("reportMeaning", {"clusterReport": report}), ReportMeaning)
