"""podlaw's answers agree with what a real scheduler did in a recorded sample."""

import pytest

from podlaw.manifests.json_path import changed
from tests.scheduler.comparing import CALL, NEW, RIGHT_NO, RIGHT_YES, compare, find_faults
from tests.scheduler.storage import SAMPLE, load


@pytest.fixture(scope="module")
def sample():
    return load(SAMPLE)


@pytest.mark.parametrize("cluster_count", [10, pytest.param(100, marks=[pytest.mark.long, pytest.mark.slowest])])
def test_the_answers_agree(policy, sample, cluster_count):
    calls = [one for one in sample if one.name.startswith("call")]
    clusters = [one for one in sample if one.name.startswith("cluster")]
    grades = compare(calls + clusters[:cluster_count], policy)

    assert find_faults(grades, packing_share=0.02) == []
    assert all(names[RIGHT_YES] and names[RIGHT_NO] for names in grades.values())


@pytest.mark.parametrize(("kind", "view"), [("call", CALL), ("cluster", NEW)])
def test_the_comparison_notices_a_different_truth(policy, sample, kind, view):
    of_kind = (one for one in sample if one.name.startswith(kind))
    healthy = next(one for one in of_kind if compare([one], policy)[view][RIGHT_YES])
    unbound = [changed(pod, ("spec", "nodeName"), None) for pod in healthy.pods_after]

    grades = compare([healthy._replace(pods_after=unbound)], policy)
    assert f"{view}: wrong about {healthy.name}" in find_faults(grades, packing_share=0.02)
