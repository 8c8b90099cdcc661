"""Minor versions of Kubernetes as texts, such as ``1.35``."""

import re
from collections.abc import Iterable


def is_minor(text: str) -> bool:
    """Whether a text is a minor version, such as ``1.35``."""
    return re.fullmatch(r"1\.[0-9]{1,4}", text) is not None


def number(minor: str) -> tuple[int, ...]:
    """Return a minor version such as ``1.35`` as numbers; any other text sorts first."""
    return tuple(int(part) for part in minor.split(".")) if is_minor(minor) else ()


def in_order(minors: Iterable[str]) -> list[str]:
    """Return minor versions from the oldest to the newest; a policy lists its default first."""
    return sorted(minors, key=number)


def covers(since: str, until: str, minor: str) -> bool:
    """Whether a minor version is in the range from ``since`` (included) to ``until`` (excluded)."""
    return (not since or number(since) <= number(minor)) and (not until or number(minor) < number(until))
