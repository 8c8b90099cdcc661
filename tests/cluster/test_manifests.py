"""A real API server accepts the manifests in `deploy/`, and their Pods under the strictest security standard.

No Pod runs: there is no kubelet.
"""

import json

import pytest
import yaml

from tests.places import ROOT

pytestmark = pytest.mark.cluster

NAMESPACE = {
    "apiVersion": "v1",
    "kind": "Namespace",
    "metadata": {"name": "podlaw", "labels": {"pod-security.kubernetes.io/enforce": "restricted"}},
}


@pytest.fixture(params=["service", "webhook"])
def folder(request, api_server):
    api_server.apply(NAMESPACE)
    return ROOT / "deploy" / request.param


def test_the_manifests_are_valid(api_server, folder):
    checked = ("--dry-run=server", "--validate=strict", "--namespace=podlaw")
    ran = api_server.kubectl("apply", *checked, "--kustomize", folder)
    assert ran.stderr == ""
    assert ran.returncode == 0
    assert "poddisruptionbudget.policy/podlaw" in ran.stdout


@pytest.mark.parametrize("folder", ["service", "webhook", "house-rules"], indirect=True)
def test_their_pods_are_admitted(api_server, folder):
    objects = list(yaml.safe_load_all(api_server.kubectl("kustomize", folder).stdout))
    api_server.apply(NAMESPACE, *(one for one in objects if one["kind"] == "PriorityClass"))
    (deployment,) = (one for one in objects if one["kind"] == "Deployment")
    pod = deployment["spec"]["template"] | {"apiVersion": "v1", "kind": "Pod"}
    pod["metadata"] |= {"name": "one"}
    command = ("create", "--dry-run=server", "--namespace=podlaw", "-f", "-")
    assert api_server.kubectl(*command, stdin=json.dumps(pod)).returncode == 0
    del pod["spec"]["containers"][0]["securityContext"]
    assert "violates PodSecurity" in api_server.kubectl(*command, stdin=json.dumps(pod)).stderr
