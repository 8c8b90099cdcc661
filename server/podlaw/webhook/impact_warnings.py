"""Words what a change of a LimitRange, a ResourceQuota or a Namespace's labels does to existing workloads.

The warnings come in this order. The API server gets at most ``MAX_WARNINGS`` of them, so reasons are left out first:

    names         LimitRange limits will reject new Pods of Deployment web, Job backup
    notes         Some workloads are not checked: ...
    reasons       Deployment web: ...
                  Job backup: ...
    next steps    Running Pods stay, but after a drain they are not replaced. ...
                  To check the running Pods and their workloads, run: ...
"""

from collections.abc import Sequence
from typing import Final, NamedTuple

from podlaw.manifests.units.subjects import Subject
from podlaw.webhook.messages import MAX_TEXT, MAX_WARNINGS, AdmissionResponse

_MAX_NOTE_LINES: Final = 4
"""How many warnings a long list of workloads leaves for what is not checked."""

_CONSEQUENCE: Final = (
    "Running Pods stay, but after a drain they are not replaced. Fix these workloads, or undo the change"
)


class NewRejection(NamedTuple):
    """Why a Pod or claim will be rejected after a change. ``doubt`` says why it may be admitted nevertheless."""

    subject: Subject
    reason: str
    doubt: str = ""

    def describe(self) -> str:
        """Return the workload, the ReplicaSet or Job if that has an earlier template, and the reason."""
        owner = self.subject.owner
        source = f"{owner}, in its {owner.group}" if owner and owner.group else str(owner)
        doubt = f" ({self.doubt})" if self.doubt else ""
        return f"{source}: {self.reason}{doubt}"


def warn_about_impact(
    cause: str, rejections: Sequence[NewRejection], notes: Sequence[str], advice: str
) -> AdmissionResponse:
    """Name the workloads, say what is not checked, give as many reasons as fit, and end with the next step."""
    if not rejections and not notes:
        return AdmissionResponse()

    next_steps = [advice]
    if rejections:
        next_steps.insert(0, _CONSEQUENCE)

    reserved_lines = min(len(notes), _MAX_NOTE_LINES) or 1  # without notes, one reason is shown
    max_lines = MAX_WARNINGS - len(next_steps) - reserved_lines
    certain = [str(rejection.subject.owner) for rejection in rejections if not rejection.doubt]
    doubted = [str(rejection.subject.owner) for rejection in rejections if rejection.doubt]
    names = _name_lines(f"{cause} will reject new Pods of", certain, max_lines - bool(doubted))
    names += _name_lines(f"{cause} may reject new Pods of", doubted, max_lines - len(names))
    reasons = [rejection.describe() for rejection in rejections]

    room = MAX_WARNINGS - len(next_steps)
    shown = [*names, *notes, *reasons]
    if len(shown) > room:
        shown = [*names, *notes, *_join_reasons(reasons)][:room]
    return AdmissionResponse(warnings=(*shown, *next_steps), found=(*reasons, *notes), is_checked=not notes)


def _name_lines(beginning: str, names: Sequence[str], max_lines: int) -> list[str]:
    """Return as few warnings as it takes to list the names. The last one counts those that do not fit."""
    max_length = MAX_TEXT - len(f" and {len(names)} more")
    lines: list[str] = []
    for position, name in enumerate(names):
        if lines and len(longer_line := f"{lines[-1]}, {name}") <= max_length:
            lines[-1] = longer_line
        elif len(lines) < max_lines:
            lines.append(f"{'and of' if lines else beginning} {name}")
        else:
            lines[-1] += f" and {len(names) - position} more"
            break
    return lines


def _join_reasons(reasons: Sequence[str]) -> list[str]:
    """Return the reasons with as many in each warning as fit."""
    lines: list[str] = []
    for reason in reasons:
        if lines and len(longer_line := f"{lines[-1]}; {reason}") <= MAX_TEXT:
            lines[-1] = longer_line
        else:
            lines.append(reason)
    return lines
