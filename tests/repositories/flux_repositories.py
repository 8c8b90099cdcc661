"""The objects and folders of the tests about Flux."""

import json

from tests.repositories.flux_judge.judging import GIT
from tests.repositories.flux_judge.layouts import (
    MEMORY_PATH,
    bounds,
    deployment,
    dump,
    flux_kustomization,
    git_repository,
    json_patch,
    manifest,
    resources,
)

LIMITS = manifest("v1", "LimitRange", "bounds", "shop", {"limits": bounds("1Gi")})
QUOTA = manifest("v1", "ResourceQuota", "budget", "shop", {"hard": {"limits.memory": "8Gi"}})
COMPONENT = {"apiVersion": "kustomize.config.k8s.io/v1alpha1", "kind": "Component"}


def web(memory="2Gi", namespace="shop"):
    return deployment("web", namespace, memory)


def deploy(path, **settings):
    return flux_kustomization(path.replace("/", "-"), path, **settings)


def cluster(name, *deployers, is_bootstrapped=True):
    """Return the folder of a cluster. A text stands for a Flux Kustomization of that path."""
    objects = [deploy(item) if isinstance(item, str) else item for item in deployers]
    files = GIT | {f"{name}/apps.yaml": dump(*objects)}
    if is_bootstrapped:
        files[f"{name}/sync.yaml"] = dump(git_repository(), flux_kustomization("flux-system", name))
    return files


def sized(memory):
    return {"patches": [json_patch("Deployment", "web", MEMORY_PATH, resources(memory))]}


def outcomes(repository, files, *arguments):
    ran = repository(files, "-o", "json", *arguments)
    return sorted(pod["outcome"] for pod in json.loads(ran.out)["pods"])


# Clusters
