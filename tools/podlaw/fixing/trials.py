"""Tries proposals in a draft, and finds those that do harm.

A trial renders and evaluates the whole input, so many proposals are tried at once. If something gets worse, the
proposals that can be blamed are dropped, and the rest is tried again. If none can be blamed, the group is bisected.

The *suspects* for a harm in a unit are the proposals that can have changed it. A *watched* chart is also rendered with
the values files that no unit names.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cache, cached_property, partial
from pathlib import Path
from typing import Final

from podlaw.analysis.fixes.preferences import FixRules
from podlaw.answers.answer import Answer
from podlaw.answers.places import quota_of
from podlaw.fixing.conditions import Conditions, Objection, moved_amounts
from podlaw.fixing.files import WritableFiles
from podlaw.fixing.proposals import Proposal, changes_of, fields_of, files_of, with_proposals
from podlaw.fixing.review import Key, Run, find_harms
from podlaw.fixing.users import RunDifference, UncheckedUsers, changed_user, differences, side_effects, written_change
from podlaw.manifests.json_path import at, steps_of
from podlaw.manifests.rewriting import RewriteError
from podlaw.manifests.subjects import Written
from podlaw.repositories.charts import CHART
from podlaw.repositories.drafts import Draft

Evaluate = Callable[[Draft], Run]
_Objects = Mapping[Proposal, list[Key]]
"""The objects that each proposal is meant to fix."""
_SideEffects = Mapping[str, list[RunDifference]]
"""The fields that change although no rejection asks for it, by unit."""
_Harms = dict[Key | None, Objection]
"""What gets worse, by object, or under ``_WHOLE_INPUT``."""
_Failures = dict[Proposal, Objection]

_WHOLE_INPUT: Final = None
_LEFT_TO_USER: Final = Objection(reason="")
"""Has no reason of its own, because the planner gets that from the rules."""


class ProposalTrials:
    """Collects safe proposals in ``draft``, and the others in ``failures``.

    The caller enters what it proposes for each object in ``latest_proposals``, whether or not that is tried.
    """

    def __init__(self, files: WritableFiles, draft: Draft, rules: FixRules, evaluate: Evaluate) -> None:
        self.draft = draft
        self.failures: _Failures = {}
        self.latest_proposals: dict[Key, Proposal] = {}

        self._files = files
        self._rules = rules
        self._evaluate = evaluate
        self._unchanged_run = cache(self._evaluate_unchanged)
        self._random_fields = cache(self._find_random_fields)

    @property
    def original(self) -> Run:
        """The run of the files as they are."""
        return self._unchanged_run(frozenset())

    @property
    def _baseline(self) -> Run:
        """The original run, with the further units of watched charts.

        Trials are compared with this, not with each other, so that small changes cannot add up to a large one.
        """
        return self._unchanged_run(self.draft.watched)

    @cached_property
    def conditions(self) -> Conditions:
        """The conditions for writing a fix into this input."""
        return Conditions(self._rules, self._files, self.original)

    @cached_property
    def unchecked_users(self) -> UncheckedUsers:
        """The users of files that no trial can show."""
        return UncheckedUsers(self.original, self.draft)

    def watch_charts(self, edited: Collection[Path]) -> None:
        """Make later trials render the charts of these files with all their values files, also those of no unit."""
        charts = [job for job in self.draft.jobs.values() if job.file.name == CHART]
        chart_files = {file for chart in charts for file in edited if chart.reads(file)}
        self.draft = replace(self.draft, watched=self.draft.watched | chart_files)

    def keep_writable(self, group: Sequence[Proposal]) -> list[Proposal]:
        """Return the proposals that can be written, and note the others as failures. This needs no evaluation."""
        try:
            self._draft_with(group)
        except RewriteError as error:
            if len(group) > 1:
                middle = len(group) // 2
                return self.keep_writable(group[:middle]) + self.keep_writable(group[middle:])
            self.failures[group[0]] = Objection(str(error))
            return []
        return list(group)

    def set_aside(self, answers: Mapping[Proposal, Answer]) -> None:
        """Record as failures the proposals whose amounts a person must decide on.

        Those in rendered files still get one trial, since the user must not be sent to a line that other objects use.
        """
        self.failures.update(dict.fromkeys(answers, _LEFT_TO_USER))
        rendered = [proposal for proposal in answers if self.draft.readers_of(files_of(proposal))]
        if not rendered:
            return
        with suppress(RewriteError):
            after = self._evaluate(self._draft_with(rendered))
            self.failures.update(self._blame_for_sharing(rendered, answers, after, self._find_side_effects(after)))

    def apply_safe(self, group: Sequence[Proposal], objects: _Objects, current: Run) -> Run | None:
        """Add the harmless proposals of a group to the draft, and return its new run; None if there are none.

        ``current`` is the run that the proposals were made for.
        """
        if not group:
            return None
        try:
            draft = self._draft_with(group)
        except RewriteError as error:
            return self._bisect(group, objects, current, {_WHOLE_INPUT: Objection(str(error))})
        after = self._evaluate(draft)

        effects = self._find_side_effects(after)
        # One object for each proposal is enough: the planner has judged the unchecked users of every object.
        answers = {proposal: current.answers[objects[proposal][0]] for proposal in group}
        if blamed := self._blame_for_sharing(group, answers, after, effects):
            return self._retry_without(blamed, group, objects, current)

        harms = self._judge_trial(after, effects)
        if harms:
            blamed = self._blame_for_harms(group, objects, after, effects, harms)
        else:
            blamed = _blame_for_no_effect(group, objects, current, after)

        if blamed:
            return self._retry_without(blamed, group, objects, current)
        if harms:
            return self._bisect(group, objects, current, harms)
        self.draft = draft
        return after

    def _retry_without(
        self, blamed: _Failures, group: Sequence[Proposal], objects: _Objects, current: Run
    ) -> Run | None:
        self.failures.update(blamed)
        rest = [proposal for proposal in group if proposal not in blamed]
        return self.apply_safe(rest, objects, current)

    def _bisect(self, group: Sequence[Proposal], objects: _Objects, current: Run, harms: _Harms) -> Run | None:
        """Find the harmful proposals by halving the group, and apply the others. A sole suspect is blamed at once."""
        first_harm = _first_harm_by_unit(harms)
        suspects_by_unit = self._find_suspects(group, first_harm)
        blamed = {suspects[0]: first_harm[unit] for unit, suspects in suspects_by_unit.items() if len(suspects) == 1}
        if blamed:
            return self._retry_without(blamed, group, objects, current)
        if len(group) == 1:
            # As the sole suspect, it would have been blamed for a harm in any unit. So the whole input is harmed.
            self.failures[group[0]] = harms[_WHOLE_INPUT]
            return None

        if suspects_by_unit:
            # Each trial evaluates all units anyway, so the suspects of all are halved at once.
            postponed = {proposal for suspects in suspects_by_unit.values() for proposal in _later_half(suspects)}
        else:
            postponed = set(_later_half(group))
        first_half = [proposal for proposal in group if proposal not in postponed]
        second_half = [proposal for proposal in group if proposal in postponed]

        first_run = self.apply_safe(first_half, objects, current)
        second_run = self.apply_safe(second_half, objects, current)
        return second_run or first_run

    def _draft_with(self, group: Sequence[Proposal]) -> Draft:
        return replace(self.draft, files=with_proposals(self.draft.files, group, self._files))

    def _evaluate_unchanged(self, watched: frozenset[Path]) -> Run:
        return self._evaluate(replace(self.draft, files={}, watched=watched))

    def _find_random_fields(self, watched: frozenset[Path]) -> set[RunDifference]:
        """Return the fields that differ between two renderings of unchanged charts, such as random passwords."""
        charts = {job.file for job in self.draft.readers_of(watched)}
        other_renderings = {key: result for key, result in self.draft.renderings.items() if key.file not in charts}
        draft = replace(self.draft, files={}, watched=watched, renderings=other_renderings)
        return differences(self._unchanged_run(watched), self._evaluate(draft))

    def _find_side_effects(self, after: Run) -> _SideEffects:
        by_unit = defaultdict(list)
        for effect in side_effects(self._baseline, after, partial(self._random_fields, self.draft.watched)):
            by_unit[effect.key.unit].append(effect)
        return by_unit

    def _judge_trial(self, after: Run, effects: _SideEffects) -> _Harms:
        """Return the harmful side effects of a trial or, if there are none, the harms to its answers."""
        if harms := self._judge_side_effects(after, effects):
            return harms
        return self._judge_answers(after)

    def _judge_side_effects(self, after: Run, effects: _SideEffects) -> _Harms:
        """Return the objections of the rules to the first side effect in each unit."""
        harms: _Harms = {}
        for effect, *_ in effects.values():
            user = changed_user(effect, self._baseline, after)
            if objection := self.conditions.judge_place(edited=(), users=[user]):
                harms[effect.key] = objection
        return harms

    def _judge_answers(self, after: Run) -> _Harms:
        """Return the objects that get amounts which the rules object to, or a worse answer."""
        harms: _Harms = {}
        for key, old in self._baseline.answers.items():
            new = after.answers.get(key, old)
            if not is_rewritten(old, new):
                continue
            if reason := self.conditions.judge(old, new.verdict).objection:
                harms[key] = Objection(f"for {old.label}, {reason}", home="unit", is_about_amounts=True)

        for victim, text in find_harms(self._baseline, after, self._rules):
            unit = victim.unit if victim else ""
            harms.setdefault(victim, Objection(f"after the change, {text}", unit=unit))
        return harms

    def _find_suspects(self, group: Sequence[Proposal], units: Iterable[str]) -> dict[str, list[Proposal]]:
        """Return the proposals that can have changed each of these units, in their order."""
        affected_units = {}
        for proposal in group:
            affected_units[proposal] = {job.unit for job in self.draft.readers_of(files_of(proposal))}

        by_unit = {}
        for unit in units:
            # A file that nothing renders is a plain one, and can be in any unit.
            suspects = [
                proposal for proposal in group if unit in affected_units[proposal] or not affected_units[proposal]
            ]
            by_unit[unit] = suspects or list(group)
        return by_unit

    def _blame_for_sharing(
        self, group: Sequence[Proposal], answers: Mapping[Proposal, Answer], after: Run, effects: _SideEffects
    ) -> _Failures:
        """Return the proposals whose lines have other users that the rules protect."""
        first_effects = self._trace_side_effects(group, after, effects)
        blamed = {}
        for proposal in group:
            users = []
            if proposal in first_effects:
                users.append(changed_user(first_effects[proposal], self._baseline, after))
            users += self.unchecked_users.of(answers[proposal], files_of(proposal))
            if not users:
                continue

            if objection := self.conditions.judge_place(edited=(), users=users):
                blamed[proposal] = objection
        return blamed

    def _trace_side_effects(
        self, group: Sequence[Proposal], after: Run, effects: _SideEffects
    ) -> dict[Proposal, RunDifference]:
        """Return the first known side effect of each proposal. A sole suspect has caused all effects in its unit."""
        first_effects: dict[Proposal, RunDifference] = {}
        for unit, suspects in self._find_suspects(group, effects).items():
            for effect in effects[unit]:
                cause = written_change(effect, self._baseline, after)
                for proposal in suspects:
                    if cause in proposal or len(suspects) == 1:
                        first_effects.setdefault(proposal, effect)
        return first_effects

    def _blame_for_harms(
        self, group: Sequence[Proposal], objects: _Objects, after: Run, effects: _SideEffects, harms: _Harms
    ) -> _Failures:
        """Return the proposals for objects that are harmed, or that share their fields or quota with a harmed one."""
        if effects:  # an object may then be harmed by another proposal than its own
            return {}

        short_of_quota = {key for key, answer in after.answers.items() if key in harms and _has_quota_finding(answer)}
        forbidden = self._find_forbidden_fields(group, harms)

        blamed = {}
        for proposal in group:
            affected = list(objects[proposal])
            affected += [key for key, fields in forbidden.items() if fields <= fields_of(proposal)]
            if short_of_quota:  # a person must decide which of several raises gets the room
                for key in objects[proposal]:
                    affected += [neighbour for neighbour in after.sharing_quota(key) if neighbour in short_of_quota]

            objections = [harms[key] for key in affected if key in harms]
            if objections:
                blamed[proposal] = objections[0]
        return blamed

    def _find_forbidden_fields(self, group: Sequence[Proposal], harms: _Harms) -> dict[Key, set[Written]]:
        """Return the fields that a group changes in each object whose amounts must stay."""
        changed_fields = fields_of(*group)
        forbidden = {}
        for key, proposal in self.latest_proposals.items():
            if key not in harms or not harms[key].is_about_amounts:
                continue
            if fields := changed_fields & fields_of(proposal):
                forbidden[key] = fields
        return forbidden


def _first_harm_by_unit(harms: _Harms) -> dict[str, Objection]:
    by_unit = {}
    for key, objection in reversed(harms.items()):  # backwards, so that an earlier harm replaces a later one
        if key is not _WHOLE_INPUT:
            by_unit[key.unit] = objection
    return by_unit


def _later_half(proposals: Sequence[Proposal]) -> Sequence[Proposal]:
    return proposals[len(proposals) // 2 :]


def _blame_for_no_effect(group: Sequence[Proposal], objects: _Objects, before: Run, after: Run) -> _Failures:
    """Return the proposals that fix none of their objects."""
    blamed = {}
    for proposal in group:
        if not any(_is_fixed(key, before, after) for key in objects[proposal]):
            blamed[proposal] = Objection("the change of the file does not have the effect that the object needs")
    return blamed


def _is_fixed(key: Key, before: Run, after: Run) -> bool:
    if key not in before.answers or key not in after.answers:
        return False
    return bool(changes_of(before.answers[key])) and not changes_of(after.answers[key])


def _has_quota_finding(answer: Answer) -> bool:
    return any(quota_of(answer, finding) for finding in answer.findings)


def is_rewritten(old: Answer, new: Answer) -> bool:
    """Whether an amount has changed in the manifest of an object, and not only among the defaults that it gets."""
    paths = (steps_of(amount.path) for amount in moved_amounts(old, new.verdict))
    return any(at(old.subject.value, steps) != at(new.subject.value, steps) for steps in paths)
