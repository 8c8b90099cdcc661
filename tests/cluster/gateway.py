"""A server with TLS on 127.0.0.1 that notes who calls, and a proxy that leads only to it."""

import json
import select
import socket
import ssl
from base64 import b64encode
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from http.client import parse_headers
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from ipaddress import ip_address
from socketserver import StreamRequestHandler
from threading import Thread

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

from tests.serving import DEADLINE

_KEY = ec.generate_private_key(ec.SECP256R1())
KEY = _KEY.private_bytes(serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())


def certificate(name, issuer="authority"):
    """A certificate as older clusters have them: without key identifiers."""
    now, names = datetime.now(UTC), [x509.Name.from_rfc4514_string(f"CN={text}") for text in (issuer, name)]
    hosts = x509.SubjectAlternativeName([x509.IPAddress(ip_address("127.0.0.1")), x509.DNSName("api.test")])
    builder = x509.CertificateBuilder(*names, _KEY.public_key(), x509.random_serial_number())
    builder = builder.not_valid_before(now - timedelta(1)).not_valid_after(now + timedelta(1))
    extension = x509.BasicConstraints(ca=True, path_length=None) if name == issuer else hosts
    signed = builder.add_extension(extension, critical=False).sign(_KEY, hashes.SHA256())
    return signed.public_bytes(serialization.Encoding.PEM)


AUTHORITY = certificate("authority")
PRIVATE = "nobody-may-see-this"


def encoded(data):
    return b64encode(data).decode()


class Gateway:
    """``script`` has the next answers: a status, a body and headers. ``calls`` and ``paths`` are what arrived."""

    def __init__(self, folder):
        self.folder, self.script, self.calls, self.paths = folder, [], [], []
        self.port = self.proxy_port = 0

    def kubeconfig(self, user=None, cluster=None, name="config", context="test", current=None):
        base = {"server": f"https://127.0.0.1:{self.port}", "certificate-authority-data": encoded(AUTHORITY)}
        config = {
            "current-context": context if current is None else current,
            "clusters": [{"name": context, "cluster": base | (cluster or {})}],
            "users": [{"name": context, "user": user or {"token": name}}],
            "contexts": [{"name": context, "context": {"cluster": context, "user": context}}],
        }
        (self.folder / name).write_text(json.dumps(config).replace("PROXY", f"127.0.0.1:{self.proxy_port}"))
        return str(self.folder / name)


class _Api(BaseHTTPRequestHandler):
    def do_GET(self):
        state = self.server.gateway
        pairs = [(name.lower(), value) for name, value in self.headers.items()]
        state.calls += sorted(f"{name}: {value}" for name, value in pairs if name.startswith(("auth", "impersonate")))
        if peer := self.connection.getpeercert():
            state.calls.append(f"certificate: {peer['subject'][0][0][1]}")
        state.paths.append(self.path)
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        answer = state.script.pop(0) if state.script else (200, {"gitVersion": "v1.35.4"})
        if isinstance(answer, bytes):  # all that is sent before the connection closes
            self.wfile.write(answer)
            return
        status, body, *headers = answer
        data = body if isinstance(body, bytes) else json.dumps(body).encode()
        self.send_response(status)
        for header in (("Content-Length", len(data)), ("Content-Type", "application/json"), *headers):
            self.send_header(*header)
        self.end_headers()
        self.wfile.write(data)

    def do_POST(self):
        self.do_GET()

    def log_message(self, *_):
        pass


class _Proxy(StreamRequestHandler):
    def handle(self):
        state, read, write = self.server.gateway, self.rfile.read, self.wfile.write
        if read(1) == b"\5":  # RFC 1928 and 1929, for an IPv4 address
            read(read(1)[0])
            write(b"\5\2")
            state.calls.append(f"socks: {read(read(2)[1]).decode()} {read(read(1)[0]).decode()}")
            write(b"\1\0")
            write(b"\5\0" + read(10)[2:])
        else:
            self.rfile.readline()
            state.calls.append(f"proxy: {parse_headers(self.rfile)['Proxy-Authorization']}")
            write(b"HTTP/1.1 200 OK\r\n\r\n")
        with socket.create_connection(("127.0.0.1", state.port)) as server:
            other = {server: self.connection, self.connection: server}
            while (ready := select.select(other, (), (), DEADLINE)[0]) and (data := ready[0].recv(65536)):
                other[ready[0]].sendall(data)


@contextmanager
def serving_gateway(folder):
    state = Gateway(folder)
    (folder / "server.pem").write_bytes(certificate("server") + KEY)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(folder / "server.pem")
    context.load_verify_locations(cadata=AUTHORITY.decode())
    context.verify_mode = ssl.CERT_OPTIONAL
    with ThreadingHTTPServer(("127.0.0.1", 0), _Api) as api, ThreadingHTTPServer(("127.0.0.1", 0), _Proxy) as proxy:
        api.socket = context.wrap_socket(api.socket, server_side=True)
        state.port, state.proxy_port = api.server_port, proxy.server_port
        for server in (api, proxy):
            server.gateway = state
            Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield state
        finally:
            api.shutdown()
            proxy.shutdown()
