"""House rules see the class of a PVC, the node selector of a Pod and the labels of a Job as a cluster has them."""

import json
from functools import cache

import pytest

from podlaw.cases.masking import Masking
from podlaw.conformance.case_files.format import build_case
from podlaw.engine import Policy, Request
from podlaw.evaluation import call
from podlaw.evaluation.caching.response_cache import ResponseCache
from podlaw.messages.requests.request_builder import request_with
from podlaw.v1 import policy_pb2 as pb
from tests.builders import claim, deployment, manifest, namespace, pod, quota
from tests.rule_folders import house, write
from tests.webhook.in_process import View, answered, review_of

ADMITTED, REJECTED, NOT_CHECKED = "ADMITTED", "REJECTED", "NOT_CHECKED"
OLD_ANNOTATION = "volume.beta.kubernetes.io/storage-class"
CLASS = "persistentVolumeClaim.storageClassName"
LARGE = 'persistentVolumeClaim.requests["storage"] > 100Gi'
LARGE_GOLD = f'{CLASS} = "gold" and {LARGE}'
BY_CLASS = f'persistentVolumeClaim.requests["storage"] > (if {CLASS} = "gold" then 9Gi else 99Gi)'
POOL = 'pod.spec.nodeSelector["pool"]'
IN_TEMPLATE = 'any v in pod.volumes where (v.ephemeral.volumeClaimTemplate.spec.storageClassName otherwise "") = "gold"'


@pytest.fixture(scope="module")
def folder_with(tmp_path_factory):
    def create(condition):
        return house(tmp_path_factory.mktemp("rules") / "house", {"name": "rule", "when": condition, "deny": "no"})

    return cache(create)


@pytest.fixture(scope="module")
def outcome(folder_with):
    """Ask a service that has one rule, and a cache that all tests share."""
    load = cache(lambda condition: Policy.load(folder_with(condition)))
    responses = ResponseCache(1000)

    def ask(condition, value, **inputs):
        name = "pod" if value["kind"] == "Pod" else "persistentVolumeClaim"
        request = request_with({name: value, **inputs}, pb.EvaluateRequest(facets=["decision"]))
        response = call.evaluate(request, load(condition), None, responses)
        return pb.Admission.Name(response.outcome).removeprefix("ADMISSION_")

    return ask


@pytest.fixture
def evaluate(podlaw, folder_with, tmp_path):
    """Return what `podlaw evaluate` prints."""

    def run(condition, *objects):
        (tmp_path / "all.yaml").write_text("\n---\n".join(map(json.dumps, objects)))
        ran = podlaw("evaluate", "--rules", folder_with(condition), "-f", tmp_path / "all.yaml")
        assert ran.out, ran.err
        return ran.out

    return run


def with_metadata(value, **metadata):
    return value | {"metadata": value["metadata"] | metadata}


def annotated(value, name):
    return with_metadata(value, annotations={OLD_ANNOTATION: name})


