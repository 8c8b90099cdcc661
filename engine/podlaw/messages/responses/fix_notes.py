"""What people must know before they apply a fix: its risks, an alternative, and the quota that it needs.

These notes travel in ``Explanation.more`` of a finding: :func:`add_notes` writes them, and :func:`fix_advice` turns
them into lines for the screen. Besides the changes of the rejected object, they name what to do instead if those are
risky, such as raising the maximum of a LimitRange.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Final, NamedTuple

from podlaw.analysis.exact_sizes import exact_size
from podlaw.messages.responses.readable_amounts import readable_sizes
from podlaw.v1 import policy_pb2 as pb

if TYPE_CHECKING:
    from podlaw.analysis.fixes import Fix

# The keys of the notes.
QUOTA_NEEDED: Final = "quotaNeeded"
ALTERNATIVE_QUOTA_NEEDED: Final = "alternativeQuotaNeeded"
CONTRADICTION: Final = "contradiction"
RISK: Final = "risk"
_CAUSE: Final = "houseValues"
_ALTERNATIVE: Final = "alternative"
_ALTERNATIVE_RISK: Final = "alternativeRisk"
_HOW_TO_APPLY: Final = "howToApply"
_REQUEST_CHANGES: Final = "requestChanges"

# A note about a quota can have a table. The keys of its parts have these suffixes, as in `quotaNeededTable`.
TABLE: Final = "Table"
IN_TABLE: Final = "InTable"  # the words of the note that the table repeats
BESIDE_TABLE: Final = "BesideTable"  # the note without those words

FIX: Final = "Fix"
QUOTA: Final = "Quota"
"""The labels of the lines of advice about a harmless change, and about a quota."""


class AdviceLine(NamedTuple):
    """One line of advice. ``beside_table`` omits what ``table`` has."""

    label: str
    text: str
    table: str = ""
    beside_table: str = ""

    def __str__(self) -> str:
        return f"{self.label}: {self.text}"


def add_notes(finding: pb.Finding, fix: Fix) -> None:
    """Add the notes on a fix to a finding."""
    contradiction = ""
    if len(fix.conflict) > 1:
        contradiction = "; ".join(requirement.summary for requirement in fix.conflict)

    notes = {
        _CAUSE: "; ".join(fix.causes),
        CONTRADICTION: contradiction,
        RISK: "; ".join(fix.risks),
        _ALTERNATIVE: ", and ".join(fix.alternative.texts),
        _ALTERNATIVE_RISK: "; ".join(fix.alternative.risks),
        ALTERNATIVE_QUOTA_NEEDED: ", and ".join(fix.alternative.quota_needs),
        QUOTA_NEEDED: ", and ".join(fix.quota_needs),
        _HOW_TO_APPLY: fix.how_to_apply,
        _REQUEST_CHANGES: "; ".join(fix.request_changes),
    }
    finding.explanation.more.update({key: readable_sizes(text) for key, text in notes.items() if text})
    for step in fix.alternative.steps:
        finding.alternative_steps.add(
            text=readable_sizes(step.text), root=step.root, path=step.path, after=exact_size(step.after)
        )


def withdraw_fix(finding: pb.Finding) -> None:
    """Remove the changes of a finding, and the notes that only hold with them."""
    finding.ClearField("changes")
    finding.ClearField("alternative_steps")
    about_changes = (RISK, _REQUEST_CHANGES, _HOW_TO_APPLY, QUOTA_NEEDED)
    for key in (*about_changes, _ALTERNATIVE, _ALTERNATIVE_RISK, ALTERNATIVE_QUOTA_NEEDED):
        for suffix in ("", TABLE, IN_TABLE, BESIDE_TABLE):
            finding.explanation.more.pop(key + suffix, None)


def drop_how_to_apply(findings: Iterable[pb.Finding]) -> None:
    """Remove the note on how to apply a change, for a report that says so in its own words."""
    for finding in findings:
        finding.explanation.more.pop(_HOW_TO_APPLY, None)


def set_alternative(finding: pb.Finding, texts: Iterable[str]) -> None:
    """Replace the note about the alternative with these steps."""
    finding.explanation.more[_ALTERNATIVE] = ", and ".join(texts)


def alternative_of(findings: Iterable[pb.Finding]) -> str:
    """Return what to do instead of risky changes; "" if nothing helps."""
    alternatives = (finding.explanation.more.get(_ALTERNATIVE) for finding in findings)
    return next(filter(None, alternatives), "")


def request_changes_of(findings: Iterable[pb.Finding]) -> str:
    """Return which requests move with the changes although these do not write them; "" if none does."""
    return "".join(finding.explanation.more.get(_REQUEST_CHANGES, "") for finding in findings)


def is_risky(findings: Iterable[pb.Finding]) -> bool:
    """Whether the changes of an object's findings can harm it."""
    return any(RISK in finding.explanation.more for finding in findings)


def fix_advice(changes: str, findings: Iterable[pb.Finding]) -> list[AdviceLine]:
    """Return the lines of advice, given the text of the changes. Only a harmless step is labelled "Fix"."""
    notes = {key: text for finding in findings for key, text in finding.explanation.more.items()}
    lines = (
        AdviceLine("Cause", notes.get(_CAUSE, "")),
        AdviceLine("Risky change" if _ALTERNATIVE_RISK in notes else FIX, notes.get(_ALTERNATIVE, "")),
        AdviceLine("Risk", notes.get(_ALTERNATIVE_RISK, "")),
        _quota_advice(notes, ALTERNATIVE_QUOTA_NEEDED),
        _changes_advice(notes, changes),
        AdviceLine("Risk", notes.get(RISK, "")),
        AdviceLine("Note", notes.get(_REQUEST_CHANGES, "") if changes else ""),
        AdviceLine("Note", notes.get(_HOW_TO_APPLY, "")),
        _quota_advice(notes, QUOTA_NEEDED),
    )
    return [line for line in lines if line.text]


def _changes_advice(notes: Mapping[str, str], changes: str) -> AdviceLine:
    if _ALTERNATIVE in notes:
        # The alternative is shown first, so for the reader the changes are the second choice.
        return AdviceLine("Risky alternative", changes)
    return AdviceLine("Risky change" if RISK in notes else FIX, changes)


def _quota_advice(notes: Mapping[str, str], key: str) -> AdviceLine:
    return AdviceLine(
        QUOTA, notes.get(key, ""), table=notes.get(key + TABLE, ""), beside_table=notes.get(key + BESIDE_TABLE, "")
    )


def own_changes(finding: pb.Finding, findings: Sequence[pb.Finding]) -> Sequence[pb.Finding]:
    """Return the findings whose changes are shown under this one.

    Usually each shows its own. Risky changes are all shown together, under the finding that names the risk.
    """
    if is_risky([finding]):
        return findings
    if finding.changes and is_risky(findings):
        return []
    return [finding]
