"""Gives each finding or error about a namespace to the member that it is about.

The rules name an object by its path in the request. For a namespace with three members, these are the paths:

    resourceQuotas[0], limitRanges[0]   its constraints
    objects[0] to objects[2]            the members, in order
    objects[3] and later                stand-ins for workloads that cannot be evaluated, and the Namespace itself
"""

from collections.abc import Mapping, Sequence, Set
from typing import Final

from podlaw.engine.verdict import UNDECIDED_RULE, UNKNOWN_VARIABLE, is_undecided_check
from podlaw.manifests.units.subjects import LIMIT_RANGE, LIMITING, QUOTA
from podlaw.messages.responses.undecided import is_about_unreadable_field
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, RefusedQuestion
from podlaw.workloads.namespace_findings import WHOLE_NAMESPACE, parse_request_path
from podlaw.workloads.namespace_members import Member, MemberIndex
from podlaw.workloads.namespace_question import NamespaceQuestion
from podlaw.workloads.past_objects import find_past

_NOT_CHECKED: Final = "notChecked"
_CONSTRAINT_KINDS: Final = {"resourceQuotas": QUOTA, "limitRanges": LIMIT_RANGE}


def route_finding(finding: pb.Finding, question: NamespaceQuestion, index: MemberIndex) -> Member | None:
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


def report_finding(finding: pb.Finding, member: Member, ignored: Mapping[str, str]) -> None:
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


def set_aside_malformed(members: Sequence[Member], refused: RefusedQuestion) -> list[Member]:
    """Mark each member that an error is about as not checked, and return those that can still be checked."""
    for field, text in refused.errors:
        path = parse_request_path(field)
        if path is not None and path.input == "objects" and path.position < len(members):
            members[path.position].why_not_checked = f"{path.field} {text}".strip()
    return [member for member in members if not member.why_not_checked]
