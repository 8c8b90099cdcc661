"""Finds the fixes that are safe together. Each is tried in a draft of the files, which is rendered and evaluated."""

from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from fractions import Fraction
from pathlib import Path

from podlaw.answers.advice import size_of
from podlaw.answers.answer import Answer
from podlaw.fixing.files import WritableFiles
from podlaw.fixing.proposals import NoProposal, Proposal, changes_of, proposal_for, with_proposals
from podlaw.fixing.review import Key, Run, harms
from podlaw.manifests.rewriting import RewriteError
from podlaw.manifests.subjects import Written
from podlaw.repositories.drafts import Draft

Evaluate = Callable[[Draft], Run]


@dataclass(slots=True)
class Plan:
    """The new contents of files, the answers before and after them, and why each rejected object is left."""

    before: Run
    after: Run
    draft: Draft
    left: list[tuple[Answer, str]] = field(default_factory=list)

    @property
    def fixed(self) -> list[Answer]:
        """The former answers about the objects whose amounts need no change any more."""
        return [answer for key, answer in self.before.answers.items() if _is_fixed(key, self.before, self.after)]


def _is_fixed(key: Key, before: Run, after: Run) -> bool:
    old, new = before.answers.get(key), after.answers.get(key)
    return old is not None and new is not None and bool(changes_of(old)) and not changes_of(new)


class Planner:
    """Makes a plan; no file is written."""

    def __init__(self, files: WritableFiles, folder: Path, selected: Evaluate, whole: Evaluate | None = None) -> None:
        """Take a temporary folder, what evaluates the objects to fix, and what evaluates all, if there are more."""
        self._files = files
        self._selected = selected
        self._evaluate = whole or selected
        self._draft = Draft(folder)
        self._failures: dict[Proposal, str] = {}

    def plan(self) -> Plan:
        """Try fixes until no further one is safe, so that a plan for its result would be empty."""
        current = self._selected(self._draft)
        plan = Plan(current, current, self._draft)
        if current.documents.errors:
            reason = "part of the input cannot be read, and may contain limits"
            plan.left = [(answer, reason) for answer in current.answers.values() if answer.refused]
            return plan
        is_whole = self._evaluate == self._selected
        state = self._evaluate(self._draft) if not is_whole and self._proposals(plan) else current
        while untried := self._proposals(plan):
            tried = self._try(self._writable(_compatible(untried)), untried, state)
            if tried is not state:
                state, plan.draft = tried, self._draft
                plan.after = state if is_whole else self._selected(self._draft)
                self._failures.clear()
        return plan

    def _proposals(self, plan: Plan) -> dict[Proposal, list[Key]]:
        """Return the proposals that have not failed yet, with their objects; note the other objects as left."""
        proposals: dict[Proposal, list[Key]] = defaultdict(list)
        plan.left = []
        for key, answer in plan.after.answers.items():
            if answer.refused:
                try:
                    proposal = proposal_for(answer, self._draft, self._files)
                except NoProposal as reason:
                    plan.left.append((answer, str(reason)))
                    continue
                if proposal in self._failures:
                    plan.left.append((answer, self._failures[proposal]))
                else:
                    proposals[proposal].append(key)
        return proposals

    def _writable(self, group: Sequence[Proposal]) -> list[Proposal]:
        """Return the proposals that can be written; finding the others needs no evaluation."""
        try:
            with_proposals(self._draft.files, group, self._files)
        except RewriteError as error:
            if len(group) > 1:
                return [*self._writable(group[: len(group) // 2]), *self._writable(group[len(group) // 2 :])]
            self._failures[group[0]] = str(error)
            return []
        return list(group)

    def _try(self, group: Sequence[Proposal], objects: Mapping[Proposal, list[Key]], state: Run) -> Run:
        """Add a group of proposals to the draft, or those of them that do no harm; return the answers after that."""
        if not group:
            return state
        try:
            draft = replace(self._draft, files=with_proposals(self._draft.files, group, self._files))
            after = self._evaluate(draft)
            failure = next((f"after the change, {harm}" for harm in harms(state, after)), "")
            if not all(any(_is_fixed(key, state, after) for key in objects[proposal]) for proposal in group):
                failure = failure or "the change of the file does not have the effect that the object needs"
        except RewriteError as error:
            failure = str(error)
        if not failure:
            self._draft = draft
            return after
        if len(group) == 1:
            self._failures[group[0]] = failure
            return state
        middle = len(group) // 2
        return self._try(group[middle:], objects, self._try(group[:middle], objects, state))


def _compatible(proposals: Mapping[Proposal, list[Key]]) -> list[Proposal]:
    """Return proposals that agree on each field; larger amounts come first, because they may suffice for the others."""

    def size(proposal: Proposal) -> Fraction:
        return sum((size_of(change.after) for change in proposal), Fraction())

    texts: dict[Written, str] = {}
    chosen = []
    for proposal in sorted(proposals, key=size, reverse=True):
        if all(texts.get(written, after) == after for written, after in proposal):
            texts.update(proposal)
            chosen.append(proposal)
    return chosen
