"""Keeps a deployed folder that does not render from hiding its LimitRanges and quotas.

Suppose that Flux deploys ``limits`` to the namespace ``shop``, and that this kustomization has a remote resource.
podlaw can still read a LimitRange among its local files. A workload in ``shop`` that this LimitRange would reject is
then not checked. The same goes for a LimitRange in a component that podlaw has not built.
"""

from collections.abc import Iterable
from dataclasses import replace
from pathlib import Path

from podlaw.manifests.contents import Documents, DoubtfulConstraints
from podlaw.manifests.json_path import items_at
from podlaw.manifests.missing_constraints import may_be_same
from podlaw.manifests.subjects import LIMIT_RANGE, Subject
from podlaw.repositories.delivery.deployed import Deployed
from podlaw.repositories.delivery.patched_children import may_patch
from podlaw.repositories.deployers.clusters import describe_constraint
from podlaw.repositories.deployers.gitops import DeployedFolder
from podlaw.repositories.dividing.planning import Planner
from podlaw.repositories.dividing.units import UnitReader
from podlaw.repositories.inputs.files import real


class UnrenderedTargets:
    """Finds the constraints that a deployer deploys, but that no unit has."""

    def __init__(self, deployed: Deployed, planner: Planner, reader: UnitReader) -> None:
        self._deployed = deployed
        self._reader = reader
        self._discovery = planner.discovery
        self._complete_names = {entry.name for entry in planner.declared_layouts if entry.is_complete}

    def note_constraints(self) -> None:
        """Tell the units that may be in the cluster of such a constraint, unless podlaw.yaml lists all they get."""
        for deployer, top, target in self._deployed.all_targets():
            if self._deployed.may_be_from_upstream(top, target) and self._has_unrendered_part(top, target):
                self._note_constraints_of(deployer, top, target)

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

        units = [unit for unit in self._deployed.list_units_beside(target) if unit.name not in self._complete_names]
        contents = self._deployed.read_contents(top, target)
        read_files = {real(subject.file) for content in contents for subject in content.subjects}
        for written in self._reader.find_constraints(kustomizations):
            if real(written.file) in read_files:
                continue
            constraint = _as_deployed(written, target)
            reason = (
                f"{constraint.kind} {constraint.name} in {constraint.file} may apply to it, but a part of what "
                f"{deployer.title} deploys is not rendered. Correct that, or pipe what it deploys to `-f -`"
            )
            may_be_patched = has_own_patches or may_patch(deployer, constraint)
            _note(constraint, units, reason, may_be_patched=may_be_patched)


def _as_deployed(constraint: Subject, target: DeployedFolder) -> Subject:
    """Flux moves every object to its target namespace, and Argo CD those that name none."""
    if target.namespace and (target.is_flux or constraint.has_guessed_namespace):
        return replace(constraint, namespace=target.namespace)
    return constraint


def _note(constraint: Subject, units: Iterable[Documents], reason: str, *, may_be_patched: bool) -> None:
    """Have a LimitRange tried with each workload. If no trial can tell, none counts as admitted."""
    can_be_tried = constraint.kind == LIMIT_RANGE and not may_be_patched
    doubt = DoubtfulConstraints("", reason, added=[constraint], is_advisory=True, can_be_tried=can_be_tried)
    for unit in units:
        for namespace in unit.used_namespaces:
            if not may_be_same(namespace, constraint.namespace):
                continue
            applied = map(describe_constraint, unit.state.constraints_in(namespace, constraint.kind))
            if not may_be_patched and describe_constraint(constraint) in applied:
                continue  # such as from a base that renders
            unit.doubtful_constraints.append(doubt._replace(namespace=namespace))
