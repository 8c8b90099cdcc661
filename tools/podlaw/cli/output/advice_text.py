"""Formats the advice for a rejected object, such as "Fix: limits.cpu: 350m"."""

from collections.abc import Iterable, Iterator

from podlaw.cli.output.finding_table import table_lines
from podlaw.cli.output.repeats import Line, Once
from podlaw.cli.output.style import Style
from podlaw.messages.responses.findings import contradiction
from podlaw.messages.responses.fix_notes import QUOTA, AdviceLine, fix_advice
from podlaw.workloads.answer import Answer
from podlaw.workloads.change_text import fix_text


def full_advice_lines(answer: Answer, style: Style) -> Iterator[Line]:
    """Yield the changes that make an object admitted, or why there are none."""
    advice = fix_advice(fix_text(answer, answer.findings), answer.findings)
    yield from _advice_lines(advice, style)
    for finding in answer.findings:
        if bounds := contradiction(finding):
            yield from style.paragraph(f"No request or limit can satisfy both: {bounds}", indent=2)


def short_advice_lines(answer: Answer, style: Style) -> Iterator[Line]:
    """Yield the fix without its alternative."""
    advice = fix_advice(fix_text(answer, answer.findings), answer.findings)
    if any(finding.alternative_steps for finding in answer.findings):
        advice = advice[:1]
    yield from _advice_lines(advice, style)


def _advice_lines(advice: Iterable[AdviceLine], style: Style) -> Iterator[Line]:
    """Yield advice. Many objects can share what it says about a quota, so a report shows that once."""
    for item in advice:
        hanging = len("Fix: ") if item.is_fix else 2
        paragraph = style.paragraph(f"{item.label}: {item.beside_table or item.text}", indent=2, hanging=hanging)
        lines: list[Line] = [*paragraph, *table_lines(item.table, namespace="")]
        if item.label == QUOTA:
            yield Once(item.table or item.text, lines, instead=[f"  {QUOTA}: as above"])
        else:
            yield from lines
