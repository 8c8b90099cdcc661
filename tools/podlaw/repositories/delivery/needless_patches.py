"""Tells whether the patches of a Flux Kustomization cannot change an object that podlaw evaluates or follows.

That holds for a patch of a kind that the folder does not have, and for one that sets, say, the ``timeout`` of
HelmReleases whose charts are elsewhere. podlaw then need not build the folder again. In any doubt, it builds it.
"""

from functools import cache
from pathlib import Path
from typing import Any, Final

from podlaw.manifests.json_path import at, items_at, text_at
from podlaw.repositories.delivery.patch_entries import decode_patch, list_patched_fields, list_selectors
from podlaw.repositories.deployers.flux_overlays import FluxOverlay
from podlaw.repositories.inputs.files import mentions
from podlaw.repositories.renderers.discovery import Discovery
from podlaw.repositories.renderers.kustomizations import Kustomization

_OPAQUE_FIELDS: Final = ("replacements", "vars", "transformers", "generators", "helmchartinflationgenerator")
"""With these, a kustomization can copy a patched value into other objects, or have objects that no file shows."""
_GENERATED_KINDS: Final = ("ConfigMap", "Secret")
"""A kustomization can generate these without a file that names the kind."""
_UNREAD_SETTINGS: Final = """
    interval timeout suspend maxHistory dependsOn serviceAccountName install upgrade rollback uninstall test
    driftDetection values valuesFrom"""
_UNREAD_FIELDS: Final = frozenset(f"/spec/{name}" for name in _UNREAD_SETTINGS.split())
"""The fields of a HelmRelease that podlaw does not read, unless the chart is in a GitRepository."""


class PatchFilter:
    """Compares patches with the files of folders. Many deployers share a folder, so it reads each once."""

    def __init__(self, discovery: Discovery) -> None:
        self._discovery = discovery
        self._list_kustomizations = cache(self._find_kustomizations)
        self._may_have = cache(self._search_for)

    def are_needless(self, overlay: FluxOverlay, folder: Path) -> bool:
        """Whether an overlay has only patches and variables, and none of them matters for its folder."""
        kustomizations = self._list_kustomizations(folder)
        has_other_fields = overlay.fields.keys() - {"patches"}
        if has_other_fields or not kustomizations or not all(map(_shows_all_objects, kustomizations)):
            return False
        names = [""] if overlay.variables.are_all else overlay.variables.values
        if any(self._may_have(folder, "${" + name) for name in names):
            return False
        return all(self._is_needless(patch, folder) for patch in items_at(overlay.fields, "patches"))

    def _is_needless(self, patch: Any, folder: Path) -> bool:
        if at(patch, ("target",)) is None:  # the build then fails if the object is missing
            return False
        ((kind, _),) = list_selectors(patch)
        documents = decode_patch(text_at(patch, "patch"))
        if not kind or len(documents) != 1:  # it may select any kind, or Kustomize rejects it
            return False
        operations = items_at(documents[0])
        if not operations and not _is_merge_patch(documents[0]):
            return False
        if not self._may_have(folder, kind):
            return True
        if kind != "HelmRelease" or self._may_have(folder, "GitRepository"):
            return False
        return list_patched_fields(patch) <= _UNREAD_FIELDS and all(map(_adds_unread_field, operations))

    def _find_kustomizations(self, folder: Path) -> list[Kustomization]:
        return self._discovery.kustomizations.as_flux_builds(folder, (), self._discovery.settings.excludes)

    def _search_for(self, folder: Path, word: str) -> bool:
        if word in _GENERATED_KINDS:
            return True
        files = (file for kustomization in self._list_kustomizations(folder) for file in kustomization.paths)
        return any(mentions(file, [word]) for file in files)


def _is_merge_patch(document: Any) -> bool:
    return bool(text_at(document, "kind") and text_at(document, "metadata", "name"))


def _adds_unread_field(operation: Any) -> bool:
    """Whether an operation adds a whole field. Any other makes the build fail if its path does not exist."""
    return text_at(operation, "op") == "add" and text_at(operation, "path") in _UNREAD_FIELDS


def _shows_all_objects(kustomization: Kustomization) -> bool:
    """Whether the local files of a kustomization have all its objects, and a patch changes only those it selects."""
    if kustomization.is_remote or kustomization.charts or not kustomization.fields:
        return False
    return not any(map(kustomization.fields.get, _OPAQUE_FIELDS))
