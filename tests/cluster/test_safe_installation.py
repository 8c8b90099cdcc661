"""After a default installation, only the API server gets reviews, and an upgrade blocks nothing.

No container runs. Each Pod of the webhook is a process with the arguments, volumes and rights of its Deployment.
Without `--registration`, that process has the routes of 0.15.0.
"""

import json
import os
import re
import shlex
import subprocess
from base64 import b64encode
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from functools import partial
from pathlib import Path
from threading import Event

import pytest
import trustme
import yaml

from tests.builders import container, deployment, limit_range, namespace, pod, within
from tests.chart.helm import helm, house_rules, rendered
from tests.cluster.api_server import PROGRAMS
from tests.cluster.chart_release import CONFIGURATIONS, release
from tests.cluster.control_plane import control_plane
from tests.cluster.replicas import registered_paths, send, serving_pod
from tests.cluster.service_proxy import service_proxy
from tests.places import ROOT
from tests.serving import wait_until
from tests.webhook.in_process import review_of

pytestmark = pytest.mark.cluster

MANUAL = (ROOT / "docs" / "deploy.md").read_text()
RELEASED = ROOT / "tests/released/48c578e/chart.tgz"
CHANGELOG = (ROOT / "CHANGELOG.md").read_text()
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
def every_pod_is_reviewed(cluster, *, or_admitted=False):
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
    messages = {message for stream in streams for message in stream.result()}
    assert_reviewed(messages - {"admitted"} if or_admitted else messages)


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


def replace_pod(cluster, old_pod, start_new_pod):
    """Run an old and a new Pod side by side while the API server opens new connections, and then end the old one."""
    new = start_new_pod()
    with ThreadPoolExecutor(12) as threads:
        assert_reviewed(set(threads.map(creation, [cluster] * 36)) - {"admitted"})
    old_pod.close()
    wait_until(lambda: "more than 8Gi" in creation(cluster))
    return new


def failure_policies(cluster):
    return {entry["failurePolicy"] for path in CONFIGURATIONS for entry in cluster.items(path)[0]["webhooks"]}


def test_helm_upgrades_from_the_plain_path_and_back_as_the_changelog_says(cluster, proxy, tmp_path):
    during, afterwards = map(str.split, re.findall(r"`(--set webhook.failurePolicy=\w*)`", CHANGELOG))
    values = {"rules": house_rules(tmp_path), "webhook": {"failurePolicy": "Fail", "houseDefaults": True}}
    release(cluster, "install", values=values, chart=RELEASED)
    with ExitStack() as old_pod, ExitStack() as new_pod:
        old = old_pod.enter_context(serving_pod(cluster, proxy, tmp_path))
        wait_until(lambda: "more than 8Gi" in creation(cluster))
        assert "salaries" in send(old.port, "POST", "/review", INVENTED)[1]

        with every_pod_is_reviewed(cluster, or_admitted=True):
            release(cluster, "upgrade", "--reset-then-reuse-values", *during, values={})
            new = replace_pod(cluster, old_pod, lambda: new_pod.enter_context(serving_pod(cluster, proxy, tmp_path)))
            wait_for_secrets(cluster)
            release(cluster, "upgrade", "--reset-then-reuse-values", *afterwards, values={})
        assert failure_policies(cluster) == {"Fail", "Ignore"}
        assert_tells_nothing(new)

        with every_pod_is_reviewed(cluster, or_admitted=True):
            release(cluster, "upgrade", "--reset-then-reuse-values", *during, values={}, chart=RELEASED)
            replace_pod(cluster, new_pod, lambda: old_pod.enter_context(serving_pod(cluster, proxy, tmp_path)))
        assert registered_paths(cluster) == {"/review", "/mutate"}


@pytest.mark.parametrize("way_back", ["old chart", "helm rollback"])
def test_a_rollback_as_the_changelog_says_repairs_rollout_undo(cluster, proxy, tmp_path, way_back):
    during, afterwards = map(str.split, re.findall(r"`(--set webhook.failurePolicy=\w*)`", CHANGELOG))
    release(cluster, "install", values={"rules": house_rules(tmp_path)}, chart=RELEASED)
    replica_sets = partial(cluster.items, "/apis/apps/v1/namespaces/policy/replicasets")
    wait_until(lambda: len(replica_sets()) == 2)
    release(cluster, "upgrade", "--reset-then-reuse-values", *afterwards, values={})
    wait_until(lambda: len(replica_sets()) == 4)
    with serving_pod(cluster, proxy, tmp_path):
        wait_for_secrets(cluster)

    undone = cluster.kubectl("rollout", "undo", "deployment/podlaw-webhook", "-n", "policy")
    assert undone.returncode == 0, undone.stderr
    with serving_pod(cluster, proxy, tmp_path):
        wait_until(lambda: "could not find the requested resource" in creation(cluster))
        if way_back == "old chart":
            release(cluster, "upgrade", "--reset-then-reuse-values", *during, values={}, chart=RELEASED)
        else:
            release(cluster, "rollback")
        wait_until(lambda: "more than 8Gi" in creation(cluster))


