"""Says with each fix which quotas run short once all fixes of its namespace are applied.

A *need* is a finding that asks for more quota. ``explanation.more`` of the finding that has the fix repeats the needs,
following the words "after the fix".
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from typing import Final, NamedTuple

from podlaw.answers.namespaces import Member
from podlaw.messages.findings import beside_table
from podlaw.messages.fix_notes import BESIDE_TABLE, IN_TABLE, QUOTA_NEEDED, TABLE, is_risky
from podlaw.v1 import policy_pb2 as pb

_MAX_OTHERS: Final = 5
"""The most findings about other objects in one note."""


class FixNote(NamedTuple):
    """Where the note about a fix goes: under ``key`` in the first ``finding`` with changes."""

    namespace: str
    finding: pb.Finding
    key: str


class _Need(NamedTuple):
    """A finding that asks for more quota. ``prefix`` names its object, unless that is the fixed one."""

    finding: pb.Finding
    prefix: str = ""


def note_quota_needs(fixes: Mapping[int, FixNote], before: Iterable[Member], after: Iterable[Member]) -> None:
    """Write the notes, given the objects with findings before and after the fixes.

    ``fixes`` are keyed by the position of their subject. What they do to other objects is noted with the first fix of
    the namespace, unless that fix has needs of its own.
    """
    earlier_needs = {_identify_need(member, finding) for member in before for finding in member.findings}
    needs_by_fix: dict[int, list[_Need]] = defaultdict(list)
    other_needs: dict[str, dict[str, _Need]] = defaultdict(dict)  # by namespace, and each summary only once
    for member in after:
        subject = member.subject
        fixed_positions = [position for position in member.positions if position in fixes]
        for finding in member.findings:
            if not finding.explanation.at_least:
                continue
            if fixed_positions:
                needs_by_fix[fixed_positions[0]].append(_Need(finding))
            elif _identify_need(member, finding) not in earlier_needs:
                need = _Need(finding, prefix=f"for {subject.kind} {subject.name}, ")
                other_needs[subject.namespace].setdefault(finding.summary, need)

    for position, note in fixes.items():
        of_others = other_needs.pop(note.namespace, {})
        needs = needs_by_fix[position] or list(of_others.values())[:_MAX_OTHERS]
        if needs:
            _write_note(note, needs)


def _write_note(note: FixNote, needs: list[_Need]) -> None:
    change = "risky change" if note.key == QUOTA_NEEDED and is_risky([note.finding]) else "fix"
    notes = note.finding.explanation.more
    summaries = "; ".join(need.prefix + need.finding.summary for need in needs)
    notes[note.key] = f"after the {change}, {summaries}"

    first_details = needs[0].finding.explanation.more
    if "table" in first_details:
        notes[note.key + TABLE] = first_details["table"]
        notes[note.key + IN_TABLE] = first_details.get("inTable", "")
        short_summaries = "; ".join(need.prefix + beside_table(need.finding) for need in needs)
        notes[note.key + BESIDE_TABLE] = f"after the {change}, {short_summaries}"


def _identify_need(member: Member, finding: pb.Finding) -> tuple[str | None, ...]:
    """Return which object lacks how much of which quota."""
    about = finding.explanation
    amounts = about.at_least, about.more.get("forUpdates"), about.more.get("table")
    return member.subject.title, finding.name, about.subject, about.resource, *amounts


def drop_repeated_need(findings: Iterable[pb.Finding], member: Member) -> None:
    """Remove the quota that a workload needs by itself, if a finding names the one that its whole namespace needs."""
    if any(finding.explanation.at_least for finding in member.findings):
        for finding in findings:
            if not finding.changes:
                finding.explanation.more.pop(QUOTA_NEEDED, None)
