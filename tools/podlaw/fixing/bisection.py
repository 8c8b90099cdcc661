"""Separates the safe proposals from the harmful ones, in few trials.

A trial renders and evaluates the whole input, so many proposals are tried at once. Take four proposals for one chart:

    A B C D   D changes a line that another object uses, so it is dropped.
    A B C     The chart gives a new warning, but no proposal can be blamed. The group is halved.
    A         Nothing gets worse, so A joins the draft. All later trials include it.
    B C       The warning is back, and the group is halved again.
    B         The warning is still there. B is the only suspect, so it is dropped.
    C         C joins the draft.
"""

from collections.abc import Sequence
from typing import NamedTuple

from podlaw.fixing.blame import Failures, Review, Reviewer, find_suspects
from podlaw.fixing.guard import Objection
from podlaw.fixing.harms import Harms
from podlaw.fixing.proposals import Proposal
from podlaw.fixing.trials import Trial, TrialRunner
from podlaw.manifests.editing.rewriting import RewriteError
from podlaw.repositories.inputs.drafts import Draft

Group = Sequence[Proposal]


class Selection(NamedTuple):
    """The last successful trial, whose draft has all safe proposals; and why the others were dropped."""

    success: Trial | None
    failures: Failures


def select_safe(proposals: Group, draft: Draft, runner: TrialRunner, reviewer: Reviewer) -> Selection:
    """Try proposals on top of a draft, until each is either part of a successful trial or has failed."""
    success = None
    failures: Failures = {}
    pending = [proposals]
    while pending:
        group = pending.pop()
        if not group:
            continue

        try:
            trial = runner.run(draft, group)
        except RewriteError as error:
            review = Review(blamed={}, harms=Harms(to_input=Objection(str(error))))
        else:
            review = reviewer.review(trial)
            if not review.blamed and not review.harms:
                success = trial
                draft = trial.draft
                continue

        blamed = review.blamed or _blame_sole_suspects(draft, group, review.harms)
        if blamed:
            failures |= blamed
            pending.append([proposal for proposal in group if proposal not in blamed])
        else:
            first_half, second_half = _halve(draft, group, review.harms)
            pending += [second_half, first_half]  # the last one is tried next
    return Selection(success, failures)


def _blame_sole_suspects(draft: Draft, group: Group, harms: Harms) -> Failures:
    """Return each proposal that alone can have harmed a unit or, if no unit is harmed, the input as a whole."""
    first_harms = harms.first_by_unit()
    if not first_harms and harms.to_input and len(group) == 1:
        return {group[0]: harms.to_input}
    suspects_by_unit = find_suspects(draft, group, first_harms.keys())
    return {suspects[0]: first_harms[unit] for unit, suspects in suspects_by_unit.items() if len(suspects) == 1}


def _halve(draft: Draft, group: Group, harms: Harms) -> tuple[Group, Group]:
    """Split a group in two. Each trial evaluates all units anyway, so the suspects of all are halved at once."""
    suspects_by_unit = find_suspects(draft, group, harms.first_by_unit().keys())
    postponed: set[Proposal] = set()
    for suspects in suspects_by_unit.values() or [group]:
        middle = len(suspects) // 2
        postponed.update(suspects[middle:])

    first_half = [proposal for proposal in group if proposal not in postponed]
    second_half = [proposal for proposal in group if proposal in postponed]
    return first_half, second_half
