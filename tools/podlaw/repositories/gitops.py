"""Reads which folders the objects of Argo CD and Flux deploy, and how."""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from pathlib import Path, PurePosixPath
from typing import Any, Final, NamedTuple

from podlaw.manifests.documents import Documents
from podlaw.manifests.json_path import at, items_at, other_settings, text_at
from podlaw.manifests.kinds import group_of
from podlaw.manifests.subjects import Subject
from podlaw.repositories.clusters import LOCAL, cluster_name
from podlaw.repositories.settings import UnitSettings

_KINDS: Final = {
    "Application": "argoproj.io",
    "ApplicationSet": "argoproj.io",
    "Kustomization": "kustomize.toolkit.fluxcd.io",
}
DEPLOYER_GROUPS: Final = frozenset(_KINDS.values())
_UNDERSTOOD: Final = {
    "ApplicationSet": """
        generators template goTemplate goTemplateOptions syncPolicy strategy preservedFields
        ignoreApplicationDifferences applyNestedSelectors""",
    "Application": """
        project source sources destination ignoreDifferences info revisionHistoryLimit syncPolicy.automated
        syncPolicy.syncOptions syncPolicy.retry""",
    "source": """
        repoURL path targetRevision name ref directory.recurse helm.releaseName helm.valueFiles helm.version
        helm.passCredentials helm.skipCrds helm.skipSchemaValidation""",
    "Kustomization": """
        path sourceRef targetNamespace interval retryInterval timeout prune wait force dependsOn healthChecks
        healthCheckExprs suspend serviceAccountName deletionPolicy decryption kubeConfig postBuild""",
    "GitRepository": """
        url ref interval timeout secretRef proxySecretRef serviceAccountName provider suspend verify
        recurseSubmodules gitImplementation""",
}
"""The settings that are applied or change no answer; any other leaves an object unchecked.

``postBuild`` replaces variables, which count as unknown anyway.
"""
_REFERENCE: Final = frozenset({"repoURL", "targetRevision", "ref", "name"})
"""A source with only these fields deploys nothing: it lends its files to the others."""
_PARAMETER: Final = re.compile(r"\{\{ *\.?([\w.]+) *\}\}")

Folders = Callable[[str, str, str], list[str]]
"""Returns the folders that match a pattern, from the URL of a repository, a revision and the pattern."""


class Target(NamedTuple):
    """A folder that is deployed, and the settings that are not applied to it.

    Flux moves all its objects to ``namespace``, Argo CD those that name none. ``release`` and ``values`` are for a
    chart: the name of each file is relative to the folder, or with a leading slash to the repository.
    """

    url: str
    revision: str
    path: str
    namespace: str
    unapplied: tuple[str, ...]
    is_flux: bool = False
    is_recursive: bool = True
    release: str = ""
    values: tuple[str, ...] = ()
    cluster: str = ""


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
        return list(_of_application(deployer.value, {}, ()))
    if deployer.kind == "ApplicationSet":
        groups = [_parameters(generator, folders) for generator in items_at(spec, "generators")]
        template, unapplied = at(spec, ("template",)), _unapplied(spec, deployer.kind)
        parameters = [values for group in groups for values in group] if all(groups) else []
        return [target for values in parameters for target in _of_application(template, values, unapplied)]
    key = text_at(spec, "sourceRef", "namespace") or deployer.namespace, text_at(spec, "sourceRef", "name")
    sources = repositories.get(key) if text_at(spec, "sourceRef", "kind") == "GitRepository" else None
    return [_of_flux(spec, at(source, ("spec",))) for source in sources or [None]]


def _keys(value: Any) -> set[str]:
    return {key for key, inner in value.items() if inner} if isinstance(value, dict) else set()


def _unapplied(value: Any, what: str) -> tuple[str, ...]:
    return tuple(other_settings(value, _UNDERSTOOD[what].split()))


def _of_flux(spec: Any, source: Any) -> Target:
    revisions = (at(source, ("ref", key)) for key in ("commit", "name", "semver", "tag", "branch"))
    remotes = (text_at(spec, "kubeConfig", key, "name") for key in ("secretRef", "configMapRef"))
    return Target(
        text_at(source, "url"),
        str(next(filter(None, revisions), "")),
        text_at(spec, "path") or ".",
        text_at(spec, "targetNamespace"),
        (
            *_unapplied(spec, "Kustomization"),
            *(f"{name} of its GitRepository" for name in _unapplied(source, "GitRepository")),
        ),
        is_flux=True,
        cluster=cluster_name(next(filter(None, remotes), LOCAL)),
    )


def _of_application(application: Any, parameters: Any, of_set: tuple[str, ...]) -> Iterator[Target]:
    def filled(value: Any, *steps: str) -> str:
        return _PARAMETER.sub(lambda match: text_at(parameters, match[1]) or match[0], str(at(value, steps) or ""))

    def origin(source: Any) -> tuple[str, str]:
        return filled(source, "repoURL"), filled(source, "targetRevision")

    spec = at(application, ("spec",))
    sources = items_at(spec, "sources") or [at(spec, ("source",))]
    deploying = [source for source in sources if text_at(source, "path") or _keys(source) - _REFERENCE] or sources
    for source in deploying:
        unapplied = of_set + _unapplied(spec, "Application") + _unapplied(source, "source")
        unapplied += ("plugin",) if at(source, ("plugin",)) == {} else ()
        own = [f"${text_at(other, 'ref')}/" for other in sources if origin(other) == origin(source)]
        names = map(filled, items_at(source, "helm", "valueFiles"))
        values = tuple("/" + name.partition("/")[2] if name.startswith(tuple(own)) else name for name in names)
        yield Target(
            *origin(source),
            filled(source, "path"),
            filled(spec, "destination", "namespace"),
            unapplied,
            is_recursive=at(source, ("directory", "recurse")) is True,
            release=filled(source, "helm", "releaseName") or filled(application, "metadata", "name"),
            values=values,
            cluster=cluster_name(filled(spec, "destination", "name") or filled(spec, "destination", "server")),
        )


def _parameters(generator: Any, folders: Folders) -> list[Any]:
    """Return the parameters of each Application of a list or directory generator; nothing for other generators."""
    if _keys(at(generator, ("list",))) == {"elements"}:
        return items_at(generator, "list", "elements")
    git = at(generator, ("git",))
    if _keys(git) - {"repoURL", "revision", "requeueAfterSeconds"} != {"directories"}:
        return []
    included: set[str] = set()
    excluded: set[str] = set()
    for entry in items_at(git, "directories"):
        paths = folders(text_at(git, "repoURL"), text_at(git, "revision"), text_at(entry, "path"))
        (excluded if at(entry, ("exclude",)) else included).update(paths)
    return [
        {"path": path, "path.path": path, "path.basename": PurePosixPath(path).name}
        for path in sorted(included - excluded)
    ]
