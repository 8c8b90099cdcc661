"""What was not checked, and the warnings of reading, as text."""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from typing import Final

from podlaw.answers.answer import Answer
from podlaw.cli.output.style import Style
from podlaw.manifests.documents import Documents
from podlaw.manifests.names import counted
from podlaw.manifests.notices import Notice

_MAX_GROUPS: Final = 10
"""How many different notices are listed without `-v`."""


def unchecked_lines(answers: Iterable[Answer], documents: Documents, style: Style, detail: int) -> Iterator[str]:
    """Yield what was not checked although it has no error."""
    gaps = [
        Notice(answer.title, answer.reason, answer.subject.place, unit=answer.unit)
        for answer in answers
        if answer.reason and not answer.errors
    ]
    notices = (replace(notice, text=f"not checked: {notice.text}") for notice in (*documents.unchecked, *gaps))
    return notice_lines("error", notices, style, detail)


def notice_lines(sign: str, notices: Iterable[Notice], style: Style, detail: int) -> Iterator[str]:
    """Yield notices; those with the same text share it, and without ``detail`` only the first of them is named."""
    groups: dict[str, list[Notice]] = {}
    for notice in notices:
        groups.setdefault(notice.text, []).append(notice)
    shown = len(groups) if detail else _MAX_GROUPS
    for text, group in list(groups.items())[:shown]:
        more = f" and {len(group) - 1:,} more" if len(group) > 1 and not detail else ""
        yield from (
            style.heading(sign, notice.label + more, notice.place) for notice in (group if detail else group[:1])
        )
        yield from style.paragraph(text, 2)
        if detail and group[0].name:
            yield from style.paragraph(group[0].name, 4)
    if hidden := sum(map(len, list(groups.values())[shown:])):
        yield f"  and {counted(hidden, 'more object')}: -v shows all"


def unchecked_texts(documents: Documents) -> list[str]:
    """Return one line for each part of the input that was not checked."""
    return [f"{notice.place}: {notice.label}: not checked: {notice.text}" for notice in documents.unchecked]
