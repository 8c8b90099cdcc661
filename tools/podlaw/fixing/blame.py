"""Reviews a trial of many proposals, and names those that are to blame, as far as one trial can tell.

A *proposal* is the set of field changes that should fix an object. A *trial* applies a group of proposals to a draft
of the files. Three *runs*, or evaluations of the whole input, are compared:

    trial.baseline    the files as the user has them
    Reviewer.before   with the fixes that were accepted so far; the proposals were made for this run
    trial.after       with the group of proposals as well

A proposal is blamed for one of three reasons, which are checked in this order:

1. Its line is shared: it raises the limit of ``web`` in a chart's values, and that of ``worker`` rises too.
2. It does harm: ``web`` is admitted with its higher request, but no longer fits into the ResourceQuota.
3. It has no effect: ``web`` is still rejected after the edit.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from podlaw.engine.values.records import Record
from podlaw.fixing.dependents import UncheckedDependents
from podlaw.fixing.guard import FixGuard, Objection
from podlaw.fixing.harms import Harms, find_harms
from podlaw.fixing.proposals import Proposal, fields_of, files_of
from podlaw.fixing.runs import AnswerKey, Run
from podlaw.fixing.side_effects import RunDifference, changed_dependent, written_change
from podlaw.fixing.trials import Trial
from podlaw.manifests.units.subjects import FieldInFile
from podlaw.repositories.inputs.drafts import Draft
from podlaw.workloads.answer import Answer, changes_of
from podlaw.workloads.places import quota_of

Failures = dict[Proposal, Objection]


class Review(NamedTuple):
    """The proposals to drop after a trial, and what it has made worse. A trial with neither is a success."""

    blamed: Failures
    harms: Harms


class Reviewer(Record, frozen=True):
    """Reviews the trials of the proposals that were made for the run ``before``."""

    guard: FixGuard
    unchecked: UncheckedDependents
    before: Run
    objects: Mapping[Proposal, list[AnswerKey]]
    """The objects that each proposal is meant to fix."""
    latest_proposals: Mapping[AnswerKey, Proposal]
    """What was last proposed for each object, whether or not it is tried. It tells which lines set its amounts."""

    def review(self, trial: Trial) -> Review:
        """Return what went wrong in a trial, if anything."""
        if blamed := self.blame_for_sharing(trial):
            return Review(blamed, Harms())
        if harms := find_harms(trial, self.guard):
            return Review(self._blame_for_harms(trial, harms), harms)
        return Review(self._blame_for_no_effect(trial), Harms())

    def blame_for_sharing(self, trial: Trial) -> Failures:
        """Return the proposals whose lines have protected *dependents*: other objects, units or files that use them."""
        first_effects = _trace_side_effects(trial)
        blamed = {}
        for proposal in trial.group:
            dependents = []
            if proposal in first_effects:
                dependents.append(changed_dependent(first_effects[proposal], trial.baseline, trial.after))
            # One object is enough: the planner has judged the unchecked dependents of every object.
            first_object = self.objects[proposal][0]
            dependents += self.unchecked.of(self.before.answers[first_object], files_of(proposal))
            if not dependents:
                continue

            # Ask only about the dependents: the planner has already judged the edited files.
            if objection := self.guard.judge_place(edited=(), dependents=dependents):
                blamed[proposal] = objection
        return blamed

    def _blame_for_harms(self, trial: Trial, harms: Harms) -> Failures:
        """Return the proposals for objects that are harmed, or that share their fields or quota with a harmed one."""
        if trial.side_effects:  # an object may then be harmed by another proposal than its own
            return {}

        harmed = harms.to_objects
        answers = trial.after.answers
        short_of_quota = {key for key, answer in answers.items() if key in harmed and _has_quota_finding(answer)}
        harmful_fields = self._find_harmful_fields(trial, harms)

        blamed = {}
        for proposal in trial.group:
            own_objects = self.objects[proposal]
            own_fields = fields_of(proposal)
            harmed_directly = [key for key in own_objects if key in harmed]
            harmed_by_fields = [key for key, fields in harmful_fields.items() if fields.issubset(own_fields)]
            harmed_by_quota = _find_short_of_same_quota(own_objects, short_of_quota, trial.after)
            if harmed_objects := harmed_directly or harmed_by_fields or harmed_by_quota:
                blamed[proposal] = harmed[harmed_objects[0]]
        return blamed

    def _find_harmful_fields(self, trial: Trial, harms: Harms) -> dict[AnswerKey, set[FieldInFile]]:
        """For each object whose new amounts the rules refuse, return its fields that the trial has changed."""
        changed_fields = fields_of(*trial.group)
        harmful_fields = {}
        for key, proposal in self.latest_proposals.items():
            objection = harms.to_objects.get(key)
            if objection is None or not objection.is_about_amounts:
                continue
            if fields := changed_fields & fields_of(proposal):
                harmful_fields[key] = fields
        return harmful_fields

    def _blame_for_no_effect(self, trial: Trial) -> Failures:
        """Return the proposals that fix none of their objects."""
        blamed = {}
        for proposal in trial.group:
            if not any(_is_fixed(key, self.before, trial.after) for key in self.objects[proposal]):
                blamed[proposal] = Objection("the change of the file does not have the effect that the object needs")
        return blamed


def _find_short_of_same_quota(
    objects: Iterable[AnswerKey], short_of_quota: set[AnswerKey], run: Run
) -> list[AnswerKey]:
    """Return the objects that are short of a quota which one of ``objects`` uses too.

    Every proposal that uses such a quota is blamed, because a person must decide who gets the remaining quota.
    """
    if not short_of_quota:
        return []
    return [other for key in objects for other in run.sharing_quota(key) if other in short_of_quota]


def find_suspects(draft: Draft, group: Sequence[Proposal], units: Iterable[str]) -> dict[str, list[Proposal]]:
    """Return the proposals that can have changed each of these units, in their order."""
    affected_units = {one: {job.unit_name for job in draft.readers_of(files_of(one))} for one in group}

    by_unit = {}
    for unit in units:
        # A file that nothing renders is a plain one, and can be in any unit.
        suspects = [proposal for proposal in group if unit in affected_units[proposal] or not affected_units[proposal]]
        by_unit[unit] = suspects or list(group)
    return by_unit


def _trace_side_effects(trial: Trial) -> dict[Proposal, RunDifference]:
    """Return the first known side effect of each proposal. A sole suspect has caused all effects in its unit."""
    first_effects: dict[Proposal, RunDifference] = {}
    for unit, suspects in find_suspects(trial.draft, trial.group, trial.side_effects).items():
        for effect in trial.side_effects[unit]:
            field_change = written_change(effect, trial.baseline, trial.after)
            for proposal in suspects:
                if field_change in proposal or len(suspects) == 1:
                    first_effects.setdefault(proposal, effect)
    return first_effects


def _is_fixed(key: AnswerKey, before: Run, after: Run) -> bool:
    """Whether the findings about an object asked for changes, and no longer do."""
    if key not in before.answers or key not in after.answers:
        return False
    return bool(changes_of(before.answers[key])) and not changes_of(after.answers[key])


def _has_quota_finding(answer: Answer) -> bool:
    return any(quota_of(answer, finding) for finding in answer.findings)
