"""podlaw renews an OIDC login without ending it. Tests with the fixture ``reaches`` also run with kubectl."""

import errno
import os
import signal
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from unittest.mock import Mock

import pytest
import yaml

from podlaw.cluster.connection import connect
from podlaw.cluster.errors import ClusterError
from tests.cluster.api_server import PROGRAMS
from tests.cluster.gateway import PRIVATE, certificate, encoded
from tests.cluster.identity_provider import id_token, serving_provider
from tests.serving import DEADLINE

AUTHORITY_DATA = "idp-certificate-authority-data"


@pytest.fixture
def provider(gateway):
    with serving_provider(gateway.folder / "server.pem") as provider:
        yield provider


@pytest.fixture
def expired(gateway, provider):
    """A kubeconfig whose ID token has expired."""
    return Path(gateway.kubeconfig(provider.user()))


def saved(file):
    config = yaml.safe_load(Path(file).read_text())["users"][0]["user"]["auth-provider"]["config"]
    return config["id-token"], config["refresh-token"]


@pytest.mark.parametrize("rotates", [True, False])
def test_the_new_tokens_are_used_and_saved(gateway, provider, expired, reaches, rotates):
    provider.rotates = rotates
    assert reaches(str(expired))
    assert gateway.calls == [f"authorization: Bearer {provider.id_token}"]
    assert saved(expired) == (provider.id_token, provider.refresh_token)


def test_commands_take_turns_in_renewing(provider, expired, reaches):
    provider.id_token = id_token(-1)
    for _ in range(2):
        connect(str(expired))
        assert reaches(str(expired))
    assert provider.renewals >= 4


@pytest.mark.parametrize(("seconds", "renewals"), [(240, 0), (5, 1)])
def test_only_an_expired_token_is_renewed(gateway, provider, reaches, seconds, renewals):
    assert reaches(gateway.kubeconfig(provider.user({"id-token": id_token(seconds)})))
    assert provider.renewals == renewals


def test_a_rejected_token_is_not_renewed(gateway, provider, reaches):
    gateway.script = [(401, {})]
    assert not reaches(gateway.kubeconfig(provider.user({"id-token": id_token(3600)})))
    assert provider.paths == []


@pytest.mark.parametrize(("secret", "login"), [("a/b", b"cli:a%2Fb"), (None, b"cli:")])
def test_the_client_is_named_in_a_header_and_then_in_the_form(gateway, provider, reaches, secret, login):
    provider.wants_form = True
    assert reaches(gateway.kubeconfig(provider.user({"client-secret": secret})))
    assert provider.clients == [f"Basic {encoded(login)}", ("cli", secret)]


@pytest.mark.parametrize("path", ["/", "/moved"])
def test_other_addresses_of_the_issuer(gateway, provider, reaches, path):
    assert reaches(gateway.kubeconfig(provider.user({"idp-issuer-url": provider.url + path})))
    assert provider.renewals == 1


@pytest.mark.parametrize("authority", [None, encoded(certificate("other", "other"))], ids=["none", "another"])
@pytest.mark.filterwarnings("ignore:Unverified HTTPS")  # as an error, the warning itself would stop the request
def test_an_untrusted_provider_gets_no_request(gateway, provider, reaches, authority):
    unverified = {"certificate-authority-data": None, "insecure-skip-tls-verify": True}
    assert not reaches(gateway.kubeconfig(provider.user({AUTHORITY_DATA: authority}), unverified))
    assert provider.paths == []


def test_an_authority_in_a_file(gateway, provider, reaches):
    changes = {AUTHORITY_DATA: None, "idp-certificate-authority": str(gateway.folder / "ca")}
    assert reaches(gateway.kubeconfig(provider.user(changes)))


def test_an_authority_of_the_system(gateway, provider, reaches, monkeypatch):
    monkeypatch.setenv("SSL_CERT_FILE", str(gateway.folder / "ca"))
    assert reaches(gateway.kubeconfig(provider.user({AUTHORITY_DATA: None})))


@pytest.mark.parametrize("reaches", ["podlaw"], indirect=True)
@pytest.mark.parametrize("variable", ["REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE"])
def test_an_authority_for_the_python_client(gateway, provider, reaches, monkeypatch, variable):
    monkeypatch.delenv("REQUESTS_CA_BUNDLE", raising=False)
    monkeypatch.setenv(variable, str(gateway.folder / "missing"))
    assert not reaches(gateway.kubeconfig(provider.user({AUTHORITY_DATA: None})))
    monkeypatch.setenv(variable, str(gateway.folder / "ca"))
    assert not reaches(gateway.kubeconfig(provider.user({AUTHORITY_DATA: encoded(certificate("other", "other"))})))
    assert reaches(gateway.kubeconfig(provider.user({AUTHORITY_DATA: None})))


