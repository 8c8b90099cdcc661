"""The resources that podlaw reads from a cluster, and their names on the command line."""

from collections.abc import Sequence
from typing import Final
from urllib.parse import quote

from podlaw.cluster.errors import ClusterError
from podlaw.engine.values.records import Record


class Resource(Record, frozen=True):
    """A resource of the API: its group, its version, its name in paths, and the short names that kubectl accepts."""

    group: str
    version: str
    plural: str
    short: tuple[str, ...] = ()
    is_namespaced: bool = True

    @property
    def singular(self) -> str:
        """The name of one object."""
        return self.plural.removesuffix("es" if self.plural.endswith("sses") else "s")

    def path(self, namespace: str = "", name: str = "", subresource: str = "") -> str:
        """Return the URL path of an object, or of a list if ``name`` is empty. No ``namespace`` means all."""
        steps = ["apis", self.group] if self.group else ["api"]
        steps.append(self.version)
        if namespace and self.is_namespaced:
            steps += ["namespaces", namespace]
        steps.append(self.plural)
        if name:
            steps.append(name)

        path = "/" + "/".join(quote(step, safe="") for step in steps)
        return f"{path}/{subresource}" if subresource else path

    def is_called(self, word: str) -> bool:
        """Whether kubectl accepts a word for this resource: ``deploy``, ``Deployment`` or ``deployments.apps``."""
        name, _, group = word.lower().partition(".")
        if group and group not in (self.group, f"{self.version}.{self.group}"):
            return False
        return name in (self.plural, self.singular, *self.short)


WORKLOADS: Final = (
    Resource("apps", "v1", "deployments", ("deploy",)),
    Resource("apps", "v1", "statefulsets", ("sts",)),
    Resource("apps", "v1", "daemonsets", ("ds",)),
    Resource("batch", "v1", "cronjobs", ("cj",)),
)
"""The workloads that people create; most others belong to one of them."""

PODS: Final = Resource("", "v1", "pods", ("po",))
LIMIT_RANGES: Final = Resource("", "v1", "limitranges")
QUOTAS: Final = Resource("", "v1", "resourcequotas")
AUTOSCALERS: Final = Resource("autoscaling", "v2", "horizontalpodautoscalers", ("hpa",))
NAMESPACES: Final = Resource("", "v1", "namespaces", is_namespaced=False)
PRIORITY_CLASSES: Final = Resource("scheduling.k8s.io", "v1", "priorityclasses", is_namespaced=False)
NODES: Final = Resource("", "v1", "nodes", is_namespaced=False)
NODE_METRICS: Final = Resource("metrics.k8s.io", "v1beta1", "nodes", is_namespaced=False)
POD_METRICS: Final = Resource("metrics.k8s.io", "v1beta1", "pods")

CLASS_RESOURCES: Final = {
    "PriorityClass": PRIORITY_CLASSES,
    "RuntimeClass": Resource("node.k8s.io", "v1", "runtimeclasses", is_namespaced=False),
    "StorageClass": Resource("storage.k8s.io", "v1", "storageclasses", is_namespaced=False),
}
"""The classes that Pods and claims name, by kind. A role does not have to allow reading them."""

NAMED: Final = (
    *WORKLOADS,
    Resource("apps", "v1", "replicasets", ("rs",)),
    Resource("batch", "v1", "jobs"),
    Resource("", "v1", "replicationcontrollers", ("rc",)),
    PODS,
    Resource("", "v1", "persistentvolumeclaims", ("pvc",)),
)
"""The built-in resources that a user can name on the command line."""


class Wanted(Record, frozen=True):
    """An object to read, or all objects of a resource if the name is empty."""

    resource: Resource
    name: str = ""


def wanted(words: Sequence[str], custom: Sequence[Resource] = ()) -> list[Wanted]:
    """Parse arguments as kubectl does: ``deploy/web sts/db``, ``deployment web api``, ``deploy,sts``.

    No arguments mean all workloads. ``custom`` are resources beyond the built-in ones.

    :raises ClusterError: for words that name nothing podlaw can explain.
    """
    if not words:
        return [Wanted(resource) for resource in WORKLOADS]
    if any("/" in word for word in words):
        return [_parse_kind_and_name(word, custom) for word in words]
    kinds, *names = words
    resources = [_find_resource(kind, custom) for kind in kinds.split(",")]
    return [Wanted(resource, name) for resource in resources for name in names or [""]]


def _parse_kind_and_name(word: str, custom: Sequence[Resource]) -> Wanted:
    kind, _, name = word.partition("/")
    if not name or "/" in name:
        raise ClusterError(f"{word!r} is not KIND/NAME, such as deployment/web")
    return Wanted(_find_resource(kind, custom), name)


def _find_resource(word: str, custom: Sequence[Resource]) -> Resource:
    for resource in (*NAMED, *custom):
        if resource.is_called(word):
            return resource
    known = ", ".join(resource.singular for resource in NAMED)
    raise ClusterError(f"{word!r} is not a kind that podlaw explains: use {known}, or a custom resource")
