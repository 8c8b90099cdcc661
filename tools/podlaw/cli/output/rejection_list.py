"""The first section of a report: the errors, and an entry for each rejection."""

from collections.abc import Iterator, Sequence
from typing import Final

from podlaw.cli.output.blocks import height
from podlaw.cli.output.causes import rejection_groups
from podlaw.cli.output.mistakes import affected_lines, error_lines, split_rejections
from podlaw.cli.output.rejection_entry import rejection_entry, short_rejection_entry
from podlaw.cli.output.repeats import RepeatFilter
from podlaw.cli.output.style import Style
from podlaw.workloads.answer import Answer
from podlaw.workloads.namespace_findings import APPLY

_MAX_REJECTION_LINES: Final = 100
"""Above this many rows, the entries are shortened."""


def rejection_lines(answers: Sequence[Answer], style: Style, detail: int, repeats: RepeatFilter) -> Iterator[str]:
    """Yield the errors and the rejections; without ``detail``, each cause once."""
    yield from error_lines(answers, style)

    rejected = [answer for answer in answers if answer.refused]
    if detail:
        for answer in rejected:
            yield from repeats.apply(rejection_entry([answer], style, detail))
        yield from _enforcement_notes(rejected, style)
        return

    with_own_cause, affected_by_typo = split_rejections(rejected)
    groups = rejection_groups(with_own_cause)
    entries = [line for group in groups for line in rejection_entry(group, style, detail)]
    can_shorten = all(answer.orders is None for answer in rejected)  # short entries lack the answers for `--orders`
    if can_shorten and height(repeats.preview(entries)) > _MAX_REJECTION_LINES:
        entries = [line for group in groups for line in short_rejection_entry(group, style)]
        entries += style.paragraph("These entries are shortened: -v has all places, alternatives and quotas.", indent=0)

    yield from repeats.apply(entries)
    yield from affected_lines("refused", affected_by_typo, "Correct the mistake in the LimitRange first", style)
    yield from _enforcement_notes(with_own_cause, style)


def _enforcement_notes(rejected: Sequence[Answer], style: Style) -> Iterator[str]:
    """Point out the rejections that `kubectl apply` will not show: those of a workload's Pods, and of house rules."""
    places_failing_apply = {answer.subject.place for answer in rejected if _fails_at_apply(answer)}
    has_house_rejection = any(map(_breaks_only_house_rules, rejected))
    workloads = [answer for answer in rejected if answer.subject.owner and answer.subject.source]
    has_late_rejection = any(
        answer.subject.place not in places_failing_apply and not _breaks_only_house_rules(answer)
        for answer in workloads
    )

    notes = []
    if has_late_rejection:
        which = "the other" if places_failing_apply else "these"
        what = "what it rejects" if has_house_rejection else "what is rejected here"
        notes.append(f"`kubectl apply` will accept {which} workloads, but Kubernetes will not create {what}.")
    if has_house_rejection:
        notes.append("Kubernetes does not apply house rules: `podlaw rules check` says where they take effect.")

    for note in notes:
        yield from style.paragraph(note, indent=0)
    if notes:
        yield ""


def _fails_at_apply(answer: Answer) -> bool:
    return any(finding.stage == APPLY for finding in answer.refusals)


def _breaks_only_house_rules(answer: Answer) -> bool:
    return all(finding.rule.house for finding in answer.refusals)
