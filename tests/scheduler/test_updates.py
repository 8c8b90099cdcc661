"""podlaw's answers about updates agree with what real controllers did in a recorded sample."""

import pytest

from tests.scheduler.storage import UPDATE_SAMPLE, load
from tests.scheduler.update_comparing import ask_for_warnings, compare_updates, find_update_faults
from tests.scheduler.update_recording import FINISHED, STUCK


@pytest.fixture(scope="module")
def sample():
    return load(UPDATE_SAMPLE)


def test_no_stuck_update_gets_a_tick(policy, sample):
    stuck = [recording for recording in sample if recording.end == STUCK]
    assert [recording.name for recording in stuck if not ask_for_warnings(recording, policy)] == []


@pytest.mark.long
@pytest.mark.slowest
def test_the_whole_sample_agrees(policy, sample):
    assert find_update_faults(compare_updates(sample, policy)) == []


@pytest.mark.parametrize(("end", "other_end"), [(FINISHED, STUCK), (STUCK, FINISHED)])
def test_the_comparison_notices_a_different_truth(policy, sample, end, other_end):
    plain = next(one for one in sample if one.end == end and not one.admission)
    assert find_update_faults(compare_updates([plain._replace(end=other_end)], policy))
