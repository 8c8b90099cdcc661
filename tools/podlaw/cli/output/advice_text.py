"""Formats the advice for a rejected object, such as "Fix: limits.cpu: 350m"."""

import re
from collections.abc import Iterable, Iterator
from typing import Final

from podlaw.cli.output.finding_table import table_lines
from podlaw.cli.output.repeats import Line, Once
from podlaw.cli.output.style import Style
from podlaw.manifests.units.subjects import POD, container_names
from podlaw.messages.responses.findings import contradiction
from podlaw.messages.responses.fix_notes import QUOTA, AdviceLine, fix_advice
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer

_AMOUNT_PATH: Final = re.compile(r"(?P<holder>.*?)\.?resources\.(?P<list>requests|limits)\[(?P<resource>.+)\]")
"""Matches ``spec.containers[0].resources.limits[cpu]``. The holder is a container, or the spec of the Pod."""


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


def fix_text(answer: Answer, findings: Iterable[pb.Finding]) -> str:
    """Return the changes that belong to findings, such as ``limits.cpu: 700m``; "" if there are none."""
    return ", ".join(_describe_change(change, answer) for finding in findings for change in finding.changes)


def _describe_change(change: pb.Change, answer: Answer) -> str:
    name = field_name(change.path, answer)
    if change.after or name == change.path:
        return f"{name}: {change.after}"
    # A change without a value removes the amount: "app limits.cpu" becomes "app remove limits.cpu".
    container, _, amount = name.rpartition(" ")
    return f"{container} remove {amount}".lstrip()


def field_name(path: str, answer: Answer) -> str:
    """Return an amount as people call it: ``limits.cpu``, after its container if there are several.

    Amounts of the Pod itself have their whole path, ``spec.resources.limits.cpu``.
    """
    match = _AMOUNT_PATH.fullmatch(path)
    if match is None:
        return path

    amount = f"{match['list']}.{match['resource']}"
    if answer.subject.kind != POD:
        return amount
    if match["holder"] == "spec":
        return f"spec.resources.{amount}"

    names = container_names(answer.subject.value)
    container = names.get(match["holder"])
    return f"{container} {amount}" if container and len(names) > 1 else amount
