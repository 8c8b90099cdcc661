"""Chooses the Kubernetes version of the answers about a cluster."""

from collections.abc import Iterable, Sequence
from pathlib import Path

from podlaw.cli.output.text import write_errors
from podlaw.cli.rules_folder import rules_folder
from podlaw.engine import Policy


def common_minors(folders: Iterable[Path | None]) -> list[str]:
    """Return the versions that the rules of all folders cover."""
    return sorted(set.intersection(*(set(Policy.load(rules_folder(folder)).minors) for folder in folders)))


def covered_version(version: str, minors: Sequence[str], source: str) -> str:
    """Return the version of a cluster or node if the rules cover it, else the nearest one, with a notice."""
    from podlaw.messages.nearest_version import nearest_version

    nearest, notice = nearest_version(version, minors)
    if notice:
        write_errors([f"{source}: {notice}; --kubernetes chooses a different version"])
    return nearest
