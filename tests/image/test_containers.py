"""The containers of the chart run from the image as OpenShift runs them: as an arbitrary user, with a read-only root.

They have their rendered arguments, volumes and rights. Only their addresses become free ports of this machine.
"""

import os
import re
import subprocess
from base64 import b64decode
from contextlib import contextmanager, suppress

import pytest
import urllib3

from tests.builders import container, deployment, namespace, within
from tests.chart.helm import house_rules, of_kind, rendered, volume_files
from tests.cluster.api_server import api_server, free_ports
from tests.config_map import mount
from tests.places import ROOT
from tests.serving import wait_until
from tests.webhook.in_process import review_of

IMAGE = os.environ.get("PODLAW_IMAGE")
pytestmark = [pytest.mark.cluster, pytest.mark.skipif(not IMAGE, reason="`make test-image` builds the image")]

USER = "--user=1000680000:0"
RUN = (
    *("run", "--pull=never", "--timeout=900", "--read-only", "--read-only-tmpfs=false", "--passwd=false"),
    *("--cap-drop=all", "--security-opt=no-new-privileges", "--http-proxy=false", "--log-driver=k8s-file"),
    *("--ulimit=nofile=4096:4096", "--ulimit=nproc=4096:4096"),  # podman's own are higher than some machines allow
)
EXAMPLES = (f"--volume={ROOT}/examples:/work/examples:ro", "--workdir=/work")


def podman(*words, status=0):
    """Return both outputs as one text, as `kubectl logs` does."""
    command = ["podman", "--runtime=runc", "--log-level=error", *words]
    ran = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=300, check=False)
    assert ran.returncode == status, ran.stdout
    return ran.stdout


def volume(folder, files, path):
    """Write files as the kubelet does, and return the option of podman that mounts them."""
    mount(folder, files)
    data_folder = folder / "..data"
    data_folder.chmod(0o755)  # it is created for its owner alone, and the container runs as another user
    return f"--volume={folder}:{path}:ro"


def secret_files(objects):
    (secret,) = of_kind(objects, "Secret")
    return {name: b64decode(value).decode() for name, value in secret["data"].items()}


@pytest.fixture(scope="module")
def objects(tmp_path_factory):
    webhook = {"defaultMode": "deny", "port": 10250, "decisionLog": True}
    return rendered(rules=house_rules(tmp_path_factory.mktemp("rules")), webhook=webhook, service={"decisionLog": True})


def pod_spec_of(objects, name):
    (workload,) = (one for one in of_kind(objects, "Deployment") if one["metadata"]["name"] == name)
    return workload["spec"]["template"]["spec"]


def volume_options(objects, pod_spec, folder):
    """Write the volumes of a Pod's container into a folder, and return the options of podman that mount them."""
    (container_spec,) = pod_spec["containers"]
    files = {
        "house-rules": volume_files(pod_spec, *of_kind(objects, "ConfigMap")),
        "certificate": secret_files(objects),
    }
    mounts = container_spec["volumeMounts"]
    return [volume(folder / one["name"], files[one["name"]], one["mountPath"]) for one in mounts]


def free_addresses(container_spec):
    """Return a free address of this machine for each port of a container, by the name of the port."""
    names = [port["name"] for port in container_spec["ports"]]
    return {name: f"127.0.0.1:{port}" for name, port in zip(names, free_ports(len(names)), strict=True)}


def arguments_with(addresses, container_spec):
    """Return the arguments of a container, with these addresses in place of those that it listens on."""
    by_number = {str(port["containerPort"]): addresses[port["name"]] for port in container_spec["ports"]}
    return [re.sub(r"0\.0\.0\.0:(\d+)", lambda match: by_number[match[1]], word) for word in container_spec["args"]]


def http_client(objects, name, probe, addresses):
    """Return a client for the port of a probe. With HTTPS, it expects the certificate of the Service."""
    scheme = probe.get("scheme", "HTTP").lower()
    tls = {}
    if scheme == "https":
        tls = {"ca_cert_data": secret_files(objects)["ca.crt"], "server_hostname": f"{name}.policy.svc"}
    return urllib3.connection_from_url(f"{scheme}://{addresses[probe['port']]}", timeout=60, retries=False, **tls)


