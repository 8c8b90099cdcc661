"""One folder with a rule for each entry of ``wishes.yaml``."""

import pytest

from podlaw.engine import Policy
from tests.paths.houses import house_of_wishes


@pytest.fixture(scope="session")
def wishes_folder(tmp_path_factory):
    return house_of_wishes(tmp_path_factory.mktemp("wishes"))


@pytest.fixture(scope="session")
def wishes(wishes_folder):
    return Policy.load(wishes_folder)
