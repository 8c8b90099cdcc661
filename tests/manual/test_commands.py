"""Each command that the manual prints runs, and ends with the status that statuses.yaml has for it."""

import os
import re
import subprocess
import sys
from contextlib import ExitStack, contextmanager
from pathlib import Path

import pytest
import yaml

from tests.chart.helm import CHART, helm
from tests.cluster.api_server import free_ports
from tests.manual.printed import PAGES, commands_on
from tests.manual.reader import cluster_of_reader, write_folder
from tests.places import ROOT
from tests.serving import DEADLINE, environment

STATUSES = yaml.safe_load(Path(__file__).with_name("statuses.yaml").read_bytes())
SERVER = re.compile(r"podlaw (serve|ui)\b|node \S+/server\.js")
JQ = [ROOT / "scripts" / "conda_forge.sh", "jq"]
ENVIRONMENT = dict(os.environ)  # before fixtures move the cache folder


def pages_with(place):
    return [page for page, places in STATUSES.items() if place in places]


@pytest.mark.parametrize("page", PAGES)
def test_each_command_has_a_status(page):
    listed = [command for commands in STATUSES.get(page, {}).values() for command in commands]
    assert sorted(listed) == sorted(set(commands_on(page))), "update tests/manual/statuses.yaml"


def test_only_existing_pages_and_known_places_are_listed():
    assert STATUSES.keys() <= set(PAGES)
    places = {place for of_page in STATUSES.values() for place in of_page}
    assert places == {"long", "clients", "cluster", "elsewhere", "nowhere"}


@pytest.mark.parametrize("page", pages_with("elsewhere"))
def test_the_other_tests_exist(page):
    for test in STATUSES[page]["elsewhere"].values():
        file, _, name = test.partition("::")
        assert name in (ROOT / file).read_text("utf-8")


@pytest.mark.long
@pytest.mark.parametrize("page", pages_with("long"))
def test_commands_that_need_only_files(page, tmp_path):
    follow(page, "long", tmp_path, environment())


@pytest.mark.clients
@pytest.mark.parametrize("page", pages_with("clients"))
def test_commands_that_need_node(page, tmp_path):
    follow(page, "clients", tmp_path, environment())


@pytest.mark.cluster
@pytest.mark.parametrize("page", pages_with("cluster"))
def test_commands_that_need_a_cluster(page, tmp_path, tmp_path_factory):
    jq = subprocess.check_output(JQ, env=ENVIRONMENT, text=True).strip()
    with cluster_of_reader(tmp_path_factory.mktemp("cluster"), tmp_path / "audit.log") as (cluster, kubeconfig):
        if page == "docs/webhook.md":  # it continues the installation of another page
            installed = helm(
                "install", "-n=podlaw", "--create-namespace", f"--kubeconfig={kubeconfig}", "podlaw", CHART
            )
            assert installed.returncode == 0, installed.stderr
        path = os.pathsep.join([str(cluster.programs), jq, os.environ["PATH"]])
        follow(page, "cluster", tmp_path, environment() | {"KUBECONFIG": str(kubeconfig), "PATH": path})


def follow(page, place, folder, variables):
    """Run the commands of one place in the order of the page, so that each sees the files of those before it."""
    statuses = STATUSES[page][place]
    commands = [command for command in commands_on(page) if command in statuses]
    write_folder(folder, commands)
    path = os.pathsep.join([str(Path(sys.executable).parent), variables["PATH"]])
    options = {"cwd": folder, "env": variables | {"PATH": path, "BROWSER": "true"}, "text": True}
    ports = free_ports(2)

    with ExitStack() as server:
        for command in commands:
            line = adapted(command, *ports)
            if SERVER.match(command):
                server.close()
                server.enter_context(serving(line, statuses[command], options))
            else:
                run(line, statuses[command], options)


def run(line, expected, options):
    status, text = expected if isinstance(expected, list) else (expected, "")
    ran = subprocess.run(shell(line), capture_output=True, timeout=DEADLINE, check=False, **options)
    assert ran.returncode == status, f"{line}\n{ran.stdout}{ran.stderr}"
    assert text in ran.stdout
    assert "podlaw: crashed" not in ran.stderr, ran.stderr  # it has the same status as bad input


def adapted(command, port, http_port):
    """Return a command with free ports of this machine, and with a commit in place of the word COMMIT."""
    if command.startswith(("podlaw serve", "podlaw ui")) and "--listen" not in command:
        command += " --listen 127.0.0.1:50051"
    command = re.sub(r"[\d.]+:50051", f"127.0.0.1:{port}", command)
    return command.replace(":8080", f":{http_port}").replace("COMMIT", "HEAD")


def shell(line):
    return ["/bin/bash", "-o", "pipefail", "-c", line]


@contextmanager
def serving(line, status, options):
    """Run a server, which must print its address, until the end of the block. Then it must end with the status."""
    with subprocess.Popen(shell(f"exec {line}"), stdout=subprocess.PIPE, **options) as process:
        try:
            assert "127.0.0.1:" in process.stdout.readline(), line
            yield
        finally:
            process.terminate()
    assert process.returncode == status, line
