"""A real API server with its etcd, on 127.0.0.1 and for a bounded time.

    with api_server(folder, "--authorization-mode=RBAC") as server:
        server.kubectl("get", "namespaces")

No controller runs: Pods stay pending, and nobody counts what a ResourceQuota has used.
"""

import json
import os
import secrets
import socket
import ssl
import subprocess
import time
from base64 import b64encode
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from http import HTTPStatus
from pathlib import Path
from typing import Any

import trustme
import urllib3

from tests.dead_servers import watching
from tests.serving import wait_until

PROGRAMS = "PODLAW_API_SERVER"
"""The environment variable with the folder of the programs; ``make test-cluster`` sets it."""

SECONDS = 3600
"""How long a server lives at most. It also ends with the process that started it."""


@dataclass(frozen=True)
class ApiServer:
    """A running API server, and how to reach it."""

    programs: Path
    kubeconfig: Path
    port: int
    authority: trustme.CA

    def kubectl(self, *words: str, stdin: str | None = None) -> subprocess.CompletedProcess[str]:
        """Run kubectl as the administrator."""
        command = [self.programs / "kubectl", "--kubeconfig", self.kubeconfig, *words]
        return subprocess.run(command, input=stdin, capture_output=True, text=True, timeout=480, check=False)

    def open_connections(self) -> urllib3.HTTPSConnectionPool:
        """Return connections of the administrator, which the caller closes."""
        context = ssl.create_default_context()
        self.authority.configure_trust(context)
        token = json.loads(self.kubeconfig.read_text())["users"][0]["user"]["token"]
        headers = {"Authorization": f"Bearer {token}"}
        return urllib3.HTTPSConnectionPool(
            "127.0.0.1", self.port, timeout=120, maxsize=16, headers=headers, ssl_context=context
        )

    def minor(self) -> str:
        """Return the version of Kubernetes, such as 1.35."""
        version = json.loads(self.kubectl("get", "--raw", "/version").stdout)["gitVersion"]
        return ".".join(version.removeprefix("v").split(".")[:2])

    def apply(self, *objects: Any) -> None:
        """Create or change objects."""
        listed = {"apiVersion": "v1", "kind": "List", "items": objects}
        ran = self.kubectl("apply", "-f", "-", stdin=json.dumps(listed))
        assert ran.returncode == 0, ran.stderr


@contextmanager
def api_server(
    folder: Path, *flags: str, seconds: int = SECONDS, with_service_accounts: bool = False
) -> Iterator[ApiServer]:
    """Start a server that keeps its files and logs in a folder; later flags replace earlier ones."""
    programs = Path(os.environ[PROGRAMS])
    etcd, peers, port = free_ports(3)
    authority, token = trustme.CA(), secrets.token_hex(16)
    key, certificate = folder / "server.key", folder / "server.crt"
    issued = authority.issue_cert("127.0.0.1")
    issued.private_key_pem.write_to_path(key)
    issued.cert_chain_pems[0].write_to_path(certificate)
    (folder / "tokens.csv").write_text(f"{token},admin,admin,system:masters\n")
    server = ApiServer(programs, folder / "kubeconfig", port, authority)
    server.kubeconfig.write_text(json.dumps(_kubeconfig(port, token, authority.cert_pem.bytes())))
    store = [
        f"--data-dir={folder / 'etcd'}",
        f"--listen-client-urls=http://127.0.0.1:{etcd}",
        f"--advertise-client-urls=http://127.0.0.1:{etcd}",
        f"--listen-peer-urls=http://127.0.0.1:{peers}",
        f"--initial-advertise-peer-urls=http://127.0.0.1:{peers}",
        f"--initial-cluster=default=http://127.0.0.1:{peers}",
        "--unsafe-no-fsync",
    ]
    serve = [
        f"--etcd-servers=http://127.0.0.1:{etcd}",
        "--bind-address=127.0.0.1",
        f"--secure-port={port}",
        f"--tls-cert-file={certificate}",
        f"--tls-private-key-file={key}",
        f"--token-auth-file={folder / 'tokens.csv'}",
        "--service-account-issuer=https://kubernetes.default.svc",
        f"--service-account-key-file={key}",
        f"--service-account-signing-key-file={key}",
        "--endpoint-reconciler-type=none",
        *flags,
    ]
    if not with_service_accounts:  # a controller would create the accounts that this plugin wants
        serve.append("--disable-admission-plugins=ServiceAccount")
    with ExitStack() as processes:
        for program, options in (("etcd", store), ("kube-apiserver", serve)):
            processes.enter_context(running(programs / program, options, folder / f"{program}.log", seconds))
        with server.open_connections() as connections:
            wait_until(lambda: _is_ready(connections))
        yield server


def _is_ready(connections: urllib3.HTTPSConnectionPool) -> bool:
    """Starting kubectl again and again for this would take as much CPU time as the server's start."""
    time.sleep(0.2)
    try:
        return connections.request("GET", "/readyz", retries=False).status == HTTPStatus.OK
    except urllib3.exceptions.HTTPError:
        return False


def free_ports(count: int) -> list[int]:
    with ExitStack() as held:
        sockets = [held.enter_context(socket.create_server(("127.0.0.1", 0))) for _ in range(count)]
        return [one.getsockname()[1] for one in sockets]


def _kubeconfig(port: int, token: str, authority: bytes) -> dict[str, Any]:
    cluster = {"server": f"https://127.0.0.1:{port}", "certificate-authority-data": b64encode(authority).decode()}
    return {
        "apiVersion": "v1",
        "kind": "Config",
        "current-context": "test",
        "clusters": [{"name": "test", "cluster": cluster}],
        "users": [{"name": "admin", "user": {"token": token}}],
        "contexts": [{"name": "test", "context": {"cluster": "test", "user": "admin"}}],
    }


@contextmanager
def running(program: Path, options: list[str], log: Path, seconds: int = SECONDS) -> Iterator[None]:
    """Run a program until the end of the block, of this process or of its time."""
    # An API server would wait for its watches to end, and nothing that it keeps is needed later.
    command = ["setpriv", "--pdeathsig", "TERM", "timeout", "--kill-after=0.2", str(seconds), program, *options]
    environment = {**os.environ, "GOGC": "400"}  # less garbage collection
    with log.open("wb") as file, subprocess.Popen(command, stdout=file, stderr=file, env=environment) as process:
        try:
            with watching(process, log):
                yield
        finally:
            process.terminate()
