"""Keeps a deployed folder that does not render from hiding its LimitRanges and quotas.

Suppose that Flux deploys ``limits`` to the namespace ``shop``, and that this kustomization has a remote resource.
podlaw can still read a LimitRange among its local files. A workload in ``shop`` that this LimitRange would reject is
then not checked. The same goes for a LimitRange in a component that podlaw has not built.

If a patch that podlaw has not applied can move a LimitRange or quota, that object may be in any namespace.
"""

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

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
from podlaw.repositories.dividing.planning import Planner
from podlaw.repositories.dividing.positions import as_unrendered
from podlaw.repositories.dividing.units import UnitReader
from podlaw.repositories.inputs.files import real


class UnrenderedTargets:
    """Finds the constraints that a deployer deploys, but that no unit has as they are deployed."""

    def __init__(self, deployed: Deployed, planner: Planner, reader: UnitReader) -> None:
        self._deployed = deployed
        self._reader = reader
        self._discovery = planner.discovery
        self._patching_parents: dict[str, list[Subject]] = defaultdict(list)
        """The parents whose patches are not applied, by the place of the child."""
        for parent, child in self._list_unpatched_children():
            self._patching_parents[child.place].append(parent)

    def _list_unpatched_children(self) -> Iterator[tuple[Subject, Subject]]:
        for parent, top, target in self._deployed.all_targets():
            if self._deployed.lacks_overlay(top, target) and self._deployed.may_be_from_upstream(top, target):
                for content in self._deployed.read_contents(top, target):
                    yield from ((parent, child) for child in filter(is_deployer, content.objects))

    def list_constraints(self) -> Iterator[Documents]:
        """Yield an owner for each such constraint."""
        for deployer, top, target in self._deployed.all_targets():
            if not self._deployed.may_be_from_upstream(top, target):
                continue
            if self._has_unrendered_part(top, target):
                yield from self._list_unrendered(deployer, top, target)
            if self._deployed.lacks_overlay(top, target) or deployer.place in self._patching_parents:
                yield from self._list_moved(deployer, top, target)

    def _has_unrendered_part(self, top: Path, target: DeployedFolder) -> bool:
        paths = self._deployed.list_target(top, target)
        if not paths:
            return False
        if "components" in target.overlay.settings and self._deployed.lacks_overlay(top, target):
            return True
        if target.is_flux and self._deployed.build_path(top, target) in self._reader.failed_builds:
            return True
        return not self._reader.failed.isdisjoint(paths)

    def _list_unrendered(self, deployer: Subject, top: Path, target: DeployedFolder) -> Iterator[Documents]:
        folder = self._deployed.target_folder(top, target)
        components = items_at(deployer.value, "spec", "components")
        excludes = self._discovery.settings.excludes
        kustomizations = self._discovery.kustomizations.as_flux_builds(folder, components, excludes)
        has_own_patches = any(kustomization.may_change_amounts for kustomization in kustomizations)
        has_own_moves = not _overrides_namespaces(target) and any(item.may_move_objects for item in kustomizations)

        contents = self._deployed.read_contents(top, target)
        read_files = {real(subject.file) for content in contents for subject in content.subjects}
        for written in self._reader.find_constraints(kustomizations):
            if real(written.file) in read_files and not has_own_moves:
                continue
            constraint = _as_deployed(written, target)
            if has_own_moves or self._find_mover(deployer, constraint, lacks_overlay=True):
                constraint = replace(constraint, namespace=EVERYWHERE)
            advice = f"A part of what {deployer.title} deploys is not rendered: correct that, or pipe it to `-f -`"
            may_be_patched = has_own_patches or self._may_be_patched(deployer, constraint)
            yield as_unrendered(constraint, target.path, advice, may_be_patched=may_be_patched, cluster=target.cluster)

    def _list_moved(self, deployer: Subject, top: Path, target: DeployedFolder) -> Iterator[Documents]:
        """Yield the constraints that were read, but in a namespace that they may not stay in."""
        lacks_overlay = self._deployed.lacks_overlay(top, target)
        subjects = (subject for content in self._deployed.read_contents(top, target) for subject in content.subjects)
        for constraint in (subject for subject in subjects if subject.kind in LIMITING):
            if mover := self._find_mover(deployer, constraint, lacks_overlay=lacks_overlay):
                advice = f"{mover.title} may move it to this namespace, and is not checked: {PIPE_FLUX_BUILD}"
                moved = replace(constraint, namespace=EVERYWHERE)
                may_be_patched = self._may_be_patched(deployer, constraint)
                yield as_unrendered(moved, target.path, advice, may_be_patched=may_be_patched, cluster=target.cluster)

    def _find_mover(self, deployer: Subject, constraint: Subject, *, lacks_overlay: bool) -> Subject | None:
        """Return a deployer or its parent, if its unapplied patches may put a constraint into another namespace."""
        if lacks_overlay and may_move(deployer, constraint):
            return deployer
        parents = self._patching_parents.get(deployer.place, ())
        return next((parent for parent in parents if may_move_through(parent, deployer, constraint)), None)

    def _may_be_patched(self, deployer: Subject, constraint: Subject) -> bool:
        if may_patch(deployer, constraint):
            return True
        parents = self._patching_parents.get(deployer.place, ())
        return any(may_patch_through(parent, deployer, constraint) for parent in parents)


def _overrides_namespaces(target: DeployedFolder) -> bool:
    return target.moves_all and bool(target.namespace)


def _as_deployed(constraint: Subject, target: DeployedFolder) -> Subject:
    if _overrides_namespaces(target) or (target.namespace and constraint.has_guessed_namespace):
        return replace(constraint, namespace=target.namespace, has_guessed_namespace=False)
    return constraint
