"""Finds Kustomize patches: they contain parts of objects and cannot be evaluated alone."""

import os
from collections.abc import Iterable, Iterator
from pathlib import Path

from podlaw.manifests.documents import KUSTOMIZATIONS
from podlaw.manifests.json_path import items_at, text_at
from podlaw.manifests.units.subjects import Source
from podlaw.repositories.inputs.files import Files
from podlaw.repositories.renderers.kustomizations import PATCH_LISTS


def full_path(file: Path) -> str:
    """Return the absolute path of a file without ``..``; links stay as they are."""
    return os.path.normpath(file.absolute())


def patch_files(sources: Iterable[Source]) -> Iterator[str]:
    """Yield the absolute paths of all files that a kustomization uses as patches.

    The kustomizations are looked for in the folders of the sources and above: the user may name only some files.
    """
    folders = {folder for source in sources if not source.error for folder in Path(source.label).absolute().parents}
    for file in (folder / name for folder in folders for name in KUSTOMIZATIONS):
        fields = Files().mapping(file)
        for entry in (entry for key in PATCH_LISTS for entry in items_at(fields, key)):
            name = entry if isinstance(entry, str) else text_at(entry, "path")
            if name and "\n" not in name:
                yield full_path(file.parent / name)
