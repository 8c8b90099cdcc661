"""Compares the answers before and after a change of files."""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import cache, cached_property
from typing import NamedTuple

from podlaw.analysis.fixes.preferences import FixRules
from podlaw.answers.advice import size_of
from podlaw.answers.answer import Answer
from podlaw.answers.places import quota_of
from podlaw.fixing.proposals import changes_of
from podlaw.manifests.documents import Documents
from podlaw.manifests.json_path import steps_of
from podlaw.manifests.subjects import CLAIM, POD, Subject
from podlaw.messages.topics import NO_ROOM, topic_of
from podlaw.repositories.units import PLAIN
from podlaw.v1 import policy_pb2 as pb

Observe = Callable[[Iterable[Answer]], Iterable[Answer]]
"""Can replace the answers about single objects before their namespaces are added up."""


class Key(NamedTuple):
    """Identifies an object across runs. ``number`` counts the objects that share the other fields."""

    unit: str
    title: str
    file: str
    number: int


class Run:
    """The documents of an input, and the answers by the keys of their objects."""

    def __init__(self, documents: Documents, evaluate: Callable[[Observe], Iterable[Answer]]) -> None:
        """``evaluate`` returns the answers in the order of the documents, and may be called again."""
        self.documents = documents
        self.answers = _index_answers(evaluate(iter))
        self._evaluate = evaluate

    def evaluate_as_admitted(self, verdicts: Mapping[Key, pb.Verdict]) -> dict[Key, Answer]:
        """Return the answers with these verdicts counted in their namespaces, since a rejection hides warnings."""

        def substitute(singles: Iterable[Answer]) -> Iterator[Answer]:
            for key, answer in _index_answers(singles).items():
                yield answer.counted_as(verdicts[key]) if key in verdicts else answer

        return _index_answers(self._evaluate(substitute))

    @cached_property
    def objects(self) -> dict[Key, Subject]:
        """The objects of all kinds; their keys have kinds instead of titles."""
        objects = {}
        seen: Counter[tuple[str, str, str]] = Counter()
        for part in self.documents.parts:
            for subject in part.state.objects:
                name = part.unit or PLAIN, subject.kind, subject.file
                objects[Key(*name, seen[name])] = subject
                seen[name] += 1
        return objects

    def sharing_quota(self, key: Key) -> list[Key]:
        """Return the keys of the objects that are under the same ResourceQuotas as this one."""
        answer = self.answers.get(key)
        if answer is None or not answer.quotas:
            return []

        namespace = answer.subject.namespace
        units = {answer.unit}
        for shared in self.documents.shared_namespaces:
            if shared.name == namespace and any(part.unit == answer.unit for part in shared.units):
                units.update(part.unit for part in shared.units)

        return [
            other_key
            for other_key, other in self.answers.items()
            if other.unit in units and other.subject.namespace == namespace
        ]

    def created_by(self, key: Key) -> list[Key]:
        """Return the keys of the answers about the Pods and claims of an object."""
        owner = self.objects[key]
        in_file = self._by_source[key.unit, id(owner.source)]
        return [key for key in in_file if self.answers[key].subject.path[: len(owner.path)] == owner.path]

    @cached_property
    def _by_source(self) -> dict[tuple[str, int], list[Key]]:
        keys = defaultdict(list)
        for key, answer in self.answers.items():
            keys[key.unit, id(answer.subject.source)].append(key)
        return keys


def _index_answers(answers: Iterable[Answer]) -> dict[Key, Answer]:
    by_key = {}
    seen: Counter[tuple[str, str, str]] = Counter()
    for answer in answers:
        subject = answer.subject
        # A chart can give a Pod or claim a random name, so its kind stands in for its title.
        is_rendered = subject.kind in (POD, CLAIM) and subject.source is not None and subject.source.origin
        title = subject.kind if is_rendered else answer.title

        name = answer.unit or PLAIN, title, subject.file
        by_key[Key(*name, seen[name])] = answer
        seen[name] += 1
    return by_key


