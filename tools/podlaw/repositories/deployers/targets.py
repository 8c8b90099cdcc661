"""Reads which folders the objects of Argo CD and Flux deploy, and how. Each such *target* is a ``DeployedFolder``."""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import reduce
from itertools import chain
from pathlib import Path
from typing import Any, Final

from podlaw.manifests.decoding.decoder import encode
from podlaw.manifests.files.file_types import has_keys
from podlaw.manifests.json_path import Steps, at, items_at, leaves, merged, text_at
from podlaw.manifests.objects.delivery import Omission
from podlaw.manifests.reach.clusters import LOCAL
from podlaw.manifests.units.subjects import Subject
from podlaw.repositories.deployers.applied_settings import list_unapplied
from podlaw.repositories.deployers.flux_overlays import FluxOverlay, Variables, make_overlay, variables_of
from podlaw.repositories.deployers.generators import Folders, keys_with_values, run_generator
from podlaw.repositories.deployers.gitops import DeployedFolder, is_helm_release
from podlaw.repositories.inputs.checkout import folder_at, top_around
from podlaw.repositories.inputs.files import Files, real
from podlaw.repositories.inputs.settings import InlineValues

_LOCAL_SERVERS: Final = ("https://kubernetes.default.svc", "https://kubernetes.default.svc.cluster.local")
_REFERENCE_FIELDS: Final = frozenset({"repoURL", "targetRevision", "ref", "name"})
"""A source with only these fields deploys nothing: it only provides values files for the others."""
_PARAMETER: Final = re.compile(r"\{\{ *(?:\.?([\w.\[\]]+)|index +\.([\w.]+) +(\d+)) *\}\}")
"""Such as ``{{path[1]}}``, ``{{.path.basename}}`` or ``{{index .path.segments 1}}``."""
_VARIABLE: Final = re.compile(r"\$\$|\$ARGOCD_APP_(\w+)|\$\{ARGOCD_APP_(\w+)\}")
_OVERRIDABLE: Final = ("helm", "kustomize", "directory", "plugin")

Repositories = Mapping[tuple[str, str, str], Sequence[Any]]
"""The manifests of Flux's GitRepositories and HelmCharts, by kind, namespace and name."""


def find_git_repositories(objects: Iterable[Subject]) -> Repositories:
    """Return the GitRepositories among some objects, and the HelmCharts that take their chart from one."""
    repositories = defaultdict(list)
    for subject in objects:
        is_from_git = text_at(subject.value, "spec", "sourceRef", "kind") == "GitRepository"
        if subject.kind == "GitRepository" or (subject.kind == "HelmChart" and is_from_git):
            repositories[subject.kind, subject.namespace, subject.name].append(subject.value)
    return repositories


def read_targets(deployer: Subject, repositories: Repositories, folders: Folders) -> list[DeployedFolder]:
    """Return what an object deploys, even if a selector filters it out; nothing if that is unknown."""
    if is_helm_release(deployer):
        return _read_release(deployer, repositories)
    if deployer.kind == "Application":
        return _Application(deployer, parameters={}).read_targets()
    if deployer.kind == "ApplicationSet":
        return list(_read_application_set(deployer, folders))

    spec = deployer.value.get("spec")
    additions = {key: items_at(spec, key) for key in ("components", "patches")}
    overlay = make_overlay(deployer, ("spec",), additions, variables_of(spec))
    found = _follow_source(deployer, at(spec, ("sourceRef",)), deployer.namespace, repositories)
    return [target._replace(overlay=overlay) for target in found]


