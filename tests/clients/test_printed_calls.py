"""The calls on the pages about the service run as printed, and give the response below them."""

import os
import re
import subprocess
from doctest import ELLIPSIS, OutputChecker

import pytest

from tests.places import ROOT

PAGES = ("service.md", "node-call.md")
CONDA_FORGE = [ROOT / "scripts" / "conda_forge.sh", "grpcurl=1.9.3", "jq"]
ENVIRONMENT = dict(os.environ)  # before fixtures move the cache folder


def examples(page, language, server):
    """Return each block of code that is followed by its output, with the addresses of the test's server."""
    text = (ROOT / "docs" / page).read_text("utf-8")
    text = text.replace("127.0.0.1:50051", server.address).replace("http://127.0.0.1:8080", server.url)
    found = re.findall(rf"```{language}\n([^`]*)```\n\n```text\n([^`]*)```", text)
    assert found
    return found


@pytest.mark.parametrize("page", [*PAGES, "tutorial.md", "../README.md"])
def test_in_python(server, capsys, monkeypatch, page):
    monkeypatch.chdir(ROOT)
    for code, output in examples(page, "python", server):
        exec(code, {})  # noqa: S102 - it is our own text
        assert capsys.readouterr().out == output


@pytest.mark.clients
@pytest.mark.parametrize("page", PAGES)
def test_in_the_shell(server, page):
    programs = subprocess.check_output(CONDA_FORGE, env=ENVIRONMENT, text=True).strip()
    environment = ENVIRONMENT | {"PATH": programs + os.pathsep + ENVIRONMENT["PATH"]}
    for code, output in examples(page, "sh", server):
        shell = ["/bin/bash", "-o", "pipefail", "-c", code]
        printed = subprocess.check_output(shell, cwd=ROOT, env=environment, text=True, timeout=120)
        assert OutputChecker().check_output(output, printed, ELLIPSIS), printed
