"""Checks each namespace as a whole.

Suppose that a namespace has a ResourceQuota, a Service and a Deployment. These are its *members*
(:mod:`namespace_members`). They go to the rules in one request (:mod:`namespace_question`), which add up the replicas
against the quota. Each finding then goes back to the member that it is about.

The rules name an object by its path in the request. For a namespace with three members, these are the paths:

    resourceQuotas[0], limitRanges[0]   its constraints
    objects[0] to objects[2]            the members, in order
    objects[3] and later                stand-ins for workloads that cannot be evaluated, and the Namespace itself
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence, Set
from copy import deepcopy
from itertools import chain
from typing import Final

from podlaw.engine.verdict import UNDECIDED_RULE, UNKNOWN_VARIABLE, is_undecided_check
from podlaw.manifests.objects.names import workload_title
from podlaw.manifests.objects.stored_pods import is_existing_pod, is_stored
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.state import EVERYWHERE
from podlaw.manifests.units.subjects import CLAIM, KINDS, LIMIT_RANGE, LIMITING, QUOTA, Subject
from podlaw.messages.responses.undecided import is_about_unreadable_field
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, Ask, RefusedQuestion, read_conclusion
from podlaw.workloads.namespace_findings import WHOLE_NAMESPACE, add_lacking_quota, parse_request_path
from podlaw.workloads.namespace_members import Member, MemberIndex
from podlaw.workloads.namespace_question import NamespaceQuestion
from podlaw.workloads.namespace_request import NEEDS
from podlaw.workloads.past_objects import find_past
from podlaw.workloads.resize_check import check_resizes

_NOT_CHECKED: Final = "notChecked"
_CONSTRAINT_KINDS: Final = {"resourceQuotas": QUOTA, "limitRanges": LIMIT_RANGE}


class Namespaces:
    """The namespaces of one unit."""

    def __init__(self, answers: Iterable[Answer], unit: Documents, ask: Ask, node_count: int = 0) -> None:
        """Take the answers about the unit's subjects. Without ``node_count``, the Nodes among its objects count."""
        self.answers = list(answers)
        self.unit = unit
        self.ask = ask
        self._node_count = node_count
        self._nodes = [] if node_count else unit.state.list_nodes()
        self._members = MemberIndex(self.unit.state.objects, self.answers)

        verdicts = [answer.verdict for answer in self.answers if answer.verdict is not None]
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
            yield from (member.subject for member in members if member.subject.autoscaler_target in workloads)

    def check_all(self, recheck: Collection[str] = ()) -> Iterator[Member]:
        """Check each namespace with a ResourceQuota, workload or claim; return the objects with something to report.

        House rules about namespaces see every namespace, and objects of all kinds.
        With ``recheck``, check only these namespaces, and do not validate their templates again.
        """
        subjects = (answer.subject for answer in self.answers)
        with_workloads_or_claims = {subject.namespace for subject in subjects if subject.owner or subject.kind == CLAIM}
        for name in recheck or self.names:
            has_autoscaler = any(member.subject.autoscaler_target for member in self._members.by_namespace[name])
            has_quota = bool(self.unit.state.constraints_in(name, QUOTA))
            if self._has_house_rules or name in with_workloads_or_claims or has_autoscaler or has_quota:
                self.check(name, validates_templates=not recheck)
            else:
                _note_sidecars(self._members.by_namespace[name])

        members = chain.from_iterable(self._members.by_namespace.values())
        return (member for member in members if member.findings or member.why_not_checked)

    def check_instead(self, changed: Mapping[Answer, Answer], names: Collection[str]) -> Iterator[Member]:
        """Check some namespaces again, with other answers in the place of some of these."""
        answers = [changed.get(answer, answer) for answer in self.answers]
        return Namespaces(answers, self.unit, self.ask, self._node_count).check_all(names)

    def check(self, namespace: str, *, validates_templates: bool = True) -> list[dict[str, str]]:
        """Give the members of one namespace their findings, and return the quota that it needs."""
        question = NamespaceQuestion(
            namespace,
            members=self._select_members(namespace),
            all_members=self._members.by_namespace[namespace],
            state=self.unit.state,
            ask=self.ask,
            kubernetes=self._kubernetes,
            node_count=self._node_count or len(self._nodes),
            nodes=self._nodes,
            validates_templates=validates_templates,
        )
        return self._evaluate(question, may_retry=True)

    def _select_members(self, namespace: str) -> list[Member]:
        """Return the members that can matter to the rules."""
        members = [member for member in self._members.by_namespace[namespace] if not member.is_undecodable]
        if self._has_house_rules:
            return _without_replicas(members)
        if self.unit.state.constraints_in(namespace, QUOTA):
            return members
        targets = {member.subject.autoscaler_target for member in members}
        return [
            member
            for member in members
            if member.answers or member.subject.autoscaler_target or member.kind_and_name in targets
        ]

    def _evaluate(self, question: NamespaceQuestion, *, may_retry: bool) -> list[dict[str, str]]:
        """Ask the rules, hand out their findings, and return the quota that the namespace needs.

        If some members are malformed, leave them unchecked, and try once more without them.
        """
        if not question.members:
            return []
        try:
            verdict = question.send(question.build_objects())
        except RefusedQuestion as refused:
            well_formed = _set_aside_malformed(question.members, refused)
            if may_retry and len(well_formed) < len(question.members):
                return self._evaluate(question._replace(members=well_formed), may_retry=False)
            reason = ": ".join(filter(None, refused.errors[0]))
            for member in question.members:
                member.why_not_checked = f"its namespace as a whole could not be evaluated: {reason}"
            return []

        needs = list(read_conclusion(verdict, NEEDS, []))
        for finding in verdict.findings:
            add_lacking_quota(finding, needs)
            if recipient := _route_finding(finding, question, self._members):
                _report_finding(finding, recipient, self.unit.ignored)
        check_resizes(question, verdict)
        return needs


