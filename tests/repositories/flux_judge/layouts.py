"""Writes a small Flux repository for a seed."""

import random
from typing import NamedTuple

import yaml

URL = "https://git.example/shop.git"
CLUSTERS = ("staging", "production", "dev", "eu", "edge")
NAMESPACES = ("shop", "blog")
MEMORY = ("256Mi", "768Mi", "2Gi")
MEMORY_PATH = "/spec/template/spec/containers/0/resources"


class Layout(NamedTuple):
    files: dict[str, str]
    bootstraps: dict[str, str]
    """The Flux Kustomization that each cluster starts from. It need not be among the files."""


def generate(seed):
    return _Generator(random.Random(seed)).generate()  # noqa: S311 - repeatable


def dump(*objects):
    return yaml.safe_dump_all(objects, sort_keys=False)


def manifest(version, kind, name, namespace, spec):
    metadata = {"name": name} | ({"namespace": namespace} if namespace else {})
    return {"apiVersion": version, "kind": kind, "metadata": metadata, "spec": spec}


def flux_kustomization(name, path, **settings):
    source = {"kind": "GitRepository", "name": "flux-system", "namespace": "flux-system"}
    spec = {"interval": "1h", "prune": True, "path": f"./{path}", "sourceRef": source} | settings
    return manifest("kustomize.toolkit.fluxcd.io/v1", "Kustomization", name, "flux-system", spec)


def git_repository():
    spec = {"interval": "1m", "url": URL, "ref": {"branch": "main"}}
    return manifest("source.toolkit.fluxcd.io/v1", "GitRepository", "flux-system", "flux-system", spec)


def resources(memory):
    return {"limits": {"memory": memory}} if memory else {}


def deployment(name, namespace, memory, replicas=1):
    container = {"name": "main", "image": "web:1", "resources": resources(memory)}
    template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [container]}}
    spec = {"replicas": replicas, "selector": {"matchLabels": {"app": name}}, "template": template}
    return manifest("apps/v1", "Deployment", name, namespace, spec)


def bounds(most):
    amounts = {"max": most, "default": "256Mi", "defaultRequest": "128Mi"}
    return [{"type": "Container"} | {key: {"memory": amount} for key, amount in amounts.items()}]


def json_patch(kind, name, path, value):
    return {"target": {"kind": kind, "name": name}, "patch": dump([{"op": "add", "path": path, "value": value}])}


