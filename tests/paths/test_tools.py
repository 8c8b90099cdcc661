"""The commands for authors work with paths, and show no generated name."""

import json

import pytest

from tests.paths.houses import house, inputs_with, rule
from tests.rule_folders import edit, write

pytestmark = pytest.mark.long


def slow_probes(parent):
    def given(seconds):
        return {"pod.spec.containers.0": {"livenessProbe": {"tcpSocket": {"port": 80}, "periodSeconds": seconds}}}

    examples = [{"given": given(141), "denies": ["wrong"]}, {"given": given(140), "silent": True}]
    return house(parent, rule("(c.livenessProbe.periodSeconds otherwise 0) > 140") | {"examples": examples})


def test_coverage_counts_only_the_written_comparisons(podlaw, tmp_path):
    ran = podlaw("rules", "test", slow_probes(tmp_path), "--coverage")
    assert "100" in ran.out
    assert "never" not in ran.out


def test_a_lock_notices_another_path(podlaw, tmp_path):
    folder = slow_probes(tmp_path)
    assert podlaw("rules", "check", folder, "--lock").status == 0
    assert podlaw("rules", "check", folder, "--locked").status == 0
    edit(folder / "own.yaml", "livenessProbe", "startupProbe")
    ran = podlaw("rules", "check", folder, "--locked")
    assert "all are sound" in ran.out
    assert ran.status == 1


def test_diff_finds_a_pod_whose_answer_changes(podlaw, tmp_path):
    old, new = slow_probes(tmp_path / "old"), slow_probes(tmp_path / "new")
    edit(new / "own.yaml", "> 140", "> 140 or pod.spec.hostPID")
    ran = podlaw("rules", "diff", old, new)
    assert "hostPID: true" in ran.out
    assert "api__" not in ran.out


def test_the_vocabulary_lists_no_generated_field(podlaw, tmp_path):
    ran = podlaw("rules", "vocabulary", "--rules", slow_probes(tmp_path))
    assert "allContainers" in ran.out
    assert "api__" not in ran.out


@pytest.mark.parametrize(
    ("expression", "shown"), [("pod.spec.dnsPolicy", "ClusterFirst"), ("pod.spec.securityContext", "4711")]
)
def test_try_needs_no_folder(podlaw, tmp_path, expression, shown):
    write(tmp_path, {"pod.json": json.dumps(inputs_with(spec={"securityContext": {"runAsUser": 4711}})["pod"])})
    ran = podlaw("rules", "try", expression, "-f", tmp_path / "pod.json")
    assert shown in ran.out, ran.err


def test_an_example_expects_a_value_at_the_path_that_its_rule_fills(podlaw, tmp_path):
    examples = [{"given": {"container": {}}, "fills": {"container.resources.limits.cpu": cpu}} for cpu in (0.5, 0.6)]
    effect = {"fill": 'container.resources.limits["cpu"]', "with": "500m"}
    own = {"name": "own", "for each": {"container": "pod.spec.containers"}, **effect, "examples": examples}
    folder = house(tmp_path, own)
    edit(folder / "policy.yaml", "runtimeClassCheck, code: 403", "injection")
    ran = podlaw("rules", "check", folder)
    assert "with 0.6, but it is 500m" in ran.out
    assert "1 problem" in ran.out


@pytest.mark.parametrize(("metadata", "status"), [({}, 1), ({"uid": "1"}, 0)], ids=["written", "scheduled"])
def test_an_audit_sees_the_node_that_a_manifest_names(podlaw, tmp_path, metadata, status):
    pod = inputs_with(spec={"nodeName": "a"})["pod"]
    write(tmp_path, {"pod.json": json.dumps(pod | {"metadata": pod["metadata"] | metadata})})
    folder = house(tmp_path, rule("pod.spec.nodeName is not empty"))
    ran = podlaw("audit", "--strict", "-f", tmp_path / "pod.json", "--rules", folder)
    assert ran.status == status, ran.out + ran.err
