"""`upgrade` and `audit --to` start at the same version, and never pass a comparison of a guess with itself."""

import json
import re
from pathlib import Path

import pytest

from tests.builders import container, pod
from tests.mid_upgrade import MESHED, node_of

# An API server that emulates 1.33 admits this Pod, because it drops the pod-level request. One of 1.34 rejects it.
POD_LEVEL = """
apiVersion: v1
kind: ResourceQuota
metadata: {name: compute, namespace: team}
spec: {hard: {requests.cpu: "1"}}
---
apiVersion: v1
kind: Pod
metadata: {name: big, namespace: team}
spec:
  resources: {requests: {cpu: "2"}}
  containers: [{name: app, image: app, resources: {requests: {cpu: 500m}}}]
"""
both_commands = pytest.mark.parametrize("command", ["upgrade", "audit"])


@pytest.fixture
def run(podlaw, tmp_path, monkeypatch):
    """Runs a command with Nodes and a setting of some versions; returns its status, and all that it has printed."""
    monkeypatch.chdir(tmp_path)
    Path("meshed.json").write_text(json.dumps(MESHED))
    Path("plain.json").write_text(json.dumps(pod(container(limits={"cpu": "1", "memory": "1Gi"}))))
    Path("pod-level.yaml").write_text(POD_LEVEL)

    def run(command, nodes=(), setting=""):
        for minor in nodes:
            Path(f"{minor}.json").write_text(json.dumps(node_of(minor, "n")))
        if setting:
            Path("podlaw.yaml").write_text(f'kubernetes: "{setting}"')
        ran = podlaw(*command.split(), *(f"{minor}.json" for minor in nodes))
        return ran.status, " ".join((ran.out + ran.err).split())

    return run


@both_commands
@pytest.mark.parametrize(
    ("nodes", "setting", "start"),
    [
        ((), "1.38", "1.35 (the default)"),
        (("1.37",), "1.38", "1.37 (from Node n)"),
    ],
)
def test_what_is_upgraded_already_is_not_the_start(run, command, nodes, setting, start):
    status, text = run(f"{command} --to 1.38 -f meshed.json", nodes, setting)
    assert re.search(rf"{re.escape(start)} (->|and) 1.38", text)
    assert ("--from" in text) == ("default" in start)
    assert status == 1


@pytest.mark.parametrize(("command", "setting"), [("upgrade", ""), ("upgrade", "1.38"), ("audit", "1.38")])
def test_a_finished_upgrade_rejects_nothing_newly(run, command, setting):
    status, text = run(f"{command} --to 1.38 -f meshed.json", ["1.38"], setting)
    assert "all Nodes have 1.38 already" in text
    assert status == 0
    assert run(f"{command} --strict --to 1.38 -f plain.json", ["1.38"], setting)[0] == 0
    assert run(f"{command} --from 1.37 --to 1.38 -f meshed.json", ["1.38"], setting)[0] == 1


@both_commands
@pytest.mark.parametrize(("target", "setting"), [("1.34", ""), ("1.35", ""), ("1.36", ""), ("1.36", "1.36")])
def test_a_finished_upgrade_passes_a_strict_check(run, command, target, setting):
    status, text = run(f"{command} --strict --to {target} -f plain.json", [target], setting)
    assert status == 0, text


@both_commands
@pytest.mark.parametrize("kubelet", ["1.33", "1.31"])
def test_old_nodes_start_at_the_oldest_version(run, command, kubelet):
    status, text = run(f"{command} --to 1.34 -f pod-level.yaml", [kubelet])
    assert "1.33 (from Node n)" in text
    assert text.count("do not cover") == (kubelet == "1.31")
    assert status == 1


@both_commands
@pytest.mark.parametrize(
    ("target", "nodes", "setting"),
    [
        ("1.35", (), ""),
        ("1.34", (), ""),
        ("v1.35.2", (), "1.35"),
        ("1.36", ("1.36", "1.37"), ""),
        ("1.36", ("1.37",), ""),
        ("1.38", ("1.39",), ""),
        ("1.36", (), "1.37"),
    ],
)
def test_a_guess_that_is_not_older_gets_no_tick(run, command, target, nodes, setting):
    status, text = run(f"{command} --to {target} -f plain.json", nodes, setting)
    assert "✓" not in text
    assert text.count("--from") == 1
    assert status == 0
    assert run(f"{command} --strict --to {target} -f plain.json", nodes, setting)[0] == 1
    assert run(f"{command} --from 1.34 --strict --to {target} -f plain.json", nodes, setting)[0] == 0


@both_commands
@pytest.mark.parametrize(
    ("versions", "nodes", "setting"),
    [("--to 1.36", (), ""), ("--to 1.35", ("1.34",), ""), ("--to 1.35", (), "1.34"), ("--from 1.37 --to 1.36", (), "")],
)
def test_an_older_or_a_named_start_is_quiet(run, command, versions, nodes, setting):
    status, text = run(f"{command} --strict {versions} -f plain.json", nodes, setting)
    assert "--from" not in text
    assert status == 0


@pytest.mark.usefixtures("run")
@pytest.mark.parametrize("command", ["upgrade -o json", "audit -o jsonl"])
def test_programs_get_the_question_too(podlaw, command):
    assert "--from" in podlaw(*command.split(), "--to", "1.35", "-f", "plain.json").out


@pytest.mark.parametrize(
    "command",
    [
        "evaluate -f meshed.json",
        "evaluate -o json -f meshed.json",
        "explain -f meshed.json",
        "quota -f meshed.json",
        "audit -f meshed.json",
        "audit --to 1.38 -f plain.json",
        "upgrade --to 1.38 -f plain.json",
        "node --pod plain.json --node",
    ],
)
def test_a_setting_that_is_older_than_a_node_gets_a_notice(run, command):
    notice = "the settings name Kubernetes 1.36, but Node n has 1.37"
    assert run(command, ["1.37"], "1.36")[1].count(notice) == 1
    for near_miss in ("1.36", "1.35"):
        assert "the settings name" not in run(command, [near_miss], "1.36")[1]


def test_a_flag_or_the_newest_covered_version_gets_no_such_notice(run):
    assert "the settings name" not in run("evaluate --kubernetes 1.36 -f plain.json", ["1.37"], "1.36")[1]
    assert "the settings name" not in run("evaluate -f plain.json", ["1.39"], "1.38")[1]


def test_an_uncovered_kubelet_does_not_claim_the_version_of_admission(run):
    _, text = run("evaluate -f plain.json", ["1.31"])
    assert "For Kubernetes 1.34" in text
    assert "a kubelet of 1.33 stands in" in text
    assert "answers are for" not in text
