"""A step towards a fix must not cost a workload its Pods, nor break a further house rule."""

import shutil

import pytest

from podlaw.engine import Policy
from tests.builders import container, deployment, limit_range, namespace
from tests.places import ROOT
from tests.rule_folders import edit, write
from tests.webhook.in_process import View, answered, review_of
from tests.webhook.rollouts import KEEPING, LOSING, RECREATE, RELEASES, workload
from tests.webhook.violators import FORMS, each, files_of, rule_set, with_form

CAPPED = View(namespace(), limit_range(max={"memory": "8Gi"}))
LOSS = "it would delete running Pods and get no new ones, so fix everything in one update"


def running(value, *, is_updated=True):
    """Return a workload with the status that its controller gives it when it has all its Pods."""
    count = value["spec"].get("replicas", 1)
    if value["kind"] == "DaemonSet":
        status = {"desiredNumberScheduled": count, "currentNumberScheduled": count}
        return value | {"status": status | {"updatedNumberScheduled": count * is_updated}}
    return value | {"status": {"replicas": count, "updatedReplicas": count * is_updated}}


def denial(policy, old, new, view=CAPPED):
    answer = answered(policy, review_of(new | {"status": old.get("status", {})}, old=old), view)
    assert answer.is_checked, answer
    return answer.denied


@pytest.mark.parametrize("name", LOSING)
def test_a_workload_that_would_lose_pods_must_mend_everything(policy, name):
    old = running(workload(name, "32Gi"))
    assert denial(policy, old, workload(name, "24Gi")).endswith(f"; {old['kind']} {name}: {LOSS}")
    assert denial(policy, old, workload(name, "8Gi")) == ""


@pytest.mark.parametrize("name", KEEPING)
def test_one_that_keeps_its_pods_may_take_a_step(policy, name):
    assert denial(policy, running(workload(name, "32Gi")), workload(name, "24Gi")) == ""


@pytest.mark.parametrize(
    ("name", "status"),
    [
        ("recreate", {}),
        ("stateful", {"replicas": 0}),
        ("daemon", {}),
        ("daemon", {"desiredNumberScheduled": 2, "currentNumberScheduled": 0}),
    ],
)
def test_so_may_one_without_pods(policy, name, status):
    assert denial(policy, workload(name, "32Gi") | {"status": status}, workload(name, "24Gi")) == ""


def test_the_new_strategy_counts(policy):
    assert LOSS in denial(policy, running(workload("three", "32Gi")), workload("three", "24Gi", **RECREATE))
    assert denial(policy, running(workload("recreate", "32Gi")), workload("recreate", "24Gi", strategy={})) == ""


@pytest.mark.parametrize(("name", "settings"), RELEASES.items())
def test_a_later_update_cannot_release_the_step(policy, name, settings):
    def release(memory, **status):
        return denial(policy, running(workload(name, memory), **status), workload(name, memory, **settings))

    assert LOSS in release("24Gi", is_updated=False)
    assert release("24Gi") == ""
    assert release("8Gi", is_updated=False) == ""


@pytest.mark.parametrize("settings", [{"replicas": 4}, {"minReadySeconds": 1}])
@pytest.mark.parametrize("name", ["three", "four"])
def test_other_settings_can_change(policy, name, settings):
    assert denial(policy, running(workload(name, "24Gi"), is_updated=False), workload(name, "24Gi", **settings)) == ""


@pytest.mark.parametrize(("name", "is_denied"), [("recreate", True), ("stateful", True), ("three", False)])
def test_a_new_pod_needs_its_ephemeral_volume_again(policy, name, is_denied):
    class WithClaims(View):
        async def stored(self, *_):
            return {"kind": "PersistentVolumeClaim"}

    def with_volume(value):
        claim = {"spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "9Gi"}}}}
        value["spec"]["template"]["spec"]["volumes"] = [{"name": "tmp", "ephemeral": {"volumeClaimTemplate": claim}}]
        return value

    view = WithClaims(namespace(), limit_range(type="PersistentVolumeClaim", max={"storage": "8Gi"}))
    old, new = (with_volume(workload(name, memory)) for memory in ("2Gi", "1Gi"))
    assert (LOSS in denial(policy, running(old), new, view)) is is_denied


@pytest.mark.long
def test_a_step_must_not_break_another_house_rule(tmp_path):
    tag = rule_set("tag", each("isLatest(c.image)", deny="no tag"))
    house = Policy.load(write(tmp_path / "house", files_of({"any": FORMS["any"][0]}, tag=tag)))

    def update(image, memory):
        old, new = (container(image=one, limits={"memory": size}) for one, size in [("app", "1Gi"), (image, memory)])
        return denial(house, with_form("any", deployment(old)), with_form("any", deployment(new)), View(namespace()))

    assert "break a house rule: any" in update("app:1", "99Gi")
    assert update("app", "2Gi") == ""


@pytest.mark.long
def test_an_old_copy_of_the_rules(tmp_path):
    shutil.unpack_archive(ROOT / "tests/released/f83348a/rules.tar.xz", tmp_path)
    total = rule_set("total", FORMS["total"][0] | {"deny": "too much"}, stage="runtimeClassCheck")
    edit(tmp_path / "rules/policy.yaml", "[runtime-class-check]", "[runtime-class-check, form-total]")
    copy = Policy.load(write(tmp_path / "rules", {"total.yaml": files_of({}, total=total)["total.yaml"]}))

    def update(name, memory):
        return denial(copy, running(workload(name, "32Gi")), workload(name, memory), View(namespace()))

    assert LOSS in update("recreate", "24Gi")
    assert update("three", "24Gi") == ""
    assert "may not rise" in update("three", "64Gi")
