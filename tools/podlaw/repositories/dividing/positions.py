"""Finds what the paths and kustomizations of a repository show about where its objects are deployed."""

from collections import defaultdict
from collections.abc import Container, Iterable, Iterator, Mapping
from dataclasses import replace
from functools import cache

from podlaw.manifests.json_path import text_at
from podlaw.manifests.problems.missing_constraints import EVERYWHERE, MissingConstraints
from podlaw.manifests.reach.positions import Deployments, Positions
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import Subject
from podlaw.repositories.dividing.planning import Planner
from podlaw.repositories.dividing.units import UnitReader, Units
from podlaw.repositories.inputs.folder_names import environments_in, find_common_prefix, is_environment, split_path


def find_positions(units: Units, deployments: Deployments, planner: Planner, reader: UnitReader) -> Positions:
    """Return the positions of the objects of all units."""
    files = {subject.file for unit in units.all for subject in unit.subjects}
    common_names = find_common_prefix(files) if len(files) > 1 else []

    @cache
    def split(path: str) -> list[str]:
        """Leave out the folders around all files: they say nothing, even if one is called `dev`."""
        names = split_path(path)
        length = len(common_names)
        return names[length:] if names[:length] == common_names else names

    def name_environments(paths: Iterable[str]) -> frozenset[str]:
        return frozenset(name for path in paths for name in split(path) if is_environment(name))

    def find_environments(unit: Documents, file: str) -> frozenset[str]:
        if unit.split_from:  # as in `plain files for prod`
            return name_environments([unit.name.removeprefix(f"{unit.split_from} for ")])
        folder, _, _ = unit.name.partition(" ")  # as in `web/prod in cluster eu`
        of_releases = [name_environments([path]) for path in deployments.release_paths.get(unit.name, ())]
        if not all(of_releases):  # such a release may be in any environment
            of_releases = []
        return name_environments([folder, file]).union(*of_releases)

    return Positions(
        deployments=deployments,
        plain_names={unit.name for unit in units.plain},
        with_namespace={plan.name for plan in units.plans if plan.settings.namespace},
        unseen_moves=_find_unseen_moves(units, planner, reader),
        environments=find_environments,
        likely_environments=lambda path: frozenset(environments_in("/".join(split(path)))),
    )


def _find_unseen_moves(units: Units, planner: Planner, reader: UnitReader) -> Mapping[str, set[str]]:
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
