"""One guest for all tests with a real kubelet."""

import shutil
import tempfile
from pathlib import Path

import pytest

from tests.kubelet.guest import guest as started
from tests.kubelet.pods import SURROUNDINGS


@pytest.fixture(scope="session")
def running_guest(request):
    """The folder with the logs stays if a test fails."""
    folder = Path(tempfile.mkdtemp(prefix="guest-"))
    with started(folder) as guest:
        guest.cluster.apply(*SURROUNDINGS)
        yield guest
    for disk in folder.glob("*.img"):
        disk.unlink()
    if not request.session.testsfailed:
        shutil.rmtree(folder)


@pytest.fixture(scope="class")
def guest(running_guest):
    """The guest without Pods. The tests of one class share what runs on it."""
    running_guest.clear()
    return running_guest
