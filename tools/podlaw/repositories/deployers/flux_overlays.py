"""Builds a folder as Flux does: with the ``patches``, ``components`` and variables of a Flux Kustomization.

Flux appends the first two to the kustomization of the folder, which it generates if there is none. Argo CD does the
same with its ``patches`` and ``replicas``. An overlay on top would give other objects, because the folder's own patches
and namespace also apply to the added components. So podlaw edits the kustomization too, in a temporary folder.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from hashlib import sha256
from pathlib import Path
from typing import Any, Final, NamedTuple

from podlaw.manifests.decoding.decoder import encode
from podlaw.manifests.json_path import Steps, at, fields_at, items_at, text_at
from podlaw.manifests.units.subjects import FieldInFile, Subject
from podlaw.repositories.inputs.files import real

_VARIABLE: Final = re.compile(r"\$\$|\$\{(\w+)(?:(?::-|:?=)([^{}]*))?\}")
"""An escaped dollar sign, or a variable with its default, if any. Forms such as ``${NAME^^}`` are left alone."""


class Variables(NamedTuple):
    """The variables that a Flux Kustomization sets itself. They win over those from ConfigMaps and Secrets."""

    values: Mapping[str, str]
    are_all: bool = False
    """Whether Flux substitutes, and has only these variables, so that it gives any other its default."""

    def substitute(self, text: str) -> str:
        """Replace variables as Flux does (``SubstituteVariables``). Those without a known value stay."""

        def find_value(match: re.Match[str]) -> str:
            name, default = match.groups()
            if name in self.values:
                return self.values[name] or default or ""
            return default if self.are_all and default is not None else match[0]

        return _VARIABLE.sub(find_value, text)


@dataclass(frozen=True, slots=True)
class FluxOverlay:
    """What a deployer adds to its folder. The default stands for no additions."""

    digest: str = ""
    """A hash of the additions and the deployer. Overlays are compared by it, so a patch is traced to its own file."""
    fields: Mapping[str, Any] = field(default_factory=dict, compare=False)
    """What it appends to the kustomization, such as ``patches``. Unlike variables, these are a gap if unapplied."""
    variables: Variables = field(default=Variables({}), compare=False)
    steps: Steps = field(default=(), compare=False)
    """Where the ``fields`` are written in the deployer's manifest."""
    patch_file: Path | None = field(default=None, compare=False)
    """The ``.argocd-source*.yaml`` whose patches replace those of the deployer."""

    def path_in(self, folder: Path) -> Path:
        """Return a made-up path that identifies the folder with these additions."""
        return folder / f"(Flux {self.digest})"


def make_overlay(deployer: Subject, steps: Steps, fields: Mapping[str, Any], variables: Variables) -> FluxOverlay:
    """Return the overlay with those ``fields`` that are not empty."""
    additions = {key: entries for key, entries in fields.items() if entries}
    if not additions and not variables.values:
        return FluxOverlay()
    digest = sha256(ascii((deployer.place, additions, variables)).encode()).hexdigest()
    return FluxOverlay(digest, additions, variables, steps)


def variables_of(spec: Any) -> Variables:
    """Return the variables of a Flux Kustomization. Without any, Flux does not substitute at all."""
    written = fields_at(spec, "postBuild", "substitute")
    values = {name: value.replace("\n", "") for name, value in written.items() if isinstance(value, str)}
    has_sources = at(spec, ("postBuild", "substituteFrom"))
    return Variables(values, are_all=bool(values) and values.keys() == written.keys() and not has_sources)


class PatchEntry(NamedTuple):
    """An entry in a list of patches. Its text is all of ``file``, or the value at ``inline_path`` there."""

    text: str
    target: Any
    file: Path
    inline_path: Steps = ()


class FluxBuild(NamedTuple):
    """How a deployer builds a folder of the repository at ``top``. ``file`` defines that deployer."""

    top: Path
    file: Path
    overlay: FluxOverlay
    patches: Sequence[PatchEntry]

    @property
    def components(self) -> Sequence[Any]:
        """The components that it adds."""
        return items_at(self.overlay.fields, "components")

    def extend(self, fields: dict[str, Any]) -> bytes:
        """Return the text of a kustomization with the added patches and replicas. It has the components already."""
        # Like Flux, take only these two keys. A `path` could name any file.
        added = ({"patch": patch.text, "target": patch.target} for patch in self.patches)
        patches = [*items_at(fields, "patches"), *added]
        replicas = [*items_at(fields, "replicas"), *items_at(self.overlay.fields, "replicas")]
        return encode(fields | {"patches": patches, "replicas": replicas})


def describe_build(deployer: Subject, top: Path, overlay: FluxOverlay) -> FluxBuild:
    """Return how a deployer builds its folder. ``overlay`` is empty if its patches are needless."""
    file = real(deployer.file)
    patches = []
    for number, entry in enumerate(items_at(overlay.fields, "patches")):
        path = (*deployer.path, *overlay.steps, "patches", number, "patch")
        traced = deployer.source.written(path) if deployer.source and deployer.source.written else None
        if overlay.patch_file:
            traced = FieldInFile(overlay.patch_file, (0, "kustomize", "patches", number, "patch"))
        written = traced or FieldInFile(file, path)
        patches.append(PatchEntry(text_at(entry, "patch"), at(entry, ("target",)), written.file, written.path))
    return FluxBuild(top, file, overlay, patches)
