"""Notes a *gap* for each deployer that changes files of the checkout in a way that podlaw does not follow.

Suppose that a HelmRelease with the ``targetNamespace`` shop takes values from a ConfigMap. Here, it counts as a
*deployer*. Its chart is its *target*, and the rendering is a *content*. That rendering lacks those values, so its
workloads were not read as they are deployed: each is ``Unread``. None of them counts as admitted any more, although a
rejection still shows. And they are noted with the gap, which fails the run if shop has a LimitRange.
"""

from collections import Counter
from collections.abc import Iterator
from enum import Enum, auto
from functools import cached_property
from pathlib import Path
from typing import Final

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


class DeployerGaps:
    """Finds the unread objects of each gap, and withdraws their admission. A ``title`` names a gap in messages."""

    def __init__(self, deployed: Deployed) -> None:
        self._reach = GapReach(deployed)
        self._reader = deployed.reader

    def note_all(self) -> set[Path]:
        """Note the gaps of all deployers, and withdraw admissions. Return the files of the unread objects."""
        files: set[Path] = set()
        for deployer in self._reach.deployers:
            unread: list[Unread] = []
            for target in deployer.targets:
                affected = self._withdraw_affected(target, deployer.subject.title)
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

    def _note_gap(self, deployer: Deployer, unread: list[Unread]) -> None:
        """Swap the notice that a deployer is not checked for one about a gap, so that it is not reported twice."""
        subject, unit, targets = deployer.subject, deployer.content.unit, deployer.targets
        old = next((item for item in unit.unchecked if item.title == subject.title and item.gap is None), None)
        if old and is_deployer(subject):  # `DeployerCheck` has given it the reason
            text, clusters = old.text, {target.cluster for target in targets}
        else:  # a HelmRelease, which has one target, or a deployer without a notice; no clusters means any
            settings = ", ".join(unapplied_settings(targets[0], self._reach.list_contents(targets[0]))) or "its values"
            text, clusters = f"podlaw does not apply {settings}: pipe `helm template` to `-f -`", set()

        new = Notice(subject.title, text, subject.file, subject.line, name=UNAPPLIED_PATCH, identity=subject.identity)
        unit.unchecked = [*(item for item in unit.unchecked if item is not old), new]
        note_gap(unit, new, unread, self._reader.settings, clusters=clusters)

    def _withdraw_affected(self, target: DeployedFolder, title: str) -> list[Unread]:
        """Withdraw the admission of the objects of a target that unapplied settings may change, and return these."""
        contents = self._reach.list_contents(target)
        settings = unapplied_settings(target, contents)
        scope = self._choose_scope(target, contents, settings)
        if scope is _Scope.NOTHING:
            return []

        reason = f"{title} may change it: podlaw does not apply {', '.join(settings) or 'its values'}"
        unread = []
        for content in contents:
            subjects = list_relevant(content)
            if scope is _Scope.PATCHED:
                subjects = [subject for subject in subjects if may_patch(target.overlay, subject)]
            if not (scope is _Scope.OTHER_RELEASE and self._is_deployed_as_read(content)):
                withdraw_admission(content.unit, subjects, reason)
            affected = [_as_unread(subject, content, target) for subject in subjects]
            unread += self._reach.follow_deployers(affected, title)

        unbuilt = self._scan_unbuilt(target, contents, settings)
        moved = [item._replace(namespace=move_namespace(item.namespace, target)) for item in unbuilt]
        return unread + self._reach.follow_deployers(moved, title)

    def _choose_scope(self, target: DeployedFolder, contents: list[Content], settings: list[str]) -> _Scope:
        """Decide which objects of a target may differ from its contents, given the ``settings`` that are unapplied."""
        if any(content.is_chart and has_other_values(content.settings, target) for content in contents):
            return _Scope.OTHER_RELEASE
        if may_change_amounts(set(settings) - _PATCHES):  # requests, limits or replicas
            return _Scope.ALL
        renames = not RENAMING_SETTINGS.isdisjoint(settings)
        if renames and any(self._copy_counts[key] > 1 for key in self._list_object_keys(target)):
            return _Scope.ALL
        has_patches = not _PATCHES.isdisjoint(settings)
        if has_patches or target.build_path in self._reader.failed_builds:  # the folder was then read without patches
            return _Scope.PATCHED
        return _Scope.NOTHING

    def _scan_unbuilt(self, target: DeployedFolder, contents: list[Content], settings: list[str]) -> Iterator[Unread]:
        """Yield the objects that no unit has, because only other values switch them on, or only a build shows them."""
        if any(content.is_chart for content in contents):
            yield from scan_chart(target.folder, release_settings(target).namespace, self._reader)
        elif "components" in settings or (target.build_path in self._reader.failed_builds and not contents):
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
