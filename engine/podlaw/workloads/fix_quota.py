"""Says with each fix which quotas run short once all fixes of its namespace are applied.

Suppose that a Pod is rejected for too small a request, and that the fix raises it. The namespace is checked again with
the fixed Pod. A finding that now asks for more quota is a *need*, and the finding with the fix repeats it in
``explanation.more``::

    quotaNeeded             "after the fix, " and the summary of the need
    quotaNeededTable        its amounts as a table, if it has one
    quotaNeededInTable      the words of the summary that the table repeats
    quotaNeededBesideTable  the note without those words

A fix that reduces amounts can have an alternative that does not. Its keys begin with ``alternativeQuotaNeeded``.
"""

from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable, Sequence
from typing import Final, NamedTuple

from podlaw.messages.responses.findings import beside_table
from podlaw.messages.responses.fix_notes import (
    ALTERNATIVE_QUOTA_NEEDED,
    BESIDE_TABLE,
    IN_TABLE,
    QUOTA_NEEDED,
    TABLE,
    is_risky,
)
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer
from podlaw.workloads.namespace_members import Member
from podlaw.workloads.namespaces import Namespaces

_MAX_OTHERS: Final = 5
"""The most findings about other objects in one note."""


class _Fix(NamedTuple):
    """The fix for one of the answers, or its alternative."""

    position: int
    answer: Answer
    finding: pb.Finding
    """The answer's first finding with changes, which gets the note."""
    is_alternative: bool = False

    @property
    def namespace(self) -> str:
        return self.answer.subject.namespace

    @property
    def alternative(self) -> _Fix | None:
        return None if self.answer.without_cuts is None else self._replace(is_alternative=True)


class _Need(NamedTuple):
    """A finding that asks for more quota. ``prefix`` names its object, unless that is the fixed one."""

    finding: pb.Finding
    prefix: str = ""


def note_quota_after_fixes(
    answers: Sequence[Answer], before: Sequence[Member], group_by_namespace: Callable[[Sequence[Answer]], Namespaces]
) -> None:
    """Add the notes to the findings of the answers. ``before`` are the objects with findings before any fix."""
    fixes = _find_fixes_under_quotas(answers)
    if not fixes:
        return

    # Users can take the alternative wherever there is one, so that no amount is reduced needlessly.
    gentlest_fixes = [fix.alternative or fix for fix in fixes]
    _note_needs(gentlest_fixes, before, group_by_namespace(_apply(gentlest_fixes, answers)))

    # Or they take all fixes as proposed. Those without an alternative have their notes already.
    reducing_fixes = [fix for fix in fixes if fix.alternative]
    if reducing_fixes:
        _note_needs(reducing_fixes, before, group_by_namespace(_apply(fixes, answers)))


def _find_fixes_under_quotas(answers: Sequence[Answer]) -> list[_Fix]:
    fixes = []
    for position, answer in enumerate(answers):
        if answer.quotas and answer.after_changes is not None:
            with_changes = [finding for finding in answer.findings if finding.changes]
            if with_changes:
                fixes.append(_Fix(position, answer, with_changes[0]))
    return fixes


def _apply(fixes: Iterable[_Fix], answers: Sequence[Answer]) -> list[Answer]:
    """Return the answers as quotas count them after the fixes."""
    fixed = list(answers)
    for fix in fixes:
        verdict = fix.answer.without_cuts if fix.is_alternative else fix.answer.after_changes
        fixed[fix.position] = fix.answer.counted_as(verdict)
    return fixed


def _note_needs(fixes: Sequence[_Fix], before: Iterable[Member], fixed_namespaces: Namespaces) -> None:
    """Check the namespaces again, and note with each fix what its object now needs.

    What the fixes do to other objects is noted with the first fix of the namespace, unless that has needs of its own.
    """
    after = fixed_namespaces.check_all({fix.namespace for fix in fixes})
    own_needs: dict[int, list[_Need]] = {fix.position: [] for fix in fixes}
    other_members = []
    for member in after:
        if fixed_positions := [position for position in member.positions if position in own_needs]:
            own_needs[fixed_positions[0]] += map(_Need, _asking_for_quota(member))
        else:
            other_members.append(member)
    needs_of_others = _find_new_needs(before, other_members)

    seen_namespaces = set()
    for fix in fixes:
        needs = own_needs[fix.position]
        if not needs and fix.namespace not in seen_namespaces:
            needs = needs_of_others.get(fix.namespace, [])[:_MAX_OTHERS]
        if needs:
            _write_note(fix, needs)
        seen_namespaces.add(fix.namespace)


def _find_new_needs(before: Iterable[Member], after: Iterable[Member]) -> dict[str, list[_Need]]:
    """Return the needs that the fixes cause, by namespace. Those with the same summary count once."""
    earlier = {_identify_need(member, finding) for member in before for finding in member.findings}
    needs: dict[str, dict[str, _Need]] = defaultdict(dict)
    for member in after:
        subject = member.subject
        for finding in _asking_for_quota(member):
            if _identify_need(member, finding) not in earlier:
                need = _Need(finding, prefix=f"for {subject.kind} {subject.name}, ")
                needs[subject.namespace].setdefault(finding.summary, need)
    return {namespace: list(by_summary.values()) for namespace, by_summary in needs.items()}


def _asking_for_quota(member: Member) -> list[pb.Finding]:
    return [finding for finding in member.findings if finding.explanation.at_least]


def _write_note(fix: _Fix, needs: list[_Need]) -> None:
    key = ALTERNATIVE_QUOTA_NEEDED if fix.is_alternative else QUOTA_NEEDED
    change = "risky change" if not fix.is_alternative and is_risky([fix.finding]) else "fix"
    notes = fix.finding.explanation.more
    summaries = "; ".join(need.prefix + need.finding.summary for need in needs)
    notes[key] = f"after the {change}, {summaries}"

    first_details = needs[0].finding.explanation.more
    if "table" in first_details:
        notes[key + TABLE] = first_details["table"]
        notes[key + IN_TABLE] = first_details.get("inTable", "")
        short_summaries = "; ".join(need.prefix + beside_table(need.finding) for need in needs)
        notes[key + BESIDE_TABLE] = f"after the {change}, {short_summaries}"


def _identify_need(member: Member, finding: pb.Finding) -> Hashable:
    """Return a key that says which object lacks how much of which quota."""
    explanation = finding.explanation
    quota_entry = explanation.subject, explanation.resource
    amounts = explanation.at_least, explanation.more.get("forUpdates"), explanation.more.get("table")
    return member.subject.title, finding.name, quota_entry, amounts


def drop_repeated_need(findings: Iterable[pb.Finding], member: Member) -> None:
    """Remove the quota that a workload needs by itself, if a finding names the one that its whole namespace needs."""
    if _asking_for_quota(member):
        for finding in findings:
            if not finding.changes:
                finding.explanation.more.pop(QUOTA_NEEDED, None)
