"""What the rules in ``rules/diagnosis/deaths`` advise after an eviction or a kill."""

from dataclasses import dataclass, field

from podlaw.diagnosis.conclusions import Probe, Proposal
from podlaw.manifests.units.subjects import Subject


@dataclass(frozen=True, slots=True)
class Advice:
    """The next steps after a death: a fix, or else what to look at.

    ``template`` is the Pod template to patch, if the change has been checked and nothing is against it; else
    ``notes`` say why not. ``role`` is "culprit" for a Pod that alone filled its node.
    """

    cause: str
    steps: tuple[str, ...] = ()
    proposals: tuple[Proposal, ...] = ()
    notes: tuple[str, ...] = ()
    template: Subject | None = field(default=None, repr=False)
    probes: tuple[Probe, ...] = ()
    is_fix: bool = False
    role: str = ""
    may_wait: bool = False
    """Whether the change is right even if the new Pod then has to wait for a node."""

    @property
    def steps_text(self) -> str:
        """The steps as a labelled paragraph."""
        label = "Fix" if self.is_fix else "Next"
        return f"{label}: {' '.join(self.steps)}"
