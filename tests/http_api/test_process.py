"""Start, readiness, limits and stop of the HTTP server."""

import asyncio
import http.client
import json
import signal
import socket
import ssl
import subprocess
import sys
import time
from contextlib import ExitStack, asynccontextmanager
from urllib.parse import urlsplit

import pytest
import trustme

from podlaw.cli.main import main
from podlaw.http_api.connection import MAX_CONNECTIONS
from podlaw.http_api.process import Web
from podlaw.server.access import Access
from podlaw.server.calls import Limits
from podlaw.server.jobs import JobResult
from podlaw.server.process import ListenError, Server, Settings
from tests.clock import HOUR
from tests.http_api.asking import REFUSED, call, get
from tests.serving import DEADLINE, serving


def address_of(server):
    return urlsplit(server.url).hostname, urlsplit(server.url).port


@pytest.fixture(scope="module")
def certificate():
    """The settings of TLS for a client, and for a server that it trusts."""
    authority = trustme.CA()
    client, server = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    authority.configure_trust(client)
    authority.issue_cert("127.0.0.1").configure_cert(server)
    return client, server


@asynccontextmanager
async def loading(tls=None, **settings):
    """The URL of a server that has no rules yet."""
    server = Server(("sleep", str(DEADLINE)), Settings(listen="127.0.0.1:0", **settings))
    started = asyncio.create_task(server.start())
    try:
        yield Web("127.0.0.1:0", tls=tls).start(server)
    finally:
        started.cancel()
        await server.stop()


def test_a_server_that_is_loading_is_alive_and_not_ready():
    async def ask():
        async with loading() as url:
            health = [await asyncio.to_thread(get, url, path) for path in ("/healthz", "/readyz")]
            return *health, await asyncio.to_thread(call, url, "Evaluate", {})

    alive, ready, answer = asyncio.run(ask())
    assert alive.status == 200
    assert ready.status == 503
    assert answer.status == 503
    assert answer.json["details"][0]["debug"]["reason"] == "NOT_LOADED"


def test_a_server_with_rules_is_ready(server):
    assert get(server.url, "/healthz").status == get(server.url, "/readyz").status == 200


def test_a_token_is_needed_as_over_grpc(tmp_path):
    tokens = tmp_path / "tokens"
    tokens.write_text("someone secret\n")

    async def ask():
        async with loading(access=Access(tokens)) as url:
            headers = {}, {"authorization": "Bearer wrong"}, {"authorization": "Bearer secret"}
            return [(await asyncio.to_thread(call, url, "Evaluate", {}, **one)).status for one in headers]

    assert asyncio.run(ask()) == [401, 401, 503]


@pytest.mark.long
def test_half_open_connections_keep_nobody_out(server):
    with ExitStack() as connections:
        for _ in range(2 * MAX_CONNECTIONS):
            half = connections.enter_context(socket.create_connection(address_of(server), DEADLINE))
            half.sendall(b"POST /podlaw.v1.PolicyService/Evaluate HTTP/1.1\r\nHost: a\r\nContent-Length: 9\r\n\r\n{")
        assert call(server.url, "Evaluate", REFUSED).status == 200


@pytest.mark.long
@pytest.mark.parametrize(
    ("secure", "sent"), [(False, b""), (False, b"GET /hea"), (True, b""), (True, b"\x16\x03\x01\x02\x00\x01")]
)
def test_connections_that_arrive_together_are_limited_too(certificate, monkeypatch, secure, sent):
    monkeypatch.setattr("podlaw.http_api.connection.RECEIVE_SECONDS", HOUR)  # no connection ends because its time is up
    trusted, tls = certificate if secure else (None, None)

    async def connect():
        async with loading(tls) as url:
            await asyncio.to_thread(get, url, "/healthz", trusted)
            with ExitStack() as opened:
                address = urlsplit(url).hostname, urlsplit(url).port
                for _ in range(2 * MAX_CONNECTIONS):
                    opened.enter_context(connection := socket.create_connection(address, DEADLINE))
                    connection.sendall(sent)
                    connections.append(connection)
                assert all(await asyncio.gather(*(asyncio.to_thread(_is_closed, one) for one in connections[:4])))
                assert (await asyncio.to_thread(get, url, "/healthz", trusted)).status == 200

    connections = []
    asyncio.run(connect())


@pytest.mark.long
@pytest.mark.parametrize(
    ("path", "header", "count"), [("/metrics", "a: b", 2000), ("/healthz", "Connection: close", 1)]
)
def test_clients_that_do_not_read_keep_nobody_out(certificate, monkeypatch, path, header, count):
    """They leave answers unread, or never confirm the end of TLS."""
    monkeypatch.setattr("podlaw.http_api.connection.MAX_CONNECTIONS", 8)
    trusted, tls = certificate

    def ask(url, opened):
        connection = socket.create_connection((urlsplit(url).hostname, urlsplit(url).port), DEADLINE)
        encrypted = opened.enter_context(trusted.wrap_socket(connection, server_hostname="127.0.0.1"))
        encrypted.sendall(f"GET {path} HTTP/1.1\r\nHost: a\r\n{header}\r\n\r\n".encode() * count)
        encrypted.recv(1)

    async def connect():
        async with loading(tls) as url:
            with ExitStack() as opened:
                for _ in range(8):
                    await asyncio.to_thread(ask, url, opened)
                return (await asyncio.to_thread(get, url, "/healthz", trusted)).status

    assert asyncio.run(connect()) == 200


