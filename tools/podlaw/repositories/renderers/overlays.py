"""Tells which of the included kustomizations an object has passed through, if several include its file.

Say that two overlays include one base, and add the prefixes ``eu-`` and ``us-``. The object ``eu-web`` has then
*bypassed* the second overlay, so the patches there cannot have set its fields.
"""

from collections.abc import Iterable, Mapping, Sequence
from functools import cache
from pathlib import Path

from podlaw.manifests.json_path import text_at
from podlaw.repositories.renderers.kustomizations import Kustomization


class Overlays:
    """A kustomization and all that it includes. It has been built, so they form no cycle."""

    def __init__(self, kustomizations: Sequence[Kustomization], new_names: Mapping[Path, Iterable[str]]) -> None:
        """``new_names`` maps the file of each kustomization to the names that its patches give to objects."""
        self._kustomizations = {kustomization.file.parent: kustomization for kustomization in kustomizations}
        self._new_names = new_names
        self._below = cache(self._files_below)

    def bypassed(self, file: Path, name: str, namespace: str) -> set[Path]:
        """Return the files of the kustomizations that a rendered object, defined in ``file``, has bypassed."""
        # Both dictionaries are keyed by kustomization file. Only those that include the object's file get a score.
        below: dict[Path, set[Path]] = {}
        scores: dict[Path, int] = {}
        for folder, kustomization in self._kustomizations.items():
            if kustomization.is_component:
                continue
            below[kustomization.file] = self._below(folder)
            if file in below[kustomization.file]:
                scores[kustomization.file] = self._score(kustomization, name, namespace)
        if not scores:
            return set()

        # Of two that include the file side by side, the one that explains more of the name has the object.
        passed_through = set()
        for candidate, score in scores.items():
            siblings = (other for other in scores if candidate not in below[other] and other not in below[candidate])
            if all(scores[sibling] <= score for sibling in siblings):
                passed_through.add(candidate)
        return below.keys() - passed_through

    def _files_below(self, folder: Path) -> set[Path]:
        """Return the file and the resources of the kustomization in a folder, and of all that it includes."""
        kustomization = self._kustomizations.get(folder)
        if kustomization is None:
            return set()
        files = {kustomization.file, *kustomization.resources}
        for included in kustomization.includes:
            files |= self._below(included)
        return files

    def _score(self, kustomization: Kustomization, name: str, namespace: str) -> int:
        """Count the characters of a name that a kustomization can have set, plus one if it sets this namespace."""
        fields = kustomization.fields
        new_names = self._new_names.get(kustomization.file, ())
        texts = {text_at(fields, "nameprefix"), text_at(fields, "namesuffix"), *new_names}
        characters = sum(len(text) for text in texts if text in name)
        return characters + 1 if fields.get("namespace") == namespace else characters
