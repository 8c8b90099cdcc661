"""The objects of a cluster. Each list is read at most once, however many workloads need it."""

import json
from collections.abc import Callable, Iterable
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cache, cached_property
from http import HTTPStatus
from typing import Any, Final

from podlaw.cluster.connection import Connection
from podlaw.cluster.errors import ClusterError, UnreadableError
from podlaw.cluster.resources import NAMED, NODES, Resource
from podlaw.engine.values.grouping import grouped
from podlaw.manifests.files.kubelet_files import CONFIGURATION, SUMMARY
from podlaw.manifests.json_path import items_at, text_at
from podlaw.manifests.objects.names import controller_references

BUILT_IN: Final = {resource.singular: resource for resource in NAMED}
_EVENTS: Final = Resource("", "v1", "events")


def uid_of(value: Any) -> str:
    """Return the UID of an object."""
    return text_at(value, "metadata", "uid")


def name_of(value: Any) -> str:
    """Return the name of an object."""
    return text_at(value, "metadata", "name")


def created_at(value: Any) -> str:
    """Return when an object was created, as a text that sorts by time."""
    return text_at(value, "metadata", "creationTimestamp")


def controller_of(value: Any) -> str:
    """Return the UID of the object that controls another, "" if there is none."""
    return text_at(controller_references(value), 0, "uid")


def revision_of(pod: Any) -> tuple[str, str]:
    """Return a key that Pods share if they come from the same version of a template."""
    return controller_of(pod), text_at(pod, "metadata", "labels", "controller-revision-hash")


@dataclass
class Listing:
    """The objects of a list, with indexes that are built on demand. ``error`` says why it is incomplete."""

    items: list[Any] = field(default_factory=list)
    error: str = ""
    _indexes: dict[object, dict[object, list[Any]]] = field(default_factory=dict)

    def by(self, keys_of: Callable[[Any], Iterable[object]], name: object = None) -> dict[object, list[Any]]:
        """Return an index of the objects: each is listed under every key that ``keys_of`` returns for it.

        The index is cached under ``name``, or else under the function itself. So a lambda needs a ``name``.
        """
        name = name or keys_of
        if name not in self._indexes:
            index = self._indexes[name] = {}
            for item in self.items:
                for key in keys_of(item):
                    index.setdefault(key, []).append(item)
        return self._indexes[name]

    def where(self, path: tuple[str, ...], text: str) -> list[Any]:
        """Return the objects with a text at a path."""
        return self.by(lambda item: [text_at(item, *path)], path).get(text, []) if text else []

    @cached_property
    def by_controller(self) -> dict[str, list[Any]]:
        """The objects by the UID of their controller, the newest first."""
        newest_first = sorted(self.items, key=lambda item: (created_at(item), name_of(item)), reverse=True)
        return dict(grouped(filter(controller_of, newest_first), key=controller_of))


