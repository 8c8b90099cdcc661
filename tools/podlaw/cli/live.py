"""Reads objects from a cluster; from then on, they are treated as those from files."""

import argparse
import json
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import chain
from pathlib import Path
from typing import Final, NamedTuple

from podlaw.cli.cluster_version import common_minors, covered_version
from podlaw.cli.connecting import connection_for
from podlaw.cli.project import settings_for
from podlaw.cli.rules_folder import rules_folder
from podlaw.cluster.connection import Connection
from podlaw.cluster.errors import ClusterError, UnreachableError, UnreadableError
from podlaw.cluster.resources import (
    CLASS_RESOURCES,
    LIMIT_RANGES,
    NAMED,
    NAMESPACES,
    NODES,
    PODS,
    PRIORITY_CLASSES,
    QUOTAS,
    WORKLOADS,
    Resource,
    Wanted,
    wanted,
)
from podlaw.diagnosis.inventory import BUILT_IN, Inventory, name_of
from podlaw.diagnosis.selection import custom_resources, gone_pods, idle_remarks, other_resources, owned_by, top_level
from podlaw.diagnosis.updates import add_previous, is_unchanged, namespaces_limited_anew
from podlaw.engine import Policy, Request, RequestError
from podlaw.engine.inspection import house_inputs, inputs_needed
from podlaw.manifests.classes import PRIORITY_CLASS, RUNTIME_CLASS
from podlaw.manifests.decoder import encode
from podlaw.manifests.documents import Documents
from podlaw.manifests.json_path import items_at, text_at
from podlaw.manifests.kinds import shipped_kinds
from podlaw.manifests.notices import Notice
from podlaw.manifests.state import SURROUNDINGS, ClusterState
from podlaw.manifests.subjects import CLAIM, POD, QUOTA, DryRun, Source, Subject
from podlaw.repositories.reading import read, read_sources
from podlaw.repositories.settings import Settings

BESIDE: Final = {"Namespace": ("namespace", NAMESPACES), "PriorityClass": ("priorityClass", PRIORITY_CLASSES)}
"""The kinds that rules can read beside an object, each with the input of the rules and the resource."""


class Live:
    """Reads from a cluster, and collects what cannot be read."""

    def __init__(self, cluster: Connection) -> None:
        self.cluster = cluster
        self.errors: list[str] = []

    def all(self, resource: Resource, namespace: str = "", **query: str) -> Iterator[Source]:
        """Yield the objects of a resource, in pages."""
        yield from self._sources(lambda: self.cluster.all(resource, namespace, **query))

    def one(self, resource: Resource, name: str, namespace: str = "", subresource: str = "") -> Iterator[Source]:
        """Yield one object, or what a subresource of it answers."""
        yield from self._sources(lambda: [self.cluster.one(resource, name, namespace, subresource)])

    def kubelet(self, node: str, subresource: str) -> list[Source]:
        """Return what the kubelet of a node answers; its silence is an error like any other."""
        try:
            return list(self.one(NODES, node, subresource=subresource))
        except ClusterError as error:
            reason = error.reason if isinstance(error, UnreachableError) else error
            self.errors.append(f"the kubelet of node {node} does not answer ({reason})")
            return []

    def _sources(self, read: Callable[[], Iterable[bytes]]) -> Iterator[Source]:
        """Yield what the cluster answers, up to the first error."""
        try:
            for data in read():
                yield Source(self.cluster.name, data, is_live=True)
        except UnreadableError as error:
            self.errors.append(str(error))


class Selection(NamedTuple):
    """What to read from a cluster, and for which rules: those of some folders, or with none, those of a server."""

    rules: Sequence[Path | None]
    names: Sequence[str] = ()
    is_everywhere: bool = False
    dry_run: bool = False

    @classmethod
    def of(cls, options: argparse.Namespace) -> "Selection":
        """Return what the options of ``why`` select."""
        return cls(() if options.server else (options.rules,), options.names, options.all_namespaces, options.dry_run)


