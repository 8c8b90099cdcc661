"""The command line as a client of a server."""

import pytest
import trustme

from tests.server.certificates import secured, write

EXAMPLE = ("evaluate", "-f", "examples/only-limits.yaml")
BAD_AUTHORITY = "LICENSE is not a certificate: pass the server's authority to --ca, in PEM format"
BAD_CERTIFICATE = "is not a certificate, or has a different private key: pass a matching --cert and --key in PEM format"


def test_a_token_is_not_sent_without_tls(tmp_path, podlaw):
    (tmp_path / "token").write_text("s3cret")
    ran = podlaw(*EXAMPLE, "--server", "podlaw.example:1", "--token", tmp_path / "token")
    assert ran == (2, "", "podlaw: --cert, --key and --token need --ca: without it, there is no TLS\n")


@pytest.fixture
def ca(tmp_path):
    """An authority whose certificate comes with a comment, in characters beyond ASCII."""
    made = trustme.CA()
    (tmp_path / "ca").write_bytes("# Főtanúsítvány\n".encode() + made.cert_pem.bytes())
    write(made.issue_cert("127.0.0.1"), tmp_path)
    return made


@pytest.mark.long
def test_a_server_that_requires_certificates(ca, tmp_path, podlaw):
    client = tmp_path / "client"
    ca.issue_cert("ci.example").private_key_and_cert_chain_pem.write_to_path(client)
    with secured(tmp_path, "--client-ca", tmp_path / "ca") as running:
        words = (*EXAMPLE, "--server", running.address, "--ca", tmp_path / "ca")
        ran = podlaw(*words)
        assert running.address in ran.err
        assert ran.status == 2
        assert podlaw(*words, "--cert", client) == podlaw(*EXAMPLE)


@pytest.mark.long
@pytest.mark.usefixtures("ca")
def test_a_server_that_requires_tokens(tmp_path, podlaw):
    (tmp_path / "token").write_text("s3cret\n")
    (tmp_path / "tokens").write_text("ci s3cret\n")
    with secured(tmp_path, "--token-file", tmp_path / "tokens") as running:
        words = (*EXAMPLE, "--server", running.address, "--ca", tmp_path / "ca")
        ran = podlaw(*words)
        assert "a token is needed" in ran.out
        assert ran.status == 2
        assert podlaw(*words, "--token", tmp_path / "token") == podlaw(*EXAMPLE)


@pytest.mark.parametrize(
    ("files", "error"),
    [
        (("--ca", "none"), "none: No such file or directory"),
        (("--ca", "LICENSE"), BAD_AUTHORITY),
        (("--ca", "LICENSE", "--cert", "{ca}"), BAD_AUTHORITY),
        (("--ca", "{ca}", "--cert", "LICENSE"), "LICENSE " + BAD_CERTIFICATE),
        (("--token", "README.md"), "README.md is not a file with one token"),
        (("--cert", "{ca}"), "--cert, --key and --token need --ca: without it, there is no TLS"),
        (("--ca", "{ca}", "--cert", "{ca}"), "{ca} " + BAD_CERTIFICATE),
    ],
)
@pytest.mark.usefixtures("ca")
def test_files_that_cannot_be_used(files, error, tmp_path, podlaw):
    ca = tmp_path / "ca"
    ran = podlaw("evaluate", "-f", "examples", "--server", "127.0.0.1:1", *(file.format(ca=ca) for file in files))
    assert ran == (2, "", f"podlaw: {error.format(ca=ca)}\n")
