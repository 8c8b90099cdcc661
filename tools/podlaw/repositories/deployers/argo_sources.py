"""Completes a source of an Application as Argo CD does: from the files in its folder, and from its variables."""

import re
from collections.abc import Mapping
from pathlib import Path
from typing import Any, Final

from podlaw.manifests.files.file_types import has_keys
from podlaw.manifests.units.subjects import Subject
from podlaw.repositories.inputs.checkout import folder_at, top_around
from podlaw.repositories.inputs.files import Files, real

_VARIABLE: Final = re.compile(r"\$\$|\$ARGOCD_APP_(\w+)|\$\{ARGOCD_APP_(\w+)\}")
_OVERRIDABLE: Final = ("helm", "kustomize", "directory", "plugin")


def expand_variables(text: str, environment: Mapping[str, str]) -> str:
    """Replace ``$ARGOCD_APP_X`` by ``environment["X"]`` (``Envsubst``). Others, such as the commit, stay variables."""

    def find_value(match: re.Match[str]) -> str:
        name = match[1] or match[2]
        return environment.get(name, f"${{ARGOCD_APP_{name}}}") if name else "$"

    return _VARIABLE.sub(find_value, text)


def read_overrides(deployer: Subject, name: str, path: str) -> tuple[dict[Path, Any], list[str]]:
    """Return what each ``.argocd-source*.yaml`` sets in a source (``mergeSourceParameters``), and unreadable ones."""
    if not path:
        return {}, []
    top = top_around(deployer.file)
    overrides = {}
    unreadable = []
    # Outside of Argo CD's own namespace, the name of an Application begins with its namespace.
    for suffix in ("", f"-{name}", f"-{deployer.namespace}_{name}"):
        file_name = f".argocd-source{suffix}.yaml"
        file = real(folder_at(top, path) / file_name)
        if not has_keys(Files.data(file)):
            continue
        if file.is_relative_to(top) and (fields := Files().mapping(file)):
            overrides[file] = {key: fields[key] for key in _OVERRIDABLE if key in fields}
        else:
            unreadable.append(file_name)
    return overrides, unreadable
