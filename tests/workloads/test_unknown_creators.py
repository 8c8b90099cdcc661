"""An unknown kind may create Pods, and a Rollout may borrow its Pod template."""

import json

import pytest

from podlaw.manifests.json_path import changed
from tests.audit.objects import save
from tests.builders import container, deployment, limit_range, manifest, quota, within
from tests.rule_folders import house

BOTH = pytest.mark.parametrize("command", ["evaluate", "audit"])
WEB = deployment(container(requests={"cpu": "400m"}))
BUDGET = quota({"requests.cpu": "1"})
BOUNDS = limit_range(max={"memory": "1Gi"})
MODEL = manifest("InferenceService", "iris", "serving.kserve.io/v1beta1", spec={"predictor": {}})
UNKNOWN = "its kind is unknown, and may create Pods"


def screen(ran):
    return " ".join((ran.out + ran.err).split())


@BOTH
@pytest.mark.parametrize(
    ("objects", "is_unchecked"),
    [
        pytest.param([BUDGET, MODEL], True, id="quota"),
        pytest.param([BOUNDS, MODEL], True, id="LimitRange"),
        pytest.param([MODEL], False, id="nothing could reject its Pods"),
        pytest.param([BUDGET, within("other", MODEL)], False, id="another namespace"),
        pytest.param([BUDGET, manifest("Gateway", "a", "gateway.networking.k8s.io/v1")], True, id="Gateway"),
        pytest.param([BUDGET, manifest("HTTPRoute", "a", "gateway.networking.k8s.io/v1")], False, id="harmless kind"),
        pytest.param([BUDGET, manifest("Middleware", "a", "traefik.io/v1alpha1")], False, id="harmless group"),
        pytest.param([BUDGET, manifest("Role", "a", "rbac.authorization.k8s.io/v1")], False, id="built in"),
        pytest.param([BUDGET, manifest("Role", "a", "example.com/v1")], True, id="its namesake"),
        pytest.param([BUDGET, manifest("Gatekeeper", "a", "operator.gatekeeper.sh/v1alpha1")], True, id="operator"),
    ],
)
def test_an_unknown_kind_fails_only_a_strict_run(podlaw, tmp_path, command, objects, is_unchecked):
    file = save(tmp_path / "all.yaml", WEB, *objects)
    ran = podlaw(command, "-f", file)
    assert ran.status == 0, ran
    assert (UNKNOWN in screen(ran)) == is_unchecked, ran
    assert podlaw(command, "--strict", "-f", file).status == is_unchecked


def test_all_unknown_kinds_share_one_line(podlaw, tmp_path):
    kafka = manifest("Kafka", "events", "kafka.strimzi.io/v1", spec={"kafka": {"replicas": 3}})
    ran = podlaw("evaluate", "-f", save(tmp_path / "all.yaml", BUDGET, WEB, MODEL, kafka, manifest("Service", "web")))
    (entry, _summary) = [line for line in ran.out.splitlines() if line.startswith("?")]
    assert entry.startswith("? InferenceService shop/iris and 1 more")
    assert "Skipped: 1 Service" in screen(ran)


def test_a_quota_beside_only_an_unknown_kind_passes(podlaw, tmp_path):
    ran = podlaw("evaluate", "-f", save(tmp_path / "all.yaml", BUDGET, MODEL))
    assert ran.status == 0, ran
    assert UNKNOWN in screen(ran), ran


@BOTH
def test_an_object_without_a_namespace_may_create_pods_in_any(podlaw, tmp_path, command):
    assert UNKNOWN in screen(podlaw(command, "-f", save(tmp_path / "all.yaml", BUDGET, WEB, within("", MODEL))))


def test_the_quota_can_be_in_another_unit(podlaw, tmp_path):
    for folder, objects in {"limits": [BUDGET, WEB], "models": [MODEL]}.items():
        save(tmp_path / folder / "all.yaml", *objects)
        (tmp_path / folder / "kustomization.yaml").write_text("resources: [all.yaml]\n")
    ran = podlaw("evaluate", "-f", tmp_path)
    assert ran.status == 0, ran
    assert UNKNOWN in screen(ran), ran


def test_a_proposed_quota_says_what_it_leaves_out(podlaw, tmp_path):
    assert f"not counted: {UNKNOWN}" in screen(podlaw("quota", "-f", save(tmp_path / "all.yaml", WEB, MODEL)))


@pytest.mark.parametrize(
    ("table", "is_unchecked"),
    [
        pytest.param({"kinds": []}, True, id="a house rule"),
        pytest.param({"harmless": ["serving.kserve.io/InferenceService"]}, False, id="the advice"),
        pytest.param({"harmless": ["serving.kserve.io/*"]}, False, id="its group"),
        pytest.param({"kinds": [], "podFields": ["image"], "createPods": ["a.io/B"]}, True, id="an earlier table"),
    ],
)
def test_a_rules_folder(podlaw, tmp_path, table, is_unchecked):
    house(tmp_path / "house", {"name": "small", "when": "size(pod.containers) > 9", "deny": "too many containers"})
    save(tmp_path / "house/kinds.yaml", table)
    ran = podlaw("evaluate", "--rules", tmp_path / "house", "-f", save(tmp_path / "all.yaml", WEB, MODEL), "-o", "json")
    assert [notice["title"] for notice in json.loads(ran.out)["notChecked"]] == [
        "InferenceService shop/iris"
    ] * is_unchecked


IDLE = changed(WEB, ("spec", "replicas"), 0)


def rollout(replicas, name="web"):
    reference = {"apiVersion": "apps/v1", "kind": "Deployment", "name": name}
    return manifest("Rollout", "web", "argoproj.io/v1alpha1", spec={"replicas": replicas, "workloadRef": reference})


@BOTH
@pytest.mark.parametrize("step", [1, -1], ids=["Deployment first", "Rollout first"])
@pytest.mark.parametrize(("replicas", "status"), [(5, 1), (1, 0)])
def test_a_rollout_runs_the_template_that_it_names(podlaw, tmp_path, command, step, replicas, status):  # noqa: PLR0913, PLR0917
    ran = podlaw(command, "--strict", "-f", save(tmp_path / "all.yaml", BUDGET, *[IDLE, rollout(replicas)][::step]))
    assert ran.status == status, ran
    assert ("allows 2 of 5 replicas" in screen(ran)) == bool(status), ran


@pytest.mark.parametrize(
    "lender", [within("other", IDLE), deployment(name="api", replicas=0)], ids=["namespace", "name"]
)
def test_a_rollout_without_its_template_is_not_checked(podlaw, tmp_path, lender):
    ran = podlaw("evaluate", "-f", save(tmp_path / "all.yaml", BOUNDS, lender, rollout(5)))
    assert ran.status == 0, ran
    assert "add that object to its files" in screen(ran), ran


def test_the_fix_for_a_rollout_edits_the_template_that_it_names(podlaw, tmp_path):
    lender = save(tmp_path / "web.yaml", IDLE)
    borrower = save(tmp_path / "rollout.yaml", rollout(1), limit_range(min={"cpu": "500m"}))
    before = borrower.read_text()
    assert podlaw("evaluate", "-f", lender, borrower).status == 1
    podlaw("evaluate", "-f", lender, borrower, "--fix")
    assert (podlaw("evaluate", "-f", lender, borrower).status, borrower.read_text()) == (0, before)