def _read_release(release: Subject, repositories: Repositories) -> list[DeployedFolder]:
    """Return the chart that a HelmRelease installs; nothing unless it comes from a GitRepository."""
    spec = release.value.get("spec")
    chart, source_namespace = at(spec, ("chart", "spec")), release.namespace
    if text_at(spec, "chartRef", "kind") == "HelmChart":
        source_namespace = text_at(spec, "chartRef", "namespace") or release.namespace
        definitions = repositories.get(("HelmChart", source_namespace, text_at(spec, "chartRef", "name")), [None])
        chart = at(definitions[0], ("spec",))
    if text_at(chart, "sourceRef", "kind") != "GitRepository":
        return []
    target_namespace = text_at(spec, "targetNamespace")
    default_name = f"{target_namespace}-{release.name}" if target_namespace else release.name
    files = tuple(f"/{name}" for name in items_at(chart, "valuesFiles"))
    values_text = encode(values).decode() if (values := at(spec, ("values",))) else ""
    return [
        target._replace(
            path=text_at(chart, "chart"),
            namespace=target_namespace or release.namespace,
            overrides_namespace=False,  # Helm leaves an object in the namespace that it names
            omission=Omission.NOTHING if at(spec, ("test", "enable")) else Omission.HELM_TESTS,
            release=text_at(spec, "releaseName") or default_name,
            values=files,
            inline=InlineValues(values_text, (), replaces_defaults=bool(files)) if values_text or files else None,
            skips_missing_values=at(chart, ("ignoreMissingValuesFiles",)) is True,
        )
        for target in _follow_source(release, at(chart, ("sourceRef",)), source_namespace, repositories)
    ]


def _follow_source(deployer: Subject, reference: Any, namespace: str, sources: Repositories) -> list[DeployedFolder]:
    """Return a target for each definition of a GitRepository. Without any, there still is one, but it has no URL."""
    spec = deployer.value.get("spec")
    name = text_at(reference, "name") if text_at(reference, "kind") == "GitRepository" else ""
    secret, config_map = (text_at(spec, "kubeConfig", key, "name") for key in ("secretRef", "configMapRef"))
    targets = []
    for definition in sources.get(("GitRepository", text_at(reference, "namespace") or namespace, name), [None]):
        repository = at(definition, ("spec",))
        revisions = (at(repository, ("ref", key)) for key in ("commit", "name", "semver", "tag", "branch"))
        unapplied = list_unapplied(spec, deployer.kind)
        unapplied += [f"{setting} of its GitRepository" for setting in list_unapplied(repository, "GitRepository")]
        target = DeployedFolder(
            url=text_at(repository, "url"),
            revision=str(next(filter(None, revisions), "")),  # the first one that is set counts
            path=text_at(spec, "path") or ".",
            namespace=variables_of(spec).substitute(text_at(spec, "targetNamespace")),
            unapplied=tuple(unapplied),
            is_flux=True,
            overrides_namespace=True,
            cluster=_name_cluster(secret or config_map or LOCAL),
            source_name=name,
            ignore_patterns=text_at(repository, "ignore"),
        )
        targets.append(target)
    return list(dict.fromkeys(targets))


def _read_application_set(deployer: Subject, folders: Folders) -> Iterator[DeployedFolder]:
    spec = deployer.value.get("spec")
    is_go_template = at(spec, ("goTemplate",)) is True
    generated = [
        run_generator(generator, folders, is_go_template=is_go_template) for generator in items_at(spec, "generators")
    ]
    if not all(generated):  # one unknown generator leaves the whole set unknown
        return

    unapplied = list_unapplied(spec, "ApplicationSet")
    for parameters, is_selected in chain.from_iterable(generated):
        for target in _Application(deployer, parameters).read_targets():
            yield target._replace(
                unapplied=(*unapplied, *target.unapplied),
                omission=target.omission if is_selected else Omission.EVERYTHING,
                is_guess=target.is_guess or bool(unapplied),
            )


def template_targets(application_set: Subject, parameters: Mapping[str, Any]) -> list[DeployedFolder]:
    """Return what an ApplicationSet may deploy, if podlaw cannot run its generators."""
    spec = application_set.value.get("spec")
    unapplied = list_unapplied(spec, "ApplicationSet")
    if any("template" in steps for steps, _ in leaves(at(spec, ("generators",)))):
        unapplied.append("generators.template")
    found = _Application(application_set, parameters).read_targets()
    return [target._replace(unapplied=(*unapplied, *target.unapplied), is_guess=True) for target in found]


