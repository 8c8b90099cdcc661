"""Finds what kustomizations may do in steps that podlaw has not run."""

from collections import defaultdict
from collections.abc import Container, Iterator, Mapping
from dataclasses import replace

from podlaw.manifests.json_path import text_at
from podlaw.manifests.problems.missing_constraints import EVERYWHERE, MissingConstraints
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import Subject
from podlaw.repositories.dividing.planning import Planner
from podlaw.repositories.dividing.units import UnitReader, Units


def find_unseen_moves(units: Units, planner: Planner, reader: UnitReader) -> Mapping[str, set[str]]:
    """Return the namespaces that the objects of a unit may get in a step of Kustomize that podlaw has not run."""
    moves = defaultdict(set)
    for job in units.jobs:
        if job.delivery.overrides and job.kustomizations and job.kustomizations[0].may_move_objects_last:
            moves[job.settings.name].add(EVERYWHERE)

        namespaces = {text_at(kustomization.fields, "namespace") for kustomization in job.kustomizations} - {""}
        for base in reader.stand_ins.get(job.folder, ()):  # it is checked in place of an overlay that does not render
            moves[planner.files.label(base)] |= namespaces
    return moves


def list_unrendered_constraints(
    units: Units, reader: UnitReader, planner: Planner, known_files: Container[str]
) -> Iterator[Documents]:
    """Yield each constraint in a kustomization that does not render, unless it is in one of the ``known_files``."""
    for job in units.jobs:
        if job.folder not in reader.failed:
            continue
        name = planner.files.label(job.folder)
        may_be_patched = any(kustomization.may_change_amounts for kustomization in job.kustomizations)
        may_be_moved = any(kustomization.may_move_objects for kustomization in job.kustomizations)
        for written in reader.find_constraints(job.kustomizations):
            if written.file not in known_files:
                constraint = replace(written, namespace=EVERYWHERE) if may_be_moved else written
                advice = f"Kustomization {name} is not rendered: correct that first"
                yield as_unrendered(constraint, name, advice, may_be_patched=may_be_patched)


def as_unrendered(
    constraint: Subject, folder: str, advice: str, *, may_be_patched: bool, cluster: str = ""
) -> Documents:
    """Return an owner for a constraint that was only read from its file. With patches, its content is unknown."""
    owner = Documents(
        name=folder, subjects=[replace(constraint, unchecked=advice)], clusters=frozenset({cluster} - {""})
    )
    if may_be_patched:
        namespace = EVERYWHERE if constraint.has_guessed_namespace else constraint.namespace
        reason = f"{constraint.kind} {constraint.name} in {constraint.file} may apply to it, with patches"
        owner.missing_constraints.append(MissingConstraints(namespace, reason, constraint.file, advice=advice))
    return owner
