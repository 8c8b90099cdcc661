"""Compares two runs of the pipeline, for `upgrade`, `rules diff`, the preview of `audit`, and ``compare_with``.

The runs differ in their rules, Kubernetes version or LimitRanges. A comparison fails for what fails the new run, unless
the old run had the same failure:

    old run                      new run                       the comparison
    admitted                     rejected                      fails
    rejected                     rejected                      passes
    a quota lacks 1Gi            it lacks 2Gi                  fails
    a quota lacks 1Gi            it lacks 512Mi                passes
    fails as "not checked"       fails so for another reason   fails
"""

from collections import Counter, defaultdict, deque
from collections.abc import Container, Iterable, Iterator, Sequence
from copy import deepcopy
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any, NamedTuple

from podlaw.analysis.comparison import ChangedStatement
from podlaw.engine.verdict import Outcome, RuleReference
from podlaw.manifests.objects.delivery import is_helm_hook
from podlaw.manifests.problems.empty_amounts import documents_as_applied
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import KINDS
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads import pipeline
from podlaw.workloads.answer import Answer, Client, RefusedQuestion
from podlaw.workloads.namespace_findings import WHOLE_NAMESPACE, is_shortage, measure_lacking_quota
from podlaw.workloads.versions import compare_messages

_NamespaceRule = tuple[str, str, str]
"""Identifies a rejection of a whole namespace in both runs: its unit, its namespace, and the name of its finding."""
_Shortage = tuple[str, str | None]
"""The key of a quota that lacks room, and the title of a Helm hook, which runs at another time than the rest."""


class Run(NamedTuple):
    """The answers of the pipeline, and the documents with what it has noted in them."""

    documents: Documents
    answers: Sequence[Answer]


@dataclass(frozen=True)
class Change:
    """The old and the new answer about one object. They may be alike."""

    old: Answer
    new: Answer
    lacks_more_quota: bool = True
    """Whether its namespace lacks more of some quota than in the old run."""

    @classmethod
    def first(cls, answer: Answer) -> Change:
        """Return the change for an object without an old answer: all its findings and failures are new."""
        return cls(_without_findings(answer), answer)

    @cached_property
    def differences(self) -> Sequence[ChangedStatement]:
        """How the verdicts differ."""
        if self.old.verdict is None or self.new.verdict is None:
            return ()
        return compare_messages(self.old.verdict, self.new.verdict).changes

    @cached_property
    def cause(self) -> RuleReference | None:
        """The rule that causes the differences, if that can be found."""
        traced = self.ask_for_traces() if self.differences else None
        return compare_messages(*traced).cause if traced else None

    def ask_for_traces(self) -> tuple[pb.Verdict, pb.Verdict] | None:
        """Return both verdicts with their traces; None if a call fails, because one trace would blame any rule."""
        try:
            return self.old.traced_verdict(), self.new.traced_verdict()
        except RefusedQuestion:
            return None

    @property
    def differs(self) -> bool:
        """Whether users can notice a difference."""
        return self.fails or self.old.outcome is not self.new.outcome or bool(self.differences)

    @property
    def fails(self) -> bool:
        """Whether it fails the comparison."""
        return self.is_newly_rejected or self.has_new_doubt or bool(self.new_rejections or self.new_shortages)

    @property
    def is_newly_rejected(self) -> bool:
        """Whether only the new answer rejects the object."""
        return self.new.refused and not self.old.refused

    @property
    def new_rejections(self) -> list[pb.Finding]:
        """The rejections that are not just another reason for an old one."""
        return [finding for finding in self.new.refusals if not self._was_rejected_like(finding)]

    def _was_rejected_like(self, rejection: pb.Finding) -> bool:
        """Whether the old answer has a rejection that covers a new one. ``shared_findings`` are of the namespace."""
        old_names = {finding.name for finding in self.old.refusals}
        if rejection.name not in self.new.shared_findings:  # only another rejection by admission covers this one
            return bool(old_names - self.old.shared_findings)
        if rejection.rule.house:  # it may be about the whole namespace, and only be shown with this object
            return rejection.name in old_names
        return bool(old_names)

    @property
    def has_new_doubt(self) -> bool:
        """Whether the object now fails as "not checked", and was neither rejected nor failed for the same reason."""
        had_same_doubt = self.old.fails_for_doubt and self.old.doubt == self.new.doubt
        return self.new.fails_for_doubt and not had_same_doubt and self.old.outcome is not Outcome.REJECTED

    @property
    def new_shortages(self) -> list[pb.Finding]:
        """The shortages of quota that have begun or got worse. A new rejection says more."""
        if not self.lacks_more_quota or self.is_newly_rejected or self.new.may_count_twice:
            return []
        return list(filter(is_shortage, self.new.warnings))


