"""Finds the fixes that are safe together. Each is tried in a draft of the files, which is rendered and evaluated."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from fractions import Fraction
from functools import partial
from pathlib import Path
from typing import NamedTuple

from podlaw.analysis.fixes.preferences import FixRules
from podlaw.answers.advice import size_of
from podlaw.answers.answer import AFTER_ERROR, Answer
from podlaw.fixing.conditions import Objection
from podlaw.fixing.files import WritableFiles
from podlaw.fixing.homes import Homes
from podlaw.fixing.probes import has_effect
from podlaw.fixing.proposals import Computed, NoProposal, Proposal, changes_of, files_of, proposal_for
from podlaw.fixing.review import Key, Run
from podlaw.fixing.trials import Evaluate, ProposalTrials, is_rewritten
from podlaw.manifests.subjects import Written
from podlaw.repositories.drafts import Draft
from podlaw.v1 import policy_pb2 as pb


class Unfixed(NamedTuple):
    """A rejected object that is left as it is, and why.

    ``home`` is where its change belongs, if not at the line of the amount. The fields after it are those of
    :class:`podlaw.fixing.conditions.Judgement`.
    """

    answer: Answer
    reason: str
    home: str = ""
    other_ways: Sequence[pb.AlternativeStep] = ()
    builds_on_slip: bool = False
    effects: Sequence[tuple[str, str]] = ()


class Changed(NamedTuple):
    """The answers about an object before and after the fixes, with the ``effects`` of the rules' judgement."""

    old: Answer
    new: Answer
    effects: list[tuple[str, str]]


@dataclass(slots=True)
class Plan:
    """The new contents of files, the answers before and after them, and the objects that change or are left."""

    before: Run
    after: Run
    draft: Draft
    left: list[Unfixed] = field(default_factory=list)
    changed: list[Changed] = field(default_factory=list)

    @property
    def fixed(self) -> list[Answer]:
        """The former answers about the objects that are no longer rejected."""
        return [change.old for change in self.changed if not change.new.refused]


