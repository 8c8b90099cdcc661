"""Keeps a deployed folder that does not render from hiding its LimitRanges and quotas.

Suppose that Flux deploys ``limits`` to the namespace ``shop``, and that this kustomization has a remote resource.
podlaw can still read a LimitRange among its local files. A workload in ``shop`` that this LimitRange would reject is
then not checked. The same goes for a LimitRange in a component that podlaw has not built.

If a patch that podlaw has not applied can move a LimitRange or quota, that object may be in any namespace.
"""

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import replace

from podlaw.manifests.json_path import items_at
from podlaw.manifests.problems.missing_constraints import EVERYWHERE
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import LIMITING, Subject
from podlaw.repositories.delivery.deployed import Deployed
from podlaw.repositories.delivery.patched_children import (
    PIPE_FLUX_BUILD,
    may_move,
    may_move_through,
    may_patch,
    may_patch_through,
)
from podlaw.repositories.deployers.gitops import DeployedFolder, is_deployer
from podlaw.repositories.dividing.positions import as_unrendered
from podlaw.repositories.dividing.units import UnitReader
from podlaw.repositories.inputs.files import real
from podlaw.repositories.renderers.discovery import Discovery


def list_hidden_constraints(deployed: Deployed, discovery: Discovery, reader: UnitReader) -> Iterator[Documents]:
    """Yield an owner for each constraint that a deployer deploys, but that no unit has as it is deployed."""
    parents = _find_patching_parents(deployed)
    for deployer, target in deployed.all_targets():
        if deployed.may_be_from_upstream(target):
            folder = _Folder(deployed, target, deployer, parents[deployer.place])
            if folder.has_unrendered_part(reader):
                yield from folder.list_unrendered(discovery, reader)
            yield from folder.list_moved()


def _find_patching_parents(deployed: Deployed) -> defaultdict[str, list[Subject]]:
    """Return the deployers whose patches are not applied, by the place of each deployer that they deploy."""
    parents = defaultdict(list)
    for parent, target in deployed.all_targets():
        if deployed.lacks_overlay(target) and deployed.may_be_from_upstream(target):
            for content in deployed.read_contents(target):
                for child in filter(is_deployer, content.objects):
                    parents[child.place].append(parent)
    return parents


class _Folder:
    """A folder with its deployer, and with the ``parents`` that may patch that deployer."""

    def __init__(self, deployed: Deployed, target: DeployedFolder, deployer: Subject, parents: list[Subject]) -> None:
        self._target = target
        self._deployer = deployer
        self._parents = parents
        self._paths = deployed.list_target(target)
        self._lacks_overlay = deployed.lacks_overlay(target)
        self._subjects = [subject for content in deployed.read_contents(target) for subject in content.subjects]

    def has_unrendered_part(self, reader: UnitReader) -> bool:
        """Whether a component was not built, or the folder or something in it does not render."""
        lacks_components = self._lacks_overlay and "components" in self._target.overlay.settings
        has_failed_build = self._target.is_flux and self._target.build_path in reader.failed_builds
        return bool(self._paths) and (lacks_components or has_failed_build or not reader.failed.isdisjoint(self._paths))

    def list_unrendered(self, discovery: Discovery, reader: UnitReader) -> Iterator[Documents]:
        """Yield the constraints in its files that no unit has, or that one of its kustomizations may move."""
        components = items_at(self._deployer.value, "spec", "components")
        excludes = discovery.settings.excludes
        kustomizations = discovery.kustomizations.as_flux_builds(self._target.folder, components, excludes)
        namespace = self._target.namespace
        overrides_namespaces = bool(namespace) and self._target.moves_all
        has_own_moves = not overrides_namespaces and any(item.may_move_objects for item in kustomizations)
        has_own_patches = any(item.may_change_amounts for item in kustomizations)
        read_files = {real(subject.file) for subject in self._subjects}
        advice = f"A part of what {self._deployer.title} deploys is not rendered: correct that, or pipe it to `-f -`"

        for written in reader.find_constraints(kustomizations):
            if real(written.file) in read_files and not has_own_moves:
                continue
            constraint = written
            if overrides_namespaces or (namespace and written.has_guessed_namespace):
                constraint = replace(written, namespace=namespace, has_guessed_namespace=False)
            if has_own_moves or self._find_mover(constraint, lacks_patches=True):
                constraint = replace(constraint, namespace=EVERYWHERE)
            yield self._as_owner(constraint, advice, may_be_patched=has_own_patches or self._may_patch(constraint))

    def list_moved(self) -> Iterator[Documents]:
        """Yield the constraints that were read, but in a namespace that they may not stay in."""
        for constraint in (subject for subject in self._subjects if subject.kind in LIMITING):
            if mover := self._find_mover(constraint, lacks_patches=self._lacks_overlay):
                advice = f"{mover.title} may move it to this namespace, and is not checked: {PIPE_FLUX_BUILD}"
                moved = replace(constraint, namespace=EVERYWHERE)
                yield self._as_owner(moved, advice, may_be_patched=self._may_patch(constraint))

    def _find_mover(self, constraint: Subject, *, lacks_patches: bool) -> Subject | None:
        """Return the deployer or a parent, if its unapplied patches may put a constraint into another namespace."""
        if lacks_patches and may_move(self._deployer, constraint):
            return self._deployer
        return next((parent for parent in self._parents if may_move_through(parent, self._deployer, constraint)), None)

    def _may_patch(self, constraint: Subject) -> bool:
        through_parent = any(may_patch_through(parent, self._deployer, constraint) for parent in self._parents)
        return through_parent or may_patch(self._deployer, constraint)

    def _as_owner(self, constraint: Subject, advice: str, *, may_be_patched: bool) -> Documents:
        target = self._target
        return as_unrendered(constraint, target.path, advice, may_be_patched=may_be_patched, cluster=target.cluster)