class Inventory:
    """Reads lists when they are first needed: by namespace, or for all namespaces at once."""

    def __init__(self, cluster: Connection, *, is_everywhere: bool = False) -> None:
        self.cluster = cluster
        self.is_everywhere = is_everywhere
        self._listing = cache(self._read)
        self._get = cache(lambda path: cluster.send("GET", path, {}))
        self.kubelet = cache(self._ask_kubelet)

    def listing(self, resource: Resource, namespace: str = "", selector: str = "") -> Listing:
        """Return the objects of a namespace that match a field selector.

        With ``is_everywhere``, the list has those of all namespaces, so the caller must filter it.
        """
        scope = "" if self.is_everywhere else namespace
        return self._listing(resource, scope, selector)

    def node(self, name: str) -> Any:
        """Return the Node of this name; None if it is gone or cannot be read."""
        nodes = self.listing(NODES).where(("metadata", "name"), name)
        return nodes[0] if nodes else None

    def warning_events(self, namespace: str) -> Listing:
        """Return the events of type Warning."""
        return self.listing(_EVENTS, namespace, "type=Warning")

    def stop_events(self, namespace: str) -> Listing:
        """Return the events about containers that the kubelet stopped; they are of type Normal."""
        return self.listing(_EVENTS, namespace, "reason=Killing")

    def _ask_kubelet(self, node: str, path: str) -> Any:
        """Return what the kubelet of a node answers; None if it does not, or the user may not ask."""
        try:
            return json.loads(self.cluster.one(NODES, node, "", f"proxy/{path}"))
        except ClusterError, ValueError:
            return None

    def _read(self, resource: Resource, namespace: str, selector: str) -> Listing:
        query = {"fieldSelector": selector} if selector else {}
        api_version = f"{resource.group}/{resource.version}".lstrip("/")

        listing = Listing()
        try:
            for page in self.cluster.pages(resource, namespace, **query):
                kind = text_at(page, "kind").removesuffix("List")
                for item in items_at(page, "items"):
                    _trim_managed_fields(item["metadata"])
                    listing.items.append({"apiVersion": api_version, "kind": kind, **item})
        except UnreadableError as error:
            listing.error = str(error)
        return listing

    def resource_of(self, api_version: str, kind: str) -> Resource | None:
        """Return the resource of a kind, None if the cluster lacks it; raise :class:`UnreadableError`."""
        group = api_version.rpartition("/")[0]
        known = BUILT_IN.get(kind.lower())
        if not api_version or (known is not None and known.group == group):
            return known
        served = self._resources(api_version)
        return next((resource for name, resource in served if name == kind), None)

    def custom_resource(self, word: str) -> Resource | None:
        """Return the resource that kubectl knows by a word, among the API groups that are not built in."""
        qualifier = word.lower().partition(".")[2]  # GROUP or VERSION.GROUP
        for group in items_at(self._discover("/apis", "the API groups"), "groups"):
            is_custom = "." in group["name"]
            is_meant = not qualifier or qualifier.endswith(group["name"])
            if is_custom and is_meant and (resource := self._find_in_group(word, group)):
                return resource
        return None

    def _find_in_group(self, word: str, group: Any) -> Resource | None:
        with suppress(UnreadableError):  # a broken extension server must not hide the others
            for kind, resource in self._resources(text_at(group, "preferredVersion", "groupVersion")):
                with_kind_as_name = replace(resource, short=(*resource.short, kind.lower()))
                if with_kind_as_name.is_called(word):
                    return with_kind_as_name
        return None

    def _resources(self, api_version: str) -> list[tuple[str, Resource]]:
        """Return the kinds of an API version, each with its resource."""
        group, _, version = api_version.rpartition("/")
        path = Resource(group, version, "").path().rstrip("/")

        resources = []
        for entry in items_at(self._discover(path, f"the kinds of {api_version}"), "resources"):
            is_subresource = "/" in entry["name"]
            if not is_subresource:
                short_names = tuple(entry.get("shortNames", ()))
                resource = Resource(group, version, entry["name"], short_names, entry["namespaced"])
                resources.append((entry["kind"], resource))
        return resources

    def _discover(self, path: str, what: str) -> Any:
        """Return a document of the discovery API, None if there is none. ``what`` names it in an error."""
        status, data = self._get(path)
        if status == HTTPStatus.NOT_FOUND:
            return None
        if status != HTTPStatus.OK or not data.startswith(b"{"):
            raise UnreadableError(f"{what}: the server answers with status {status}")
        return json.loads(data)


def _trim_managed_fields(metadata: dict[str, Any]) -> None:
    """Keep only the entries about resizes: the rules read from them when a Pod was resized."""
    writes = metadata.pop("managedFields", None) or ()
    if resizes := [write for write in writes if write.get("subresource") == "resize"]:
        metadata["managedFields"] = resizes


class SavedInventory(Inventory):
    """An inventory that answers from objects saved in files, without a cluster."""

    def __init__(self, objects: Iterable[Any]) -> None:
        self._objects = list(objects)
        self.is_everywhere = True
        self._listing = cache(self._read)
        self.kubelet = cache(self._ask_kubelet)

    def _ask_kubelet(self, node: str, path: str) -> Any:
        """Return the summary or the configuration of a node, if it is among the files."""
        if path == "configz":
            # A configuration does not name its node. As for eviction thresholds, the first one counts.
            return next((item for item in self._objects if item["kind"] == CONFIGURATION), None)

        summaries = (item for item in self._objects if item["kind"] == SUMMARY)
        return next((item for item in summaries if text_at(item, "node", "nodeName") == node), None)

    def resource_of(self, api_version: str, kind: str) -> Resource | None:  # noqa: ARG002 - files have no discovery
        """Return the resource of a built-in kind."""
        return BUILT_IN.get(kind.lower())

    def _read(self, resource: Resource, namespace: str, selector: str) -> Listing:  # noqa: ARG002 - readers filter
        items = [item for item in self._objects if item["kind"].lower() == resource.singular]
        return Listing(items, "the files have no events." if resource is _EVENTS and not items else "")
