"""Finds Kustomize patches: they contain parts of objects and cannot be evaluated alone."""

import os
from collections.abc import Sequence
from pathlib import Path

from podlaw.manifests.files.file_decoder import KUSTOMIZATIONS
from podlaw.manifests.json_path import items_at, text_at
from podlaw.manifests.units.subjects import Source
from podlaw.repositories.inputs.files import Files
from podlaw.repositories.renderers.kustomizations import PATCH_LISTS


def find_patches(sources: Sequence[Source]) -> set[str]:
    """Return the labels of the sources that a kustomization uses as patches.

    The kustomizations are looked for in the folders of the sources and above: the user may name only some files.
    """
    folders = {folder for source in sources if not source.error for folder in Path(source.label).absolute().parents}
    patches = set()
    for file in (folder / name for folder in folders for name in KUSTOMIZATIONS):
        fields = Files().mapping(file)
        for entry in (entry for key in PATCH_LISTS for entry in items_at(fields, key)):
            name = entry if isinstance(entry, str) else text_at(entry, "path")
            if name and "\n" not in name:
                patches.add(os.path.normpath(file.parent / name))
    # Links stay as they are, as they do in the paths of the patches.
    return {source.label for source in sources if patches and os.path.abspath(source.label) in patches}  # noqa: PTH100