def _without_replicas(members: list[Member]) -> list[Member]:
    """Leave out the existing Pods of the workloads among some members, so that a rule's total has them only once."""

    def workload_of(member: Member) -> str:
        return workload_title(member.subject.value, member.subject.kind, member.subject.namespace)

    workloads = {workload_of(member) for member in members if member.templates and member.subject.kind not in KINDS}

    def is_replica(member: Member) -> bool:
        return is_existing_pod(member.subject.value, member.subject.kind) and workload_of(member) in workloads

    return [member for member in members if not is_replica(member)]


def _note_sidecars(members: Iterable[Member]) -> None:
    """Tell the Pods of a namespace that needs no check about their sidecars."""
    for member in members:
        for answer in member.answers:
            if not is_stored(answer.subject.value):
                for warning in answer.sidecar_warnings:
                    member.add_finding(deepcopy(warning))


def _route_finding(finding: pb.Finding, question: NamespaceQuestion, index: MemberIndex) -> Member | None:
    """Return the member to report a finding with; None if the finding is to be dropped.

    A finding about no single member gets the namespace into its summary, and goes to the last most suitable member.
    """
    namespace, members = question.namespace, question.members
    if path := parse_request_path(finding.root):
        if path.input in _CONSTRAINT_KINDS:
            constraints = question.state.constraints_in(namespace, _CONSTRAINT_KINDS[path.input])
            return index.find_or_add(constraints[path.position])
        if path.position < len(members):
            return members[path.position]
        is_about_namespace = finding.rule.house and finding.object.name == namespace
        if not is_about_namespace:
            return None  # of a stand-in, the rules saw only the name

    finding.summary = f"namespace {namespace}: {finding.summary}"
    if finding.rule.house:
        finding.explanation.more[WHOLE_NAMESPACE] = namespace
    past = find_past([answer for member in question.all_members for answer in member.answers])
    return max(reversed(members), key=lambda member: _suitability(member, past))


def _suitability(member: Member, past: Set[Answer]) -> tuple[bool, ...]:
    """Rank a member for a finding about its namespace. Earlier criteria count more: an admitted workload is best."""
    has_no_errors = all(answer.verdict is not None for answer in member.answers)
    can_fail = past.isdisjoint(member.answers)  # what has ended fails no run
    is_admitted = has_no_errors and not any(answer.refused for answer in member.answers)
    is_evaluated = bool(member.answers)
    is_constraint = member.subject.kind in LIMITING
    return has_no_errors, can_fail, is_admitted, is_evaluated, not is_constraint


def _report_finding(finding: pb.Finding, member: Member, ignored: Mapping[str, str]) -> None:
    """Add a finding to a member. One that says "not checked" sets its ``why_not_checked`` instead."""
    explanation = finding.explanation.more
    is_about_variable = UNKNOWN_VARIABLE in explanation
    if is_about_unreadable_field(finding) or is_about_variable:
        # The reader knows the object, but not its position in the request.
        finding.summary = finding.summary.removeprefix(f"{finding.root}.")

    is_undecided = is_undecided_check(explanation)
    is_undecided |= is_about_variable and UNDECIDED_RULE in explanation  # but a variable is no error
    if not is_undecided and _NOT_CHECKED not in explanation:
        member.add_finding(finding)
    elif is_undecided and not member.doubt:  # no setting hides an undecided check
        member.why_not_checked = finding.summary
        member.doubt = finding.name
    elif finding.name not in ignored:
        member.why_not_checked = member.why_not_checked or finding.summary


def _set_aside_malformed(members: Sequence[Member], refused: RefusedQuestion) -> list[Member]:
    """Mark each member that an error is about as not checked, and return those that can still be checked."""
    for field, text in refused.errors:
        path = parse_request_path(field)
        if path is not None and path.input == "objects" and path.position < len(members):
            members[path.position].why_not_checked = f"{path.field} {text}".strip()
    return [member for member in members if not member.why_not_checked]