def storage_class(name, *, is_default=True):
    annotations = {"storageclass.kubernetes.io/is-default-class": "true"} if is_default else {}
    metadata = {"name": name, "annotations": annotations}
    return {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": metadata, "provisioner": "a.b/c"}


def runtime_class(**selector):
    kind = {"apiVersion": "node.k8s.io/v1", "kind": "RuntimeClass", "metadata": {"name": "kata"}}
    return kind | {"handler": "kata", "scheduling": {"nodeSelector": selector}}


def with_volume(value):
    template = {"metadata": {"annotations": value["metadata"].get("annotations", {})}, "spec": value["spec"]}
    return pod(volumes=[{"name": "data", "ephemeral": {"volumeClaimTemplate": template}}])


def stateful_set(value):
    workload = deployment() | {"kind": "StatefulSet"}
    return workload | {"spec": workload["spec"] | {"volumeClaimTemplates": [value]}}


def job(kind="Job", api_version="batch/v1"):
    spec = pod(restartPolicy="Never" if kind == "Job" else "Always")["spec"]
    return manifest(kind, "work", api_version, spec={"template": {"metadata": {"labels": {"team": "a"}}, "spec": spec}})


@pytest.mark.parametrize("condition", [LARGE_GOLD, LARGE_GOLD.replace(".storage", ".spec.storage")])
@pytest.mark.parametrize(
    ("value", "expected"),
    [
        (claim("500Gi"), NOT_CHECKED),
        (claim("1Gi"), ADMITTED),
        (claim("500Gi", storageClassName=""), ADMITTED),
        (claim("500Gi", storageClassName="silver"), ADMITTED),
        (claim("500Gi", storageClassName="gold"), REJECTED),
        (annotated(claim("500Gi"), "gold"), REJECTED),
        (annotated(claim("500Gi"), ""), ADMITTED),
        (annotated(claim("500Gi", storageClassName="silver"), "gold"), REJECTED),
        (annotated(claim("500Gi", storageClassName="gold"), "silver"), ADMITTED),
        (with_metadata(claim("500Gi"), uid="1"), ADMITTED),
    ],
)
def test_the_class_of_a_claim(outcome, condition, value, expected):
    assert outcome(condition, value) == expected


@pytest.mark.parametrize(
    ("default", "expected"), [(storage_class("gold"), REJECTED), (storage_class("silver"), ADMITTED), ({}, ADMITTED)]
)
def test_a_caller_sends_the_default_class(outcome, default, expected):
    assert outcome(LARGE_GOLD, claim("500Gi"), defaultStorageClass=default) == expected


def test_a_quota_counts_the_default_class_that_was_sent(outcome):
    inputs = {"resourceQuotas": [quota({"silver.storageclass.storage.k8s.io/requests.storage": "1Gi"})]}
    assert outcome(LARGE_GOLD, claim("2Gi"), defaultStorageClass=storage_class("silver"), **inputs) == REJECTED
    assert outcome(LARGE_GOLD, claim("2Gi"), defaultStorageClass=storage_class("gold"), **inputs) == ADMITTED


@pytest.mark.parametrize(
    ("condition", "value", "expected"),
    [
        (f'{CLASS} not in ["gold", "silver"]', claim(), NOT_CHECKED),
        (f'{CLASS} not in ["gold", "silver"]', claim(storageClassName=""), REJECTED),
        (f"{CLASS} is absent", claim(), NOT_CHECKED),
        (f'{LARGE} or not startsWith({CLASS}, "ssd")', claim(), NOT_CHECKED),
        (f'{LARGE} or not startsWith({CLASS}, "ssd")', claim("500Gi"), REJECTED),
        (f'{LARGE} or not startsWith({CLASS}, "ssd")', claim(storageClassName="ssd-1"), ADMITTED),
        (BY_CLASS, claim(), ADMITTED),
        (
            BY_CLASS,
            claim("1Ti"),
            REJECTED,
        ),
        (IN_TEMPLATE, with_volume(claim()), NOT_CHECKED),
        (IN_TEMPLATE, with_volume(annotated(claim(), "gold")), REJECTED),
        (IN_TEMPLATE, with_volume(claim(storageClassName="")), ADMITTED),
        (IN_TEMPLATE, pod(volumes=[{"name": "tmp", "emptyDir": {}}]), ADMITTED),
    ],
)
def test_an_unknown_default_matters_only_if_it_can_decide(outcome, condition, value, expected):
    assert outcome(condition, value) == expected


def test_a_rule_can_ask_what_a_template_names_itself(outcome):
    condition = "any v in pod.volumes where v.claimTemplate is present and v.claimTemplate.writtenClassName is absent"
    assert outcome(condition, with_volume(claim()), defaultStorageClass=storage_class("gold")) == REJECTED
    assert outcome(condition, with_volume(claim(storageClassName="gold"))) == ADMITTED


@pytest.mark.parametrize("wrap", [dict, stateful_set, with_volume])
@pytest.mark.parametrize(
    ("classes", "is_rejected", "is_unchecked"),
    [
        ([], False, True),
        ([storage_class("gold")], True, False),
        ([storage_class("silver")], False, False),
        ([storage_class("gold", is_default=False)], False, False),
        ([storage_class("silver", is_default=False)], False, True),
    ],
)
def test_the_classes_in_files(evaluate, wrap, classes, is_rejected, is_unchecked):
    out = evaluate(LARGE_GOLD, wrap(claim("500Gi")), *classes)
    assert ("house rule" in out) == is_rejected, out
    assert ("add the default StorageClass" in " ".join(out.split())) == is_unchecked, out


def test_an_example_has_no_default_class(podlaw, tmp_path):
    example = {"given": {"claim": {"requests": {"storage": "1Gi"}}}, "denies": ["name a class"]}
    folder = house(
        tmp_path / "house", {"name": "a", "when": f"{CLASS} is absent", "deny": "name a class", "examples": [example]}
    )
    ran = podlaw("rules", "test", folder)
    assert ran.status == 0, ran


@pytest.mark.parametrize(("classes", "is_denied"), [([], False), ([storage_class("gold")], True)])
def test_the_webhook_knows_the_default_class(folder_with, classes, is_denied):
    view = View(namespace())
    view.limits("shop")["StorageClass"] = {one["metadata"]["name"]: one for one in classes}
    review = review_of(with_metadata(with_volume(claim()), uid="1"))
    response = answered(Policy.load(folder_with(IN_TEMPLATE)), review, view)
    assert bool(response.denied) == is_denied
    assert response.is_checked


@pytest.mark.parametrize(
    ("condition", "selector", "sent", "expected"),
    [
        (f'{POOL} != "sandbox"', {}, runtime_class(pool="sandbox"), ADMITTED),
        (f'{POOL} != "sandbox"', {}, runtime_class(zone="a"), REJECTED),
        (f'{POOL} != "sandbox"', {}, None, NOT_CHECKED),
        (f'{POOL} != "sandbox"', {"pool": "sandbox"}, None, ADMITTED),
        (f'{POOL} != "sandbox"', {"pool": "web"}, None, REJECTED),
        (f'{POOL} = "gpu"', {"zone": "a"}, runtime_class(pool="gpu"), REJECTED),
        (f'{POOL} = "gpu"', {}, None, NOT_CHECKED),
        (f'{POOL} = "gpu"', {"pool": "web"}, None, ADMITTED),
        (f'{POOL} = "gpu"', {"pool": "web"}, runtime_class(pool="sandbox"), REJECTED),
        (f'not startsWith({POOL}, "sand")', {}, None, NOT_CHECKED),
        (f'not startsWith({POOL}, "sand")', {"pool": "sandbox"}, None, ADMITTED),
        (f'not startsWith({POOL}, "sand")', {"pool": "web"}, None, REJECTED),
        (f'{POOL} is present and startsWith({POOL}, "gpu")', {"zone": "a"}, None, NOT_CHECKED),
        ("pod.spec.nodeSelector is absent", {}, runtime_class(pool="sandbox"), ADMITTED),
        ("pod.spec.nodeSelector is absent", {}, runtime_class(), REJECTED),
        ("pod.spec.nodeSelector is absent", {}, None, NOT_CHECKED),
    ],
)
def test_the_selector_of_a_runtime_class(outcome, condition, selector, sent, expected):
    inputs = {"runtimeClass": sent} if sent else {}
    assert outcome(condition, pod(runtimeClassName="kata", nodeSelector=selector), **inputs) == expected


def test_a_log_keeps_the_selector_only_for_a_class_that_has_one(policy):
    value = pod(runtimeClassName="kata", nodeSelector={"pool": "a"})
    with_selector = Masking(policy).masked({"pod": value, "runtimeClass": runtime_class(pool="a")})
    assert with_selector["pod"]["spec"]["nodeSelector"] == with_selector["runtimeClass"]["scheduling"]["nodeSelector"]
    without = Masking(policy).masked({"pod": value, "runtimeClass": runtime_class()})
    assert without["pod"]["spec"]["nodeSelector"]["pool"].startswith("masked")


def test_a_masked_selector_in_an_old_log_causes_no_conflict(policy):
    inputs = {
        "pod": pod(runtimeClassName="kata", nodeSelector={"pool": "a"}),
        "runtimeClass": runtime_class(pool="masked 1"),
    }
    line = {
        "id": "a",
        "time": "2026-12-24T18:00:00.000000Z",
        "kubernetes": "1.35",
        "expect": {"qosClass": "BestEffort"},
    }
    assert policy.evaluate(Request(build_case(line | {"input": inputs}, "log", 1).input)).allowed


def test_a_variable_in_another_entry_of_the_selector(evaluate):
    assert "not checked" not in evaluate(f'{POOL} = "gpu"', pod(nodeSelector={"zone": "${ZONE}"}))
    assert "not checked" in evaluate(f'{POOL} = "gpu"', pod(nodeSelector={"pool": "${POOL}"}))


@pytest.mark.parametrize("value", [pod(), with_metadata(pod(runtimeClassName="kata"), uid="1")])
def test_a_selector_to_which_no_class_adds(outcome, value):
    assert outcome(f'{POOL} = "gpu"', value) == ADMITTED
    assert outcome(f'{POOL} != "sandbox"', value) == REJECTED


@pytest.mark.parametrize(
    ("workload", "expected"),
    [
        (job(), REJECTED),
        (job("ReplicationController", "v1"), REJECTED),
        (with_metadata(job(), labels={"other": "label"}), ADMITTED),
        (job("ReplicaSet", "apps/v1"), ADMITTED),
    ],
)
def test_the_labels_of_an_owner(outcome, evaluate, workload, expected):
    condition = 'owner is present and owner.labels["team"] = "a"'
    assert outcome(condition, pod(), owner=workload) == expected
    assert ("house rule" in evaluate(condition, workload)) == (expected == REJECTED)


@pytest.mark.long
def test_the_labels_of_a_job_in_a_namespace(podlaw, tmp_path):
    rule = {"name": "a", "for each": {"object": "objects"}, "when": 'object.labels["team"] = "a"', "deny": "of team a"}
    rules = {"ruleset": "teams", "version": "1.0.0", "stage": "apply", "rules": [rule]}
    folder = write(house(tmp_path / "house"), {"namespace/teams.yaml": json.dumps(rules)})
    write(tmp_path, {"job.json": json.dumps(job())})
    ran = podlaw("evaluate", "--rules", folder, "-f", tmp_path / "job.json")
    assert "Of team a" in ran.out, ran
