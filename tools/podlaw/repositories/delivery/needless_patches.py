"""Tells whether the patches of a Flux Kustomization cannot change an object that podlaw evaluates or follows.

That holds for a patch of a kind that the folder does not have, and for one that sets, say, the ``timeout`` of
HelmReleases whose charts are elsewhere. podlaw then need not build the folder again. In any doubt, it builds it.
"""

from collections.abc import Sequence
from functools import cache
from pathlib import Path
from typing import Any, Final

from podlaw.manifests.json_path import items_at, text_at
from podlaw.repositories.inputs.files import documents_in, mentions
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
_HEADER_FIELDS: Final = frozenset({"/apiVersion", "/kind", "/metadata/name", "/metadata/namespace"})
"""Kustomize does not apply these fields of a merge patch."""


class PatchFilter:
    """Compares patches with the files of folders. Many deployers share a patch or a folder, so it reads each once."""

    def __init__(self, discovery: Discovery) -> None:
        self._discovery = discovery
        self._list_kustomizations = cache(self._find_kustomizations)
        self._may_have = cache(self._search_for_kind)
        self._list_fields = cache(_list_patched_fields)

    def are_needless(self, patches: Sequence[Any], folder: Path) -> bool:
        """Whether none of the ``patches`` of a Flux Kustomization matters for its folder."""
        kustomizations = self._list_kustomizations(folder)
        if not kustomizations or not all(map(_shows_all_objects, kustomizations)):
            return False
        return all(self._is_needless(patch, folder) for patch in patches)

    def _is_needless(self, patch: Any, folder: Path) -> bool:
        kind = text_at(patch, "target", "kind")
        if not kind.isalnum():  # it is missing, or a regular expression
            return False
        fields = self._list_fields(text_at(patch, "patch"))
        if not fields:  # Kustomize may reject it
            return False
        if not self._may_have(folder, kind):
            return True
        if kind != "HelmRelease" or self._may_have(folder, "GitRepository"):
            return False
        return fields <= _UNREAD_FIELDS

    def _find_kustomizations(self, folder: Path) -> list[Kustomization]:
        return self._discovery.kustomizations.as_flux_builds(folder, (), self._discovery.settings.excludes)

    def _search_for_kind(self, folder: Path, kind: str) -> bool:
        if kind in _GENERATED_KINDS:
            return True
        files = (file for kustomization in self._list_kustomizations(folder) for file in kustomization.paths)
        return any(mentions(file, [kind]) for file in files)


def _shows_all_objects(kustomization: Kustomization) -> bool:
    """Whether the local files of a kustomization have all its objects, and a patch changes only those it selects."""
    if kustomization.is_remote or kustomization.charts or not kustomization.fields:
        return False
    return not any(map(kustomization.fields.get, _OPAQUE_FIELDS))


def _list_patched_fields(text: str) -> set[str]:
    """Return the first two steps of each path that a patch may change, such as ``/spec/timeout``."""
    paths: list[str] = []
    for document in documents_in(text.encode(errors="replace")):
        if isinstance(document.value, dict):
            paths += _list_merged_paths(document.value)
        for operation in items_at(document.value):
            paths.append(text_at(operation, "path"))
            if text_at(operation, "op") == "move":
                paths.append(text_at(operation, "from"))
    return {"/".join(path.split("/")[:3]) for path in paths}


def _list_merged_paths(patch: dict[str, Any]) -> list[str]:
    paths = []
    for key, value in patch.items():
        if isinstance(value, dict):
            paths += [f"/{key}/{inner}" for inner in value]
        else:
            paths.append(f"/{key}")
    return [path for path in paths if path not in _HEADER_FIELDS]
