"""Tells which settings of an Argo CD or Flux object podlaw applies. It calls the others *unapplied*.

``postRenderers`` always is unapplied. For ``helm.valueFiles``, that depends on whether the checkout has these files.
"""

import os
import re
from collections.abc import Iterable, Iterator
from pathlib import Path, PurePosixPath
from typing import Any, Final

from podlaw.manifests.json_path import at, other_settings
from podlaw.repositories.deployers.gitops import Content, DeployedFolder
from podlaw.repositories.inputs.files import Files, real
from podlaw.repositories.inputs.settings import NAME, UnitSettings
from podlaw.repositories.inputs.sources import SUFFIXES, walk

_UNDERSTOOD: Final = {
    "ApplicationSet": """
        generators template goTemplate goTemplateOptions syncPolicy strategy preservedFields
        ignoreApplicationDifferences applyNestedSelectors""",
    "Application": """
        project source sources destination ignoreDifferences info revisionHistoryLimit syncPolicy.automated
        syncPolicy.syncOptions syncPolicy.retry""",
    "source": """
        repoURL path targetRevision name ref directory.recurse helm.releaseName helm.valueFiles helm.values
        helm.valuesObject helm.parameters helm.version helm.passCredentials helm.skipCrds helm.skipSchemaValidation
        helm.skipTests helm.ignoreMissingValueFiles kustomize.patches.patch kustomize.patches.target
        kustomize.replicas""",
    "Kustomization": """
        path sourceRef targetNamespace interval retryInterval timeout prune wait force dependsOn healthChecks
        healthCheckExprs suspend serviceAccountName deletionPolicy decryption kubeConfig postBuild patches components
        ignoreMissingComponents""",
    "HelmRelease": """
        chart.spec.chart chart.spec.sourceRef chart.spec.interval chart.spec.version chart.spec.reconcileStrategy
        releaseName targetNamespace storageNamespace interval timeout maxHistory dependsOn serviceAccountName
        install upgrade rollback uninstall driftDetection test.enable test.timeout values chart.spec.valuesFiles
        chart.spec.ignoreMissingValuesFiles""",
    "GitRepository": """
        url ref interval timeout secretRef proxySecretRef serviceAccountName provider suspend verify
        recurseSubmodules gitImplementation ignore""",
}
"""The settings that podlaw applies, or that change no answer; any other leaves an object unchecked.

The variables that ``postBuild`` takes from ConfigMaps and Secrets count as unknown anyway.
"""
_SETTINGS_BY_TYPE: Final = {
    "a mapping": "destination helm helm.valuesObject kustomize directory postBuild postBuild.substitute values",
    "a text": "path destination.namespace targetNamespace helm.values",
    "a list of mappings": "sources helm.parameters kustomize.patches kustomize.replicas patches",
    "a list of texts": "helm.valueFiles chart.spec.valuesFiles components",
}
_KEEPING_AMOUNTS: Final = """
    commonMetadata buildMetadata images namePrefix nameSuffix kustomize.images kustomize.namePrefix kustomize.nameSuffix
    kustomize.commonLabels kustomize.commonAnnotations kustomize.commonAnnotationsEnvsubst kustomize.forceCommonLabels
    kustomize.forceCommonAnnotations kustomize.labelWithoutSelector kustomize.labelIncludeTemplates kustomize.version
    syncPolicy.managedNamespaceMetadata suspend kubeConfig persistentClient healthCheckExprs waitStrategy
    test.ignoreFailures test.filters chart.metadata chart.spec.verify kustomize.namespace"""
"""Further settings, which leave a deployer unchecked, but are no gap.

They change no amount. Only the last changes a namespace, which podlaw then takes for that of the target.
"""

RENAMING_SETTINGS: Final = frozenset({"namePrefix", "nameSuffix", "kustomize.namePrefix", "kustomize.nameSuffix"})
MOVING_SETTINGS: Final = frozenset({"helm.namespace", "templatePatch", "generators.template"})
"""The unapplied settings that can replace the destination of an Application."""

_NO_PLAIN_PATH: Final = re.compile(r"[$*?\[{]|://")
"""A variable, a pattern or a URL."""
_PRINTED_NAMESPACE: Final = re.compile(
    rb"\{\{-?\s*(\$?\.Values[\w.]+\s*\|\s*)?(default\s+)?\$?\.Release\.Namespace(\s+\$?\.Values\S+)?"
    rb"(\s*\|\s*(quote|trunc|trimSuffix)[^|{}]*)*\s*-?\}\}"
)
"""An action of a template that only prints the namespace, such as ``{{ .Release.Namespace | quote }}``."""
_MAX_RELEASE_NAME: Final = 53
"""Helm's limit. Flux shortens a longer name."""


def may_change_amounts(settings: Iterable[str]) -> bool:
    """Whether one of some unapplied settings can change an amount or a namespace, or remove an object."""
    return not set(settings) <= set(_KEEPING_AMOUNTS.split())


def list_unapplied(spec: Any, kind: str) -> list[str]:
    """Return the settings in a spec that podlaw does not know, or that have the wrong type."""
    unapplied = list(other_settings(spec, _UNDERSTOOD[kind].split()))
    for expected, names in _SETTINGS_BY_TYPE.items():
        for name in names.split():
            if (value := at(spec, tuple(name.split(".")))) and _name_type(value) != expected:
                unapplied.append(f"{name} (it must be {expected})")
    return unapplied


def _name_type(value: Any) -> str:
    match value:
        case dict():
            return "a mapping"
        case list() if all(isinstance(item, dict) for item in value):
            return "a list of mappings"
        case list():
            return "a list of texts"
    return "a text"


def _list_values_files(target: DeployedFolder) -> list[Path]:
    """Return those values files of a target that the checkout has."""
    return [file for name in target.values if (file := _find_values_file(target, name))]


def _find_values_file(target: DeployedFolder, name: str) -> Path | None:
    file = real(target.top / name.lstrip("/") if name.startswith("/") else target.folder / name)
    return file if file.is_relative_to(target.top) and os.path.isfile(file) else None  # noqa: PTH113


def is_other_release(content: Content, target: DeployedFolder) -> bool:
    """Whether a chart was rendered with another release name, namespace or values than it is deployed with."""
    if not content.is_chart:
        return False
    checked = content.settings
    has_same_name = target.release == (checked.release or "release-name")
    has_same_namespace = target.namespace in ("", checked.namespace or "default")
    return not (has_same_name and has_same_namespace) or has_other_values(checked, target)


def has_other_values(rendered: UnitSettings, target: DeployedFolder) -> bool:
    """Whether a chart is deployed with other values than it was rendered with, as far as podlaw knows these."""
    return _list_values_files(target) != list(map(real, rendered.values)) or target.inline != rendered.inline


def needs_other_namespace(rendered: UnitSettings, target: DeployedFolder) -> bool:
    """Whether a chart was rendered for another namespace than it is deployed to, and may decide something by it."""
    if target.namespace in ("", rendered.namespace or "default"):
        return False
    templates = map(Files.data, walk(target.folder, {*SUFFIXES, ".tpl"}).files)
    return any(b".Release.Namespace" in _PRINTED_NAMESPACE.sub(b"", text) for text in templates)


def release_settings(target: DeployedFolder) -> UnitSettings:
    """Return what podlaw knows of the settings that a chart is installed with."""
    release, namespace = (name if re.fullmatch(NAME, name) else "" for name in (target.release, target.namespace))
    values = tuple(map(str, _list_values_files(target)))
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
        for folder, text in [*texts, (target.top, target.ignore_patterns)]:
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
