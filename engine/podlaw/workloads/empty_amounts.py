"""The steps that :mod:`tool_comparison` and :mod:`chart_comparison` share for amounts without a value.

    requests: {cpu: 100m}
    limits: {cpu: null}

`kubectl apply` drops this limit, so the Pod is admitted. Helm sends 0, which is less than the request, so the Pod is
rejected. A comparison finds and reports this as follows:

1. ``EmptyAmounts.add`` records the Pod. A ``Subject`` is such a Pod, or a claim, LimitRange or quota.
2. ``evaluate_again`` gets the answers for the other tool.
3. Since they differ, ``find_causes`` finds the object to blame, and ``make_warnings`` points at its ``limits.cpu``.
4. ``leave_unchecked`` and ``without_fix`` remove from the answer what holds for only one tool.
"""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable
from copy import deepcopy
from dataclasses import replace
from typing import Final

from podlaw.manifests.json_path import Steps, path_text, steps_of
from podlaw.manifests.problems.empty_amounts import find_empty_amounts
from podlaw.manifests.problems.notices import Notice
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import Subject
from podlaw.messages.responses.fix_notes import withdraw_fix
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, changes_of
from podlaw.workloads.places import Field, fill_places

EMPTY_AMOUNT: Final = "manifest/empty-amount"
DEPENDS_ON_TOOL: Final = "an amount has no value, so the outcome depends on the tool that applies it"
_MAX_WARNINGS: Final = 10
"""How many amounts of one object get a warning."""

ObjectKey = tuple[str, ...]
"""Identifies one object across the evaluations. It comes from :func:`key_of`, and is never taken apart."""
Evaluate = Callable[[Documents], Iterable[Answer]]


class EmptyAmounts:
    """The subjects that have empty amounts, by their object."""

    def __init__(self) -> None:
        self.subjects: dict[ObjectKey, list[Subject]] = {}

    def add(self, subject: Subject, unit: str) -> None:
        """Record a subject that has an empty amount."""
        self.subjects.setdefault(key_of(subject, unit), []).append(subject)

    def among_inputs(self, answer: Answer) -> set[ObjectKey]:
        """Return which of an object, its LimitRanges and its quotas have empty amounts."""
        inputs = (answer.subject, *answer.limit_ranges, *answer.quotas)
        return {key_of(subject, answer.unit) for subject in inputs} & self.subjects.keys()

    def find_causes(self, answer: Answer) -> set[ObjectKey]:
        """Return the objects that can make an answer differ: its own inputs, or else those that share its quota."""
        if causes := self.among_inputs(answer):
            return causes
        namespace = answer.subject.namespace
        return {key for key, subjects in self.subjects.items() if subjects[0].namespace == namespace}

    def fix_fills_limit(self, answer: Answer) -> bool:
        """Whether the fix of an object sets a limit where its author has asked for none."""
        subjects = self.subjects.get(key_of(answer.subject, answer.unit), ())
        empty_limits = {path for subject in subjects for path in find_empty_amounts(subject.value) if "limits" in path}
        return any(steps_of(change.path) in empty_limits for change in changes_of(answer))

    def make_warnings(self, objects: Iterable[ObjectKey], text: str) -> list[Notice]:
        """Return a warning at each empty amount of some objects. Its name replaces ``{amount}`` in the text."""
        fields: list[Field] = []
        for key in sorted(objects):
            for subject in self.subjects[key]:
                paths = [path for path in find_empty_amounts(subject.value) if path[0] == "spec"]
                fields += ((subject, path, pb.Place()) for path in paths[:_MAX_WARNINGS])
        fill_places(fields)  # sets the file, line and column of each empty Place
        return [_make_warning(subject, path, place, text) for subject, path, place in fields]


def _make_warning(subject: Subject, path: Steps, place: pb.Place, text: str) -> Notice:
    amount = path_text(path[-2:])[:100]  # such as `limits.cpu`
    return Notice(subject.title, text.format(amount=amount), place.file, place.line, place.column, name=EMPTY_AMOUNT)


def key_of(subject: Subject, unit: str) -> ObjectKey:
    """Return a key that the Pods and claims of one object share."""
    return unit, subject.place, *subject.object_key


def group_by_object(answers: Iterable[Answer]) -> dict[ObjectKey, list[Answer]]:
    """Return the answers about each object; the result has an empty list for any other key."""
    groups = defaultdict(list)
    for answer in answers:
        groups[key_of(answer.subject, answer.unit)].append(answer)
    return groups


def evaluate_again(documents: Documents, evaluate: Evaluate) -> dict[ObjectKey, list[Answer]]:
    """Return the answers for another tool by object, without counting any skipped object twice."""
    return group_by_object(evaluate(replace(documents, skipped=Counter())))


def without_fix(answer: Answer) -> Answer:
    """Return a copy of an answer that proposes no changes."""
    # For a rejected Pod, the later findings are about the fixed Pod, so they go with the fix.
    later = [] if answer.refused else answer.later
    answer = replace(answer, verdict=deepcopy(answer.verdict), later=later, after_changes=None, without_cuts=None)
    for finding in answer.findings:
        withdraw_fix(finding)
    return answer


def leave_unchecked(answer: Answer) -> Answer:
    """Return an answer without its rejections and their fixes, which hold for only one tool."""
    if not answer.refused:
        return replace(answer, why_not_checked=DEPENDS_ON_TOOL, doubt=EMPTY_AMOUNT)
    answer = replace(answer, orders=None, later=[], after_changes=None, without_cuts=None)
    return answer.withdrawn(DEPENDS_ON_TOOL, EMPTY_AMOUNT, keep_only=("values",))
