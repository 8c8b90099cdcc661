"""podlaw's answers agree with what a real scheduler did in a recorded sample."""

import pytest

from podlaw.manifests.json_path import changed
from tests.scheduler.comparing import CALL, NEW, PACKING_SHARE_OF_FEW, RIGHT_NO, RIGHT_YES, compare, find_faults
from tests.scheduler.storage import SAMPLE, load


@pytest.fixture(scope="module")
def sample():
    return load(SAMPLE)


def test_the_answers_agree(policy, sample):
    calls = [one for one in sample if one.name.startswith("call")]
    clusters = [one for one in sample if one.name.startswith("cluster")]
    grades = compare(calls + clusters[:6], policy)  # each costs as much as 50 calls

    assert find_faults(grades, packing_share=0) == []
    for names in grades.values():
        assert names[RIGHT_YES]
        assert names[RIGHT_NO]


@pytest.mark.long
@pytest.mark.slowest
def test_the_whole_sample_agrees(policy, sample):
    assert find_faults(compare(sample, policy), packing_share=PACKING_SHARE_OF_FEW) == []


@pytest.mark.long
@pytest.mark.parametrize(("kind", "view"), [("call", CALL), ("cluster", NEW)])
def test_the_comparison_notices_a_different_truth(policy, sample, kind, view):
    of_kind = (one for one in sample if one.name.startswith(kind))
    healthy = next(one for one in of_kind if compare([one], policy)[view][RIGHT_YES])
    unbound = [changed(pod, ("spec", "nodeName"), None) for pod in healthy.pods_after]

    grades = compare([healthy._replace(pods_after=unbound)], policy)
    assert f"{view}: wrong about {healthy.name}" in find_faults(grades, packing_share=0)
