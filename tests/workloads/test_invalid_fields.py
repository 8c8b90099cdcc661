"""What the API server cannot decode, and settings of custom workloads. tests/cluster compares more with a real one."""

import json

import pytest

from tests.repositories.manifests import deployment

RAY = {"headGroupSpec": {"template": {"spec": {"containers": [{"name": "app", "image": "ray"}]}}}}


@pytest.fixture
def evaluate(podlaw, tmp_path):
    def run(text):
        (tmp_path / "a.yaml").write_text(text)
        ran = podlaw("evaluate", "--strict", "-f", str(tmp_path / "a.yaml"))
        return ran.status, " ".join(ran.out.split())

    return run


@pytest.mark.parametrize(
    ("field", "text"),
    [
        ('replicas: "3"', 'spec.replicas must be a whole number of 32 bits, not the string "3"'),
        ("replicas: 1.5", "not 1.5"),
        ("strategy: Recreate", "spec.strategy must be a mapping"),
        ("replicas: 3.0", ""),
        ("replicas: ${COUNT}", ""),
    ],
)
def test_the_type_of_a_field(evaluate, field, text):
    status, shown = evaluate(f"{deployment()}  {field}\n")
    assert text in shown
    assert shown.startswith("✗") == bool(text), shown
    assert status == int(bool(text)), shown


@pytest.mark.parametrize(("version", "sign"), [("apps/v1beta2", "✗"), ("apps/v2", "?")])
def test_a_wrong_api_version_is_no_admission(evaluate, version, sign):
    _, shown = evaluate(deployment().replace("apps/v1", version))
    assert f"{sign} Deployment" in shown
    assert "would be admitted" not in shown


@pytest.mark.parametrize(
    ("options", "status"),
    [
        pytest.param({"resources": {"limits": {"cpu": 4}}}, 1, id="resources of the autoscaler"),
        pytest.param({"version": "v2"}, 0, id="another option"),
    ],
)
def test_a_setting_that_is_not_applied(evaluate, options, status):
    cluster = {"apiVersion": "ray.io/v1", "kind": "RayCluster", "metadata": {"name": "r"}}
    exit_status, shown = evaluate(json.dumps(cluster | {"spec": RAY | {"autoscalerOptions": options}}))
    assert ("does not apply spec.autoscalerOptions.resources" in shown) == bool(status), shown
    assert exit_status == status
