"""Finds the folders of the checkout that an Argo CD or Flux object deploys, its *targets*.

The manifest gives a URL, a revision and a path, such as ``apps/web``. This module adds what depends on the checkout:
its ``top`` folder, the folder ``top/apps/web``, whether the URL means this checkout, and whether the object's own
patches and variables, its ``overlay``, have been applied to that folder.
"""

from functools import partial
from glob import glob
from pathlib import Path

from podlaw.manifests.units.subjects import Subject
from podlaw.repositories.delivery.contents import Contents
from podlaw.repositories.delivery.needless_patches import PatchFilter
from podlaw.repositories.deployers.flux_overlays import FluxOverlay
from podlaw.repositories.deployers.gitops import DeployedFolder
from podlaw.repositories.deployers.possible_folders import PossibleFolders
from podlaw.repositories.deployers.targets import find_git_repositories, read_targets, template_targets
from podlaw.repositories.dividing.units import UnitReader, Units
from podlaw.repositories.inputs.checkout import folder_at, is_checkout_of, is_other_repository, top_around


class Locator:
    """Reads targets from manifests, with the help of the GitRepositories in some units."""

    def __init__(self, units: Units, reader: UnitReader, contents: Contents) -> None:
        self._reader = reader
        self._contents = contents
        self._files = reader.planner.files  # it remembers what is in the checkout, even when the units change
        self._repositories = find_git_repositories(subject for unit in units.all for subject in unit.state.objects)

    def read_targets(self, deployer: Subject) -> list[DeployedFolder]:
        """Return the targets of a deployer or HelmRelease, even of one that no unit has; none if they are unknown."""
        top = self._files.cached(top_around)(deployer.file)
        found = read_targets(deployer, self._repositories, partial(self._match_folders, top))
        return [self._locate(target, top) for target in found]

    def guess_targets(self, application_set: Subject) -> list[DeployedFolder]:
        """Return what an ApplicationSet may deploy if podlaw cannot run its generators."""
        top = top_around(application_set.file)
        found = template_targets(application_set, {})
        if any("{{" in target.path for target in found):
            found += PossibleFolders(application_set, top, self._contents.by_path).list_targets()
        return [self._locate(target, top) for target in dict.fromkeys(found)]

    def _locate(self, target: DeployedFolder, top: Path) -> DeployedFolder:
        """Return a target with the fields that depend on the checkout at ``top``."""
        target = target._replace(
            top=top,
            folder=self._files.cached(folder_at)(top, target.path),
            is_from_checkout=self._files.cached(is_checkout_of)(top, target.url, target.revision),
            may_be_from_checkout=not self._files.cached(is_other_repository)(top, target.url),
        )
        if self._can_skip_build(target):
            return target._replace(overlay=FluxOverlay())
        is_built_with_overlay = target.build_path in self._contents.by_path
        if is_built_with_overlay or not target.overlay.fields:  # variables alone do not count as unapplied
            return target
        names = (key if target.is_flux else f"kustomize.{key}" for key in target.overlay.fields)
        return target._replace(unapplied=(*names, *target.unapplied), is_guess=True)

    def _can_skip_build(self, target: DeployedFolder) -> bool:
        """Whether the patches and variables of a target cannot matter, so that it counts as having none."""
        if target.overlay == FluxOverlay() or not target.is_own_source or not self._reader.settings.render:
            return False
        planner, paths = self._reader.planner, self._contents.list_target(target)
        if not paths or not all(map(planner.is_in_input, paths)):  # only a build shows a folder that is partly missing
            return False
        return self._files.cached(PatchFilter)(planner.discovery).are_needless(target.overlay, target.folder)

    def _match_folders(self, top: Path, url: str, revision: str, pattern: str) -> list[str]:
        """Return the folders of this checkout that the Git generator of an ApplicationSet selects."""
        is_unsafe = ".." in pattern or pattern.startswith("/") or "\0" in pattern
        if is_unsafe or not self._files.cached(is_checkout_of)(top, url, revision):
            return []
        return [path.rstrip("/") for path in glob(f"{pattern}/", root_dir=top)]  # noqa: PTH207 - it skips hidden folders
