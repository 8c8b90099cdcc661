"""A real kubelet, containerd and Linux in an emulated QEMU guest, with a control plane on 127.0.0.1.

The guest reaches nothing but the API server. The kubelet serves only callers that the API server authorizes.
"""

import json
import os
import secrets
import socket
import socketserver
import subprocess
import time
from base64 import b64encode
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from threading import Thread

import trustme

from tests.cluster.api_server import PROGRAMS, free_ports, running
from tests.cluster.control_plane import control_plane
from tests.dead_servers import describe_deaths
from tests.kubelet.pods import has_died, is_running, statuses

NODE = "guest"
THRESHOLDS = {
    "memory.available": "700Mi",
    "nodefs.available": "300Mi",
    "nodefs.inodesFree": "56000",  # of 65,536
    "pid.available": "300",
}
_ADDRESS, _API_SERVER = "10.0.2.15", "10.0.2.100"
TASKS = "/run/containerd/io.containerd.runtime.v2.task/k8s.io"
_WORKLOADS = (
    *(f"/apis/apps/v1/{plural}" for plural in ("deployments", "statefulsets", "daemonsets")),
    *(f"/apis/batch/v1/{plural}" for plural in ("cronjobs", "jobs")),
)
_LIFETIME = 7200
_PATIENCE = 600
"""The seconds that one step may take. On an idle machine, none takes more than a minute or two."""
_STATUS_DELAY = 15
"""The seconds that it can take until the Node reports pressure that the kubelet has found."""

_KUBELET = {
    "apiVersion": "kubelet.config.k8s.io/v1beta1",
    "kind": "KubeletConfiguration",
    "authentication": {"x509": {"clientCAFile": "/etc/clients.crt"}},
    "tlsCertFile": "/etc/kubelet.pem",
    "tlsPrivateKeyFile": "/etc/kubelet.pem",
    "cgroupDriver": "cgroupfs",
    "makeIPTablesUtilChains": False,
    "runtimeRequestTimeout": "15m",
    "volumeStatsAggPeriod": "15s",
    "evictionHard": THRESHOLDS,
    "evictionPressureTransitionPeriod": "5s",
    "imageGCHighThresholdPercent": 100,
    "imageGCLowThresholdPercent": 99,
}


