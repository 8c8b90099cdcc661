"""The sentences of ``podlaw why`` for the states that cluster/why brings about on a real control plane."""

import json

import pytest

from tests.builders import quota
from tests.cli.recorded_cluster import recorded_cluster
from tests.cluster.why.objects import claim, container, limit_range, node, pod, workload
from tests.diagnosis.stored_pods import READY, event, stored

LARGE = pod(container(limits={"cpu": "2"}), name="web-0")
BOUNDS = stored(limit_range(max={"cpu": "1"}))
RATIO = 'pods "web" is forbidden: cpu max limit to request ratio per Container is 4'
DISAGREE = "podlaw and the cluster disagree, and the cluster wins: "


def stateful_set(**status):
    web = stored(workload("StatefulSet", pod(*LARGE["spec"]["containers"]), replicas=1))
    web["metadata"]["generation"] = 1
    return web | {"status": {"observedGeneration": 1, **status}}


def unschedulable(message):
    condition = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": message}
    return {"phase": "Pending", "conditions": [condition]}


@pytest.mark.parametrize(
    ("message", "cause"),
    [
        (
            "1 Insufficient cpu.",
            "Short of cpu: the Pod requests 3. The largest request that fits on a node is 2 (node two, 2 allocatable).",
        ),
        (
            "1 node(s) didn't match Pod's node affinity/selector.",
            "Nothing in this report points to requests, limits or quotas.",
        ),
    ],
)
def test_a_pod_without_a_node(replay, message, cause):
    waiting = stored(pod(container(requests={"cpu": "3"})), unschedulable(message))
    assert cause in replay([waiting, node("two", "2")]).out


def test_a_pending_resize(replay):
    status = {
        "phase": "Running",
        "conditions": [*READY["conditions"], {"type": "PodResizePending", "status": "True", "reason": "Infeasible"}],
        "containerStatuses": [{"name": "app", "resources": {"requests": {"cpu": "500m"}}, "state": {"running": {}}}],
    }
    out = replay([stored(pod(container(requests={"cpu": "3"}), nodeName="two"), status), node("two", "2")]).out
    assert "Container app still runs with requests cpu 500m." in out
    assert "the Pod requests 3. The largest request that fits on its node is 2 (node two" in out


def test_the_amounts_of_a_stored_pod(replay):
    memory = {"memory": "32Mi"}
    web = stored(pod(container(limits=memory, requests=memory), container("proxy")), READY)
    annotation = "LimitRanger plugin set: memory request for container app; memory limit for container app"
    web["metadata"]["annotations"] = {"kubernetes.io/limit-ranger": annotation}
    out = replay([web], "pod/web", "-v").out
    assert "In the stored Pod app: requests memory 32Mi; limits memory 32Mi proxy: no requests or limits" in out
    assert "Set by a LimitRange when the Pod was created: app limits.memory, app requests.memory" in out


@pytest.mark.parametrize(("generation", "is_named"), [(1, True), pytest.param(2, False, id="resized")])
def test_the_defaults_of_the_pod_of_a_deployment(replay, generation, is_named):
    web = stored(workload("Deployment"), {"replicas": 1})
    replica_set = stored(workload("ReplicaSet"), {"replicas": 1}, web)
    replica = stored(pod(container(limits={"cpu": "100m"}), name="web-a"), READY, replica_set)
    annotations = {"kubernetes.io/limit-ranger": "LimitRanger plugin set: cpu limit for container app"}
    replica["metadata"] |= {"generation": generation, "annotations": annotations}
    out = replay([web, replica_set, replica], "deployment/web", "-v").out
    assert "app: limits cpu 100m" in out
    assert ("Set by a LimitRange when the Pod was created: app limits.cpu" in out) == is_named, out


@pytest.mark.parametrize("kind", ["StatefulSet", "DaemonSet"])
@pytest.mark.parametrize(
    ("counts", "status", "text"),
    [
        (("0", "0"), {}, "first revision does not fit, so it gets no Pods"),
        (("2", "2"), {}, "first revision does not fit, so it gets no Pods"),
        (("2", "1"), {}, "a later update will be stuck"),
        (("2", "2"), {"observedGeneration": 1}, "a later update will be stuck"),
    ],
)
def test_a_quota_without_room_for_a_revision(replay, kind, counts, status, text):
    hard, used = counts
    key = "count/controllerrevisions.apps"
    room = stored(quota({key: hard}), {"hard": {key: hard}, "used": {key: used}})
    ran = replay([stored(workload(kind), status), room])
    assert text in ran.out
    assert ran.status == 0


def test_workloads_that_want_no_pod(replay):
    assert "starts no Pods because spec.suspend is true." in replay([stored(workload("Job", suspend=True))]).out
    daemons = stored(workload("DaemonSet"), {"observedGeneration": 1, "desiredNumberScheduled": 0})
    assert "has no Pods because no node matches its node selector, affinity and tolerations." in replay([daemons]).out


def test_an_unfinished_update(replay):
    web = stateful_set(replicas=1)
    assert "its update is not finished. Pods: 0 new and 1 old" in replay([web, stored(LARGE, READY, web)]).out


@pytest.mark.parametrize(
    ("year", "note"),
    [
        (
            2019,
            f"{DISAGREE}its Pods were created under these LimitRanges and quotas. A webhook may add what is missing.",
        ),
        (2021, "Its Pods exist, so the rejection applies to the next one. --dry-run lets the cluster decide."),
    ],
)
def test_pods_that_run_despite_a_rejection(replay, year, note):
    web = stateful_set(replicas=1, updatedReplicas=1)
    bounds = BOUNDS | {"metadata": BOUNDS["metadata"] | {"managedFields": [{"time": f"{year}-01-01T00:00:00Z"}]}}
    assert note in replay([web, stored(LARGE, READY, web), bounds]).out


