"""Finds the fixes that are safe together. Each is tried in a draft of the files, which is rendered and evaluated."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from fractions import Fraction
from functools import cached_property
from pathlib import Path
from typing import Final, NamedTuple

from podlaw.analysis.fixes.preferences import FixRules
from podlaw.fixing.bisection import Selection, select_safe
from podlaw.fixing.blame import Failures, Reviewer
from podlaw.fixing.dependents import UncheckedDependents
from podlaw.fixing.files import WritableFiles
from podlaw.fixing.guard import Effect, FixGuard, Judgement, Objection, rewritten_amounts
from podlaw.fixing.homes import Homes
from podlaw.fixing.proposals import Computed, NoProposal, Proposal, files_of, proposal_for
from podlaw.fixing.runs import AnswerKey, Run
from podlaw.fixing.trials import Evaluate, Trial, TrialRunner, watch_charts
from podlaw.manifests.editing.rewriting import RewriteError
from podlaw.manifests.units.subjects import FieldInFile
from podlaw.repositories.inputs.drafts import Draft
from podlaw.workloads.advice import size_of
from podlaw.workloads.answer import AFTER_ERROR, Answer, changes_of

_LEFT_TO_USER: Final = Objection(reason="")
"""Has no reason of its own, because ``_explain_objection`` gets that from the rules."""


class Unfixed(NamedTuple):
    """A rejected object that is left as it is, and why.

    ``home`` is where its change belongs, if not at the line of the amount.
    """

    answer: Answer
    reason: str
    home: str = ""
    judgement: Judgement = Judgement()


class Changed(NamedTuple):
    """The answers about an object before and after the fixes, with the ``effects`` of the rules' judgement."""

    old: Answer
    new: Answer
    effects: Sequence[Effect]


@dataclass(slots=True)
class Plan:
    """The new contents of files, the answers before and after them, and the objects that change or stay unfixed."""

    before: Run
    after: Run
    draft: Draft
    unfixed: list[Unfixed] = field(default_factory=list)
    changed: list[Changed] = field(default_factory=list)

    @property
    def fixed(self) -> list[Answer]:
        """The former answers about the objects that are no longer rejected."""
        return [change.old for change in self.changed if not change.new.refused]


