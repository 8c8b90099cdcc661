"""What was not checked, and the warnings of reading, as text.

A quota is *open* if the total that counts against it is unknown. If only other units are to blame for that, the quota
is listed without the name of its own unit.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import Final

from podlaw.cli.output.blocks import Block, Section, and_more, fitted
from podlaw.cli.output.style import Style
from podlaw.cli.output.text import printable
from podlaw.engine.values.grouping import grouped
from podlaw.manifests.problems.notices import UNUSED_CONSTRAINTS, Notice
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import LIMITING, QUOTA
from podlaw.workloads.answer import Answer

_MAX_GROUPS: Final = 10
"""How many different notices are listed without `-v`."""


def unchecked_notices(answers: Iterable[Answer], documents: Documents, detail: int) -> list[Notice]:
    """Return a notice for each file and object that was not checked although it has no error."""
    # Unused constraints come first, because other notices follow from them.
    unchecked = sorted(documents.unchecked, key=lambda notice: notice.name != UNUSED_CONSTRAINTS)
    unchecked += _notices_of_answers(list(answers), documents, detail)
    unchecked.sort(key=lambda notice: not notice.fails)  # the end of the list may be cut
    return [replace(notice, text=f"not checked: {notice.text}") for notice in unchecked]


def _notices_of_answers(answers: Sequence[Answer], documents: Documents, detail: int) -> Iterator[Notice]:
    """Yield a notice for each object that was evaluated without an error, but does not count as checked."""
    without_unit = left_open_by_neighbours(answers, documents)
    seen: set[tuple[str, str]] = set()
    for answer in answers:
        if not answer.reason or answer.errors:
            continue

        subject = answer.subject
        key = answer.title, subject.place
        if key in seen and subject.kind in LIMITING and not detail:  # a quota can be open in many units
            continue
        seen.add(key)

        unit = "" if answer in without_unit else answer.unit
        notice = Notice(answer.title, answer.reason, subject.place, unit=unit, identity=subject.identity)
        yield replace(notice, name=answer.doubt, fails=answer.fails_for_doubt)


def left_open_by_neighbours(answers: Sequence[Answer], documents: Documents) -> set[Answer]:
    """Return each answer about a quota whose total only other units leave unknown."""
    open_quotas = []
    incomplete_units = {notice.unit for notice in documents.unchecked}
    for answer in answers:
        if not answer.reason:
            continue
        if answer.subject.kind == QUOTA and not answer.errors and not answer.subject.unchecked:
            open_quotas.append(answer)
        else:
            incomplete_units.add(answer.unit)

    if not incomplete_units:
        return set()
    return {quota for quota in open_quotas if quota.unit not in incomplete_units}


def notice_lines(sign: str, notices: Iterable[Notice], style: Style, detail: int) -> Iterator[str]:
    """Yield the lines of :func:`notice_section`."""
    section = notice_section(sign, notices, style, detail)
    return fitted(section.blocks, detail, section.max_blocks)


def notice_section(sign: str, notices: Iterable[Notice], style: Style, detail: int) -> Section:
    """Return one entry for all notices with the same text. Without ``detail``, it names only the first object."""
    groups = grouped(notices, lambda notice: notice.text)

    blocks = [Block(_group_lines(sign, group, style, detail), _count_objects(group)) for group in groups.values()]
    return Section(blocks, _MAX_GROUPS)


def _group_lines(sign: str, group: list[Notice], style: Style, detail: int) -> Iterator[str]:
    first = group[0]
    sign = "refused" if first.fails else sign
    if detail:
        for notice in group:
            yield style.heading(sign, notice.label, notice.place)
    else:
        yield style.heading(sign, first.label + and_more(_count_objects(group) - 1), first.place)

    setting = first.gap.setting.line if first.fails and first.gap and first.gap.setting else ""
    yield from style.paragraph(first.text.removesuffix(setting), 2)
    if setting:  # it is not wrapped, so that it can be copied
        yield printable(f"    {setting}")
    if detail and first.name:
        yield from style.paragraph(first.name, 4)


def _count_objects(notices: Sequence[Notice]) -> int:
    """Count a workload once, with all its Pods and claims."""
    objects = {(notice.unit, notice.identity) for notice in notices if notice.identity}
    return len(objects) + sum(not notice.identity for notice in notices)


def unchecked_texts(documents: Documents) -> list[str]:
    """Return one line for each part of the input that was not checked."""
    return [f"{notice.place}: {notice.label}: not checked: {notice.text}" for notice in documents.unchecked]
