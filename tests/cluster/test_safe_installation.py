"""After a default installation, only the API server gets reviews, and an upgrade loses none of them.

No container runs. Each Pod of the webhook is a process with the arguments, volumes and rights of its Deployment.
Without `--registration`, that process has the routes of 0.15.0.
"""

import json
import os
import re
import shlex
import ssl
import subprocess
from base64 import b64decode, b64encode
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, contextmanager, suppress
from http.client import HTTPSConnection
from pathlib import Path
from threading import Event

import pytest
import trustme
import yaml

from tests.builders import container, deployment, limit_range, namespace, pod, within
from tests.chart.helm import helm, house_rules, rendered
from tests.cluster.api_server import PROGRAMS, free_ports
from tests.cluster.chart_release import CONFIGURATIONS, OWN, release, start_webhook
from tests.cluster.control_plane import KEEP_STATUS, control_plane
from tests.cluster.service_proxy import service_proxy
from tests.places import ROOT
from tests.serving import wait_until
from tests.webhook.in_process import review_of

pytestmark = pytest.mark.cluster

MANUAL = (ROOT / "docs" / "deploy.md").read_text()
RELEASED = ROOT / "tests/released/48c578e/chart.tgz"
TOO_LARGE = pod(container(limits={"memory": "9Gi"}))
INVENTED = review_of(within("payroll", limit_range(max={"cpu": "1m"})))
PLAIN_PATHS = ("/review", "/mutate", "/review/", "/review/0123", "/mutate/0123", "/reviews", "/")


@pytest.fixture
def proxy():
    with service_proxy() as running:
        yield running


@pytest.fixture
def cluster(tmp_path, proxy):
    with control_plane(tmp_path, "--authorization-mode=RBAC", proxy.flag) as running:
        running.apply(namespace("policy"), namespace("payroll"), namespace("shop", **{"podlaw.dev/mode": "deny"}))
        running.apply(within("payroll", deployment(container(limits={"cpu": "750m"}), name="salaries")))
        yield running


def send(port, method, path, body=None):
    """Call a Pod as any other Pod can, and return the status and the text."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    with closing(HTTPSConnection("127.0.0.1", port, timeout=60, context=context)) as connection:
        connection.request(method, path, body and json.dumps(body))
        response = connection.getresponse()
        return response.status, response.read().decode()


@contextmanager
def serving_pod(cluster, proxy, folder, own=OWN, certificate=None):
    """Run a Pod of the current Deployment, and make it an endpoint of the Service once it is ready."""
    spec = cluster.call("GET", f"{own.replace('api', 'apis/apps')}/deployments/podlaw-webhook")[1]["spec"]
    if certificate is None:
        data = cluster.call("GET", f"{own}/secrets/podlaw-webhook-certificate")[1]["data"]
        certificate = {name: b64decode(value).decode() for name, value in data.items()}
    (port,) = free_ports(1)
    folder = folder / str(port)
    folder.mkdir()

    def is_ready():
        with suppress(OSError):
            return send(port, "GET", "/readyz")[0] == 200

    with start_webhook(
        cluster, folder, port, certificate, spec["template"]["spec"], own=own, is_patient=True
    ) as running:
        wait_until(is_ready)
        running.port = port
        proxy.ports = [*proxy.ports, port]
        try:
            yield running
        finally:
            proxy.ports = [other for other in proxy.ports if other != port]


def registered_paths(cluster):
    entries = [entry for path in CONFIGURATIONS for one in cluster.items(path) for entry in one["webhooks"]]
    return {entry["clientConfig"]["service"].get("path", "") for entry in entries}


def wait_for_secrets(cluster):
    def secret_paths():
        paths = registered_paths(cluster)
        return all(re.fullmatch("/(review|mutate)/[0-9a-f]{32}", path) for path in paths) and paths

    return wait_until(secret_paths)


def creation(cluster, where="shop"):
    """Return the API server's message about a Pod that breaks a house rule."""
    _, answer = cluster.call("POST", f"/api/v1/namespaces/{where}/pods?dryRun=All", within(where, TOO_LARGE))
    return answer.get("message", "admitted")


def assert_tells_nothing(webhook):
    with ThreadPoolExecutor(len(PLAIN_PATHS)) as threads:
        answers = list(threads.map(lambda path: send(webhook.port, "POST", path, INVENTED), PLAIN_PATHS))
    assert [status for status, _ in answers] == [403] * 6 + [404]
    answers += [send(webhook.port, "GET", path) for path in ("/metrics", "/healthz", "/readyz", "/review")]
    assert not re.search("payroll|salaries|750m|shop|/review/", str(answers))
    assert not re.search("/(review|mutate)/", webhook.text())


