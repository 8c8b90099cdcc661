"""Tells the user where to make a change that podlaw does not write itself.

For an amount in a base that several overlays share, that is "a patch in overlays/prod/kustomization.yaml".
"""

from collections import defaultdict
from collections.abc import Sequence
from pathlib import Path

from podlaw.fixing.files import WritableFiles
from podlaw.fixing.guard import FixGuard, Objection
from podlaw.fixing.origins import copy_around
from podlaw.fixing.proposals import Proposal, files_of
from podlaw.manifests.files.file_decoder import KUSTOMIZATIONS
from podlaw.repositories.dividing.units import PLAIN
from podlaw.repositories.inputs.drafts import Draft, DraftJob
from podlaw.repositories.inputs.files import Files
from podlaw.repositories.renderers.charts import CHART
from podlaw.repositories.renderers.source_maps import location_of
from podlaw.workloads.answer import Answer


class Homes:
    """Turns the kind of place that an objection names, such as ``parent``, into words with the name of a file."""

    def __init__(self, draft: Draft, files: WritableFiles, guard: FixGuard) -> None:
        self._draft = draft
        self._files = files
        self._guard = guard

    def find(self, answer: Answer, proposal: Proposal, objection: Objection) -> str:
        """Return where a change belongs; "" for the line of the amount, which the finding already shows."""
        edited = sorted(files_of(proposal))
        match objection.home:
            case "source":  # the file is generated
                return self._home_for_generated(answer.unit, edited)
            case "parent":  # it is in a downloaded chart
                return self._home_for_fetched(edited)
            case "next":  # it belongs to a released version
                return "the next version"
            case "computation":  # no single line sets the amount
                return "the place that it comes from"

        other_units = {job.unit_name for job in self._draft.readers_of(edited)} - {answer.unit or PLAIN}
        if objection.home == "unit" or objection.unit in other_units:
            return self._home_for_shared(answer.unit, edited, objection)

        # In a chart, trial renderings find lines that the finding could not be traced to.
        source = answer.subject.source
        if source and source.guesses:
            return self._name_lines(proposal)
        return ""

    def _home_for_generated(self, unit: str, edited: Sequence[Path]) -> str:
        """Advise a patch if the kustomization of the unit may be edited, else the source of the generated file."""
        kustomizations = [job.file for job in self._jobs_of(unit) if job.file.name != CHART]
        patch = ""
        if kustomizations and not self._guard.judge_place(kustomizations[:1], dependents=()):
            patch = self._private_place(unit, edited=())
        return patch or f"the source of {self._files.label(edited[0])}"

    def _home_for_fetched(self, edited: Sequence[Path]) -> str:
        """Advise the values of the parent chart or kustomization that has fetched a chart."""
        copies = (copy_around(file, self._files) for file in edited)
        return next((copy.home for copy in copies if copy), "")

    def _home_for_shared(self, unit: str, edited: Sequence[Path], objection: Objection) -> str:
        """Advise a place where the change spares the other users of a file."""
        if place := self._private_place(unit, edited):
            return place
        if objection.is_about_amounts:
            return ""
        return f"{self._files.label(edited[0])} only if that suits all its users, else in a copy"

    def _private_place(self, unit: str, edited: Sequence[Path]) -> str:
        """Name a place for an amount that only one unit gets. Plain files have none, nor has a base of other units."""
        jobs = self._jobs_of(unit)
        if not jobs:
            return ""
        job = jobs[0]

        if job.file.name != CHART:
            readers = self._draft.readers_of([job.file])
            is_base = any(reader.file != job.file for reader in readers)
            # A kustomization has a unit for each namespace or cluster, and a patch would reach all of these.
            has_copies = job.file.name in KUSTOMIZATIONS and any(reader.unit_name != unit for reader in readers)
            return "" if is_base or has_copies else f"a patch in {self._files.label(job.file)}"
        if not job.values:
            return f"a new value or values file beside {self._files.label(job.file.with_name('values.yaml'))}"

        values_file = job.values[-1]  # the last one wins
        if Path(values_file).resolve() in edited:
            return f"{values_file} only if that suits all its users, else in a new value"
        return values_file

    def _name_lines(self, proposal: Proposal) -> str:
        """Return the lines of a proposal, as in ``a.yaml:3, 7 and b.yaml:1``."""
        lines_by_file = defaultdict(set)
        for change in proposal:
            _, line, _ = location_of(Files(), change.written)
            lines_by_file[self._files.label(change.written.file)].add(line)

        places = []
        for file, lines in sorted(lines_by_file.items()):
            numbers = ", ".join(map(str, sorted(lines)))
            places.append(f"{file}:{numbers}")
        return " and ".join(places)

    def _jobs_of(self, unit: str) -> list[DraftJob]:
        return [job for job in self._draft.jobs.values() if job.unit_name == unit]
