"""podlaw's answers agree with what a real scheduler does in new situations."""

import os

import pytest

from tests.scheduler.comparing import PACKING_SHARE_OF_FEW, compare, find_faults
from tests.scheduler.generator import generate
from tests.scheduler.recording import record

pytestmark = pytest.mark.cluster


def test_the_answers_agree(policy, tmp_path):
    situations = generate(int(os.environ.get("SEED", "1")), calls=75, clusters=75)
    grades = compare(record(situations, tmp_path), policy)
    assert find_faults(grades, PACKING_SHARE_OF_FEW) == []
