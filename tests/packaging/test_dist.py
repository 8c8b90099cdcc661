"""The files of `make dist`, and the install commands of the manual as they are printed."""

import os
import shutil
import sys
from pathlib import Path

import pytest

from tests.packaging.running import COMPILERS, PYTHONS, install_commands, released, run
from tests.places import ROOT

pytestmark = pytest.mark.wheel

USERS_CACHE = os.environ.get("XDG_CACHE_HOME", "")  # before fixtures move it


def assert_answers(program):
    files = ROOT / "examples/ratio-nine.yaml", ROOT / "examples/limit-range.yaml"
    output = run(program.parent, program, "evaluate", "-o", "json", "-f", *files, status=1)
    assert "provided ratio is 9.000000" in output


@pytest.mark.parametrize(
    ("pattern", "content", "licence"),
    [
        ("podlaw-*.tar.gz", "policy.yaml", "Apache License"),
        ("podlaw-*.whl", "policy.yaml", "Apache License"),
        ("podlaw_client-*.tar.gz", "policy_pb2.py", "Apache License"),
        ("podlaw_client-*.whl", "policy_pb2.py", "Apache License"),
        ("podlaw-*.tgz", "Chart.yaml", "Apache License"),
        ("durable_rules-*.whl", "durable_rules_engine*.so", "MIT License"),
    ],
)
def test_each_file_has_its_code_and_its_licence(tmp_path, pattern, content, licence):
    if pattern.endswith(".whl"):
        shutil.unpack_archive(released(pattern), tmp_path, "zip")
    else:
        shutil.unpack_archive(released(pattern), tmp_path)
    assert list(tmp_path.rglob(content))
    assert any(licence in file.read_text() for file in tmp_path.rglob("LICENSE"))


@pytest.mark.slowest
def test_the_wheels_install_without_a_compiler(tmp_path):
    (command,) = (command for command in install_commands() if "dist/" in command)
    run(tmp_path, sys.executable, "-m", "venv", tmp_path)
    path = f"{tmp_path}/bin:{os.environ['PATH']}"
    run(ROOT, "sh", "-c", command, PATH=path, CC="false", CXX="false", PIP_NO_CACHE_DIR="1")
    assert_answers(tmp_path / "bin/podlaw")


@pytest.mark.slowest
@pytest.mark.parametrize("compiler", COMPILERS, ids=os.path.basename)
@pytest.mark.parametrize("command", [command for command in install_commands() if "dist/" not in command])
def test_a_command_that_compiles_the_engine(tmp_path, command, compiler):
    programs = tmp_path / "bin"
    run(tmp_path, PYTHONS[0], "-m", "venv", tmp_path)
    if "pipx" in command:
        run(tmp_path, programs / "pip", "install", "--no-compile", "pipx")
    variables = {
        "PATH": f"{programs}:{Path(sys.executable).parent}:{os.environ['PATH']}",
        "CC": compiler,
        "XDG_CACHE_HOME": tmp_path / "cache",  # the user's cache could hold a build
        "XDG_DATA_HOME": tmp_path / "data",
        "PIPX_HOME": tmp_path / "pipx",
        "PIPX_BIN_DIR": programs,
        "UV_TOOL_BIN_DIR": programs,
        "UV_PYTHON": PYTHONS[0],
    }
    if "--python 3.14" in command:  # uv would download it
        python = run(ROOT, "scripts/conda_forge.sh", "python=3.14", XDG_CACHE_HOME=USERS_CACHE).strip()
        variables["PATH"] += f":{python}"
    run(ROOT, "sh", "-c", command, **variables)
    assert_answers(programs / "podlaw")
    if "[cluster,web]" in command:
        run(tmp_path, (programs / "podlaw").resolve().with_name("python"), "-c", "import kubernetes, starlette")
