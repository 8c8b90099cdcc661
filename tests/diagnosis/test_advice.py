"""What is said about a death, and which step follows. The objects are those of a real kubelet, or changed from them."""

import json
from datetime import timedelta

import pytest

from podlaw.manifests.json_path import changed
from tests import builders
from tests.authoring.range_selector import MANIFEST, SELECTOR
from tests.diagnosis.crashes import STATUS, crashed, edited, symptoms, without
from tests.kubelet.replay import CAPTURED, capture, objects
from tests.repositories.manifests import words
from tests.rule_folders import write


def advice(replay, found, *words, **more):
    (symptom,) = symptoms(replay(found, *words, "-o", "json", **more))
    return symptom["advice"]


def changes(given):
    return {(change["holder"], change["field"]): change["after"] for change in given["changes"]}


def test_a_leaking_pod_gets_a_cap_below_what_the_node_could_not_spare(replay):
    given = advice(replay, objects("leak"), "deploy/leak", "-n", "plain")
    assert given["role"] == "culprit"
    assert changes(given) == {("container app", "limits.memory"): "432Mi"}  # it used 522Mi, 33Mi too much
    assert len(given["commands"]) == 1


def test_a_higher_request_is_not_taken_for_its_fix(replay):
    path = ("spec", "template", "spec", "containers", 0, "resources", "requests", "memory")
    ran = replay(edited(objects("leak"), "Deployment", path, "128Mi"), "deploy/leak", "-n", "plain")
    assert ran.status == 1
    assert "cap it with a limit" in ran.out


def test_a_small_pod_gets_a_request(replay):
    given = advice(replay, objects("exit-0"), "deploy/worker", "-n", "plain")
    assert (given["role"], given["measure"]) == ("", [])
    assert list(changes(given)) == [("container app", "requests.memory")]


def test_without_the_node_the_exception_is_named(replay):
    assert "it needs a limit instead" in replay(without(objects("leak"), "Node"), "deploy/leak", "-n", "plain").out


def test_present_usage_is_a_fact_that_does_not_change_the_step(replay):
    asked = objects("host-path"), "deploy/web", "-n", "plain"
    symptom, unmeasured = (symptoms(replay(*asked, "-o", "json", kubelet=name))[0] for name in ("host-path", None))
    assert "691.5Mi outside Pods" in symptom["causes"][-1]
    assert symptom["advice"] == unmeasured["advice"]


def test_the_summary_names_who_has_the_inodes(replay):
    assert "Largest users now: Deployment plain/files" in replay(objects("inodes"), "-A", kubelet="inodes").out


LATER = CAPTURED + timedelta(hours=4, minutes=30)
"""Just after the captures of test_situations.py."""


def test_the_request_that_saved_a_real_pod(replay):
    given = advice(replay, objects("bystander"), "deploy/neighbour", "-n", "default", now=LATER)
    assert changes(given) == {("container app", "requests.memory"): "32Mi"}


@pytest.mark.parametrize("is_known", [True, False])
def test_a_cap_is_not_undone_by_the_next_advice(replay, is_known):
    found = objects("capped")
    found = [item for item in found if is_known or "5f8987db67" not in item["metadata"]["name"]]
    given = advice(replay, found, "pod/leak-55879c7dd5-n8msk", "-n", "default", now=LATER)
    assert given["steps"][0].startswith("keep this limit") == is_known, given["steps"][0]
    assert bool(given["commands"]) != is_known


def test_rejected_replacements_are_part_of_the_eviction(replay):
    (symptom,) = symptoms(replay(objects("full-disk"), "-n", "default", "-o", "json", now=LATER))
    assert symptom["advice"]["role"] == "culprit"
    assert symptom["causes"][-1] == "After the eviction, the node rejected 4 new Pods."


def test_without_an_eviction_they_are_one_entry(replay):
    found = [item for item in objects("full-disk") if "59n5c" not in item["metadata"]["name"]]
    (symptom,) = symptoms(replay(found, "-n", "default", "-o", "json", now=LATER))
    assert (symptom["advice"]["cause"], symptom["count"]) == ("node-condition", 4)


def test_a_sandbox_that_cannot_start_with_its_limit(replay):
    given = advice(replay, objects("millibytes"), "-n", "default", now=LATER)
    assert changes(given)["container app", "limits.memory"] == "64Mi"


def test_the_summary_names_who_has_the_processes(replay):
    ran = replay(objects("pids"), "deploy/neighbour", "-n", "default", kubelet="pids", now=LATER)
    assert "Largest users now: Pod default/hog 252" in ran.out


