"""Follows the objects of a *gap*, which podlaw has not read as they are deployed, to where Argo CD or Flux takes them.

Suppose that the template ``apps/all.yaml.j2`` holds a LimitRange without a namespace, and an Application. If Flux
deploys ``apps`` to the namespace shop, that is where the LimitRange is missing. And since the template may change the
Application, the workloads that this one deploys no longer count as admitted.

A gap counts wherever it might matter, so this module also follows targets that only *may* be in this checkout.
:mod:`.deployed` has a table of these degrees of certainty.
"""

from collections.abc import Iterable, Sequence
from functools import cache
from itertools import chain
from pathlib import Path

from podlaw.manifests.problems.missing_constraints import EVERYWHERE
from podlaw.manifests.units.subjects import Subject
from podlaw.repositories.delivery.deployed import Deployed, Deployer
from podlaw.repositories.delivery.target_paths import list_possible_folders
from podlaw.repositories.deployers.applied_settings import MOVING_SETTINGS
from podlaw.repositories.deployers.gitops import Content, DeployedFolder
from podlaw.repositories.dividing.gaps import withdraw_admission
from podlaw.repositories.dividing.unread_objects import Role, Unread, role_of
from podlaw.repositories.inputs.files import is_within, real


class GapReach:
    """Tells which namespaces and further objects a gap concerns. A ``title`` names the gap in messages."""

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
            kustomizations = reader.planner.discovery.kustomizations.closure(
                self._deployed.contents.list_target(target)
            )
            files = (file for kustomization in kustomizations for file in kustomization.resources)
            contents += (content for file in files for content in self._deployed.contents.by_path.get(file, ()))
        return contents

    def follow_deployers(self, found: Sequence[Unread], title: str) -> list[Unread]:
        """Return the objects of a gap with what its deployers lead to, and withdraw the admission of that.

        A deployer stays among them only if it takes files from this checkout, and not a chart from a registry.
        """
        deployers, reached = self._walk([item.deployer for item in found if item.deployer is not None])
        for content in reached:
            withdraw_admission(content.unit, content.subjects, f"it is deployed through {title}, which is not checked")

        unread = [item for item in found if item.deployer is None]
        unread += (Unread(Role.DEPLOYER, namespace="", file=real(deployer.file)) for deployer in deployers)
        # The gap may change where these deployers lead, so their constraints can be in any namespace.
        unread += (Unread(Role.CONSTRAINT, EVERYWHERE, real(item.file)) for item in _select(Role.CONSTRAINT, reached))
        return unread

    def _walk(self, waiting: list[Subject]) -> tuple[list[Subject], list[Content]]:
        """Follow deployers, and those that they deploy. Return the ones with folders here, and what is in these."""
        deployers: list[Subject] = []
        reached: list[Content] = []
        seen: set[Path] = set()
        while waiting:
            deployer = waiting.pop()
            targets = self._deployed.locator.read_targets(deployer) or self._deployed.locator.guess_targets(deployer)
            # The gap may change its source too, so a folder of this checkout counts whatever repository it names.
            own_targets = [target for target in targets if target.may_be_own_source or self.list_contents(target)]
            if any(target.path for target in own_targets):
                deployers.append(deployer)
            for target in own_targets:
                new = [content for content in self.list_contents(target) if content.path not in seen]
                seen.update(content.path for content in new)
                reached += new
                waiting += _select(Role.DEPLOYER, new)
        return deployers, reached

    def place(self, found: Iterable[Unread], gap_file: Path, default_namespace: str, title: str) -> list[Unread]:
        """Return the objects of a gap that is a file, such as a template, once for each namespace that they may be in.

        A namespace of "" means that none is written, and ``EVERYWHERE`` that a deployer may choose any.
        If the gap is a kustomization, its objects are written in other files, which may be deployed on their own.
        This ends with :meth:`follow_deployers`, and so withdraws admissions too.
        """
        is_deployed = any(_certainly_deploys(target, gap_file) for target in self.targets)
        placed = []
        for item in found:
            namespaces = set() if is_deployed else {item.namespace}  # without a deployer, it stays where it is written
            for target in self.targets:
                if any(is_within(file, self._possible_folders(target)) for file in (gap_file, item.file)):
                    namespaces.add(move_namespace(item.namespace, target))
            placed += [item._replace(namespace=name or default_namespace) for name in namespaces]
        return self.follow_deployers(placed, title)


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
