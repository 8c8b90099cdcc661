"""Tells which of the included kustomizations an object has passed through, if several include its file.

Say that two overlays include one base, and add the prefixes ``eu-`` and ``us-``. The object ``eu-web`` has then
*bypassed* the second overlay, so the patches there cannot have set its fields.
"""

from collections.abc import Iterable, Mapping, Sequence
from functools import cache
from pathlib import Path

from podlaw.manifests.json_path import text_at
from podlaw.repositories.kustomizations import Kustomization


class Overlays:
    """A kustomization and all that it includes. It has been built, so they form no cycle."""

    def __init__(self, kustomizations: Sequence[Kustomization], new_names: Mapping[Path, Iterable[str]]) -> None:
        """``new_names`` maps the file of each part to the names that its patches give to objects."""
        self._kustomizations = {kustomization.file.parent: kustomization for kustomization in kustomizations}
        self._new_names = new_names
        self._below = cache(self._files_below)

    def bypassed(self, file: Path, name: str, namespace: str) -> set[Path]:
        """Return the files of the parts that a rendered object, which is defined in ``file``, has not gone through."""
        below = {
            overlay.file: self._below(folder)
            for folder, overlay in self._kustomizations.items()
            if not overlay.is_component
        }
        scores = {overlay: self._score(overlay, name, namespace) for overlay, files in below.items() if file in files}
        if not scores:
            return set()

        # Of two overlays that include the file side by side, the one that explains more of the name has the object.
        def is_outdone(overlay: Path) -> bool:
            siblings = (other for other in scores if overlay not in below[other] and other not in below[overlay])
            return any(scores[other] > scores[overlay] for other in siblings)

        return {overlay for overlay in below if overlay not in scores or is_outdone(overlay)}

    def _files_below(self, folder: Path) -> set[Path]:
        """Return the kustomization files and resources of a part, and of all that it includes."""
        kustomization = self._kustomizations.get(folder)
        return (
            set(kustomization.resources).union([kustomization.file], *map(self._below, kustomization.includes))
            if kustomization
            else set()
        )

    def _score(self, file: Path, name: str, namespace: str) -> int:
        """Count the characters of a name that a part can have set, plus one if it sets this namespace."""
        fields = self._kustomizations[file.parent].fields
        texts = {text_at(fields, "nameprefix"), text_at(fields, "namesuffix"), *self._new_names.get(file, ())}
        return sum(len(text) for text in texts if text in name) + (fields.get("namespace") == namespace)
