"""``podlaw serve``: which options go together. What the server does is tested in ``tests/server``."""

import pytest


@pytest.mark.parametrize(
    ("options", "told"),
    [
        (["--listen", "0.0.0.0:0"], "anyone who reaches 0.0.0.0:0 could call"),
        (["--listen", "0.0.0.0:0", "--token-file", "tokens"], "tokens could be read"),
        (["--tls-cert", "tokens"], "--tls-cert and --tls-key belong together"),
        (["--client-ca", "tokens"], "--client-ca needs --tls-cert"),
        (["--client", "a"], "--client needs --client-ca"),
        (["--http", "0.0.0.0:0"], "anyone who reaches 0.0.0.0:0 could call"),
        (["--http", "0.0.0.0:0", "--token-file", "tokens"], "tokens could be read"),
        (["--token-file", "missing"], "No such file"),
        (["--token-file", "broken"], "line 1 is not a name and a token"),
        (["--tls-cert", "tokens", "--tls-key", "tokens"], "tokens is not a certificate in PEM format"),
    ],
)
def test_what_does_not_start(podlaw, tmp_path, options, told):
    (tmp_path / "tokens").write_text("ci s3cret\n")
    (tmp_path / "broken").write_text("s3cret\n")
    options = [tmp_path / one if (tmp_path / one).exists() or one == "missing" else one for one in options]
    ran = podlaw("serve", *options)
    assert ran.out == ""
    assert ran.status == 2
    assert told in ran.err
    assert "s3cret" not in ran.err
