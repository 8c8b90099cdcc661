"""The servers that tests start: what they compile, and what a test says if one dies."""

import sys

import pytest

from podlaw.engine import Policy
from podlaw.engine.caching.keys import bytecode_key
from podlaw.engine.caching.modules import Module
from tests.cluster.api_server import running
from tests.dead_servers import describe_deaths
from tests.places import SMALL_RULES
from tests.rule_folders import OVERWRITE, write
from tests.serving import serving, started, wait_until

pytestmark = pytest.mark.long

WAITS = {
    "event": lambda server: server.wait_for("serving"),
    "address": lambda server: server.address,
    "anything": lambda _: wait_until(lambda: False),
}


@pytest.mark.parametrize("wait", WAITS)
def test_a_wait_for_a_dead_server_fails_with_its_log(wait):
    with started("--no-such-option") as server, pytest.raises(AssertionError, match=r"(?s)status 2.*log.*no-such"):
        WAITS[wait](server)
    assert describe_deaths() == ""


@pytest.mark.skipif(sys.platform != "linux", reason="needs setpriv")
def test_so_does_a_wait_for_a_program_of_the_cluster(tmp_path):
    program = running(sys.executable, ["-c", "exit('port in use'.upper())"], tmp_path / "log")
    with program, pytest.raises(AssertionError, match="PORT IN USE"):
        wait_until(lambda: False)


def test_a_server_that_stops_as_told_has_not_died():
    with serving(rules=SMALL_RULES) as server:
        server.process.terminate()
        server.process.wait()
        assert server.wait_for("stopped")
        assert describe_deaths() == ""
        with pytest.raises(AssertionError, match="status 0"):
            server.wait_for("serving", 2)


@pytest.mark.parametrize("compiles_all", [False, True])
def test_the_versions_for_which_house_rules_are_compiled(tmp_path, compiles_all):
    """This is also the test in which a server compiles house rules for every version, as it does for users."""
    settings = f"# {tmp_path} keeps this apart from earlier runs\n"
    settings += "policy: house\nversion: 1.0.0\nextends: kubernetes-resources\n"
    settings += "stages: [{stage: houseDefaults, after: injection}]\n"
    folder = write(tmp_path / "house", {"policy.yaml": settings, "equal.yaml": OVERWRITE})
    with serving(rules=folder, compiles_all=compiles_all):
        policy = Policy.load(folder)

    keys = {minor: policy.rules.keys.module(Module(minor, None, "CREATE").name) for minor in policy.minors}
    compiled = tuple(minor for minor, key in keys.items() if policy.rules.cache.read(bytecode_key(key)))
    assert compiled == (policy.minors if compiles_all else (policy.default_minor,))
