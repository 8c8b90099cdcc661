"""Notes a *gap* for each deployer that changes files of the checkout in a way that podlaw does not follow.

A gap is a part of the input that was not read as it is deployed. Suppose that a HelmRelease with the
``targetNamespace`` shop takes values from a ConfigMap. It is the *deployer*, its chart is its *target*, and podlaw's
rendering is a *content*. That rendering lacks those values, so each of its objects is ``Unread``. Two things follow:

1. Its workloads no longer count as admitted, although a rejection still shows.
2. The HelmRelease gets a notice with these objects, which fails the run if shop has a LimitRange.
"""

from collections import Counter
from collections.abc import Iterator
from enum import Enum, auto
from functools import cached_property
from pathlib import Path
from typing import Final, NamedTuple

from podlaw.manifests.json_path import text_at
from podlaw.manifests.problems.missing_constraints import EVERYWHERE
from podlaw.manifests.problems.notices import UNAPPLIED_PATCH, Notice
from podlaw.manifests.units.subjects import Subject
from podlaw.repositories.delivery.contents import unapplied_settings
from podlaw.repositories.delivery.deployed import Deployed, Deployer
from podlaw.repositories.delivery.gap_reach import GapReach, list_relevant, move_namespace
from podlaw.repositories.delivery.patched_children import may_move, may_patch
from podlaw.repositories.deployers.applied_settings import (
    RENAMING_SETTINGS,
    has_other_values,
    may_change_amounts,
    release_settings,
)
from podlaw.repositories.deployers.gitops import Content, DeployedFolder, is_deployer, is_helm_release
from podlaw.repositories.dividing.gaps import note_gap, withdraw_admission
from podlaw.repositories.dividing.unread_objects import Role, Unread, role_of, scan_chart, scan_kustomizations
from podlaw.repositories.inputs.files import real
from podlaw.repositories.inputs.sources import STANDARD_INPUT

_PATCHES: Final = frozenset({"patches", "kustomize.patches"})


class _Scope(Enum):
    """Which objects of a target may be deployed otherwise than they were read."""

    NOTHING = auto()
    PATCHED = auto()
    """Only those that the patches of the deployer select."""
    ALL = auto()
    OTHER_RELEASE = auto()
    """All, because a chart gets other values. If a second deployer installs it as rendered, its admissions stay."""


class _Reading(NamedTuple):
    """A target, what podlaw has read of it, and the settings of its deployer that were not applied to that."""

    target: DeployedFolder
    contents: list[Content]
    unapplied: list[str]

    @property
    def reason(self) -> str:
        return f"podlaw does not apply {', '.join(self.unapplied) or 'its values'}"