class _Application:
    """An Application of Argo CD, or the template of an ApplicationSet with one set of parameters."""

    def __init__(self, deployer: Subject, parameters: Any) -> None:
        self._deployer = deployer
        self._parameters = parameters
        self._template_path: Steps = ("spec", "template") if deployer.kind == "ApplicationSet" else ()
        manifest = at(deployer.value, self._template_path)
        self._spec = at(manifest, ("spec",))
        self._name = self._text_at(manifest, "metadata", "name")
        listed: list[Steps] = [("sources", number) for number in range(len(items_at(self._spec, "sources")))]
        self._sources = {steps: at(self._spec, steps) for steps in listed or [("source",)]}

    def read_targets(self) -> list[DeployedFolder]:
        """Return a target for each source that does more than provide values files."""
        deploying = [steps for steps, source in self._sources.items() if keys_with_values(source) - _REFERENCE_FIELDS]
        return [self._read_target(steps) for steps in deploying or self._sources]

    def _read_target(self, steps: Steps) -> DeployedFolder:
        source = self._sources[steps]
        path = self._text_at(source, "path")
        url, revision = self._origin_of(source)
        overrides, unapplied = _read_overrides(self._deployer, self._name, path)
        source = reduce(merged, overrides.values(), source)
        unapplied += list_unapplied(self._spec, "Application") + list_unapplied(source, "source")
        if at(source, ("plugin",)) == {}:  # unlike other settings, it has an effect even if it is empty
            unapplied.append("plugin")

        destination = at(self._spec, ("destination",))
        environment = {
            "NAME": self._name,
            "NAMESPACE": self._text_at(destination, "namespace"),
            "PROJECT_NAME": self._text_at(self._spec, "project"),
            "SOURCE_PATH": path,
            "SOURCE_REPO_URL": url,
            "SOURCE_TARGET_REVISION": revision,
        }
        inline = self._read_inline_values(at(source, ("helm",)), environment)
        if inline and self._has_expression(inline.text + "".join(inline.options)):
            unapplied.append("functions in the values")
            options = tuple(option for option in inline.options if not self._has_expression(option))
            inline = InlineValues("" if self._has_expression(inline.text) else inline.text, options)
        overlay = self._read_overlay(at(source, ("kustomize",)), steps, overrides)
        if any(self._has_expression(str(text)) for _, text in leaves(dict(overlay.fields))):
            unapplied.append("functions in the patches or replicas")
            overlay = FluxOverlay()

        skips_tests = at(source, ("helm", "skipTests")) is True
        return DeployedFolder(
            url=url,
            revision=revision,
            path=path,
            namespace=self._text_at(source, "kustomize", "namespace") or environment["NAMESPACE"],
            unapplied=tuple(unapplied),
            overrides_namespace=bool(text_at(source, "kustomize", "namespace")),
            is_recursive=at(source, ("directory", "recurse")) is True,
            release=self._text_at(source, "helm", "releaseName") or self._name,
            values=tuple(_expand_variables(name, environment) for name in self._values_files(source)),
            cluster=_name_cluster(self._text_at(destination, "name") or self._text_at(destination, "server")),
            omission=Omission.ARGO_HOOKS_AND_TESTS if skips_tests else Omission.ARGO_HOOKS,
            is_guess="plugin" in unapplied,
            overlay=overlay,
            inline=inline and replace(inline, override_files=tuple(reversed(overrides))),
            skips_missing_values=at(source, ("helm", "ignoreMissingValueFiles")) is True,
        )

    def _has_expression(self, text: str) -> bool:
        """Whether a text of a template has an expression that podlaw could not fill in."""
        return bool(self._template_path) and "{{" in text

    def _read_overlay(self, kustomize: Any, steps: Steps, overrides: Mapping[Path, Any]) -> FluxOverlay:
        """Return what Argo CD adds to the kustomization of a source."""
        patches = [
            {"patch": self._text_at(entry, "patch"), "target": self._fill_in_all(at(entry, ("target",)))}
            for entry in items_at(kustomize, "patches")
            if text_at(entry, "patch")
        ]
        replicas = []
        for entry in items_at(kustomize, "replicas"):
            count = self._text_at(entry, "count") or "0"  # it may be a number or a text
            replicas.append({"name": self._text_at(entry, "name"), "count": int(count) if count.isdecimal() else count})
        steps = (*self._template_path, "spec", *steps, "kustomize")
        overlay = make_overlay(self._deployer, steps, {"patches": patches, "replicas": replicas}, Variables({}))
        with_patches = [file for file, fields in overrides.items() if at(fields, ("kustomize", "patches"))]
        return replace(overlay, patch_file=with_patches[-1]) if with_patches else overlay

    def _read_inline_values(self, helm: Any, environment: Mapping[str, str]) -> InlineValues | None:
        """Return what Argo CD passes to Helm after the values files (``helmTemplate``)."""
        values_object = at(helm, ("valuesObject",))
        values = text_at(helm, "values") if values_object is None else encode(values_object).decode()
        options = []
        for parameter in items_at(helm, "parameters"):
            option = "--set-string" if at(parameter, ("forceString",)) else "--set"
            value = _expand_variables(self._text_at(parameter, "value"), environment)
            is_list = value.startswith("{") and value.endswith("}")
            escaped = value if is_list else re.sub(r"(?<!\\),", r"\\,", value)
            options.append(f"{option}={self._text_at(parameter, 'name')}={escaped}")
        return InlineValues(self._text_at(values), tuple(options)) if values or options else None

    def _values_files(self, source: Any) -> Iterator[str]:
        """Yield the values files. ``$ref/a.yaml`` becomes ``/a.yaml`` if that source has the same origin."""
        siblings = [other for other in self._sources.values() if self._origin_of(other) == self._origin_of(source)]
        prefixes = tuple(f"${text_at(sibling, 'ref')}/" for sibling in siblings)
        for name in map(self._text_at, items_at(source, "helm", "valueFiles")):
            yield "/" + name.partition("/")[2] if name.startswith(prefixes) else name

    def _origin_of(self, source: Any) -> tuple[str, str]:
        return self._text_at(source, "repoURL"), self._text_at(source, "targetRevision")

    def _text_at(self, value: Any, *steps: str) -> str:
        """Return a value, or a field of it, with its ``{{parameters}}`` filled in. Unknown ones stay as they are."""
        return _PARAMETER.sub(self._look_up_parameter, str(at(value, steps) or ""))

    def _fill_in_all(self, mapping: Any) -> Any:
        return {key: self._text_at(mapping, key) for key in mapping} if isinstance(mapping, dict) else mapping

    def _look_up_parameter(self, parameter: re.Match[str]) -> str:
        name = ".".join(filter(None, parameter.groups()))
        return text_at(self._parameters, name) or parameter[0]


def _expand_variables(text: str, environment: Mapping[str, str]) -> str:
    """Replace ``$ARGOCD_APP_X`` by ``environment["X"]``, as Argo CD's ``Envsubst`` does. Unknown variables stay."""

    def find_value(match: re.Match[str]) -> str:
        name = match[1] or match[2]
        return environment.get(name, f"${{ARGOCD_APP_{name}}}") if name else "$"

    return _VARIABLE.sub(find_value, text)


def _read_overrides(deployer: Subject, name: str, path: str) -> tuple[dict[Path, Any], list[str]]:
    """Return what each ``.argocd-source*.yaml`` sets (``mergeSourceParameters``), and the names of unreadable ones."""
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


def _name_cluster(name_or_server: str) -> str:
    """Return the name of the cluster that a deployer deploys to; "" if a variable hides it."""
    text = name_or_server.rstrip("/").removesuffix(":443")
    if text in _LOCAL_SERVERS:
        return LOCAL
    return "" if "{{" in text or "$" in text else text
