"""What a real API server makes of a volume without a source."""

import json

import pytest

from tests.builders import deployment, within

pytestmark = pytest.mark.cluster


@pytest.mark.parametrize("source", [{}, {"emptyDir": None}, {"secret": None}], ids=str)
def test_it_is_stored_as_an_empty_dir(api_server, source):
    workload = within("default", deployment(volumes=[{"name": "scratch", **source}]))
    ran = api_server.kubectl("create", "--dry-run=server", "-o", "json", "-f", "-", stdin=json.dumps(workload))
    assert json.loads(ran.stdout)["spec"]["template"]["spec"]["volumes"] == [{"name": "scratch", "emptyDir": {}}]
