"""The report of a replay as data, for ``-o json``. docs/conformance.md describes its keys."""

from dataclasses import asdict
from itertools import chain
from typing import Any

from podlaw.conformance.replaying import CaseResult


def build_report(
    heading: dict[str, Any], outcomes: list[CaseResult], *, not_asked: int, missing: int
) -> dict[str, Any]:
    """Return the heading, the totals and the cases. ``missing`` counts the calls that a log has lost."""
    cases = list(map(_describe_case, outcomes))
    totals = {name: sum(case["result"] == name for case in cases) for name in ("passed", "failed", "skipped")}
    not_checked = sum(not outcome.is_checked for outcome in outcomes)
    totals |= {"notChecked": not_checked, "notAsked": not_asked, "missingCalls": missing}
    return {**heading, "totals": totals, "cases": cases}


def _describe_case(outcome: CaseResult) -> dict[str, Any]:
    result = "failed" if outcome.failure else "passed"
    return {
        "id": outcome.case.id,
        "file": outcome.case.file,
        "line": outcome.case.line,
        "result": "skipped" if outcome.skipped else result,
        "reason": outcome.skipped or outcome.failure,
        "expectedFailure": outcome.expected,
        "notChecked": outcome.unchecked or outcome.reason,
        "differences": [asdict(found) for found in chain.from_iterable(outcome.differing.values())],
        "contradictions": list(outcome.contradictions),
    }
