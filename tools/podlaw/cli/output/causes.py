"""Groups the answers that have one cause, so that a report shows it once."""

from collections import defaultdict
from collections.abc import Hashable, Iterable, Sequence
from fractions import Fraction
from typing import NamedTuple

from podlaw.answers.advice import field_key, limit_steps, size_of
from podlaw.answers.answer import Answer
from podlaw.answers.places import quota_of
from podlaw.messages.outcome import NOT_CHECKED_ON_NODE
from podlaw.v1 import policy_pb2 as pb


class Warned(NamedTuple):
    """An object, some of its warnings, and how many other objects have them, too.

    ``unlike`` are those of the others whose warning about the same quota reads differently.
    """

    answer: Answer
    findings: list[pb.Finding]
    others: int
    unlike: Sequence[tuple[Answer, pb.Finding]] = ()


def causes_of(answer: Answer) -> list[pb.Finding]:
    """Return the rejections that Kubernetes reports, or that a fix solves."""
    return [finding for finding in answer.refusals if finding.reported or finding.changes]


def lines_of(answer: Answer) -> tuple[str, ...]:
    """Return the lines that the findings about an object point at, as ``file:line``."""
    places = (finding.place for finding in causes_of(answer) or answer.warnings)
    return tuple(f"{file}:{line}" for file, line in sorted({(place.file, place.line) for place in places}) if file)


def amounts_of(answer: Answer) -> tuple[str, ...]:
    """Return the amounts for which an object is rejected, each after its resource."""
    explanations = (finding.explanation for finding in causes_of(answer))
    return tuple(sorted({f"{about.resource} {about.observed or 'not set'}".lstrip() for about in explanations}))


def rejection_groups(answers: Sequence[Answer]) -> list[list[Answer]]:
    """Group rejected objects by the lines that must change, then join the copies of an object in other files.

    The object that needs the most comes first in its group. The findings must have their places.
    """
    by_line: dict[Hashable, list[Answer]] = defaultdict(list)
    for number, answer in enumerate(answers):
        by_line[number if answer.orders is not None or not lines_of(answer) else _change_key(answer)].append(answer)
    groups: dict[Hashable, list[Answer]] = defaultdict(list)
    for key, group in by_line.items():
        group.sort(key=_need, reverse=True)
        groups[key if isinstance(key, int) else _copy_key(group[0])] += group
    return list(groups.values())


def _change_key(answer: Answer) -> Hashable:
    """Return what must change: fields of LimitRanges, a ResourceQuota, or else lines of the object."""
    causes = causes_of(answer)
    problems = frozenset((finding.name, finding.explanation.resource) for finding in causes)
    if steps := limit_steps(causes):
        return problems, frozenset(map(field_key, steps))
    quotas = frozenset(filter(None, (_quota_key(answer, finding) for finding in answer.findings)))
    if quotas and not any(finding.changes for finding in causes):
        return problems, quotas
    changes = frozenset(change.path for finding in causes for change in finding.changes)
    places = frozenset((finding.place.file, finding.place.line, finding.place.column) for finding in causes)
    return problems, places, changes or frozenset(finding.summary for finding in causes)


def _copy_key(answer: Answer) -> Hashable:
    """Return what the copies of an object share. A cause without amounts, such as a removed API, needs no name."""
    texts = ((finding.summary, *sorted(finding.explanation.more.items())) for finding in causes_of(answer))
    changes = (change.after for finding in answer.findings for change in finding.changes)
    is_about_amounts = any(finding.explanation.resource or finding.changes for finding in causes_of(answer))
    return _name(answer) if is_about_amounts else None, *texts, *changes


def _name(answer: Answer) -> tuple[str, str]:
    kind, _, name = answer.subject.object_key
    return kind, name


def _quota_key(answer: Answer, finding: pb.Finding) -> Hashable:
    quota = quota_of(answer, finding)
    return (quota.place, finding.explanation.resource) if quota else None


def _default_key(finding: pb.Finding) -> Hashable:
    about = finding.explanation
    return (about.limit_range, about.resource, about.observed, about.bound) if about.limit_range else None


def _need(answer: Answer) -> list[Fraction]:
    """Return the amounts that an object needs of LimitRanges, of ResourceQuotas, and in its own fields."""
    amounts = [step.after for step in limit_steps(answer.findings)]
    amounts += (finding.explanation.at_least for finding in answer.findings if quota_of(answer, finding))
    amounts += (change.after for finding in answer.findings for change in finding.changes)
    return list(map(size_of, amounts))


def warning_groups(answers: Iterable[Answer]) -> list[Warned]:
    """Return each warning once, also for a field of a LimitRange; for one of a quota, with who needs the most."""
    by_cause: dict[Hashable, list[tuple[int, Answer, pb.Finding]]] = defaultdict(list)
    groups: dict[tuple[int, ...], Warned] = {}
    names: dict[tuple[str, str], tuple[str, str]] = {}  # charts and overlays give one manifest several names
    for number, answer in enumerate(answers):
        if answer.orders is not None:
            groups[number,] = Warned(answer, answer.warnings, 0)
            continue
        for finding in answer.warnings:
            name = names.setdefault((answer.subject.place, finding.summary), _name(answer))
            own = finding.summary if finding.name == NOT_CHECKED_ON_NODE else (name, finding.summary)
            key = _quota_key(answer, finding) or _default_key(finding) or own
            by_cause[finding.name, key].append((number, answer, finding))
    for members in by_cause.values():
        number, answer, finding = max(members, key=lambda member: size_of(member[2].explanation.at_least))
        others = sorted({member[0] for member in members} - {number})
        unlike = [(one, own) for _, one, own in members if quota_of(one, own) and own.summary != finding.summary]
        group = groups.get((number, *others), Warned(answer, [], len(others)))
        groups[number, *others] = group._replace(findings=[*group.findings, finding], unlike=[*group.unlike, *unlike])
    return [groups[key] for key in sorted(groups)]
