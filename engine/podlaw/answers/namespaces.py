"""Checks each namespace as a whole, and gives each finding to the object that it is about.

Suppose that a namespace has a ResourceQuota, a Service and a Deployment. These are its *members*
(:mod:`namespace_members`). They go to the rules in one request (:mod:`namespace_question`), which add up the replicas
against the quota. A finding with the root ``objects[2]`` then goes back to the third member, the Deployment.
"""

import json
from collections.abc import Collection, Iterable, Iterator, Sequence
from itertools import chain
from typing import Final

from podlaw.answers.answer import Answer, Ask, RefusedQuestion
from podlaw.answers.ignoring import is_ignored
from podlaw.answers.namespace_findings import parse_request_path
from podlaw.answers.namespace_members import Member, MemberIndex
from podlaw.answers.namespace_question import NamespaceQuestion
from podlaw.answers.resize_check import check_resizes
from podlaw.engine.verdict import is_undecided_check
from podlaw.manifests.contents import Documents
from podlaw.manifests.state import EVERYWHERE
from podlaw.manifests.subjects import CLAIM, LIMIT_RANGE, LIMITING, QUOTA, Subject
from podlaw.messages.undecided import is_about_unreadable_field
from podlaw.v1 import policy_pb2 as pb

_NOT_CHECKED: Final = "notChecked"
_NEEDS: Final = "quotaNeeds"
_CONSTRAINT_KINDS: Final = {"resourceQuotas": QUOTA, "limitRanges": LIMIT_RANGE}


