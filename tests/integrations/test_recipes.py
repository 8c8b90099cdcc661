"""The recipes of clients/README.md, with real OPA, Kyverno's command line and a real API server."""

import json
import os
import socket
import subprocess
from contextlib import contextmanager
from pathlib import Path

import pytest
import yaml

from tests.builders import container, namespace, pod
from tests.cluster.api_server import api_server, running
from tests.integrations.webhooks import go_webhook, listening, registration
from tests.places import ROOT
from tests.serving import started, wait_until
from tests.web.asking import provide

pytestmark = pytest.mark.cluster

CLIENTS = ROOT / "clients"
URL = "http://podlaw.podlaw.svc:8080"
NAMESPACE = "telemetry-ingest"
RANGE, REJECTED, ADMITTED = (
    yaml.safe_load((ROOT / "examples" / f"{name}.yaml").read_text())
    for name in ("limit-range", "ratio-nine", "only-limits")
)
ADMITTED["metadata"]["annotations"] = {"template": "{{ .Values.name }} $(HOME)"}
MESSAGE = "the cpu limit of container app is 900m"
UNCHECKED = "podlaw did not check the Pod: "
OPTIONAL = namespace("optional", **{"memory-limits": "optional"})
UNLIMITED = pod(container()) | {"metadata": {"name": "unlimited", "namespace": "optional"}}
"""Only the label of its Namespace lets this Pod pass the house rules."""


@pytest.fixture(scope="module")
def server():
    with started("--default-seconds", 30, "--http", "127.0.0.1:0", rules=ROOT / "examples" / "house") as service:
        service.wait_for("serving")
        yield service


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    with api_server(tmp_path_factory.mktemp("recipes"), "--authorization-mode=RBAC") as api:
        api.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}}, RANGE, OPTIONAL)
        yield api


@pytest.fixture
def down():
    """An address that is ours, and where nothing listens."""
    with socket.socket() as reserved:
        reserved.bind(("127.0.0.1", 0))
        yield f"127.0.0.1:{reserved.getsockname()[1]}"


def run(program, *arguments, stdin=None):
    command = [Path(os.environ["PODLAW_POLICY_ENGINES"], program), *arguments]
    return subprocess.run(command, input=stdin, capture_output=True, text=True, timeout=120, check=False)


def request(pod, operation="CREATE"):
    user = {"username": "admin", "uid": "1", "groups": ["system:masters"]}
    where = pod.get("metadata", {}).get("namespace", NAMESPACE)
    return {"kind": {"kind": "Pod"}, "operation": operation, "namespace": where, "object": pod, "userInfo": user}


def opa(folder, rego, data, document, *query):
    (folder / "policy.rego").write_text(rego)
    (folder / "data.json").write_text(json.dumps(data))
    ran = run("opa", "eval", "--stdin-input", "--data", folder, *query, stdin=json.dumps(document))
    assert ran.returncode == 0, ran.stdout + ran.stderr
    return json.loads(ran.stdout)["result"][0]["expressions"][0]["value"]


def test_opa(server, down, tmp_path):
    def denials(url, review):
        rego = (CLIENTS / "opa" / "podlaw.rego").read_text().replace(URL, url)
        data = {"kubernetes": {"limitranges": {NAMESPACE: {"container-defaults": RANGE}}}}
        data["kubernetes"]["namespaces"] = {"optional": OPTIONAL}
        return opa(tmp_path, rego, data, {"request": review}, "data.kubernetes.admission.deny")

    assert denials(server.url, request(REJECTED))[0].startswith(MESSAGE)
    assert denials(server.url, request(ADMITTED)) == []
    assert denials(server.url, request(UNLIMITED)) == []
    assert denials(server.url, request({"kind": "Node"}))[0].startswith(UNCHECKED)
    assert denials(f"http://{down}", request(ADMITTED))[0].startswith(UNCHECKED)
    assert denials(f"http://{down}", request(ADMITTED, "DELETE")) == []


