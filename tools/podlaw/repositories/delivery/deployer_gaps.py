"""Makes a gap of each deployer that changes files of the checkout in a way that podlaw does not follow.

Suppose that a HelmRelease in ``shop`` takes values from a ConfigMap. Its chart is rendered with all other values, so
that a rejection shows, but no workload of that chart counts as admitted. The gap holds workloads in ``shop``.
"""

from collections.abc import Iterator, Sequence
from functools import cache
from itertools import chain
from pathlib import Path

from podlaw.manifests.problems.missing_constraints import EVERYWHERE
from podlaw.manifests.problems.notices import UNAPPLIED_PATCH, Notice
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import Subject
from podlaw.repositories.delivery.deployed import Deployed, Deployer, list_possible_folders, unapplied_settings
from podlaw.repositories.delivery.patched_children import may_move, may_patch
from podlaw.repositories.deployers.gitops import (
    MOVING_SETTINGS,
    Content,
    DeployedFolder,
    is_deployer,
    may_change_amounts,
)
from podlaw.repositories.deployers.settings_in_files import has_other_values, release_settings
from podlaw.repositories.dividing.gaps import note_gap, withdraw_admission
from podlaw.repositories.dividing.unread_objects import Role, Unread, role_of, scan_chart, scan_kustomizations
from podlaw.repositories.inputs.files import is_within, real
from podlaw.repositories.inputs.sources import STANDARD_INPUT


