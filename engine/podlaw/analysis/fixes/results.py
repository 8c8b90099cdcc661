"""What the search for a fix returns."""

from dataclasses import dataclass, field
from typing import Final, NamedTuple

from podlaw.engine.values.records import Record
from podlaw.engine.verdict import Finding, Verdict


class Change(Record, frozen=True):
    """One amount of the object: its path, and its text before and after ("" if it is absent)."""

    path: str
    before: str
    after: str


class Step(Record, frozen=True):
    """One instruction of the alternative to a fix, as ``text``.

    If it changes one field, ``root`` is the input, such as ``limitRanges[0]``, or "" for the object itself. ``path`` is
    the field in that input, and ``after`` its new value.
    """

    text: str
    root: str = ""
    path: str = ""
    after: str = ""


class Alternative(NamedTuple):
    """A way to get the object admitted without the cuts of its fix. It takes all ``steps`` together."""

    steps: tuple[Step, ...] = ()
    risks: tuple[str, ...] = ()
    """What the large raises among the steps can cause."""
    quota_needs: tuple[str, ...] = ()
    """The changes of ResourceQuotas without which not all replicas are admitted."""
    verdict: Verdict | None = None
    """The verdict on the object after those steps that change the object itself."""

    @property
    def texts(self) -> tuple[str, ...]:
        """The instruction of each step."""
        return tuple(step.text for step in self.steps)


NO_ALTERNATIVE: Final = Alternative()


@dataclass(frozen=True, slots=True)
class Fix:
    """The changes that solve the rejections of an object; without any, ``conflict`` contains what prevents it."""

    changes: tuple[Change, ...] = ()
    conflict: tuple[Finding, ...] = ()
    risks: tuple[str, ...] = ()
    """What its cuts, large raises and guesses about typos can cause."""
    quota_needs: tuple[str, ...] = ()
    """The changes of ResourceQuotas without which not all replicas are admitted."""
    after_changes: Verdict | None = field(default=None, repr=False, compare=False)
    """The verdict on the changed object."""
    alternative: Alternative = field(default=NO_ALTERNATIVE, repr=False, compare=False)
    causes: tuple[str, ...] = ()
    """The house rules that have set or removed the amounts that the rejections are about, each as a sentence."""
    how_to_apply: str = ""
    """What it takes to apply the changes, if they are to a field that is immutable, or to do without them."""
    request_changes: tuple[str, ...] = ()
    """The requests that move with the changes although the fix does not write them, each as a sentence."""
