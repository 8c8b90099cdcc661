"""The result of rendering and evaluating a draft, with keys that find the same object in the run of another draft."""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import cached_property
from typing import NamedTuple

from podlaw.engine.values.grouping import grouped
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import CLAIM, POD, Subject
from podlaw.repositories.dividing.units import PLAIN
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer

Substitute = Callable[[Iterable[Answer]], Iterable[Answer]]
"""Can replace the answers about single objects before their namespaces are added up."""

EvaluateDocuments = Callable[[Substitute], Iterable[Answer]]
"""Returns the answers in the order of the documents. It may be called again, with another substitution."""


class AnswerKey(NamedTuple):
    """Identifies an answer across runs. ``number`` tells apart, from 0, the answers that share the other fields."""

    unit: str
    title: str
    file: str
    number: int


class ObjectKey(NamedTuple):
    """Identifies an object of the manifests across runs, by its ``number`` among those of its kind in a file."""

    unit: str
    kind: str
    file: str
    number: int


class Run:
    """The documents of an input, and the answers about them."""

    def __init__(self, documents: Documents, evaluate: EvaluateDocuments) -> None:
        self.documents = documents
        self.answers = _index_answers(evaluate(iter))
        self._evaluate = evaluate

    def evaluate_as_admitted(self, verdicts: Mapping[AnswerKey, pb.Verdict]) -> dict[AnswerKey, Answer]:
        """Evaluate again, as if the objects with these keys were admitted with the amounts in their ``verdicts``."""

        def substitute(answers: Iterable[Answer]) -> Iterator[Answer]:
            for key, answer in _index_answers(answers).items():
                yield answer.counted_as(verdicts[key]) if key in verdicts else answer

        return _index_answers(self._evaluate(substitute))

    @cached_property
    def objects(self) -> dict[ObjectKey, Subject]:
        """All objects, including those without an answer."""
        objects = {}
        seen: Counter[tuple[str, str, str]] = Counter()
        for unit in self.documents.units:
            for subject in unit.state.objects:
                name = unit.name or PLAIN, subject.kind, subject.file
                objects[ObjectKey(*name, seen[name])] = subject
                seen[name] += 1
        return objects

    def sharing_quota(self, key: AnswerKey) -> list[AnswerKey]:
        """Return the keys of the objects that are under the same ResourceQuotas as this one."""
        answer = self.answers.get(key)
        if answer is None or not answer.quotas:
            return []

        namespace = answer.subject.namespace
        units = {answer.unit}
        for shared in self.documents.shared_namespaces:
            if shared.name == namespace and any(unit.name == answer.unit for unit in shared.units):
                units.update(unit.name for unit in shared.units)

        return [
            other_key
            for other_key, other in self.answers.items()
            if other.unit in units and other.subject.namespace == namespace
        ]

    def created_by(self, key: ObjectKey) -> list[AnswerKey]:
        """Return the keys of the answers about the Pods and claims of an object."""
        owner = self.objects[key]
        in_file = self._by_file[key.unit, _label_of(owner)]
        return [candidate for candidate in in_file if _is_within(self.answers[candidate].subject, owner)]

    @cached_property
    def _by_file(self) -> dict[tuple[str, str | None], list[AnswerKey]]:
        """The keys of the answers, by their unit and the label of their source."""
        return grouped(self.answers, key=lambda key: (key.unit, _label_of(self.answers[key].subject)))


def _label_of(subject: Subject) -> str | None:
    return subject.source.label if subject.source else None


def _is_within(subject: Subject, owner: Subject) -> bool:
    """Whether a subject is a part of an object. A template can render several sources with one label."""
    return subject.source is owner.source and subject.path[: len(owner.path)] == owner.path


def _index_answers(answers: Iterable[Answer]) -> dict[AnswerKey, Answer]:
    by_key = {}
    seen: Counter[tuple[str, str, str]] = Counter()
    for answer in answers:
        subject = answer.subject
        # A chart can give a Pod or claim a random name, so its kind stands in for its title.
        is_rendered = subject.kind in (POD, CLAIM) and subject.source is not None and subject.source.origin
        title = subject.kind if is_rendered else answer.title

        name = answer.unit or PLAIN, title, subject.file
        by_key[AnswerKey(*name, seen[name])] = answer
        seen[name] += 1
    return by_key
