"""Notes a *gap* for each deployer that changes files of the checkout in a way that podlaw does not follow.

Suppose that a HelmRelease with the ``targetNamespace`` shop takes values from a ConfigMap. Here, it counts as a
*deployer*. Its chart is its *target*, and the rendering is a *content*. That rendering lacks those values, so its
workloads were not read as they are deployed: each is ``Unread``. None of them counts as admitted any more, although a
rejection still shows. And they are noted with the gap, which fails the run if shop has a LimitRange.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from functools import cache, cached_property
from itertools import chain
from pathlib import Path

from podlaw.manifests.json_path import text_at
from podlaw.manifests.problems.missing_constraints import EVERYWHERE
from podlaw.manifests.problems.notices import UNAPPLIED_PATCH, Notice
from podlaw.manifests.units.subjects import Subject
from podlaw.repositories.delivery.deployed import Deployed, Deployer, list_possible_folders, unapplied_settings
from podlaw.repositories.delivery.patched_children import may_move, may_patch
from podlaw.repositories.deployers.applied_settings import (
    MOVING_SETTINGS,
    RENAMING_SETTINGS,
    has_other_values,
    may_change_amounts,
    release_settings,
)
from podlaw.repositories.deployers.gitops import Content, DeployedFolder, is_deployer, is_helm_release
from podlaw.repositories.dividing.gaps import note_gap, withdraw_admission
from podlaw.repositories.dividing.unread_objects import Role, Unread, role_of, scan_chart, scan_kustomizations
from podlaw.repositories.inputs.files import is_within, real
from podlaw.repositories.inputs.sources import STANDARD_INPUT


class DeployerGaps:
    """Finds the unread objects of each gap, and withdraws their admission. A ``title`` names a gap in messages."""

    def __init__(self, deployed: Deployed) -> None:
        self._deployed = deployed
        self._reader = deployed.reader
        self._scanner = deployed.reader.planner.discovery.kustomizations
        self._possible_folders = cache(list_possible_folders)

        self._deployers = []
        """The deployers and HelmReleases, with those targets that may be in this checkout."""
        for deployer in deployed.deployers:
            targets = [item for item in deployer.targets if item.is_selected and deployed.may_be_from_upstream(item)]
            self._deployers.append(deployer._replace(targets=targets))
        for release in chain.from_iterable(deployed.releases.values()):
            self._deployers.append(Deployer(release.subject, release.content, [release.chart]))
        self._targets = list(dict.fromkeys(target for deployer in self._deployers for target in deployer.targets))

    def note_all(self) -> set[Path]:
        """Note the gaps of all deployers, and withdraw admissions. Return the files of the unread objects."""
        files: set[Path] = set()
        for deployer in self._deployers:
            unread: list[Unread] = []
            for target in deployer.targets:
                affected = self._withdraw_affected(target, deployer.subject.title)
                # A piped deployer, or one that names the upstream of a fork, withdraws admissions but fails no run.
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
        else:  # the notice of a HelmRelease names no setting
            settings = ", ".join(unapplied_settings(targets[0], self._list_contents(targets[0]))) or "its values"
            text, clusters = f"podlaw does not apply {settings}: pipe `helm template` to `-f -`", set()

        new = Notice(subject.title, text, subject.file, subject.line, name=UNAPPLIED_PATCH, identity=subject.identity)
        unit.unchecked = [*(item for item in unit.unchecked if item is not old), new]
        note_gap(unit, new, unread, self._reader.settings, clusters=clusters)

    def _withdraw_affected(self, target: DeployedFolder, title: str) -> list[Unread]:
        """Withdraw the admission of the objects of a target that unapplied settings may change, and return these."""
        contents = self._list_contents(target)
        settings = unapplied_settings(target, contents)
        lacks_values = any(content.is_chart and has_other_values(content.settings, target) for content in contents)
        may_change_any_object = lacks_values or self._may_change_all_objects(settings, target)
        has_failed_build = target.build_path in self._reader.failed_builds
        if not (may_change_any_object or may_change_amounts(settings) or has_failed_build):
            return []

        reason = f"{title} may change it: podlaw does not apply {', '.join(settings) or 'its values'}"
        unread = []
        for content in contents:
            subjects = _list_relevant(content)
            if not may_change_any_object:  # only those that its patches select may differ
                subjects = [subject for subject in subjects if may_patch(target.overlay, subject)]
            keeps_admission = lacks_values and self._is_deployed_as_read(content)
            if not keeps_admission:
                withdraw_admission(content.unit, subjects, reason)
            unread += self._follow_deployers([_as_unread(subject, content, target) for subject in subjects], title)

        unbuilt = self._scan_unbuilt(target, contents, settings)
        moved = [item._replace(namespace=_move_namespace(item.namespace, target)) for item in unbuilt]
        return unread + self._follow_deployers(moved, title)

    def _may_change_all_objects(self, settings: list[str], target: DeployedFolder) -> bool:
        """Whether unapplied settings matter for each object of a target, and not only for what its patches select."""
        if may_change_amounts(set(settings) - {"patches", "kustomize.patches"}):
            return True
        renames = not RENAMING_SETTINGS.isdisjoint(settings)
        return renames and any(self._copy_counts[key] > 1 for key in self._list_object_keys(target))

    def _scan_unbuilt(self, target: DeployedFolder, contents: list[Content], settings: list[str]) -> Iterator[Unread]:
        """Yield the objects that no unit has, because only other values switch them on, or only a build shows them."""
        if any(content.is_chart for content in contents):
            yield from scan_chart(target.folder, release_settings(target).namespace, self._reader)
        elif "components" in settings or (target.build_path in self._reader.failed_builds and not contents):
            components = target.overlay.fields.get("components", ())
            yield from scan_kustomizations(self._scanner.as_flux_builds(target.folder, components), self._reader)

    @cached_property
    def _copy_counts(self) -> Counter[tuple[str, ...]]:
        """How often each object is deployed. If the copies get other names, a quota counts them all."""
        distinct = {(item.subject.object_key, target) for item in self._deployers for target in item.targets}
        return Counter(key for _, target in distinct for key in self._list_object_keys(target))

    def _list_object_keys(self, target: DeployedFolder) -> Iterator[tuple[str, ...]]:
        for content in self._list_contents(target):
            for subject in content.subjects:
                yield target.cluster, _as_unread(subject, content, target).namespace, subject.kind, subject.name

    def _is_deployed_as_read(self, chart: Content) -> bool:
        """Whether another deployer gives a chart the values that it was rendered with."""
        targets = (target for target in self._targets if target.folder == chart.path)
        return any(not has_other_values(chart.settings, target) for target in targets)

    def _list_contents(self, target: DeployedFolder) -> list[Content]:
        """Return what was read of a target; with ``--no-render``, that includes the files of its kustomizations."""
        contents = self._deployed.contents_of(target)
        if not self._reader.settings.render:
            kustomizations = self._scanner.closure(self._deployed.list_target(target))
            files = (file for kustomization in kustomizations for file in kustomization.resources)
            contents += (content for file in files for content in self._deployed.contents.get(file, ()))
        return contents

    def _follow_deployers(self, found: Sequence[Unread], title: str) -> list[Unread]:
        """Add to the objects of a gap what the deployers among them deploy, and withdraw the admission of that."""
        unread = [item for item in found if item.deployer is None]
        waiting = [item.deployer for item in found if item.deployer is not None]
        reached: list[Content] = []
        seen: set[Path] = set()
        while waiting:
            deployer = waiting.pop()
            targets = self._deployed.read_targets(deployer) or self._deployed.guess_targets(deployer)
            # The gap may change its source too, so a folder of this checkout counts whatever repository it names.
            own_targets = [target for target in targets if target.may_be_own_source or self._list_contents(target)]
            if any(target.path for target in own_targets):  # else it installs a chart from a registry
                unread.append(Unread(Role.DEPLOYER, "", real(deployer.file)))
            for target in own_targets:
                new = [content for content in self._list_contents(target) if content.path not in seen]
                seen.update(content.path for content in new)
                reached += new
                waiting += _select(Role.DEPLOYER, new)

        # The gap may change where these deployers lead, so their constraints can be in any namespace.
        unread += (Unread(Role.CONSTRAINT, EVERYWHERE, real(item.file)) for item in _select(Role.CONSTRAINT, reached))
        for content in reached:
            withdraw_admission(content.unit, content.subjects, f"it is deployed through {title}, which is not checked")
        return unread

    def place(self, found: Iterable[Unread], gap_file: Path, default_namespace: str, title: str) -> list[Unread]:
        """Return the objects of another kind of gap, such as a template, once for each namespace that they may be in.

        A namespace of "" means that none is written, and ``EVERYWHERE`` that a deployer may choose any.
        """
        is_deployed = any(_certainly_deploys(target, gap_file) for target in self._targets)
        placed = []
        for item in found:
            namespaces = set() if is_deployed else {item.namespace}  # without a deployer, it stays where it is written
            for target in self._targets:
                if any(is_within(file, self._possible_folders(target)) for file in (gap_file, item.file)):
                    namespaces.add(_move_namespace(item.namespace, target))
            placed += [item._replace(namespace=name or default_namespace) for name in namespaces]
        return self._follow_deployers(placed, title)


def _certainly_deploys(target: DeployedFolder, file: Path) -> bool:
    is_inside = file.parent == target.folder or (target.is_recursive and file.is_relative_to(target.folder))
    return is_inside and bool(target.path) and target.is_own_source


def _list_relevant(content: Content) -> list[Subject]:
    """Return the workloads, constraints and deployers of a content."""
    return [*content.subjects, *(item for item in content.objects if role_of(item) is Role.DEPLOYER)]


def _select(role: Role, contents: Iterable[Content]) -> list[Subject]:
    return [subject for content in contents for subject in _list_relevant(content) if role_of(subject) is role]


def _as_unread(subject: Subject, content: Content, target: DeployedFolder) -> Unread:
    """Return an object that was read, in the namespace that a target may give it."""
    written = "" if content.may_lack_namespace(subject) else subject.namespace
    namespace = _move_namespace(EVERYWHERE if may_move(target.overlay, subject) else written, target)
    role = role_of(subject)
    return Unread(role, namespace, real(subject.file), subject if role is Role.DEPLOYER else None)


def _move_namespace(written: str, target: DeployedFolder) -> str:
    """Return the namespace that a target gives to an object with a ``written`` one; "" if neither names one."""
    if MOVING_SETTINGS.intersection(target.unapplied):  # such as a `templatePatch`, which can set any destination
        return EVERYWHERE
    if not target.namespace or (written and not target.overrides_namespace):  # Argo CD only fills in a missing one
        return written
    if "{{" in target.namespace:  # a parameter of an ApplicationSet that podlaw could not fill in
        return EVERYWHERE
    return target.namespace
