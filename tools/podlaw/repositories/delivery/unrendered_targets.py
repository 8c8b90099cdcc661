"""Keeps a deployed folder that does not render from hiding its LimitRanges and quotas.

Suppose that Flux deploys ``limits`` to the namespace ``shop``, and that this kustomization has a remote resource.
podlaw can still read a LimitRange among its local files. A workload in ``shop`` that this LimitRange would reject is
then not checked. The same goes for a LimitRange in a component that podlaw has not built.

If a patch that podlaw has not applied can move a LimitRange or quota, that object may be in any namespace.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import replace
from pathlib import Path
from typing import Final

from podlaw.manifests.contents import Documents, DoubtfulConstraints
from podlaw.manifests.json_path import items_at
from podlaw.manifests.missing_constraints import EVERYWHERE, may_be_same
from podlaw.manifests.subjects import LIMIT_RANGE, LIMITING, Subject
from podlaw.repositories.delivery.deployed import Deployed
from podlaw.repositories.delivery.patched_children import (
    PIPE_FLUX_BUILD,
    may_move,
    may_move_through,
    may_patch,
    may_patch_through,
)
from podlaw.repositories.deployers.clusters import describe_constraint
from podlaw.repositories.deployers.gitops import DeployedFolder, is_deployer
from podlaw.repositories.dividing.planning import Planner
from podlaw.repositories.dividing.units import UnitReader
from podlaw.repositories.inputs.files import Files, real
from podlaw.repositories.renderers.kustomizations import Kustomization

_SETS_NAMESPACE: Final = re.compile(rb"metadata[./]namespace|(?<!\w)/metadata(?![/\w])|NamespaceTransformer")
"""How a JSON patch, a replacement or a transformer names the namespace of an object."""
_READS_NAMESPACE: Final = re.compile(rb"field[Pp]ath\W+metadata\.namespace")
"""The downward API, or the source of a replacement. The targets of a replacement are ``fieldPaths``."""


class UnrenderedTargets:
    """Finds the constraints that a deployer deploys, but that no unit has as they are deployed."""

    def __init__(self, deployed: Deployed, planner: Planner, reader: UnitReader) -> None:
        self._deployed = deployed
        self._reader = reader
        self._discovery = planner.discovery
        self._complete_names = {entry.name for entry in planner.declared_layouts if entry.is_complete}
        self._patching_parents: dict[str, list[Subject]] = defaultdict(list)
        """The parents whose patches are not applied, by the place of the child."""
        for parent, child in self._list_unpatched_children():
            self._patching_parents[child.place].append(parent)

    def _list_unpatched_children(self) -> Iterator[tuple[Subject, Subject]]:
        for parent, top, target in self._deployed.all_targets():
            if self._deployed.lacks_overlay(top, target) and self._deployed.may_be_from_upstream(top, target):
                for content in self._deployed.read_contents(top, target):
                    yield from ((parent, child) for child in filter(is_deployer, content.objects))

    def note_constraints(self) -> None:
        """Tell the units that may be in the cluster of such a constraint, unless podlaw.yaml lists all they get."""
        for deployer, top, target in self._deployed.all_targets():
            if not self._deployed.may_be_from_upstream(top, target):
                continue
            if self._has_unrendered_part(top, target):
                self._note_constraints_of(deployer, top, target)
            if self._deployed.lacks_overlay(top, target) or deployer.place in self._patching_parents:
                self._note_moved_constraints(deployer, top, target)

    def _has_unrendered_part(self, top: Path, target: DeployedFolder) -> bool:
        paths = self._deployed.list_target(top, target)
        if not paths:
            return False
        if "components" in target.overlay.settings and self._deployed.lacks_overlay(top, target):
            return True
        if target.is_flux and self._deployed.build_path(top, target) in self._reader.failed_builds:
            return True
        return not self._reader.failed.isdisjoint(paths)

    def _note_constraints_of(self, deployer: Subject, top: Path, target: DeployedFolder) -> None:
        folder = self._deployed.target_folder(top, target)
        components = items_at(deployer.value, "spec", "components")
        excludes = self._discovery.settings.excludes
        kustomizations = self._discovery.kustomizations.as_flux_builds(folder, components, excludes)
        has_own_patches = any(kustomization.may_change_amounts for kustomization in kustomizations)
        has_own_moves = not _overrides_namespaces(target) and any(map(_may_move_objects, kustomizations))

        units = self._list_units(target)
        contents = self._deployed.read_contents(top, target)
        read_files = {real(subject.file) for content in contents for subject in content.subjects}
        for written in self._reader.find_constraints(kustomizations):
            if real(written.file) in read_files and not has_own_moves:
                continue
            constraint = _as_deployed(written, target)
            if has_own_moves or self._find_mover(deployer, constraint, lacks_overlay=True):
                constraint = replace(constraint, namespace=EVERYWHERE)
            reason = (
                f"{constraint.kind} {constraint.name} in {constraint.file} may apply to it, but a part of what "
                f"{deployer.title} deploys is not rendered. Correct that, or pipe what it deploys to `-f -`"
            )
            may_be_patched = has_own_patches or self._may_be_patched(deployer, constraint)
            _note(constraint, units, reason, may_be_patched=may_be_patched)

    def _note_moved_constraints(self, deployer: Subject, top: Path, target: DeployedFolder) -> None:
        """Note the constraints that were read, but in a namespace that they may not stay in."""
        lacks_overlay = self._deployed.lacks_overlay(top, target)
        subjects = (subject for content in self._deployed.read_contents(top, target) for subject in content.subjects)
        for constraint in (subject for subject in subjects if subject.kind in LIMITING):
            if mover := self._find_mover(deployer, constraint, lacks_overlay=lacks_overlay):
                reason = (
                    f"{mover.title} may move {constraint.kind} {constraint.name} to its namespace, "
                    f"and is not checked: {PIPE_FLUX_BUILD}"
                )
                moved = replace(constraint, namespace=EVERYWHERE)
                may_be_patched = self._may_be_patched(deployer, constraint)
                _note(moved, self._list_units(target), reason, may_be_patched=may_be_patched)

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

    def _list_units(self, target: DeployedFolder) -> list[Documents]:
        return [unit for unit in self._deployed.list_units_beside(target) if unit.name not in self._complete_names]


def _may_move_objects(kustomization: Kustomization) -> bool:
    """Whether a kustomization may give objects a namespace that ``find_constraints`` does not see."""
    if kustomization.is_component and kustomization.fields.get("namespace"):  # it also moves those of its parent
        return True
    files = (kustomization.file, *kustomization.other_files)
    return any(_SETS_NAMESPACE.search(_READS_NAMESPACE.sub(b"", Files.data(file))) for file in files)


def _overrides_namespaces(target: DeployedFolder) -> bool:
    """Flux moves every object to its target namespace, whereas Argo CD moves only those that name none."""
    return target.is_flux and bool(target.namespace)


def _as_deployed(constraint: Subject, target: DeployedFolder) -> Subject:
    if _overrides_namespaces(target) or (target.namespace and constraint.has_guessed_namespace):
        return replace(constraint, namespace=target.namespace)
    return constraint


def _note(constraint: Subject, units: Iterable[Documents], reason: str, *, may_be_patched: bool) -> None:
    """Have a LimitRange tried with each workload. If no trial can tell, none counts as admitted."""
    can_be_tried = constraint.kind == LIMIT_RANGE and not may_be_patched
    doubt = DoubtfulConstraints("", reason, added=[constraint], is_advisory=True, can_be_tried=can_be_tried)
    for unit in units:
        for namespace in unit.used_namespaces:
            if constraint.namespace != EVERYWHERE and not may_be_same(namespace, constraint.namespace):
                continue
            applied = map(describe_constraint, unit.state.constraints_in(namespace, constraint.kind))
            if not may_be_patched and describe_constraint(constraint) in applied:
                continue  # such as from a base that renders
            unit.doubtful_constraints.append(doubt._replace(namespace=namespace))
