"""Compares the answers before and after a change of files."""

from collections import Counter
from collections.abc import Iterable, Iterator
from typing import Any, Final

from podlaw.answers.advice import size_of
from podlaw.answers.answer import Answer, Outcome, with_changes
from podlaw.answers.places import quota_of
from podlaw.fixing.proposals import changes_of
from podlaw.manifests.documents import Documents
from podlaw.manifests.subjects import CLAIM, POD
from podlaw.repositories.assembly import PLAIN
from podlaw.v1 import policy_pb2 as pb

Key = tuple[str, str, str, int]
"""The unit, title and file of an object, and its number among those that share them.

A rendered Pod or claim has its kind as its title, because a chart can give it a random name.
"""

_LIMITS: Final = "limits"


class Run:
    """The documents of an input, and the answers by the keys of their objects."""

    def __init__(self, documents: Documents, answers: Iterable[Answer]) -> None:
        """Take the answers in the order of the documents."""
        self.documents = documents
        self.answers: dict[Key, Answer] = {}
        seen: Counter[tuple[str, str, str]] = Counter()
        for answer in answers:
            subject = answer.subject
            is_rendered = subject.kind in (POD, CLAIM) and subject.source is not None and subject.source.origin
            name = answer.unit or PLAIN, subject.kind if is_rendered else answer.title, subject.file
            self.answers[*name, seen[name]] = answer
            seen[name] += 1


def harms(before: Run, after: Run) -> Iterator[str]:
    """Yield what a change has made worse."""
    if after.documents.errors:
        yield f"the input could not be read: {after.documents.errors[0]}"
    known = Counter((notice.unit, notice.file) for notice in before.documents.unchecked)
    for notice in after.documents.unchecked:
        known[notice.unit, notice.file] -= 1
        if known[notice.unit, notice.file] < 0:
            yield f"{notice.label} would not be checked"
    for key, old in before.answers.items():
        if key not in after.answers and old.verdict is not None and old.verdict.values:
            yield f"{old.label} would be gone"
    for key, new in after.answers.items():
        old = before.answers.get(key) or Answer(new.subject, [], pb.Verdict(allowed=True))
        yield from (f"{new.label} {harm}" for harm in _object_harms(old, new))


def _object_harms(old: Answer, new: Answer) -> Iterator[str]:
    is_as_advised = bool(changes_of(old)) and _texts(
        with_changes(old.subject, old.findings).value.get("spec")
    ) == _texts(new.subject.value.get("spec"))
    for finding in new.findings:
        is_rejection = finding.severity == pb.SEVERITY_REFUSED
        if (is_rejection or quota_of(new, finding) or not is_as_advised) and _is_worse(finding, old, new):
            yield f"would {'be rejected' if is_rejection else 'get a warning'}: {finding.summary}"
    if new.verdict is None and (old.verdict is not None or old.subject.value != new.subject.value):
        yield "would change, and cannot be checked"
    if is_as_advised or old.verdict is None or new.verdict is None:
        return
    amounts = {value.path: value.value for value in old.verdict.values}
    if amounts == {value.path: value.value for value in new.verdict.values}:
        return
    if old.outcome is Outcome.NOT_CHECKED:
        yield "would change, and is not checked"
    yield from _cuts(old.verdict, new.verdict)
    was, becomes = old.verdict.conclusions.qos_class, new.verdict.conclusions.qos_class
    if was and becomes and was != becomes:
        yield f"would be {becomes} instead of {was}"


def _cuts(old: pb.Verdict, new: pb.Verdict) -> Iterator[str]:
    """Yield each amount that falls, be it a default, and each limit that is new."""
    before, after = ({value.path: value for value in verdict.values} for verdict in (old, new))
    for path, value in (before | after).items():
        name = f"{value.list}.{value.resource}"
        if path not in before:
            if value.list == _LIMITS:
                yield f"would be limited: {name} {value.value}"
        elif path not in after:
            yield f"would lose its {name}"
        elif size_of(value.value) < size_of(before[path].value):
            yield f"would get less: {name} {value.value} instead of {before[path].value}"


def _is_worse(finding: pb.Finding, old: Answer, new: Answer) -> bool:
    """Whether a finding is new, or asks for more of a quota, or is further above its bound."""
    about = finding.explanation
    earlier = [
        other.explanation
        for other in old.findings
        if (other.name, other.explanation.subject, other.explanation.resource)
        == (finding.name, about.subject, about.resource)
    ]
    if quota_of(new, finding):
        return all(size_of(about.at_least) > size_of(other.at_least) for other in earlier)
    return all(about.at_most and size_of(about.observed) > size_of(other.observed) for other in earlier)


def _texts(value: Any) -> Any:
    """Return a JSON value with its numbers as texts, and without empty fields."""
    if isinstance(value, dict):
        entries = {key: _texts(inner) for key, inner in value.items() if inner is not None}
        return {key: inner for key, inner in entries.items() if inner != {}}
    return list(map(_texts, value)) if isinstance(value, list) else str(value)
