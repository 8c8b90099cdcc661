"""A checkout with a LimitRange and a quota for the namespace `shop`, and the objects that deploy into it."""

import json

from tests.repositories.flux_judge.judging import GIT
from tests.repositories.flux_judge.layouts import URL, deployment, dump, flux_kustomization, git_repository, manifest
from tests.repositories.manifests import CHART

REMOTE = "https://git.example/crds.git//all"
MEMORY_PATH = "/spec/template/spec/containers/0/resources/limits/memory"


def web(memory="256Mi", namespace="shop", name="web", replicas=1):
    return deployment(name, namespace, memory, replicas)


def limits(namespace="shop", most="1Gi"):
    return manifest(
        "v1", "LimitRange", "bounds", namespace, {"limits": [{"type": "Container", "max": {"memory": most}}]}
    )


def quota(namespace="shop"):
    return manifest("v1", "ResourceQuota", "budget", namespace, {"hard": {"limits.memory": "2Gi"}})


SHOP = GIT | {"limits/all.yaml": dump(limits(), quota()), "api.yaml": dump(web("128Mi", name="api"))}


def template(value):
    return dump(value) + "{{ if .more }}\n{{ end }}\n"


def overlay(folder, *objects, resources=(), **fields):
    kustomization = {"resources": ["all.yaml", *resources]} | fields
    return {f"{folder}/kustomization.yaml": dump(kustomization), f"{folder}/all.yaml": dump(*objects)}


def chart(memory="{{ .Values.memory }}", tail=""):
    """Return `charts/web`, whose default values give it 128Mi."""
    text = json.dumps(web("MEMORY", namespace="")).replace("MEMORY", memory) + "\n" + tail
    return {
        "charts/web/Chart.yaml": CHART,
        "charts/web/values.yaml": "memory: 128Mi",
        "charts/web/templates/web.yaml": text,
    }


def sized(memory):
    operations = [{"op": "replace", "path": MEMORY_PATH, "value": memory}]
    return {"patches": [{"target": {"kind": "Deployment"}, "patch": dump(operations)}]}


def argo(path, namespace="shop", url=URL, **source):
    destination = {"server": "https://kubernetes.default.svc", "namespace": namespace}
    spec = {"project": "main", "source": {"repoURL": url, "path": path} | source, "destination": destination}
    return {"apps/web.yaml": dump(manifest("argoproj.io/v1alpha1", "Application", "web", "argocd", spec))}


def flux(path, **settings):
    return {"apps/web.yaml": dump(git_repository(), flux_kustomization("web", path, **settings))}


def release(namespace="shop", name="web", chart_settings=None, **spec):
    source = {"kind": "GitRepository", "name": "flux-system", "namespace": "flux-system"}
    spec["chart"] = {"spec": {"chart": "./charts/web", "sourceRef": source} | (chart_settings or {})}
    helm_release = manifest("helm.toolkit.fluxcd.io/v2", "HelmRelease", name, namespace, spec)
    return {"apps/source.yaml": dump(git_repository()), f"apps/{name}.yaml": dump(helm_release)}


def outcomes(ran, owner="Deployment web"):
    return sorted(pod["outcome"] for pod in json.loads(ran.out)["pods"] if pod["owner"] == owner)


def failed_files(ran):
    return {failure["file"] for failure in json.loads(ran.out)["failures"]}