@contextmanager
def ready_container(objects, name, folder, *options):
    """Run the container of a Deployment until its probe passes; yield its id, its addresses, and a client for HTTP."""
    pod_spec = pod_spec_of(objects, name)
    (container_spec,) = pod_spec["containers"]
    volumes = volume_options(objects, pod_spec, folder)
    addresses = free_addresses(container_spec)
    words = arguments_with(addresses, container_spec)
    probe = container_spec["readinessProbe"]["httpGet"]
    client = http_client(objects, name, probe, addresses)

    def is_ready():
        with suppress(urllib3.exceptions.HTTPError):
            return client.request("GET", probe["path"]).status == 200

    running = podman(*RUN, USER, "--detach", "--network=host", *volumes, *options, IMAGE, *words).strip()
    try:
        wait_until(is_ready)
        yield running, addresses, client
    except AssertionError as error:
        error.add_note(podman("logs", running))
        raise
    finally:
        client.close()
        podman("rm", "--force", "--time=0", running)


def replay_log(podlaw, running, folder):
    podman("stop", "--time=45", running)
    (folder / "pod.log").write_text(podman("logs", running))
    ran = podlaw("cases", "replay", folder / "pod.log", "--rules", folder / "house-rules")
    assert ran.status == 0, ran


def webhook_response(client, path, memory):
    """Post the review of a Deployment with a memory limit until the webhook answers it, and return the response."""
    review = review_of(within("shop", deployment(container(limits={"memory": memory}))))
    last_answer = None

    def is_answered():
        nonlocal last_answer
        last_answer = client.request("POST", path, json=review)
        return last_answer.status == 200

    try:
        wait_until(is_answered)
    except AssertionError as error:
        error.add_note(f"the last answer had status {last_answer.status}: {last_answer.data}")
        raise
    return last_answer.json()["response"]


@pytest.mark.parametrize("user", [(), (USER,)], ids=["user of the image", "arbitrary user"])
def test_any_user_gets_the_compiled_rules(user):
    code = (
        "import os; from podlaw.engine.policy import shipped_policy;"
        "from podlaw.engine.precompilation import precompile;"
        "import podlaw.engine.caching.modules as modules; del modules._compile;"  # compiling now fails
        "assert os.geteuid() != 0, 'the container runs as root';"
        "assert list(precompile(shipped_policy())), 'no compiled rules were loaded'"
    )
    podman(*RUN, *user, "--rm", "--network=none", "--entrypoint=python", IMAGE, "-c", code)


def test_the_service_and_the_command_give_the_answers_of_the_checkout(objects, podlaw, tmp_path, monkeypatch):
    monkeypatch.chdir(ROOT)
    # Without a version, the service would answer for the cluster that Helm assumes.
    evaluate = ("evaluate", "--kubernetes=1.35", "-f", "examples/limit-range.yaml", "examples/ratio-nine.yaml")
    with ready_container(objects, "podlaw", tmp_path, *EXAMPLES) as (running, addresses, _):
        assert podman("exec", running, "podlaw", *evaluate, status=1) == podlaw(*evaluate).out
        served = podlaw(*evaluate, "--server", addresses["grpc"])
        assert served.out == podlaw(*evaluate, "--rules", tmp_path / "house-rules").out
        replay_log(podlaw, running, tmp_path)


def test_the_webhook_enforces_the_house_rules(objects, podlaw, tmp_path):
    with api_server(tmp_path, "--authorization-mode=RBAC") as server:
        rights = (one for one in objects if one["kind"] in ("ServiceAccount", "ClusterRole", "ClusterRoleBinding"))
        server.apply(namespace("policy"), namespace("shop"), *rights)
        server.apply(*of_kind(objects, "ValidatingWebhookConfiguration"))
        token = server.kubectl("create", "token", "podlaw-webhook", "--namespace=policy").stdout.strip()
        account = {"token": token, "namespace": "policy", "ca.crt": server.authority.cert_pem.bytes().decode()}
        options = (
            volume(tmp_path / "account", account, "/var/run/secrets/kubernetes.io/serviceaccount"),
            "--env=KUBERNETES_SERVICE_HOST=127.0.0.1",
            f"--env=KUBERNETES_SERVICE_PORT={server.port}",
        )
        with ready_container(objects, "podlaw-webhook", tmp_path, *options) as (running, _, client):
            query = "--output=jsonpath={.webhooks[0].clientConfig.service.path}"
            path = wait_until(lambda: server.kubectl("get", "validatingwebhookconfiguration/podlaw", query).stdout)
            assert webhook_response(client, path, "256Mi")["allowed"]
            assert "more than 8Gi" in webhook_response(client, path, "9Gi")["status"]["message"]
            replay_log(podlaw, running, tmp_path)