def test_only_the_file_that_defines_the_user_changes(gateway, provider, expired, reaches):
    first = Path(gateway.kubeconfig(name="first", context="other"))
    last = Path(gateway.kubeconfig(provider.user(), name="last"))
    before = first.read_text(), last.read_text()
    assert reaches(str(first), str(expired), str(last), context="test")
    assert saved(expired) == (provider.id_token, provider.refresh_token)
    assert (first.read_text(), last.read_text()) == before


def test_links_and_the_mode_stay(provider, expired, reaches, tmp_path):
    expired.chmod(0o640)
    (tmp_path / "hard").hardlink_to(expired)
    (tmp_path / "soft").symlink_to(expired)
    assert reaches(str(tmp_path / "soft"))
    assert saved(tmp_path / "hard") == (provider.id_token, provider.refresh_token)
    assert expired.stat().st_mode & 0o777 == 0o640
    assert list(tmp_path.glob("*.lock")) == []


HANDWRITTEN = """\ufeff# für Zoë
unknown: [yes, 010, 2027-01-01]
shared: &shared {{client-id: cli, idp-issuer-url: "{url}", idp-certificate-authority: ca}}
users:
- name: test
  user:
    auth-provider:
      config:
        {tokens}
        <<: *shared
      name: oidc
- {{name: other, user: {{auth-provider: {{config: {{id-token: a, refresh-token: b}}}}}}}}
"""
BOTH = 'id-token: "{0}"\nrefresh-token: "{1}"'
LAYOUTS = {
    "comments": ("id-token: {0} # a\nrefresh-token: '{1}' # b", 'id-token: "{0}" # a\nrefresh-token: "{1}" # b'),
    "block scalars": ("id-token: >-\n  {0}\nrefresh-token: |-\n  {1}", BOTH),
    "empty ID token": ("id-token:\nrefresh-token: {1}", BOTH),
    "no ID token": ("refresh-token: {1}", '"id-token": "{0}"\nrefresh-token: "{1}"'),
    "anchor": ("id-token: &a {0}\nrefresh-token: {1}", 'id-token: &a "{0}"\nrefresh-token: "{1}"'),
}


@pytest.mark.parametrize("line_break", ["\n", "\r\n"])
@pytest.mark.parametrize("layout", LAYOUTS)
def test_nothing_but_the_tokens_changes(gateway, provider, monkeypatch, layout, line_break):
    def content(template, token):
        tokens = template.format(token, provider.refresh_token).replace("\n", "\n        ")
        return HANDWRITTEN.format(url=provider.url, tokens=tokens).replace("\n", line_break).encode()

    monkeypatch.chdir(gateway.folder)
    before, after = LAYOUTS[layout]
    Path("users").write_bytes(content(before, id_token(-60)))
    connect(f"users{os.pathsep}{gateway.kubeconfig()}")
    assert Path("users").read_bytes() == content(after, provider.id_token)


def test_json_without_an_id_token(gateway, provider, reaches):
    file = gateway.kubeconfig(provider.user({"id-token": None}))
    assert reaches(file)
    assert saved(file) == (provider.id_token, provider.refresh_token)


@pytest.mark.parametrize(
    ("call", "code"), [("podlaw.cluster.token_store.FileIO", errno.EROFS), ("os.fsync", errno.ENOSPC)]
)
def test_no_token_is_spent_if_the_file_cannot_be_written(provider, expired, monkeypatch, call, code):
    before = expired.read_text()
    monkeypatch.setattr(call, Mock(side_effect=OSError(code, os.strerror(code))))
    with pytest.raises(ClusterError, match=r"cannot be written .* Make that file writable"):
        connect(str(expired))
    assert provider.paths == []
    assert expired.read_text() == before


def test_no_token_is_spent_while_the_file_is_locked(provider, expired, monkeypatch):
    monkeypatch.setattr("podlaw.cluster.token_store.sleep", lambda _: None)
    Path(f"{expired}.lock").touch()
    with pytest.raises(ClusterError, match="If no kubectl is running") as error:
        connect(str(expired))
    assert provider.paths == []

    Path(str(error.value).partition("delete ")[2]).unlink()
    assert connect(str(expired)).version()


