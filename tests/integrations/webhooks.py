"""Runs the recipes of ``clients/`` as validating webhooks of a real API server."""

import json
import subprocess
import time
from base64 import b64encode
from contextlib import contextmanager

import yaml

from tests.builders import pod
from tests.cluster.api_server import free_ports, running
from tests.places import ROOT
from tests.serving import wait_until
from tests.shared_work import locked

ASSUMED_USAGE = "podlaw.dev/assumed-usage"
REGISTRATION = ROOT / "clients" / "go-webhook" / "registration.yaml"


def listening(folder, cluster):
    """Return a free address, and a file with a key and a certificate for it."""
    pem = folder / "webhook.pem"
    cluster.authority.issue_cert("127.0.0.1").private_key_and_cert_chain_pem.write_to_path(pem)
    return f"127.0.0.1:{free_ports(1)[0]}", pem


@contextmanager
def registration(cluster, address, resource):
    """Apply the registration of the Go example, for one resource and a webhook on this machine."""
    configuration = yaml.safe_load(REGISTRATION.read_text())
    (webhook,) = configuration["webhooks"]
    bundle = b64encode(cluster.authority.cert_pem.bytes()).decode()
    webhook |= {"timeoutSeconds": 30, "clientConfig": {"url": f"https://{address}", "caBundle": bundle}}
    webhook["rules"][0]["resources"] = [resource]
    cluster.apply(configuration)
    try:
        yield
    finally:
        cluster.kubectl("delete", "validatingwebhookconfiguration", configuration["metadata"]["name"])


@contextmanager
def go_webhook(folder, cluster, podlaw, resource, *flags, proxy=""):
    """Run the Go webhook with the shipped role, and yield a function that returns the lines of its log."""
    program = ROOT / "build" / "go-webhook"  # Go links it again only after a change
    build = ["go", "build", "-o", program]
    source = ROOT / "clients" / "go-webhook"
    with locked(REGISTRATION):  # another stage of CI may be building it; Go itself locks go.mod
        subprocess.run(build, cwd=source, check=True, timeout=900)
    address, pem = listening(folder, cluster)
    variables = [f"KUBECONFIG={_as_node_caller(folder, cluster)}", f"HTTPS_PROXY={proxy}"]
    log = folder / "webhook.log"

    def logged():
        return [json.loads(line) for line in log.read_text().split("\n")[:-1] if line.startswith("{")]

    command = ["-i", *variables, program, "-timeout=28s", *flags, address, pem, pem, podlaw]
    with running("env", command, log), registration(cluster, address, resource):
        yield logged


def _as_node_caller(folder, cluster):
    """Return a kubeconfig for an account that has only the role of deploy/node-caller.yaml."""
    role = yaml.safe_load((ROOT / "deploy" / "node-caller.yaml").read_text())
    account = {"kind": "ServiceAccount", "name": "caller", "namespace": "default"}
    binding = {
        "apiVersion": role["apiVersion"],
        "kind": "ClusterRoleBinding",
        "metadata": {"name": "caller"},
        "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": role["metadata"]["name"]},
        "subjects": [account],
    }
    stored = {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "caller", "namespace": "default"}}
    cluster.apply(role, stored, binding)
    kubeconfig = json.loads(cluster.kubeconfig.read_text())
    kubeconfig["users"][0]["user"]["token"] = cluster.kubectl("create", "token", "caller").stdout.strip()
    (file := folder / "caller.kubeconfig").write_text(json.dumps(kubeconfig))
    return file


def bind(cluster, name, node, *, dry_run=False):
    """Bind a Pod of the namespace `default` as a scheduler does, and return the status and the body of the response."""
    binding = {"apiVersion": "v1", "kind": "Binding", "metadata": {"name": name}, "target": {"name": node}}
    path = f"/api/v1/namespaces/default/pods/{name}/binding{'?dryRun=All' if dry_run else ''}"
    return cluster.call("POST", path, binding)


def wait_for_answers(cluster, logged, node):
    """Wait until the API server calls the webhook, the kubelet answers it, and podlaw has compiled its rules."""
    pods = "/api/v1/namespaces/default/pods"
    probe = pod(schedulerName="none") | {"metadata": {"name": "probe", "annotations": {ASSUMED_USAGE: "memory=1"}}}
    assert cluster.call("POST", pods, probe)[0] == 201

    def is_answered():
        time.sleep(0.5)
        return bind(cluster, "probe", node, dry_run=True)[0] == 201 and logged()

    wait_until(is_answered)
    cluster.call("DELETE", f"{pods}/probe")
