"""One API server, and one control plane, for all tests that need no flags of their own."""

from collections.abc import Iterator

import pytest

from tests.cluster.api_server import ApiServer, api_server
from tests.cluster.control_plane import ControlPlane, control_plane


@pytest.fixture(scope="package", name="api_server")
def _api_server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ApiServer]:
    with api_server(tmp_path_factory.mktemp("api-server")) as server:
        yield server


@pytest.fixture(scope="package", name="control_plane")
def _control_plane(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ControlPlane]:
    with control_plane(tmp_path_factory.mktemp("control-plane")) as cluster:
        yield cluster