def test_the_rego_for_gatekeeper(server, tmp_path):
    """OPA lacks Gatekeeper's function `external_data`, so the test carries keys and answers in its format."""
    *_, template = yaml.safe_load_all((CLIENTS / "gatekeeper" / "podlaw.yaml").read_text())
    data = {"inventory": {"namespace": {NAMESPACE: {"v1": {"LimitRange": {"container-defaults": RANGE}}}}}}
    data["inventory"]["cluster"] = {"v1": {"Namespace": {"optional": OPTIONAL}}}

    def evaluate(pod, result, rule):
        value = "input.result" if result else "call"
        rego = f"{template['spec']['targets'][0]['rego']}\nexternal_data(call) = {value} {{ true }}\n"
        document = {"review": request(pod), "result": result}
        return opa(tmp_path, rego, data, document, "--v0-compatible", f"data.podlaw.{rule}")

    def violations(pod):
        items = provide(server.url, evaluate(pod, None, "answer")["keys"])["items"]
        result = {
            name: [[item["key"], item[field]] for item in items if field in item]
            for name, field in (("responses", "value"), ("errors", "error"))
        }
        return evaluate(pod, result | {"system_error": ""}, "violation")

    assert violations(REJECTED)[0]["msg"].startswith(MESSAGE)
    assert violations(ADMITTED) == []
    assert violations(UNLIMITED) == []
    assert "pod.kind" in violations({"kind": "Node"})[0]["msg"]
    outage = {"responses": None, "errors": None, "status_code": 500, "system_error": "timeout"}
    assert evaluate(ADMITTED, outage, "violation") == [{"msg": f"{UNCHECKED}timeout"}]


def test_kyverno(server, cluster, down, tmp_path):
    """With a cluster, the command line checks stored Pods. These are older than their LimitRange."""
    cluster.kubectl("delete", "limitranges", "--all", "-n", NAMESPACE)
    wait_until(lambda: cluster.kubectl("apply", "-f", "-", stdin=json.dumps(REJECTED)).returncode == 0)
    cluster.apply(ADMITTED, UNLIMITED)

    def output(url, where=NAMESPACE):
        policy = tmp_path / "policy.yaml"
        policy.write_text((CLIENTS / "kyverno" / "podlaw.yaml").read_text().replace(URL, url))
        ran = run("kyverno", "apply", policy, "--cluster", "--kubeconfig", cluster.kubeconfig, "-n", where)
        return ran.stdout + ran.stderr

    assert "warn: 0, error: 0" in output(server.url)  # without LimitRanges
    cluster.apply(RANGE)
    text = output(server.url)
    assert "pass: 1, fail: 1, warn: 0, error: 0" in text, text
    assert MESSAGE in text
    assert "pass: 1, fail: 0" in output(server.url, "optional")
    assert "pass: 0, fail: 0, warn: 0, error: 2" in output(f"http://{down}")


@contextmanager
def opa_server(folder, cluster, podlaw, resource):
    rego = folder / "podlaw.rego"
    rego.write_text((CLIENTS / "opa" / "podlaw.rego").read_text().replace(URL, f"http://{podlaw}"))
    address, pem = listening(folder, cluster)
    options = ["run", "--server", "--skip-version-check", "--addr", address, "--tls-cert-file", pem]
    options += ["--tls-private-key-file", pem, rego, CLIENTS / "opa" / "main.rego"]
    program = Path(os.environ["PODLAW_POLICY_ENGINES"], "opa")
    with running(program, options, folder / "opa.log"), registration(cluster, address, resource):
        yield


@pytest.mark.parametrize("webhook", [go_webhook, opa_server])
def test_an_api_server_rejects_with_the_message_of_podlaw(server, cluster, down, tmp_path, webhook):
    def create(image, where=NAMESPACE):
        return cluster.kubectl("run", "app", "-n", where, f"--image={image}", "--dry-run=server")

    address = server.address if webhook is go_webhook else server.url.removeprefix("http://")
    with webhook(tmp_path, cluster, address, "pods"):
        wait_until(lambda: "denied the request: container app uses the latest image" in create("app:latest").stderr)
        assert create("app:1").returncode == 0
        if webhook is go_webhook:  # OPA has no kube-mgmt here
            assert create("app:1", "optional").returncode == 0
            assert "has no memory limit" in create("app:1", "default").stderr
    with webhook(tmp_path, cluster, down, "pods"):
        wait_until(lambda: UNCHECKED in create("app:1").stderr)