def test_the_limit_of_the_pod_comes_first_in_one_block(replay):
    (symptom,) = symptoms(replay(objects("pod-level-oom"), "-n", "plain", "-o", "json"))
    assert symptom["causes"][0].index("80Mi") < symptom["causes"][0].index("70Mi")
    assert changes(symptom["advice"])["the Pod", "limits.memory"] == "160Mi"
    assert symptom["advice"]["commands"]


def test_logs_get_the_bound_of_their_rotation(replay):
    given = advice(replay, objects("logs"), "-n", "plain")
    assert changes(given) == {
        ("container monitor", "limits.ephemeral-storage"): "61Mi",
        ("container monitor", "requests.ephemeral-storage"): "11Mi",
    }  # 11Mi, and 5 files of 10Mi


def test_a_budget_that_has_been_raised(replay):
    ran = replay(objects("budget-raised"), "-n", "plain")
    assert ran.status == 0
    assert "The fix is in place" in ran.out
    assert "Fix:" not in ran.out


KILLED = crashed(137, "OOMKilled")
"""Its limit of 64Mi is the default of a LimitRange."""


@pytest.mark.parametrize(
    ("found", "limit", "has_patch"),
    [
        (KILLED, "128Mi", True),
        (edited(KILLED, "LimitRange", ("spec", "limits", 0, "max"), {"memory": "100Mi"}), "100Mi", True),
        (edited(KILLED, "Node", ("status", "allocatable", "memory"), "127Mi"), "112Mi", True),
        (edited(KILLED, "Node", ("status", "allocatable", "memory"), "95Mi"), "80Mi", True),
        (edited(KILLED, "Node", ("status", "allocatable", "memory"), "79Mi"), None, False),
    ],
)
def test_a_trial_limit_that_the_namespace_and_a_node_allow(replay, found, limit, has_patch):
    given = advice(replay, found, "-n", "slow")
    assert changes(given).get(("container app", "limits.memory")) == limit
    assert bool(given["commands"]) == has_patch


def test_a_node_needs_room_for_the_trial_limit_and_not_only_the_request(replay):
    found = edited(KILLED, "Pod", ("spec", "containers", 0, "resources", "requests", "memory"), "8Mi")
    found = edited(found, "LimitRange", ("spec", "limits", 0, "defaultRequest"), {"memory": "8Mi"})
    found = edited(
        found, "Deployment", ("spec", "template", "spec", "containers", 0, "resources"), {"requests": {"memory": "8Mi"}}
    )
    assert advice(replay, found, "-n", "slow")["commands"]
    neighbour = builders.pod(builders.container(requests={"memory": "1200Mi"}), nodeName="guest")
    assert not advice(replay, [*found, neighbour], "-n", "slow")["changes"]  # less than 80Mi are left


@pytest.mark.parametrize("is_running", [True, False])
def test_exec_only_in_a_running_container(replay, is_running):
    found = objects("only-events")
    found = (
        found if is_running else edited(found, "Pod", (*STATUS, "state"), {"waiting": {"reason": "CrashLoopBackOff"}})
    )
    out = replay(found, "-n", "plain").out
    assert ("kubectl exec pod/once-869d879c46-s4zlc" in out) == is_running, out
    assert out.count("kubectl exec") == is_running


@pytest.mark.parametrize(
    ("kind", "marks", "named"),
    [
        ("Deployment", {"meta.helm.sh/release-name": "shop"}, "Helm release shop"),
        ("Deployment", {"argocd.argoproj.io/tracking-id": "shop:apps/Deployment:slow/throttled"}, "Application shop"),
        ("Pod", {"vpaUpdates": "Pod resources updated by sizing: container 0: memory limit"}, "Autoscaler sizing"),
    ],
)
def test_a_managed_workload_gets_the_amount_and_no_patch(replay, kind, marks, named):
    ran = replay(edited(KILLED, kind, ("metadata", "annotations"), marks), "-n", "slow")
    assert named in ran.out
    assert "limits.memory: 128Mi" in ran.out
    assert "kubectl patch" not in ran.out


def test_nor_does_a_managed_workload_that_is_rejected(replay):
    web = builders.deployment(builders.container(limits={"cpu": "2"}))
    web["metadata"]["annotations"] = {"meta.helm.sh/release-name": "shop"}
    ran = replay([web, builders.limit_range(max={"cpu": "1900m"})], "-n", "shop")
    assert "Helm release shop" in ran.out
    assert "kubectl patch" not in ran.out


def test_a_patch_that_changes_no_running_pod(replay):
    out = replay(
        edited(objects("logs"), "DaemonSet", ("spec", "updateStrategy"), {"type": "OnDelete"}), "-n", "plain"
    ).out
    assert "kubectl patch" in out
    assert "changes no running Pod" in out


