"""The recipes of clients/README.md give the decisions of podlaw's own webhook, in the real Kyverno and Gatekeeper.

`make test-engines` runs this file, in a network namespace that has only loopback.
"""

import json
import socket
from contextlib import contextmanager
from http import HTTPStatus
from typing import NamedTuple
from urllib.parse import urlsplit

import pytest
import yaml

from podlaw.webhook.process import PATH
from tests import builders
from tests.admission_controllers.controllers import (
    apply_when_accepted,
    authority_of,
    gatekeeper,
    kyverno,
    registered,
    write_certificate,
)
from tests.cluster.api_server import api_server, running
from tests.cluster.control_plane import client_options, connect
from tests.integrations.recipes import CLIENTS, NO_DEFAULT_DEADLINE, UNCHECKED, recipe, write_rules
from tests.places import ROOT
from tests.serving import started, stopping, wait_until
from tests.webhook.asking import asked

pytestmark = [pytest.mark.cluster, pytest.mark.timeout(1800)]

ADMITTED = "admitted"
NO_DECISION = "no decision"
_OUTAGES = (UNCHECKED, "failed calling webhook", "failed to fetch data for APICall", "request failed")
"""What the engines say if podlaw has not answered."""


def pod(memory="1Gi", *, where="shop", image="app:1", spec=None, **metadata):
    resources = {"limits": {"memory": memory}} if memory else {}
    metadata = {"name": "web", "namespace": where, **metadata}
    return builders.pod(builders.container(image=image, **resources), **(spec or {})) | {"metadata": metadata}


DEBUG = {"debug": "yes"}
NAMESPACES = [
    *map(builders.namespace, ("shop", "limited", "podlaw")),
    builders.namespace("optional", **{"memory-limits": "optional"}),
]
LIMIT_RANGES = [
    builders.within("limited", builders.limit_range("memory", default={"memory": "512Mi"})),
    builders.within("limited", builders.limit_range("cpu", default={"cpu": "500m"})),
]
EXISTING = [
    pod(name="small"),
    pod("10Gi", name="too-large"),
    pod(name="latest", image="app:latest"),
    pod(name="debug", labels=DEBUG),
]
"""These Pods are older than the rules."""


class Client:
    """Sends dry runs to the API server, and returns ADMITTED, NO_DECISION or the message of the rejection."""

    def __init__(self, cluster):
        self._connections = cluster.connections

    def create(self, value, user="admin"):
        return self._send("POST", f"{value['metadata']['namespace']}/pods", value, user, "application/json")

    def resize(self, name, memory, user="admin"):
        resources = {"requests": {"memory": memory}, "limits": {"memory": memory}}
        patch = {"spec": {"containers": [{"name": "app", "resources": resources}]}}
        return self._send("PATCH", f"shop/pods/{name}/resize", patch, user, "application/strategic-merge-patch+json")

    def relabel(self, name):
        patch = {"metadata": {"labels": {"note": "new"}}}
        return self._send("PATCH", f"shop/pods/{name}", patch, "admin", "application/merge-patch+json")

    def _send(self, method, path, body, user, content_type):
        name, _, group = user.partition(" of ")
        headers = {**self._connections.headers, "Content-Type": content_type}
        if user != "admin":
            headers |= {"Impersonate-User": name, "Impersonate-Group": group}
        url = f"/api/v1/namespaces/{path}?dryRun=All"
        response = self._connections.request(method, url, json=body, headers=headers)
        if response.status in (HTTPStatus.OK, HTTPStatus.CREATED):
            return ADMITTED
        message = " ".join(response.json()["message"].split())  # Kyverno wraps long lines
        assert "webhook" in message, message
        print(message)  # noqa: T201 - pytest shows this after a failure
        return NO_DECISION if any(sign in message for sign in _OUTAGES) else message


def decided(send):
    """Repeat a request until it gets a decision: on a busy machine, an engine can run out of time."""
    return wait_until(lambda: (result := send()) != NO_DECISION and result)


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    interfaces = [name for _, name in socket.if_nameindex()]
    assert interfaces == ["lo"], "Gatekeeper listens on all addresses: run `make test-engines`"

    folder = tmp_path_factory.mktemp("cluster")
    with api_server(folder, "--authorization-mode=RBAC", "--advertise-address=127.0.0.1") as api, connect(api) as own:
        groups = ("--group=developers", "--group=operators")
        api.kubectl("create", "clusterrolebinding", "users", "--clusterrole=cluster-admin", *groups)
        api.apply(*NAMESPACES, *LIMIT_RANGES, *EXISTING)
        options = [*client_options(api), "--controllers=clusterrole-aggregation"]  # Kyverno's role consists of others
        with running(api.programs / "kube-controller-manager", options, folder / "controllers.log"):
            yield own


