"""Leaves most values of a parameter to the long run, and takes a sample of those."""

from collections import defaultdict
from collections.abc import Container, Iterable
from pathlib import Path
from typing import Any

import pytest

ONE_IN = 3


def long_except(values: Iterable[Any], short: Container[Any]) -> list[Any]:
    """Return the values for ``parametrize``; all but some are marked as long."""
    return [value if value in short else pytest.param(value, marks=pytest.mark.long) for value in values]


def sampled_except(values: Iterable[Any], always: Container[Any]) -> list[Any]:
    """Return the values for ``parametrize``; all but some are marked as long, and CI runs a sample of those."""
    marks = pytest.mark.long, pytest.mark.sampled
    return [value if value in always else pytest.param(value, marks=marks) for value in values]


def search_except(values: Iterable[Any], sample: Container[Any]) -> list[Any]:
    """Return the values for ``parametrize``; all but a fixed sample are left to ``make search``."""
    marks = pytest.mark.long, pytest.mark.search
    return [value if value in sample else pytest.param(value, marks=marks) for value in values]


def third_of(file: Path) -> int:
    """Return 0, 1 or 2 for a test file. The files of a folder take turns."""
    return sorted(file.parent.glob("test_*.py")).index(file) % 3


def left_out(items: Iterable[pytest.Item], seed: int) -> list[pytest.Item]:
    """Return the ``slowest`` tests, and two thirds of each group, but never a whole group. A seed selects the thirds.

    The tests that need a cluster or a kubelet are one group. The long cases of each ``sampled`` function are another.
    """
    skipped = []
    groups = defaultdict(list)
    for item in items:
        if item.get_closest_marker("slowest"):
            skipped.append(item)
        elif item.get_closest_marker("cluster") or item.get_closest_marker("kubelet"):
            groups["real Kubernetes"].append(item)
        elif item.get_closest_marker("sampled") and item.get_closest_marker("long"):
            groups[item.nodeid.partition("[")[0]].append(item)
    for tests in groups.values():
        step = min(ONE_IN, len(tests))
        skipped += (test for number, test in enumerate(tests) if number % step != seed % step)
    return skipped