def test_a_node_is_explained_by_its_own_command(replay):
    ran = replay(objects("host-path", "pods"), "node/guest", kubelet="host-path")
    assert ran.out.startswith("Node guest is short of disk space.")


@pytest.mark.parametrize(
    ("limits", "status"),
    [
        pytest.param(builders.limit_range(default={"memory": "1Gi"}), 1, id="default too small"),
        pytest.param(builders.limit_range(default={"memory": "2Gi"}), 0, id="default large enough"),
        pytest.param(builders.quota({"limits.memory": "10Gi"}), 1, id="quota on limits"),
        pytest.param(builders.quota({"requests.memory": "10Gi"}), 0, id="quota on requests"),
    ],
)
def test_new_limits_are_checked_against_what_runs(replay, tmp_path, limits, status):
    web = builders.deployment(builders.container(requests={"memory": "2Gi"}))
    (tmp_path / "limits.json").write_text(json.dumps(limits))
    ran = replay([web], "-f", tmp_path / "limits.json")
    assert ran.status == status
    assert ("✗ Deployment shop/web" in ran.out) == bool(status), ran.out


def running(name, *containers, **metadata):
    pod = builders.pod(*containers, name=name, nodeName="node-1")
    pod["metadata"] |= {"uid": name, **metadata}
    return pod | {"status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}


LARGE = builders.container("proxy", requests={"memory": "2Gi"})
DEFAULTED = {"kubernetes.io/limit-ranger": "LimitRanger plugin set: memory request for container proxy"}
OWNER = {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "web", "uid": "set", "controller": True}
SET = changed(builders.deployment() | {"kind": "StatefulSet"}, ("metadata", "uid"), "set")


@pytest.mark.parametrize(
    ("found", "status"),
    [
        pytest.param([running("bare", LARGE), running("small")], 1, id="large bare Pod"),
        pytest.param([running("bare", LARGE, annotations=DEFAULTED)], 0, id="its amounts were defaults"),
        pytest.param(
            [SET, running("web-0", builders.container(), LARGE, ownerReferences=[OWNER])], 1, id="large sidecar"
        ),
        pytest.param([SET, running("web-0", builders.container(), ownerReferences=[OWNER])], 0, id="no sidecar"),
    ],
)
def test_new_limits_get_the_answer_of_an_audit(replay, podlaw, tmp_path, found, status):
    found = [builders.deployment(name="other"), *found]
    limits, cluster = tmp_path / "limits.json", tmp_path / "cluster.json"
    limits.write_text(json.dumps(builders.limit_range(default={"memory": "1Gi"})))
    cluster.write_text(json.dumps({"kind": "List", "items": found}))
    ran = podlaw("audit", "-f", cluster, "--limit-ranges", limits)
    assert ("more than its limit of 1Gi" in words(ran)) == bool(status), ran.out
    assert ran.status == status
    ran = replay(found, "-f", limits)
    assert ran.status == status
    assert ran.out.count("The rejection applies to the one that replaces it") == status


SMALL = builders.node("small", {"memory": "1Gi"})
RESERVED = changed(builders.node("reserved"), ("spec", "taints"), [{"key": "gpu", "effect": "NoSchedule"}])


@pytest.mark.parametrize(
    ("nodes", "memory", "told"),
    [
        ([SMALL, builders.node()], "4Gi", ""),
        (
            [SMALL, builders.node()],
            "100Gi",
            "requests 100Gi. The largest request that fits on the closest node is 4Gi (node node-1,",
        ),
        ([builders.node("odd", {"memory": "3986431Ki"})], "4Gi", "is 3892Mi (node odd, 3892Mi allocatable)"),
        ([builders.node("even", {"memory": "3893Mi"})], "4Gi", "is 3893Mi (node even, 3893Mi allocatable)"),
        ([SMALL, RESERVED], "4Gi", "(node small,"),
        ([], "100Gi", ""),
    ],
)
def test_a_request_in_a_file_that_is_larger_than_any_node(replay, tmp_path, nodes, memory, told):
    (tmp_path / "web.json").write_text(json.dumps(builders.deployment(builders.container(limits={"memory": memory}))))
    ran = replay(nodes, "-f", tmp_path / "web.json", "--strict")
    assert ("✓" in ran.out) == (not told), ran.out
    assert ran.status == bool(told)
    assert told in " ".join(ran.out.split())


def test_nodes_that_cannot_be_read_are_named_beside_the_tick(replay, tmp_path):
    (tmp_path / "web.json").write_text(json.dumps(builders.deployment()))
    ran = replay([SMALL], "-f", tmp_path / "web.json", forbidden=("/nodes",))
    assert ran.status == 0
    assert "Whether a node is large enough was not checked" in ran.out


KILL = {"containerStatuses": [{"name": "app", "state": {"terminated": {"reason": "Error", "exitCode": 137}}}]}
PREEMPTED = {"type": "DisruptionTarget", "status": "True", "reason": "PreemptionByScheduler"}


@pytest.mark.parametrize(
    ("status", "told"),
    [
        pytest.param(KILL, "its memory limit of 1Gi, or the node was full", id="killed"),
        pytest.param(KILL | {"reason": "DeadlineExceeded"}, "", id="deadline"),
        pytest.param(KILL | {"reason": "Terminated"}, "", id="terminated"),
        pytest.param(KILL | {"conditions": [PREEMPTED]}, "", id="preempted"),
        pytest.param(
            {"reason": "OutOfmemory", "message": "Node didn't have enough resource: memory"},
            "have enough resource",
            id="no room on the node",
        ),
    ],
)
def test_a_saved_pod_has_the_causes_that_it_has_in_a_cluster(podlaw, tmp_path, status, told):
    pod = builders.pod(builders.container(limits={"memory": "1Gi"})) | {"status": {"phase": "Failed", **status}}
    (tmp_path / "saved.json").write_text(json.dumps(pod))
    out = " ".join(podlaw("evaluate", "-f", tmp_path / "saved.json").out.split())
    assert ("ts status says" in out) == bool(told), out
    assert told in out


@pytest.mark.parametrize("command", ["evaluate", "explain"])
@pytest.mark.parametrize(
    ("name", "parts", "told"),
    [
        ("leak", ["pods"], "used 522Mi"),
        ("pod-level-oom", ["pods"], "80Mi"),
        ("exit-0", ["pods", "events"], "budget of 10Mi"),
    ],
)
def test_a_saved_pod_is_explained_without_a_cluster(podlaw, tmp_path, command, name, parts, told):  # noqa: PLR0913, PLR0917
    items = [item for part in parts for item in capture(name)[part]["items"]]
    (tmp_path / "saved.json").write_text(json.dumps({"kind": "List", "items": items}))
    ran = podlaw(command, "-f", tmp_path / "saved.json")
    assert told in " ".join(ran.out.split()), ran.out
    ran = podlaw("evaluate", "--strict", "-f", tmp_path / "saved.json")
    assert "Its status says" in words(ran)
    assert ran.status == 1


@pytest.mark.parametrize(
    "status",
    [
        pytest.param({"phase": "Running"}, id="running"),
        pytest.param(
            {"containerStatuses": [1, {}, {"name": "app", "state": {"terminated": "x"}, "restartCount": "y"}]},
            id="malformed statuses",
        ),
        pytest.param({"reason": ["Evicted"], "conditions": "none"}, id="malformed reason"),
    ],
)
def test_a_saved_pod_without_a_death(podlaw, tmp_path, status):
    (tmp_path / "saved.json").write_text(json.dumps(builders.pod() | {"status": status}))
    assert "its status says" not in podlaw("evaluate", "-f", tmp_path / "saved.json").out


def test_a_limit_range_for_other_pods_does_not_cap_the_trial_limit(replay, tmp_path):
    folder = write(tmp_path / "selector", {"policy.yaml": MANIFEST, "selector.yaml": SELECTOR})
    own = next(value for value in KILLED if value["kind"] == "LimitRange")
    metadata = {"name": "batch", "namespace": "slow", "labels": {"only-tier": "batch"}}
    other = own | {"metadata": metadata, "spec": {"limits": [{"type": "Container", "max": {"memory": "100Mi"}}]}}
    given = advice(replay, [*KILLED, other], "-n", "slow", "--rules", str(folder))
    assert changes(given)["container app", "limits.memory"] == "128Mi"


@pytest.mark.parametrize(("most", "is_allowed"), [("128Mi", True), ("64Mi", False)])
def test_the_advice_about_a_template_in_a_file_is_tried(replay, tmp_path, most, is_allowed):
    workload = next(item for item in KILLED if item["kind"] == "Deployment")
    (tmp_path / "all.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": [workload]}))
    bounds = builders.within("slow", builders.limit_range("for-pods", type="Pod", max={"memory": most}))
    given = advice(replay, [*KILLED, bounds], "-f", str(tmp_path / "all.json"), "-n", "slow")
    assert ("LimitRange for-pods" not in " ".join(given["notes"])) == is_allowed, given
    assert given["commands"] == []