class Guest:
    """The node, and the control plane that it belongs to."""

    def __init__(self, cluster, folder, proxy):
        """``proxy`` is the URL of an HTTP proxy that leads to the kubelet, and nowhere else."""
        self.cluster, self.folder, self.proxy = cluster, folder, proxy
        self.is_spoiled = False
        """Whether a test has failed on it. It is then replaced, so nothing needs to be restored."""

    def shell(self, command):
        """Run a command in the guest, and return its output."""
        mark = secrets.token_hex(8)
        with socket.socket(socket.AF_UNIX) as line:
            line.settimeout(_PATIENCE)
            line.connect(str(self.folder / "shell.sock"))
            line.sendall(f"echo {mark}-; (\n{command}\n) </dev/null; echo -{mark}\n".encode())
            output = b""
            while f"-{mark}\n".encode() not in output:
                output += (received := line.recv(65536))
                assert received, "the guest has ended"
        return output.decode(errors="replace").partition(f"{mark}-\n")[2].partition(f"-{mark}")[0]

    def write(self, path, text):
        self.shell(f"echo {b64encode(text.encode()).decode()} | base64 -d >{path}")

    def run_kubelet(self, housekeeping="30s", **settings):
        """Start the kubelet, or start it again. It measures Pods every one to two ``housekeeping`` periods."""
        self.shell("[ -e /kubelet.pid ] && while kill -9 $(cat /kubelet.pid); do sleep 1; done")
        self.write("/etc/kubelet.json", json.dumps(_KUBELET | settings))
        # At normal priority, the kubelet starves Pods with a small cpu.weight on an emulated processor.
        self.shell(
            f"GOGC=300 kubelet --config /etc/kubelet.json --kubeconfig /etc/kubeconfig --node-ip {_ADDRESS}"
            f" --housekeeping-interval {housekeeping} >/kubelet.log 2>&1 & echo $! >/kubelet.pid; renice -n 8 -p $!"
        )

    def run_containerd(self, meanwhile):
        """Stop the kubelet and containerd, run a command, and start containerd again. No Pod may be running."""
        self.shell("for file in /kubelet.pid /containerd.pid; do while kill -9 $(cat $file); do sleep 1; done; done")
        self.shell(f"{meanwhile}; sh /start-containerd")

    def get(self, path):
        status, body = self.cluster.call("GET", path)
        assert status == 200, body
        return body

    def pods(self):
        """Return all Pods by name."""
        found = self.cluster.items("/api/v1/pods")
        return {pod["metadata"]["name"]: {"apiVersion": "v1", "kind": "Pod", **pod} for pod in found}

    def node(self):
        return self.get(f"/api/v1/nodes/{NODE}")

    def conditions(self):
        """Return the conditions of the node that are true."""
        conditions = (item for node in self.cluster.items("/api/v1/nodes") for item in node["status"]["conditions"])
        return {item["type"] for item in conditions if item["status"] == "True"}

    def summary(self):
        return self.get(f"/api/v1/nodes/{NODE}/proxy/stats/summary")

    def capture(self):
        """Return the state of the node, in the form of the folders in ``captures``."""
        return {
            "node": self.node(),
            "pods": {"items": list(self.pods().values())},
            "summary": self.summary(),
            "configz": self.get(f"/api/v1/nodes/{NODE}/proxy/configz"),
        }

    def wait_for_work(self, *names):
        """Wait until the containers of Pods have run their commands. It fails if one of them has died."""

        def is_done():
            pods = self.pods()
            for name in names:
                assert not has_died(pods[name]), pods[name]["status"]
            if not all(is_running(pods[name]) for name in names):
                return False
            ids = (status["containerID"].rpartition("/")[2] for name in names for status in statuses(pods[name]))
            return "no" not in self.shell("".join(f"[ -e {TASKS}/{one}/rootfs/tmp/done ] || echo no\n" for one in ids))

        self.wait(f"{', '.join(names)} have done their work", is_done)

    def wait(self, what, condition):
        """Wait until a condition is true, and return its value."""
        start = time.monotonic()
        while not (found := condition()):
            if deaths := describe_deaths():
                raise AssertionError(deaths)
            if time.monotonic() > start + _PATIENCE:
                pods = self.cluster.kubectl("get", "pods", "-A").stdout
                raise AssertionError(f"waited in vain until {what}\n{pods}\n{self.shell('tail -n 20 /kubelet.log')}")
            time.sleep(2)
        print(f"{time.monotonic() - start:4.0f} s until {what}")  # noqa: T201 - for `pytest -s`
        return found

    def clear(self):
        """Delete all workloads, and wait until the node is without Pods and pressure."""

        def is_empty():
            pods = [pod["metadata"] for pod in self.pods().values()]
            for pod in (pod for pod in pods if "deletionTimestamp" not in pod):
                self.cluster.call("DELETE", f"/api/v1/namespaces/{pod['namespace']}/pods/{pod['name']}")
            return not pods and self.conditions() == {"Ready"}

        for kinds in _WORKLOADS:
            group, plural = kinds.rsplit("/", 1)
            for namespace in {item["metadata"]["namespace"] for item in self.cluster.items(kinds)}:
                self.cluster.call("DELETE", f"{group}/namespaces/{namespace}/{plural}?propagationPolicy=Background")
        self.wait("the Deployments are gone", lambda: not self.cluster.items("/apis/apps/v1/replicasets"))
        self.wait("the node is empty", is_empty)
        if self.cluster.items("/api/v1/events?fieldSelector=reason=EvictionThresholdMet"):
            time.sleep(_STATUS_DELAY)
            self.wait("the pressure has ended", is_empty)
            # The kubelet deletes the image if the disk is short and the last Pod has gone.
            self.shell("ctr -n k8s.io images ls -q | grep -q busybox || ctr -n k8s.io images import /image.tar")
        for namespace in {event["metadata"]["namespace"] for event in self.cluster.items("/api/v1/events")}:
            self.cluster.call("DELETE", f"/api/v1/namespaces/{namespace}/events")  # `why` takes them as evidence


