"""What the rules in ``rules/diagnosis`` conclude, for the questions whose conclusions are read together.

``facts.yaml`` there describes the conclusions under the same names, in camel case. One keeps its default if no rule
applies.
"""

from podlaw.evaluation.nodes.node_conclusions import Concluded


class PatchTarget(Concluded, frozen=True):
    """Sentences about a patch of a workload: which tool would undo it, and when it reaches the Pods."""

    manager: str = ""
    patch_effect: str = ""


class Proposal(Concluded, frozen=True, omit_defaults=True):
    """An amount to change, such as ``field="limits.memory"`` of ``holder="container app"``.

    ``at`` is its path in the input. ``purpose`` is "need" for what the evidence asks for, "trial" for a higher limit
    to try, or "cap" for one that protects other Pods.
    """

    purpose: str
    holder: str
    field: str
    at: str
    new: str
    old: str = ""

    @property
    def path(self) -> str:
        """The path of the amount in the Pod template."""
        return self.at.removeprefix("template.")


class Probe(Concluded, frozen=True):
    """A command that measures usage from within a container, which runs in ``pod``. The rules leave that open."""

    container: str
    command: tuple[str, ...]
    pod: str = ""


class DeathConclusions(Concluded, frozen=True):
    """Why a Pod was evicted or a container killed, and what to do about it."""

    # What happened
    cause_of_death: str = ""
    explanation: tuple[str, ...] = ()
    remarks: tuple[str, ...] = ()
    role: str = ""
    is_aftermath: bool = False
    """Whether the node rejected the Pod under the pressure that had evicted another Pod of its workload."""
    node_signal: str | None = None
    """The eviction signal for which the rules want the node measured, before they are asked again."""
    usage_now: str = ""

    # What to do
    fix_steps: tuple[str, ...] = ()
    check_steps: tuple[str, ...] = ()
    """What to look at, if the evidence leads to no fix."""
    other_step: str = ""
    """The step that replaces the proposals if no node has room for them."""
    all_proposals: tuple[Proposal, ...] = ()
    probes: tuple[Probe, ...] = ()
    may_wait: bool = False
    obstacle: str = ""
    """Why a patch of the template cannot make the change."""

    # Why nothing needs doing
    outdated: str = ""
    """What has been changed in the template since the Pod was created."""
    history: str = ""
    """Why the death is too old to matter."""

    @property
    def why_settled(self) -> str:
        """Why the death needs no advice: the fix is in place, or it was long ago. Empty if it does need advice."""
        return self.outdated or self.history