def inventory_for(options: argparse.Namespace) -> Inventory:
    """Connect to the cluster that the options name; raise :class:`ClusterError`."""
    return Inventory(connection_for(options), is_everywhere=options.all_namespaces)


def live_documents(
    options: argparse.Namespace, inventory: Inventory | None = None, selection: Selection | None = None
) -> Documents:
    """Return the objects that the options name, or those of files, with the bounds of their namespaces.

    The version of the server becomes that of the evaluation, unless the options name one.

    :raises ClusterError: if the cluster cannot be used; objects that cannot be read are errors of the documents.
    """
    selection = selection or Selection.of(options)
    inventory = inventory or Inventory(connection_for(options), is_everywhere=selection.is_everywhere)
    live = Live(inventory.cluster)
    version = options.kubernetes or covered_version(
        live.cluster.version(), _minors(options, selection), live.cluster.name
    )
    namespace = options.namespace or live.cluster.namespace
    settings = replace(settings_for(options), limit_ranges=(), kubernetes=version)
    table = settings.kinds or shipped_kinds()
    if options.filename and selection.names:
        raise ClusterError("name objects of the cluster or files, not both")
    if options.filename:
        documents = _with_running(options.filename, namespace, settings, inventory)
    elif selection.names:
        workloads = list(custom_resources(selection.names, inventory, table))
        owners = list(other_resources(selection.names, workloads, inventory))
        sources: list[Source] = []
        for one in wanted(selection.names, [*workloads, *owners]):
            found = _named(live, one, selection, namespace)
            if one.resource is PODS and one.name and not selection.is_everywhere:
                found = _pod_or_its_workload(one.name, namespace, inventory, live)
            sources += _owned(found, inventory, live) if one.resource in owners else found
        documents = read_sources(sources, namespace, settings)
    else:
        documents = _all_workloads(inventory, namespace, settings)
        if not (documents.subjects or documents.unchecked or selection.is_everywhere):
            documents.emptiness = f"namespace {namespace} has no workloads, or does not exist; choose another with -n"
    documents.remarks += idle_remarks(documents.subjects, table)
    kinds = kinds_read(selection.rules, version) if selection.rules else set(BESIDE)  # a server's rules may read all
    for part in documents.parts:
        _add_limits(part, live, is_everywhere=selection.is_everywhere)
        if options.filename:
            add_previous(part, inventory, table)
        _add_classes(part, live.cluster, kinds)
        _add_beside(part, live, selection, kinds)
        if selection.dry_run:
            part.subjects = [_tried(subject, part.state, live) for subject in part.subjects]
    documents.errors += dict.fromkeys(live.errors)
    return documents


def add_surroundings(documents: Documents, live: Live, kinds: set[str]) -> None:
    """Add what the cluster applies to new objects; ``kinds`` is the result of :func:`kinds_read`."""
    _add_limits(documents, live, is_everywhere=False)
    _add_classes(documents, live.cluster, kinds)
    _add_beside(documents, live, Selection(()), kinds)


def _all_workloads(inventory: Inventory, namespace: str, settings: Settings) -> Documents:
    """Return everything to explain in a namespace, or in all."""
    place = inventory.cluster.name
    sources = (Source(place, json.dumps(item).encode(), is_live=True) for item in top_level(inventory, namespace))
    documents = read_sources(sources, namespace, settings)
    for resource in NAMED:
        error = inventory.listing(resource, namespace).error
        if error and resource in WORKLOADS:
            documents.errors.append(error)
        elif error:
            documents.unchecked.append(Notice(resource.plural, error, place))
    return documents


