"""Reads which folders the objects of Argo CD and Flux deploy, and how."""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from pathlib import Path, PurePosixPath
from typing import Any, Final, NamedTuple

from podlaw.manifests.documents import Documents
from podlaw.manifests.json_path import at, text_at
from podlaw.manifests.kinds import group_of
from podlaw.manifests.subjects import Subject
from podlaw.repositories.files import listed
from podlaw.repositories.settings import UnitSettings

_KINDS: Final = {
    "Application": "argoproj.io",
    "ApplicationSet": "argoproj.io",
    "Kustomization": "kustomize.toolkit.fluxcd.io",
}
_ARGO_NEUTRAL: Final = frozenset({"repoURL", "path", "targetRevision", "name", "ref"})
_FLUX_NEUTRAL: Final = frozenset(
    {"path", "sourceRef", "targetNamespace", "interval", "retryInterval", "timeout", "prune", "wait", "force"}
    | {"dependsOn", "healthChecks", "healthCheckExprs", "suspend", "serviceAccountName", "deletionPolicy"}
    | {"decryption", "kubeConfig", "images", "postBuild"}
)
"""The fields that change no answer. ``postBuild`` replaces variables, which count as unknown anyway."""
_PARAMETER: Final = re.compile(r"\{\{ *\.?([\w.]+) *\}\}")

Folders = Callable[[str, str, str], list[str]]
"""Returns the folders that match a pattern, from the URL of a repository, a revision and the pattern."""


class Target(NamedTuple):
    """A folder that is deployed. Flux moves all its objects to ``namespace``, Argo CD those that name none."""

    url: str
    revision: str
    path: str
    namespace: str
    is_modified: bool
    moves_all: bool = False


class Content(NamedTuple):
    """The subjects of a rendered folder or a plain file, and their unit."""

    path: Path
    subjects: Sequence[Subject]
    unit: Documents
    settings: UnitSettings


def is_deployer(subject: Subject) -> bool:
    """Whether an object makes Argo CD or Flux deploy folders."""
    return subject.kind in _KINDS and _KINDS[subject.kind] == group_of(text_at(subject.value, "apiVersion"))


def targets(deployer: Subject, repositories: Mapping[tuple[str, str], Sequence[Any]], folders: Folders) -> list[Target]:
    """Return what an object deploys; nothing if that is unknown. GitRepositories are given by namespace and name."""
    spec = deployer.value.get("spec")
    if deployer.kind == "Application":
        return list(_of_application(spec, {}))
    if deployer.kind == "ApplicationSet":
        groups = [_parameters(generator, folders) for generator in listed(at(spec, ("generators",)))]
        if not all(groups) or at(spec, ("templatePatch",)):
            return []
        template = at(spec, ("template", "spec"))
        return [target for group in groups for values in group for target in _of_application(template, values)]
    key = text_at(spec, "sourceRef", "namespace") or deployer.namespace, text_at(spec, "sourceRef", "name")
    sources = repositories.get(key) if text_at(spec, "sourceRef", "kind") == "GitRepository" else None
    return [_of_flux(spec, at(source, ("spec",))) for source in sources or [None]]


def _keys(value: Any) -> set[str]:
    return {key for key, inner in value.items() if inner} if isinstance(value, dict) else set()


def _of_flux(spec: Any, source: Any) -> Target:
    revisions = (at(source, ("ref", key)) for key in ("commit", "name", "semver", "tag", "branch"))
    return Target(
        text_at(source, "url"),
        str(next(filter(None, revisions), "")),
        text_at(spec, "path") or ".",
        text_at(spec, "targetNamespace"),
        is_modified=bool(_keys(spec) - _FLUX_NEUTRAL or at(source, ("include",))),
        moves_all=True,
    )


def _of_application(spec: Any, parameters: Any) -> Iterator[Target]:
    def filled(value: Any, *steps: str) -> str:
        return _PARAMETER.sub(lambda match: text_at(parameters, match[1]) or match[0], str(at(value, steps) or ""))

    for source in listed(at(spec, ("sources",))) or [at(spec, ("source",))]:
        options = _keys(source) - _ARGO_NEUTRAL - {"directory"} | _keys(at(source, ("directory",))) - {"recurse"}
        yield Target(
            filled(source, "repoURL"),
            filled(source, "targetRevision"),
            filled(source, "path"),
            filled(spec, "destination", "namespace"),
            is_modified=bool(options) or at(source, ("plugin",)) is not None,
        )


def _parameters(generator: Any, folders: Folders) -> list[Any]:
    """Return the parameters of each Application of a list or directory generator; nothing for other generators."""
    if _keys(at(generator, ("list",))) == {"elements"}:
        return listed(generator["list"]["elements"])
    git = at(generator, ("git",))
    if _keys(git) - {"repoURL", "revision", "requeueAfterSeconds"} != {"directories"}:
        return []
    included: set[str] = set()
    excluded: set[str] = set()
    for entry in listed(git["directories"]):
        paths = folders(text_at(git, "repoURL"), text_at(git, "revision"), text_at(entry, "path"))
        (excluded if at(entry, ("exclude",)) else included).update(paths)
    return [
        {"path": path, "path.path": path, "path.basename": PurePosixPath(path).name}
        for path in sorted(included - excluded)
    ]
