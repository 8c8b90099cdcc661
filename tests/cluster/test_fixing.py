"""A real API server rejects the Pods of a repository, and admits them after `evaluate --fix`."""

import json
import os
import subprocess
from pathlib import Path

import pytest
import yaml

from tests.fixing.manifests import app
from tests.repositories.conftest import repository  # noqa: F401
from tests.repositories.manifests import CHART

pytestmark = pytest.mark.cluster

NAMESPACE = "fixing"
LIMITS = """\
apiVersion: v1
kind: LimitRange
metadata: {name: bounds}
spec:
  limits:
  - type: Container
    min: {cpu: 50m, memory: 64Mi}
    default: {cpu: 500m, memory: 512Mi}
    defaultRequest: {cpu: 250m, memory: 256Mi}
    maxLimitRequestRatio: {cpu: 4, memory: 16}
"""
FILES = {
    "limits.yaml": LIMITS,
    "plain/small.yaml": app(name="small"),
    "plain/ratio.yaml": app("{requests: {cpu: 200m}, limits: {cpu: '2'}}", "ratio"),
    "plain/unit.json": json.dumps(yaml.safe_load(app("limits: {memory: 1GB}", "unit"))),
    "base/kustomization.yaml": "resources: [app.yaml]",
    "base/app.yaml": app("requests: {memory: 128Mi}", "patched"),
    "prod/kustomization.yaml": "resources: [../base]\npatches: [{path: patch.yaml}]",
    "prod/patch.yaml": app("requests: {memory: 2Gi}", "patched"),
    "web/Chart.yaml": CHART,
    "web/values.yaml": "resources:\n  requests:\n    cpu: 1\n",
    "web/templates/app.yaml": app("{{- toYaml .Values.resources | nindent 10 }}", "chart"),
}


def admitted(api_server):
    """Return whether the server admits the Pod of each workload, as the real programs render it."""
    helm = Path(os.environ["PODLAW_API_SERVER"], "helm")
    texts = [Path(name).read_text() for name in FILES if name.startswith("plain/")]
    texts.append(api_server.kubectl("kustomize", "prod").stdout)
    texts.append(subprocess.run([helm, "template", "web"], capture_output=True, text=True, check=True).stdout)
    outcomes = {}
    for workload in map(yaml.safe_load, texts):
        name = workload["metadata"]["name"]
        pod = workload["spec"]["template"] | {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}}
        command = ("create", "--dry-run=server", f"--namespace={NAMESPACE}", "-f", "-")
        outcomes[name] = api_server.kubectl(*command, stdin=json.dumps(pod)).returncode == 0
    return outcomes


def test_fixed_pods_are_admitted(api_server, repository, monkeypatch):  # noqa: F811
    monkeypatch.setenv("PATH", os.environ["PODLAW_API_SERVER"], prepend=os.pathsep)
    limits = yaml.safe_load(LIMITS)
    limits["metadata"]["namespace"] = NAMESPACE
    api_server.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}}, limits)
    arguments = ("-f", ".", "limits.yaml", "--kubernetes", api_server.minor())
    names = ("small", "ratio", "unit", "patched", "chart")
    assert repository(FILES, *arguments).status != 0
    assert admitted(api_server) == dict.fromkeys(names, False)
    assert repository({}, *arguments, "--fix").status == 0
    assert admitted(api_server) == dict.fromkeys(names, True)