@pytest.fixture(scope="module")
def client(cluster):
    return Client(cluster)


@pytest.fixture(scope="module")
def rules(tmp_path_factory):
    return write_rules(tmp_path_factory.mktemp("rules"))


@contextmanager
def podlaw_service(cluster, rules, *options):
    version = ("--control-plane", cluster.minor())
    with started(*version, *NO_DEFAULT_DEADLINE, "--http", "127.0.0.1:0", *options, rules=rules) as server:
        server.wait_for("prepared")
        yield server


@pytest.fixture(scope="module")
def plain(cluster, rules):
    with podlaw_service(cluster, rules) as server:
        yield server


@pytest.fixture(scope="module")
def secured(cluster, rules, tmp_path_factory):
    folder = tmp_path_factory.mktemp("certificate")
    write_certificate(folder, cluster)
    with podlaw_service(cluster, rules, "--tls-cert", folder / "tls.crt", "--tls-key", folder / "tls.key") as server:
        yield server


@pytest.fixture(scope="module")
def down():
    """An address that is ours, and where nothing listens."""
    with socket.socket() as reserved:
        reserved.bind(("127.0.0.1", 0))
        yield f"127.0.0.1:{reserved.getsockname()[1]}"


def address_of(server):
    return urlsplit(server.url).netloc


class Recipe(NamedTuple):
    """A recipe in a running engine, and the podlaw that it asks."""

    cluster: object
    name: str
    server: object

    def text(self, address=None):
        return recipe(self.name, address or address_of(self.server)).replace("CA_BUNDLE", authority_of(self.cluster))

    def apply(self, text):
        apply_when_accepted(self.cluster, text)


def wait_for_rules(client):
    """Wait until a recipe is in force, and Gatekeeper has copied the Namespaces."""
    wait_until(lambda: "latest image" in client.create(pod(image="app:latest")))
    wait_until(lambda: client.create(pod(None, where="optional")) == ADMITTED)


def wait_for_no_rules(client):
    wait_until(lambda: client.create(pod(image="app:latest")) == ADMITTED)


@contextmanager
def changed(installed, client, text):
    installed.apply(text)
    try:
        yield
    finally:
        installed.apply(installed.text())
        wait_for_rules(client)


class Decisions:
    """What podlaw's webhook and each recipe must decide. The messages are those of the rules."""

    @pytest.mark.parametrize(
        ("value", "expected"),
        [
            pytest.param(pod(), ADMITTED, id="good"),
            pytest.param(pod("8Gi"), ADMITTED, id="at the maximum"),
            pytest.param(pod("8193Mi"), "has a memory limit of 8193Mi", id="above the maximum"),
            pytest.param(pod(image="app:latest"), "uses the latest image app:latest", id="image"),
            pytest.param(pod(None), "container app has no memory limit", id="no limit"),
            pytest.param(pod(None, where="limited"), ADMITTED, id="a limit from a LimitRange"),
            pytest.param(pod(None, where="optional"), ADMITTED, id="a label of the Namespace"),
            pytest.param(
                pod(None, where="optional", labels={"critical": "yes"}),
                "a critical Pod needs a memory request",
                id="a house default that nobody applies",
            ),
            pytest.param(pod(annotations={"template": "{{ .Values.name }} $(HOME)"}), ADMITTED, id="braces"),
            pytest.param(
                pod(spec={"initContainers": [builders.container("setup")]}),
                "setup has no memory limit",
                id="init container",
            ),
            pytest.param(pod(name="", generateName="web-"), ADMITTED, id="no name"),
            pytest.param(pod(None, where="podlaw"), ADMITTED, id="podlaw's namespace"),
            pytest.param(pod(None, where="kube-system"), ADMITTED, id="kube-system"),
        ],
    )
    def test_a_new_pod(self, client, value, expected):
        assert expected in decided(lambda: client.create(value))

    @pytest.mark.parametrize(
        ("name", "memory", "expected"),
        [
            ("small", "8Gi", ADMITTED),
            ("small", "64Gi", "has a memory limit of 64Gi"),
            ("too-large", "64Gi", "has a memory limit of 64Gi"),
            ("too-large", "9Gi", ADMITTED),
            ("too-large", "8Gi", ADMITTED),
            ("latest", "2Gi", ADMITTED),
        ],
    )
    def test_a_resize(self, client, name, memory, expected):
        """The rule about memory limits has no `on`."""
        assert expected in decided(lambda: client.resize(name, memory))

    @pytest.mark.parametrize(
        ("user", "expected"),
        [("admin", ADMITTED), ("bot of operators", ADMITTED), ("bot of developers", "only operators may have")],
    )
    def test_an_exempt_user(self, client, user, expected):
        assert expected in decided(lambda: client.create(pod(labels=DEBUG), user))
        assert expected in decided(lambda: client.resize("debug", "2Gi", user))