class _Generator:
    def __init__(self, chance):
        self.chance = chance
        self.clusters = chance.sample(CLUSTERS, chance.choice([1, 2, 2, 3]))
        self.files = {}
        self.deployers = {cluster: [] for cluster in self.clusters}

    def happens(self, probability):
        return self.chance.random() < probability

    def generate(self):
        chance = self.chance
        for name in chance.sample(["web", "api", "dev-portal", "reports"], chance.randint(2, 3)):
            workload = deployment(name, "", chance.choice([*MEMORY, ""]), chance.randint(1, 2))
            self.add_folder(f"apps/{name}", workload, chance.choice(NAMESPACES))
        for namespace in NAMESPACES:
            if self.happens(0.8):
                spec = {"limits": bounds(chance.choice(["512Mi", "1Gi"]))}
                limit_range = manifest("v1", "LimitRange", f"{namespace}-bounds", "", spec)
                self.add_folder(f"platform/{namespace}-limits", limit_range, namespace)
            if self.happens(0.5):
                spec = {"hard": {"limits.memory": chance.choice(["1Gi", "3Gi", "16Gi"])}}
                quota = manifest("v1", "ResourceQuota", f"{namespace}-budget", "", spec)
                self.add_folder(f"platform/{namespace}-quota", quota, namespace)
        return Layout(self.files, self.add_clusters())

    # What is deployed

    def add_folder(self, folder, item, namespace):
        """Write an object as a plain folder, kustomization or base with overlays, and deploy it to some clusters."""
        chance = self.chance
        shape = chance.choice(["plain", "kustomization", "overlays", "folder of kustomizations"])
        placed_by = chance.choice(["Flux", "Flux over the manifest", "manifest", "kustomization"])
        if placed_by == "Flux over the manifest":
            item["metadata"]["namespace"] = chance.choice([*NAMESPACES, "default"])
        elif placed_by == "manifest" or (placed_by, shape) == ("kustomization", "plain"):
            item["metadata"]["namespace"] = namespace

        home = folder + {"overlays": "/base", "folder of kustomizations": "/main"}.get(shape, "")
        self.files[f"{home}/objects.yaml"] = dump(item)
        if shape != "plain":
            own = {"namespace": namespace} if placed_by == "kustomization" else {}
            own |= {"patches": [self.make_patch(item)]} if self.happens(0.2) else {}
            self.files[f"{home}/kustomization.yaml"] = dump({"resources": ["objects.yaml"]} | own)

        placing = {"targetNamespace": namespace} if placed_by.startswith("Flux") else {}
        clusters = self.clusters
        if self.happens(0.5):
            clusters = chance.sample(clusters, chance.randint(1, len(clusters)))
        common = self.make_settings(item, folder, placing) if shape != "overlays" and self.happens(0.6) else None
        for cluster in clusters:
            path = self.add_overlay(folder, cluster, item) if shape == "overlays" else folder
            settings = self.make_settings(item, path, placing) if common is None else common
            name = item["metadata"]["name"]
            self.deployers[cluster].append(flux_kustomization(name, path, **settings))
            if item["kind"] == "Deployment" and self.happens(0.1):
                (other,) = set(NAMESPACES) - {namespace}
                self.deployers[cluster].append(flux_kustomization(f"{name}-{other}", path, targetNamespace=other))

    def add_overlay(self, folder, cluster, item):
        if self.happens(0.25):
            return f"{folder}/base"
        patches = {"patches": [self.make_patch(item)]} if self.happens(0.6) else {}
        self.files[f"{folder}/{cluster}/kustomization.yaml"] = dump({"resources": ["../base"]} | patches)
        return f"{folder}/{cluster}"

    def make_settings(self, item, path, placing):
        settings = dict(placing)
        if self.happens(0.25):
            settings["patches"] = [self.make_patch(item)]
        if self.happens(0.2):
            settings["components"] = ["../" * len(path.split("/")) + self.add_component(item, bool(placing))]
        return settings

    def add_component(self, item, has_namespace):
        folder = f"components/part{len(self.files)}"
        component = {"apiVersion": "kustomize.config.k8s.io/v1alpha1", "kind": "Component"}
        if self.happens(0.5):
            component["patches"] = [self.make_patch(item)]
        else:
            namespace = "" if has_namespace else self.chance.choice(NAMESPACES)
            helper = deployment(f"helper{len(self.files)}", namespace, self.chance.choice(MEMORY))
            self.files[f"{folder}/helper.yaml"] = dump(helper)
            component["resources"] = ["helper.yaml"]
        self.files[f"{folder}/kustomization.yaml"] = dump(component)
        return folder

    def make_patch(self, item):
        kind, name = item["kind"], item["metadata"]["name"]
        if kind == "LimitRange":
            return json_patch(kind, name, "/spec/limits", bounds(self.chance.choice(["512Mi", "1Gi", "4Gi"])))
        if kind == "ResourceQuota":
            return json_patch(kind, name, "/spec/hard/limits.memory", self.chance.choice(["1Gi", "16Gi"]))

        amounts = resources(self.chance.choice(MEMORY))
        if self.happens(0.5):
            return json_patch(kind, name, MEMORY_PATH, amounts)
        spec = {"template": {"spec": {"containers": [{"name": "main", "resources": amounts}]}}}
        return {"target": {"kind": kind}, "patch": dump(manifest("apps/v1", kind, name, "", spec))}

    # Who deploys it

    def add_clusters(self):
        """Write the Flux Kustomizations of each cluster, some of them nested, and return those that it starts from."""
        first, *others = self.deployers.values()
        shared = [item for item in first if all(item in other for other in others) and self.happens(0.5)]
        common_parent = self.add_parent("common", "sets/common", shared)
        has_bootstraps = self.happens(0.8)

        bootstraps = {}
        for cluster, deployers in self.deployers.items():
            own = [item for item in deployers if item not in shared]
            nested = [item for item in own if self.happens(0.3)]
            direct = [item for item in own if item not in nested]
            direct += common_parent + self.add_parent("tenants", f"sets/{cluster}", nested)
            folder = f"clusters/{cluster}"
            self.files |= {f"{folder}/{item['metadata']['name']}.yaml": dump(item) for item in direct}

            bootstrap = flux_kustomization("flux-system", folder)
            if direct:
                bootstraps[cluster] = dump(bootstrap)
            if has_bootstraps:
                self.files[f"{folder}/flux-system/gotk-sync.yaml"] = dump(git_repository(), bootstrap)
                self.files[f"{folder}/flux-system/kustomization.yaml"] = dump({"resources": ["gotk-sync.yaml"]})
        return bootstraps

    def add_parent(self, name, folder, children):
        if not children:
            return []
        self.files[f"{folder}/children.yaml"] = dump(*children)
        if self.happens(0.5):
            self.files[f"{folder}/kustomization.yaml"] = dump({"resources": ["children.yaml"]})

        patches = []
        if self.happens(0.3):
            patches.append(json_patch("Kustomization", ".*", "/spec/timeout", "5m"))
        if self.happens(0.1):
            child = self.chance.choice(children)["metadata"]["name"]
            patches.append(json_patch("Kustomization", child, "/spec/targetNamespace", "other"))
        return [flux_kustomization(name, folder, **({"patches": patches} if patches else {}))]
