"""Objects that have been in a cluster get the same answer however they were saved."""

import json
from collections import defaultdict

import pytest
import yaml

from podlaw.manifests.json_path import changed
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.response import evaluate_manifests
from tests.builders import container, deployment, limit_range, node, pod, quota
from tests.diagnosis.stored_pods import READY, evicted, stored

MESSAGE = 'pods "web-x" is forbidden: maximum memory usage per Container is 1Gi, but limit is 2Gi'
SMALL = container(limits={"memory": "512Mi"})
LARGE = container(limits={"memory": "2Gi"})
BOUNDS = limit_range(max={"memory": "1Gi"})


def exported(value, status=None, owner=None):
    return stored(value, status, owner, namespace="shop")


def failing(status="True", app=LARGE):
    return exported(deployment(app), {"conditions": [{"type": "ReplicaFailure", "status": status, "message": MESSAGE}]})


def revision(number, app, replicas):
    value = deployment(app, name=f"web-{number}", replicas=replicas) | {"kind": "ReplicaSet"}
    value["metadata"]["annotations"] = {"deployment.kubernetes.io/revision": str(number)}
    return exported(value, {"replicas": replicas}, owner=failing())


def as_list(objects):
    return [{"apiVersion": "v1", "kind": "List", "items": objects}]


def as_reversed_list(objects):
    return as_list(objects[::-1])


def as_typed_lists(objects):
    items = defaultdict(list)
    for item in map(dict, objects):
        items[item.pop("apiVersion"), item.pop("kind")].append(item)
    return [{"apiVersion": version, "kind": f"{kind}List", "items": items[version, kind]} for version, kind in items]


@pytest.fixture
def evaluate(podlaw, tmp_path):
    def run(documents, *words):
        (tmp_path / "export.yaml").write_text(yaml.safe_dump_all(json.loads(json.dumps(documents))))
        return podlaw("evaluate", *words, "-f", tmp_path / "export.yaml")

    return run


CURRENT = revision(2, SMALL, replicas=1)
RUNNING = exported(pod(SMALL, nodeName="node-1"), READY, CURRENT)
DEAD = RUNNING | {"status": evicted("The node was low on resource: memory. Container app was using 400Mi. ")}
EXPORTS = {
    "an old revision": ([BOUNDS, revision(1, LARGE, replicas=0), CURRENT], "admitted"),
    "an old revision with a Pod": ([BOUNDS, revision(1, LARGE, replicas=1), CURRENT], "rejected"),
    "an evicted Pod and its owner": ([CURRENT, DEAD], "admitted"),
    "a failure": ([BOUNDS, failing()], "rejected"),
    "a full quota": ([node(), node("node-2"), quota({"pods": "1"}, {"pods": "1"}), CURRENT, RUNNING], "admitted"),
    "a removed API": ([CURRENT | {"apiVersion": "extensions/v1beta1"}], "rejected"),
}


@pytest.mark.parametrize("save", [as_reversed_list, as_typed_lists])
@pytest.mark.parametrize("name", EXPORTS)
def test_the_form_of_an_export_changes_no_admission(evaluate, name, save):
    objects, outcome = EXPORTS[name]

    def admissions(documents):
        report = json.loads(evaluate(documents, "-o", "json").out)
        assert report["outcome"] == outcome
        return {entry["name"]: entry["outcome"] for entry in report["pods"]}

    assert admissions(save(objects)) == admissions(as_list(objects))


@pytest.mark.parametrize("output", ["text", "json", "sarif", "junit", "github"])
def test_a_saved_failure_is_a_warning_that_quotes_the_cluster(evaluate, output):
    ran = evaluate([failing()], "-o", output)
    assert ran.status == 0
    assert "status says that the cluster rejected a Pod" in ran.out
    assert "but limit is 2Gi" in " ".join(ran.out.split())


@pytest.mark.parametrize(("condition", "status"), [("True", 1), ("False", 0)])
def test_a_saved_failure_fails_a_strict_run(evaluate, condition, status):
    assert evaluate([failing(condition)], "--strict").status == status


def test_json_keeps_the_message_of_the_cluster(evaluate):
    (entry,) = json.loads(evaluate([failing()], "-o", "json").out)["pods"]
    assert (entry["outcome"], entry["clusterMessage"]) == ("admitted", MESSAGE)


def test_the_service_warns_of_a_saved_failure(policy):
    response = evaluate_manifests(pb.EvaluateManifestsRequest(files=[{"text": json.dumps(failing())}]), policy)
    assert response.outcome == pb.ADMISSION_ADMITTED
    assert [finding.message for finding in response.objects[0].verdict.findings] == [MESSAGE]


def test_a_saved_failure_can_be_ignored(evaluate, tmp_path, monkeypatch):
    (tmp_path / "podlaw.yaml").write_text("ignore: [{finding: status/rejected, reason: mended}]")
    monkeypatch.chdir(tmp_path)
    assert evaluate([failing()], "--strict").status == 0


def test_a_saved_failure_does_not_prevent_its_fix(podlaw, evaluate, tmp_path):
    objects = [limit_range(default={"memory": "1Gi"}), failing(app=container(requests={"memory": "1500Mi"}))]
    before = evaluate(objects)
    assert before.status == 1
    assert "status says" not in before.out
    evaluate(objects, "--fix")
    assert podlaw("evaluate", "-f", tmp_path / "export.yaml").status == 0


def test_a_pod_has_one_class_during_a_resize(podlaw, tmp_path):
    old, new = ({"cpu": cpu, "memory": "200Mi"} for cpu in ("700m", "800m"))
    status = {"name": "app", "allocatedResources": new, "resources": {"requests": old, "limits": old}}
    resized = exported(
        pod(container(requests=new, limits=new)), {"qosClass": "Guaranteed", "containerStatuses": [status]}
    )
    resized = changed(resized, ("status", "conditions"), [{"type": "PodResizeInProgress", "status": "True"}])
    (tmp_path / "pod.json").write_text(json.dumps(resized))
    out = podlaw("explain", "-f", tmp_path / "pod.json").out
    assert "Guaranteed" in out
    assert "Burstable" not in out


@pytest.mark.parametrize("log", ["", "a: b: c\n", '{"level": "info"}\n\0no end of line'])
def test_the_logs_in_a_dump_are_skipped(podlaw, tmp_path, log):
    first, second = (json.dumps(part, indent=4) for part in as_typed_lists([BOUNDS, failing()]))
    start, end = (f"==== {word} logs for container app of pod shop/web ====\n" for word in ("START", "END"))
    before = f"{first}\n{start}{log}{end}"
    (tmp_path / "dump.json").write_text(f"{before}{second}\n{start}{log}{end}")
    ran = podlaw("evaluate", "-f", tmp_path / "dump.json")
    assert ran.status == 1
    assert f"dump.json:{len(before.splitlines()) + 1} " in ran.out
