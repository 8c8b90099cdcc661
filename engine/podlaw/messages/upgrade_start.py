"""Chooses the version from which an upgrade starts. With Nodes of 1.35 and 1.36, one to 1.36 starts at 1.35."""

from collections.abc import Sequence
from typing import Any, Final, NamedTuple

from podlaw.messages.cluster_versions import Version, choose_versions, is_older, kubelet_of, newest_of, without_patch
from podlaw.messages.nearest_version import kubelet_version

_ASK_START: Final = "name the version that you upgrade from with --from"


class UpgradeStart(NamedTuple):
    """The version of the control plane before an upgrade."""

    version: Version
    objection: str = ""
    """The error if the version is a guess that is not older than the target. Such a comparison must not pass."""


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

    The other arguments rank as in :func:`choose_versions`. But settings and Nodes that have the target already do not
    show the start, and old Nodes are taken at their word: a newer control plane would hide the first step.

    If all Nodes have the target, the upgrade is over. Only an audit without a setting then starts at the default,
    because it has always failed for running Pods that the target rejects.
    """
    if named or server:
        return UpgradeStart(choose_versions(minors, named=named, server=server).control_plane)

    target = without_patch(target)
    remaining = [node for node in nodes if kubelet_version(node) not in ("", target)]
    newest = newest_of(kubelet_of(node, minors) for node in nodes)
    newest_remaining = newest_of(kubelet_of(node, minors) for node in remaining)
    default = minors[0] if minors else ""
    is_over = bool(newest.minor) and (bool(configured) or not is_audit)

    if configured and without_patch(configured) != target:
        start = choose_versions(minors, configured=configured, nodes=remaining).control_plane
    elif newest_remaining.minor:
        start = newest_remaining
    elif not configured and not newest.minor:  # the input has no version at all
        start = Version()
    elif is_over or not is_older(default, target):
        start = newest
    else:
        doubt = f"your input has {target} already, so the comparison starts at the default, {default}: {_ASK_START}"
        start = Version(doubt=doubt)
    return _check_start(start, default, target, are_nodes_upgraded=newest.minor == target and not remaining)


def _check_start(start: Version, default: str, target: str, *, are_nodes_upgraded: bool) -> UpgradeStart:
    """Return a guessed start, with an explanation if it is not before the target."""
    minor = without_patch(start.minor) or default
    if is_older(minor, target):
        return UpgradeStart(start)
    if are_nodes_upgraded and minor == target:
        doubt = f"all Nodes have {target} already, so nothing changes. To compare with an earlier version, add --from"
        return UpgradeStart(start._replace(doubt=doubt))
    origin = start.origin_text or "from the settings"
    return UpgradeStart(start, f"the comparison starts at {minor} ({origin}), not before {target}: {_ASK_START}")
