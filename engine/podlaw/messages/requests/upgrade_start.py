"""Chooses the version from which an upgrade starts.

A version that the user names comes first, and then that of the API server. Without either, the start is a guess.
Suppose that the target is 1.36, and that the default of the rules is 1.35:

    setting        Nodes              start
    1.34           any                1.34
    none or 1.36   1.33, 1.34, 1.36   1.34, the newest Node that does not have the target
    1.36           none               1.35, with a remark that asks for --from
    none           1.36, in an audit  1.35, with the same remark
    none or 1.36   1.36, otherwise    1.36, with a remark that nothing changes
    none           none               1.35
"""

from collections.abc import Sequence
from typing import Any, Final, NamedTuple

from podlaw.messages.requests import cluster_versions
from podlaw.messages.requests.nearest_version import kubelet_version

_ASK_START: Final = "name the version that you upgrade from with --from"


class UpgradeStart(NamedTuple):
    """The version of the control plane before an upgrade."""

    version: cluster_versions.Version
    objection: str = ""
    """The error if the version is a guess that is not older than the target. It fails the run, unlike a ``doubt``."""


def start_of_upgrade(  # noqa: PLR0913
    minors: Sequence[str],
    target: str,
    *,
    named: str = "",
    server: str = "",
    nodes: Sequence[Any] = (),
    configured: str = "",
    is_audit: bool = False,
) -> UpgradeStart:
    """Return where an upgrade to ``target`` starts. The first of ``minors`` is the default of the rules.

    The other arguments are those of :func:`choose_versions`. That function assumes a newer control plane for very old
    Nodes. This one does not, because the comparison would then miss the first step of the upgrade.
    """
    if named or server:
        return UpgradeStart(cluster_versions.choose_versions(minors, named=named, server=server).control_plane)

    target = cluster_versions.without_patch(target)
    remaining = [node for node in nodes if kubelet_version(node) not in ("", target)]
    newest = cluster_versions.newest_of(cluster_versions.kubelet_of(node, minors) for node in nodes)
    default = minors[0] if minors else ""
    has_only_setting = bool(configured) and not newest.minor
    # An audit of upgraded Nodes must still fail for the running Pods that the target rejects.
    audits_without_setting = is_audit and bool(newest.minor) and not configured

    if configured and cluster_versions.without_patch(configured) != target:
        start = cluster_versions.choose_versions(minors, configured=configured, nodes=remaining).control_plane
    elif remaining:
        start = cluster_versions.newest_of(cluster_versions.kubelet_of(node, minors) for node in remaining)
    elif (has_only_setting or audits_without_setting) and cluster_versions.is_older(default, target):
        doubt = f"your input has {target} already, so the comparison starts at the default, {default}: {_ASK_START}"
        start = cluster_versions.Version(doubt=doubt)  # a version without a minor stands for the default
    else:
        start = newest  # this is the default if no Node reports a version
    return _check_start(start, default, target, are_nodes_upgraded=newest.minor == target and not remaining)


def _check_start(
    start: cluster_versions.Version, default: str, target: str, *, are_nodes_upgraded: bool
) -> UpgradeStart:
    """Return a guessed start, with an explanation if it is not before the target."""
    minor = cluster_versions.without_patch(start.minor) or default
    if cluster_versions.is_older(minor, target):
        return UpgradeStart(start)
    if are_nodes_upgraded and minor == target:
        doubt = f"all Nodes have {target} already, so nothing changes. To compare with an earlier version, add --from"
        return UpgradeStart(start._replace(doubt=doubt))
    origin = start.origin_text or "from the settings"
    return UpgradeStart(start, f"the comparison starts at {minor} ({origin}), not before {target}: {_ASK_START}")
