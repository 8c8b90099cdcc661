"""The engine against plain Python, on random rules and rows.

MATCHING_SEEDS sets the number of random cases of the long tests.
"""

import os
import subprocess
import sys

import pytest

from tests.matching.oracle import compare
from tests.places import ROOT

FEW = 40
SEEDS = int(os.environ.get("MATCHING_SEEDS", "300"))


def test_random_cases_match_as_in_python() -> None:
    assert sum(compare(seed) for seed in range(FEW)) > 100 * FEW


@pytest.mark.long
@pytest.mark.slowest
def test_many_random_cases_match_as_in_python() -> None:
    assert sum(compare(seed) for seed in range(FEW, FEW + SEEDS)) > 100 * SEEDS


@pytest.mark.long
def test_random_cases_match_when_freed_memory_is_overwritten() -> None:
    """Reads of freed or uninitialised memory show when the allocator fills it with a pattern."""
    command = [sys.executable, "-m", "tests.matching.oracle", str(10_000), str(10_000 + SEEDS // 4)]
    environment = os.environ | {"MALLOC_PERTURB_": "165"}
    result = subprocess.run(command, env=environment, cwd=ROOT, capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stderr
    assert int(result.stdout) > 0
