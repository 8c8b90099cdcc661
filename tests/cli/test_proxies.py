"""`--server` uses the proxy of the environment only for another machine."""

import socketserver
import subprocess
import sys
import threading

import pytest

from podlaw.cli.remote_client import names_this_machine
from tests.places import ROOT
from tests.serving import DEADLINE, environment

# gRPC reads the variables of its process, so the client runs in a process of its own.
ASK = """
import sys
from podlaw.cli.remote_client import RemoteClient
for address in sys.argv[1:]:
    with RemoteClient(address, token="made-up") as client:
        print(client.describe() is not None)
"""


@pytest.fixture
def proxy():
    """The address of a proxy that passes nothing on, and the first line of each request that it has received."""
    received = []

    class Handler(socketserver.StreamRequestHandler):
        def handle(self):
            received.append(self.rfile.readline().decode().strip())
            self.wfile.write(b"HTTP/1.1 403 Forbidden\r\n\r\n")

    with socketserver.TCPServer(("127.0.0.1", 0), Handler) as listening:
        threading.Thread(target=listening.serve_forever, args=(0.01,), daemon=True).start()
        yield f"127.0.0.1:{listening.server_address[1]}", received
        listening.shutdown()


def are_answered(addresses, **variables):
    inherited = {name: value for name, value in environment().items() if "proxy" not in name.lower()}
    command = [sys.executable, "-c", ASK, *addresses]
    printed = subprocess.check_output(command, env=inherited | variables, cwd=ROOT, text=True, timeout=DEADLINE)
    return [word == "True" for word in printed.split()]


def spellings(server):
    port = server.address.rpartition(":")[2]
    hosts = ("localhost", "LOCALHOST", "127.0.0.1", "dns:///localhost", "ipv4:127.0.0.1")
    return [f"{host}:{port}" for host in hosts]


@pytest.mark.long
@pytest.mark.parametrize("variable", ["https_proxy", "http_proxy", "grpc_proxy"])
def test_only_a_call_to_another_machine_goes_through_the_proxy(server, proxy, variable):
    address, received = proxy
    answered = are_answered([*spellings(server), "podlaw.example:50051"], **{variable: f"http://{address}"})
    assert answered == [True, True, True, True, True, False]
    assert set(received) == {"CONNECT podlaw.example:50051 HTTP/1.1"}


@pytest.mark.long
def test_a_proxy_for_ranges_of_addresses_does_not_apply_to_this_machine(server, proxy):
    address, received = proxy
    answered = are_answered(
        spellings(server), GRPC_ADDRESS_HTTP_PROXY=address, GRPC_ADDRESS_HTTP_PROXY_ENABLED_ADDRESSES="127.0.0.1/32"
    )
    assert answered == [True] * 5
    assert received == []


@pytest.mark.parametrize(
    "target",
    [
        *("localhost", "localhost:1", "LocalHost.:1", "podlaw.localhost:1", "127.0.0.1", "127.8.9.10:1", "0.0.0.0:1"),
        *("::1", "[::1]", "[::1]:1", "[0:0:0:0:0:0:0:1]:1", "[::ffff:127.0.0.1]:1", "[::]:1", "unix:/run/podlaw"),
        *("dns:localhost:1", "dns:///localhost:1", "ipv4:127.0.0.1:1,127.0.0.2:1", "ipv6:[::1]:1"),
    ],
)
def test_targets_on_this_machine(target):
    assert names_this_machine(target)


@pytest.mark.parametrize(
    "target",
    ["podlaw:1", "localhost.example:1", "notlocalhost:1", "127.0.0.1.example:1", "dns:///podlaw:1", "192.0.2.1:1", ""],
)
def test_targets_elsewhere(target):
    assert not names_this_machine(target)
