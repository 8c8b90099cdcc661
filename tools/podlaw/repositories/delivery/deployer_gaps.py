"""Reports *gaps*: changes that Argo CD or Flux makes to manifests, and that podlaw cannot reproduce.

Suppose that a HelmRelease installs ``charts/web``, its *target*, with values from a ConfigMap. podlaw's rendering of
that folder, a *content*, lacks these values, so the real Pods may have other requests. podlaw

1. finds the *possibly changed* objects: those of the target, and the *descendants* that these deploy in turn;
2. withdraws their admission: the workloads no longer count as admitted, although a rejection still shows;
3. gives the HelmRelease a notice with these objects, which fails the run if their namespace has a LimitRange.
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
from podlaw.repositories.deployers import applied_settings
from podlaw.repositories.deployers.gitops import Content, DeployedFolder, is_helm_release
from podlaw.repositories.dividing.gaps import note_gap, withdraw_admission
from podlaw.repositories.dividing.unread_objects import PossiblyChanged, Role, role_of, scan_chart, scan_kustomizations
from podlaw.repositories.inputs.files import real
from podlaw.repositories.inputs.sources import STANDARD_INPUT

_PATCHES: Final = frozenset({"patches", "kustomize.patches"})


class _Scope(Enum):
    """Which objects of a target may differ from what podlaw has read."""

    NOTHING = auto()
    PATCHED = auto()  # those that the patches of the deployer select
    ALL = auto()
    OTHER_VALUES = auto()  # all, because the target is a chart that gets other values


class _Difference(NamedTuple):
    """How the deployed objects of a target may differ from its contents."""

    target: DeployedFolder
    contents: list[Content]
    unapplied: list[str]  # the settings of the deployer that podlaw has not applied, such as `valuesFrom`
    scope: _Scope
    reason: str  # for messages

    def list_affected(self, content: Content) -> list[Subject]:
        """Return the objects of a content that may differ."""
        if self.scope is _Scope.PATCHED:
            return [subject for subject in list_relevant(content) if may_patch(self.target.overlay, subject)]
        return list_relevant(content)


class _ObjectKey(NamedTuple):
    cluster: str
    namespace: str
    kind: str
    name: str


class DeployerGaps:
    """Takes the three steps for each `Deployer`: an Application, ApplicationSet, Flux Kustomization or HelmRelease."""

    def __init__(self, deployed: Deployed) -> None:
        self._reach = GapReach(deployed)
        self._reader = deployed.reader

    def note_all(self) -> set[Path]:
        """Note the gaps of all deployers, and return the files of the objects in their notices."""
        files: set[Path] = set()
        for deployer in self._reach.deployers:
            files.update(changed.file for changed in self._check_deployer(deployer))
        return files

    def _check_deployer(self, deployer: Deployer) -> list[PossiblyChanged]:
        """Take the three steps for a deployer, and return the objects in its notice."""
        reported: list[PossiblyChanged] = []
        for difference in map(self._compare, deployer.targets):
            if difference.scope is _Scope.NOTHING:
                continue
            reached = self._reach.follow_deployers(self._find_possibly_changed(difference))  # step 1 only reads

            self._withdraw_target_admissions(difference, deployer.subject.title)  # step 2
            reached.withdraw_descendant_admissions(deployer.subject.title)
            if _may_fail_run(deployer, difference.target):
                reported += reached.objects  # unlike the target, it also has the LimitRanges and quotas of descendants

        if reported:
            self._add_notice(deployer, reported)  # step 3
        return reported

    def _compare(self, target: DeployedFolder) -> _Difference:
        contents = self._reach.list_contents(target)
        unapplied = unapplied_settings(target, contents)
        reason = f"podlaw does not apply {', '.join(unapplied) or 'its values'}"
        return _Difference(target, contents, unapplied, self._choose_scope(target, contents, set(unapplied)), reason)

    def _choose_scope(self, target: DeployedFolder, contents: list[Content], unapplied: set[str]) -> _Scope:
        charts = (content for content in contents if content.is_chart)
        if any(applied_settings.has_other_values(chart.settings, target) for chart in charts):
            return _Scope.OTHER_VALUES
        if applied_settings.may_change_amounts(unapplied - _PATCHES):  # requests, limits or replicas
            return _Scope.ALL
        renames = unapplied & applied_settings.RENAMING_SETTINGS
        if renames and any(self._copy_counts[key] > 1 for key in self._list_keys(target)):
            return _Scope.ALL  # once the copies of an object have different names, a quota counts them all
        has_failed = target.build_path in self._reader.failed_builds  # the folder was then read without patches
        return _Scope.PATCHED if has_failed or unapplied & _PATCHES else _Scope.NOTHING

    @cached_property
    def _copy_counts(self) -> Counter[_ObjectKey]:
        """How often each object is deployed. A deployer that was read twice, as in two overlays, counts once."""
        deployers = self._reach.deployers
        distinct = {(deployer.subject.object_key, target) for deployer in deployers for target in deployer.targets}
        return Counter(key for _deployer, target in distinct for key in self._list_keys(target))

    def _list_keys(self, target: DeployedFolder) -> Iterator[_ObjectKey]:
        for content in self._reach.list_contents(target):
            for subject in content.subjects:
                namespace = _as_possibly_changed(subject, content, target).namespace
                yield _ObjectKey(target.cluster, namespace, subject.kind, subject.name)

    def _find_possibly_changed(self, difference: _Difference) -> list[PossiblyChanged]:
        """Return the objects of a target that may differ, each in the namespace that it is deployed to."""
        target, unrendered = difference.target, self._find_unrendered(difference)
        objects = [scanned._replace(namespace=move_namespace(scanned.namespace, target)) for scanned in unrendered]
        for content in difference.contents:
            objects += (_as_possibly_changed(subject, content, target) for subject in difference.list_affected(content))
        return objects

    def _find_unrendered(self, difference: _Difference) -> Iterator[PossiblyChanged]:
        """Search the source files for objects that only other values switch on, or that only Flux's build has."""
        target = difference.target
        has_no_build = target.build_path in self._reader.failed_builds and not difference.contents
        if any(content.is_chart for content in difference.contents):
            yield from scan_chart(target.folder, applied_settings.release_settings(target).namespace, self._reader)
        elif "components" in difference.unapplied or has_no_build:
            components = target.overlay.fields.get("components", ())
            build = self._reader.planner.discovery.kustomizations.as_flux_builds(target.folder, components)
            yield from scan_kustomizations(build, self._reader)

    def _withdraw_target_admissions(self, difference: _Difference, deployer_title: str) -> None:
        reason = f"{deployer_title} may change it: {difference.reason}"
        for content in difference.contents:
            keeps_admission = difference.scope is _Scope.OTHER_VALUES and self._is_deployed_as_read(content)
            if not keeps_admission:
                withdraw_admission(content.unit, difference.list_affected(content), reason)

    def _is_deployed_as_read(self, chart: Content) -> bool:
        """Whether another deployer gives a chart the values that it was rendered with."""
        targets = (target for target in self._reach.targets if target.folder == chart.path)
        return any(not applied_settings.has_other_values(chart.settings, target) for target in targets)

    def _add_notice(self, deployer: Deployer, objects: list[PossiblyChanged]) -> None:
        """Give a deployer its notice. It replaces one that only says "not checked", so nothing is reported twice."""
        subject, unit = deployer.subject, deployer.content.unit
        if is_helm_release(subject) and not text_at(subject.value, "spec", "targetNamespace"):
            # It installs into its own namespace, which whoever deploys the HelmRelease can change.
            objects = [changed._replace(namespace=EVERYWHERE) for changed in objects]

        old = next((notice for notice in unit.unchecked if notice.title == subject.title and notice.gap is None), None)
        text, clusters = self._describe_gap(deployer, old)
        new = Notice(subject.title, text, subject.file, subject.line, name=UNAPPLIED_PATCH, identity=subject.identity)
        unit.unchecked = [*(notice for notice in unit.unchecked if notice is not old), new]
        note_gap(unit, new, objects, self._reader.settings, clusters=clusters)

    def _describe_gap(self, deployer: Deployer, old_notice: Notice | None) -> tuple[str, set[str]]:
        """Return the text for a notice, and the clusters that it concerns; an empty set means any."""
        if old_notice is None or is_helm_release(deployer.subject):  # the old notice of a HelmRelease lacks the reason
            difference = self._compare(deployer.targets[0])  # a HelmRelease has only one
            return f"{difference.reason}: pipe `helm template` to `-f -`", set()
        return old_notice.text, {target.cluster for target in deployer.targets}


def _may_fail_run(deployer: Deployer, target: DeployedFolder) -> bool:
    # A target in a fork's upstream is not ours to fix, and a pipe may bring the deployed objects. So neither fails.
    return target.may_be_own_source and deployer.subject.file != STANDARD_INPUT


def _as_possibly_changed(subject: Subject, content: Content, target: DeployedFolder) -> PossiblyChanged:
    """Return an object in the namespace that a target may give it: "" if none is named, EVERYWHERE if it may be any."""
    written = "" if content.may_lack_namespace(subject) else subject.namespace
    patched = EVERYWHERE if may_move(target.overlay, subject) else written
    namespace = move_namespace(patched, target)
    role = role_of(subject)
    return PossiblyChanged(role, namespace, real(subject.file), deployer=subject if role is Role.DEPLOYER else None)
