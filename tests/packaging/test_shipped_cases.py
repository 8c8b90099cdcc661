"""The cases of an installed podlaw pass, outside the checkout and against every kind of target."""

import shlex
import subprocess

import pytest

from tests.conformance import example_program
from tests.packaging.running import run
from tests.places import CASES

pytestmark = pytest.mark.wheel


@pytest.fixture
def replay(installed, request, tmp_path):
    """All cases for the wheel of the first Python; a part for the others, which have the same files."""
    is_first = request.node.callspec.indices["installed"] == 0
    files = list(CASES.glob("*.jsonl" if is_first else "statements.jsonl"))
    count = sum(len(file.read_bytes().splitlines()) for file in files)

    def check(*options):
        cases = "shipped" if is_first else "shipped/statements.jsonl"
        output = run(tmp_path, installed / "podlaw", "cases", "replay", cases, *options)
        assert output.endswith(f"{count} passed, 0 failed\n")

    return check


def test_in_this_process(replay):
    replay()


def test_with_a_program(replay, installed):
    replay("--program", shlex.join([str(installed / "podlaw"), "cases", "answer"]), "--timeout", "120")


def test_with_a_server(replay, installed, tmp_path):
    serve = ["timeout", "600", installed / "podlaw", "serve", "--listen", "127.0.0.1:0", "--workers", "1"]
    variables = {"XDG_CACHE_HOME": tmp_path}
    with subprocess.Popen(serve, cwd=tmp_path, env=variables, stdout=subprocess.PIPE, text=True) as server:
        try:
            replay("--server", server.stdout.readline().removeprefix("serving on ").strip())
        finally:
            server.terminate()


def test_the_example_program(installed, tmp_path):
    options = example_program.options(installed / "python")
    assert run(tmp_path, installed / "podlaw", "cases", "replay", "shipped", *options).endswith(" passed, 0 failed\n")
