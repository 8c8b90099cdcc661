"""An OpenID Connect provider on 127.0.0.1. As in Dex, each refresh token works only once."""

import json
import ssl
import time
from base64 import urlsafe_b64encode
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, HTTPServer
from threading import Thread
from urllib.parse import parse_qsl

from tests.cluster.gateway import AUTHORITY, PRIVATE, encoded


def id_token(seconds):
    """Return a token that expires after so many seconds."""
    claims = json.dumps({"exp": int(time.time()) + seconds}).encode()
    return f"e30.{urlsafe_b64encode(claims).decode().rstrip('=')}.c2ln"


class Provider:
    """``paths`` has the path of each request, and ``clients`` says how each POST named the client."""

    def __init__(self, port):
        self.url = f"https://127.0.0.1:{port}"
        self.endpoint = f"{self.url}/token"
        self.id_token = id_token(3600)
        self.renewals = 0
        self.paths = []
        self.clients = []
        self.rotates = True
        self.wants_form = False
        self.on_renewal = lambda: None

    @property
    def refresh_token(self):
        return f"{PRIVATE}-{self.renewals if self.rotates else 0}"

    def user(self, changes=None):
        """Return a user whose ID token has expired. A change to None removes a setting."""
        config = {
            "client-id": "cli",
            "client-secret": "a/b",
            "idp-issuer-url": self.url,
            "idp-certificate-authority-data": encoded(AUTHORITY),
            "id-token": id_token(-60),
            "refresh-token": self.refresh_token,
        } | (changes or {})
        return {"auth-provider": {"name": "oidc", "config": {key: value for key, value in config.items() if value}}}


class _Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        provider = self.server.provider
        provider.paths.append(self.path)
        if self.path.startswith("/moved"):
            self._answer(302, {}, Location=self.path.removeprefix("/moved"))
        elif self.path == "/.well-known/openid-configuration":
            self._answer(200, {"token_endpoint": provider.endpoint})
        else:
            self._answer(404, "not found")

    def do_POST(self):
        provider = self.server.provider
        provider.paths.append(self.path)
        form = dict(parse_qsl(self.rfile.read(int(self.headers["Content-Length"])).decode(), keep_blank_values=True))
        provider.clients.append(self.headers["Authorization"] or (form["client_id"], form.get("client_secret")))

        if provider.wants_form and "client_id" not in form:
            self._answer(401, {"error": "invalid_client"})
        elif (form["grant_type"], form["refresh_token"]) != ("refresh_token", provider.refresh_token):
            self._answer(400, {"error": "invalid_grant", "error_description": form["refresh_token"]})
        else:
            provider.renewals += 1
            provider.on_renewal()
            successor = {"refresh_token": provider.refresh_token} if provider.rotates else {}
            self._answer(200, {"access_token": "unused", "id_token": provider.id_token, **successor})

    def _answer(self, status, body, **headers):
        data = json.dumps(body).encode()
        self.send_response(status)
        for header in {"Content-Length": len(data), "Content-Type": "application/json", **headers}.items():
            self.send_header(*header)
        self.end_headers()
        self.wfile.write(data)

    def log_message(self, *_):
        pass


@contextmanager
def serving_provider(certificate_file):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificate_file)
    with HTTPServer(("127.0.0.1", 0), _Handler) as server:
        server.socket = context.wrap_socket(server.socket, server_side=True)
        server.provider = Provider(server.server_port)
        Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield server.provider
        finally:
            server.shutdown()
