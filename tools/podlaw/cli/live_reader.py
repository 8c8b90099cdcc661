"""Reads from a cluster without stopping at an object that cannot be read."""

from collections.abc import Callable, Iterable, Iterator

from podlaw.cluster.connection import Connection
from podlaw.cluster.errors import ClusterError, NoResponseError, UnreadableError
from podlaw.cluster.resources import NODES, Resource
from podlaw.manifests.units.subjects import Source


class Live:
    """Reads from a cluster, and collects what cannot be read."""

    def __init__(self, cluster: Connection) -> None:
        self.cluster = cluster
        self.errors: list[str] = []

    def all(self, resource: Resource, namespace: str = "", **query: str) -> Iterator[Source]:
        """Yield the objects of a resource, in pages."""
        yield from self._read_until_error(lambda: self.cluster.all(resource, namespace, **query))

    def one(self, resource: Resource, name: str, namespace: str = "", subresource: str = "") -> Iterator[Source]:
        """Yield one object, or what a subresource of it answers."""
        yield from self._read_until_error(lambda: [self.cluster.one(resource, name, namespace, subresource)])

    def kubelet(self, node: str, subresource: str) -> list[Source]:
        """Return what the kubelet of a node answers. If it does not answer, record an error instead of raising it."""
        try:
            return list(self.one(NODES, node, subresource=subresource))
        except ClusterError as error:
            reason = error.reason if isinstance(error, NoResponseError) else error
            self.errors.append(f"the kubelet of node {node} does not answer ({reason})")
            return []

    def _read_until_error(self, read: Callable[[], Iterable[bytes]]) -> Iterator[Source]:
        """Yield what the cluster answers, up to the first error."""
        try:
            for data in read():
                yield Source(self.cluster.name, data, is_live=True)
        except UnreadableError as error:
            self.errors.append(str(error))
