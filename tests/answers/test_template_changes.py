"""An edit of a template starts an update, which needs room. The Node has 2 CPUs, and the running Pod takes 1.5."""

import pytest

from tests.answers.template_edits import NO_UPDATES, UPDATES, WEB
from tests.answers.workers import NO_ROOM, place, replica, warnings_of, worker

RUNNING = replica("web-1", "a", "1500m") | {"spec": WEB["spec"]["template"]["spec"] | {"nodeName": "a"}}


@pytest.mark.parametrize("name", UPDATES)
def test_an_update_needs_room_for_its_extra_pod(policy, name):
    assert warnings_of(place(policy, worker("a"), RUNNING, UPDATES[name])[-1]) & NO_ROOM
    assert not warnings_of(place(policy, worker("a", cpu="3"), RUNNING, UPDATES[name])[-1])


@pytest.mark.parametrize("name", NO_UPDATES)
def test_the_same_template_needs_no_room(policy, name):
    assert not warnings_of(place(policy, worker("a"), RUNNING, NO_UPDATES[name])[-1])
