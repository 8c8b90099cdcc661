"""Shows a mistake in a LimitRange or ResourceQuota once, and not again for each object that it affects."""

from collections.abc import Iterator, Sequence
from typing import Final

from podlaw.cli.output.blocks import and_more
from podlaw.cli.output.style import Style
from podlaw.engine.values.grouping import grouped
from podlaw.manifests.units.subjects import LIMITING
from podlaw.messages.responses.topics import FindingTopic, topic_of
from podlaw.workloads.answer import Answer
from podlaw.workloads.results import causes_of

_CONSTRAINT_INPUTS: Final = ("limitRanges", "resourceQuotas")


def error_lines(answers: Sequence[Answer], style: Style) -> Iterator[str]:
    """Yield why objects have no verdict; constraints come first, because the other objects repeat their errors."""
    failed = [answer for answer in answers if answer.verdict is None]
    failed.sort(key=lambda answer: answer.subject.kind not in LIMITING)

    shown_limit_errors: set[str] = set()
    affected = []
    for answer in failed:
        new_errors = [error for error in answer.error_texts if error not in shown_limit_errors]
        paths = {answer.with_place(path, text): path for path, text in answer.main_errors}
        if new_errors:
            yield from _object_error_lines(answer, new_errors, paths, style)
        else:
            affected.append(answer)
        shown_limit_errors.update(error for error in paths if paths[error].startswith(_CONSTRAINT_INPUTS))

    yield from affected_lines("error", affected, "not checked: correct the LimitRanges or quotas above first", style)


def _object_error_lines(answer: Answer, errors: Sequence[str], paths: dict[str, str], style: Style) -> Iterator[str]:
    """Yield the heading of an object, and these errors of it. ``paths`` has the field of each error."""
    yield style.heading("error", answer.label, answer.subject.place)
    for error in errors:
        if answer.subject.unchecked and paths[error].endswith(".apiVersion"):
            yield from style.paragraph(f"not checked: {answer.subject.unchecked}", 2)
        else:
            yield from style.paragraph(error, 2)


def misnamed_resources(answer: Answer) -> set[str]:
    """Return the resources for whose names an object is rejected."""
    findings = (finding for finding in answer.refusals if topic_of(finding) == FindingTopic.RESOURCE_NAME)
    return {finding.explanation.resource for finding in findings}


def split_rejections(rejected: Sequence[Answer]) -> tuple[list[Answer], list[Answer]]:
    """Return the objects with causes of their own, and those that suffer from a typo in a LimitRange."""
    constraints = [answer for answer in rejected if answer.subject.kind in LIMITING]
    misnamed_by_place = {constraint.subject.place: misnamed_resources(constraint) for constraint in constraints}

    by_typo = grouped(rejected, key=lambda answer: _suffers_from_typo(answer, misnamed_by_place))
    return by_typo[False], by_typo[True]


def _suffers_from_typo(answer: Answer, misnamed_by_place: dict[str, set[str]]) -> bool:
    """Whether a rejection may come from a LimitRange with a typo in the name of a resource or of a field."""
    if answer.subject.kind in LIMITING:
        return False
    invalid_resources = {
        name for constraint in answer.limit_ranges for name in misnamed_by_place.get(constraint.place, ())
    }
    # `unknown_resources` come from variables, which are no typos.
    misspelt_constraints = {
        constraint.name
        for constraint in answer.limit_ranges
        if constraint.unchecked and not constraint.unknown_resources
    }
    for cause in causes_of(answer):
        if cause.explanation.resource in invalid_resources:
            return True
        # An amount may be missing only because its default is misspelt.
        if cause.explanation.limit_range in misspelt_constraints and not cause.explanation.observed:
            return True
    return False


def affected_lines(sign: str, answers: Sequence[Answer], text: str, style: Style) -> Iterator[str]:
    """Yield one entry for all these objects."""
    if answers:
        count = len({(answer.unit, answer.subject.identity) for answer in answers})
        yield style.heading(sign, answers[0].label + and_more(count - 1), answers[0].subject.place)
        yield from style.paragraph(text, 2)
