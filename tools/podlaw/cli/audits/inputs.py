"""Finds what ``podlaw audit`` reads; what comes from a cluster or standard input becomes a file first."""

import argparse
from pathlib import Path
from typing import Final

from podlaw.audit.manifest_rows import input_rows
from podlaw.cli.audits.collected import Inputs
from podlaw.cli.audits.plain_files import expand_names, find_plain_files
from podlaw.cli.audits.units import export_units, read_repository
from podlaw.cli.nodes.files import NodeFiles
from podlaw.manifests.decoding.decoder import ManifestError
from podlaw.manifests.json_path import text_at
from podlaw.manifests.units.contents import Documents
from podlaw.workloads.unit_versions import nodes_of_units

_NO_CLUSTER: Final = ""


def inputs(options: argparse.Namespace, folder: Path) -> Inputs:
    """Collect the files, repositories and clusters that the options name; ``folder`` takes the new files.

    :raises ClusterError: if a cluster cannot be used, or something in it cannot be read.
    :raises ManifestError: if a file that should have the statistics of a node has none.
    """
    repository = read_repository(options)
    collected = Inputs(repository)
    rendered = repository.documents or Documents()
    plain_files = find_plain_files(options.filename or (), repository.paths, folder)

    collected.files.extend((file, _NO_CLUSTER) for file in plain_files.names)
    for file, name in export_units(rendered, folder):
        collected.files.append((file, name))
        collected.unit_files.add(file)
    for unit, nodes in zip(rendered.units, nodes_of_units(rendered), strict=True):
        collected.unit_nodes[unit.name] = nodes

    collected.unanswered.extend(input_rows(plain_files.left_out, _NO_CLUSTER).elements())
    for unit in (*rendered.units, plain_files.left_out):
        for (kind, namespace), reason in unit.state.missing_objects.items():
            collected.missing_objects[unit.name, kind, namespace] = reason

    for number, context in enumerate(dict.fromkeys(options.context)):
        from podlaw.cli.audits.download import download_cluster

        download_cluster(options, context, folder / str(number), collected)
    for file in expand_names(options.nodes or (), folder):
        collected.summaries[_NO_CLUSTER, _read_node_name(Path(file))] = Path(file)
    return collected


def _read_node_name(file: Path) -> str:
    """Return the name of the node that statistics are from."""
    files = NodeFiles()
    if name := text_at(files.document(str(file)), "node", "nodeName"):
        return name
    raise ManifestError("; ".join(files.errors) or f"{file}: names no node")
