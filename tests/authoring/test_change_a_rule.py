"""The page that follows one change from its files to a server works as printed."""

import re
import shlex
import textwrap

import pytest

from podlaw.api import evaluate
from podlaw.authoring.testing.policy_tests import run_tests
from podlaw.engine import Policy
from tests.builders import container, limit_range, pod
from tests.edits.edits import NODE, PRESSURE
from tests.places import ROOT
from tests.rule_folders import edit, write
from tests.serving import started, wait_until

PAGE = (ROOT / "docs" / "change-a-rule.md").read_text("utf-8")
FILES = "policy.yaml", "class.yaml", "pod.yaml", "tests.yaml"


def blocks(language):
    return re.findall(f"```{language}\n(.*?)```", PAGE, re.DOTALL)


def test_the_files_on_the_page_are_those_of_the_example():
    folder = ROOT / "examples" / "qos-by-memory"
    texts = [(folder / name).read_text() for name in FILES]
    assert blocks("yaml") == [re.sub(r"\A#.*\n", "", text) for text in texts]


@pytest.mark.long
@pytest.mark.slowest
def test_the_steps_work_in_their_order(podlaw, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    write(tmp_path / "my-qos", dict(zip(FILES, blocks("yaml"), strict=True)))

    def run_as_shown(command, output):
        ran = podlaw(*shlex.split(command))
        assert "changes Kubernetes' rules: qosClassOf" in ran.err
        for part in textwrap.dedent(output).split("...\n"):
            assert part in ran.err + ran.out
        return ran.status

    _copy, *steps = re.findall(r"^ {4}\$ podlaw (.+)\n((?: {4}.*\n)+)", PAGE, re.MULTILINE)
    assert [run_as_shown(*step) for step in steps] == [0, 0, 1]
    assert podlaw("rules", "check", "my-qos", "--lock").status == 0

    with started(*re.search("podlaw serve (.+)", PAGE)[1].split(), "--decision-log", "decisions.jsonl") as server:
        server.wait_for("serving")
        exec(blocks("python")[0].replace("127.0.0.1:50051", server.address), {})  # noqa: S102 - it is our own text
        assert [line["changes"] for line in server.log("simulation")] == ["qosClassOf"]
        # The writer of the log has a low priority, and only 20 seconds once the server stops.
        wait_until(lambda: (tmp_path / "decisions.jsonl").read_text().count("\n") == 2)
        server.process.terminate()
        assert server.process.wait() == 0
    assert capsys.readouterr().out == "Burstable\nGuaranteed\n"
    replay = "cases replay decisions.jsonl --rules my-qos"
    assert run_as_shown(replay, "2 requests replayed, 1 answered differently") == 1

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


@pytest.mark.long
def test_a_rule_is_copied_and_switched_off_as_shown(podlaw, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    command, output = re.search(r"\$ podlaw (rules copy .+)\n((?: {4}.*\n)+)", PAGE).groups()
    assert podlaw(*command.split()).out.startswith(textwrap.dedent(output))
    folder = tmp_path / "my-bounds"
    edit(folder / "limit-range.yaml", "comparedLimit > comparedMax", "limit > max * 1.5")
    assert podlaw("rules", "list", "--rules", folder).err == re.search("podlaw: .*my-bounds.*\n", PAGE)[0]

    edit(folder / "policy.yaml", "extends:", re.search("switch off: .*\n", PAGE)[0] + "extends:")
    assert "limit-range-defaulting/max-becomes-default" in Policy.load(folder).rules.simulations


@pytest.mark.long
def test_init_containers_are_exempt_from_the_maximum(podlaw, tmp_path):
    folder = tmp_path / "my-bounds"
    podlaw("rules", "copy", "limit-range/maximum", folder)
    exempting = 'when: max is present and not startsWith(usage.limitsField, "spec.initContainers")'
    edit(folder / "limit-range.yaml", "when: max is present", exempting)
    rules = Policy.load(folder)

    large = container(name="large", limits={"memory": "2Gi"})
    small = container(limits={"memory": "1Gi"})
    for_containers, for_pods = limit_range(max={"memory": "1Gi"}), limit_range(type="Pod", max={"memory": "1Gi"})
    assert evaluate(pod(small, initContainers=[large]), for_containers, rules=rules, advice=False).allowed
    assert not evaluate(pod(large, initContainers=[small]), for_containers, rules=rules, advice=False).allowed
    assert not evaluate(pod(small, initContainers=[large]), for_pods, rules=rules, advice=False).allowed


@pytest.mark.long
def test_the_rule_about_a_node_warns_about_the_busy_pod(podlaw, tmp_path):
    page = (ROOT / "docs" / "extending.md").read_text("utf-8")
    rules = textwrap.dedent(re.search(r"^ {4}ruleset: busy-pods\n(?: {4}.*\n)+", page, re.MULTILINE)[0])
    folder = write(tmp_path / "house", {"policy.yaml": blocks("yaml")[0], "node/busy.yaml": rules})
    ran = podlaw("evaluate", "--rules", folder, "-f", NODE, *PRESSURE)
    assert set(re.findall(r"(\w+) uses more than 2Gi", ran.out)) == {"shop"}, ran.err
    checked = podlaw("rules", "check", folder)
    assert checked.status == 0, checked.out