@contextmanager
def every_pod_is_reviewed(cluster):
    """Create Pods all the time, over several connections. Only a busy machine may keep one from being denied."""
    done = Event()

    def create():
        messages = [creation(cluster)]
        while not done.wait(0.02):
            messages.append(creation(cluster))
        return messages

    with ThreadPoolExecutor(4) as threads:
        streams = [threads.submit(create) for _ in range(4)]
        try:
            yield
        finally:
            done.set()
    assert_reviewed(message for stream in streams for message in stream.result())


def assert_reviewed(messages):
    assert {text for text in messages if not re.search("more than 8Gi|deadline exceeded|Timeout", text)} == set()


def wait_for_reviews(cluster, *webhooks):
    """Create many Pods at once, so that the API server opens new connections, until each webhook has had a review."""
    counts = {webhook: len(webhook.log("review")) for webhook in webhooks}

    def reaches_all():
        with ThreadPoolExecutor(12) as threads:
            assert_reviewed(threads.map(creation, [cluster] * 12))
        return all(len(webhook.log("review")) > count for webhook, count in counts.items())

    wait_until(reaches_all)


def test_the_default_chart_answers_only_the_api_server(cluster, proxy, tmp_path):
    release(cluster, "install", values={})
    with serving_pod(cluster, proxy, tmp_path) as webhook:
        (path,) = wait_for_secrets(cluster)
        tight = json.dumps(INVENTED["request"]["object"])
        wait_until(lambda: "salaries" in cluster.kubectl("create", "--dry-run=server", "-f-", stdin=tight).stderr)
        assert_tells_nothing(webhook)
        assert "salaries" in send(webhook.port, "POST", path, INVENTED)[1]


def test_upgrades_from_the_last_release_and_rollbacks_lose_no_review(cluster, proxy, tmp_path):
    values = {"rules": house_rules(tmp_path), "webhook": {"failurePolicy": "Fail", "houseDefaults": True}}
    release(cluster, "install", "--wait", values=values, chart=RELEASED)
    with ExitStack() as old_pod, ExitStack() as new_pods:
        old = old_pod.enter_context(serving_pod(cluster, proxy, tmp_path))
        wait_until(lambda: "more than 8Gi" in creation(cluster))
        assert "salaries" in send(old.port, "POST", "/review", INVENTED)[1]

        with every_pod_is_reviewed(cluster):
            release(cluster, "upgrade", "--reuse-values", values={"podAnnotations": {KEEP_STATUS: ""}})  # it stalls
            new = new_pods.enter_context(serving_pod(cluster, proxy, tmp_path))
            assert "let the rollout finish" in new.wait_for("path not renewed")[0]["message"]
            release(cluster, "upgrade", "--reuse-values", values={"webhook": {"excludedNamespaces": ["network"]}})
            wait_for_reviews(cluster, old, new)
            assert registered_paths(cluster) == {"/review", "/mutate"}
        old_pod.close()
        wait_until(lambda: "more than 8Gi" in creation(cluster))

        with every_pod_is_reviewed(cluster):
            release(cluster, "upgrade", "--wait", values=values)
            first = wait_for_secrets(cluster)
            release(cluster, "upgrade", "--wait", values=values)  # so that the rollback restores no plain path
            wait_for_reviews(cluster, new)
            release(cluster, "upgrade", "--wait", values=values | {"podLabels": {"revision": "later"}})
            later = new_pods.enter_context(serving_pod(cluster, proxy, tmp_path))
            later.wait_for("path renewed", 2)
            wait_for_reviews(cluster, new, later)
            assert not first & registered_paths(cluster)
            release(cluster, "rollback", "--wait")
            wait_for_reviews(cluster, new, later)

        wait_until(lambda: send(new.port, "POST", "/review", INVENTED)[0] == 403)
        assert_tells_nothing(new)
        with every_pod_is_reviewed(cluster):
            release(cluster, "rollback", "--wait", revision=1)
            wait_for_reviews(cluster, new, later)
        assert registered_paths(cluster) == {"/review", "/mutate"}


