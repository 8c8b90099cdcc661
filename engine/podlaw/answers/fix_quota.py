"""Says with each fix which quotas run short once all fixes of its namespace are applied."""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from typing import Final

from podlaw.answers.namespaces import Member
from podlaw.messages.findings import beside_table
from podlaw.messages.fix_notes import BESIDE_TABLE, IN_TABLE, QUOTA_NEEDED, TABLE, is_risky
from podlaw.v1 import policy_pb2 as pb

_MAX_OTHERS: Final = 5
"""The most findings about other objects in one note."""


def note_quota_needs(
    fixes: Mapping[int, tuple[str, pb.Finding, str]], before: Iterable[Member], after: Iterable[Member]
) -> None:
    """Write the notes, given the objects with findings before and after the fixes.

    ``fixes`` has the namespace, the first finding with changes and the key of its note, by the position of the subject.
    What the fixes do to other objects is noted with the first one of the namespace.
    """
    known = {_need(member, finding) for member in before for finding in member.findings}
    firsts = {namespace: position for position, (namespace, *_) in reversed(list(fixes.items()))}
    own: dict[int, list[tuple[str, pb.Finding]]] = defaultdict(list)
    others: dict[int | None, dict[str, tuple[str, pb.Finding]]] = defaultdict(dict)
    for member in after:
        subject = member.subject
        position = next((position for position in member.positions if position in fixes), None)
        for need in (finding for finding in member.findings if finding.explanation.at_least):
            if position is not None:
                own[position].append(("", need))
            elif _need(member, need) not in known:
                about = f"for {subject.kind} {subject.name}, "
                others[firsts.get(subject.namespace)].setdefault(need.summary, (about, need))
    for position, (_, finding, key) in fixes.items():
        if needs := own[position] or list(others[position].values())[:_MAX_OTHERS]:
            change = "risky change" if key == QUOTA_NEEDED and is_risky([finding]) else "fix"
            notes, first = finding.explanation.more, needs[0][1].explanation.more
            notes[key] = f"after the {change}, {'; '.join(about + need.summary for about, need in needs)}"
            if "table" in first:
                notes.update({key + TABLE: first["table"], key + IN_TABLE: first.get("inTable", "")})
                texts = (about + beside_table(need) for about, need in needs)
                notes[key + BESIDE_TABLE] = f"after the {change}, {'; '.join(texts)}"


def _need(member: Member, finding: pb.Finding) -> tuple[str | None, ...]:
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
