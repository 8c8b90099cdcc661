"""Labels and amounts without a value."""

import json
import re

import pytest
import yaml

from podlaw.evaluation.call import evaluate
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.response import evaluate_manifests
from tests.builders import claim, container, limit_range, manifest, node, pod, quota
from tests.workloads.empty_values import NO_LIMIT, SCENES

UNDECIDED = [name for name, scene in SCENES.items() if scene.is_applied != scene.is_created]


@pytest.fixture
def save(tmp_path):
    def write(objects):
        written = [{key: part for key, part in value.items() if key != "status"} for value in objects]
        (tmp_path / "all.yaml").write_text(yaml.safe_dump_all(json.loads(json.dumps(written))))
        return tmp_path / "all.yaml"

    return write


def ask(policy, file):
    return evaluate_manifests(pb.EvaluateManifestsRequest(files=[{"text": file.read_text()}], advice=True), policy)


def outcome_of_apply(name):
    return pb.ADMISSION_ADMITTED if SCENES[name].is_applied else pb.ADMISSION_REJECTED


@pytest.mark.parametrize("name", [name for name in SCENES if name not in UNDECIDED])
def test_if_the_tools_agree_that_is_the_answer(policy, save, name):
    assert ask(policy, save(SCENES[name].objects)).outcome == outcome_of_apply(name)


@pytest.mark.parametrize("name", UNDECIDED)
def test_otherwise_a_warning_names_the_line_to_remove(policy, save, name):
    file = save(SCENES[name].objects)
    response = ask(policy, file)
    assert response.outcome == pb.ADMISSION_NOT_CHECKED
    assert not any(answer.edits for answer in response.objects)
    (warning,) = response.warnings
    assert warning.text.endswith("Remove that key")

    lines = file.read_text().splitlines()
    assert lines.pop(warning.place.line - 1).endswith(": null")
    file.write_text("\n".join(lines))
    assert ask(policy, file).outcome == outcome_of_apply(name)


@pytest.mark.parametrize("name", ["request", "large-quota", "labels"])
def test_an_empty_value_that_changes_nothing_is_quiet(podlaw, save, name):
    assert podlaw("evaluate", "--strict", "-f", save(SCENES[name].objects)).status == 0


def test_an_eviction_for_a_limit_of_zero_is_not_lost(podlaw, save):
    file = save([pod(container(limits={"ephemeral-storage": None}))])
    ran = podlaw("evaluate", "-o", "json", "--assumed-usage", "ephemeral-storage=1Mi", "-f", file)
    report = json.loads(ran.out)
    assert report["outcome"] == "admitted"
    assert [warning["name"] for warning in report["warnings"]] == ["manifest/empty-amount"]


def test_an_empty_annotation_hides_no_default_class(policy, save):
    fast, data = manifest("StorageClass", "fast", "storage.k8s.io/v1"), claim("2Gi")
    fast["metadata"]["annotations"] = {"storageclass.kubernetes.io/is-default-class": "true"}
    data["metadata"]["annotations"] = {"volume.beta.kubernetes.io/storage-class": None}
    budget = quota({"fast.storageclass.storage.k8s.io/requests.storage": "1Gi"})
    assert ask(policy, save([fast, budget, data])).outcome != pb.ADMISSION_ADMITTED


def test_an_object_without_pods_can_depend_on_the_tool(policy, save):
    response = ask(policy, save([quota({"secrets": None}), pod(), manifest("Secret", "key")]))
    assert [answer.kind for answer in response.objects if answer.reason] == ["Secret"]


@pytest.mark.parametrize("name", ["limit", "small-quota", "max"])
@pytest.mark.parametrize("command", ["evaluate --fix", "explain", "upgrade --from 1.35 --to 1.35", "audit"])
def test_no_command_decides_for_one_tool(podlaw, save, command, name):
    file = save(SCENES[name].objects)
    before = file.read_text()
    ran = podlaw(*command.split(), "-f", file)
    assert ran.status == (0 if command.startswith("upgrade") else 1)
    assert re.search(r"depends\s+on\s+the\s+tool", ran.out + ran.err)
    assert file.read_text() == before


@pytest.mark.parametrize(("name", "statuses"), [("rival", [1, 1]), ("labels", [0, 0]), ("too-large", [1, 1])])
def test_an_audit_agrees(podlaw, save, name, statuses):
    file = save(SCENES[name].objects)
    assert [podlaw("audit", *strict, "-f", file).status for strict in ([], ["--strict"])] == statuses


def test_the_needed_quota_covers_the_request_that_a_limit_implies(podlaw, save):
    ran = podlaw("quota", "-o", "yaml", "-f", save(SCENES["small-quota"].objects))
    assert yaml.safe_load(ran.out)["spec"]["hard"] == {"requests.cpu": "2"}


def test_evaluate_reads_a_null_as_the_api_server_does(policy):
    response = evaluate(pb.EvaluateRequest(pod={"text": json.dumps(pod(NO_LIMIT))}), policy)
    assert response.outcome == pb.ADMISSION_REJECTED


def test_the_command_node_names_the_amount(podlaw, save, tmp_path):
    (tmp_path / "node.json").write_text(json.dumps(node()))
    ran = podlaw("node", "--node", tmp_path / "node.json", "--pod", save([pod(NO_LIMIT)]))
    assert "is not checked" in ran.out
    assert "limits.cpu has no value" in ran.err


@pytest.mark.parametrize("constraint", [limit_range(default={"cpu": "50m"}), quota({"limits.cpu": "4"})])
def test_no_fix_sets_a_limit_in_place_of_an_empty_one(podlaw, policy, save, constraint):
    file = save([constraint, pod(NO_LIMIT)])
    before = file.read_text()
    ran = podlaw("evaluate", "--fix", "-f", file)
    assert (ran.status, file.read_text()) == (1, before)
    assert not re.search(r"limits.cpu: |set limits.cpu", ran.out)
    assert "limits.cpu has no value" in ran.out
    assert not any(answer.edits for answer in ask(policy, file).objects)


def test_the_fix_of_another_amount_stays(podlaw, save):
    app = container(requests={"memory": "1Gi"}, limits={"cpu": None})
    ran = podlaw("evaluate", "-f", save([limit_range(default={"memory": "800Mi"}), pod(app)]))
    assert "Fix: limits.memory: 1Gi" in ran.out


@pytest.mark.parametrize("name", ["limit", "rival"])
def test_an_audit_names_the_empty_amount(podlaw, save, name):
    file = save(SCENES[name].objects)
    assert "has no value: `kubectl apply` drops it" in " ".join(podlaw("audit", "-f", file).out.split())
