"""Makes a gap of each deployer that changes files of the checkout in a way that podlaw does not follow.

Suppose that a HelmRelease in ``shop`` takes values from a ConfigMap. Its chart is rendered with all other values, so
that a rejection shows, but no workload of that chart counts as admitted. The gap holds workloads in ``shop``.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from functools import cache
from itertools import chain
from pathlib import Path

from podlaw.manifests.objects.delivery import Omission
from podlaw.manifests.problems.missing_constraints import EVERYWHERE
from podlaw.manifests.problems.notices import UNAPPLIED_PATCH, Notice
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import Subject
from podlaw.repositories.delivery.deployed import Deployed, unapplied_settings
from podlaw.repositories.delivery.patched_children import may_change_deployment, may_move, may_patch
from podlaw.repositories.deployers.gitops import (
    BOOTSTRAP_SOURCE,
    MOVING_SETTINGS,
    Content,
    DeployedFolder,
    is_deployer,
    may_change_amounts,
)
from podlaw.repositories.deployers.helm_releases import find_releases
from podlaw.repositories.deployers.settings_in_files import has_other_values, release_settings
from podlaw.repositories.deployers.target_namespaces import may_lack_namespace
from podlaw.repositories.dividing.gaps import note_gap, withdraw_admission
from podlaw.repositories.dividing.planning import Planner
from podlaw.repositories.dividing.units import UnitReader
from podlaw.repositories.dividing.unread_objects import Role, Unread, role_of, scan_chart, scan_kustomizations
from podlaw.repositories.inputs.files import is_within, real
from podlaw.repositories.inputs.sources import STANDARD_INPUT


class DeployerGaps:
    """The gaps that deployers are, and what deployers mean for the other gaps."""

    def __init__(self, deployed: Deployed, planner: Planner, reader: UnitReader) -> None:
        self._deployed = deployed
        self._planner = planner
        self._reader = reader
        self._possible_folders = cache(deployed.list_possible_folders)

        self._targets: dict[int, list[DeployedFolder]] = defaultdict(list)
        """The targets of each deployer and HelmRelease, by its ``id``."""
        for deployer, target in deployed.possible_targets():
            if target.omission is not Omission.EVERYTHING and deployed.may_be_from_upstream(target):
                self._targets[id(deployer)].append(target)
        for release in chain.from_iterable(find_releases(deployed.units).values()):
            self._targets[id(release.subject)].append(release.chart)

    def note_all(self) -> set[Path]:
        """Add to the notice about each such deployer what it deploys. Return the files of those objects."""
        files: set[Path] = set()
        for unit in self._deployed.units:
            for deployer in unit.state.objects:
                unread: list[Unread] = []
                for target in self._targets.get(id(deployer), ()):
                    found = list(self._find_misread(deployer, target))
                    unread += found if self._is_own(target) and deployer.file != STANDARD_INPUT else []
                if unread:
                    self._note(unit, deployer, unread)
                    files.update(item.file for item in unread)
        return files

    def _note(self, unit: Documents, deployer: Subject, unread: Sequence[Unread]) -> None:
        targets = self._targets[id(deployer)]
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
        note_gap(unit, notice, unread, clusters=clusters)

    def _is_own(self, target: DeployedFolder) -> bool:
        return self._deployed.may_be_from_checkout(target) or target.source_name == BOOTSTRAP_SOURCE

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
            subjects = [item for item in _list_relevant(content) if not only_patches or self._may_patch(target, item)]
            if not lacks_values or not self._is_deployed_as_read(content):
                withdraw_admission(content.unit, subjects, f"{deployer.title} may change it: {cause}")
            yield from self._describe(subjects, content, target, deployer.title)

        # No unit has the objects that only other values switch on, or that only a build would show.
        scanned: list[Unread] = []
        if any(content.is_chart for content in contents):
            scanned += scan_chart(target.folder, release_settings(target).namespace, self._reader)
        elif "components" in settings or (has_failed and not contents):
            components = target.overlay.fields.get("components", ())
            kustomizations = self._planner.discovery.kustomizations.as_flux_builds(target.folder, components)
            scanned += scan_kustomizations(kustomizations, self._reader)
        for item in self._follow(scanned, deployer.title):
            yield item._replace(namespace=_move(item.namespace, target))

    def _is_deployed_as_read(self, chart: Content) -> bool:
        """Whether another deployer gives a chart the values that it was rendered with."""
        targets = (target for target in chain.from_iterable(self._targets.values()) if target.folder == chart.path)
        return any(not has_other_values(chart.settings, target) for target in targets)

    def _may_patch(self, target: DeployedFolder, subject: Subject) -> bool:
        """Whether the patches of a target may change an object, or what a Flux Kustomization deploys."""
        if subject.kind != "Kustomization":
            return may_patch(target.overlay, subject)
        contents = chain.from_iterable(map(self._list_contents, self._deployed.read_targets(subject)))
        kinds = {item.object_key[0] for content in contents for item in _list_relevant(content)}
        return may_change_deployment(target.overlay, subject, kinds)

    def _list_contents(self, target: DeployedFolder) -> list[Content]:
        """Return what was read of a target; with ``--no-render``, that includes the files of its kustomizations."""
        # Flux renders the chart of a HelmRelease, but none in a folder.
        as_read = target._replace(is_flux=False) if target.release else target
        contents = self._deployed.read_contents(as_read)
        if not self._reader.settings.render:
            kustomizations = self._planner.discovery.kustomizations.closure(self._deployed.list_target(as_read))
            files = (file for kustomization in kustomizations for file in kustomization.resources)
            contents += (content for file in files for content in self._deployed.contents.get(file, ()))
        return contents

    def _describe(
        self, subjects: Sequence[Subject], content: Content, target: DeployedFolder, gap: str
    ) -> list[Unread]:
        found = []
        for subject in subjects:
            written = "" if may_lack_namespace(subject, content) else subject.namespace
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
            targets = self._deployed.read_any_targets(deployer)
            for target in filter(self._is_own, targets):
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
        targets = list(dict.fromkeys(chain.from_iterable(self._targets.values())))
        is_deployed = any(self._certainly_deploys(target, anchor) for target in targets)
        placed = []
        for item in found:
            routes = [
                target
                for target in targets
                if any(is_within(file, self._possible_folders(target)) for file in (anchor, item.file))
            ]
            namespaces = {_move(item.namespace, target) for target in routes} | (
                set() if is_deployed else {item.namespace}
            )
            placed += [item._replace(namespace=name or namespace) for name in namespaces]
        return self._follow(placed, gap)

    def _certainly_deploys(self, target: DeployedFolder, file: Path) -> bool:
        is_inside = file.parent == target.folder or (target.is_recursive and file.is_relative_to(target.folder))
        return is_inside and bool(target.path) and self._deployed.is_own_source(target)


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
