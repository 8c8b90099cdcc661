"""Reports name what was edited in a copied file and nothing else, and warn if the edit has only a partial effect."""

import json
import re

import pytest

from podlaw.authoring.diff.rule_changes import rule_changes
from podlaw.engine import Policy, Request
from podlaw.engine.rules import Rules
from podlaw.engine.syntax.rule_files import rule_files
from tests.builders import container, pod
from tests.places import RULES
from tests.released.copying import read_files, write_chain
from tests.rule_folders import edit, write
from tests.serving import started

BOUNDS = "limit-range/limit-range.yaml"
QOS = "qos/qos-class.yaml"
BUDGET = "pod/storage-budget.yaml"
SETTINGS = "node/eviction/eviction-settings.yaml"
STORAGE = "node/local-storage/local-storage.yaml"
RELEASE_0_7 = "b11175a"
RELEASE_0_10 = "3daa048"
MEMORY_ONLY = QOS, '["cpu", "memory"]', '["memory"]'
LARGER_BUDGET = BUDGET, "then sumWithOverhead", "then sumWithOverhead + 2Gi"
STRICTER_MAXIMUM = BOUNDS, "comparedLimit > comparedMax", 'limit > max or resource = "hugepages-1Gi"'
OLD_MAXIMUM = BOUNDS, "when: limit > max", "when: limit >= max", RELEASE_0_10


def copy_of(path, old="", new="", release=""):
    text = read_files(release)[path] if release else (RULES / path).read_text()
    assert old in text
    return {path: text.replace(old, new)}


def rules_of(folder):
    return Rules.of(rule_files(folder))


def changes(old, new):
    pairs = (old.tree, new.tree), (old.tree.parts["node"], new.tree.parts["node"])
    return [change for pair in pairs for change in rule_changes(*pair)]


@pytest.mark.long
@pytest.mark.parametrize(
    ("change", "named", "differing"),
    [
        (STRICTER_MAXIMUM, "limit-range/maximum", ["limit-range/maximum"]),
        (MEMORY_ONLY, "classResources (only for the copied rules)", ["definition classResources"]),
        (
            (QOS, "name in pod.podLevelRequests or ", ""),
            "isClassedAsAWhole (only for the copied rules and only in Kubernetes 1.38)",
            ["definition isClassedAsAWhole"],
        ),
        (
            (QOS, "not empty or pod.podLevelLimits", "not empty and pod.podLevelLimits"),  # only 1.37 uses it
            "hasPodLevelAmounts (only for the copied rules and only in Kubernetes 1.37)",
            ["definition hasPodLevelAmounts"],
        ),
        ((SETTINGS, "memory.available: 100Mi", "memory.available: 1Gi"), "defaultHard", ["table defaultHard"]),
        (OLD_MAXIMUM, "limit-range/maximum (only in Kubernetes 1.38)", ["limit-range/maximum", "rule set limit-range"]),
        (
            (*MEMORY_ONLY, RELEASE_0_7),
            "classResources (only for the copied rules)",
            ["definition classResources", "rule set qos-class"],
        ),
        (
            (BOUNDS, "version: 0.4.0", "version: 7.0.0", RELEASE_0_10),
            "limit-range (unedited rules, copied from version 7.0.0)",
            ["rule set limit-range"],
        ),
    ],
)
def test_only_the_edit_is_named(policy, tmp_path, change, named, differing):
    rules = rules_of(write_chain(tmp_path, copy_of(*change)))
    assert rules.described_simulations() == (named,)
    assert [change.name for change in changes(policy.rules, rules)] == differing
    assert [change.name for change in changes(rules, policy.rules)] == differing


@pytest.mark.long
def test_the_diff_of_two_old_copies_has_only_the_edit(tmp_path):
    before = rules_of(write_chain(tmp_path / "a", copy_of(BOUNDS, release=RELEASE_0_10)))
    (change,) = changes(before, rules_of(write_chain(tmp_path / "b", copy_of(*OLD_MAXIMUM))))
    assert (change.name, change.remark) == ("limit-range/maximum", "only in Kubernetes 1.38")


@pytest.mark.long
@pytest.mark.parametrize("release", ["", RELEASE_0_7, RELEASE_0_10])
def test_unedited_files_get_no_warning(tmp_path, release):
    files = copy_of(QOS, "about: The ", "about: Our ", release)
    for path in (BOUNDS, BUDGET, SETTINGS, STORAGE, "pod/pod-defaulting.yaml"):
        files |= copy_of(path, release=release)
    rules = rules_of(write_chain(tmp_path, files))
    assert rules.partial_edits() == ()
    assert ["unedited" in name for name in rules.described_simulations()] == [True] * 5


