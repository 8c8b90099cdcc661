"""A server enforces the lock file of a folder without being asked to."""

import re
import shlex

import pytest

from podlaw.engine import Policy, PolicyError
from podlaw.server.jobs import Locks
from podlaw.server.policy_versions import load_versions
from podlaw.server.rule_watcher import read_folder
from podlaw.v1 import policy_pb2 as pb
from podlaw.v1.policy_pb2_grpc import PolicyServiceStub
from tests.rule_folders import edit as edit_file
from tests.rule_folders import files, lock, write
from tests.serving import DEADLINE, started


@pytest.fixture
def folder(tmp_path):
    return lock(write(tmp_path, files("1.0.0", highest=100)))


def served_digest(folder, locks=Locks.ENFORCE):
    (version,), problems = load_versions([folder], [], locks)
    assert not problems
    return version.policy.digest


@pytest.mark.parametrize(
    ("edit", "message"),
    [
        (files("1.0.0", highest=50), "rule set priority differs .* raise the version of the policy and of rule set"),
        (files("2.0.0", highest=50), "to keep the change, run `podlaw rules check .* --lock`"),
        ({"policy.lock": "{"}, "the lock file is damaged"),
        ({"policy.lock": ""}, "the lock file is damaged"),
    ],
)
def test_a_mismatch_stops_the_start(folder, edit, message):
    with pytest.raises(PolicyError, match=message):
        served_digest(write(folder, edit))


def test_a_matching_or_missing_lock_stops_nothing(folder):
    assert served_digest(folder) == Policy.load(folder).digest
    (folder / "policy.lock").unlink()
    assert served_digest(folder) == Policy.load(folder).digest
    with pytest.raises(PolicyError, match="the lock file is missing"):
        served_digest(folder, Locks.REQUIRE)


def test_the_page_shows_the_edits_of_a_locked_folder(folder):
    write(folder, files("1.0.0", highest=50))
    assert served_digest(folder, Locks.IGNORE) == Policy.load(folder).digest


@pytest.fixture
def chain(podlaw, tmp_path):
    """A locked folder with a starter rule, a folder that extends it, and one that extends that."""
    company = tmp_path / "company"
    podlaw("rules", "init", company, "--only", "max-limits")
    for name, extended in (("unit", "company"), ("team", "unit")):
        write(tmp_path / name, {"policy.yaml": f"policy: {name}\nversion: 1.0.0\nextends: ../{extended}\n"})
    return lock(company), tmp_path / "unit", tmp_path / "team"


def test_the_lock_of_an_extended_folder_holds_for_a_folder_without_one(podlaw, chain):
    company, _, team = chain
    before = served_digest(team)
    with pytest.raises(PolicyError, match=r"team.policy\.lock.* is missing"):
        served_digest(team, Locks.REQUIRE)

    edit_file(company / "parameters.yaml", "16Gi", "32Gi")
    with pytest.raises(PolicyError, match="rule set house-parameters differs") as refusal:
        served_digest(team)
    assert served_digest(team, Locks.IGNORE) != before

    for name in ("parameters.yaml", "policy.yaml"):
        edit_file(company / name, "version: 1.0.0", "version: 2.0.0")
    refused = read_folder(team).state
    assert podlaw(*shlex.split(re.search("`podlaw (.+?)`", str(refusal.value))[1])).status == 0
    assert read_folder(team).state != refused  # so a server reloads
    assert served_digest(team) != before


def test_a_folder_with_a_lock_names_the_command_for_a_new_version_after_an_inherited_edit(chain):
    company, _, team = chain
    lock(team)
    edit_file(company / "parameters.yaml", "16Gi", "32Gi")
    with pytest.raises(PolicyError, match=r"raise the version of the policy .* `podlaw rules check .*team --lock`"):
        served_digest(team)


@pytest.mark.long
def test_a_reload_keeps_the_last_rules_until_the_new_version_is_recorded(podlaw, folder):
    request = pb.EvaluateRequest(pod=pb.KubernetesObject(text="{kind: Pod, spec: {priority: 70}}"))
    with started(rules=folder) as server, server.channel() as channel:
        stub = PolicyServiceStub(channel)
        write(folder, files("1.0.0", highest=50))
        message = server.wait_for("rules not loaded")[0]["message"]
        assert stub.Evaluate(request, timeout=DEADLINE).outcome == pb.ADMISSION_ADMITTED

        write(folder, files("2.0.0", highest=50))
        assert podlaw(*shlex.split(re.search("`podlaw (.+?)`", message)[1])).status == 0
        server.wait_for("serving", 2)
        response = stub.Evaluate(request, timeout=DEADLINE)
    assert (response.outcome, response.verdict.policy_version) == (pb.ADMISSION_REJECTED, "2.0.0")
