"""One guest for all tests with a real kubelet, and a new one after each failure."""

import shutil
import tempfile
from pathlib import Path

import pytest

from tests.kubelet.guest import guest as started
from tests.kubelet.pods import SURROUNDINGS

RUNNING = pytest.StashKey()


def spoil_guest(item):
    if guest := item.config.stash.get(RUNNING, None):
        guest.is_spoiled = True


def pytest_runtest_makereport(item, call):
    if call.excinfo and not call.excinfo.errisinstance(pytest.skip.Exception):
        spoil_guest(item)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_teardown(item):
    """After a failure, end all fixtures, so that those of the class and the module prepare the new guest too."""
    try:
        return (yield)
    except BaseException:
        spoil_guest(item)
        raise
    finally:
        guest = item.config.stash.get(RUNNING, None)
        if guest and guest.is_spoiled:
            item.session._setupstate.teardown_exact(None)  # noqa: SLF001 - pytest has no public way


@pytest.fixture(scope="session")
def running_guest(pytestconfig):
    """The folder with the logs stays if a test fails."""
    folder = Path(tempfile.mkdtemp(prefix="guest-"))
    with started(folder) as guest:
        guest.cluster.apply(*SURROUNDINGS)
        pytestconfig.stash[RUNNING] = guest
        yield guest
        del pytestconfig.stash[RUNNING]
    for disk in folder.glob("*.img"):
        disk.unlink()
    if not guest.is_spoiled:
        shutil.rmtree(folder)


@pytest.fixture(scope="class")
def guest(running_guest):
    """The guest without Pods. The tests of one class share what runs on it."""
    running_guest.clear()
    return running_guest
