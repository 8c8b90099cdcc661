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
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Final, NamedTuple

from podlaw.answers.answer import Answer
from podlaw.answers.namespace_members import Member
from podlaw.answers.namespaces import Namespaces
from podlaw.messages.findings import beside_table
from podlaw.messages.fix_notes import ALTERNATIVE_QUOTA_NEEDED, BESIDE_TABLE, IN_TABLE, QUOTA_NEEDED, TABLE, is_risky
from podlaw.v1 import policy_pb2 as pb

_MAX_OTHERS: Final = 5
"""The most findings about other objects in one note."""


class _FixNote(NamedTuple):
    """Where the note about a fix goes: under ``key`` in the first ``finding`` with changes."""

    namespace: str
    finding: pb.Finding
    key: str


class _Need(NamedTuple):
    """A finding that asks for more quota. ``prefix`` names its object, unless that is the fixed one."""

    finding: pb.Finding
    prefix: str = ""


class _NeedKey(NamedTuple):
    """Which object lacks how much of which quota."""

    title: str
    finding_name: str
    quota: str
    resource: str
    amounts: tuple[str | None, ...]


def note_quota_after_fixes(
    answers: Sequence[Answer], before: Sequence[Member], group: Callable[[Sequence[Answer]], Namespaces]
) -> None:
    """Add the notes to the findings of the answers.

    ``before`` are the objects with findings before any fix, and ``group`` sorts answers into their namespaces.
    """
    fixes = _find_fixes_under_quotas(answers)
    for note_keys in _plan_rounds(answers, list(fixes)):
        fixed = list(answers)
        for position in fixes:
            answer = answers[position]
            takes_alternative = note_keys.get(position) == ALTERNATIVE_QUOTA_NEEDED
            fixed[position] = answer.counted_as(answer.without_cuts if takes_alternative else answer.after_changes)

        notes = {
            position: _FixNote(answers[position].subject.namespace, fixes[position], key)
            for position, key in note_keys.items()
        }
        after = group(fixed).checked({note.namespace for note in notes.values()})
        _write_notes(notes, before, after)


def _find_fixes_under_quotas(answers: Sequence[Answer]) -> dict[int, pb.Finding]:
    """Return, by position, the first finding with changes of each subject that has both a fix and a quota."""
    fixable: dict[int, pb.Finding] = {}
    for position, answer in enumerate(answers):
        if answer.quotas and answer.after_changes is not None:
            for finding in answer.findings:
                if finding.changes:
                    fixable.setdefault(position, finding)
    return fixable


def _plan_rounds(answers: Sequence[Answer], positions: Sequence[int]) -> list[dict[int, str]]:
    """Return the notes to write in each check of the namespaces, as their keys by position.

    The first round takes the alternative wherever there is one. The second is for the fixes of those objects.
    """
    with_alternative = [position for position in positions if answers[position].without_cuts is not None]
    first = dict.fromkeys(positions, QUOTA_NEEDED) | dict.fromkeys(with_alternative, ALTERNATIVE_QUOTA_NEEDED)
    second = dict.fromkeys(with_alternative, QUOTA_NEEDED)
    return [note_keys for note_keys in (first, second) if note_keys]


def _write_notes(fixes: Mapping[int, _FixNote], before: Iterable[Member], after: Iterable[Member]) -> None:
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


def _write_note(note: _FixNote, needs: list[_Need]) -> None:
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


def _identify_need(member: Member, finding: pb.Finding) -> _NeedKey:
    about = finding.explanation
    amounts = about.at_least, about.more.get("forUpdates"), about.more.get("table")
    return _NeedKey(member.subject.title, finding.name, quota=about.subject, resource=about.resource, amounts=amounts)


def drop_repeated_need(findings: Iterable[pb.Finding], member: Member) -> None:
    """Remove the quota that a workload needs by itself, if a finding names the one that its whole namespace needs."""
    if any(finding.explanation.at_least for finding in member.findings):
        for finding in findings:
            if not finding.changes:
                finding.explanation.more.pop(QUOTA_NEEDED, None)
