"""Real controllers do with generated namespaces what podlaw foresees, and its advice helps."""

import pytest

from tests.cluster.namespaces import lifecycle
from tests.cluster.namespaces.comparing import Experiment, compare
from tests.cluster.namespaces.generator import manifest
from tests.invalid_workloads import SETTINGS, workload

pytestmark = pytest.mark.cluster


@pytest.mark.slowest
def test_no_false_tick_and_no_false_rejection(tmp_path):
    counts, faults = compare(tmp_path, range(1, 31))
    assert not faults, "\n".join(faults)
    assert {"CREATE", "UPDATE", "DONE"} <= {failed for variant, _, failed in counts if variant == "generated"}
    assert {"fixed", "alternatives", "quota"} <= {variant for variant, _, _ in counts}


def test_the_comparison_notices_wrong_answers(control_plane, monkeypatch):
    monkeypatch.setattr(lifecycle, "LONG_PATIENCE", 8)
    template = {"metadata": {"labels": {"app": "a"}}, "spec": {"containers": [{"name": "a", "image": "a"}]}}
    deployment = manifest("Deployment", "a", spec={"selector": {"matchLabels": {"app": "a"}}, "template": template})
    full = manifest("ResourceQuota", "budget", spec={"hard": {"pods": "1"}})
    assert Experiment("ticked", [full, deployment], []).run(control_plane)[1].startswith("false tick")
    rejection = {"name": "", "severity": "SEVERITY_REFUSED", "title": "ConfigMap a"}
    admitted = Experiment("rejected", [manifest("ConfigMap", "a")], [rejection])
    assert admitted.run(control_plane)[1].startswith("false rejection")


def test_the_api_server_rejects_the_invalid_settings(control_plane):
    for kind, path, *values in SETTINGS:
        objects = [workload(kind, path, value, "settings") for value in values]
        url = f"{lifecycle.collection(objects[0], 'default')}?dryRun=All"
        assert [control_plane.call("POST", url, value)[0] for value in objects] == [422, 201], (kind, path)
