"""Compares the settings of a deployer with the files of the checkout: which are applied, and which are not."""

import os
import re
from collections.abc import Iterable, Iterator
from pathlib import Path, PurePosixPath
from typing import Final

from podlaw.repositories.deployers.gitops import DeployedFolder
from podlaw.repositories.inputs.files import Files, real
from podlaw.repositories.inputs.settings import NAME, UnitSettings
from podlaw.repositories.inputs.sources import SUFFIXES, walk

_NO_PLAIN_PATH: Final = re.compile(r"[$*?\[{]|://")
"""A variable, a pattern or a URL."""
_PRINTED_NAMESPACE: Final = re.compile(
    rb"\{\{-?\s*(\$?\.Values[\w.]+\s*\|\s*)?(default\s+)?\$?\.Release\.Namespace(\s+\$?\.Values\S+)?"
    rb"(\s*\|\s*(quote|trunc|trimSuffix)[^|{}]*)*\s*-?\}\}"
)
"""An action of a template that only prints the namespace, such as ``{{ .Release.Namespace | quote }}``."""
_MAX_RELEASE_NAME: Final = 53
"""Helm's limit. Flux shortens a longer name."""


def values_files(target: DeployedFolder) -> list[Path]:
    """Return those values files of a target that the checkout has."""
    return [file for name in target.values if (file := _find_values_file(target, name))]


def _find_values_file(target: DeployedFolder, name: str) -> Path | None:
    file = real(target.top / name.lstrip("/") if name.startswith("/") else target.folder / name)
    return file if file.is_relative_to(target.top) and os.path.isfile(file) else None  # noqa: PTH113


def has_other_values(checked: UnitSettings, target: DeployedFolder) -> bool:
    """Whether a chart is deployed with other values than it was rendered with, as far as podlaw knows these."""
    return values_files(target) != list(map(real, checked.values)) or target.inline != checked.inline


def needs_other_namespace(checked: UnitSettings, target: DeployedFolder) -> bool:
    """Whether a chart was rendered for another namespace than it is deployed to, and may decide something by it."""
    if target.namespace in ("", checked.namespace or "default"):
        return False
    templates = map(Files.data, walk(target.folder, {*SUFFIXES, ".tpl"}).files)
    return any(b".Release.Namespace" in _PRINTED_NAMESPACE.sub(b"", text) for text in templates)


def release_settings(target: DeployedFolder) -> UnitSettings:
    """Return what podlaw knows of the settings that a chart is installed with."""
    release, namespace = (name if re.fullmatch(NAME, name) else "" for name in (target.release, target.namespace))
    values = tuple(map(str, values_files(target)))
    return UnitSettings("", values=values, namespace=namespace, release=release, inline=target.inline)


def has_plain_names(target: DeployedFolder) -> bool:
    """Whether podlaw can give a release the name and the namespace that its deployer gives it."""
    are_valid = all(re.fullmatch(NAME, name) for name in (target.release, target.namespace or "default"))
    return are_valid and len(target.release) <= _MAX_RELEASE_NAME


def list_unknown_values(target: DeployedFolder) -> Iterator[str]:
    """Yield a phrase for each way in which the deployer may have values that podlaw lacks."""
    if target.is_flux and target.inline and "${" in target.inline.text:
        yield "the variables in its values"
    missing = [name for name in target.values if not _find_values_file(target, name)]
    if missing and (not target.skips_missing_values or any(map(_NO_PLAIN_PATH.search, missing))):
        yield f"{'valuesFiles' if target.is_flux else 'helm.valueFiles'} that are not in this checkout"


def is_ignored_by_flux(target: DeployedFolder, files: Iterable[Path]) -> bool:
    """Whether a ``.sourceignore``, or ``ignore`` in the GitRepository, keeps one of these files from Flux."""
    for file in files:
        folders = [folder for folder in reversed(file.parents) if folder.is_relative_to(target.top)]
        if not folders:
            continue
        texts = [(folder, Files.data(folder / ".sourceignore").decode(errors="replace")) for folder in folders]
        is_ignored = False
        for folder, text in [*texts, (target.top, target.ignored)]:
            for line in map(str.strip, text.splitlines()):
                if _matches(file.relative_to(folder), line.removeprefix("!")):  # the last match counts
                    is_ignored = not line.startswith("!")
        if is_ignored:
            return True
    return False


def _matches(file: Path, line: str) -> bool:
    """Whether a line in the format of ``.gitignore`` matches a file, or a folder around it."""
    pattern = line.rstrip("/")
    if not pattern.strip("/.") or pattern.startswith("#"):
        return False
    anchored = PurePosixPath(pattern.lstrip("/") if "/" in pattern else f"**/{pattern}")
    return any(path.full_match(anchored) for path in (file, *file.parents[:-1]))