class FixPlanner:
    """Makes a plan; no file is written.

    ``whole`` evaluates all of the input, and ``selected`` the objects to fix. They are the same function unless the
    user passes ``--changed``. ``folder`` is for temporary copies.
    """

    def __init__(
        self, files: WritableFiles, folder: Path, rules: FixRules, selected: Evaluate, whole: Evaluate
    ) -> None:
        self._files = files
        self._evaluate_selected = selected
        self._evaluate_whole = whole
        self._selects_all = selected is whole
        self._trials = ProposalTrials(files, Draft(folder), rules, whole)

    def plan(self) -> Plan:
        """Try fixes until no further one is safe, so that a plan for its result would be empty."""
        plan = self._start_plan()
        if plan.before.documents.errors:
            plan.left = [Unfixed(answer, AFTER_ERROR) for answer in plan.before.answers.values() if answer.refused]
            return plan

        while True:
            proposals, plan.left = self._propose_fixes(plan.after)
            if not proposals:
                break
            self._trials.watch_charts(files_of(*proposals))
            group = self._choose_group(proposals, plan.after)
            run = self._trials.apply_safe(group, proposals, plan.after)
            if run is not None:
                self._adopt_draft(plan, run)

        if plan.draft.files:
            plan.changed = self._list_changes(plan)
        return plan

    def _start_plan(self) -> Plan:
        """Evaluate the files as they are, and return a plan that changes nothing."""
        draft = self._trials.draft
        run = self._trials.original if self._selects_all else self._evaluate_selected(draft)
        return Plan(before=run, after=run, draft=draft)

    def _propose_fixes(self, run: Run) -> tuple[dict[Proposal, list[Key]], list[Unfixed]]:
        """Return the proposals that are worth a trial, each with its objects, and the rejected objects without one."""
        proposals: dict[Proposal, list[Key]] = defaultdict(list)
        left = []
        for key, answer in run.answers.items():
            if not answer.refused:
                continue
            if not changes_of(answer):
                left.append(Unfixed(answer, "podlaw has no amount to propose; `evaluate` says what is wrong"))
                continue

            outcome = self._propose_fix(key, answer)
            if isinstance(outcome, Objection):
                left.append(self._explain_objection(key, answer, outcome))
            else:
                proposals[outcome].append(key)
        return proposals, left

    def _propose_fix(self, key: Key, answer: Answer) -> Proposal | Objection:
        """Return the changes for an object, or an objection if they have failed a trial or must not be written."""
        trials = self._trials
        probe = partial(has_effect, answer, trials.draft, self._files)
        try:
            proposal = proposal_for(answer, trials.draft, self._files, probe)
        except Computed as reason:
            return Objection(str(reason), home="computation")
        except NoProposal as reason:
            return Objection(str(reason))
        trials.latest_proposals[key] = proposal

        edited = files_of(proposal)
        users = trials.unchecked_users.of(answer, edited)
        if objection := trials.conditions.judge_place(edited, users):
            return objection
        for file in sorted(edited):
            if obstacle := self._files.obstacle(file):
                return Objection(obstacle)
        return trials.failures.get(proposal, proposal)

    def _explain_objection(self, key: Key, answer: Answer, objection: Objection) -> Unfixed:
        """Say why an object stays as it is, and where a person could change it."""
        trials = self._trials
        judgement = trials.conditions.judge(answer, answer.after_changes)
        if judgement.objection and objection.is_about_amounts:  # the second reason would repeat the first
            reason = judgement.objection
        else:
            reason = "; ".join(filter(None, (judgement.objection, objection.reason)))

        proposal = trials.latest_proposals.get(key, frozenset())
        home = Homes(trials.draft, self._files, trials.conditions).find(answer, proposal, objection)
        return Unfixed(answer, reason, home, judgement.other_ways, judgement.builds_on_slip, judgement.effects)

    def _choose_group(self, proposals: Mapping[Proposal, list[Key]], run: Run) -> list[Proposal]:
        """Return proposals to try together: they agree, can be written, and have amounts that the rules allow."""
        group = []
        left_to_user: dict[Proposal, Answer] = {}
        for proposal in self._trials.keep_writable(_choose_compatible(proposals)):
            answers = [run.answers[key] for key in proposals[proposal]]
            if all(map(self._needs_decision, answers)):
                left_to_user[proposal] = answers[0]
            else:
                group.append(proposal)
        self._trials.set_aside(left_to_user)
        return group

    def _needs_decision(self, answer: Answer) -> bool:
        """Whether the rules leave it to a person to give an object the advised amounts."""
        return bool(self._trials.conditions.judge(answer, answer.after_changes).objection)

    def _adopt_draft(self, plan: Plan, run: Run) -> None:
        """Make the draft of a successful trial that of the plan."""
        draft = self._trials.draft
        plan.draft = replace(draft, watched=frozenset())
        if self._selects_all and not draft.watched:
            plan.after = run
        else:  # the trial has more objects than the user asked about
            plan.after = self._evaluate_selected(plan.draft)

        # What has failed so far may be safe on top of the new draft.
        self._trials.failures.clear()

    def _list_changes(self, plan: Plan) -> list[Changed]:
        """Return the rejected objects that a plan rewrites, including those that are not selected."""
        before = self._trials.original
        after = plan.after if self._selects_all else self._evaluate_whole(plan.draft)

        changes = []
        for key, old in before.answers.items():
            new = after.answers.get(key, old)
            if changes_of(old) and is_rewritten(old, new):
                judgement = self._trials.conditions.judge(old, new.verdict)
                changes.append(Changed(old, new, judgement.effects))
        return changes


def _choose_compatible(proposals: Iterable[Proposal]) -> list[Proposal]:
    """Return proposals that agree on each field; larger amounts come first, because they may suffice for the others."""
    new_texts: dict[Written, str] = {}
    chosen = []
    for proposal in sorted(proposals, key=_total_amount, reverse=True):
        has_conflict = any(field in new_texts and new_texts[field] != text for field, text in proposal)
        if not has_conflict:
            new_texts.update(proposal)
            chosen.append(proposal)
    return chosen


def _total_amount(proposal: Proposal) -> Fraction:
    return sum((size_of(change.after) for change in proposal), Fraction())
