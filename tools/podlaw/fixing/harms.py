"""Finds what a *trial* has made worse: an evaluation of the input with some proposed edits, before they are written.

Suppose that the Deployments ``web`` and ``worker`` take their memory limit from one value of a chart. Only ``web`` is
rejected, and an edit lowers that value. Comparing ``trial.baseline`` with ``trial.after`` can show three harms:

    a side effect   the limit of ``worker`` changes too, although no rejection asks for that
    bad amounts     the rules for fixes, which the ``FixGuard`` asks, object to an object's new amounts
    a regression    an answer gets worse, as when an admitted object is now rejected

Each object belongs to a *unit*, the manifests that are deployed together. :mod:`.blame` finds the edit at fault.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field

from podlaw.fixing.guard import FixGuard, Objection, rewritten_amounts
from podlaw.fixing.regressions import find_regressions
from podlaw.fixing.runs import AnswerKey, ObjectKey
from podlaw.fixing.side_effects import changed_dependent
from podlaw.fixing.trials import Trial


@dataclass(frozen=True, slots=True)
class Harms:
    """The first objection for each harmed object, and for the input as a whole. It is false if there is none."""

    to_objects: Mapping[AnswerKey | ObjectKey, Objection] = field(default_factory=dict)
    """A side effect has the key of its manifest, and other harms that of their answer. Both keys name the unit."""
    to_input: Objection | None = None

    def __bool__(self) -> bool:
        return bool(self.to_objects or self.to_input)

    def first_by_unit(self) -> dict[str, Objection]:
        """Return the first objection in each harmed unit."""
        # Backwards, so that an earlier harm replaces a later one.
        return {key.unit: objection for key, objection in reversed(list(self.to_objects.items()))}


def find_harms(trial: Trial, guard: FixGuard) -> Harms:
    """Return the harmful side effects of a trial or, if there are none, the harms to its answers."""
    return _judge_side_effects(trial, guard) or _judge_answers(trial, guard)


def _judge_side_effects(trial: Trial, guard: FixGuard) -> Harms:
    """Return the objections of the rules to the first side effect in each unit."""
    to_objects: dict[AnswerKey | ObjectKey, Objection] = {}
    for effect, *_ in trial.side_effects.values():
        # A dependent is another user of the edited lines. Only it is judged here, so no edited files are passed.
        dependent = changed_dependent(effect, trial.baseline, trial.after)
        if objection := guard.judge_place(edited=(), dependents=[dependent]):
            to_objects[effect.key] = objection
    return Harms(to_objects)


def _judge_answers(trial: Trial, guard: FixGuard) -> Harms:
    """Return the objects that get amounts which the rules object to, or a worse answer."""
    to_objects: dict[AnswerKey | ObjectKey, Objection] = {}
    for key, old in trial.baseline.answers.items():
        new = trial.after.answers.get(key, old)
        if not rewritten_amounts(old, new):
            continue
        if reason := guard.judge(old, new.verdict).objection:
            # `home` says where the edit belongs instead: in a file that only the rejected object's unit reads.
            to_objects[key] = Objection(f"for {old.label}, {reason}", home="unit", is_about_amounts=True)

    to_input = None
    for regression in find_regressions(trial.baseline, trial.after, guard.rules):
        reason = f"after the change, {regression.text}"
        if regression.key is not None:
            to_objects.setdefault(regression.key, Objection(reason, unit=regression.key.unit))
        elif to_input is None:
            to_input = Objection(reason)
    return Harms(to_objects, to_input)