def _tried(subject: Subject, state: ClusterState, live: Live) -> Subject:
    """Return a new or changed Pod or claim with the answer of the cluster to a dry run."""
    is_update = subject.owner is None and subject.object_key in state.previous
    is_stored = is_unchanged(subject, state) or (subject.owner is None and subject.source is None)
    if subject.kind not in (POD, CLAIM) or subject.error or subject.unchecked or is_stored:
        return subject
    value = json.loads(encode(subject.value))
    if text_at(value, "metadata", "resourceVersion"):
        del value["metadata"]["resourceVersion"]
    resource, replaces = BUILT_IN[subject.kind.lower()], subject.name if is_update else ""
    try:
        is_accepted, answer = live.cluster.try_to_create(value, subject.namespace, resource, replaces)
    except UnreadableError as error:
        live.errors.append(str(error))
        return replace(subject, unchecked=f"the cluster did not decide about {error}")
    message = text_at(answer, "message") or "no reason"
    if text_at(answer, "reason") == "AlreadyExists":  # storage comes after admission
        return replace(subject, dry_run=DryRun(note=f"admission accepts it; {subject.name} already exists"))
    return replace(subject, dry_run=DryRun(pod=answer) if is_accepted else DryRun(message=message))


def _named(live: Live, named: Wanted, selection: Selection, namespace: str) -> Iterator[Source]:
    """Yield the object with a name, or all of a resource."""
    if named.name and selection.is_everywhere:
        raise ClusterError(f"-A reads all objects: to explain {named.name}, name its namespace with -n")
    if named.name:
        yield from live.one(named.resource, named.name, namespace)
    else:
        yield from live.all(named.resource, "" if selection.is_everywhere else namespace)


def _pod_or_its_workload(name: str, namespace: str, inventory: Inventory, live: Live) -> Iterator[Source]:
    """Yield a Pod. If only the event of its eviction is left, yield the workload that its name fits, if any."""
    reader = Live(live.cluster)
    yield from reader.one(PODS, name, namespace)
    gone = gone_pods(inventory, namespace) if reader.errors else []
    owners = [owner for death, owner in gone if name_of(death.value) == name]
    if not owners:
        live.errors += reader.errors
    elif owners[0] is not None:
        yield Source(live.cluster.name, json.dumps(owners[0]).encode(), is_live=True)


def _with_running(files: Sequence[str], namespace: str, settings: Settings, inventory: Inventory) -> Documents:
    """Return the objects of files. Where they change the limits of a namespace, its stored workloads follow."""
    documents = read(files, namespace, settings)
    for part in documents.parts:
        given = {item.object_key for item in part.state.objects}
        for name in sorted(namespaces_limited_anew(part, inventory)):
            stored = _all_workloads(inventory, name, settings)
            part.subjects += (subject for subject in stored.subjects if subject.object_key not in given)
            for item in (item for item in stored.state.objects if item.object_key not in given):
                part.state.add(item)
            unread = (Notice(f"workloads of {name}", error, inventory.cluster.name) for error in stored.errors[:1])
            part.unchecked += [*unread, *stored.unchecked][:1]
    return documents


def _owned(sources: Iterable[Source], inventory: Inventory, live: Live) -> Iterator[Source]:
    """Yield the workloads and Pods of custom resources. Of one that has none, its own status is all there is."""
    for source in sources:
        value = json.loads(source.data)
        for owner in value.get("items", [value]):
            owned = list(owned_by(owner, inventory))
            yield from (source._replace(data=json.dumps(item).encode()) for item in owned)
            if owned:
                continue
            listings = (inventory.listing(resource, text_at(owner, "metadata", "namespace")) for resource in NAMED)
            if unreadable := [listing.error for listing in listings if listing.error]:
                live.errors += unreadable
                continue
            reports = (item for item in items_at(owner, "status", "conditions") if text_at(item, "status") == "False")
            said = "".join(f". It reports: {item['message']}" for item in reports if text_at(item, "message"))
            live.errors.append(f"{text_at(owner, 'kind')} {name_of(owner)} owns no workload or Pod{said}")


def _places(documents: Documents, *, is_everywhere: bool) -> list[str]:
    """Return the namespaces to read, or "" for all of them at once."""
    used = sorted({subject.namespace for subject in documents.subjects})
    return [""] if is_everywhere and used else used


