"""The rejection of `minReplicas: 0` names the feature gate that allows it, and a way out that works."""

import pytest

from tests.workloads.namespaces import WEB, named

pytestmark = pytest.mark.long

QUEUE = {"type": "External", "external": {"metric": {"name": "orders"}, "target": {"type": "Value", "value": "1"}}}
CPU = {"type": "Resource", "resource": {"name": "cpu", "target": {"type": "Utilization", "averageUtilization": 80}}}


def autoscaler(metric, **spec):
    target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}
    spec = {"scaleTargetRef": target, "minReplicas": 0, "maxReplicas": 2, "metrics": [metric]} | spec
    return named("HorizontalPodAutoscaler", "web", spec, "autoscaling/v2")


def words(ran):
    return " ".join(ran.out.split())


def test_both_ways_out_work(run):
    ran = run("evaluate", WEB, autoscaler(QUEUE))
    assert "spec.minReplicas: must be greater than or equal to 1" in words(ran)
    assert "feature gate HPAScaleToZero" in words(ran)
    assert "--kubernetes 1.37" in words(ran)
    assert ran.status == 1

    assert run("evaluate --kubernetes 1.37", WEB, autoscaler(QUEUE)).status == 0
    assert run("evaluate", WEB, autoscaler(QUEUE, minReplicas=1)).status == 0


def test_the_gate_does_not_help_with_a_metric_of_the_pods(run):
    report = words(run("evaluate", WEB, autoscaler(CPU)))
    assert "feature gate HPAScaleToZero and an Object or External metric" in report
    assert "--kubernetes 1.37" not in report
    assert run("evaluate --kubernetes 1.37", WEB, autoscaler(CPU)).status == 1


@pytest.mark.parametrize("spec", [{"minReplicas": -1}, {"maxReplicas": 0}])
def test_other_errors_name_no_gate(run, spec):
    ran = run("evaluate", WEB, autoscaler(QUEUE, **spec))
    assert ran.status == 1
    assert "HPAScaleToZero" not in ran.out
