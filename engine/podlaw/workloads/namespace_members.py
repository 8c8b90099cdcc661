"""Groups objects by namespace, and links each to the answers about the Pods and claims that it creates.

A StatefulSet with one claim template is one *member* of its namespace. It has two answers, about its Pod and about its
claim. A plain Pod or a ResourceQuota has the one answer about itself, and a Service has none.
"""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import replace
from typing import NamedTuple

import msgspec

from podlaw.manifests.objects.kinds import shipped_kinds
from podlaw.manifests.problems.undecodable import undecodable
from podlaw.manifests.units.state import is_in_namespace
from podlaw.manifests.units.subjects import LIMITING, Subject
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer
from podlaw.workloads.namespace_findings import APPLY


class Template(NamedTuple):
    """A Pod or claim, and the verdict of admission on it."""

    subject: Subject
    verdict: pb.Verdict


class Member(msgspec.Struct):
    """An object of a namespace, and what the check of that namespace says about it."""

    subject: Subject
    answers: list[Answer] = msgspec.field(default_factory=list)
    findings: list[pb.Finding] = msgspec.field(default_factory=list)
    why_not_checked: str = ""
    doubt: str = ""
    """As in :class:`Answer`."""
    is_undecodable: bool = False

    @property
    def templates(self) -> list[Template]:
        """Its Pods and claims that have a verdict."""
        return [
            Template(answer.subject, answer.verdict)
            for answer in self.answers
            if answer.verdict is not None and answer.subject.kind not in LIMITING
        ]

    @property
    def kind_and_name(self) -> tuple[str, str]:
        """How an autoscaler refers to this object."""
        return self.subject.kind, self.subject.name

    def add_finding(self, finding: pb.Finding) -> None:
        """Add a finding, and let it name this object instead of a position in the request."""
        subject = self.subject
        finding.root = ""
        finding.object.CopyFrom(pb.ObjectReference(kind=subject.kind, namespace=subject.namespace, name=subject.name))
        if finding not in self.findings:  # a ResourceQuota can apply to all namespaces
            self.findings.append(finding)


class MemberIndex:
    """The members of all namespaces, in the order of the input."""

    def __init__(self, objects: Iterable[Subject], answers: Iterable[Answer]) -> None:
        self.by_namespace: dict[str, list[Member]] = defaultdict(list)
        self._by_name: dict[tuple[str, ...], list[Member]] = defaultdict(list)
        for subject in filter(is_in_namespace, objects):
            self._add(subject)
        for answer in answers:
            self.find_or_add(answer.subject).answers.append(answer)

    def find_or_add(self, subject: Subject) -> Member:
        """Return the object that a subject is, or is created by."""
        if subject.owner is not None:
            subject = replace(subject, kind=subject.owner.kind, value=subject.owner.manifest, owner=None)
        for member in reversed(self._by_name[subject.namespace, subject.kind, subject.name, subject.place]):
            path = member.subject.path
            is_inside = subject.path[: len(path)] == path
            if is_inside and subject.source is member.subject.source:
                return member
        return self._add(replace(subject, path=()))

    def _add(self, subject: Subject) -> Member:
        member = Member(subject)
        if subject.source:
            _reject_if_undecodable(member)
        self.by_namespace[subject.namespace].append(member)
        self._by_name[subject.namespace, subject.kind, subject.name, subject.place].append(member)
        return member


def _reject_if_undecodable(member: Member) -> None:
    """Reject an object for the first field that the API server cannot decode, if it has one."""
    problem = next(undecodable(member.subject, shipped_kinds()), None)
    if problem is None:
        return

    name, path, text = problem
    summary = f"`kubectl apply` itself rejects this {member.subject.kind}: {text}"
    rejection = pb.Finding(
        name=name, severity=pb.SEVERITY_REFUSED, summary=summary, message=text, field=path, stage=APPLY, reported=True
    )
    member.is_undecodable = True
    member.add_finding(rejection)