class Outages:
    """What each recipe does without podlaw."""

    def test_a_stopped_podlaw_blocks_only_what_it_would_check(self, client, installed, down):
        with changed(installed, client, installed.text(down)):
            wait_until(lambda: client.create(pod(image="app:latest")) == NO_DECISION)
            assert client.create(pod()) == NO_DECISION
            assert client.resize("small", "2Gi") == NO_DECISION
            assert decided(lambda: client.relabel("small")) == ADMITTED
            assert decided(lambda: client.create(pod(where="podlaw"))) == ADMITTED
            assert decided(lambda: client.create(pod(where="kube-system"))) == ADMITTED

    def test_a_podlaw_that_hangs_admits_nothing(self, client, installed):
        with stopping() as stop:
            stop(installed.server.process.pid)
            assert client.create(pod()) == NO_DECISION
        assert decided(lambda: client.create(pod())) == ADMITTED


class TestWebhookOfPodlaw(Decisions):
    @pytest.fixture(scope="class", autouse=True)
    @classmethod
    def installed(cls, cluster, client, rules, tmp_path_factory):
        manifests = yaml.safe_load_all((ROOT / "deploy" / "webhook" / "webhook.yaml").read_text())
        webhook = next(manifest["webhooks"][0] for manifest in manifests if "webhooks" in manifest)
        folder, options = tmp_path_factory.mktemp("webhook"), ("--rules", rules, "--default-mode=deny")
        with (
            asked(folder, cluster.kubeconfig, *options, authority=cluster.authority, is_patient=True) as own,
            registered(cluster, "podlaw", webhook, f"{own.running.address}{PATH}"),
        ):
            wait_for_rules(client)
            yield
        wait_for_no_rules(client)


@pytest.fixture(scope="module")
def running_kyverno(cluster, plain, secured, down, tmp_path_factory):
    with kyverno(tmp_path_factory.mktemp("kyverno"), cluster, [plain.url, secured.url, f"http://{down}"]):
        yield


class InKyverno(Decisions, Outages):
    file = ""

    @pytest.fixture(scope="class", autouse=True)
    @classmethod
    def installed(cls, cluster, client, plain, running_kyverno):  # noqa: ARG003 - a fixture
        installed = Recipe(cluster, f"kyverno/{cls.file}", plain)
        installed.apply(installed.text())
        wait_for_rules(client)
        yield installed
        wait_until(lambda: cluster.kubectl("delete", "-f", "-", stdin=installed.text()).returncode == 0)
        wait_for_no_rules(client)


class TestValidatingPolicy(InKyverno):
    file = "validating-policy.yaml"

    def test_it_cannot_ignore_an_outage(self, cluster, client, installed, down):
        policy = yaml.safe_load(installed.text(down))
        policy["spec"]["failurePolicy"] = "Ignore"
        with changed(installed, client, json.dumps(policy)):
            wait_until(lambda: "vpol.validate.kyverno.svc-ignore" in _webhook_names(cluster))
            wait_until(lambda: client.create(pod()) == NO_DECISION)


def _webhook_names(cluster):
    configurations = cluster.items("/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations")
    return " ".join(webhook["name"] for one in configurations for webhook in one.get("webhooks", ()))


class TestClusterPolicy(InKyverno):
    file = "podlaw.yaml"

    def test_it_can_ignore_an_outage(self, client, installed, down):
        with changed(installed, client, installed.text(down).replace("failurePolicy: Fail", "failurePolicy: Ignore")):
            wait_for_no_rules(client)

    def test_it_can_trust_a_private_authority(self, cluster, client, installed, secured):
        policy = yaml.safe_load(installed.text(address_of(secured)).replace("http://", "https://"))
        (rule,) = policy["spec"]["rules"]
        rule["context"][-1]["apiCall"]["service"]["caBundle"] = cluster.authority.cert_pem.bytes().decode()
        calls_before = len(secured.log("call"))
        with changed(installed, client, json.dumps(policy)):
            wait_until(lambda: client.create(pod()) == ADMITTED and len(secured.log("call")) > calls_before)
            assert "latest image" in decided(lambda: client.create(pod(image="app:latest")))


class TestGatekeeper(Decisions, Outages):
    @pytest.fixture(scope="class", autouse=True)
    @classmethod
    def installed(cls, cluster, client, secured, tmp_path_factory):
        installed = Recipe(cluster, "gatekeeper/podlaw.yaml", secured)
        with gatekeeper(tmp_path_factory.mktemp("gatekeeper"), cluster):
            installed.apply(installed.text())
            installed.apply((CLIENTS / "gatekeeper" / "constraint.yaml").read_text())
            wait_for_rules(client)
            yield installed
        wait_for_no_rules(client)