class Comparison(NamedTuple):
    """All objects of two runs. In the ``documents`` of the new run, only the notices with a new failure fail."""

    documents: Documents
    changes: list[Change]

    @property
    def fails(self) -> bool:
        """Whether the new run has a failure that the old one lacks."""
        return any(change.fails for change in self.changes) or any(notice.fails for notice in self.documents.unchecked)


def run_pipeline(documents: Documents, request: pb.EvaluateRequest, client: Client, **options: Any) -> Run:
    """Evaluate a copy of some documents, because the pipeline adds to them. ``options`` are those of the pipeline."""
    copy = documents_as_applied(documents, lambda subject: subject)
    copy.skipped, copy.warnings, copy.remarks = copy.skipped.copy(), copy.warnings.copy(), copy.remarks.copy()
    return Run(copy, pipeline.answers(copy, request, client, **options))


def compare_runs(old: Run, new: Run) -> Comparison:
    """Return a change for each object: first for those of the old run in its order, then for the others."""
    old_shortages, new_shortages = _measure_shortages(old.answers), _measure_shortages(new.answers)
    moved = _find_moved_rejections(old.answers, new.answers)
    changes = []
    for old_answer, after in _pair(old.answers, new.answers):
        before = _align_rejections(old_answer, after, moved)
        scope = after.unit, after.subject.namespace
        changes.append(Change(before, after, lacks_more_quota=bool(new_shortages[scope] - old_shortages[scope])))

    failed_before = {(notice.label, notice.name) for notice in old.documents.unchecked if notice.fails}
    new.documents.unchecked = [
        replace(notice, fails=False) if (notice.label, notice.name) in failed_before else notice
        for notice in new.documents.unchecked
    ]
    return Comparison(new.documents, changes)


def _pair(old: Iterable[Answer], new: Iterable[Answer]) -> Iterator[tuple[Answer, Answer]]:
    """Yield the old and new answer about each object. They go by label, because a chart can differ between the runs."""
    unpaired: dict[str, deque[Answer]] = defaultdict(deque)
    for answer in new:
        unpaired[answer.label].append(answer)

    for answer in old:
        if unpaired[answer.label]:
            yield answer, unpaired[answer.label].popleft()
        elif answer.subject.kind not in KINDS:  # such as a Service, which has an answer only if it has findings
            yield answer, _without_findings(answer)

    for answers in unpaired.values():  # only the new run has these objects
        for answer in answers:
            counts_as_change = answer.fails or answer.subject.kind not in KINDS
            before = _without_findings(answer) if counts_as_change else answer
            yield before, answer


def _list_namespace_rejections(answer: Answer) -> dict[_NamespaceRule, pb.Finding]:
    """Return the rejections of a whole namespace that are shown with an object."""
    findings = (finding for finding in answer.refusals if WHOLE_NAMESPACE in finding.explanation.more)
    return {(answer.unit, answer.subject.namespace, finding.name): finding for finding in findings}


def _find_moved_rejections(old: Iterable[Answer], new: Iterable[Answer]) -> set[_NamespaceRule]:
    """Return the rejections of whole namespaces that both runs have, but show with different objects."""
    before = {rule: answer.label for answer in old for rule in _list_namespace_rejections(answer)}
    after = {rule: answer.label for answer in new for rule in _list_namespace_rejections(answer)}
    return {rule for rule in before.keys() & after.keys() if before[rule] != after[rule]}


def _align_rejections(old: Answer, new: Answer, moved: Container[_NamespaceRule]) -> Answer:
    """Return an old answer with the ``moved`` rejections where the new run shows them, so that none seems new."""
    left = [finding for rule, finding in _list_namespace_rejections(old).items() if rule in moved]
    arrived = [finding for rule, finding in _list_namespace_rejections(new).items() if rule in moved]
    if old.verdict is None or not (left or arrived):
        return old
    verdict = deepcopy(old.verdict)
    del verdict.findings[:]
    verdict.findings.extend(finding for finding in (*old.findings, *arrived) if finding not in left)
    return replace(old, verdict=verdict, shared_findings=old.shared_findings | {finding.name for finding in arrived})


def _without_findings(answer: Answer) -> Answer:
    return Answer(answer.subject, [], pb.Verdict(allowed=True), unit=answer.unit)


def _measure_shortages(answers: Iterable[Answer]) -> dict[tuple[str, str], Counter[_Shortage]]:
    """Return the most that each unit lacks in each namespace. An eased shortage can be reported with other objects."""
    lacking: dict[tuple[str, str], Counter[_Shortage]] = defaultdict(Counter)
    for answer in answers:
        subject = answer.subject
        hook = subject.title if is_helm_hook((subject.owner or subject).value) else None
        if not answer.may_count_twice:
            for warning in answer.warnings:
                amounts = {(key, hook): amount for key, amount in measure_lacking_quota(warning).items()}
                lacking[answer.unit, subject.namespace] |= Counter(amounts)
    return lacking
