"""Adds to the answer about each object what the rules find about its namespace as a whole.

For example, one Pod of a Deployment is admitted, but the quota has room for only two of its three replicas. That
warning joins the answer about the Pod template. A Service has no answer so far, so it gets one if a quota rejects it.

The namespaces are checked once for each *scope*: a set of objects that are applied together (see :mod:`scopes`).
"""

from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import replace
from functools import partial
from itertools import islice

from podlaw.answers.answer import Answer, Ask
from podlaw.answers.fix_quota import drop_repeated_need, note_quota_after_fixes
from podlaw.answers.ignoring import drop_ignored
from podlaw.answers.namespace_members import Member
from podlaw.answers.namespaces import Namespaces
from podlaw.answers.scopes import AppliedTogether, scopes
from podlaw.answers.single_objects import empty_answer
from podlaw.answers.unknown_default_class import find_doubtful_claims
from podlaw.manifests.contents import Documents
from podlaw.manifests.subjects import Subject
from podlaw.v1 import policy_pb2 as pb


class _Draft:
    """An answer that is collecting findings."""

    def __init__(self, alone: Answer, unit: Documents) -> None:
        self.unit = unit
        self.alone = alone
        """The answer without those findings. An object can be in several scopes, and each starts from this."""
        self.answer = alone

    def add_findings(self, findings: Iterable[pb.Finding]) -> None:
        """Add the findings that no earlier scope has added."""
        known = self.answer.findings
        self.answer = self.answer.with_findings(finding for finding in findings if finding not in known)

    def leave_unchecked(self, reason: str) -> None:
        """Say why the object is not checked, unless the answer has a reason already."""
        if reason and not self.answer.why_not_checked:
            self.answer = replace(self.answer, why_not_checked=reason)


class _UnitDrafts:
    """The answers of one unit: one for each subject, and one for each other object that has something to report."""

    def __init__(self, unit: Documents, answers: Iterable[Answer]) -> None:
        self.unit = unit
        self.of_subjects = [_Draft(answer, unit) for answer in answers]
        self.of_others: list[_Draft] = []

    def find_or_add_other(self, subject: Subject) -> _Draft:
        """Return the draft for an object such as a Service."""
        for draft in self.of_others:
            if draft.alone.subject is subject:
                return draft
        draft = _Draft(empty_answer(subject, self.unit), self.unit)
        self.of_others.append(draft)
        return draft


def with_namespaces(answers: Iterable[Answer], documents: Documents, ask: Ask, node_count: int = 0) -> Iterator[Answer]:
    """Take one answer for each subject, and yield them in order with the findings about their namespaces."""
    remaining = iter(list(answers))
    units = [_UnitDrafts(unit, islice(remaining, len(unit.subjects))) for unit in documents.units]

    autoscalers: list[Subject] = []
    for scope in scopes(documents):
        drafts = [units[unit_index].of_subjects[position] for unit_index, position in scope.positions]
        alone = [draft.alone for draft in drafts]
        group = partial(Namespaces, unit=scope.documents, ask=ask, node_count=node_count)

        namespaces = group(alone)
        members = list(namespaces.check_all())
        autoscalers += namespaces.autoscalers
        note_quota_after_fixes(alone, members, group)

        for member in members:
            _add_results(member, [drafts[position] for position in member.positions], scope, units)
        for position, reason in find_doubtful_claims(alone, scope.documents.state, documents, ask, group):
            drafts[position].leave_unchecked(reason)

    others = [draft.alone.subject for unit in units for draft in unit.of_others]
    _count_as_used([*autoscalers, *others], documents)
    for unit in units:
        for draft in (*unit.of_subjects, *unit.of_others):
            yield draft.answer


def _add_results(member: Member, drafts: list[_Draft], scope: AppliedTogether, units: list[_UnitDrafts]) -> None:
    """Add what the rules say about an object to the ``drafts`` for its subjects, or else to a draft of its own."""
    unit = drafts[0].unit if drafts else scope.unit_of(member.subject)
    findings = drop_ignored(pb.Verdict(findings=member.findings), unit.ignored).findings
    if not findings and not member.why_not_checked:
        return
    if not drafts:
        unit_drafts = next(candidate for candidate in units if candidate.unit is unit)
        drafts = [unit_drafts.find_or_add_other(member.subject)]

    # The findings are shown once, preferably beside a rejection.
    target = next((draft for draft in drafts if draft.answer.refused), drafts[0])
    drop_repeated_need(target.answer.findings, member)
    target.add_findings(findings)
    for draft in drafts:
        draft.leave_unchecked(member.why_not_checked)


def _count_as_used(objects: Iterable[Subject], documents: Documents) -> None:
    """Correct the count of skipped objects, to which reading has added every object without a subject."""
    distinct = {id(subject): subject for subject in objects}
    documents.skipped -= Counter(subject.kind for subject in distinct.values())
