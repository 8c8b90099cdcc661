"""Compares the version of a chart with the range that a dependency asks for, as Helm does."""

import re
from typing import Final

from podlaw.engine.values import versions

_RELEASE: Final = re.compile(r"v?([0-9]{1,18}\.[0-9]{1,18}\.[0-9]{1,18})")
_BOUND: Final = re.compile(r"(>=|<=|!=|[<>=^~]?)v?((?:[0-9]{1,18}\.?){0,3})(?:[xX*]\.?)*(?:-0)?")


def is_in_range(version: str, allowed: str) -> bool:
    """Whether a version is in a range. A pre-release, or a range of another syntax, only matches the same text."""
    release = _RELEASE.fullmatch(version)
    if version == allowed or release is None:
        return version == allowed
    ranges = re.sub(r"(\S+) - ", r">=\1 <=", allowed).split("||")
    return any(versions.is_in_range(release[1], bounds.strip() or "*", _BOUND) for bounds in ranges)
