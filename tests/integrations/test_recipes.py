"""The recipes of clients/README.md, with real OPA, Kyverno's command line and a real API server."""

import json
import os
import socket
import subprocess
from contextlib import contextmanager
from pathlib import Path
from urllib.parse import urlsplit

import pytest
import yaml

from tests.builders import container, namespace, pod
from tests.cluster.api_server import api_server, running
from tests.http_api.asking import provide
from tests.integrations.recipes import CLIENTS, NO_DEFAULT_DEADLINE, UNCHECKED, recipe, write_rules
from tests.integrations.webhooks import go_webhook, listening, registration
from tests.places import ROOT
from tests.serving import started, wait_until

pytestmark = pytest.mark.cluster

NAMESPACE = "telemetry-ingest"
RANGE, REJECTED, ADMITTED = (
    yaml.safe_load((ROOT / "examples" / f"{name}.yaml").read_text())
    for name in ("limit-range", "ratio-nine", "only-limits")
)
ADMITTED["metadata"]["annotations"] = {"template": "{{ .Values.name }} $(HOME)"}
MESSAGE = "the cpu limit of container app is 900m"
OPTIONAL = namespace("optional", **{"memory-limits": "optional"})
UNLIMITED = pod(container()) | {"metadata": {"name": "unlimited", "namespace": "optional"}}
"""Only the label of its Namespace lets this Pod pass the house rules."""
CRITICAL = UNLIMITED | {"metadata": UNLIMITED["metadata"] | {"labels": {"critical": "yes"}}}
"""It lacks a memory request. A house default would set one, but no recipe applies that."""
SMALL, MEDIUM, LARGE, HUGE = (
    pod(container(requests={"memory": size}, limits={"memory": size})) for size in ("1Gi", "2Gi", "9Gi", "64Gi")
)
DEBUG = SMALL | {"metadata": SMALL["metadata"] | {"labels": {"debug": "yes"}}}


@pytest.fixture(scope="module")
def server(tmp_path_factory):
    rules = write_rules(tmp_path_factory.mktemp("rules"))
    with started(*NO_DEFAULT_DEADLINE, "--http", "127.0.0.1:0", rules=rules) as service:
        service.wait_for("prepared")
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


def address_of(server):
    return urlsplit(server.url).netloc


def request(pod, operation="CREATE", username="admin"):
    user = {"username": username, "uid": "1", "groups": ["system:masters"]}
    where = pod.get("metadata", {}).get("namespace", NAMESPACE)
    return {"kind": {"kind": "Pod"}, "operation": operation, "namespace": where, "object": pod, "userInfo": user}


def update(old, new, **fields):
    return request(new, "UPDATE") | {"oldObject": old, **fields}


def assert_checks_resizes_and_users(messages):
    """``messages`` returns why a recipe rejects the request of an AdmissionReview."""
    assert "has a memory limit of 64Gi" in messages(update(SMALL, HUGE, subResource="resize"))[0]
    assert messages(update(SMALL, MEDIUM, subResource="resize")) == []
    assert messages(update(HUGE, LARGE, subResource="resize")) == []  # it still breaks the rule, but by less
    assert messages(update(SMALL, HUGE)) == []  # the API server itself rejects this
    assert messages(request(DEBUG)) == []
    assert messages(request(DEBUG, username="other")) == ["only operators may have a debug Pod"]
    assert messages(request(CRITICAL)) == ["a critical Pod needs a memory request"]


def opa(folder, rego, data, document, *query):
    (folder / "policy.rego").write_text(rego)
    (folder / "data.json").write_text(json.dumps(data))
    ran = run("opa", "eval", "--stdin-input", "--data", folder, *query, stdin=json.dumps(document))
    assert ran.returncode == 0, ran.stdout + ran.stderr
    return json.loads(ran.stdout)["result"][0]["expressions"][0]["value"]


def test_opa(server, down, tmp_path):
    def denials(review, address=None):
        rego = recipe("opa/podlaw.rego", address or address_of(server))
        data = {"kubernetes": {"limitranges": {NAMESPACE: {"container-defaults": RANGE}}}}
        data["kubernetes"]["namespaces"] = {"optional": OPTIONAL}
        return opa(tmp_path, rego, data, {"request": review}, "data.kubernetes.admission.deny")

    assert denials(request(REJECTED))[0].startswith(MESSAGE)
    assert denials(request(ADMITTED)) == []
    assert denials(request(UNLIMITED)) == []
    assert denials(request({"kind": "Node"}))[0].startswith(UNCHECKED)
    assert denials(request(ADMITTED), down)[0].startswith(UNCHECKED)
    assert denials(update(SMALL, MEDIUM, subResource="resize"), down)[0].startswith(UNCHECKED)
    assert denials(request(ADMITTED, "DELETE"), down) == []
    assert_checks_resizes_and_users(denials)