def _add_limits(documents: Documents, live: Live, *, is_everywhere: bool) -> None:
    """Add the LimitRanges and ResourceQuotas of the cluster; one in a file replaces the stored one with its name."""
    for place in _places(documents, is_everywhere=is_everywhere):
        before = len(live.errors)
        _add_stored(documents, live.all(LIMIT_RANGES, place))
        if len(live.errors) > before:
            documents.subjects = [
                _unknown(one, "the LimitRanges of its namespace") if place in ("", one.namespace) else one
                for one in documents.subjects
            ]
        before = len(live.errors)
        _add_stored(documents, live.all(QUOTAS, place))
        if len(live.errors) > before:
            documents.state.add_gap(QUOTA, "the ResourceQuotas of its namespace cannot be read", place)


def _add_stored(documents: Documents, sources: Iterable[Source]) -> None:
    """Add the objects of the cluster, except for those in namespaces without a subject."""
    namespaces = {subject.namespace for subject in documents.subjects}
    for stored in read_sources(sources).state.objects:
        if stored.kind in SURROUNDINGS or stored.namespace in namespaces:
            documents.state.add_stored(stored)


def _add_classes(documents: Documents, cluster: Connection, kinds_of_rules: set[str]) -> None:
    """Add the classes that can change an answer. If they cannot be read, only those answers are not checked."""
    state = documents.state
    references = {key for subject in documents.subjects for key in state.references(subject)}
    missing = {key for key in references - state.surroundings.keys() if key[0] in (PRIORITY_CLASS, RUNTIME_CLASS)}
    kinds = {kind for subject in documents.subjects for kind in state.deciding_classes(subject)}
    for kind in sorted(kinds | (kinds_of_rules & {PRIORITY_CLASS}) | {kind for kind, _ in missing}):
        live = Live(cluster)
        _add_stored(documents, live.all(CLASS_RESOURCES[kind]))
        if live.errors:
            state.add_gap(kind, live.errors[0])
            continue
        for key in missing - state.surroundings.keys():
            if key[0] == kind:
                state.add_missing_class(*key)


def _add_beside(documents: Documents, live: Live, selection: Selection, kinds: set[str]) -> None:
    """Add the Namespaces and PriorityClasses that the rules read; one in a file replaces the stored one."""
    used = {key for subject in documents.subjects for key in documents.state.references(subject) if key[0] in kinds}
    missing = used - documents.surroundings.keys()
    if selection.is_everywhere:
        found = [live.all(BESIDE[kind][1]) for kind in sorted({kind for kind, _ in missing})]
    else:
        found = [live.one(BESIDE[kind][1], name) for kind, name in sorted(missing)]
    _add_stored(documents, chain.from_iterable(found))
    for kind, name in sorted(missing - documents.surroundings.keys()):
        documents.subjects = [
            _unknown(one, f"its {kind}") if (kind, name) in documents.state.references(one) else one
            for one in documents.subjects
        ]


def _minors(options: argparse.Namespace, selection: Selection) -> list[str]:
    if not selection.rules:
        from podlaw.cli.remote_client import RemoteClient

        with RemoteClient.of(options) as client:
            return client.minors()
    return common_minors(selection.rules)


def kinds_read(folders: Iterable[Path | None], *versions: str) -> set[str]:
    """Return the kinds that the rules in some folders read beside an object in some Kubernetes versions."""
    try:
        policies = [Policy.load(rules_folder(folder)) for folder in folders]
        inputs = {name for one in policies for minor in versions for name in inputs_needed(one, Request({}, minor))}
    except RequestError:  # the answers say that this version is not known
        return set()
    if not any("priorityClass" in house_inputs(one) for one in policies):
        inputs.discard("priorityClass")  # shipped rules say by themselves when they need it
    return {kind for kind, (name, _) in BESIDE.items() if name in inputs}


def _unknown(subject: Subject, what: str) -> Subject:
    """Return a subject without an answer, because something cannot be read: "admitted" could be wrong."""
    return subject if subject.error else replace(subject, error=f"no answer, because {what} cannot be read")
