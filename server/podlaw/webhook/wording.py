"""Turns findings into the warnings and denials that kubectl prints."""

from collections.abc import Iterable, Iterator
from typing import Final

from podlaw.manifests.subjects import CLAIM, POD, Subject
from podlaw.v1 import policy_pb2 as pb
from podlaw.webhook.messages import MAX_DENIAL, AdmissionResponse, Heading

_MAX_LINE: Final = 120
"""How long a warning should be at most, as Kubernetes recommends."""

_NOUNS: Final = {POD: "Pods", CLAIM: "Claims"}

Text = tuple[str, str]
"""A heading, and what is said under it."""


class _Gap(str):
    """The heading of what is not checked."""


def title_of(subject: Subject) -> str:
    """Return what a warning is about, such as "Pods of Deployment web"."""
    return f"{_NOUNS[subject.kind]} of {subject.owner}" if subject.owner else f"{subject.kind} {subject.name}"


def rejection_text(subject: Subject, finding: pb.Finding, *, is_certain: bool = True) -> Text:
    """Return a rejection; Kubernetes knows nothing about those of house rules."""
    if finding.rule.house:
        return f"{title_of(subject)} {'break' if subject.owner else 'breaks'} a house rule", finding.summary
    return f"{title_of(subject)} {'will' if is_certain else 'may'} be rejected", finding.summary


def gap_text(subject: Subject, reason: str) -> Text:
    """Return why the Pods or claims of a workload are not checked."""
    return _Gap(f"{title_of(subject)} are not checked"), reason


def response_with(texts: Iterable[Text], *, is_denied: bool = False) -> AdmissionResponse:
    """Return texts as warnings, or as a denial."""
    distinct = list(dict.fromkeys(texts))
    whole = tuple(": ".join(text) for text in distinct)
    is_checked = not any(isinstance(heading, _Gap) for heading, _ in distinct)
    return AdmissionResponse(tuple(_lines(distinct)), whole, _denial(whole) if is_denied else "", is_checked)


def _lines(texts: Iterable[Text]) -> Iterator[str]:
    """Yield a line for each text. Long ones share a heading, as the API server removes repeated warnings."""
    groups: dict[str, list[str]] = {}
    for heading, text in texts:
        groups.setdefault(heading, []).append(text)
    for heading, group in groups.items():
        lines = [f"{heading}: {text}" for text in group]
        yield from lines if max(map(len, lines)) <= _MAX_LINE else (Heading(f"{heading}:"), *group)


def _denial(texts: tuple[str, ...]) -> str:
    """Join the texts that fit, leaving room for a notice."""
    denial = texts[0]
    for shown, text in enumerate(texts[1:], 1):
        if len(denial) + len(text) > MAX_DENIAL - 2 * _MAX_LINE:
            return f"{denial}; and {len(texts) - shown} more"
        denial += f"; {text}"
    return denial