class FixPlanner:
    """Makes a plan; no file is written. ``folder`` is for temporary copies."""

    def __init__(self, files: WritableFiles, folder: Path, rules: FixRules, evaluate: Evaluate) -> None:
        self._files = files
        self._evaluate = evaluate
        self._rules = rules
        self._draft = Draft(folder)  # it gains the proposals that prove safe
        self._runner = TrialRunner(files, self._draft, evaluate)
        self._latest_proposals: dict[AnswerKey, Proposal] = {}

    @cached_property
    def _guard(self) -> FixGuard:
        return FixGuard(self._rules, self._files, self._runner.original)

    @cached_property
    def _unchecked(self) -> UncheckedDependents:
        return UncheckedDependents(self._runner.original, self._draft)

    def plan(self) -> Plan:
        """Try fixes until no further one is safe, so that a plan for its result would be empty."""
        before = self._runner.original
        plan = Plan(before=before, after=before, draft=self._draft)
        if before.documents.errors:
            plan.unfixed = [Unfixed(answer, AFTER_ERROR) for answer in before.answers.values() if answer.refused]
            return plan

        # The loop ends, because each round fixes an object, or adds a failure, which is not proposed again.
        failures: Failures = {}
        while True:
            proposals, plan.unfixed = self._propose_fixes(plan.after, failures)
            if not proposals:
                break
            self._draft = watch_charts(self._draft, files_of(*proposals))
            selection = self._try_proposals(proposals, plan.after)
            if selection.success is None:
                failures |= selection.failures
            else:
                self._adopt_draft(plan, selection.success)
                failures = {}  # what has failed so far may be safe on top of the new draft

        if plan.draft.files:
            plan.changed = self._list_changes(plan)
        return plan

    def _propose_fixes(self, run: Run, failures: Failures) -> tuple[dict[Proposal, list[AnswerKey]], list[Unfixed]]:
        """Return the proposals that are worth a trial, each with its objects, and the rejected objects without one."""
        proposals: dict[Proposal, list[AnswerKey]] = defaultdict(list)
        unfixed = []
        for key, answer in run.answers.items():
            if not answer.refused:
                continue
            if not changes_of(answer):
                unfixed.append(Unfixed(answer, "podlaw has no amount to propose; `evaluate` says what is wrong"))
                continue

            outcome = self._propose_fix(key, answer, failures)
            if isinstance(outcome, Objection):
                unfixed.append(self._explain_objection(key, answer, outcome))
            else:
                proposals[outcome].append(key)
        return proposals, unfixed

    def _propose_fix(self, key: AnswerKey, answer: Answer, failures: Failures) -> Proposal | Objection:
        """Return the changes for an object, or an objection if they have failed a trial or must not be written."""
        try:
            proposal = proposal_for(answer, self._draft, self._files)
        except Computed as reason:
            return Objection(str(reason), home="computation")
        except NoProposal as reason:
            return Objection(str(reason))
        self._latest_proposals[key] = proposal

        edited = files_of(proposal)
        dependents = self._unchecked.of(answer, edited)
        if objection := self._guard.judge_place(edited, dependents):
            return objection
        for file in sorted(edited):
            if obstacle := self._files.obstacle(file):
                return Objection(obstacle)
        return failures.get(proposal, proposal)

    def _explain_objection(self, key: AnswerKey, answer: Answer, objection: Objection) -> Unfixed:
        """Say why an object stays as it is, and where a person could change it."""
        judgement = self._guard.judge(answer, answer.after_changes)
        if judgement.objection and objection.is_about_amounts:  # the second reason would repeat the first
            reason = judgement.objection
        else:
            reason = "; ".join(filter(None, (judgement.objection, objection.reason)))

        proposal = self._latest_proposals.get(key, frozenset())
        home = Homes(self._draft, self._files, self._guard).find(answer, proposal, objection)
        return Unfixed(answer, reason, home, judgement)

    def _try_proposals(self, proposals: Mapping[Proposal, list[AnswerKey]], run: Run) -> Selection:
        """Try the proposals that agree, can be written, and have amounts that the rules allow."""
        compatible = _choose_compatible(proposals)
        unwritable = self._runner.find_unwritable(self._draft, compatible)
        allowed = []
        left_to_user = []
        for proposal in compatible:
            if proposal in unwritable:
                continue
            if all(self._needs_decision(run.answers[key]) for key in proposals[proposal]):
                left_to_user.append(proposal)
            else:
                allowed.append(proposal)

        reviewer = Reviewer(self._guard, self._unchecked, run, proposals, self._latest_proposals)
        undecided = self._leave_to_user(left_to_user, reviewer)
        success, harmful = select_safe(allowed, self._draft, self._runner, reviewer)
        return Selection(success, unwritable | undecided | harmful)

    def _leave_to_user(self, proposals: Sequence[Proposal], reviewer: Reviewer) -> Failures:
        """Return as failures the proposals whose amounts a person must decide on.

        Those in rendered files still get one trial, since the user must not be sent to a line that other objects use.
        """
        failures = dict.fromkeys(proposals, _LEFT_TO_USER)
        if rendered := [proposal for proposal in proposals if self._draft.readers_of(files_of(proposal))]:
            with suppress(RewriteError):
                failures |= reviewer.blame_for_sharing(self._runner.run(self._draft, rendered))
        return failures

    def _needs_decision(self, answer: Answer) -> bool:
        """Whether the rules leave it to a person to give an object the advised amounts."""
        return bool(self._guard.judge(answer, answer.after_changes).objection)

    def _adopt_draft(self, plan: Plan, trial: Trial) -> None:
        """Make the draft of a successful trial that of the plan."""
        self._draft = trial.draft
        plan.draft = replace(trial.draft, watched=frozenset())
        # A trial that watches charts also has their variants.
        plan.after = self._evaluate(plan.draft) if trial.draft.watched else trial.after

    def _list_changes(self, plan: Plan) -> list[Changed]:
        """Return the rejected objects that a plan rewrites."""
        changes = []
        for key, old in plan.before.answers.items():
            new = plan.after.answers.get(key, old)
            if changes_of(old) and rewritten_amounts(old, new):
                judgement = self._guard.judge(old, new.verdict)
                changes.append(Changed(old, new, judgement.effects))
        return changes


def _choose_compatible(proposals: Iterable[Proposal]) -> list[Proposal]:
    """Return proposals that agree on each field; larger amounts come first, because they may suffice for the others."""
    new_texts: dict[FieldInFile, str] = {}
    chosen = []
    for proposal in sorted(proposals, key=_total_amount, reverse=True):
        has_conflict = any(field in new_texts and new_texts[field] != text for field, text in proposal)
        if not has_conflict:
            new_texts.update(proposal)
            chosen.append(proposal)
    return chosen


def _total_amount(proposal: Proposal) -> Fraction:
    return sum((size_of(change.after) for change in proposal), Fraction())
