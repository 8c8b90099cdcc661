"""Asks a cluster for its version, and prints the notices about it."""

from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import TYPE_CHECKING

from podlaw.cli.output.text import write_errors
from podlaw.cli.rules_folder import rules_folder
from podlaw.engine import Policy
from podlaw.messages.requests.cluster_versions import Version, choose_versions
from podlaw.messages.requests.nearest_version import emulation_notice

if TYPE_CHECKING:
    from podlaw.cluster.connection import Connection


def common_minors(folders: Iterable[Path | None]) -> list[str]:
    """Return the versions that the rules of all folders cover, in the order of the first, which its default leads."""
    first, *others = (Policy.load(rules_folder(folder)).minors for folder in folders)
    return [minor for minor in first if all(minor in minors for minors in others)]


def server_version(cluster: Connection, minors: Sequence[str]) -> str:
    """Return the version that answers for a cluster's control plane, with a notice if it is not the real one."""
    emulated, real = cluster.versions()
    version = choose_versions(minors, server=emulated).control_plane
    write_notice(version.notice or emulation_notice(emulated, real), cluster.name)
    return version.minor


def write_remarks(versions: Sequence[Version]) -> None:
    """Print once what is to be said about versions that came from Nodes or from the settings."""
    for notice in sorted({version.notice for version in versions}):
        write_notice(notice, "kubelet")
    write_errors(sorted({version.doubt for version in versions} - {""}))


def write_notice(notice: str, source: str) -> None:
    """Print a notice about a version, if there is one."""
    if notice:
        write_errors([f"{source}: {notice}; --kubernetes chooses a different version"])
