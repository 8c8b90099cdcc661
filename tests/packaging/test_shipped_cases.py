"""The cases of an installed podlaw pass, outside the checkout and against every kind of target."""

import shlex
import subprocess

import pytest

from tests.conformance import example_program
from tests.packaging.running import run
from tests.places import CASES

pytestmark = pytest.mark.wheel


def replay(programs, folder, *options, file="statements.jsonl"):
    """Replay one file of the installed cases, or all of them."""
    cases = [line for each in CASES.glob(file or "*.jsonl") for line in each.read_bytes().splitlines()]
    unchecked = sum(b'"may-be-unchecked"' in case for case in cases)
    output = run(folder, programs / "podlaw", "cases", "replay", f"shipped/{file}" if file else "shipped", *options)
    assert output.endswith(f"{len(cases)} passed, 0 failed" + (f"; {unchecked} not checked\n" if unchecked else "\n"))


def test_every_installation_has_cases(installed, tmp_path):
    replay(installed, tmp_path)


@pytest.mark.slowest
def test_all_cases(first_installed, tmp_path):
    replay(first_installed, tmp_path, file="")


@pytest.mark.slowest
def test_with_a_program(first_installed, tmp_path):
    program = shlex.join([str(first_installed / "podlaw"), "cases", "answer"])
    replay(first_installed, tmp_path, "--program", program, "--timeout", "120")


@pytest.mark.slowest
def test_with_a_server(first_installed, tmp_path):
    serve = [first_installed / "podlaw", "serve", "--listen", "127.0.0.1:0", "--workers", "1"]
    variables = {"XDG_CACHE_HOME": tmp_path.parent / "served"}
    with subprocess.Popen(serve, cwd=tmp_path, env=variables, stdout=subprocess.PIPE, text=True) as server:
        try:
            replay(first_installed, tmp_path, "--server", server.stdout.readline().removeprefix("serving on ").strip())
        finally:
            server.terminate()


@pytest.mark.slowest
def test_the_example_program(first_installed, tmp_path):
    options = example_program.options(first_installed / "python")
    output = run(tmp_path, first_installed / "podlaw", "cases", "replay", "shipped", *options)
    assert output.endswith(" passed, 0 failed\n")
