"""The lines about units: one for each, and one for those that could not be rendered for the same reason."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from typing import Final

from podlaw.answers.answer import Answer, Outcome
from podlaw.answers.outcomes import input_warnings
from podlaw.answers.places import add_places
from podlaw.cli.output.style import Style
from podlaw.manifests.documents import Documents
from podlaw.manifests.names import counted
from podlaw.manifests.notices import NOT_RENDERED, Notice

MAX_UNITS: Final = 15
_MAX_FAILURES: Final = 3


def unit_lines(answers: Iterable[Answer], documents: Documents, style: Style, detail: int) -> Iterator[str]:
    """Yield the outcomes by unit; without ``detail``, only of some, those with rejections first."""
    outcomes: dict[str, Counter[Outcome]] = defaultdict(Counter)
    warned = {notice.unit for notice in input_warnings(documents)}
    for answer in answers:
        outcomes[answer.unit][answer.outcome] += 1
        if answer.warnings:
            warned.add(answer.unit)
    for notice in documents.unchecked:
        if notice.name != NOT_RENDERED or notice.unit in outcomes:
            outcomes[notice.unit][Outcome.NOT_CHECKED] += 1
    units = sorted(outcomes) if documents.units else []
    units.sort(key=lambda unit: (not outcomes[unit][Outcome.REJECTED], not outcomes[unit][Outcome.ADMITTED]))
    for unit in units if detail else units[:MAX_UNITS]:
        counts = outcomes[unit]
        is_unsure = counts[Outcome.NOT_CHECKED] or documents.errors
        sign = "refused" if counts[Outcome.REJECTED] else "error" if is_unsure else "admitted"
        sign = "warning" if sign == "admitted" and unit in warned else sign
        yield style.heading(sign, unit, ", ".join(f"{counts[kind]} {kind}" for kind in Outcome if counts[kind]))
    if len(units) > MAX_UNITS and not detail:
        yield f"  and {counted(len(units) - MAX_UNITS, 'more unit')}: -v shows all"
    yield from _failures([notice for notice in documents.unchecked if notice.name == NOT_RENDERED], style, detail)


def _failures(notices: Sequence[Notice], style: Style, detail: int) -> Iterator[str]:
    is_complete = detail or len(notices) <= _MAX_FAILURES
    groups: dict[str, list[Notice]] = defaultdict(list)
    for notice in notices:
        groups[notice.label if is_complete else notice.text.partition(" (")[0]].append(notice)
    for reason, (first, *others) in groups.items():
        more = f" and {len(others):,} more" if others else ""
        line, *rest = style.paragraph(f"{first.label}{more}: not checked: {first.text if is_complete else reason}", 2)
        yield from (style.sign("error") + line[1:], *rest)


def patch_lines(answer: Answer, style: Style) -> Iterator[str]:
    """Yield where the amounts in the findings about a rendered object are set, if that is not in its own file."""
    source = answer.subject.source
    if source is not None and source.origin is not None:
        add_places([answer])
        findings = [finding for finding in answer.refusals if finding.reported] or answer.warnings
        places = (finding.place for finding in findings)
        if texts := sorted({f"{place.file}:{place.line}" for place in places if place.file not in ("", source.label)}):
            yield from style.paragraph(f"Set in {', '.join(texts)}", 2, 2)