@contextmanager
def guest(folder):
    """Start everything. The folder holds sockets, so its path must be short."""
    build = [Path(__file__).with_name("build_guest.sh"), Path(os.environ[PROGRAMS]) / "kubelet", folder]
    subprocess.run(build, check=True)
    (port,), clients = free_ports(1), trustme.CA()
    client = clients.issue_cert("api-server", common_name="api-server", organization_name="system:masters")
    client.private_key_and_cert_chain_pem.write_to_path(folder / "client.pem")
    flags = (
        "--authorization-mode=RBAC",
        f"--egress-selector-config-file={folder / 'egress.json'}",
        "--kubelet-preferred-address-types=InternalIP",
        f"--kubelet-client-certificate={folder / 'client.pem'}",
        f"--kubelet-client-key={folder / 'client.pem'}",
    )
    with ExitStack() as stack:
        proxy = stack.enter_context(_tunnel(folder, port))
        plane = control_plane(folder, *flags, scheduler=True, has_kubelet=True, seconds=_LIFETIME)
        started = Guest(stack.enter_context(plane), folder, proxy)
        options = _qemu_options(folder, port, started.cluster.port)
        stack.enter_context(running("qemu-system-x86_64", options, folder / "qemu.log", _LIFETIME))
        console = folder / "console.log"
        console.touch()

        def has_booted():
            assert not (errors := (folder / "qemu.log").read_text()), errors
            return b"GUEST-READY" in console.read_bytes()

        started.wait("the guest has booted", has_booted)
        _start_kubelet(started, clients)
        yield started


def _qemu_options(folder, kubelet_port, api_port):
    network = (
        f"user,model=virtio-net-pci,restrict=on,ipv6=off,hostfwd=tcp:127.0.0.1:{kubelet_port}-{_ADDRESS}:10250,"
        f"guestfwd=tcp:{_API_SERVER}:6443-cmd:{folder}/busybox nc 127.0.0.1 {api_port}"
    )
    return [
        *("-accel", "tcg", "-cpu", "Nehalem", "-m", "2048", "-smp", "1", "-nodefaults", "-display", "none"),
        *("-no-reboot", "-kernel", folder / "vmlinuz", "-initrd", folder / "initrd.cpio"),
        *("-append", "console=ttyS0 quiet panic=-1 mitigations=off no_timer_check nowatchdog", "-nic", network),
        *("-drive", f"file={folder}/root.img,format=raw,if=virtio,cache=unsafe"),
        *("-drive", f"file={folder}/node.img,format=raw,if=virtio,cache=unsafe"),
        *("-drive", f"file={folder}/images.img,format=raw,if=virtio,cache=unsafe"),
        *("-serial", f"file:{folder}/console.log", "-serial", f"unix:{folder}/shell.sock,server=on,wait=off"),
    ]


def _start_kubelet(started, clients):
    kubeconfig = json.loads(started.cluster.kubeconfig.read_text())
    kubeconfig["clusters"][0]["cluster"] |= {"server": f"https://{_API_SERVER}:6443", "tls-server-name": "127.0.0.1"}
    started.write("/etc/kubeconfig", json.dumps(kubeconfig))
    started.write("/etc/clients.crt", clients.cert_pem.bytes().decode())
    served = started.cluster.authority.issue_cert(_ADDRESS).private_key_and_cert_chain_pem
    started.write("/etc/kubelet.pem", served.bytes().decode())
    started.run_kubelet()
    started.wait(
        "the node is ready",
        lambda: "Ready" in started.conditions() and "ephemeral-storage" in started.node()["status"]["allocatable"],
    )


@contextmanager
def _tunnel(folder, port):
    """Lead callers to the forwarded port of the kubelet, whose address exists only in the guest."""

    def copy(source, target):
        with suppress(OSError):
            while data := source.recv(65536):
                target.sendall(data)
            target.shutdown(socket.SHUT_WR)

    class Handler(socketserver.BaseRequestHandler):
        def handle(self):
            if self.request.recv(4096).startswith(f"CONNECT {_ADDRESS}:10250 ".encode()):
                with socket.create_connection(("127.0.0.1", port)) as kubelet:
                    self.request.sendall(b"HTTP/1.1 200 OK\r\n\r\n")
                    Thread(target=copy, args=(self.request, kubelet), daemon=True).start()
                    copy(kubelet, self.request)

    path = str(folder / "egress.sock")  # the API server crashes with a proxy on TCP without TLS
    connection = {"proxyProtocol": "HTTPConnect", "transport": {"uds": {"udsName": path}}}
    selector = {"apiVersion": "apiserver.k8s.io/v1beta1", "kind": "EgressSelectorConfiguration"}
    selector["egressSelections"] = [{"name": "cluster", "connection": connection}]
    (folder / "egress.json").write_text(json.dumps(selector))
    with (
        socketserver.ThreadingUnixStreamServer(path, Handler) as for_api_server,
        socketserver.ThreadingTCPServer(("127.0.0.1", 0), Handler) as for_others,
        ExitStack() as serving,
    ):
        for server in (for_api_server, for_others):
            server.daemon_threads = True
            Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
            serving.callback(server.shutdown)
        yield f"http://127.0.0.1:{for_others.server_address[1]}"