class DeployerGaps:
    """Finds the unread objects of each gap, and withdraws their admission."""

    def __init__(self, deployed: Deployed) -> None:
        self._reach = GapReach(deployed)
        self._reader = deployed.reader

    def note_all(self) -> set[Path]:
        """Note the gaps of all deployers, and withdraw admissions. Return the files of the unread objects."""
        files: set[Path] = set()
        for deployer in self._reach.deployers:
            unread: list[Unread] = []
            for target in deployer.targets:
                affected = self._withdraw_affected(self._read(target), deployer.subject.title)
                # No run fails for the upstream of a fork, nor for standard input, which may have the deployed objects.
                if target.may_be_own_source and deployer.subject.file != STANDARD_INPUT:
                    unread += affected
            if is_helm_release(deployer.subject) and not text_at(deployer.subject.value, "spec", "targetNamespace"):
                # It installs into its own namespace, which whoever deploys the HelmRelease can change.
                unread = [item._replace(namespace=EVERYWHERE) for item in unread]
            if unread:
                self._note_gap(deployer, unread)
                files.update(item.file for item in unread)
        return files

    def _read(self, target: DeployedFolder) -> _Reading:
        contents = self._reach.list_contents(target)
        return _Reading(target, contents, unapplied_settings(target, contents))

    def _note_gap(self, deployer: Deployer, unread: list[Unread]) -> None:
        """Swap the notice that a deployer is not checked for one about a gap, so that it is not reported twice."""
        subject, unit = deployer.subject, deployer.content.unit
        old = next((item for item in unit.unchecked if item.title == subject.title and item.gap is None), None)
        if old and is_deployer(subject):  # `DeployerCheck` has given it the reason
            text, clusters = old.text, {target.cluster for target in deployer.targets}
        else:  # a HelmRelease, which has one target, or a deployer without a notice; no clusters means any
            text, clusters = f"{self._read(deployer.targets[0]).reason}: pipe `helm template` to `-f -`", set()

        new = Notice(subject.title, text, subject.file, subject.line, name=UNAPPLIED_PATCH, identity=subject.identity)
        unit.unchecked = [*(item for item in unit.unchecked if item is not old), new]
        note_gap(unit, new, unread, self._reader.settings, clusters=clusters)

    def _withdraw_affected(self, reading: _Reading, deployer_title: str) -> list[Unread]:
        """Withdraw the admission of all that the unapplied settings may change, and return those objects."""
        target, scope = reading.target, self._choose_scope(reading)
        if scope is _Scope.NOTHING:
            return []

        affected = [item._replace(namespace=move_namespace(item.namespace, target)) for item in self._scan(reading)]
        for content in reading.contents:
            subjects = list_relevant(content)
            if scope is _Scope.PATCHED:
                subjects = [subject for subject in subjects if may_patch(target.overlay, subject)]
            affected += (_as_unread(subject, content, target) for subject in subjects)
            keeps_admission = scope is _Scope.OTHER_RELEASE and self._is_deployed_as_read(content)
            if not keeps_admission:
                withdraw_admission(content.unit, subjects, f"{deployer_title} may change it: {reading.reason}")

        reached = self._reach.follow_deployers(affected)
        reached.withdraw_admissions(deployer_title)
        return reached.unread

    def _choose_scope(self, reading: _Reading) -> _Scope:
        target, contents, unapplied = reading
        if any(content.is_chart and has_other_values(content.settings, target) for content in contents):
            return _Scope.OTHER_RELEASE
        if may_change_amounts(set(unapplied) - _PATCHES):  # requests, limits or replicas
            return _Scope.ALL
        renames = not RENAMING_SETTINGS.isdisjoint(unapplied)
        if renames and any(self._copy_counts[key] > 1 for key in self._list_object_keys(target)):
            return _Scope.ALL
        has_failed = target.build_path in self._reader.failed_builds  # the folder was then read without patches
        return _Scope.PATCHED if has_failed or _PATCHES.intersection(unapplied) else _Scope.NOTHING

    def _scan(self, reading: _Reading) -> Iterator[Unread]:
        """Yield the objects that no content has, because only other values switch them on, or only a build has them."""
        target, contents, unapplied = reading
        if any(content.is_chart for content in contents):
            yield from scan_chart(target.folder, release_settings(target).namespace, self._reader)
        elif "components" in unapplied or (target.build_path in self._reader.failed_builds and not contents):
            components = target.overlay.fields.get("components", ())
            build = self._reader.planner.discovery.kustomizations.as_flux_builds(target.folder, components)
            yield from scan_kustomizations(build, self._reader)

    @cached_property
    def _copy_counts(self) -> Counter[tuple[str, ...]]:
        """How often each object is deployed. If the copies get other names, a quota counts them all."""
        distinct = {(item.subject.object_key, target) for item in self._reach.deployers for target in item.targets}
        return Counter(key for _, target in distinct for key in self._list_object_keys(target))

    def _list_object_keys(self, target: DeployedFolder) -> Iterator[tuple[str, ...]]:
        for content in self._reach.list_contents(target):
            for subject in content.subjects:
                yield target.cluster, _as_unread(subject, content, target).namespace, subject.kind, subject.name

    def _is_deployed_as_read(self, chart: Content) -> bool:
        """Whether another deployer gives a chart the values that it was rendered with."""
        targets = (target for target in self._reach.targets if target.folder == chart.path)
        return any(not has_other_values(chart.settings, target) for target in targets)


def _as_unread(subject: Subject, content: Content, target: DeployedFolder) -> Unread:
    """Return an object that was read, in the namespace that a target may give it."""
    written = "" if content.may_lack_namespace(subject) else subject.namespace
    namespace = move_namespace(EVERYWHERE if may_move(target.overlay, subject) else written, target)
    role = role_of(subject)
    return Unread(role, namespace, real(subject.file), subject if role is Role.DEPLOYER else None)
