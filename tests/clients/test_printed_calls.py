"""The calls on the pages about the service run as printed, and give the response below them."""

import os
import re
import shutil
import subprocess
import sys
from doctest import ELLIPSIS, OutputChecker

import pytest

from tests.places import ROOT

LANGUAGES = {
    "python": ("Python", "main.py", "python main.py"),
    "js": ("Node.js", "main.js", "node main.js"),
    "go": ("Go", "main.go", "go run ."),
}
CONDA_FORGE = [ROOT / "scripts" / "conda_forge.sh", "grpcurl=1.9.3", "jq"]
PROTOC = [ROOT / "scripts" / "conda_forge.sh", "libprotobuf"]
ENVIRONMENT = dict(os.environ)  # before fixtures move the cache folder


def examples(page, language, server):
    """Return each block of code that is followed by its output, with the addresses of the test's server."""
    text = (ROOT / "docs" / page).read_text("utf-8")
    text = text.replace("127.0.0.1:50051", server.address).replace("http://127.0.0.1:8080", server.url)
    found = re.findall(rf"```{language}\n([^`]*)```\n\n```text\n([^`]*)```", text)
    assert found
    return found


@pytest.mark.parametrize("page", ["service.md", "node-call.md", "questions.md", "tutorial.md", "../README.md"])
def test_in_python(server, capsys, monkeypatch, page):
    monkeypatch.chdir(ROOT)
    variables = {}  # an example can continue the one before it
    for code, output in examples(page, "python", server):
        exec(code, variables)  # noqa: S102 - it is our own text
        assert capsys.readouterr().out == output


def test_the_example_of_eviction_cycles(server):
    command = [sys.executable, ROOT / "examples" / "eviction_cycles.py", server.address]
    printed = subprocess.check_output(command, text=True, timeout=120)
    assert printed.splitlines() == ['0s ["MemoryPressure"] []', """30s ["MemoryPressure"] ['potato']"""]


@pytest.mark.clients
def test_in_the_shell(server):
    programs = subprocess.check_output(CONDA_FORGE, env=ENVIRONMENT, text=True).strip()
    environment = ENVIRONMENT | {"PATH": programs + os.pathsep + ENVIRONMENT["PATH"]}
    for code, output in examples("service.md", "sh", server):
        shell = ["/bin/bash", "-o", "pipefail", "-c", code]
        printed = subprocess.check_output(shell, cwd=ROOT, env=environment, text=True, timeout=120)
        assert OutputChecker().check_output(output, printed, ELLIPSIS), printed


@pytest.mark.clients
@pytest.mark.parametrize("language", LANGUAGES)
def test_with_a_freshly_generated_client(server, tmp_path, language):
    title, file, command = LANGUAGES[language]
    page = (ROOT / "docs" / "generate-a-client.md").read_text("utf-8")
    (setup,) = re.findall(rf"(?s)\nFor {title}, .*?```sh\n(.*?)```", page)
    shutil.copytree(ROOT / "proto", tmp_path / "proto")
    environment = ENVIRONMENT | {"PATH": install_programs(language, tmp_path), "PYTHONPATH": ""}

    def run(script):
        shell = ["/bin/bash", "-e", "-c", script]
        return subprocess.check_output(shell, cwd=tmp_path, env=environment, text=True, timeout=600)

    run(setup)
    shutil.copy(ROOT / "tests" / "clients" / "error_details" / file, tmp_path)
    assert run(f"{command} {server.address}").split() == ["INVALID_REQUEST", "kubernetes"]


def copy_from_installation(folder):
    """Follow the manual to get the folder `proto`."""
    page = (ROOT / "docs" / "generate-a-client.md").read_text("utf-8")
    (code,) = re.findall(r"(?s)## Get the .proto files\n.*?```python\n(.*?)```", page)
    subprocess.run([sys.executable, "-c", code], cwd=folder, check=True, timeout=60)


def test_an_installation_has_the_proto_files(tmp_path):
    copy_from_installation(tmp_path)
    copied, shipped = ({file.relative_to(top) for file in top.glob("proto/**/*.proto")} for top in (tmp_path, ROOT))
    assert copied == shipped


@pytest.mark.clients
def test_with_a_strict_typescript_client(server, tmp_path):
    page = (ROOT / "docs" / "generate-a-client.md").read_text("utf-8")
    section = page.partition("## A strict client in TypeScript")[2].partition("\n## ")[0]
    setup, command = re.findall(r"(?s)```sh\n(.*?)```", section)
    ((code, output),) = examples("generate-a-client.md", "ts", server)
    copy_from_installation(tmp_path)

    def run(script):
        shell = ["/bin/bash", "-e", "-c", script]
        options = {"cwd": tmp_path, "env": ENVIRONMENT, "text": True, "timeout": 500}
        return subprocess.run(shell, stdout=subprocess.PIPE, check=False, **options).stdout

    run(setup)
    (tmp_path / "main.ts").write_text(code)
    assert run(command) == output
    (tmp_path / "main.ts").write_text(code.replace("limitRanges", "limit_ranges"))
    assert "'limit_ranges' does not exist" in run(command)


@pytest.mark.clients
def test_the_recipe_for_maven_hides_no_library(server, tmp_path):
    page = (ROOT / "docs" / "generate-a-client.md").read_text("utf-8")
    ((project, build),) = re.findall(r"(?s)\nFor Java, .*?```xml\n(.*?)```\n\n```sh\n(.*?)```", page)
    command = f"java -cp target/classes:$(cat target/classpath) Main.java {server.address}"
    shutil.copytree(ROOT / "proto", tmp_path / "proto")
    (tmp_path / "pom.xml").write_text(project)
    shutil.copy(ROOT / "tests" / "clients" / "error_details" / "Main.java", tmp_path)

    options = {"cwd": tmp_path, "env": ENVIRONMENT, "text": True, "timeout": 500}
    subprocess.check_call(["/bin/bash", "-c", build], **options)
    assert subprocess.check_output(["/bin/bash", "-c", command], **options) == "SERVING\npod\n"
    assert [folder.name for folder in (tmp_path / "target/classes").iterdir()] == ["podlaw"]


def install_programs(language, folder):
    """Install what the page expects of a reader with this language, and return a PATH that has it."""
    if language == "python":
        subprocess.check_call([sys.executable, "-m", "venv", folder / "venv"])
        programs = str(folder / "venv" / "bin")
    elif language == "go":
        programs = subprocess.check_output(PROTOC, env=ENVIRONMENT, text=True).strip()
    else:
        return ENVIRONMENT["PATH"]
    return programs + os.pathsep + ENVIRONMENT["PATH"]
