"""What the rules in ``rules/diagnosis/deaths`` advise after an eviction or a kill."""

from dataclasses import dataclass, field

from podlaw.manifests.subjects import Subject


@dataclass(frozen=True, slots=True)
class Proposal:
    """An amount to raise, such as the ``field`` limits.memory of the ``holder`` container app.

    ``path`` is its place in the template. ``after`` is empty if the amount has to be measured.
    """

    holder: str
    field: str
    path: str
    before: str
    after: str


@dataclass(frozen=True, slots=True)
class Probe:
    """A command that measures usage from within a container."""

    container: str
    command: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Advice:
    """The next steps after a death.

    ``template`` is the Pod template to patch, if the change has been checked and nothing is against it; else
    ``notes`` say why not. ``probed`` names what the probes run in, as kubectl does. ``node`` is one to look at.
    """

    cause: str
    steps: tuple[str, ...] = ()
    proposals: tuple[Proposal, ...] = ()
    notes: tuple[str, ...] = ()
    template: Subject | None = field(default=None, repr=False)
    probes: tuple[Probe, ...] = ()
    probed: str = ""
    node: str = ""
