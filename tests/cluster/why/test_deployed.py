"""An application that uses most of its quota is applied again. Both printed ways out agree with the cluster."""

import json

import pytest

from tests.cluster.why.objects import claim, container, pod, workload
from tests.serving import wait_until

pytestmark = pytest.mark.cluster


def application(image):
    return workload("Deployment", pod(container(image=image, requests={"cpu": "400m"})), replicas=3), claim("10Gi")


def test_both_ways_out(namespace, podlaw, tmp_path):
    budget = namespace.quota({"requests.cpu": "2", "requests.storage": "15Gi"})
    assert namespace.apply(*application("app:1")).returncode == 0
    wait_until(lambda: namespace.get(budget)["status"]["used"]["requests.cpu"] == "1200m")
    web, _ = new = application("app:2")
    manifests, limits, exported = namespace.file(*new), tmp_path / "limits.json", namespace.get(budget)

    limits.write_text(json.dumps(exported))
    ran = podlaw("evaluate", "-n", namespace.name, "-f", limits, manifests)
    assert ran.status == 1
    assert "count twice" in " ".join(ran.out.split())

    for files in ([manifests], [manifests, str(limits)]):
        status, text = namespace.run("why", "-f", *files)
        assert status == 0, text
        assert "on top" not in text

    del exported["status"]
    limits.write_text(json.dumps(exported))
    assert podlaw("evaluate", "--strict", "-n", namespace.name, "-f", limits, manifests).status == 0

    assert namespace.apply(*new).returncode == 0
    namespace.wait_for(web, '"observedGeneration": 2, "replicas": 3, "updatedReplicas": 3')