def test_no_token_is_spent_from_a_pipe(provider, expired):
    with (
        subprocess.Popen(["/bin/cat", expired], stdout=subprocess.PIPE) as cat,
        pytest.raises(ClusterError, match="regular"),
    ):
        connect(f"/dev/fd/{cat.stdout.fileno()}")
    assert provider.paths == []


def test_no_token_is_spent_from_a_file_that_cannot_be_edited(provider, expired):
    expired.write_text(expired.read_text(), "utf-16")
    with pytest.raises(ClusterError, match="run `kubectl version`"):
        connect(str(expired))
    assert provider.paths == []


@pytest.mark.cluster
def test_kubectl_renews_what_podlaw_cannot_edit(provider, expired):
    expired.write_text(expired.read_text(), "utf-16")
    subprocess.run([Path(os.environ[PROGRAMS], "kubectl"), "version", "--kubeconfig", expired], timeout=60, check=True)
    assert connect(str(expired)).version()
    assert provider.renewals == 1


def test_no_token_is_sent_without_tls(provider, expired):
    provider.endpoint = provider.endpoint.replace("https", "http")
    with pytest.raises(ClusterError, match="without TLS"):
        connect(str(expired))


@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"refresh-token": f"{PRIVATE}-spent"}, r"does not renew it \(invalid_grant\). Log in again$"),
        ({"refresh-token": None}, "has no refresh-token. Log in again$"),
        ({"id-token": PRIVATE}, "is not a JSON Web Token: log in again$"),
        ({AUTHORITY_DATA: None}, "Check idp-certificate-authority in the kubeconfig$"),
    ],
)
def test_a_login_that_cannot_be_renewed(gateway, provider, changes, message):
    file = Path(gateway.kubeconfig(provider.user(changes)))
    before = file.read_text()
    with pytest.raises(ClusterError, match=message) as error:
        connect(str(file))
    assert PRIVATE not in str(error.value)
    assert file.read_text() == before


def test_a_refresh_token_is_saved_even_without_an_id_token(provider, expired):
    provider.id_token = None
    with pytest.raises(ClusterError, match="scope openid"):
        connect(str(expired))
    assert f"{PRIVATE}-1" in saved(expired)


def test_commands_that_start_together_renew_once(provider, expired):
    with ThreadPoolExecutor(3) as threads:
        list(threads.map(connect, [str(expired)] * 3))
    assert provider.paths.count("/token") == 1


def test_a_running_command_takes_the_tokens_that_another_has_saved(gateway, provider, monkeypatch):
    file = gateway.kubeconfig(provider.user({"id-token": id_token(600)}))
    running = connect(file)
    later = time.time() + 601
    monkeypatch.setattr(time, "time", lambda: later)
    connect(file)
    running.version()
    assert gateway.calls == [f"authorization: Bearer {provider.id_token}"]
    assert provider.paths.count("/token") == 1


def test_an_edit_during_the_renewal_stays(provider, expired):
    provider.on_renewal = lambda: expired.write_text(f"# new\n{expired.read_text()}")
    connect(str(expired))
    assert expired.read_text().startswith("# new\n")
    assert saved(expired) == (provider.id_token, provider.refresh_token)


def test_a_new_login_during_the_renewal_stays(gateway, provider, expired):
    provider.on_renewal = lambda: gateway.kubeconfig(provider.user({"refresh-token": "newer"}))
    connect(str(expired))
    assert "newer" in saved(expired)


@pytest.mark.long
def test_a_signal_waits_until_the_tokens_are_saved(provider, expired):
    with subprocess.Popen([sys.executable, "-m", "podlaw", "why", "--kubeconfig", expired]) as process:
        provider.on_renewal = process.terminate
        assert process.wait(DEADLINE) == -signal.SIGTERM
    assert saved(expired) == (provider.id_token, f"{PRIVATE}-1")


@pytest.mark.parametrize("reaches", ["podlaw"], indirect=True)
def test_the_authorities_of_certifi(gateway, provider, reaches, monkeypatch):
    for variable in ("REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE"):
        monkeypatch.delenv(variable, raising=False)
    assert not reaches(gateway.kubeconfig(provider.user({AUTHORITY_DATA: None})))
    monkeypatch.setattr("certifi.where", lambda: str(gateway.folder / "ca"))
    assert not reaches(gateway.kubeconfig(provider.user({AUTHORITY_DATA: encoded(certificate("other", "other"))})))
    assert reaches(gateway.kubeconfig(provider.user({AUTHORITY_DATA: None})))