def test_house_rules_hold_in_an_outage_until_it_is_ended_as_the_manual_says(cluster, proxy, tmp_path):
    release(cluster, "install", "--wait", values={"rules": house_rules(tmp_path)})
    with serving_pod(cluster, proxy, tmp_path):
        (shown,) = wait_for_secrets(cluster)
        wait_until(lambda: "more than 8Gi" in creation(cluster))
    assert "failed calling webhook" in creation(cluster)
    assert creation(cluster, "payroll") == "admitted"

    with serving_pod(cluster, proxy, tmp_path) as webhook:  # the error has shown the path to a user
        wait_until(lambda: send(webhook.port, "POST", shown, INVENTED)[0] == 403)

    unregister, register = re.findall(r"(?m)^    (.*)", re.search(r"(?s)### Ending an outage(.*?)###", MANUAL)[1])
    assert cluster.kubectl(*shlex.split(unregister)[1:]).returncode == 0
    wait_until(lambda: creation(cluster) == "admitted")
    with serving_pod(cluster, proxy, tmp_path):
        assert register == "helm upgrade podlaw deploy/chart -n podlaw --reset-then-reuse-values"
        release(cluster, "upgrade", "--reset-then-reuse-values", values={})
        wait_until(lambda: "more than 8Gi" in creation(cluster))


@pytest.mark.parametrize("options", [(), ("--server-side=false",)], ids=["server-side", "client-side"])
def test_a_rollback_to_the_first_revision_loses_no_review(cluster, proxy, tmp_path, options):
    values = {"rules": house_rules(tmp_path), "webhook": {"houseDefaults": True}}
    release(cluster, "install", "--wait", *options, values=values)
    with serving_pod(cluster, proxy, tmp_path) as webhook:
        webhook.wait_for("path renewed", 2)
        wait_until(lambda: "more than 8Gi" in creation(cluster))
        with every_pod_is_reviewed(cluster):
            release(cluster, "upgrade", "--wait", values=values)
            release(cluster, "rollback", "--wait", revision=1)
            wait_for_reviews(cluster, webhook)
        assert not webhook.log("not registered")


def test_a_plain_path_that_is_written_back_stays_closed(cluster, proxy, tmp_path):
    release(cluster, "install", values={})
    with serving_pod(cluster, proxy, tmp_path) as webhook:
        webhook.wait_for("path renewed")
        patch = [{"op": "add", "path": "/webhooks/0/clientConfig/service/path", "value": "/review"}]
        ran = cluster.kubectl("patch", "validatingwebhookconfiguration/podlaw", "--type=json", "-p", json.dumps(patch))
        assert ran.returncode == 0, ran.stderr
        assert_tells_nothing(webhook)
        wait_for_secrets(cluster)
        assert not webhook.log("not registered")  # the mutating webhook is optional


def test_an_emulated_version_must_be_set_because_helm_does_not_see_it(tmp_path):
    version = subprocess.check_output([Path(os.environ[PROGRAMS], "kube-apiserver"), "--version"], text=True)
    previous = f"1.{int(version.split('.')[1]) - 1}"  # an API server emulates only the last three minor versions
    with control_plane(tmp_path, f"--emulated-version={previous}") as cluster:
        cluster.apply(namespace("policy"))
        for values in ({}, {"service": {"controlPlane": previous}}):
            release(cluster, "upgrade", "--install", values=values)
            service = cluster.call("GET", "/apis/apps/v1/namespaces/policy/deployments/podlaw")[1]
            assert (f"--control-plane={previous}" in json.dumps(service)) == bool(values)


def kustomization(cluster, _):
    built = (
        cluster.kubectl("kustomize", ROOT / "deploy" / name).stdout for name in ("house-rules", "webhook-defaults")
    )
    return "podlaw", [value for text in built for value in yaml.safe_load_all(text)]


def helm_template(_, folder):
    webhook = {"certificate": {"certManager": True}, "houseDefaults": True}
    return "policy", rendered(rules=house_rules(folder), webhook=webhook)


