"""The input of an example."""

import pytest

from podlaw.authoring.examples import put

RESOURCES = ("containers", "0", "resources"), {"limits": {"cpu": 1}}
IMAGE = ("containers", "0"), {"image": "app:1"}


@pytest.mark.parametrize("parts", [(RESOURCES, IMAGE), (IMAGE, RESOURCES)])
def test_two_parts_of_one_element_are_both_kept(parts):
    inputs = {}
    for steps, value in parts:
        put(inputs, steps, value, {"containers.0": {"name": "app"}})
    assert inputs == {"containers": [{"name": "app", "image": "app:1", "resources": {"limits": {"cpu": 1}}}]}
