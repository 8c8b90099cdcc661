"""Reads from a cluster what it knows about a node."""

import argparse
from collections.abc import Sequence

from podlaw.cli.cluster_version import server_version
from podlaw.cli.connecting import connection_for
from podlaw.cli.live_constraints import add_cluster_scoped, add_constraints, kinds_read
from podlaw.cli.live_reader import Live
from podlaw.cli.nodes.files import NodeFiles, NodeSources
from podlaw.cli.output.text import write_errors
from podlaw.cluster.errors import ClusterError
from podlaw.cluster.resources import NODE_METRICS, NODES, POD_METRICS, PODS
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import Source


def node_sources(options: argparse.Namespace) -> NodeSources:
    """Return what a cluster knows about a node. The keys name the options for such files, such as "pods".

    Without the right to read its statistics and settings, the errors are reported, and the metrics API stands in.

    :raises ClusterError: if the cluster cannot be used, or the node and its Pods cannot be read.
    """
    live = Live(connection_for(options))
    name = options.what
    sources: NodeSources = {
        "node": list(live.one(NODES, name)),
        "pods": list(live.all(PODS, fieldSelector=f"spec.nodeName={name}")),
    }
    if live.errors:
        raise ClusterError("; ".join(live.errors))

    if summary := live.kubelet(name, "proxy/stats/summary"):
        sources["summary"] = summary
    elif not options.summary and (metrics := _read_metrics(live, name)):
        sources["metrics"] = metrics
    if settings := live.kubelet(name, "proxy/configz"):
        sources["kubelet_config"] = settings
    write_errors(live.errors)
    return sources


def _read_metrics(live: Live, node: str) -> list[Source]:
    """Return what the metrics API says about a node and all Pods; it cannot select those of one node."""
    reader = Live(live.cluster)  # keeps its errors apart
    try:
        metrics = list(reader.one(NODE_METRICS, node))
        if metrics:
            metrics += reader.all(POD_METRICS)
    except ClusterError:
        return []  # many clusters lack this API, and the missing summary is reported
    if reader.errors:
        return []
    live.errors.append("using the metrics API instead of the summary: it tells only about memory")
    return metrics


def live_inputs(options: argparse.Namespace) -> tuple[NodeSources, Documents]:
    """Return the state of a node, and the objects of ``--pod`` with what the cluster applies to them.

    :raises InputError: if the files cannot be read.
    :raises ClusterError: if the cluster cannot be read.
    """
    files = NodeFiles()
    live = Live(connection_for(options))
    workloads = files.workloads(options, live.cluster.namespace) if options.pod else Documents()
    files.done()

    for unit in workloads.units:
        kinds_of_rules = kinds_read([options.rules], "")
        add_constraints(unit, live, is_everywhere=False)
        add_cluster_scoped(unit, live, kinds_of_rules, is_everywhere=False)
    write_errors(live.errors)
    return node_sources(options), workloads


def live_version(options: argparse.Namespace, minors: Sequence[str]) -> str:
    """Return the version of the cluster's API server; "" if it does not say."""
    try:
        return server_version(connection_for(options), minors)
    except ClusterError:
        return ""
