"""A real cluster that calls a webhook on this machine, which has the rights that its manifests give it."""

import base64
import json
import socket
import subprocess
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import trustme

from tests import builders
from tests.cluster.api_server import ApiServer, api_server
from tests.serving import wait_until
from tests.webhook.asking import Asked, asked
from tests.webhook.conftest import DEFAULT, limit_range
from tests.webhook.manifests import configuration, objects

MODES = {"shop": "", "strict": "deny", "quiet": "off"}


def deployment(name: str, cpu: str = "700m", namespace: str = "shop") -> dict[str, Any]:
    """A Deployment that requests some cpu, with an image that has no tag."""
    container = builders.container(image="a", requests={"cpu": cpu})
    return builders.within(namespace, builders.deployment(container, name=name))


class Cluster:
    """A cluster that calls a webhook on this machine, whether it runs or not."""

    def __init__(self, server: ApiServer, folder: Path) -> None:
        self.server = server
        self.folder = folder
        self.authority = trustme.CA()
        with socket.create_server(("127.0.0.1", 0)) as free:
            self.address = f"127.0.0.1:{free.getsockname()[1]}"
        self.kubeconfig = folder / "kubeconfig"
        config = json.loads(server.kubeconfig.read_text())
        token = server.kubectl("create", "token", "podlaw-webhook", "--namespace=podlaw").stdout.strip()
        config["users"][0]["user"] = {"token": token}
        self.kubeconfig.write_text(json.dumps(config))
        self.trust(self.authority)

    def trust(self, *authorities: trustme.CA) -> None:
        """Tell the API server where the webhook is, and which authorities can have signed its certificate."""
        webhook = configuration(f"https://{self.address}/review", self.authority)
        bundle = b"".join(one.cert_pem.bytes() for one in authorities)
        for entry in webhook["webhooks"]:
            entry["clientConfig"]["caBundle"] = base64.b64encode(bundle).decode()
        self.server.apply(webhook)

    @contextmanager
    def webhook(self, *options: object, is_patient: bool = False) -> Iterator[Asked]:
        """Run the webhook; it is killed at the end."""
        with asked(
            self.folder,
            self.kubeconfig,
            "--listen",
            self.address,
            *options,
            authority=self.authority,
            is_patient=is_patient,
        ) as webhook:
            wait_until(lambda: webhook.send("GET", "/readyz")[0] == 200)
            yield webhook

    def apply(self, *given: Any, words: Sequence[str] = ()) -> subprocess.CompletedProcess[str]:
        """Apply objects with kubectl, and return what it prints."""
        text = json.dumps({"apiVersion": "v1", "kind": "List", "items": given})
        return self.server.kubectl("apply", "-f", "-", *words, stdin=text)

    def tried(self, *given: Any) -> subprocess.CompletedProcess[str]:
        """Apply objects without storing them, until there is an answer: the first can be late on a busy machine."""
        return wait_until(lambda: (ran := self.apply(*given, words=["--dry-run=server"])).stderr and ran)

    def warnings(self, *given: Any) -> list[str]:
        """Apply objects, and return the warnings."""
        ran = self.apply(*given)
        assert ran.returncode == 0, ran.stderr
        return ran.stderr.splitlines()

    def create_namespace(self, name: str, mode: str = "") -> None:
        """Create a namespace with a LimitRange."""
        labels = {"podlaw.dev/mode": mode} if mode else {}
        namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name, "labels": labels}}
        self.server.apply(namespace, {"apiVersion": "v1", **limit_range(name, DEFAULT)})


@contextmanager
def real_cluster(folder: Path) -> Iterator[Cluster]:
    """Start a cluster with the manifests of the webhook and some namespaces."""
    for name in ("server", "webhook"):
        (folder / name).mkdir()
    with api_server(folder / "server", "--authorization-mode=RBAC") as server:
        server.apply(*(one for one in objects() if one["kind"] != "ValidatingWebhookConfiguration"))
        cluster = Cluster(server, folder / "webhook")
        for name, mode in MODES.items():
            cluster.create_namespace(name, mode)
        yield cluster