def find_harms(before: Run, after: Run, rules: FixRules) -> Iterator[tuple[Key | None, str]]:
    """Yield what a change has made worse, each with the key of its object if it has one."""
    if after.documents.errors:
        yield None, f"the input could not be read: {after.documents.errors[0]}"

    old_notices = Counter((notice.unit, notice.file) for notice in before.documents.unchecked)
    for notice in after.documents.unchecked:
        old_notices[notice.unit, notice.file] -= 1
        if old_notices[notice.unit, notice.file] < 0:
            yield None, f"{notice.label} would not be checked"

    for key, old in before.answers.items():
        if key not in after.answers and old.verdict is not None and old.verdict.values:
            yield key, f"{old.label} would be gone"
    yield from _find_worse_answers(before, after, rules)


def _find_worse_answers(before: Run, after: Run, rules: FixRules) -> Iterator[tuple[Key, str]]:
    @cache
    def answers_if_admitted() -> dict[Key, Answer]:
        return before.evaluate_as_admitted(dict(_verdicts_as_meant(before, after, rules)))

    for key, new in after.answers.items():
        old = before.answers.get(key) or Answer(new.subject, [], pb.Verdict(allowed=True))
        for finding in new.refusals:
            if _is_worse(finding, old):
                yield key, f"{new.label} would be rejected: {finding.summary}"

        if new.verdict is None and (old.verdict is not None or old.subject.value != new.subject.value):
            yield key, f"{new.label} would change, and cannot be checked"

        for finding in new.warnings:
            if not _is_new_warning(finding, old, baseline=old):
                continue
            # A warning that the rejection only hid is not the fault of the fix.
            if _takes_room(finding, old) or _is_new_warning(finding, old, answers_if_admitted().get(key, old)):
                yield key, f"{new.label} would get a warning: {finding.summary}"


def _takes_room(warning: pb.Finding, old: Answer) -> bool:
    """Whether an admitted neighbour runs short of quota. It had the room as long as the fixed Pods were rejected."""
    return old.subject.kind in (POD, CLAIM) and not old.refused and topic_of(warning) in NO_ROOM


def _verdicts_as_meant(before: Run, after: Run, rules: FixRules) -> Iterator[tuple[Key, pb.Verdict]]:
    """Yield the objects that a change gets admitted, each with a verdict on the amounts that its author meant."""
    for key, old in before.answers.items():
        new = after.answers.get(key)
        if old.verdict is None or not changes_of(old) or new is None or new.verdict is None or new.refused:
            continue
        if old.verdict.values:
            yield key, old.verdict
        elif all(rules.meant(str(steps_of(fix.path)[-1]), fix.before) == fix.after for fix in changes_of(old)):
            yield key, new.verdict


def _is_new_warning(warning: pb.Finding, old: Answer, baseline: Answer) -> bool:
    """Whether a warning says more than the findings in ``baseline``. ``old`` is the real answer before the change."""
    was_unreadable = old.verdict is not None and changes_of(old) and not old.verdict.values
    if was_unreadable and not quota_of(old, warning):
        return False  # a misspelt amount only hid it

    namesakes = (finding for finding in baseline.findings if finding.name == warning.name)
    known_concerns = {concern for finding in namesakes for concern in _concerns(finding)}
    if _concerns(warning) - known_concerns:
        return True
    return not changes_of(old) and _is_worse(warning, baseline)


def _concerns(finding: pb.Finding) -> set[str]:
    """Return what a finding is about, as ``subject/resource``: one about quotas can have several keys."""
    about = finding.explanation
    return {f"{about.subject}/{about.resource}", *about.more.get("keys", "").split()}


def _similar_explanations(finding: pb.Finding, answer: Answer) -> list[pb.Explanation]:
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
    now = finding.explanation
    earlier = _similar_explanations(finding, old)
    if quota_of(old, finding):
        return all(size_of(now.at_least) > size_of(before.at_least) for before in earlier)
    return all(now.at_most and size_of(now.observed) > size_of(before.observed) for before in earlier)
