"""``podlaw.testing``, and the recipe that replays cases in pytest."""

import json
import re
import subprocess
import sys

import pytest

from podlaw.engine import Policy
from podlaw.testing import CasesError, Server, read_cases, replay
from podlaw.v1 import policy_pb2 as pb
from tests.builders import container, pod
from tests.conformance.logged_calls import exchange, text, write_log
from tests.places import ROOT
from tests.rule_folders import house
from tests.serving import DEADLINE, environment, started

NO_WEB = {"name": "no web", "when": 'pod.name = "web"', "deny": "not here"}


@pytest.fixture
def log(policy, tmp_path):
    pods = [pod(container() | {"workingDir": "/root"}, name=name) for name in ("web", "api")]
    write_log(tmp_path / "cases.jsonl", policy, [exchange(policy, pb.EvaluateRequest(pod=text(one))) for one in pods])
    return tmp_path / "cases.jsonl"


def test_a_replay_returns_the_differences(log, tmp_path):
    web, api = read_cases(log)
    rules = house(tmp_path / "my-rules", NO_WEB)
    assert (replay(web), replay(web, "shipped"), replay(api, rules)) == ([], [], [])
    assert 'outcome: recorded "admitted", answered "rejected"' in replay(web, Policy.load(rules))


def test_a_case_whose_masked_value_the_rules_read_does_not_pass(log, tmp_path):
    rule = {"name": "root", "for each": {"c": "pod.spec.containers"}, "when": '(c.workingDir otherwise "") = "/root"'}
    differences = replay(read_cases(log)[0], house(tmp_path / "my-rules", rule | {"deny": "not here"}))
    assert differences == ["not checked: the rules read pod.spec.containers.workingDir, which the log has masked"]


def test_a_file_without_cases_is_an_error_instead_of_an_empty_suite(tmp_path):
    (tmp_path / "empty.jsonl").touch()
    with pytest.raises(CasesError, match=r"empty\.jsonl: is empty"):
        read_cases(tmp_path / "empty.jsonl")


@pytest.mark.parametrize("inputs", [{"pod": {"metadata": "web"}}, {"limitRanges": []}])
def test_a_case_with_an_invalid_input_is_read_and_fails(tmp_path, inputs):
    line = {"id": "a", "kubernetes": "1.35", "input": inputs, "expect": {"qosClass": "BestEffort"}}
    (tmp_path / "cases.jsonl").write_text(json.dumps(line))
    (case,) = read_cases(tmp_path / "cases.jsonl")
    assert replay(case)[0].startswith("qosClass: ")


def test_a_policy_version_needs_a_server(podlaw, log):
    ran = podlaw("cases", "replay", log, "--policy", "1.0.0")
    assert "--policy needs --server" in ran.err
    assert ran.status == 2


@pytest.mark.long
def test_a_replay_against_a_server_chooses_the_version(podlaw, policy, log, tmp_path):
    web, api = read_cases(log)
    with started("--also-rules", house(tmp_path / "my-rules", NO_WEB)) as server:
        server.wait_for("serving")
        new = Server(server.address, policy="1.0.0")
        assert 'outcome: recorded "admitted", answered "rejected"' in replay(web, new)
        assert replay(api, new) == []
        assert replay(web, Server(server.address)) == []
        with pytest.raises(OSError, match=f"does not have the policy '3': choose from {policy.version}, 1.0.0"):
            replay(web, Server(server.address, policy="3"))

        ran = podlaw("cases", "replay", log, "--server", server.address, "--policy", "^1")
        assert "2 requests replayed, 1 answered differently\n     1 now rejected" in ran.out
        assert podlaw("cases", "replay", log, "--server", server.address, "--policy", "3").status == 2


@pytest.mark.long
def test_the_recipe_has_one_test_for_each_case(log, tmp_path):
    house(log.parent / "my-rules", NO_WEB)
    recipe = re.search("```python\n(.*?)```", (ROOT / "docs" / "conformance.md").read_text("utf-8"), re.DOTALL)[1]
    (tmp_path / "test_cases.py").write_text(recipe)
    command = sys.executable, "-m", "pytest", "-q"
    ran = subprocess.run(
        command, cwd=tmp_path, env=environment(), capture_output=True, text=True, timeout=DEADLINE, check=False
    )
    assert "1 failed, 1 passed" in ran.stdout
    assert re.search("title='Pod .*web'", ran.stdout)
    assert 'outcome: recorded "admitted", answered "rejected"' in ran.stdout
