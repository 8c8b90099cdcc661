"""What a release wrote still opens."""

from pathlib import Path

import pytest

STORED = Path(__file__).parent / "13b3c2b"


@pytest.mark.parametrize("name", ["recorded.jsonl", "decisions.jsonl"])
def test_cases_and_decisions_replay(podlaw, name):
    ran = podlaw("replay", STORED / name)
    assert (ran.status, ran.err) == (0, "")
    assert f"{len((STORED / name).read_bytes().splitlines())} " in ran.out


def test_a_folder_that_extends_the_shipped_rules_is_sound(podlaw):
    ran = podlaw("check", STORED / "own-rules")
    assert (ran.status, ran.err) == (0, "")
