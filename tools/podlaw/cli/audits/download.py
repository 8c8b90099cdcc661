"""Downloads a live cluster to files, so that an audit can read it like an export."""

import argparse
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from itertools import chain
from pathlib import Path
from typing import Final

from podlaw.audit.rows import RemarkRow, RowKind
from podlaw.cli.audits.collected import Inputs
from podlaw.cli.cluster_version import common_minors, server_version
from podlaw.cli.commands.audit_arguments import named_folders
from podlaw.cli.connecting import connection_for
from podlaw.cli.live_constraints import RELATED_KINDS, kinds_read
from podlaw.cli.live_reader import Live
from podlaw.cli.output.text import write_errors
from podlaw.cluster.connection import Connection
from podlaw.cluster.resources import AUTOSCALERS, CLASS_RESOURCES, LIMIT_RANGES, NAMED, NODES, QUOTAS
from podlaw.diagnosis.namespace_sidecars import read_injecting_namespaces
from podlaw.manifests.decoding.decoder import decode_file
from podlaw.manifests.documents import FILE
from podlaw.manifests.files.kubelet_files import configuration
from podlaw.manifests.json_path import text_at
from podlaw.manifests.objects.names import counted

_KUBELETS_AT_ONCE: Final = 8


def download_cluster(options: argparse.Namespace, context: str, folder: Path, collected: Inputs) -> None:
    """Write everything in a cluster that matters to files in a new folder, and add them to ``collected``."""
    cluster = connection_for(options, context)
    if options.kubernetes or options.before:
        collected.versions[context] = cluster.version()
    else:
        collected.versions[context] = server_version(cluster, common_minors(named_folders(options)))

    folder.mkdir()
    file = folder / "objects.jsonl"
    with file.open("wb") as stream:
        for page in _fetch_objects(cluster, context, options, collected):
            stream.write(page.strip() + b"\n")
    collected.files.append((str(file), context))

    if _wants_live_nodes(options):
        _download_statistics(cluster, context, folder, collected)


def _wants_live_nodes(options: argparse.Namespace) -> bool:
    """Whether ``--nodes`` was passed without files."""
    return options.nodes is not None and not options.nodes


def _fetch_objects(
    cluster: Connection, context: str, options: argparse.Namespace, collected: Inputs
) -> Iterator[bytes]:
    """Yield the objects of a cluster as pages of JSON."""
    version = options.kubernetes or collected.versions[context]
    kinds = kinds_read(named_folders(options), options.before or version, options.after or version)
    read_by_rules = [RELATED_KINDS[kind] for kind in sorted(kinds & RELATED_KINDS.keys())]

    required = [LIMIT_RANGES, QUOTAS, *read_by_rules, *NAMED]
    if _wants_live_nodes(options):
        required.append(NODES)
    for resource in required:
        yield from cluster.all(resource, options.namespace if resource.is_namespaced else "")

    # The audit can go on without the rest: `Live` collects errors instead of raising them.
    for kind, resource in CLASS_RESOURCES.items():
        if resource not in read_by_rules:
            live = Live(cluster)
            yield from (source.data for source in live.all(resource))
            for error in live.errors:
                collected.missing_objects[context, kind, ""] = error

    live = Live(cluster)
    yield from (source.data for source in live.all(AUTOSCALERS, options.namespace))
    for error in live.errors:
        collected.unanswered.append(RemarkRow(RowKind.NOT_CHECKED, f"Autoscalers in {context}", error))

    if "Namespace" not in kinds:
        for name, namespace in read_injecting_namespaces(cluster, options.namespace).items():
            collected.injecting_namespaces[context, name] = namespace


def _download_statistics(cluster: Connection, context: str, folder: Path, collected: Inputs) -> None:
    """Ask all kubelets of a cluster for their statistics and settings; some may not answer."""

    def download(number: int, name: str) -> list[str]:
        """Ask one kubelet, and return the errors about its statistics."""
        live = Live(cluster)
        for summary in live.kubelet(name, "proxy/stats/summary"):
            file = folder / f"{number}.json"
            collected.summaries[context, name] = file
            file.write_bytes(summary.data)
            for settings in Live(cluster).kubelet(name, "proxy/configz"):
                collected.kubelet_configs[context, name] = configuration(decode_file(settings.data, FILE))
        return live.errors

    nodes = chain.from_iterable(page["items"] for page in cluster.pages(NODES))
    names = [text_at(node, "metadata", "name") for node in nodes]
    with ThreadPoolExecutor(_KUBELETS_AT_ONCE) as threads:
        results = threads.map(download, range(len(names)), names)
        failed = {name: errors[0] for name, errors in zip(names, results, strict=True) if errors}

    for name in failed:
        collected.unanswered.append(RemarkRow(RowKind.NOT_CHECKED, f"Node {name}", "its kubelet gave no statistics"))
    for name in names:
        if name not in failed and (context, name) not in collected.kubelet_configs:
            reason = "its kubelet gave no settings at /configz, so the defaults are assumed"
            collected.unanswered.append(RemarkRow(RowKind.NOT_CHECKED, f"Node {name}", reason))
    if failed:
        first_error = next(iter(failed.values()))
        write_errors([f"{counted(len(failed), 'node')} without statistics: {first_error}"])
