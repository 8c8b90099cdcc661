"""Follows the objects of a *gap*, which podlaw has not read as they are deployed, to where Argo CD or Flux takes them.

Suppose that the template ``apps/all.yaml.j2`` holds a LimitRange without a namespace, and an Application. If Flux
deploys ``apps`` to the namespace shop, that is where the LimitRange is missing. And since the template may change the
Application, the workloads that this one deploys no longer count as admitted.

A gap counts wherever it might matter, so this module also follows targets, the folders that a deployer names, that only
*may* be in this checkout. A namespace of "" means that none is written, and ``EVERYWHERE`` that it may be any.
"""

from collections.abc import Hashable, Iterable, Sequence
from functools import cache
from itertools import chain
from pathlib import Path
from typing import NamedTuple

from podlaw.manifests.problems.missing_constraints import EVERYWHERE
from podlaw.manifests.units.subjects import Subject
from podlaw.repositories.delivery.deployed import Deployed, Deployer
from podlaw.repositories.delivery.target_paths import list_possible_folders
from podlaw.repositories.deployers.applied_settings import MOVING_SETTINGS
from podlaw.repositories.deployers.gitops import Content, DeployedFolder
from podlaw.repositories.dividing.gaps import withdraw_admission
from podlaw.repositories.dividing.unread_objects import PossiblyChanged, Role, role_of
from podlaw.repositories.inputs.files import is_within, real


class Reached(NamedTuple):
    """The objects of a gap, with what the deployers among them lead to."""

    objects: list[PossiblyChanged]
    contents: list[Content]
    """What was read in the folders of those deployers."""

    def withdraw_descendant_admissions(self, gap_title: str) -> None:
        """Keep the workloads in those folders from counting as admitted."""
        reason = f"it is deployed through {gap_title}, which is not checked"
        for content in self.contents:
            withdraw_admission(content.unit, content.subjects, reason)


class GapReach:
    """Tells which namespaces and further objects a gap concerns. It changes nothing."""

    def __init__(self, deployed: Deployed) -> None:
        self._deployed = deployed
        self._possible_folders = cache(list_possible_folders)

        self.deployers = []
        """The deployers and HelmReleases, with the targets that may be here, even if this checkout is only a fork."""
        for deployer in deployed.deployers:
            targets = [item for item in deployer.targets if item.is_selected and deployed.may_be_from_upstream(item)]
            self.deployers.append(deployer._replace(targets=targets))
        for release in chain.from_iterable(deployed.releases.values()):
            self.deployers.append(Deployer(release.subject, release.content, [release.chart]))
        self.targets = list(dict.fromkeys(target for deployer in self.deployers for target in deployer.targets))

    def list_contents(self, target: DeployedFolder) -> list[Content]:
        """Return what was read of a target; with ``--no-render``, that includes the files of its kustomizations."""
        contents = self._deployed.contents.of_target(target)
        reader = self._deployed.reader
        if not reader.settings.render:
            paths = self._deployed.contents.list_target(target)
            kustomizations = reader.planner.discovery.kustomizations.closure(paths)
            files = (file for kustomization in kustomizations for file in kustomization.resources)
            contents += (content for file in files for content in self._deployed.contents.by_path.get(file, ()))
        return contents

    def follow_deployers(self, found: Sequence[PossiblyChanged]) -> Reached:
        """Follow the deployers among the objects of a gap, and those that they deploy."""
        objects = [item for item in found if item.deployer is None]
        waiting = [item.deployer for item in found if item.deployer is not None]
        contents: list[Content] = []
        seen: set[Hashable] = set()
        while waiting:
            deployer = waiting.pop()
            targets = self._list_own_targets(deployer)
            if any(target.path for target in targets):  # without a path, it takes a chart from a registry
                objects.append(PossiblyChanged(Role.DEPLOYER, namespace="", file=real(deployer.file)))
            for target in targets:
                new = [content for content in self.list_contents(target) if _key_of(content) not in seen]
                seen.update(map(_key_of, new))
                contents += new
                waiting += _select(Role.DEPLOYER, new)

        # The gap may change where these deployers lead, so their constraints can be in any namespace.
        constraints = _select(Role.CONSTRAINT, contents)
        objects += (PossiblyChanged(Role.CONSTRAINT, EVERYWHERE, real(item.file)) for item in constraints)
        return Reached(objects, contents)

    def _list_own_targets(self, deployer: Subject) -> list[DeployedFolder]:
        """Return its targets in this checkout, whatever repository it names: the gap may change that too."""
        targets = self._deployed.locator.read_targets(deployer) or self._deployed.locator.guess_targets(deployer)
        return [target for target in targets if target.may_be_own_source or self.list_contents(target)]

    def list_namespaces(self, item: PossiblyChanged, gap_file: Path) -> set[str]:
        """Return where an object of a gap may be. Unless the gap is a template, the object has a file of its own."""
        is_deployed = any(_certainly_deploys(target, gap_file) for target in self.targets)
        namespaces = set() if is_deployed else {item.namespace}  # without a deployer, it stays where it is written
        for target in self.targets:
            if any(is_within(file, self._possible_folders(target)) for file in (gap_file, item.file)):
                namespaces.add(move_namespace(item.namespace, target))
        return namespaces


def _key_of(content: Content) -> Hashable:
    """Tell the readings of one path apart: a chart has one for each release, and a file one for each namespace."""
    return content.path, content.unit, content.settings.release, content.delivery


def _certainly_deploys(target: DeployedFolder, file: Path) -> bool:
    is_inside = file.parent == target.folder or (target.is_recursive and file.is_relative_to(target.folder))
    return is_inside and bool(target.path) and target.is_own_source


def list_relevant(content: Content) -> list[Subject]:
    """Return the workloads, constraints and deployers of a content."""
    return [*content.subjects, *(item for item in content.objects if role_of(item) is Role.DEPLOYER)]


def _select(role: Role, contents: Iterable[Content]) -> list[Subject]:
    return [subject for content in contents for subject in list_relevant(content) if role_of(subject) is role]


def move_namespace(written: str, target: DeployedFolder) -> str:
    """Return the namespace that a target gives to an object with a ``written`` one; "" if neither names one."""
    if MOVING_SETTINGS.intersection(target.unapplied):  # such as a `templatePatch`, which can set any destination
        return EVERYWHERE
    if not target.namespace or (written and not target.overrides_namespace):  # Argo CD only fills in a missing one
        return written
    if "{{" in target.namespace:  # a parameter of an ApplicationSet that podlaw could not fill in
        return EVERYWHERE
    return target.namespace
