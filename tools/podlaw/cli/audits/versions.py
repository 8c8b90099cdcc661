"""Finds the Kubernetes version of each cluster in an audit, and says which versions were used."""

import argparse
from collections.abc import Mapping, Sequence

from podlaw.answers.ignoring import is_ignored
from podlaw.answers.unit_versions import format_versions, version_sentence
from podlaw.cli.audits.collected import Inputs
from podlaw.cli.cluster_version import common_minors, write_notice
from podlaw.engine import Policy
from podlaw.fleet.question import Side
from podlaw.fleet.survey import Survey
from podlaw.messages.cluster_versions import Origin, Version, choose_versions, without_patch
from podlaw.messages.nearest_version import NEAREST_VERSION
from podlaw.messages.upgrade_start import UpgradeStart, start_of_upgrade
from podlaw.repositories.settings import Settings


def find_versions(
    options: argparse.Namespace, sides: Sequence[Side], collected: Inputs, surveyed: Survey, settings: Settings
) -> dict[str, UpgradeStart]:
    """Return the version that the control plane of each cluster has now, before any upgrade."""
    minors = common_minors(side.rules for side in sides)
    named, configured = sides[0].kubernetes, settings.kubernetes
    starts = {}
    for cluster in dict.fromkeys(cluster for _, cluster in collected.files):
        server = collected.versions.get(cluster, "")
        nodes = surveyed.nodes.get(cluster) or collected.unit_nodes.get(cluster, [])
        if options.after:
            starts[cluster] = start_of_upgrade(
                minors, options.after, named=named, server=server, configured=configured, nodes=nodes, is_audit=True
            )
        else:
            versions = choose_versions(minors, named=named, server=server, configured=configured, nodes=nodes)
            starts[cluster] = UpgradeStart(versions.control_plane)
    return starts


def write_kubelet_notices(
    versions: Mapping[str, Version], sides: Sequence[Side], collected: Inputs, surveyed: Survey, settings: Settings
) -> None:
    """Print the notices that `evaluate` has for the Nodes, except those that the control planes have got already."""
    minors = common_minors(side.rules for side in sides)
    notices: set[str] = set()
    for cluster, version in versions.items():
        if version.origin is Origin.NAMED:  # it stands for the kubelets too
            continue
        for node in surveyed.nodes.get(cluster) or collected.unit_nodes.get(cluster, []):
            notices.update(choose_versions(minors, server=version.minor, nodes=[node]).notices)

    if not is_ignored(NEAREST_VERSION, settings.ignored) and len(sides) == 1:
        for notice in sorted(notices - {version.notice for version in versions.values()}):
            write_notice(notice, "kubelet")


def describe_versions(sides: Sequence[Side], versions: Sequence[Version]) -> str:
    """Return the sentence about versions that ends the report."""
    default = Policy.load(sides[0].rules).default_minor
    used = [(without_patch(version.minor) or default, version.origin_text) for version in versions]
    used.append((without_patch(sides[-1].kubernetes), ""))
    return version_sentence(format_versions(used)) if versions else ""
