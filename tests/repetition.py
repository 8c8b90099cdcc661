"""Leaves most values of a parameter to the long run."""

from collections.abc import Container, Iterable
from typing import Any

import pytest


def long_except(values: Iterable[Any], short: Container[Any]) -> list[Any]:
    """Return the values for ``parametrize``; all but some are marked as long."""
    return [value if value in short else pytest.param(value, marks=pytest.mark.long) for value in values]