@pytest.mark.parametrize("render", [kustomization, helm_template])
@pytest.mark.parametrize("options", [(), ("--server-side",)], ids=["client-side", "server-side"])
def test_applied_manifests_need_no_secret_and_keep_it(cluster, proxy, tmp_path, render, options):
    name, objects = render(cluster, tmp_path)
    if name == "podlaw":
        files = house_rules(tmp_path)["files"]
        objects.append(within(name, {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "podlaw-rules"}}))
        objects[-1]["data"] = files
    apply(cluster, objects, *options)
    wait_until(lambda: "failed calling webhook" in creation(cluster))
    assert creation(cluster, "payroll") == "admitted"

    certificate = issue_as_cert_manager(cluster, f"podlaw-webhook.{name}.svc")
    with serving_pod(cluster, proxy, tmp_path, f"/api/v1/namespaces/{name}", certificate) as webhook:
        paths = wait_for_secrets(cluster)
        wait_until(lambda: "more than 8Gi" in creation(cluster))
        with every_pod_is_reviewed(cluster):
            apply(cluster, objects, *options)
            wait_for_reviews(cluster, webhook)
        assert registered_paths(cluster) == paths
        assert_tells_nothing(webhook)


@pytest.mark.parametrize("options", [(), ("--server-side",)], ids=["client-side", "server-side"])
def test_rendered_manifests_replace_those_of_the_last_release_in_two_waves(cluster, proxy, tmp_path, options):
    webhook = {"certificate": {"certManager": True}, "houseDefaults": True, "failurePolicy": "Fail"}
    values = {"rules": house_rules(tmp_path), "webhook": webhook}
    released = helm("template", "podlaw", "--namespace=policy", values=values, chart=RELEASED).stdout
    apply(cluster, filter(None, yaml.safe_load_all(released)), *options)
    certificate = issue_as_cert_manager(cluster, "podlaw-webhook.policy.svc")
    objects = rendered(**values)
    for value in objects:
        wave = value["metadata"].get("annotations", {}).get("argocd.argoproj.io/sync-wave")
        assert wave == ("1" if "webhooks" in value else None)

    with ExitStack() as old_pod, ExitStack() as new_pod:
        old_pod.enter_context(serving_pod(cluster, proxy, tmp_path, certificate=certificate))
        wait_until(lambda: "more than 8Gi" in creation(cluster))
        with every_pod_is_reviewed(cluster):
            apply(cluster, objects, *options, "--selector=app.kubernetes.io/component!=registration")
        old_pod.close()  # the stand-in for the kubelet has replaced its Pod at once
        new = new_pod.enter_context(serving_pod(cluster, proxy, tmp_path, certificate=certificate))
        wait_until(lambda: "more than 8Gi" in creation(cluster))
        with every_pod_is_reviewed(cluster):
            paths = wait_for_secrets(cluster)
            apply(cluster, objects, *options)
            wait_for_reviews(cluster, new)
        assert registered_paths(cluster) == paths


def test_a_new_entry_gets_the_authority_that_the_operator_has_entered(cluster, proxy, tmp_path):
    values = {"rules": house_rules(tmp_path), "webhook": {"certificate": {"certManager": True}, "houseDefaults": True}}
    released = helm("template", "podlaw", "--namespace=policy", values=values, chart=RELEASED).stdout
    apply(cluster, filter(None, yaml.safe_load_all(released)))
    certificate = issue_as_cert_manager(cluster, "podlaw-webhook.policy.svc")  # only this once, as by hand
    apply(cluster, rendered(**values))
    with serving_pod(cluster, proxy, tmp_path, certificate=certificate) as webhook:
        wait_for_secrets(cluster)
        entries = [entry for path in CONFIGURATIONS for entry in cluster.items(path)[0]["webhooks"]]
        assert [entry["name"] for entry in entries if "caBundle" not in entry["clientConfig"]] == []
        wait_until(lambda: creation(cluster, "payroll") and webhook.log("mutation") and webhook.log("review"))


def apply(cluster, objects, *options):
    """Apply the objects that a cluster without cert-manager knows."""
    text = yaml.safe_dump_all(value for value in objects if not value["apiVersion"].startswith("cert-manager"))
    ran = cluster.kubectl("apply", *options, "-f-", stdin=text)
    assert ran.returncode == 0, ran.stderr


def issue_as_cert_manager(cluster, host):
    """Enter a new authority into the configurations, and return the files of its certificate."""
    authority = trustme.CA()
    for path in CONFIGURATIONS:
        (configuration,) = cluster.items(path)
        for entry in configuration["webhooks"]:
            entry["clientConfig"]["caBundle"] = b64encode(authority.cert_pem.bytes()).decode()
        assert cluster.call("PUT", f"{path}/podlaw", configuration)[0] == 200
    issued = authority.issue_cert(host)
    return {"tls.crt": issued.cert_chain_pems[0].bytes().decode(), "tls.key": issued.private_key_pem.bytes().decode()}
