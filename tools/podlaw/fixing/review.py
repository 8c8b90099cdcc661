"""Compares the answers before and after a change of files."""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import cache, cached_property

from podlaw.analysis.fixes.preferences import FixRules
from podlaw.answers.advice import size_of
from podlaw.answers.answer import Answer
from podlaw.answers.places import quota_of
from podlaw.fixing.proposals import changes_of
from podlaw.manifests.documents import Documents
from podlaw.manifests.json_path import steps_of
from podlaw.manifests.subjects import CLAIM, POD, Subject
from podlaw.messages.topics import NO_ROOM, topic_of
from podlaw.repositories.assembly import PLAIN
from podlaw.v1 import policy_pb2 as pb

Key = tuple[str, str, str, int]
"""The unit, title and file of an object, and its number among those that share them.

A rendered Pod or claim has its kind as its title, because a chart can give it a random name.
"""
Observe = Callable[[Iterable[Answer]], Iterable[Answer]]


class Run:
    """The documents of an input, and the answers by the keys of their objects."""

    def __init__(self, documents: Documents, evaluate: Callable[[Observe], Iterable[Answer]]) -> None:
        """Take what gives the answers in the order of the documents; those for single objects pass its argument."""
        self.documents = documents
        self.answers = _keyed(evaluate(iter))
        self._evaluate = evaluate

    def counting(self, verdicts: Mapping[Key, pb.Verdict]) -> dict[Key, Answer]:
        """Return the answers if the Pods in these verdicts counted in their namespaces: a rejection hides warnings."""

        def counted(singles: Iterable[Answer]) -> Iterator[Answer]:
            for key, answer in _keyed(singles).items():
                yield answer.counted_as(verdicts[key]) if key in verdicts else answer

        return _keyed(self._evaluate(counted))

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


def harms(before: Run, after: Run, rules: FixRules) -> Iterator[tuple[Key | None, str]]:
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
    yield from _object_harms(before, after, rules)


def _object_harms(before: Run, after: Run, rules: FixRules) -> Iterator[tuple[Key, str]]:
    anyway = cache(lambda: before.counting(dict(_as_meant(before, after, rules))))
    for key, new in after.answers.items():
        old = before.answers.get(key) or Answer(new.subject, [], pb.Verdict(allowed=True))
        for finding in new.refusals:
            if _is_worse(finding, old):
                yield key, f"{new.label} would be rejected: {finding.summary}"
        if new.verdict is None and (old.verdict is not None or old.subject.value != new.subject.value):
            yield key, f"{new.label} would change, and cannot be checked"
        for finding in new.warnings:
            if _is_caused(finding, old, old) and (
                _takes_room(finding, old) or _is_caused(finding, old, anyway().get(key, old))
            ):
                yield key, f"{new.label} would get a warning: {finding.summary}"


def _takes_room(warning: pb.Finding, old: Answer) -> bool:
    """Whether an admitted neighbour runs short of quota. It had the room as long as the fixed Pods were rejected."""
    return old.subject.kind in (POD, CLAIM) and not old.refused and topic_of(warning) in NO_ROOM


def _as_meant(before: Run, after: Run, rules: FixRules) -> Iterator[tuple[Key, pb.Verdict]]:
    """Yield the objects that a change gets admitted, each with a verdict on the amounts that its author meant."""
    for key, old in before.answers.items():
        new = after.answers.get(key)
        if old.verdict is None or not changes_of(old) or new is None or new.verdict is None or new.refused:
            continue
        if old.verdict.values:
            yield key, old.verdict
        elif all(rules.meant(str(steps_of(one.path)[-1]), one.before) == one.after for one in changes_of(old)):
            yield key, new.verdict


def _is_caused(warning: pb.Finding, old: Answer, other: Answer) -> bool:
    """Whether a warning says more than the findings of another answer about the object of ``old``."""
    if old.verdict is not None and changes_of(old) and not old.verdict.values and not quota_of(old, warning):
        return False  # a misspelt amount only hid it
    known = (finding for finding in other.findings if finding.name == warning.name)
    if not _concerns(warning) <= set().union(*map(_concerns, known)):
        return True
    return not changes_of(old) and _is_worse(warning, other)


def _concerns(finding: pb.Finding) -> set[str]:
    """Return what a finding is about, as ``subject/resource``: one about quotas can have several keys."""
    about = finding.explanation
    return {f"{about.subject}/{about.resource}", *about.more.get("keys", "").split()}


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
