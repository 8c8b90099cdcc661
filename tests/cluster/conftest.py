"""One API server, and one control plane, for all tests that need no flags of their own."""

import os
import subprocess
import traceback
from collections.abc import Iterator
from pathlib import Path

import pytest

from podlaw.cluster.connection import connect
from podlaw.cluster.errors import ClusterError
from tests.cluster.api_server import PROGRAMS, ApiServer, api_server
from tests.cluster.control_plane import ControlPlane, control_plane
from tests.cluster.gateway import AUTHORITY, KEY, PRIVATE, certificate, serving_gateway


@pytest.fixture(scope="package", name="api_server")
def _api_server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ApiServer]:
    with api_server(tmp_path_factory.mktemp("api-server")) as server:
        yield server


@pytest.fixture(scope="package", name="control_plane")
def _control_plane(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ControlPlane]:
    with control_plane(tmp_path_factory.mktemp("control-plane")) as cluster:
        yield cluster


@pytest.fixture
def gateway(tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.delenv("KUBERNETES_SERVICE_HOST", raising=False)
    script = b'#!/bin/sh\necho "$KUBERNETES_EXEC_INFO" >>"$HOME/runs"; echo log in >&2; printf %s "$ANSWER"; exit $1'
    files = {"ca": AUTHORITY, "crt": certificate("me"), "key": KEY, "plugin": script}
    files |= {"token": f"{PRIVATE}\r\n".encode(), "lines": f"{PRIVATE}\nmore".encode()}
    for name, content in files.items():
        (tmp_path / name).write_bytes(content)
    (tmp_path / "plugin").chmod(0o700)
    with serving_gateway(tmp_path) as gateway:
        yield gateway


@pytest.fixture(params=["podlaw", pytest.param("kubectl", marks=pytest.mark.cluster)])
def reaches(request, monkeypatch):
    def reaches(*files, context=""):
        monkeypatch.setenv("KUBECONFIG", os.pathsep.join(files))
        if request.param == "kubectl":
            command = [Path(os.environ[PROGRAMS], "kubectl"), f"--context={context}", "get", "--raw", "/version"]
            return subprocess.run(command, stdin=subprocess.DEVNULL, timeout=60, check=False).returncode == 0
        try:
            return bool(connect(context=context).version())
        except ClusterError:
            assert PRIVATE not in traceback.format_exc()
            return False

    return reaches
