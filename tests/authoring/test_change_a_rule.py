"""The page that follows one change from its files to a server works as printed."""

import re
import shlex
import shutil
import textwrap

import pytest

from podlaw.authoring.policy_tests import run_tests
from podlaw.engine import Policy
from tests.places import ROOT
from tests.rule_folders import edit, write
from tests.serving import started

PAGE = (ROOT / "docs" / "change-a-rule.md").read_text("utf-8")


def blocks(language):
    return re.findall(f"```{language}\n(.*?)```", PAGE, re.DOTALL)


def test_the_files_on_the_page_are_those_of_the_example():
    folder = ROOT / "examples" / "qos-by-memory"
    assert blocks("yaml") == [(folder / f"{name}.yaml").read_text() for name in ("policy", "class", "tests")]


@pytest.mark.long
@pytest.mark.slowest
def test_the_steps_work_in_their_order(podlaw, tmp_path, monkeypatch, capsys):
    (tmp_path / "examples").symlink_to(ROOT / "examples")
    monkeypatch.chdir(tmp_path)
    shutil.copytree(*re.search(r"\$ cp -r (\S+) (\S+)", PAGE).groups())
    statuses = []
    for command, output in re.findall(r"^ {4}\$ podlaw (.+)\n((?: {4}.*\n)+)", PAGE, re.MULTILINE):
        ran = podlaw(*shlex.split(command))
        statuses.append(ran.status)
        assert "changes Kubernetes' rules: qosClassOf" in ran.err
        for part in textwrap.dedent(output).split("...\n"):
            assert part in ran.err + ran.out
    assert statuses == [0, 0, 0, 0, 1]

    with started(*re.search("podlaw serve (.+)", PAGE)[1].split()) as server:
        server.wait_for("serving")
        exec(blocks("python")[0].replace("127.0.0.1:50051", server.address), {})  # noqa: S102 - it is our own text
        assert [line["changes"] for line in server.log("simulation")] == ["qosClassOf"]
    assert capsys.readouterr().out == "Burstable\nGuaranteed\n"

    edit(tmp_path / "my-qos" / "class.yaml", "!=", "<")
    ran = podlaw("rules", "check", "my-qos", "--locked")
    assert ran.out.count("raise its version above 1.0.0") == 2
    assert ran.status == 1


@pytest.mark.long
def test_the_test_of_a_protected_pod_passes_only_with_the_replacement(policy, tmp_path):
    page = (ROOT / "docs" / "extending.md").read_text("utf-8")
    rules, tests = map(textwrap.dedent, re.findall(r"^ {4}\w+: protect.*\n(?: {4}.*\n)+", page, re.MULTILINE))
    folder = write(tmp_path / "house", {"policy.yaml": blocks("yaml")[0], "node/a.yaml": rules, "tests.yaml": tests})
    failures = [next(run_tests(one, folder)).failure for one in (Policy.load(folder), policy)]
    assert failures == ["", "evicted is web, not api"]
