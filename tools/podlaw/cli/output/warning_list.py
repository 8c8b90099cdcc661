"""Formats the objects that have warnings, but are not rejected.

::

    ! Deployment default/web                                             shop.yaml:7
      ResourceQuota budget allows 2 of 3 replicas. Raise requests.cpu of quota ...
      The quota is in shop.yaml:5
"""

from collections.abc import Iterator, Sequence
from typing import Final

from podlaw.cli.output.blocks import Block, Section, and_more, fitted
from podlaw.cli.output.causes import WarningGroup, warning_groups
from podlaw.cli.output.finding_text import capitalize, detail_lines, finding_table_lines, place_lines
from podlaw.cli.output.orders import order_lines
from podlaw.cli.output.repeats import Line, RepeatFilter
from podlaw.cli.output.style import Style
from podlaw.cli.output.weights import sign_of
from podlaw.engine.values.quantity import parse
from podlaw.messages.responses.findings import beside_table
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer
from podlaw.workloads.namespace_findings import is_shortage

MAX_WARNED: Final = 10
"""How many objects with warnings are listed without `-v`."""
_MAX_OTHER_NEEDS: Final = 3
_BAR_WIDTH: Final = 30
_BARS: Final = {True: ("█", "░"), False: ("#", "-")}
"""The marks for what is within the budget and above it, by whether the output can show non-ASCII signs."""


def warning_section(answers: Sequence[Answer], style: Style, detail: int, repeats: RepeatFilter) -> Section:
    """Return the list of warnings; without ``detail``, each cause once."""
    warned = [answer for answer in answers if _is_listed_with_warnings(answer)]
    if detail:
        groups = [WarningGroup(answer, answer.warnings, other_count=0) for answer in warned]
    else:
        groups = warning_groups(warned)
    # Shortages of quota come first, because the end of the list may be cut.
    groups.sort(key=lambda group: not any(map(is_shortage, group.findings)))

    blocks = [Block(repeats.apply(warning_entry(group, style, detail)), size=group.other_count + 1) for group in groups]
    return Section(blocks, MAX_WARNED)


def _is_listed_with_warnings(answer: Answer) -> bool:
    if answer.verdict is None or answer.refused:
        return False
    return bool(answer.warnings) or answer.orders is not None


def warning_entry(group: WarningGroup, style: Style, detail: int) -> Iterator[Line]:
    """Yield the heading and the warnings of the object that stands for a group."""
    answer = group.answer
    sign = "warning" if answer.why_not_checked and not group.findings else sign_of(group.findings)
    if answer.fails_for_quota and any(map(is_shortage, group.findings)):
        sign = "refused"
    yield style.heading(sign, answer.label + and_more(group.other_count), answer.subject.place)

    for finding in group.findings:
        # A warning about the eviction or kill of a saved Pod comes in two parts, so that its next step starts a line.
        parts = finding.explanation.more
        yield from style.paragraph(capitalize(parts.get("beforeStep") or beside_table(finding)), indent=2)
        yield from style.paragraph(parts.get("nextStep", ""), indent=2)
        yield from finding_table_lines(finding, answer)
        yield from _budget_lines(answer, finding, style)
        if detail:
            yield from detail_lines(finding, style)

    yield from place_lines(answer, group.findings, style)
    yield from order_lines(answer, style)
    yield from _other_need_lines(group, style)


def _other_need_lines(group: WarningGroup, style: Style) -> Iterator[str]:
    """Return the lines about the other objects of a group whose warning about the quota reads differently."""
    texts: dict[tuple[str, str], str] = {}
    for answer, finding in group.other_quota_warnings:
        texts.setdefault((answer.label, answer.subject.place), beside_table(finding))
    paragraphs = (
        style.paragraph(f"Also {label} in {place}: {text}", indent=2, hanging=2)
        for (label, place), text in texts.items()
    )
    return fitted(list(map(Block, paragraphs)), detail=0, most=_MAX_OTHER_NEEDS)


def _budget_lines(answer: Answer, finding: pb.Finding, style: Style) -> Iterator[str]:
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
        within = round(_BAR_WIDTH * min(amount, milli_budget) / longest)
        above = round(_BAR_WIDTH * max(amount - milli_budget, 0) / longest)
        yield f"    {name:{name_width}}  {within_mark * within}{above_mark * above} requests {requests[name]}"
    if any(amount > milli_budget for amount in milli_amounts.values()):
        yield f"    {'':{name_width}}  {above_mark} is above the budget of {budget}"
