"""Runs the admission controllers of Kyverno and Gatekeeper as webhooks of a real API server.

Each is installed from its own manifests, without the Deployments, and has only the rights of its ServiceAccount.
"""

import json
import os
import re
from base64 import b64encode
from contextlib import contextmanager
from pathlib import Path

import yaml

from tests.cluster.api_server import free_ports, running
from tests.serving import wait_until

PROGRAMS = "PODLAW_ADMISSION_CONTROLLERS"
"""The environment variable with the folder that scripts/admission_controllers.sh prints."""

_BLOCKED_HOSTS = "169.254.0.0/16,fd00:ec2::254/128,metadata.google.internal"
"""What Kyverno's policies may not call. Its default also blocks loopback, where podlaw listens here."""


def _path(name):
    return Path(os.environ[PROGRAMS], name)


def _manifests(name):
    """Return the text of each object, by its kind. Parsing the CRDs would take long."""
    by_kind = {}
    for text in _path(f"{name}.yaml").read_text().split("\n---\n"):
        if kind := re.search(r"^kind: (\w+)", text, re.MULTILINE):
            by_kind.setdefault(kind[1], []).append(text)
    return by_kind


def _install(cluster, manifests):
    left_out = ("Deployment", "MutatingWebhookConfiguration", "ValidatingWebhookConfiguration")
    texts = [text for kind in manifests if kind not in left_out for text in manifests[kind]]
    ran = cluster.kubectl("apply", "--server-side", "--validate=false", "-f", "-", stdin="\n---\n".join(texts))
    assert ran.returncode == 0, ran.stderr


def _kubeconfig(folder, cluster, namespace, account):
    kubeconfig = json.loads(cluster.kubeconfig.read_text())
    token = cluster.kubectl("create", "token", account, "-n", namespace).stdout.strip()
    assert token
    kubeconfig["users"][0]["user"]["token"] = token
    (folder / "kubeconfig").write_text(json.dumps(kubeconfig))
    return folder / "kubeconfig"


def authority_of(cluster):
    """Return the ``caBundle`` of the authority that signs all certificates of the tests."""
    return b64encode(cluster.authority.cert_pem.bytes()).decode()


def write_certificate(folder, cluster):
    issued = cluster.authority.issue_cert("127.0.0.1")
    issued.cert_chain_pems[0].write_to_path(folder / "tls.crt")
    issued.private_key_pem.write_to_path(folder / "tls.key")


def apply_when_accepted(cluster, text):
    """Apply manifests. That fails until a controller has created their kinds, and its own webhooks answer."""
    errors = []

    def is_applied():
        ran = cluster.kubectl("apply", "-f", "-", stdin=text)
        errors[:] = [ran.stderr]
        return ran.returncode == 0

    try:
        wait_until(is_applied)
    except AssertionError as error:
        error.add_note(errors[0])
        raise


@contextmanager
def registered(cluster, name, webhook, url):
    """Register a webhook that fails closed and has much time, so that a busy machine causes no wrong decision."""
    client = {"url": url, "caBundle": authority_of(cluster)}
    entry = webhook | {"clientConfig": client, "failurePolicy": "Fail", "timeoutSeconds": 30}
    kind = {"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingWebhookConfiguration"}
    path = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations"
    status, body = cluster.call("POST", path, kind | {"metadata": {"name": name}, "webhooks": [entry]})
    assert status == 201, body
    try:
        yield
    finally:
        cluster.call("DELETE", f"{path}/{name}")


@contextmanager
def kyverno(folder, cluster, allowed_urls):
    """Run Kyverno, which registers its own webhooks. Its policies may call only the given URLs."""
    manifests = _manifests("kyverno")
    _install(cluster, manifests)
    (container,) = yaml.safe_load(manifests["Deployment"][0])["spec"]["template"]["spec"]["containers"]
    variables = {entry["name"]: entry.get("value") for entry in container["env"]}
    variables |= {"KYVERNO_NAMESPACE": "kyverno", "KYVERNO_POD_NAME": "kyverno", "TUF_ROOT": folder / "sigstore"}
    (port,) = free_ports(1)
    options = [
        *container["args"],
        f"--kubeconfig={_kubeconfig(folder, cluster, 'kyverno', 'kyverno-admission-controller')}",
        f"--serverIP=127.0.0.1:{port}",
        "--webhookServerHost=127.0.0.1",
        f"--webhookServerPort={port}",
        "--tlsKeyAlgorithm=ECDSA",  # RSA keys can take minutes on a busy machine
        "--disableMetrics",
        "--metricsHost=127.0.0.1",
        "--controllerRuntimeMetricsAddress=0",
        "--admissionReports=false",
        "--registryCredentialHelpers=",
        f"--httpBlocklist={_BLOCKED_HOSTS}",
        f"--httpAllowlist={','.join(allowed_urls)}",
    ]
    command = ["-i", *(f"{name}={value}" for name, value in variables.items()), _path("kyverno"), *options]
    try:
        with running("env", command, folder / "kyverno.log"):
            yield
    finally:
        kinds = "validatingwebhookconfigurations,mutatingwebhookconfigurations"
        cluster.kubectl("delete", kinds, "--selector=webhook.kyverno.io/managed-by=kyverno")


@contextmanager
def gatekeeper(folder, cluster):
    """Run Gatekeeper with the webhook of its manifests. One process does the work of its two Deployments."""
    manifests = _manifests("gatekeeper")
    _install(cluster, manifests)
    write_certificate(folder, cluster)
    port, health, metrics = free_ports(3)
    command = [
        "-i",
        f"KUBECONFIG={_kubeconfig(folder, cluster, 'gatekeeper-system', 'gatekeeper-admin')}",
        "POD_NAME=gatekeeper",
        "POD_NAMESPACE=gatekeeper-system",
        _path("gatekeeper"),
        *(f"--operation={name}" for name in ("webhook", "status", "generate", "audit")),
        "--disable-opa-builtin={http.send}",
        "--debug-use-fake-pod",
        "--host=127.0.0.1",
        f"--port={port}",
        f"--health-addr=127.0.0.1:{health}",
        f"--prometheus-port={metrics}",
        "--disable-cert-rotation",
        f"--cert-dir={folder}",
        f"--api-cache-dir={folder / 'audit'}",
    ]
    (folder / "audit").mkdir()
    webhook, _ = yaml.safe_load(manifests["ValidatingWebhookConfiguration"][0])["webhooks"]
    webhook["rules"][0]["apiGroups"] = [""]  # since it fails closed here, it must not see Gatekeeper's own objects
    with (
        running("env", command, folder / "gatekeeper.log"),
        registered(cluster, "gatekeeper", webhook, f"https://127.0.0.1:{port}/v1/admit"),
    ):
        yield
