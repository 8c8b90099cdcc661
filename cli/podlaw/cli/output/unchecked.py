"""What was not checked, and the warnings of reading, as text."""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from typing import Final

from podlaw.answers.answer import Answer
from podlaw.cli.output.blocks import Block, and_more, fitted
from podlaw.cli.output.style import Style
from podlaw.manifests.documents import Documents
from podlaw.manifests.notices import UNUSED_LIMITS, Notice
from podlaw.manifests.subjects import LIMITING

_MAX_GROUPS: Final = 10
"""How many different notices are listed without `-v`."""


def unchecked_lines(
    answers: Iterable[Answer], documents: Documents, style: Style, detail: int, room: int | None = None
) -> Iterator[str]:
    """Yield what was not checked although it has no error; limits first, because other gaps follow from them."""
    open_answers = [answer for answer in answers if answer.reason and not answer.errors]
    seen: set[tuple[str, str]] = set()
    gaps = []
    for answer in open_answers:
        key = answer.title, answer.subject.place
        if detail or answer.subject.kind not in LIMITING or key not in seen:  # a quota can be open in many units
            gaps.append(Notice(answer.title, answer.reason, answer.subject.place, unit=answer.unit))
        seen.add(key)
    unread = sorted(documents.unchecked, key=lambda notice: notice.name != UNUSED_LIMITS)
    notices = (replace(notice, text=f"not checked: {notice.text}") for notice in (*unread, *gaps))
    return notice_lines("error", notices, style, detail, room)


def notice_lines(
    sign: str, notices: Iterable[Notice], style: Style, detail: int, room: int | None = None
) -> Iterator[str]:
    """Yield notices; those with the same text share it, and without ``detail`` only the first of them is named."""
    groups: dict[str, list[Notice]] = {}
    for notice in notices:
        groups.setdefault(notice.text, []).append(notice)

    def lines(group: list[Notice]) -> Iterator[str]:
        more = "" if detail else and_more(len(group) - 1)
        for notice in group if detail else group[:1]:
            yield style.heading(sign, notice.label + more, notice.place)
        yield from style.paragraph(group[0].text, 2)
        if detail and group[0].name:
            yield from style.paragraph(group[0].name, 4)

    return fitted([Block(lines(group), len(group)) for group in groups.values()], detail, _MAX_GROUPS, room)


def unchecked_texts(documents: Documents) -> list[str]:
    """Return one line for each part of the input that was not checked."""
    return [f"{notice.place}: {notice.label}: not checked: {notice.text}" for notice in documents.unchecked]
