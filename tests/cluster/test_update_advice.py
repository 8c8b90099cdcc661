"""An update that real controllers leave stuck finishes with the setting that podlaw's warning proposes."""

import re

import pytest

from podlaw.manifests.json_path import changed
from tests.scheduler.update_comparing import ask_for_warnings
from tests.scheduler.update_generator import generate_updates
from tests.scheduler.update_recording import FINISHED, STUCK, record_updates

pytestmark = pytest.mark.cluster


@pytest.mark.slowest
def test_a_stuck_update_finishes_with_the_advice(policy, tmp_path):
    advised = set()

    def follow_advice(recording):
        warnings = " ".join(ask_for_warnings(recording, policy)) if recording.end == STUCK else ""
        if advice := re.search(r"set (strategy\.[\w.]+): (\d+)", warnings):
            advised.add(recording.name)
            return changed(recording.new, ("spec", *advice[1].split(".")), int(advice[2]))
        return None

    recordings = record_updates(generate_updates(seed=2, count=60), tmp_path, follow_advice)
    assert len(advised) >= 5
    assert [one.name for one in recordings if one.name in advised and one.end != FINISHED] == []