def test_the_rego_for_gatekeeper(server, tmp_path):
    """OPA lacks Gatekeeper's function `external_data`, so the test carries keys and answers in its format."""
    provider, _, template = yaml.safe_load_all((CLIENTS / "gatekeeper" / "podlaw.yaml").read_text())
    data = {"inventory": {"namespace": {NAMESPACE: {"v1": {"LimitRange": {"container-defaults": RANGE}}}}}}
    data["inventory"]["cluster"] = {"v1": {"Namespace": {"optional": OPTIONAL}}}

    def evaluate(review, result, rule):
        value = "input.result" if result else "call"
        rego = f"{template['spec']['targets'][0]['rego']}\nexternal_data(call) = {value} {{ true }}\n"
        document = {"review": review, "result": result}
        return opa(tmp_path, rego, data, document, "--v0-compatible", f"data.podlaw.{rule}")

    outage = {"responses": None, "errors": None, "status_code": 500, "system_error": "timeout"}

    def violations(review):
        if not evaluate(review, outage, "violation"):  # the recipe does not check this kind of request
            return []
        query = urlsplit(provider["spec"]["url"]).query
        items = provide(server.url, evaluate(review, None, "answer")["keys"], f"?{query}")["items"]
        result = {
            name: [[item["key"], item[field]] for item in items if field in item]
            for name, field in (("responses", "value"), ("errors", "error"))
        }
        return [violation["msg"] for violation in evaluate(review, result | {"system_error": ""}, "violation")]

    assert violations(request(REJECTED))[0].startswith(MESSAGE)
    assert violations(request(ADMITTED)) == []
    assert violations(request(UNLIMITED)) == []
    assert "pod.kind" in violations(request({"kind": "Node"}))[0]
    assert evaluate(request(ADMITTED), outage, "violation") == [{"msg": f"{UNCHECKED}timeout"}]
    assert_checks_resizes_and_users(violations)


@pytest.mark.parametrize("name", ["validating-policy.yaml", "podlaw.yaml"])
def test_kyverno(server, cluster, down, tmp_path, name):
    """With a cluster, the command line checks stored Pods. These are older than their LimitRange."""
    cluster.kubectl("delete", "limitranges", "--all", "-n", NAMESPACE)
    wait_until(lambda: cluster.kubectl("apply", "-f", "-", stdin=json.dumps(REJECTED)).returncode == 0)
    cluster.apply(ADMITTED, UNLIMITED)

    def output(address, where=NAMESPACE):
        policy = tmp_path / "policy.yaml"
        policy.write_text(recipe(f"kyverno/{name}", address))
        ran = run("kyverno", "apply", policy, "--cluster", "--kubeconfig", cluster.kubeconfig, "-n", where)
        return ran.stdout + ran.stderr

    assert "warn: 0, error: 0" in output(address_of(server)), server.log("call")[-2:]  # without LimitRanges
    cluster.apply(RANGE)
    text = output(address_of(server))
    assert "pass: 1, fail: 1, warn: 0, error: 0" in text, text
    assert MESSAGE in text
    assert "pass: 1, fail: 0" in output(address_of(server), "optional")
    assert "pass: 0, fail: 0, warn: 0, error: 2" in output(down)


@contextmanager
def opa_server(folder, cluster, podlaw, resource):
    rego = folder / "podlaw.rego"
    rego.write_text(recipe("opa/podlaw.rego", podlaw))
    address, pem = listening(folder, cluster)
    options = ["run", "--server", "--skip-version-check", "--addr", address, "--tls-cert-file", pem]
    options += ["--tls-private-key-file", pem, rego, CLIENTS / "opa" / "main.rego"]
    program = Path(os.environ["PODLAW_POLICY_ENGINES"], "opa")
    with running(program, options, folder / "opa.log"), registration(cluster, address, resource):
        yield


@pytest.mark.parametrize("webhook", [go_webhook, opa_server])
def test_an_api_server_rejects_with_the_message_of_podlaw(server, cluster, down, tmp_path, webhook):
    cluster.apply(RANGE)

    def create(image, where=NAMESPACE):
        return cluster.kubectl("run", "app", "-n", where, f"--image={image}", "--dry-run=server")

    address = server.address if webhook is go_webhook else address_of(server)
    with webhook(tmp_path, cluster, address, "pods"):
        frame = 'pods "app" is forbidden: ' if webhook is go_webhook else ""
        denial = f"denied the request: {frame}container app uses the latest image"
        wait_until(lambda: denial in create("app:latest").stderr)
        assert create("app:1").returncode == 0
        if webhook is go_webhook:  # OPA has no kube-mgmt here
            assert create("app:1", "optional").returncode == 0
            assert "has no memory limit" in create("app:1", "default").stderr
    with webhook(tmp_path, cluster, down, "pods"):
        wait_until(lambda: UNCHECKED in create("app:1").stderr)