@pytest.mark.long
def test_check_names_only_the_edits_and_accepts_what_they_leave_unused(podlaw, tmp_path):
    later_class = copy_of(QOS, "name in pod.podLevelRequests or ", "")
    folder = write_chain(tmp_path, copy_of(*STRICTER_MAXIMUM) | later_class)
    ran = podlaw("rules", "check", folder, "--lock")
    assert ran.status == 0, ran.out
    summary = ran.out.partition("added to the policy")[2]
    assert set(re.findall(r"^  (\S+)  ", summary, re.MULTILINE)) == {"limit-range/maximum", "isClassedAsAWhole"}
    assert "only in Kubernetes 1.38" in summary
    assert (ran.out + ran.err).count("your edit of `isClassedAsAWhole`") == 1

    edit(folder / BOUNDS, "comparedLimit: compared(limit,", "comparedLimit: compared(limit * 1,")
    assert "nothing uses `comparedLimit`" in podlaw("rules", "check", folder).out


@pytest.mark.long
@pytest.mark.slowest
def test_diff_blames_the_rule_that_uses_the_edit(podlaw, tmp_path, monkeypatch):
    monkeypatch.setattr("podlaw.cli.commands.rules_diff.counterexamples", lambda *_: ())  # they are tested elsewhere
    folder = write_chain(tmp_path, copy_of(*STRICTER_MAXIMUM) | copy_of(*MEMORY_ONLY))
    command = "rules", "diff", "shipped", folder, "-f", "examples/qos-by-memory/pod.yaml"
    diff = json.loads(podlaw(*command, "-o", "json").out)
    assert [answer["rule"] for answer in diff["answers"]] == ["qos-class/class"]
    assert [rule.get("remark") for rule in diff["rules"]] == [None, "only for the copied rules"]
    assert "(only for the copied rules)" in podlaw(*command).out


def test_a_copy_without_rules_gets_a_warning(tmp_path):
    (warning,) = rules_of(write_chain(tmp_path, copy_of(*LARGER_BUDGET))).partial_edits()
    assert warning.message.startswith("your edit of `storageBudget` has no effect: the original is still used by ")
    assert warning.hint == "move it under `replace:` in a file without rules, beside policy.yaml"


@pytest.mark.long
@pytest.mark.parametrize("rule_set", ["storage-budget", "my-budget"])
def test_evaluate_warns_about_an_extended_folder_and_still_passes(podlaw, tmp_path, rule_set):
    folder = write_chain(tmp_path, copy_of(*LARGER_BUDGET), {})
    edit(tmp_path / "company" / BUDGET, "ruleset: storage-budget", f"ruleset: {rule_set}")
    ran = podlaw("evaluate", "--strict", "--rules", folder, "-f", "examples/qos-by-memory/pod.yaml")
    assert f"warning: company/{BUDGET}:" in ran.err
    assert ran.status == 0


@pytest.mark.long
def test_evaluate_warns_before_the_errors_that_an_edit_causes(podlaw, tmp_path):
    folder = write_chain(tmp_path, copy_of(BOUNDS, "comparedLimit > comparedMax", "comparedLimit > comparedMax * 1.5"))
    ran = podlaw("evaluate", "--rules", folder, "-f", "examples/qos-by-memory/pod.yaml")
    assert "`limit > max * 1.5`" in ran.err.splitlines()[0]
    assert ran.status == 2


@pytest.mark.long
@pytest.mark.parametrize(
    ("old", "new", "count"),
    [
        ("comparedLimit > comparedMax", "comparedLimit > comparedMax + 100", 1),
        ("comparedRequest < comparedMin", "comparedRequest < min", 1),
        ("> comparedMaxRatio", "> 10", 1),
        ("> comparedMaxRatio", "> comparedMaxRatio and comparedLimit > 500", 1),
        ("> comparedMaxRatio", ">= comparedMaxRatio * 1.5 and limit > 500m", 0),
        ("comparedLimit > comparedMax", "comparedLimit - comparedRequest > 2 * comparedMax", 0),
        ("comparedLimit > comparedMax", "limit > max * 1.5", 0),
    ],
)
def test_a_condition_whose_unit_depends_on_the_kubernetes_version(tmp_path, old, new, count):
    warnings = rules_of(write_chain(tmp_path, copy_of(BOUNDS, old, new))).partial_edits()
    assert ["depend on the Kubernetes version" in warning.message for warning in warnings] == [True] * count


@pytest.mark.long
@pytest.mark.parametrize("path", ["pods.yaml", "node/pods.yaml"])
def test_a_lone_copy_of_definitions_about_nodes_loads_with_a_warning(tmp_path, path):
    (text,) = copy_of("node/pods.yaml", "2000000000", "1000").values()
    (warning,) = Policy.load(write_chain(tmp_path, {path: text})).rules.partial_edits()
    assert warning.message.startswith("your edit of `isProtected` has no effect")
    assert warning.hint.endswith("in node/")