class Namespaces:
    """The namespaces of one unit."""

    def __init__(self, answers: Iterable[Answer], unit: Documents, ask: Ask, node_count: int = 0) -> None:
        """Take the answers about the unit's subjects. Without ``node_count``, the Nodes among its objects count."""
        self._answers = list(answers)
        self._state = unit.state
        self._ignored = unit.ignored
        self._ask = ask
        self._node_count = node_count or len({item.name for item in self._state.objects if item.kind == "Node"})
        self._members = MemberIndex(self._state.objects, self._answers)

        verdicts = [answer.verdict for answer in self._answers if answer.verdict is not None]
        self._kubernetes = verdicts[0].kubernetes if verdicts else ""
        self._has_house_rules = any(verdict.has_namespace_rules for verdict in verdicts)

    @property
    def names(self) -> list[str]:
        """The names of the namespaces."""
        return [name for name in self._members.by_namespace if name != EVERYWHERE]

    @property
    def autoscalers(self) -> Iterator[Subject]:
        """The autoscalers whose workloads are evaluated."""
        for members in self._members.by_namespace.values():
            workloads = {member.kind_and_name for member in members if member.answers}
            yield from (member.subject for member in members if member.autoscaler_target in workloads)

    def checked(self, recheck: Collection[str] = ()) -> Iterator[Member]:
        """Check each namespace that has a ResourceQuota, workload or claim; yield the objects with something to report.

        House rules about namespaces see every namespace, and objects of all kinds.
        With ``recheck``, check only these namespaces, and do not validate their templates again.
        """
        subjects = (answer.subject for answer in self._answers)
        relevant = {subject.namespace for subject in subjects if subject.owner or subject.kind == CLAIM}
        for name in recheck or self.names:
            has_autoscaler = any(member.autoscaler_target for member in self._members.by_namespace[name])
            if self._has_house_rules or name in relevant or has_autoscaler or self._state.constraints_in(name, QUOTA):
                self.check(name, validates_templates=not recheck)

        members = chain.from_iterable(self._members.by_namespace.values())
        return (member for member in members if member.findings or member.why_not_checked)

    def check(self, namespace: str, *, validates_templates: bool = True) -> list[dict[str, str]]:
        """Give the members of one namespace their findings, and return the quota that it needs."""
        question = NamespaceQuestion(
            namespace,
            members=self._select_members(namespace),
            all_members=self._members.by_namespace[namespace],
            state=self._state,
            ask=self._ask,
            kubernetes=self._kubernetes,
            node_count=self._node_count,
            validates_templates=validates_templates,
        )
        return self._evaluate(question, may_retry=True)

    def _select_members(self, namespace: str) -> list[Member]:
        """Return the members that can matter to the rules."""
        members = [member for member in self._members.by_namespace[namespace] if not member.is_undecodable]
        if self._state.constraints_in(namespace, QUOTA) or self._has_house_rules:
            return members
        targets = {member.autoscaler_target for member in members}
        return [
            member
            for member in members
            if member.answers or member.autoscaler_target or member.kind_and_name in targets
        ]

    def _evaluate(self, question: NamespaceQuestion, *, may_retry: bool) -> list[dict[str, str]]:
        """Ask the rules. If some members are malformed, leave them unchecked, and try once more without them."""
        if not question.members:
            return []
        try:
            verdict = question.send(question.build_objects())
        except RefusedQuestion as refused:
            _mark_malformed(question.members, refused)
            well_formed = [member for member in question.members if not member.why_not_checked]
            if may_retry and len(well_formed) < len(question.members):
                return self._evaluate(question._replace(members=well_formed), may_retry=False)
            _mark_all_unchecked(question.members, refused)
            return []

        for finding in verdict.findings:
            if member := self._find_target(finding, question.namespace, question.members):
                self._report(finding, member)
        check_resizes(question, verdict)
        conclusions = verdict.conclusions.more
        return json.loads(conclusions[_NEEDS].json) if _NEEDS in conclusions else []

    def _find_target(self, finding: pb.Finding, namespace: str, members: Sequence[Member]) -> Member | None:
        """Return the object to report a finding with; None if the finding is to be dropped."""
        if path := parse_request_path(finding.root):
            if path.input in _CONSTRAINT_KINDS:
                constraints = self._state.constraints_in(namespace, _CONSTRAINT_KINDS[path.input])
                return self._members.find_or_add(constraints[path.position])
            if path.position < len(members):
                return members[path.position]

            # After the members, the request has stand-ins, of which the rules saw only the name, and the Namespace.
            is_about_namespace = finding.rule.house and finding.object.name == namespace
            if not is_about_namespace:
                return None

        # A finding about no single object names its namespace, and goes to the last of the most suitable members.
        finding.summary = f"namespace {namespace}: {finding.summary}"
        return max(reversed(members), key=_suitability)

    def _report(self, finding: pb.Finding, member: Member) -> None:
        """Add a finding to a member. One that says "not checked" sets its ``why_not_checked`` instead."""
        if is_about_unreadable_field(finding):  # the reader knows the object, but not its position in the request
            finding.summary = finding.summary.removeprefix(f"{finding.root}.")

        is_undecided = is_undecided_check(finding.explanation.more)
        if not is_undecided and _NOT_CHECKED not in finding.explanation.more:
            member.add_finding(finding)
        elif is_undecided or not is_ignored(finding.name, self._ignored):  # no setting hides an undecided check
            member.why_not_checked = member.why_not_checked or finding.summary


def _suitability(member: Member) -> tuple[bool, ...]:
    """Rank an object as the target of a finding about its namespace: an admitted workload is best."""
    has_no_errors = all(answer.verdict is not None for answer in member.answers)
    is_admitted = has_no_errors and not any(answer.refused for answer in member.answers)
    is_evaluated = bool(member.answers)
    return has_no_errors, is_admitted, is_evaluated, member.subject.kind not in LIMITING


def _mark_malformed(members: Sequence[Member], refused: RefusedQuestion) -> None:
    """Leave each object that an error is about unchecked."""
    for field, text in refused.errors:
        path = parse_request_path(field)
        if path is not None and path.input == "objects" and path.position < len(members):
            members[path.position].why_not_checked = f"{path.field} {text}".strip()


def _mark_all_unchecked(members: Iterable[Member], refused: RefusedQuestion) -> None:
    reason = ": ".join(filter(None, refused.errors[0]))
    for member in members:
        member.why_not_checked = f"its namespace as a whole could not be evaluated: {reason}"