class DeployerGaps:
    """The gaps that deployers are, and what deployers mean for the other gaps."""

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
        """Add to the notice about each such deployer what it deploys. Return the files of those objects."""
        files: set[Path] = set()
        for deployer, content, targets, _ in self._deployers:
            unread: list[Unread] = []
            for target in targets:
                found = list(self._find_misread(deployer, target))
                unread += found if target.may_be_own_source and deployer.file != STANDARD_INPUT else []
            if unread:
                self._note(content.unit, deployer, targets, unread)
                files.update(item.file for item in unread)
        return files

    def _note(self, unit: Documents, deployer: Subject, targets: list[DeployedFolder], unread: list[Unread]) -> None:
        notice = next((item for item in unit.unchecked if item.title == deployer.title and item.gap is None), None)
        unit.unchecked = [item for item in unit.unchecked if item is not notice]

        if notice and is_deployer(deployer):
            text, clusters = notice.text, {target.cluster for target in targets}
        else:
            settings = ", ".join(unapplied_settings(targets[0], self._list_contents(targets[0]))) or "its values"
            text, clusters = f"podlaw does not apply {settings}: pipe `helm template` to `-f -`", set()
        notice = Notice(
            deployer.title, text, deployer.file, deployer.line, name=UNAPPLIED_PATCH, identity=deployer.identity
        )
        unit.unchecked.append(notice)
        note_gap(unit, notice, unread, self._reader.settings, clusters=clusters)

    def _find_misread(self, deployer: Subject, target: DeployedFolder) -> Iterator[Unread]:
        """Yield the objects that a target changes in ways that podlaw does not follow. None counts as admitted."""
        contents = self._list_contents(target)
        settings = unapplied_settings(target, contents)
        lacks_values = any(content.is_chart and has_other_values(content.settings, target) for content in contents)
        has_failed = target.build_path in self._reader.failed_builds
        if not (may_change_amounts(settings) or lacks_values or has_failed):
            return

        only_patches = not lacks_values and not may_change_amounts(set(settings) - {"patches", "kustomize.patches"})
        cause = f"podlaw does not apply {', '.join(settings) or 'its values'}"
        for content in contents:
            subjects = [item for item in _list_relevant(content) if not only_patches or may_patch(target.overlay, item)]
            if not lacks_values or not self._is_deployed_as_read(content):
                withdraw_admission(content.unit, subjects, f"{deployer.title} may change it: {cause}")
            yield from self._describe(subjects, content, target, deployer.title)

        # No unit has the objects that only other values switch on, or that only a build would show.
        scanned: list[Unread] = []
        if any(content.is_chart for content in contents):
            scanned += scan_chart(target.folder, release_settings(target).namespace, self._reader)
        elif "components" in settings or (has_failed and not contents):
            components = target.overlay.fields.get("components", ())
            kustomizations = self._scanner.as_flux_builds(target.folder, components)
            scanned += scan_kustomizations(kustomizations, self._reader)
        for item in self._follow(scanned, deployer.title):
            yield item._replace(namespace=_move(item.namespace, target))

    def _is_deployed_as_read(self, chart: Content) -> bool:
        """Whether another deployer gives a chart the values that it was rendered with."""
        targets = (target for target in self._targets if target.folder == chart.path)
        return any(not has_other_values(chart.settings, target) for target in targets)

    def _list_contents(self, target: DeployedFolder) -> list[Content]:
        """Return what was read of a target; with ``--no-render``, that includes the files of its kustomizations."""
        contents = self._deployed.read_contents(target)
        if not self._reader.settings.render:
            kustomizations = self._scanner.closure(self._deployed.list_target(target))
            files = (file for kustomization in kustomizations for file in kustomization.resources)
            contents += (content for file in files for content in self._deployed.contents.get(file, ()))
        return contents

    def _describe(
        self, subjects: Sequence[Subject], content: Content, target: DeployedFolder, gap: str
    ) -> list[Unread]:
        found = []
        for subject in subjects:
            written = "" if content.may_lack_namespace(subject) else subject.namespace
            namespace = _move(EVERYWHERE if may_move(target.overlay, subject) else written, target)
            role = role_of(subject)
            found.append(Unread(role, namespace, real(subject.file), subject if role is Role.DEPLOYER else None))
        return self._follow(found, gap)

    def _follow(self, found: Sequence[Unread], gap: str) -> list[Unread]:
        """Withdraw the admission of all that the deployers in a gap deploy, and add those objects.

        A deployer that turns out to be one of another repository is left out.
        """
        unread = [item for item in found if item.deployer is None]
        waiting = [item.deployer for item in found if item.deployer is not None]
        seen: set[Path] = set()
        while waiting:
            deployer = waiting.pop()
            targets = self._deployed.read_targets(deployer) or self._deployed.guess_targets(deployer)
            for target in (target for target in targets if target.may_be_own_source):
                contents = [item for item in self._list_contents(target) if item.path not in seen]
                if target.path:  # else it installs a chart from a registry
                    unread.append(Unread(Role.DEPLOYER, "", real(deployer.file)))
                for content in contents:
                    seen.add(content.path)
                    withdraw_admission(
                        content.unit, content.subjects, f"it is deployed through {gap}, which is not checked"
                    )
                    for subject in _list_relevant(content):
                        if role_of(subject) is Role.DEPLOYER:
                            waiting.append(subject)
                        elif role_of(subject) is Role.CONSTRAINT:
                            unread.append(Unread(Role.CONSTRAINT, EVERYWHERE, real(subject.file)))
        return unread

    def place(self, found: Sequence[Unread], anchor: Path, namespace: str, gap: str) -> list[Unread]:
        """Return the objects of a file or folder in each namespace that its deployers can give them.

        ``anchor`` is the file that defines the gap, and ``namespace`` is for what gets none from anywhere.
        """
        is_deployed = any(_certainly_deploys(target, anchor) for target in self._targets)
        placed = []
        for item in found:
            namespaces = set() if is_deployed else {item.namespace}
            for target in self._targets:
                if any(is_within(file, self._possible_folders(target)) for file in (anchor, item.file)):
                    namespaces.add(_move(item.namespace, target))
            placed += [item._replace(namespace=name or namespace) for name in namespaces]
        return self._follow(placed, gap)


def _certainly_deploys(target: DeployedFolder, file: Path) -> bool:
    is_inside = file.parent == target.folder or (target.is_recursive and file.is_relative_to(target.folder))
    return is_inside and bool(target.path) and target.is_own_source


def _list_relevant(content: Content) -> list[Subject]:
    """Return the workloads, constraints and deployers of a content."""
    return [*content.subjects, *(item for item in content.objects if role_of(item) is Role.DEPLOYER)]


def _move(written: str, target: DeployedFolder) -> str:
    """Return the namespace that a target gives to an object; "" if neither names one."""
    if MOVING_SETTINGS.intersection(target.unapplied):
        return EVERYWHERE
    if not target.namespace or (written and not target.moves_all):
        return written
    return EVERYWHERE if "{{" in target.namespace else target.namespace
