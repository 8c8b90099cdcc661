"""Formats one rejection: a heading, the cause, and the fix.

::

    ✗ Deployment telemetry-ingest/web                    examples/dry-run/web.yaml:2
      Container app requests 350m cpu, more than its limit of 300m. Container app
      has no cpu limit of its own: LimitRange container-defaults adds 300m
      Fix: limits.cpu: 350m

The first sentence is the rejection, and the second says where the amount came from. An entry can stand for a *group* of
objects with the same cause. It then describes the first, and only mentions the others.
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import Final, NamedTuple

from podlaw.cli.output.blocks import Block, and_more, fitted
from podlaw.cli.output.causes import amounts_of, kind_and_name, source_lines_of
from podlaw.cli.output.finding_table import table_lines
from podlaw.cli.output.finding_text import capitalize, detail_lines, finding_table_lines, place_lines
from podlaw.cli.output.mistakes import misnamed_resources
from podlaw.cli.output.orders import order_lines
from podlaw.cli.output.origins import default_behind
from podlaw.cli.output.repeats import Line, Once, RepeatFilter
from podlaw.cli.output.style import Style
from podlaw.manifests.objects.names import counted, listed
from podlaw.manifests.objects.stored_pods import has_finished
from podlaw.messages.responses.findings import beside_table, contradiction, explains, labelled
from podlaw.messages.responses.fix_notes import FIX, QUOTA, AdviceLine, fix_advice
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer
from podlaw.workloads.change_text import fix_text
from podlaw.workloads.results import causes_of

_MAX_OTHERS: Final = 8


class _Cause(NamedTuple):
    rejection: pb.Finding
    reasons: Sequence[pb.Finding] = ()
    """The warnings that explain the rejection."""
    is_repeat: bool = False
    """Whether an earlier rejection has the same summary."""


def rejection_entry(group: Sequence[Answer], style: Style, detail: int) -> Iterator[Line]:
    """Yield the cause and the fix for the first object of a group, and where the others are."""
    answer, *others = group
    yield style.heading("refused", answer.label + and_more(len(others)), answer.subject.place)
    yield from _cause_lines(answer, style, detail)
    yield from place_lines(answer, answer.findings, style)
    if detail:  # a filter of its own makes -v repeat the advice about quotas
        yield from RepeatFilter().apply(_full_advice_lines(answer, style))
    else:
        yield from _full_advice_lines(answer, style)
    if answer.subject.owner is not None and answer.subject.owner.replicas == 0:
        yield from style.paragraph("It needs no Pods at the moment: spec.replicas is 0", indent=2)
    elif has_finished(answer.subject):
        yield from style.paragraph("It has finished, so this matters only if it is created again", indent=2)
    yield from order_lines(answer, style)
    yield from _other_member_lines(answer, others, style)
    yield ""


def short_rejection_entry(group: Sequence[Answer], style: Style) -> Iterator[Line]:
    """Yield the cause of a group, the line to change, and the fix without its alternative."""
    answer = group[0]
    places = [place for member in group for place in source_lines_of(member)]
    first_place = places[0] if places else answer.subject.place
    yield style.heading("refused", answer.title + and_more(len(group) - 1), first_place)
    yield from _cause_lines(answer, style, detail=0)

    yield from _short_advice_lines(answer, style)

    if len({source_lines_of(member) for member in group}) > 1:
        other_places = set(places) - {first_place, *source_lines_of(answer)}
        has_same_amounts = len({amounts_of(member) for member in group}) == 1
        what = "The same" if has_same_amounts else "Other amounts"
        yield f"  {what} in {counted(len(other_places), 'more line')}"
    yield ""


def _cause_lines(answer: Answer, style: Style, detail: int) -> Iterator[Line]:
    """Yield why an object is rejected, then those of its warnings that explain no rejection."""
    causes, other_warnings = _collect_causes(answer, detail)
    for cause in causes:
        if not cause.is_repeat:
            yield from style.paragraph(_describe_cause(cause, answer), indent=2)
            yield from finding_table_lines(cause.rejection, answer)
        if detail:
            yield from detail_lines(cause.rejection, style)

    for warning in other_warnings:
        yield from style.paragraph(f"Also: {beside_table(warning)}", indent=2)
        yield from finding_table_lines(warning, answer)


def _collect_causes(answer: Answer, detail: int) -> tuple[list[_Cause], list[pb.Finding]]:
    """Attach each warning to the first rejection that it explains. Return the causes, and the remaining warnings."""
    rejections = answer.refusals if detail else causes_of(answer)
    misnamed = misnamed_resources(answer)  # such as "CPU" for "cpu"
    warnings = answer.warnings
    if misnamed and not detail:
        warnings = []  # they take the misnamed amount as missing

    causes = []
    seen_summaries = set()
    for rejection in rejections:
        # Kubernetes has several messages for one wrong name. They share their summary even with -v.
        shares_summary = not detail or rejection.explanation.resource in misnamed
        if shares_summary and rejection.summary in seen_summaries:
            causes.append(_Cause(rejection, is_repeat=True))
            continue
        seen_summaries.add(rejection.summary)
        reasons = [warning for warning in warnings if explains(warning, rejection)]
        warnings = [warning for warning in warnings if warning not in reasons]
        causes.append(_Cause(rejection, reasons))
    return causes, warnings


def _describe_cause(cause: _Cause, answer: Answer) -> str:
    """Return a rejection with the warnings that explain it, or else with the default behind its amount."""
    sentences = [beside_table(cause.rejection)]
    if cause.reasons:
        sentences += map(labelled, cause.reasons)
    else:
        sentences += default_behind(cause.rejection, answer.verdict)
    return ". ".join(map(capitalize, sentences))


def _other_member_lines(first: Answer, others: Sequence[Answer], style: Style) -> Iterator[str]:
    """Mention the objects of a group that are written in other lines than the first."""
    first_places = source_lines_of(first)
    elsewhere = [answer for answer in others if source_lines_of(answer) != first_places]
    if any(amounts_of(answer) != amounts_of(first) for answer in elsewhere):
        yield from _other_amount_lines(elsewhere, style)
        return

    titles = dict.fromkeys(answer.title for answer in elsewhere if kind_and_name(answer) != kind_and_name(first))
    if titles:
        yield from style.paragraph(f"The same for {listed(list(titles))}", indent=2, hanging=2)
        return

    # All are copies of the first, so only their places tell them apart.
    places = [place for answer in elsewhere for place in source_lines_of(answer) if place not in first_places]
    if places:
        more_count = len(set(places)) - 1
        more = f" and {counted(more_count, 'more line')}" if more_count else ""
        yield from style.paragraph(f"The same in {places[0]}{more}", indent=2, hanging=2)


def _other_amount_lines(answers: Iterable[Answer], style: Style) -> Iterator[str]:
    """List objects with their rejected amounts, one for each set of places."""
    by_places = {source_lines_of(answer): answer for answer in answers}
    blocks = []
    for places, answer in by_places.items():
        text = f"Also {answer.title}: {', '.join(amounts_of(answer))} in {', '.join(places)}"
        blocks.append(Block(style.paragraph(text, indent=2, hanging=2)))
    return fitted(blocks, detail=0, most=_MAX_OTHERS)


def _full_advice_lines(answer: Answer, style: Style) -> Iterator[Line]:
    """Yield the changes that make an object admitted, or why there are none."""
    advice = fix_advice(fix_text(answer, answer.findings), answer.findings)
    yield from _advice_lines(advice, style)
    for finding in answer.findings:
        if bounds := contradiction(finding):
            yield from style.paragraph(f"No request or limit can satisfy both: {bounds}", indent=2)


def _short_advice_lines(answer: Answer, style: Style) -> Iterator[Line]:
    """Yield the fix without its alternative."""
    advice = fix_advice(fix_text(answer, answer.findings), answer.findings)
    if any(finding.alternative_steps for finding in answer.findings):
        advice = advice[:1]
    yield from _advice_lines(advice, style)


def _advice_lines(advice: Iterable[AdviceLine], style: Style) -> Iterator[Line]:
    """Yield advice. Many objects can share what it says about a quota, so a report shows that once."""
    for item in advice:
        hanging = len("Fix: ") if item.label == FIX else 2
        paragraph = style.paragraph(f"{item.label}: {item.beside_table or item.text}", indent=2, hanging=hanging)
        lines: list[Line] = [*paragraph, *table_lines(item.table, namespace="")]
        if item.label == QUOTA:
            yield Once(item.table or item.text, lines, instead=[f"  {QUOTA}: as above"])
        else:
            yield from lines