def test_later_upgrades_and_rollbacks_lose_no_review(cluster, proxy, tmp_path):
    values = {"rules": house_rules(tmp_path), "webhook": {"houseDefaults": True}}
    release(cluster, "install", "--wait", values=values)
    with ExitStack() as pods:
        first = pods.enter_context(serving_pod(cluster, proxy, tmp_path))
        first.wait_for("path renewed", 2)
        wait_until(lambda: "more than 8Gi" in creation(cluster))
        with every_pod_is_reviewed(cluster):
            release(cluster, "upgrade", "--wait", values=values)
            paths = registered_paths(cluster)
            release(cluster, "upgrade", "--wait", values=values | {"podLabels": {"revision": "later"}})
            later = pods.enter_context(serving_pod(cluster, proxy, tmp_path))
            later.wait_for("path renewed", 2)
            wait_for_reviews(cluster, first, later)
            assert not paths & registered_paths(cluster)
            release(cluster, "rollback", "--wait")
            wait_for_reviews(cluster, first, later)


def test_house_rules_hold_in_an_outage_until_it_is_ended_as_the_manual_says(cluster, proxy, tmp_path, clock):
    release(cluster, "install", "--wait", values={"rules": house_rules(tmp_path)})
    with serving_pod(cluster, proxy, tmp_path):
        (shown,) = wait_for_secrets(cluster)
        wait_until(lambda: "more than 8Gi" in creation(cluster))
    assert "failed calling webhook" in creation(cluster)
    assert creation(cluster, "payroll") == "admitted"

    clock.advance(11 * 60)
    with serving_pod(cluster, proxy, tmp_path, clock=clock) as webhook:  # the error has shown the path to a user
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
def test_a_kustomization_upgrades_from_the_plain_path_and_back_as_the_changelog_says(cluster, proxy, tmp_path, options):
    values = {"rules": house_rules(tmp_path), "webhook": {"certificate": {"certManager": True}, "houseDefaults": True}}
    strict = values | {"webhook": values["webhook"] | {"failurePolicy": "Fail"}}
    released = helm("template", "podlaw", "--namespace=policy", values=strict, chart=RELEASED).stdout
    before, after = list(filter(None, yaml.safe_load_all(released))), rendered(**values)
    apply(cluster, before, *options)
    certificate = issue_as_cert_manager(cluster, "podlaw-webhook.policy.svc")
    start = partial(serving_pod, cluster, proxy, tmp_path, certificate=certificate)

    with ExitStack() as old_pod, ExitStack() as new_pod:
        old_pod.enter_context(start())
        wait_until(lambda: "more than 8Gi" in creation(cluster))
        with every_pod_is_reviewed(cluster, or_admitted=True):
            apply(cluster, with_printed_patch(cluster, after, tmp_path), *options)
            new = replace_pod(cluster, old_pod, lambda: new_pod.enter_context(start()))
            paths = wait_for_secrets(cluster)
            apply(cluster, after, *options)
        assert registered_paths(cluster) == paths
        assert failure_policies(cluster) == {"Fail", "Ignore"}
        assert_tells_nothing(new)

        with every_pod_is_reviewed(cluster, or_admitted=True):
            apply(cluster, with_printed_patch(cluster, before, tmp_path), *options)
            replace_pod(cluster, new_pod, lambda: old_pod.enter_context(start()))
        assert registered_paths(cluster) == {"/review", "/mutate"}


def with_printed_patch(cluster, objects, folder):
    (patch,) = re.findall(r"`(\{target: .*?)`", CHANGELOG)
    (folder / "objects.yaml").write_text(yaml.safe_dump_all(objects))
    (folder / "kustomization.yaml").write_text(f"resources: [objects.yaml]\npatches:\n- {patch}\n")
    return list(yaml.safe_load_all(cluster.kubectl("kustomize", folder).stdout))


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
