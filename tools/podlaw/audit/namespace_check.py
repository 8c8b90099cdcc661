"""Checks the objects of one namespace together, and returns the rows for the audit.

:mod:`.counting` checks each Pod alone, so it cannot see that a quota has room for only two of three replicas. This
module finds such problems, and what is wrong with the LimitRanges and ResourceQuotas themselves.
"""

from collections.abc import Container, Iterable, Iterator, Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from podlaw.audit.replacements import add_quota_usage, preview_replacements
from podlaw.audit.rows import PLANNED, ConstraintTitle, FindingRow, NoteRow, ObjectTitle, RemarkRow, RowKind, in_cluster
from podlaw.engine import EvaluationFault, Policy, RequestError, UnsupportedRequest
from podlaw.manifests.objects.stored_pods import is_stored
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import CLAIM, LIMITING, Subject
from podlaw.messages.requests.namespace_inputs import has_namespace_rules
from podlaw.messages.responses.findings import labelled
from podlaw.messages.responses.notes import is_note
from podlaw.messages.responses.outcome import rejections_among
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, Ask
from podlaw.workloads.double_counting import (
    DOUBLE_COUNTING_ADVICE,
    may_be_deployed,
    namespaces_at_risk,
    prefix_assumption,
)
from podlaw.workloads.ignoring import is_ignored
from podlaw.workloads.local_client import LocalClient
from podlaw.workloads.namespace_findings import APPLY
from podlaw.workloads.namespace_members import Member
from podlaw.workloads.namespaces import Namespaces
from podlaw.workloads.single_objects import single_answers
from podlaw.workloads.unknown_default_class import find_doubtful_claims

NamespaceRow = FindingRow | RemarkRow | NoteRow


def check_namespace(
    documents: Documents, running_pods: Sequence[Any], template: pb.EvaluateRequest, policy: Policy, cluster: str
) -> list[NamespaceRow]:
    """Return the rows about the constraints of a namespace, and about its objects taken together.

    The Pods that would replace ``running_pods`` count against the quotas. ``template`` is the base of all requests.
    """
    ask = ask_of(policy)
    if documents.state.quotas:
        replacements = preview_replacements(documents, running_pods, cluster, template, ask, policy=policy)
        add_quota_usage(replacements, documents.state)
    documents = replace(documents, subjects=_select_subjects(documents, policy))

    answers = list(single_answers(documents, template, ask))
    rows = list(_constraint_rows(answers, cluster))
    rows += _claim_rows(answers, documents, ask, cluster)

    # A member is one object of the namespace, with what the rules about whole namespaces have found for it.
    members = list(Namespaces(answers, documents, ask).check_all())
    if counted_twice := _mark_double_counting(members, documents):
        title = in_cluster(f"Namespace {counted_twice[0].subject.namespace}", cluster)
        rows.append(RemarkRow(RowKind.WARNING, title, text=DOUBLE_COUNTING_ADVICE))
    for member in members:
        rows += _member_rows(member, answers, documents.ignored, cluster)
    return rows


def ask_of(policy: Policy) -> Ask:
    """Return a function that evaluates in this process. An error about one object does not end the audit."""
    return LocalClient(policy, errors=(EvaluationFault, RequestError, UnsupportedRequest)).ask


def _select_subjects(documents: Documents, policy: Policy) -> list[Subject]:
    """Return what to evaluate. Pods and claims without a workload are left out if they cannot matter here."""
    claims = (subject for subject in documents.subjects if subject.kind == CLAIM and not subject.owner)
    has_new_claim = any(not is_stored(claim.value) for claim in claims)
    if documents.state.quotas or has_namespace_rules(policy) or has_new_claim:
        return documents.subjects
    return [subject for subject in documents.subjects if subject.owner or subject.kind in LIMITING]


def _constraint_rows(answers: Iterable[Answer], cluster: str) -> Iterator[NamespaceRow]:
    """Yield what is wrong with the LimitRanges and ResourceQuotas themselves."""
    for answer in answers:
        if answer.subject.kind not in LIMITING:
            continue
        title = in_cluster(answer.title, cluster)
        if answer.refused:
            yield from _rejection_rows(answer.refusals, answer.subject, ConstraintTitle(title), cluster)
        else:
            for finding in answer.warnings:
                yield RemarkRow(RowKind.WARNING, title, labelled(finding))


def _claim_rows(answers: Sequence[Answer], documents: Documents, ask: Ask, cluster: str) -> Iterator[RemarkRow]:
    """Yield the claims that are not checked because the default StorageClass is unknown."""
    group_by_namespace = partial(Namespaces, unit=documents, ask=ask)
    reasons = dict(find_doubtful_claims(answers, documents.state, documents, ask, group_by_namespace))
    for position, reason in reasons.items():
        yield RemarkRow(RowKind.NOT_CHECKED, in_cluster(answers[position].title, cluster), reason)


def _mark_double_counting(members: Iterable[Member], documents: Documents) -> list[Member]:
    """Add a caveat to the findings that may count an object twice, and return the members that have one.

    A manifest counts as new. If it is deployed already, the ``status.used`` of its quota includes it as well.
    """
    affected_namespaces = namespaces_at_risk(documents)
    marked = []
    for member in members:
        if may_be_deployed(member.subject) or member.subject.namespace in affected_namespaces:
            findings = [finding for finding in member.findings if not is_ignored(finding.name, documents.ignored)]
            has_caveat = prefix_assumption(findings, documents.quotas_of(member.subject))
            if has_caveat:
                marked.append(member)
    return marked


def _member_rows(
    member: Member, answers: Sequence[Answer], ignored: Container[str], cluster: str
) -> Iterator[NamespaceRow]:
    """Yield why an object is not checked, its rejections, and its warnings."""
    namespace = in_cluster(member.subject.namespace, cluster)
    title = in_cluster(member.subject.title, cluster)
    if member.subject.kind in LIMITING:
        title = ConstraintTitle(title)

    rejections = rejections_among(member.findings)
    fails_alone = any(answers[position].refused or answers[position].errors for position in member.positions)
    if fails_alone:  # `counting` has reported that already
        rejections = [finding for finding in rejections if finding.rule.house]
    elif member.why_not_checked:
        yield RemarkRow(RowKind.NOT_CHECKED, title, member.why_not_checked)
    yield from _rejection_rows(rejections, member.subject, title, cluster)

    for finding in member.findings:
        if finding.severity != pb.SEVERITY_WARNING or is_ignored(finding.name, ignored):
            continue
        if is_note(finding):
            yield NoteRow(RowKind.NOTE, f"Namespace {namespace}: {labelled(finding)}.")
        else:
            yield _finding_row(RowKind.NAMESPACE_WARNING, finding, title, namespace)


def _rejection_rows(findings: Iterable[pb.Finding], subject: Subject, title: str, cluster: str) -> Iterator[FindingRow]:
    """Yield a row for each rejection of one object. Only the first counts the object as rejected."""
    for number, finding in enumerate(findings):
        kind = RowKind.ALSO_REJECTED if number else RowKind.REJECTED
        rejects_workload_itself = finding.stage == APPLY and subject.kind not in LIMITING
        workload = ObjectTitle(title) if rejects_workload_itself else title
        yield _finding_row(kind, finding, workload, in_cluster(subject.namespace, cluster))


def _finding_row(kind: RowKind, finding: pb.Finding, workload: str, namespace: str) -> FindingRow:
    reason = labelled(finding)
    return FindingRow(kind, source=PLANNED, workload=workload, rule=finding.name, reason=reason, namespace=namespace)
