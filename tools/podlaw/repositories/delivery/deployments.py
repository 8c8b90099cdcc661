"""Tells what Argo CD and Flux prove about the cluster and namespace of each object, and what they leave open.

the object                                              so it may be
has a deployer that belongs to no cluster, or none      in any cluster
is in a folder that a path with a variable may lead to  in any cluster, and in that deployer's namespace
has a deployer in a kustomization that does not render  in any cluster, and in that deployer's namespace
was not read into the namespace of its deployer         in that namespace too
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from itertools import chain
from pathlib import Path

from podlaw.manifests.problems.missing_constraints import EVERYWHERE
from podlaw.manifests.problems.variables import VARIABLE
from podlaw.manifests.reach.positions import Deployments, origin_of
from podlaw.manifests.units.subjects import LIMITING, Source, Subject
from podlaw.repositories.delivery.deployed import Deployed, folder_at
from podlaw.repositories.delivery.routes import Route, Routes, find_routes
from podlaw.repositories.deployers.gitops import DEPLOYER_GROUPS, Content, DeployedFolder, is_deployer
from podlaw.repositories.deployers.helm_releases import find_releases, is_helm_release
from podlaw.repositories.deployers.target_namespaces import moved_subjects
from podlaw.repositories.dividing.units import UnitReader, Units
from podlaw.repositories.inputs.files import Files, is_within, mentions, real
from podlaw.repositories.inputs.sources import walk


def find_deployments(deployed: Deployed, units: Units, reader: UnitReader) -> Deployments:
    """Return what the deployers of the units show, including those in kustomizations that do not render."""
    deployments = Deployments(are_different=deployed.are_different, seem_different=deployed.seem_different)
    routes = find_routes(deployed)
    _note_clusters(deployed, routes, deployments)
    for content in chain.from_iterable(deployed.contents.values()):
        if namespaces := _list_target_namespaces(routes.get(content.path, ())):
            deployments.target_namespaces |= dict.fromkeys(map(origin_of, content.subjects), namespaces)
    for chart, releases in find_releases(units.all).items():
        for content in deployed.contents.get(chart, ()):
            installing = [release for release in releases if release.matches(content.settings)] or releases
            deployments.release_paths[content.unit.name] += (release.path for release in installing)

    _note_unfollowed_targets(deployed, reader, deployments)
    _note_moved_templates(deployed, units, deployments)
    _note_unrendered_deployers(deployed, _list_unrendered_deployers(units, reader), deployments)
    return deployments


def _note_unfollowed_targets(deployed: Deployed, reader: UnitReader, deployments: Deployments) -> None:
    for _, target in deployed.all_targets():
        if not deployed.may_be_from_upstream(target):
            continue
        for content in (*deployed.read_contents(target), *deployed.list_stand_ins(target, reader.stand_ins)):
            _note_moves(content, target, reader.namespace, deployments)
        for content in _list_possible_constraints(deployed, target):
            _note_unseen_route(content, target, deployments)


def _note_moved_templates(deployed: Deployed, units: Units, deployments: Deployments) -> None:
    templates = defaultdict(list)
    for missing in {missing for unit in units.all for missing in unit.missing_constraints}:
        if missing.written_namespace is not None:
            templates[real(missing.file)].append(missing)

    for _, target in deployed.all_targets() if templates else ():
        paths = deployed.list_target(target) if target.namespace and deployed.may_be_from_upstream(target) else ()
        for missing in (missing for path in paths for missing in templates.get(path, ())):
            if target.moves_all or not missing.written_namespace:
                deployments.namespaces_of_files[missing.file].add(target.namespace)


def _note_unrendered_deployers(
    deployed: Deployed, deployers: Iterable[tuple[Subject, bool]], deployments: Deployments
) -> None:
    for deployer, may_be_patched in deployers:
        for written in deployed.read_targets(deployer):
            target = written._replace(namespace=EVERYWHERE) if may_be_patched else written
            for content in deployed.read_contents(written) if deployed.may_be_from_upstream(written) else ():
                _note_unseen_route(content, target, deployments)


def _list_target_namespaces(routes: Iterable[Route]) -> set[str]:
    """Return the namespaces that some routes name; none if one may leave the namespace to something else."""
    selected = [route for route in routes if route.is_selected]
    for route in selected:
        # A HelmRelease installs into its own namespace, which may only be assumed.
        is_assumed = route.target.namespace == "default" and is_helm_release(route.deployer)
        if not route.target.namespace or route.has_unknown_source or is_assumed:
            return set()
    return {route.target.namespace for route in selected}


def _note_clusters(deployed: Deployed, routes: Routes, deployments: Deployments) -> None:
    certain = {(id(content), cluster) for content, cluster in deployed.destinations(only_certain=True)}
    for content, cluster in deployed.destinations():
        for origin in map(origin_of, content.subjects):
            deployments.with_deployer.add(origin)
            if (id(content), cluster) not in certain:
                deployments.guessed_clusters[origin].add(cluster)

    # A plain file without a deployer has the cluster of the other files in its unit, but that is a guess.
    for content in chain.from_iterable(deployed.contents.values()):
        if content.path not in routes:
            for origin in map(origin_of, content.subjects):
                deployments.guessed_clusters[origin] |= content.unit.clusters


def _note_moves(content: Content, target: DeployedFolder, option: str, deployments: Deployments) -> None:
    is_placed = content.namespace not in ("", option)  # the namespace of a unit wins over a deployer, but not ``-n``
    for subject in moved_subjects(content, target):
        if subject.kind in LIMITING or not is_placed:
            deployments.further_namespaces[origin_of(subject)].add(target.namespace)


def _note_unseen_route(content: Content, target: DeployedFolder, deployments: Deployments) -> None:
    """Note that a target may deploy a content, although that was not read for it."""
    for subject in content.subjects:
        deployments.guessed_clusters.setdefault(origin_of(subject), set())
    for subject in moved_subjects(content, target):
        deployments.further_namespaces[origin_of(subject)].add(target.namespace)


def _list_possible_constraints(deployed: Deployed, target: DeployedFolder) -> Iterator[Content]:
    """Yield the constraints in the files that a target may deploy, if podlaw cannot follow its path."""
    if folders := _list_possible_folders(deployed, target):
        for content in chain.from_iterable(deployed.contents.values()):
            constraints = (subject for subject in content.subjects if subject.kind in LIMITING)
            if inside := [subject for subject in constraints if is_within(real(subject.file), folders)]:
                yield content._replace(subjects=inside)


def _list_possible_folders(deployed: Deployed, target: DeployedFolder) -> set[Path]:
    """Return the folders that hold a target whose path has a variable, or that is a base or has a chart or a link."""
    if not target.path or not deployed.may_be_from_checkout(target):
        return set()
    if variable := VARIABLE.search(target.path):
        before_variable = target.path[: variable.start()]
        known_path, _, _ = before_variable.rpartition("/")
        return {folder_at(target.top, known_path)}

    folder = target.folder
    if deployed.read_paths_of(target) or not folder.is_relative_to(target.top):
        return set()
    if folder == target.top and not deployed.is_own_source(target):  # any repository has the path `.`
        return set()
    return {folder, *map(real, walk(folder, ()).links)}


def _list_unrendered_deployers(units: Units, reader: UnitReader) -> Iterator[tuple[Subject, bool]]:
    """Yield each deployer in a kustomization that does not render, and whether a patch may set its namespace."""
    for job in units.jobs:
        if job.folder not in reader.failed:
            continue
        settings = (file for item in job.kustomizations for file in (item.file, *item.other_files))
        may_be_patched = any(mentions(file, ("targetNamespace", "destination")) for file in settings)
        resources = (file for kustomization in job.kustomizations for file in kustomization.resources)
        for deployer in _read_deployers(resources, reader):
            yield deployer, may_be_patched


def _read_deployers(files: Iterable[Path], reader: UnitReader) -> Iterator[Subject]:
    for file in files:
        if mentions(file, DEPLOYER_GROUPS):
            yield from filter(is_deployer, reader.read_alone(Source(str(file), Files.data(file))).state.objects)
