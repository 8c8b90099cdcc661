"""Chooses the rules for a cluster whose version they do not cover."""

import re
from collections.abc import Sequence
from typing import Final

_MINOR: Final = re.compile(r"v?(\d{1,4})\.(\d{1,4})")


def nearest_version(version: str, minors: Sequence[str]) -> tuple[str, str]:
    """Return the version to evaluate with, and a notice if it is not that of the cluster."""
    own, known = _number(version), {_number(minor): minor for minor in minors}
    if not own or not known or own in known:
        return version, ""
    nearest = known[min(known, key=lambda number: (abs(number - own), number))]
    return nearest, f"the rules do not cover Kubernetes {version}: answers are for {nearest}, and may differ"


def _number(version: str) -> int:
    match = _MINOR.match(version)
    return int(match[1]) * 10_000 + int(match[2]) if match else 0