def test_a_rejection_that_the_rules_do_not_foresee(replay):
    web = stateful_set()
    failure = event(web, "FailedCreate", "violates PodSecurity")
    assert f"{DISAGREE}the rules admit it" in replay([web, failure]).out


@pytest.mark.parametrize(
    ("message", "part", "remedy"),
    [
        (
            "failed quota: compute: must specify limits.memory for: mesh-init,mesh-proxy",
            "mesh-init or mesh-proxy: admission adds them, without the limits.memory that ResourceQuota compute",
            "Set the amounts in that injector, or add a LimitRange with defaults.",
        ),
        (
            "maximum cpu usage per Container is 4, but limit is 5",
            "the manifest itself keeps the max.cpu of 4 per Container in LimitRange bounds",
            "Correct the amounts in that injector, or relax the LimitRange.",
        ),
        (
            "exceeded quota: compute, requested: limits.cpu=6, used: limits.cpu=0, limited: limits.cpu=5",
            "needs 6 of limits.cpu, but the manifest only 2: admission adds the rest",
            "Lower it in that injector, or raise ResourceQuota compute",
        ),
    ],
)
def test_the_part_of_an_injector(replay, message, part, remedy):
    web = stateful_set()
    budget = quota({"limits.cpu": "5"})
    constraints = [stored(limit_range(max={"cpu": "4"})), stored(budget, budget["status"])]
    out = replay([web, *constraints, event(web, "FailedCreate", f'pods "web-0" is forbidden: {message}')]).out
    assert part in out
    assert remedy in out
    assert DISAGREE not in out


def test_a_bound_that_the_manifest_breaks_is_not_blamed_on_an_injector(replay):
    web = stateful_set()
    failure = event(web, "FailedCreate", "maximum cpu usage per Container is 1, but limit is 2")
    assert "injector" not in replay([web, BOUNDS, failure]).out


def test_a_rejected_claim_is_not_blamed_on_an_injector(replay):
    store = stored(workload("StatefulSet", replicas=1, volumeClaimTemplates=[claim("5Gi")]))
    bounds = stored(limit_range(type="PersistentVolumeClaim", max={"storage": "2Gi"}))
    message = (
        'create Claim data-web-0 for Pod web-0 in StatefulSet web failed error: persistentvolumeclaims "data-web-0" '
        "is forbidden: maximum storage usage per PersistentVolumeClaim is 2Gi, but request is 5Gi"
    )
    out = replay([store, bounds, event(store, "FailedCreate", message)]).out
    assert "LimitRange bounds allows at most 2Gi" in out
    assert "injector" not in out
    assert DISAGREE not in out


def test_a_file_that_fixes_a_failure(replay, tmp_path):
    web, file = stateful_set(), tmp_path / "web.json"
    file.write_text(json.dumps(workload("StatefulSet", pod(container(limits={"cpu": "1"})))))
    failure = event(web, "FailedCreate", "maximum cpu usage per Container is 1, but limit is 2")
    assert "This is the state before the files are applied." in replay([web, BOUNDS, failure], "-f", file).out


@pytest.mark.parametrize(
    ("cpu", "note"),
    [
        ("1", "The Pod exists, and a resize would be rejected, too."),
        ("2", "The Pod exists. Its new amounts are admitted as a resize: `kubectl patch --subresource resize`."),
    ],
)
def test_new_amounts_for_a_guaranteed_pod(replay, tmp_path, cpu, note):
    old, file = {"cpu": "1", "memory": "1Gi"}, tmp_path / "web.json"
    file.write_text(json.dumps(pod(container(requests=old | {"cpu": cpu}, limits=old | {"cpu": "2"}))))
    running = stored(pod(container(requests=old, limits=old)), READY | {"qosClass": "Guaranteed"})
    assert note in replay([running], "-f", file).out


@pytest.mark.parametrize(
    ("answer", "note"),
    [
        (
            {"status": 403, "body": {"kind": "Status", "reason": "Forbidden", "message": RATIO}},
            f"the cluster rejects the Pod: {RATIO}",
        ),
        ({"status": 201, "body": pod()}, f"{DISAGREE}the rules reject it, but the dry run passed. A webhook may add"),
    ],
)
def test_the_dry_run_of_a_rejected_pod(podlaw, tmp_path, answer, note):
    more = {"admin POST /api/v1/namespaces/shop/pods?dryRun=All web-xxxxxxxxxx-": answer}
    with recorded_cluster(tmp_path, **more) as (kubeconfig, _):
        ran = podlaw("why", "deploy/web", "--dry-run", "--kubeconfig", kubeconfig)
    assert note in " ".join(ran.out.split())


def test_a_namespace_without_workloads(replay):
    ran = replay([])
    assert ran.status == 2
    assert "has no workloads, or does not exist" in " ".join(ran.err.split())


def test_a_pod_for_which_there_is_no_node(replay):
    waiting = stored(pod(), unschedulable("1 Insufficient cpu."))
    assert "No node matches its node selector" in replay([waiting, node("two", "2", pool="other")]).out


def test_a_resize_without_a_condition_on_a_deleted_node(replay):
    web = stored(pod(nodeName="two"), READY | {"resize": "Deferred"})
    assert "The resize does not fit yet. Node two is gone." in replay([web]).out


@pytest.mark.parametrize(("year", "is_overdue"), [(2020, True), (2099, False)])
def test_a_pod_that_is_being_deleted(replay, year, is_overdue):
    web = stored(pod(), READY)
    web["metadata"]["deletionTimestamp"] = f"{year}-01-02T00:00:00Z"
    out = replay([web]).out
    assert ("its grace period ended" in out) == is_overdue, out
