"""Chooses the rules for a cluster whose version they do not cover."""

import re
from collections.abc import Sequence
from typing import Any, Final

from podlaw.manifests.json_path import changed, text_at

NEAREST_VERSION: Final = "kubernetes/nearest-version"
"""The name of the warning that another version has answered."""

_KUBELET_VERSION: Final = ("status", "nodeInfo", "kubeletVersion")
_MINOR: Final = re.compile(r"v?(\d{1,4})\.(\d{1,4})")


def nearest_version(version: str, minors: Sequence[str]) -> tuple[str, str]:
    """Return the version to evaluate with, and a notice if it is not that of the cluster."""
    requested = _number(version)
    covered = {_number(minor): minor for minor in minors}
    if not requested or not covered or requested in covered:
        return version, ""

    nearest_number = min(covered, key=lambda number: (abs(number - requested), number))  # a tie goes to the older one
    nearest = covered[nearest_number]
    return nearest, f"the rules do not cover Kubernetes {version}: answers are for {nearest}, and may differ"


def emulation_notice(emulated: str, real: str) -> str:
    """Return a notice if a server emulates another version. That turns back its feature gates, but no other code."""
    if emulated == real:
        return ""
    return f"the API server is {real} and emulates {emulated}: answers are for the latter, and may differ"


def kubelet_version(node: Any) -> str:
    """Return the version of a Node's kubelet; "" if it reports none."""
    match = _MINOR.match(text_at(node, *_KUBELET_VERSION))
    return f"{match[1]}.{match[2]}" if match else ""


def with_kubelet_version(node: Any, minor: str) -> Any:
    """Return a copy of a Node whose kubelet reports a version."""
    return changed(node, _KUBELET_VERSION, minor)


def _number(version: str) -> int:
    """Return a number that orders minor versions, such as 10035 for 1.35; 0 for a text that is no version."""
    match = _MINOR.match(version)
    return int(match[1]) * 10_000 + int(match[2]) if match else 0
