"""Makes a unit of each base that only broken overlays include, so that it is checked at all.

If ``web/prod`` is the only overlay of ``web/base`` and does not render, ``web/base`` is rendered on its own.
"""

from collections.abc import Iterable
from pathlib import Path

from podlaw.repositories.dividing.planning import Planner
from podlaw.repositories.dividing.units import UnitReader, Units
from podlaw.repositories.renderers.rendering import RenderJob


def add_bases_of_broken_overlays(units: Units, planner: Planner, reader: UnitReader) -> Units:
    """Return the units with those of the bases that render."""
    covered = set(reader.failed)  # the folders that were tried, or that a working overlay includes
    bases: set[Path] = set()
    broken: list[RenderJob] = []
    for job in units.jobs:
        if job.folder in reader.failed:
            broken.append(job)
            bases.update(_bases_of(job))
        else:
            covered.update(_included_folders(job))

    while waiting := sorted(bases - covered):
        # Take an outermost base first: if it renders, it covers those that it includes.
        outermost = planner.discovery.kustomizations.roots(waiting) or waiting
        folder = outermost[0]
        covered.add(folder)

        plan = planner.plan_folder(folder)
        (job,) = plan.jobs
        (unit,) = reader.render([plan])
        if folder in reader.failed:  # it gets no unit, because the overlay already says what is broken
            bases.update(_bases_of(job))
            continue

        covered.update(_included_folders(job))
        for overlay in broken:
            if folder in _included_folders(overlay):
                reader.stand_ins.setdefault(overlay.folder, []).append(folder)
        units = units.with_plan(plan).with_rendered([unit])
    return units


def _bases_of(job: RenderJob) -> Iterable[Path]:
    return job.kustomizations[0].unpatched_bases if job.kustomizations else ()


def _included_folders(job: RenderJob) -> list[Path]:
    return [kustomization.file.parent for kustomization in job.kustomizations]
