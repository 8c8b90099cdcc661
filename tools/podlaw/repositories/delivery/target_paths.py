"""Tells which files, charts and kustomizations of the checkout Argo CD or Flux takes from the folder of a target."""

import os
from pathlib import Path

from podlaw.manifests.problems.variables import VARIABLE
from podlaw.repositories.deployers.gitops import DeployedFolder
from podlaw.repositories.inputs.checkout import folder_at
from podlaw.repositories.inputs.files import real
from podlaw.repositories.inputs.sources import SUFFIXES, walk
from podlaw.repositories.renderers.discovery import MARKERS, is_chart


def list_possible_folders(target: DeployedFolder) -> set[Path]:
    """Return the folders that a target may take files from. Its path may have a variable, and its folder links."""
    if not target.path or not target.may_be_from_checkout:
        return set()
    if variable := VARIABLE.search(target.path):
        known_path, _, _ = target.path[: variable.start()].rpartition("/")
        return {folder_at(target.top, known_path)}
    folder = target.folder
    if not folder.is_relative_to(target.top):
        return set()
    if folder == target.top and not target.is_own_source:  # any repository has the path `.`
        return set()
    return {folder, *map(real, walk(folder, ()).links)}


def is_unrendered_by_argo(target: DeployedFolder) -> bool:
    """Whether ``directory.recurse`` makes Argo CD take a chart or kustomization for plain files (``ExplicitType``)."""
    is_directory_source = target.is_recursive and not target.is_flux
    return is_directory_source and any(os.path.isfile(target.folder / name) for name in MARKERS)  # noqa: PTH113


def list_deployed_paths(folder: Path, *, is_recursive: bool, as_flux: bool) -> list[Path]:
    """Return what a deployer takes from a folder; nothing if podlaw renders a part that the deployer does not.

    Flux renders kustomizations at any depth, but no charts. Argo CD renders both, but only in the ``folder`` itself.
    """
    paths = list_folder(folder, is_recursive=is_recursive)
    rendered = filter(Path.is_dir, paths)
    is_misread = any(map(is_chart, rendered)) if as_flux else any(path != folder for path in rendered)
    return [] if is_misread else paths


def list_folder(folder: Path, *, is_recursive: bool) -> list[Path]:
    """Return the plain files and the outermost charts and kustomizations in a folder; none if some may be hidden."""
    if any(os.path.isfile(folder / name) for name in MARKERS):  # noqa: PTH113 - it accepts any text
        return [folder]
    listing = walk(folder, {*SUFFIXES, *MARKERS, ".jsonnet"}, excludes=lambda path: not is_recursive and path.is_dir())
    if listing.links or listing.errors:
        return []

    rendered = {file.parent for file in listing.files if file.name in MARKERS}
    paths = set()
    for file in listing.files:
        if file.suffix != file.suffix.lower():  # Argo CD and Flux skip `.YAML`
            continue
        enclosing = [above for above in file.parents if above in rendered]
        paths.add(enclosing[-1] if enclosing else real(file))
    return sorted(paths)
