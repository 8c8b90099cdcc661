"""The Deployment of the README passes the dry run, and then gets no Pods."""

import re

import pytest
import yaml

from tests.cluster.control_plane import control_plane
from tests.places import ROOT
from tests.serving import wait_until

pytestmark = pytest.mark.cluster

NAMESPACE = "telemetry-ingest"
PODS = f"/api/v1/namespaces/{NAMESPACE}/pods"
EVENTS = f"/api/v1/namespaces/{NAMESPACE}/events?fieldSelector=reason=FailedCreate"


def test_it_gets_pods_only_with_the_fix(tmp_path, monkeypatch):
    monkeypatch.chdir(ROOT)
    page = (ROOT / "README.md").read_text("utf-8")
    ((dry_run, output),) = re.findall(r"(?m)^ {4}\$ kubectl (.*)\n {4}(.*\n)", page)
    (limit,) = re.findall(r"Fix: limits\.cpu: (\w+)", page)
    words = dry_run.split()

    with control_plane(tmp_path) as cluster:
        cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
        cluster.apply(yaml.safe_load((ROOT / "examples/limit-range.yaml").read_bytes()))
        ran = cluster.kubectl(*words)
        assert (ran.returncode, ran.stdout, ran.stderr) == (0, output, "")

        cluster.apply(yaml.safe_load((ROOT / words[-1]).read_bytes()))
        rejection = "must be less than or equal to cpu limit of 300m"
        wait_until(lambda: any(rejection in event["message"] for event in cluster.items(EVENTS)))
        assert cluster.items(PODS) == []

        cluster.kubectl("set", "resources", "deployment/web", "-n", NAMESPACE, f"--limits=cpu={limit}")
        assert wait_until(lambda: cluster.items(PODS))
