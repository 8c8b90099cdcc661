"""What kubectl and a real API server do with empty values."""

import json

import pytest

from tests.builders import manifest, namespace, quota, within
from tests.workloads.empty_values import SCENES

pytestmark = pytest.mark.cluster


def accepts(api_server, verb, name):
    place = f"empty-{name}-{verb}"
    api_server.apply(namespace(place), within(place, manifest("ServiceAccount", "default")))
    for value in SCENES[name].objects:
        ran = api_server.kubectl(verb, "-o", "json", "-f", "-", stdin=json.dumps(within(place, value)))
        if ran.returncode:
            return False
        if value["kind"] == "ResourceQuota":  # no controller runs
            stored = json.loads(ran.stdout)
            stored["status"] = quota(stored["spec"].get("hard", {}))["status"]
            api_server.kubectl(
                "replace", "--subresource=status", "-f", "-", stdin=json.dumps(stored)
            ).check_returncode()
    return True


@pytest.mark.parametrize("name", SCENES)
def test_the_scenes_say_what_each_tool_does(api_server, name):
    assert accepts(api_server, "apply", name) == SCENES[name].is_applied
    assert accepts(api_server, "create", name) == SCENES[name].is_created
