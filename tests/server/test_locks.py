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


def reload(folder, served, locks=Locks.ENFORCE):
    (version,), _ = load_versions([folder], [served.files], locks, locked_by=[served.locked_by])
    return version


def test_a_folder_that_was_locked_does_not_reload_without_its_lock(folder):
    (served,), _ = load_versions([folder], [])
    (folder / "policy.lock").unlink()
    with pytest.raises(PolicyError, match=r"policy\.lock.* is missing, but the rules in use had one"):
        reload(folder, served)
    assert reload(folder, served, Locks.IGNORE).files == served.files
    assert reload(lock(folder), served).files == served.files


def test_a_folder_that_never_had_a_lock_reloads_without_one(folder):
    (folder / "policy.lock").unlink()
    (served,), _ = load_versions([folder], [])
    assert reload(write(folder, files("1.0.0", highest=50)), served).files != served.files


def test_the_lock_of_an_extended_folder_does_not_replace_a_lost_one(chain):
    _, _, team = chain
    (served,), _ = load_versions([lock(team)], [])
    (team / "policy.lock").unlink()
    with pytest.raises(PolicyError, match=r"team.policy\.lock.* is missing"):
        reload(team, served)


def test_an_extended_folder_cannot_lose_its_lock_unless_the_served_one_has_its_own(chain):
    company, _, team = chain
    (served,), _ = load_versions([team], [])
    (company / "policy.lock").unlink()
    with pytest.raises(PolicyError, match=r"company.policy\.lock.* is missing"):
        reload(team, served)
    assert reload(lock(team), served).files == served.files


def test_a_folder_still_needs_its_lock_after_another_has_reloaded(tmp_path):
    first, second = (lock(write(tmp_path / version, files(version, highest=100))) for version in ("1.0.0", "2.0.0"))
    served, _ = load_versions([first, second], [])
    (first / "policy.lock").unlink()
    for version in ("3.0.0", "4.0.0"):
        lock(write(second, files(version, highest=50)))
        served, (problem,) = load_versions(
            [first, second], [one.files for one in served], locked_by=[one.locked_by for one in served]
        )
        assert [one.policy.version for one in served] == ["1.0.0", version]
        assert "the lock file is missing" in problem.message


@pytest.mark.long
def test_a_half_copied_folder_drops_no_house_rule(podlaw, tmp_path):
    folder = tmp_path / "house"
    podlaw("rules", "init", folder, "--only", "max-limits")
    whole = {file.name: file.read_text() for file in lock(folder).iterdir() if file.is_file()}
    text = "{kind: Pod, spec: {containers: [{name: app, image: app, resources: {limits: {memory: 1Ti}}}]}}"
    request = pb.EvaluateRequest(pod=pb.KubernetesObject(text=text))
    with started(rules=folder) as server, server.channel() as channel:
        for name in sorted(whole.keys() - {"policy.yaml"}, key=lambda name: name != "policy.lock"):
            (folder / name).unlink()
        assert "the lock file is missing" in server.wait_for("rules not loaded")[0]["message"]
        assert PolicyServiceStub(channel).Evaluate(request, timeout=DEADLINE).outcome == pb.ADMISSION_REJECTED
        write(folder, whole)
        assert server.wait_for("serving", 2)[1]["houseRules"] > 0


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