def _is_closed(connection):
    """Whether the server closes a connection."""
    try:
        return not connection.recv(1)
    except ConnectionResetError:
        return True
    except TimeoutError:
        return False


def test_a_connection_takes_many_requests(server):
    connection = http.client.HTTPConnection(*address_of(server), timeout=DEADLINE)
    connection.connect()
    port = connection.sock.getsockname()
    for path in ("/healthz", "/metrics", "/readyz"):
        connection.request("GET", path)
        response = connection.getresponse()
        assert response.status == 200
        assert response.read()
    assert connection.sock.getsockname() == port
    connection.close()


def test_errors_of_the_protocol_are_log_lines(caplog):
    def send(url):
        with socket.create_connection((urlsplit(url).hostname, urlsplit(url).port), DEADLINE) as connection:
            connection.sendall(b"not http\r\n\r\n")
            return connection.recv(1000)

    async def ask():
        async with loading() as url:
            return await asyncio.to_thread(send, url)

    assert asyncio.run(ask()).startswith(b"HTTP/1.1 400")
    assert [line.fields for line in caplog.records if line.message == "http"] == [
        {"message": "Invalid HTTP request received."}
    ]


@pytest.mark.long
def test_a_stop_lets_running_calls_finish():
    body = json.dumps(REFUSED).encode()
    with serving("--http", "127.0.0.1:0") as running:
        connection = http.client.HTTPConnection(*address_of(running), timeout=DEADLINE)
        connection.putrequest("POST", "/podlaw.v1.PolicyService/Evaluate")
        connection.putheader("Content-Type", "application/json")
        connection.putheader("Content-Length", str(len(body)))
        connection.putheader("Expect", "100-continue")
        connection.endheaders()
        assert connection.sock.recv(100).startswith(b"HTTP/1.1 100")  # the call has begun
        running.process.send_signal(signal.SIGTERM)
        running.wait_for("stopping")
        connection.send(body)
        assert json.loads(connection.getresponse().read())["verdict"]["code"] == 403
        connection.close()
        assert running.process.wait(DEADLINE) == 0
        events = [line["event"] for line in running.log()]
        assert events == ["loading", "serving", "prepared", "stopping", "call", "stopped"]


def test_an_address_that_is_taken(server):
    with pytest.raises(ListenError, match=r"cannot listen on 127\.0\.0\.1:\d+: another program uses this port"):
        Web(urlsplit(server.url).netloc).start(None)


@pytest.mark.parametrize("address", ["8080", "127.0.0.1", "127.0.0.1:", "127.0.0.1:99999", "[::1]:x", "a\0:1"])
def test_an_address_that_is_none(address):
    with pytest.raises(ListenError, match="cannot listen on"):
        Web(address).start(None)


def test_what_to_install_is_named(monkeypatch, capsys):
    monkeypatch.delitem(sys.modules, "podlaw.http_api.process")
    monkeypatch.setitem(sys.modules, "uvicorn", None)
    assert main(["serve", "--http", "127.0.0.1:0"]) == 2
    assert 'needs the extra "web": run `' in capsys.readouterr().err


@pytest.mark.long
def test_without_http_nothing_of_it_is_loaded():
    code = "import sys, podlaw.cli.commands.serve; print({'podlaw.http_api', 'uvicorn', 'connectrpc'} & {*sys.modules})"
    assert subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True).stdout == "set()\n"


@pytest.mark.parametrize(
    ("headers", "default_seconds"),
    [pytest.param("", 8, id="default deadline"), pytest.param("Connect-Timeout-Ms: 8000\r\n", 30, id="own deadline")],
)
@pytest.mark.parametrize("late_seconds", [0, 5])
def test_the_wait_for_a_body_counts_in_the_deadline_and_the_log(clock, headers, default_seconds, late_seconds):
    ended, seconds_left = [], []

    async def evaluate(_method, _data, _request_id, _caller, deadline):
        seconds_left.append(deadline - time.monotonic())
        return JobResult(b"{}")

    async def ask():
        server = Server(("true",), Settings(limits=Limits(30, default_seconds), observers=(ended.append,)))
        server.dispatcher.answer = evaluate
        address = urlsplit(Web("127.0.0.1:0").start(server))
        reader, writer = await asyncio.open_connection(address.hostname, address.port)
        head = "POST /podlaw.v1.PolicyService/Evaluate HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\n"
        writer.write(f"{head}{headers}Content-Length: 2\r\nExpect: 100-continue\r\n\r\n".encode())
        await reader.readuntil(b"\r\n\r\n")  # the server now waits for the body
        with clock.stopped():
            clock.advance(late_seconds)
            writer.write(b"{}")
            await reader.readline()
        writer.close()
        await server.stop()

    asyncio.run(ask())
    assert late_seconds <= ended[0].waited < late_seconds + 3
    assert 5 - late_seconds < seconds_left[0] <= 8.01 - late_seconds
