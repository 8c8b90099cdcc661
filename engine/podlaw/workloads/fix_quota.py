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
from collections.abc import Collection, Hashable, Iterable, Mapping, Sequence
from typing import Final, NamedTuple

from podlaw.messages.responses import fix_notes
from podlaw.messages.responses.findings import beside_table
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer
from podlaw.workloads.namespace_members import Member
from podlaw.workloads.namespaces import Namespaces

_MAX_OTHERS: Final = 5
"""The most findings about other objects in one note."""


class _Fix(NamedTuple):
    """The fix for one of the answers, or its alternative."""

    finding: pb.Finding
    """The answer's first finding with changes, which gets the note."""
    fixed: Answer
    """The answer as quotas count it afterwards."""
    is_alternative: bool = False


class _Need(NamedTuple):
    """A finding that asks for more quota. ``prefix`` names its object, unless that is the fixed one."""

    finding: pb.Finding
    prefix: str = ""


def note_quota_after_fixes(namespaces: Namespaces, before: Sequence[Member]) -> None:
    """Add the notes to the findings of the answers. ``before`` are the objects with findings before any fix."""
    proposed, alternatives = {}, {}
    for answer in namespaces.answers:
        finding = next((finding for finding in answer.findings if finding.changes), None)
        if finding is None or not answer.quotas or answer.after_changes is None:
            continue
        proposed[answer] = _Fix(finding, answer.counted_as(answer.after_changes))
        if answer.without_cuts is not None:
            alternatives[answer] = _Fix(finding, answer.counted_as(answer.without_cuts), is_alternative=True)

    def note(applied: Mapping[Answer, _Fix], noted: Collection[Answer]) -> None:
        if noted:
            fixed = {answer: fix.fixed for answer, fix in applied.items()}
            after = namespaces.check_instead(fixed, {answer.subject.namespace for answer in noted})
            _note_needs([applied[answer] for answer in noted], before, after)

    # Users can take the alternative wherever there is one, so that no amount is reduced needlessly.
    note(proposed | alternatives, noted=proposed)
    # Or they take all fixes as proposed. Those without an alternative have their notes already.
    note(proposed, noted=alternatives)


def _note_needs(fixes: Sequence[_Fix], before: Iterable[Member], after: Iterable[Member]) -> None:
    """Note with each fix what its object now needs.

    What the fixes do to other objects is noted with the first fix of the namespace, unless that has needs of its own.
    """
    own_needs: dict[Answer, list[_Need]] = {fix.fixed: [] for fix in fixes}
    other_members = []
    for member in after:
        if fixed := [answer for answer in member.answers if answer in own_needs]:
            own_needs[fixed[0]] += map(_Need, _asking_for_quota(member))
        else:
            other_members.append(member)
    needs_of_others = _find_new_needs(before, other_members)

    for fix in fixes:
        of_others = needs_of_others.pop(fix.fixed.subject.namespace, [])
        if needs := own_needs[fix.fixed] or of_others[:_MAX_OTHERS]:
            _write_note(fix, needs)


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
    key = fix_notes.ALTERNATIVE_QUOTA_NEEDED if fix.is_alternative else fix_notes.QUOTA_NEEDED
    change = "risky change" if not fix.is_alternative and fix_notes.is_risky([fix.finding]) else "fix"
    notes = fix.finding.explanation.more
    summaries = "; ".join(need.prefix + need.finding.summary for need in needs)
    notes[key] = f"after the {change}, {summaries}"

    first_details = needs[0].finding.explanation.more
    if "table" in first_details:
        notes[key + fix_notes.TABLE] = first_details["table"]
        notes[key + fix_notes.IN_TABLE] = first_details.get("inTable", "")
        short_summaries = "; ".join(need.prefix + beside_table(need.finding) for need in needs)
        notes[key + fix_notes.BESIDE_TABLE] = f"after the {change}, {short_summaries}"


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
                finding.explanation.more.pop(fix_notes.QUOTA_NEEDED, None)