@pytest.mark.long
def test_lone_unedited_copies_of_definitions_load_without_a_warning(tmp_path):
    files = copy_of("node/forecast/shortage-advice.yaml") | copy_of("namespace/workload-settings.yaml")
    assert Policy.load(write_chain(tmp_path, files)).rules.partial_edits() == ()


@pytest.mark.long
def test_definitions_that_only_share_names_with_those_about_nodes_stay_in_the_main_policy(tmp_path):
    text = "ruleset: pods\nversion: 1.0.0\ndefine:\n  isProtected: {given: {pod: Pod}, is: pod.name is empty}\n"
    assert "pods" in rules_of(write_chain(tmp_path, {"pods.yaml": text})).tree.rule_sets


@pytest.mark.long
@pytest.mark.slowest
def test_a_server_warns(tmp_path):
    with started("--rules", write_chain(tmp_path, copy_of(*LARGER_BUDGET))) as server:
        assert server.address
        server.wait_for("partial edit")
        assert "`storageBudget`" in server.log("partial edit")[0]["message"]


@pytest.mark.long
def test_a_definition_reaches_the_node_once_it_is_moved_under_replace(tmp_path):
    folder = write_chain(tmp_path, copy_of(QOS, "notGuaranteed(requests, limits) is empty", '"memory" in limits'))
    inputs = {"pod": pod(container(requests={"memory": "1Gi"}, limits={"memory": "1Gi"}))}

    def classes():
        policy = Policy.load(folder)
        requests = Request(inputs), Request(inputs, question="totals")
        return [policy.evaluate(request).conclusions["qosClass"] for request in requests]

    assert classes() == ["Guaranteed", "Burstable"]
    (warning,) = rules_of(folder).partial_edits()
    assert "move it under `replace:`" in warning.hint

    definition = re.search(r"  qosClassOf:\n(?: {4}.*\n)+", (folder / QOS).read_text())[0]
    edit(folder / QOS, definition, "")
    write(folder, {"class.yaml": f"ruleset: my-class\nversion: 1.0.0\nreplace:\n{definition}"})
    assert classes() == ["Guaranteed", "Guaranteed"]
    assert rules_of(folder).partial_edits() == ()
    assert rules_of(folder).described_simulations() == ("qosClassOf",)


@pytest.mark.long
@pytest.mark.parametrize(
    ("change", "name"),
    [
        ((SETTINGS, 'then "5m"', 'then "1m"'), "transitionText"),
        ((STORAGE, "used > amount", "used >= amount"), "exceeds"),
    ],
)
def test_an_internal_definition_reaches_all_rules_once_their_files_are_copied(tmp_path, change, name):
    folder = write_chain(tmp_path, copy_of(*change))
    (warning,) = rules_of(folder).partial_edits()
    for path in re.findall(r"\S+\.yaml", warning.hint):
        write(folder, copy_of(path))
    rules = Policy.load(folder).rules
    assert rules.partial_edits() == ()
    assert rules.described_simulations() == (name,)


@pytest.mark.long
def test_a_new_row_is_missed_by_rules_that_read_only_the_keys_of_a_table(tmp_path):
    row = "      nodefs.available: 10%\n"
    folder = write_chain(tmp_path, copy_of(SETTINGS, row, f"{row}      pid.available: 10%\n"))
    (warning,) = rules_of(folder).partial_edits()
    assert "`defaultHard`" in warning.message


@pytest.mark.long
def test_an_edit_of_the_rule_that_reports_the_qos_class_leads_to_its_definition(tmp_path):
    gold = 'qosClass: if pod.name = "db" then "Guaranteed" else pod.computedClass'
    (warning,) = rules_of(write_chain(tmp_path, copy_of(QOS, "qosClass: pod.computedClass", gold))).partial_edits()
    assert "`computedClass` instead, under `replace:`" in warning.hint


@pytest.mark.long
def test_a_default_that_several_rules_set(tmp_path):
    folder = write_chain(tmp_path, copy_of("pod/pod-defaulting.yaml", "is absent", 'is absent and resource != "cpu"'))
    (warning,) = rules_of(folder).partial_edits()
    others = re.findall(r"[\w-]+/[\w-]+", warning.hint)
    assert len(others) == 3  # for a patched Pod, the old Pod of an update, and the Pods on the node

    edit(folder / "policy.yaml", "extends:", f"switch off: {json.dumps(dict.fromkeys(others, 'no'))}\nextends:")
    assert rules_of(folder).partial_edits() == ()
    write(folder, copy_of("pod/pod-defaulting.yaml"))
    (warning,) = rules_of(folder).partial_edits()
    assert warning.file == "company/policy.yaml"
    assert warning.hint.endswith(" pod-defaulting/limit-becomes-request")
