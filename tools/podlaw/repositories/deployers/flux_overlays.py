"""Builds a folder as Flux does: with the ``patches``, ``components`` and variables of a Flux Kustomization.

Flux appends the first two to the kustomization of the folder, which it generates if there is none. An overlay on top
would give other objects, because the folder's own patches and namespace also apply to the added components. So podlaw
edits the kustomization too, but in a temporary folder that only links to the files of the checkout.
"""

import re
from collections.abc import Iterable, Mapping, Sequence
from hashlib import sha256
from pathlib import Path
from typing import Any, Final, NamedTuple

from podlaw.manifests.decoding.decoder import encode
from podlaw.manifests.documents import KUSTOMIZATIONS
from podlaw.manifests.json_path import at, items_at, text_at
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import FieldInFile, Subject
from podlaw.repositories.inputs.files import real

_VARIABLE: Final = re.compile(r"\$\$|\$\{(\w+)(?:(?::-|:?=)([^{}]*))?\}")
"""An escaped dollar sign, or a variable with its default, if any. Forms such as ``${NAME^^}`` are left alone."""


class FluxOverlay(NamedTuple):
    """Identifies what a Flux Kustomization adds to its folder. The default stands for no additions."""

    settings: tuple[str, ...] = ()
    """Which of ``patches`` and ``components`` it sets. Without its variables, a folder is only less well known."""
    digest: str = ""
    """It differs between Flux Kustomizations, so that a patch can be traced to its own file."""

    def path_in(self, folder: Path) -> Path:
        """Return the path that stands for the folder with these additions. No file has it."""
        return folder / f"(Flux {self.digest})"


def is_needless(overlay: FluxOverlay, units: Iterable[Documents]) -> bool:
    """Whether ``flux_units`` has found that an overlay cannot change what podlaw evaluates or follows."""
    return bool(overlay.digest) and any(overlay.digest in unit.needless_overlays for unit in units)


def overlay_of(deployer: Subject) -> FluxOverlay:
    """Return what a Flux Kustomization adds."""
    additions = {key: value for key in ("components", "patches") if (value := at(deployer.value, ("spec", key)))}
    variables = variables_of(deployer.value.get("spec"))
    if not additions and not variables:
        return FluxOverlay()
    return FluxOverlay(tuple(additions), sha256(ascii((deployer.place, additions, variables)).encode()).hexdigest())


def variables_of(spec: Any) -> dict[str, str]:
    """Return the variables that a Flux Kustomization sets itself. They win over those from ConfigMaps and Secrets."""
    variables = at(spec, ("postBuild", "substitute"))
    if not isinstance(variables, dict):
        return {}
    return {name: value.replace("\n", "") for name, value in variables.items() if isinstance(value, str)}


def substitute(text: str, variables: Mapping[str, str]) -> str:
    """Replace variables as Flux does (``SubstituteVariables``). Others stay, because a ConfigMap may set them."""

    def find_value(match: re.Match[str]) -> str:
        name, default = match.groups("")
        return (variables[name] or default) if name and name in variables else match[0]

    return _VARIABLE.sub(find_value, text)


class FluxPatch(NamedTuple):
    """An entry for the ``patches`` of a kustomization, and the field that has its text."""

    entry: dict[str, Any]
    written: FieldInFile


class FluxBuild(NamedTuple):
    """How Flux builds a folder of the repository at ``top``. ``file`` defines the Flux Kustomization."""

    top: Path
    file: Path
    overlay: FluxOverlay
    patches: Sequence[FluxPatch]
    components: Sequence[Any]
    variables: Mapping[str, str]


def describe_build(deployer: Subject, top: Path, overlay: FluxOverlay) -> FluxBuild:
    """Return how a Flux Kustomization builds its folder. ``overlay`` is empty if its patches are needless."""
    file = real(deployer.file)
    if not overlay.digest:
        return FluxBuild(top, file, overlay, patches=(), components=(), variables={})
    patches = []
    for number, entry in enumerate(items_at(deployer.value, "spec", "patches")):
        path = (*deployer.path, "spec", "patches", number, "patch")
        traced = deployer.source.written(path) if deployer.source and deployer.source.written else None
        # Like Flux, take only these two keys. A `path` could name any file.
        kept = {"patch": text_at(entry, "patch"), "target": at(entry, ("target",))}
        patches.append(FluxPatch(kept, traced or FieldInFile(file, path)))
    spec = deployer.value.get("spec")
    return FluxBuild(top, file, overlay, patches, items_at(spec, "components"), variables_of(spec))


def write_kustomization(build: FluxBuild, folder: Path, fields: dict[str, Any], copy_of_top: Path) -> Path:
    """Write the kustomization of a folder with Flux's patches below ``copy_of_top``, and return its new folder.

    Everything beside it, and beside the folders above it, is a link to the checkout, so that relative paths still work.
    """
    steps = folder.relative_to(build.top).parts
    original, copy = build.top, copy_of_top
    for step in steps:
        _link_entries(original, copy, except_for=(step,))
        original, copy = original / step, copy / step
    _link_entries(original, copy, except_for=KUSTOMIZATIONS)

    patches = [*items_at(fields, "patches"), *(patch.entry for patch in build.patches)]
    file = copy / KUSTOMIZATIONS[0]
    file.unlink(missing_ok=True)  # where case does not matter, it may be the link to a `Kustomization.yaml`
    file.write_bytes(encode(fields | {"patches": patches}))
    return copy


def _link_entries(original: Path, copy: Path, except_for: Sequence[str]) -> None:
    copy.mkdir()
    for entry in original.iterdir():
        if entry.name not in except_for:
            (copy / entry.name).symlink_to(entry)
