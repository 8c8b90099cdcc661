"""Tries a group of proposals: writes them into a draft, and renders and evaluates the whole input with it."""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from functools import cache, partial
from pathlib import Path
from typing import NamedTuple

from podlaw.engine.values.grouping import grouped
from podlaw.fixing.files import WritableFiles
from podlaw.fixing.guard import Objection
from podlaw.fixing.proposals import Proposal, with_proposals
from podlaw.fixing.runs import Run
from podlaw.fixing.side_effects import RunDifference, differences, find_side_effects
from podlaw.manifests.editing.rewriting import RewriteError
from podlaw.repositories.inputs.drafts import Draft
from podlaw.repositories.renderers.charts import CHART

Evaluate = Callable[[Draft], Run]


class Trial(NamedTuple):
    """A group of proposals, the draft that includes them, and what comes of it."""

    group: Sequence[Proposal]
    draft: Draft
    baseline: Run
    """The run of the unchanged files. Each trial is compared with it, so small changes cannot add up to a large one."""
    after: Run
    side_effects: Mapping[str, list[RunDifference]]
    """The fields that change although no rejection asks for it, by unit."""


class TrialRunner:
    """Runs the trials of one input. ``unchanged`` is the draft without any proposal."""

    def __init__(self, files: WritableFiles, unchanged: Draft, evaluate: Evaluate) -> None:
        self._files = files
        self._unchanged = unchanged
        self._evaluate = evaluate
        # Both depend on the charts that a draft watches; see `watch_charts`.
        self._baseline = cache(self._evaluate_unchanged)
        self._random_fields = cache(self._find_random_fields)

    @property
    def original(self) -> Run:
        """The run of the files as they are."""
        return self._baseline(frozenset())

    def run(self, base: Draft, group: Sequence[Proposal]) -> Trial:
        """Try proposals on top of a draft; raise ``RewriteError`` if they cannot be written together."""
        draft = replace(base, files=with_proposals(base.files, group, self._files))
        after = self._evaluate(draft)
        baseline = self._baseline(draft.watched)

        effects = find_side_effects(baseline, after, partial(self._random_fields, draft.watched))
        effects_by_unit = grouped(effects, key=lambda effect: effect.key.unit)
        return Trial(group, draft, baseline, after, effects_by_unit)

    def find_unwritable(self, base: Draft, group: Sequence[Proposal]) -> dict[Proposal, Objection]:
        """Return the proposals that cannot be written into a draft, and why. This needs no evaluation."""
        try:
            with_proposals(base.files, group, self._files)
        except RewriteError as error:
            if len(group) == 1:
                return {group[0]: Objection(str(error))}
            middle = len(group) // 2
            return self.find_unwritable(base, group[:middle]) | self.find_unwritable(base, group[middle:])
        return {}

    def _evaluate_unchanged(self, watched: frozenset[Path]) -> Run:
        return self._evaluate(replace(self._unchanged, watched=watched))

    def _find_random_fields(self, watched: frozenset[Path]) -> set[RunDifference]:
        """Return the fields that differ between two renderings of unchanged charts, such as random passwords."""
        charts = {job.file for job in self._unchanged.readers_of(watched)}
        other_renderings = {key: result for key, result in self._unchanged.renderings.items() if key.file not in charts}
        draft = replace(self._unchanged, watched=watched, renderings=other_renderings)
        return differences(self._baseline(watched), self._evaluate(draft))


def watch_charts(draft: Draft, edited: Collection[Path]) -> Draft:
    """Return a draft that renders the charts of these files with all their values files, also those of no unit."""
    charts = [job for job in draft.jobs.values() if job.file.name == CHART]
    chart_files = {file for chart in charts for file in edited if chart.reads(file)}
    return replace(draft, watched=draft.watched | chart_files)
