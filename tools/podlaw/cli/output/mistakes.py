"""Shows a mistake in a LimitRange or ResourceQuota once, and not again for each object that it affects."""

from collections.abc import Iterator, Sequence

from podlaw.answers.answer import Answer, error_text
from podlaw.cli.output.blocks import and_more
from podlaw.cli.output.causes import causes_of
from podlaw.cli.output.style import Style
from podlaw.manifests.subjects import LIMITING
from podlaw.messages.topics import FindingTopic, topic_of


def error_lines(answers: Sequence[Answer], style: Style) -> Iterator[str]:
    """Yield why objects have no verdict; limits come first, because the other objects repeat their errors."""
    failed = [answer for answer in answers if answer.verdict is None]
    of_limits: set[str] = set()
    affected = []
    for answer in sorted(failed, key=lambda answer: answer.subject.kind not in LIMITING):
        subject, texts = answer.subject, [text for text in answer.error_texts if text not in of_limits]
        errors = {error_text(path, text): path for path, text in answer.errors}
        of_limits.update(text for text, path in errors.items() if path.startswith(("limitRanges", "resourceQuotas")))
        if not texts:
            affected.append(answer)
            continue
        yield style.heading("error", answer.label, subject.place)
        for text in texts:
            has_warning = subject.unchecked and errors[text].endswith(".apiVersion")
            yield from style.paragraph(f"not checked: {subject.unchecked}" if has_warning else text, 2)
    yield from affected_lines("error", affected, "not checked: correct the limits above first", style)


def misnamed_resources(answer: Answer) -> set[str]:
    """Return the resources for whose names an object is rejected."""
    findings = (finding for finding in answer.refusals if topic_of(finding) == FindingTopic.RESOURCE_NAME)
    return {finding.explanation.resource for finding in findings}


def split_rejections(rejected: Sequence[Answer]) -> tuple[list[Answer], list[Answer]]:
    """Return the objects with causes of their own, and those that suffer from a typo in a LimitRange."""
    names = {one.subject.place: misnamed_resources(one) for one in rejected if one.subject.kind in LIMITING}
    own: list[Answer] = []
    affected: list[Answer] = []
    for answer in rejected:
        wrong = {name for limit in answer.limit_ranges for name in names.get(limit.place, ())}
        misspelt = {limit.name for limit in answer.limit_ranges if limit.unchecked and not limit.unknown_resources}
        causes = (finding.explanation for finding in causes_of(answer))
        # An amount may be missing only because its default is misspelt.
        follows = any(one.resource in wrong or (one.limit_range in misspelt and not one.observed) for one in causes)
        (affected if follows and answer.subject.kind not in LIMITING else own).append(answer)
    return own, affected


def affected_lines(sign: str, answers: Sequence[Answer], text: str, style: Style) -> Iterator[str]:
    """Yield one entry for all these objects."""
    if answers:
        count = len({(answer.unit, answer.subject.identity) for answer in answers})
        yield style.heading(sign, answers[0].label + and_more(count - 1), answers[0].subject.place)
        yield from style.paragraph(text, 2)
