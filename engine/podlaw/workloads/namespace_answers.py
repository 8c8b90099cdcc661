"""Adds to the answer about each object what the rules find about its namespace as a whole.

For example, one Pod of a Deployment is admitted, but the quota has room for only two of its three replicas. That
warning joins the answer about the Pod template. A Service has no answer so far, so it gets one if a quota rejects it.

The Pod template is a *subject*, which has an answer of its own. The Deployment and the Service are each a ``Member``
of the namespace. A *unit* is a set of manifests that are deployed together, such as a chart. Units can share a
namespace, so the check runs once for each *scope*: the objects that are applied together (see :mod:`scopes`).
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.state import NOT_CHECKED
from podlaw.manifests.units.subjects import Subject
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, Ask
from podlaw.workloads.fix_quota import drop_repeated_need, note_quota_after_fixes
from podlaw.workloads.ignoring import drop_ignored
from podlaw.workloads.namespace_members import Member
from podlaw.workloads.namespaces import Namespaces
from podlaw.workloads.scopes import Scope, scopes
from podlaw.workloads.single_objects import empty_answer
from podlaw.workloads.unknown_default_class import find_doubtful_claims


class _Draft:
    """An answer that is collecting findings."""

    def __init__(self, subject: Subject, unit: Documents, original: Answer) -> None:
        self.subject = subject
        self.unit = unit
        self.original = original
        """The answer without those findings. An object can be in several scopes, and each starts from this."""
        self.answer = original

    def add_findings(self, findings: Sequence[pb.Finding]) -> None:
        """Add the findings that no earlier scope has added."""
        known = self.answer.findings
        self.answer = replace(
            self.answer.with_findings(finding for finding in findings if finding not in known),
            shared_findings=self.answer.shared_findings | {finding.name for finding in findings},
        )

    def leave_unchecked(self, reason: str, doubt: str) -> None:
        """Say why the object is not checked. An earlier reason stays, unless only this one has a named ``doubt``."""
        is_weightier = doubt and not self.answer.doubt
        if reason and (is_weightier or not self.answer.why_not_checked):
            self.answer = replace(self.answer, why_not_checked=reason, doubt=doubt)


class _Drafts:
    """The drafts of all units: one for each subject, and one for each other object that has something to report."""

    def __init__(self, units: list[Documents], answers: list[Answer]) -> None:
        self._units = units
        self._of_subjects: dict[Documents, list[_Draft]] = {}
        self._of_others: dict[Documents, list[_Draft]] = defaultdict(list)
        remaining = iter(answers)
        for unit in units:
            self._of_subjects[unit] = [_Draft(subject, unit, next(remaining)) for subject in unit.subjects]

    def select(self, scope: Scope) -> list[_Draft]:
        """Return the drafts for the subjects of a scope."""
        namespaces = {subject.namespace for subject in scope.documents.subjects}
        drafts = [draft for unit in scope.units for draft in self._of_subjects[unit]]
        return [draft for draft in drafts if draft.subject.namespace in namespaces]

    def find_or_add_other(self, subject: Subject, unit: Documents) -> _Draft:
        """Return the draft for an object such as a Service."""
        drafts = self._of_others[unit]
        for draft in drafts:
            if draft.subject is subject:
                return draft
        drafts.append(_Draft(subject, unit, empty_answer(subject, unit)))
        return drafts[-1]

    def list_others(self) -> list[Subject]:
        return [draft.subject for drafts in self._of_others.values() for draft in drafts]

    def finish(self) -> Iterator[Answer]:
        for unit in self._units:
            for draft in self._of_subjects[unit] + self._of_others[unit]:
                yield draft.answer


def with_namespaces(answers: Iterable[Answer], documents: Documents, ask: Ask, node_count: int = 0) -> Iterator[Answer]:
    """Take one answer for each subject, and yield them in order with the findings about their namespaces."""
    all_drafts = _Drafts(documents.units, list(answers))
    autoscalers: list[Subject] = []
    for scope in scopes(documents):
        autoscalers += _check_scope(scope, all_drafts, documents, ask, node_count)
    _count_as_used(autoscalers + all_drafts.list_others(), documents)
    yield from all_drafts.finish()


def _check_scope(scope: Scope, all_drafts: _Drafts, all_units: Documents, ask: Ask, node_count: int) -> list[Subject]:
    """Add the findings about one scope to the drafts, and return the autoscalers that were used."""

    def group_by_namespace(answers: Sequence[Answer]) -> Namespaces:
        return Namespaces(answers, unit=scope.documents, ask=ask, node_count=node_count)

    # The checks refer to an answer by its index in `answers`, which is also that of its draft.
    drafts = all_drafts.select(scope)
    answers = [draft.original for draft in drafts]

    namespaces = group_by_namespace(answers)
    members = list(namespaces.check_all())
    autoscalers = list(namespaces.autoscalers)
    note_quota_after_fixes(answers, members, group_by_namespace)
    for member in members:
        member_drafts = [drafts[index] for index in member.positions]
        _add_results(member, member_drafts, scope, all_drafts)

    for index, reason in find_doubtful_claims(answers, scope.documents.state, all_units, ask, group_by_namespace):
        drafts[index].leave_unchecked(reason, NOT_CHECKED)
    return autoscalers


def _add_results(member: Member, drafts: list[_Draft], scope: Scope, all_drafts: _Drafts) -> None:
    """Add what the rules say about an object to the ``drafts`` for its subjects, or else to a draft of its own."""
    unit = drafts[0].unit if drafts else scope.unit_of(member.subject)
    findings = drop_ignored(pb.Verdict(findings=member.findings), unit.ignored).findings
    if not findings and not member.why_not_checked:
        return
    if not drafts:
        drafts = [all_drafts.find_or_add_other(member.subject, unit)]

    # The findings are shown once, preferably beside a rejection.
    target = next((draft for draft in drafts if draft.answer.refused), drafts[0])
    drop_repeated_need(target.answer.findings, member)
    target.add_findings(findings)
    for draft in drafts:
        draft.leave_unchecked(member.why_not_checked, member.doubt)


def _count_as_used(objects: Iterable[Subject], documents: Documents) -> None:
    """Correct the count of skipped objects, to which reading has added every object without a subject."""
    documents.skipped -= Counter(subject.kind for subject in set(objects))
