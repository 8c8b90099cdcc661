"""Compares the answers before and after a change of files."""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator
from functools import cached_property

from podlaw.answers.advice import size_of
from podlaw.answers.answer import Answer
from podlaw.answers.places import quota_of
from podlaw.fixing.proposals import changes_of
from podlaw.manifests.documents import Documents
from podlaw.manifests.subjects import CLAIM, POD, Subject
from podlaw.repositories.assembly import PLAIN
from podlaw.v1 import policy_pb2 as pb

Key = tuple[str, str, str, int]
"""The unit, title and file of an object, and its number among those that share them.

A rendered Pod or claim has its kind as its title, because a chart can give it a random name.
"""


class Run:
    """The documents of an input, and the answers by the keys of their objects."""

    def __init__(
        self, documents: Documents, answers: Iterable[Answer], as_if_admitted: Callable[[], Iterable[Answer]] = tuple
    ) -> None:
        """Take the answers in the order of the documents, and what gives those without the rejections to fix."""
        self.documents = documents
        self.answers = _keyed(answers)
        self._as_if_admitted = as_if_admitted

    @cached_property
    def as_if_admitted(self) -> dict[Key, Answer]:
        """The answers with the warnings about quotas and nodes that a rejection hides."""
        return _keyed(self._as_if_admitted())

    @cached_property
    def objects(self) -> dict[Key, Subject]:
        """The objects of all kinds; their keys have kinds instead of titles."""
        objects = {}
        seen: Counter[tuple[str, str, str]] = Counter()
        for part in self.documents.parts:
            for subject in part.state.objects:
                name = part.unit or PLAIN, subject.kind, subject.file
                objects[*name, seen[name]] = subject
                seen[name] += 1
        return objects

    def sharing_quota(self, key: Key) -> list[Key]:
        """Return the keys of the objects that are under the same ResourceQuotas as one."""
        answer = self.answers.get(key)
        if answer is None or not answer.quotas:
            return []
        namespace = answer.subject.namespace
        groups = (
            {unit.unit for unit in units} for name, units in self.documents.shared_namespaces if name == namespace
        )
        units = {answer.unit}.union(*(group for group in groups if answer.unit in group))
        return [
            own for own, other in self.answers.items() if other.unit in units and other.subject.namespace == namespace
        ]

    def created_by(self, key: Key) -> list[Key]:
        """Return the keys of the answers about the Pods and claims of an object."""
        owner = self.objects[key]
        in_file = self._by_source[key[0], id(owner.source)]
        return [key for key in in_file if self.answers[key].subject.path[: len(owner.path)] == owner.path]

    @cached_property
    def _by_source(self) -> dict[tuple[str, int], list[Key]]:
        keys = defaultdict(list)
        for key, answer in self.answers.items():
            keys[key[0], id(answer.subject.source)].append(key)
        return keys


def _keyed(answers: Iterable[Answer]) -> dict[Key, Answer]:
    keyed = {}
    seen: Counter[tuple[str, str, str]] = Counter()
    for answer in answers:
        subject = answer.subject
        is_rendered = subject.kind in (POD, CLAIM) and subject.source is not None and subject.source.origin
        name = answer.unit or PLAIN, subject.kind if is_rendered else answer.title, subject.file
        keyed[*name, seen[name]] = answer
        seen[name] += 1
    return keyed


def harms(before: Run, after: Run) -> Iterator[tuple[Key | None, str]]:
    """Yield what a change has made worse, each with the key of its object if it has one."""
    if after.documents.errors:
        yield None, f"the input could not be read: {after.documents.errors[0]}"
    known = Counter((notice.unit, notice.file) for notice in before.documents.unchecked)
    for notice in after.documents.unchecked:
        known[notice.unit, notice.file] -= 1
        if known[notice.unit, notice.file] < 0:
            yield None, f"{notice.label} would not be checked"
    for key, old in before.answers.items():
        if key not in after.answers and old.verdict is not None and old.verdict.values:
            yield key, f"{old.label} would be gone"
    for key, new in after.answers.items():
        old = before.answers.get(key) or Answer(new.subject, [], pb.Verdict(allowed=True))
        yield from ((key, f"{new.label} {harm}") for harm in _object_harms(old, new, before, key))


def _object_harms(old: Answer, new: Answer, before: Run, key: Key) -> Iterator[str]:
    yield from (f"would be rejected: {finding.summary}" for finding in new.refusals if _is_worse(finding, old))
    if new.verdict is None and (old.verdict is not None or old.subject.value != new.subject.value):
        yield "would change, and cannot be checked"
    yield from (f"would get a warning: {finding.summary}" for finding in _new_warnings(old, new, before, key))


def _new_warnings(old: Answer, new: Answer, before: Run, key: Key) -> list[pb.Finding]:
    """Return the warnings that a change causes; not those that the object would have anyway, once it is admitted."""
    if not changes_of(old):
        return [finding for finding in new.warnings if _is_worse(finding, old)]
    if old.verdict is not None and not old.verdict.values:  # a misspelt amount hid all but the state of the quotas
        return [finding for finding in new.warnings if quota_of(new, finding)]
    added = [finding for finding in new.warnings if not _alike(finding, old)]
    return [finding for finding in added if not _alike(finding, before.as_if_admitted.get(key, old))]


def _alike(finding: pb.Finding, answer: Answer) -> list[pb.Explanation]:
    """Return the explanations of the findings of an answer that have the same name, subject and resource."""
    about = finding.explanation
    return [
        other.explanation
        for other in answer.findings
        if (other.name, other.explanation.subject, other.explanation.resource)
        == (finding.name, about.subject, about.resource)
    ]


def _is_worse(finding: pb.Finding, old: Answer) -> bool:
    """Whether a finding is new, or asks for more of a quota, or is further above its bound."""
    about = finding.explanation
    if quota_of(old, finding):
        return all(size_of(about.at_least) > size_of(other.at_least) for other in _alike(finding, old))
    return all(about.at_most and size_of(about.observed) > size_of(other.observed) for other in _alike(finding, old))
