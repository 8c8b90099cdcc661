"""Bars that show how much of a shared budget each container requests."""

from collections.abc import Iterator
from typing import Final

from podlaw.cli.output.style import Style
from podlaw.engine.values.quantity import parse
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer

_WIDTH: Final = 30
_BARS: Final = {True: ("█", "░"), False: ("#", "-")}
"""The marks for what is within the budget and above it, by whether the output can show non-ASCII signs."""


def budget_lines(answer: Answer, finding: pb.Finding, style: Style) -> Iterator[str]:
    """Yield a bar for each container that requests the resource of a finding about a budget."""
    budget = finding.explanation.budget
    if not budget or answer.verdict is None:
        return

    requests = {
        value.subject: value.value
        for value in answer.verdict.values
        if value.subject and value.list == "requests" and value.resource == finding.explanation.resource
    }
    milli_amounts = {name: int(1000 * parse(text).exact) for name, text in requests.items()}
    milli_budget = int(1000 * parse(budget).exact)
    longest = max([*milli_amounts.values(), milli_budget])
    if not longest:
        return

    name_width = max(map(len, milli_amounts), default=0)
    within_mark, above_mark = _BARS[style.signs]
    for name, amount in milli_amounts.items():
        within = round(_WIDTH * min(amount, milli_budget) / longest)
        above = round(_WIDTH * max(amount - milli_budget, 0) / longest)
        yield f"    {name:{name_width}}  {within_mark * within}{above_mark * above} requests {requests[name]}"
    if any(amount > milli_budget for amount in milli_amounts.values()):
        yield f"    {'':{name_width}}  {above_mark} is above the budget of {budget}"
