"""What people must know before they apply a fix: its risks, an alternative, and the quota that it needs."""

from collections.abc import Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Final, NamedTuple

from podlaw.v1 import policy_pb2 as pb

if TYPE_CHECKING:
    from podlaw.analysis.fixes import Fix

QUOTA_NEEDED: Final = "quotaNeeded"
ALTERNATIVE_QUOTA_NEEDED: Final = "alternativeQuotaNeeded"
CONTRADICTION: Final = "contradiction"
RISK: Final = "risk"
"""The keys of the notes in ``Explanation.more``."""
TABLE: Final = "Table"
IN_TABLE: Final = "InTable"
BESIDE_TABLE: Final = "BesideTable"
"""After the key of a note about a quota: its table, the words that the table repeats, and the note without them."""
QUOTA: Final = "Quota"
"""The label of that note."""
_CAUSE: Final = "houseValues"
_ALTERNATIVE: Final = "alternative"
_ALTERNATIVE_RISK: Final = "alternativeRisk"


class Advice(NamedTuple):
    """One line of advice; ``is_fix`` marks the harmless change. ``beside_table`` omits what ``table`` has."""

    label: str
    text: str
    is_fix: bool = False
    table: str = ""
    beside_table: str = ""

    def __str__(self) -> str:
        return f"{self.label}: {self.text}"


def add_notes(finding: pb.Finding, fix: "Fix") -> None:
    """Add the notes on a fix to a finding."""
    notes = {
        _CAUSE: "; ".join(fix.causes),
        CONTRADICTION: "; ".join(one.summary for one in fix.conflict) if len(fix.conflict) > 1 else "",
        RISK: "; ".join(fix.risks),
        _ALTERNATIVE: ", and ".join(fix.alternatives),
        _ALTERNATIVE_RISK: "; ".join(fix.alternative_risks),
        ALTERNATIVE_QUOTA_NEEDED: ", and ".join(fix.alternative_quota_needs),
        QUOTA_NEEDED: ", and ".join(fix.quota_needs),
    }
    finding.explanation.more.update({key: text for key, text in notes.items() if text})
    for step in fix.steps:
        finding.alternative_steps.add(text=step.text, root=step.root, path=step.path, after=step.after)


def set_alternative(finding: pb.Finding, texts: Iterable[str]) -> None:
    """Replace the note about the alternative with these steps."""
    finding.explanation.more[_ALTERNATIVE] = ", and ".join(texts)


def alternative_of(findings: Iterable[pb.Finding]) -> str:
    """Return what to do instead of risky changes; "" if nothing helps."""
    return next(filter(None, (finding.explanation.more.get(_ALTERNATIVE) for finding in findings)), "")


def is_risky(findings: Iterable[pb.Finding]) -> bool:
    """Whether the changes of an object's findings can harm it."""
    return any(RISK in finding.explanation.more for finding in findings)


def fix_lines(changes: str, findings: Iterable[pb.Finding]) -> list[str]:
    """Return the advice as it is shown, given the text of the changes."""
    return list(map(str, fix_advice(changes, findings)))


def fix_advice(changes: str, findings: Iterable[pb.Finding]) -> list[Advice]:
    """Return the lines of advice, given the text of the changes. No cut or large raise is called the fix."""
    notes = {key: text for finding in findings for key, text in finding.explanation.more.items()}
    is_harmless = _ALTERNATIVE_RISK not in notes
    label = "Fix"
    if _ALTERNATIVE in notes:
        label = "Risky alternative"
    elif RISK in notes:
        label = "Risky change"
    lines = (
        Advice("Cause", notes.get(_CAUSE, "")),
        Advice("Fix" if is_harmless else "Risky change", notes.get(_ALTERNATIVE, ""), is_fix=is_harmless),
        Advice("Risk", notes.get(_ALTERNATIVE_RISK, "")),
        _quota_advice(notes, ALTERNATIVE_QUOTA_NEEDED),
        Advice(label, changes, is_fix=_ALTERNATIVE not in notes and RISK not in notes),
        Advice("Risk", notes.get(RISK, "")),
        _quota_advice(notes, QUOTA_NEEDED),
    )
    return [line for line in lines if line.text]


def _quota_advice(notes: Mapping[str, str], key: str) -> Advice:
    return Advice(
        QUOTA, notes.get(key, ""), table=notes.get(key + TABLE, ""), beside_table=notes.get(key + BESIDE_TABLE, "")
    )


def own_changes(finding: pb.Finding, findings: Sequence[pb.Finding]) -> Sequence[pb.Finding]:
    """Return the findings whose changes are shown with this one. Risky changes all stand beside their risk."""
    if is_risky([finding]):
        return findings
    return [] if finding.changes and is_risky(findings) else [finding]
