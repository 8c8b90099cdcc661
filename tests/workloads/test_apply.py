"""What `kubectl apply` itself rejects, before a controller creates any Pod."""

import json

import pytest

from tests.invalid_workloads import SETTINGS, workload
from tests.workloads.namespaces import ONE_CPU, defaults, deployment, named, quota, template


def test_apply_rejects_invalid_settings(run):
    objects = [
        workload(kind, path, value, f"{prefix}-{number}")
        for number, (kind, path, wrong, right) in enumerate(SETTINGS)
        for prefix, value in (("wrong", wrong), ("right", right))
    ]
    results = json.loads(run("evaluate -o sarif", *objects).out)["runs"][0]["results"]
    assert {(result["level"], result["message"]["text"].partition(":")[0]) for result in results} == {
        ("error", f"{kind} default/wrong-{number}") for number, (kind, *_) in enumerate(SETTINGS)
    }


@pytest.mark.parametrize("kind", ["Job", "CronJob"])
@pytest.mark.parametrize(("field", "is_stored"), [("requests", False), ("limits", True)])
def test_apply_compares_pod_level_requests_with_the_written_ones(run, kind, field, is_stored):
    spec = template({field: {"cpu": 2}}, resources=ONE_CPU)
    ran = run("evaluate", named(kind, "a", spec if kind == "Job" else {"jobTemplate": {"spec": spec}}, "batch/v1"))
    assert ("will accept" in ran.out) == is_stored, ran.out
    assert ("itself rejects" in ran.out) == (not is_stored), ran.out
    assert ran.status == 1


@pytest.mark.parametrize(
    ("resources", "default", "is_stored"),
    [
        pytest.param(
            {"requests": {"cpu": "700m"}, "limits": {"cpu": "100m"}}, {"cpu": 1}, False, id="request above its limit"
        ),
        pytest.param({"limits": {"memory": "4GB"}}, {"cpu": 1}, False, id="no quantity"),
        pytest.param(
            {"requests": {"example.com/gpu": 1}}, {"example.com/gpu": 1}, False, id="extended resource without a limit"
        ),
        pytest.param({"requests": {"cpu": "700m"}}, {"cpu": "100m"}, True, id="request above the default limit"),
    ],
)
def test_apply_validates_a_template_without_defaults(run, resources, default, is_stored):
    ran = run("evaluate", defaults(default), deployment(resources))
    assert ("will accept" in ran.out) == is_stored, ran.out
    assert ("itself rejects" in ran.out) == (not is_stored), ran.out
    assert ran.status == 1


def test_apply_accepts_the_other_workloads_if_it_rejects_a_service(run):
    service = named("Service", "front", {"ports": [{"port": 80}]})
    ran = run("evaluate", quota({"pods": 0, "services": 0}), service, deployment({}))
    assert "`kubectl apply` will accept the other workloads" in ran.out


def test_apply_validates_pod_level_resources(run):
    web = deployment({})
    web["spec"]["template"]["spec"]["resources"] = {"requests": {"cpu": 2}, "limits": {"cpu": 1}}
    assert "itself rejects" in run("evaluate", web).out
