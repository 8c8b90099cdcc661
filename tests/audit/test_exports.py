"""An export is one cluster, and all its unfinished Pods get replaced, in `evaluate` and in `audit`."""

import json

import pytest

from podlaw.manifests.json_path import changed
from tests.audit.objects import save
from tests.builders import container, deployment, limit_range, manifest, namespace, node, pod, quota, within
from tests.cli.recorded_cluster import recorded_cluster

BOTH = pytest.mark.parametrize("command", ["evaluate", "audit"])
DEFAULTED = "LimitRanger plugin set: memory limit for container app"
REPLICA_SET = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web-7d9c"}
OPERATOR = {"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster", "name": "db"}


def sized(memory):
    return container(requests={"memory": "200Mi"}, **({"limits": {"memory": memory}} if memory else {}))


def from_cluster(cluster, *objects):
    return [changed(item, ("metadata", "uid"), f"{cluster}-{item['metadata']['name']}") for item in objects]


def running(owner=REPLICA_SET, *, is_defaulted=False, phase="Running", count=3):
    """Return Pods with a limit of 256Mi."""
    metadata = {"namespace": "shop", "generateName": f"{owner['name']}-", "labels": {"pod-template-hash": "7d9c"}}
    metadata["ownerReferences"] = [owner | {"uid": "owner", "controller": True}]
    metadata["annotations"] = {"kubernetes.io/limit-ranger": DEFAULTED} if is_defaulted else {}
    value = pod(sized("256Mi"), nodeName="node-1") | {"status": {"phase": phase}}
    names = [f"{owner['name']}-{number}" for number in range(count)]
    return from_cluster("a", *(value | {"metadata": metadata | {"name": name}} for name in names))


def budget(hard, used="768Mi"):
    return quota({"limits.memory": hard}, {"limits.memory": used})


def defaults(memory):
    return limit_range(default={"memory": memory})


def web(memory, replicas=3, cluster="a", **more):
    return from_cluster(cluster, deployment(sized(memory), replicas=replicas) | more)[0]


def export(file, *objects):
    return save(file, {"apiVersion": "v1", "items": list(objects), "kind": "List"})


def screen(ran):
    return " ".join((ran.out + ran.err).split())


@BOTH
@pytest.mark.parametrize(("hard", "status"), [("2Gi", 1), ("3Gi", 0)])
@pytest.mark.parametrize(
    "objects",
    [
        pytest.param(running(is_defaulted=True), id="only Pods"),
        pytest.param([*running(is_defaulted=True), web(None, status={"replicas": 3})], id="with their Deployment"),
        pytest.param(running(OPERATOR, is_defaulted=True), id="an operator's"),
        pytest.param(running(is_defaulted=True, phase="Pending"), id="pending"),
        pytest.param([*running(is_defaulted=True), *running(OPERATOR, phase="Failed")], id="beside finished ones"),
        pytest.param([*running(is_defaulted=True), node(nodeInfo={"kubeletVersion": "v1.28.1"})], id="an old cluster"),
        pytest.param(running(is_defaulted=True) * 2, id="exported twice"),
    ],
)
def test_a_higher_default_outgrows_the_quota(podlaw, tmp_path, command, objects, hard, status):  # noqa: PLR0913, PLR0917
    ran = podlaw(command, "-f", export(tmp_path / "all.json", defaults("1Gi"), budget(hard), *objects))
    assert ran.status == status, ran.out
    assert ("the namespace needs 3Gi limits.memory" in screen(ran)) == bool(status), ran.out


@pytest.mark.parametrize(("hard", "status"), [("2Gi", 1), ("3Gi", 0)])
def test_the_pods_of_a_live_cluster_outgrow_the_quota(podlaw, tmp_path, hard, status):
    lists = {
        "apis/apps/v1/deployments": ("DeploymentList", []),
        "api/v1/limitranges": ("LimitRangeList", [defaults("1Gi")]),
        "api/v1/resourcequotas": ("ResourceQuotaList", [budget(hard)]),
        "api/v1/pods": ("PodList", running(OPERATOR, is_defaulted=True)),
    }
    answers = {
        f"admin GET /{path}?limit=500": {"status": 200, "body": {"kind": kind, "metadata": {}, "items": items}}
        for path, (kind, items) in lists.items()
    }
    with recorded_cluster(tmp_path, **answers) as (kubeconfig, _):
        ran = podlaw("audit", "--context", "admin", "--kubeconfig", kubeconfig)
    assert ran.status == status, ran
    assert ("the namespace needs 3Gi limits.memory" in screen(ran)) == bool(status), ran


@BOTH
def test_pods_with_limits_of_their_own_do_not_grow(podlaw, tmp_path, command):
    assert podlaw(command, "-f", export(tmp_path / "all.json", defaults("1Gi"), budget("2Gi"), *running())).status == 0


@BOTH
@pytest.mark.parametrize(("hard", "status"), [("2Gi", 1), ("3Gi", 0)])
@pytest.mark.parametrize("layout", ["files", "units", "no namespace", "no UIDs", "no UIDs or usage"])
def test_the_pods_and_their_constraints_can_be_in_several_files(podlaw, tmp_path, command, layout, hard, status):  # noqa: PLR0913, PLR0917
    constraints, pods = [defaults("1Gi"), budget(hard)], running(is_defaulted=True)
    if layout == "no namespace":
        constraints = [within("", item) for item in constraints]
    if layout == "no UIDs or usage":
        constraints[1] = changed(constraints[1], ("status",), None)
    if layout.startswith("no UIDs"):
        pods = [changed(changed(item, ("metadata", "uid"), None), ("status",), None) for item in pods]
    files = [export(tmp_path / "a/limits.json", *constraints)]
    files += [export(tmp_path / f"a/pod-{number}.json", item) for number, item in enumerate(pods)]
    if layout == "units":
        export(tmp_path / "b/all.json", defaults("256Mi"), budget("1Gi"), *pods)
    ran = podlaw(command, "-f", *([tmp_path] if layout == "units" else files))
    assert ran.status == status, ran.out


@BOTH
@pytest.mark.parametrize(("hard", "status"), [("512Mi", 1), ("768Mi", 0)])
@pytest.mark.parametrize("objects", [running(), [web("256Mi", status={"replicas": 3})]], ids=["Pods", "Deployment"])
def test_a_quota_that_was_lowered_below_its_pods(podlaw, tmp_path, command, objects, hard, status):  # noqa: PLR0913, PLR0917
    ran = podlaw(command, "-f", export(tmp_path / "all.json", budget(hard), *objects))
    assert ran.status == status, ran.out
    assert ("the namespace needs 768Mi" in screen(ran)) == bool(status), ran.out


@BOTH
def test_a_lowered_quota_passes_if_the_replacements_are_smaller(podlaw, tmp_path, command):
    file = export(tmp_path / "all.json", budget("600Mi"), defaults("200Mi"), *running(is_defaulted=True))
    assert podlaw(command, "-f", file).status == 0


@BOTH
@pytest.mark.parametrize(
    ("bounds", "status"),
    [
        pytest.param(defaults("128Mi"), 1, id="its request is above the new default"),
        pytest.param(defaults("200Mi"), 0, id="its request is the new default"),
        pytest.param(limit_range(max={"memory": "200Mi"}), 0, id="only its old default is above the maximum"),
    ],
)
def test_a_pod_is_judged_by_its_replacement(podlaw, tmp_path, command, bounds, status):
    ran = podlaw(command, "-f", export(tmp_path / "all.json", bounds, *running(is_defaulted=True)))
    assert ran.status == status, ran.out


@pytest.mark.parametrize(("default", "status"), [("1Gi", 0), ("900Mi", 0), ("512Mi", 0), ("1500Mi", 1)])
@pytest.mark.parametrize("beside", [[], [web(None, status={"replicas": 3})]], ids=["only Pods", "with a Deployment"])
def test_a_preview_fails_only_if_the_shortage_gets_worse(podlaw, tmp_path, beside, default, status):
    file = export(tmp_path / "all.json", defaults("1Gi"), budget("2Gi"), *running(is_defaulted=True), *beside)
    ran = podlaw("audit", "-f", file, "--limit-ranges", save(tmp_path / "new.yaml", defaults(default)))
    assert ran.status == status, ran.out


@BOTH
@pytest.mark.parametrize(
    ("objects", "status"),
    [
        pytest.param([*running(), web("256Mi", status={"replicas": 3})], 0, id="with a status"),
        pytest.param([*running(), web("256Mi")], 0, id="without"),
        pytest.param([*running(), web("256Mi", replicas=4)], 0, id="one more fits"),
        pytest.param([*running(), web("256Mi", replicas=5)], 1, id="two more do not"),
        pytest.param([*running(OPERATOR), web("256Mi")], 1, id="the Pods are another's"),
        pytest.param([*running(OPERATOR), *running(phase="Failed"), web("256Mi")], 1, id="its own have finished"),
        pytest.param([web("256Mi")], 0, id="the export has no Pods"),
        pytest.param([web("256Mi", replicas=5)], 1, id="it exceeds the quota alone"),
    ],
)
def test_a_stored_deployment_counts_once(podlaw, tmp_path, command, objects, status):
    ran = podlaw(command, "-f", export(tmp_path / "all.json", budget("1Gi"), *objects))
    assert ran.status == status, ran.out


@BOTH
def test_a_deployment_without_a_status_keeps_its_place_in_a_full_quota(podlaw, tmp_path, command):
    replica_set = web("256Mi") | {"kind": "ReplicaSet", "metadata": {"namespace": "shop", "uid": "1", **REPLICA_SET}}
    replica_set["metadata"] |= {"ownerReferences": [{"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}]}
    ran = podlaw(command, "-f", export(tmp_path / "all.json", budget("768Mi"), *running(), web("256Mi"), replica_set))
    assert ran.status == 0, ran.out
    assert "not checked" not in screen(ran), ran.out


@BOTH
@pytest.mark.parametrize("limits", [budget("1Gi"), changed(budget("1Gi"), ("status",), None)], ids=["used", "unused"])
@pytest.mark.parametrize(("replicas", "status"), [(3, 0), (5, 1)])
def test_a_manifest_beside_its_own_pods(podlaw, tmp_path, command, limits, replicas, status):  # noqa: PLR0913, PLR0917
    written = save(tmp_path / "web.yaml", deployment(sized("256Mi"), replicas=replicas))
    ran = podlaw(command, "-f", export(tmp_path / "all.json", limits, *running()), written)
    assert ran.status == status, ran.out


@pytest.mark.parametrize(("maximum", "status"), [("8Gi", 0), ("128Mi", 1)])
@pytest.mark.parametrize(
    ("words", "name"),
    [
        (["evaluate"], "all.json"),
        (["audit"], "all.json"),
        (["audit"], "all.jsonl"),
        (["audit", "-n", "shop"], "all.json"),
        (["audit", "-n", "shop"], "all.jsonl"),
    ],
)
def test_a_limit_range_without_a_namespace_applies_to_an_export(podlaw, tmp_path, words, name, maximum, status):  # noqa: PLR0913, PLR0917
    objects, file = [budget("1Gi"), *running()], tmp_path / name
    if file.suffix == ".jsonl":
        file.write_text("".join(json.dumps(item) + "\n" for item in objects))
    else:
        export(file, *objects)
    ran = podlaw(*words, "-f", file, save(tmp_path / "bounds.yaml", within("", limit_range(max={"memory": maximum}))))
    assert ran.status == status, ran.out


EVENT = manifest("Event", "web.1", reason="Pulled")


@BOTH
@pytest.mark.parametrize("names", [("all.yaml",), ("a.yaml", "b.yaml")], ids=["one file", "two"])
@pytest.mark.parametrize(
    ("shared", "cluster", "status"),
    [
        pytest.param(namespace(), "b", 2, id="Namespace"),
        pytest.param(defaults("256Mi"), "b", 2, id="LimitRange"),
        pytest.param(deployment(), "b", 2, id="Deployment"),
        pytest.param(manifest("Service", "web"), "b", 2, id="Service"),
        pytest.param(node(), "b", 2, id="Node"),
        pytest.param(deployment(), "a", 0, id="the same UID"),
        pytest.param(pod(), "b", 0, id="Pod"),
        pytest.param(EVENT, "b", 0, id="Event"),
        pytest.param(EVENT | {"apiVersion": "events.k8s.io/v1"}, "b", 0, id="new Event"),
    ],
)
def test_an_object_with_two_uids_stops_the_run(podlaw, tmp_path, command, names, shared, cluster, status):  # noqa: PLR0913, PLR0917
    first, second = from_cluster("a", shared, pod(name="other")), from_cluster(cluster, shared)
    contents = [first + second] if len(names) == 1 else [first, second]
    ran = podlaw(command, "-f", *(save(tmp_path / name, *items) for name, items in zip(names, contents, strict=True)))
    assert ran.status == status, ran
    assert ("check each cluster separately" in screen(ran)) == bool(status), ran


REJECTING = [*from_cluster("a", budget("4Gi", "0")), web(None, replicas=1, status={"replicas": 1})]
"""A quota that requires a limit, and a Deployment that has none."""
WITH_DEFAULTS = [*from_cluster("b", defaults("256Mi")), web(None, replicas=1, cluster="b", status={"replicas": 1})]


@BOTH
@pytest.mark.parametrize(
    ("files", "status"),
    [
        pytest.param({"a.json": REJECTING}, 1, id="alone"),
        pytest.param({"a.json": REJECTING, "b.json": WITH_DEFAULTS}, 2, id="they share a workload"),
        pytest.param({"a.json": REJECTING, "b.json": WITH_DEFAULTS[:1]}, 0, id="nothing shows a second cluster"),
        pytest.param({"eu/all.json": REJECTING, "us/all.json": WITH_DEFAULTS}, 1, id="two units"),
        pytest.param({"eu/all.json": REJECTING, "us/all.json": [*WITH_DEFAULTS, *REJECTING]}, 2, id="in one of them"),
    ],
)
def test_all_files_of_a_unit_are_one_export(podlaw, tmp_path, command, files, status):
    for name, objects in files.items():
        export(tmp_path / name, *objects)
    ran = podlaw(command, "-f", tmp_path)
    assert ran.status == status, ran


def write(folder, layout, objects):
    """Return the files of an export: one List, one file of documents, or a file for each object."""
    if layout == "list":
        return [export(folder / "all.json", *objects)]
    if layout == "documents":
        return [save(folder / "all.yaml", *objects)]
    return [save(folder / f"{number}.yaml", item) for number, item in enumerate(objects)]


def owned_by(owner, item, **metadata):
    reference = {key: owner[key] for key in ("apiVersion", "kind")} | {"controller": True}
    reference |= {key: owner["metadata"][key] for key in ("name", "uid")}
    return item | {"metadata": item["metadata"] | {"ownerReferences": [reference], **metadata}}


def revision(number, memory, replicas):
    value = web(memory, replicas, kind="ReplicaSet", status={"replicas": replicas})
    annotations = {"deployment.kubernetes.io/revision": str(number)}
    return owned_by(web(memory), value, name=f"web-{number}", uid=str(number), annotations=annotations)


def job_spec(memory):
    return {"template": {"spec": {"restartPolicy": "Never", "containers": [sized(memory)]}}}


def cron_job(memory):
    spec = {"schedule": "0 * * * *", "jobTemplate": {"spec": job_spec(memory)}}
    return from_cluster("a", manifest("CronJob", "report", spec=spec) | {"apiVersion": "batch/v1"})[0]


def run_of(owner, status):
    value = manifest("Job", "report-1", spec=job_spec("256Mi"), status=status) | {"apiVersion": "batch/v1"}
    return owned_by(owner, value, uid="run")


FIXED, FIXED_CRON_JOB = web("200Mi", status={"replicas": 3}), cron_job("200Mi")
COMPLETE = {"succeeded": 1, "conditions": [{"type": "Complete", "status": "True"}]}
SUSPENDED = changed(run_of(FIXED_CRON_JOB, {}), ("spec", "suspend"), True)


@BOTH
@pytest.mark.parametrize("layout", ["list", "documents", "files"])
@pytest.mark.parametrize(
    ("objects", "status"),
    [
        pytest.param([FIXED, *running(phase="Succeeded")], 0, id="finished Pods"),
        pytest.param([FIXED, *running(phase="Failed")], 0, id="failed Pods"),
        pytest.param([FIXED, *running()], 1, id="running Pods"),
        pytest.param([revision(1, "256Mi", 0), revision(2, "200Mi", 3)], 0, id="an old revision"),
        pytest.param([revision(2, "200Mi", 3), revision(1, "256Mi", 0)], 0, id="it comes last"),
        pytest.param([FIXED, revision(1, "256Mi", 0)], 0, id="it has only its Deployment"),
        pytest.param([FIXED, revision(1, "256Mi", 1), revision(2, "200Mi", 2)], 1, id="it has a Pod"),
        pytest.param([revision(1, "200Mi", 0), revision(2, "256Mi", 0)], 1, id="the newest revision"),
        pytest.param([revision(2, "256Mi", 0)] * 2, 1, id="it was exported twice"),
        pytest.param([FIXED_CRON_JOB, run_of(FIXED_CRON_JOB, COMPLETE)], 0, id="a past run"),
        pytest.param([FIXED_CRON_JOB, run_of(FIXED_CRON_JOB, {"active": 1})], 1, id="a present run"),
        pytest.param([FIXED_CRON_JOB, SUSPENDED], 1, id="a suspended run"),
        pytest.param([run_of(FIXED_CRON_JOB, COMPLETE)], 1, id="only the run shows the template"),
        pytest.param([cron_job("256Mi"), run_of(FIXED_CRON_JOB, COMPLETE)], 1, id="the next run"),
    ],
)
def test_only_what_is_created_again_can_fail(podlaw, tmp_path, command, layout, objects, status):  # noqa: PLR0913, PLR0917
    ran = podlaw(command, "-f", *write(tmp_path, layout, [limit_range(max={"memory": "200Mi"}), *objects]))
    assert ran.status == status, ran


@pytest.mark.parametrize("layout", ["list", "documents", "files"])
def test_an_old_revision_is_skipped_in_every_layout(podlaw, tmp_path, layout):
    objects = [limit_range(max={"memory": "200Mi"}), FIXED, revision(1, "256Mi", 0), revision(2, "200Mi", 3)]
    ran = podlaw("evaluate", "-f", *write(tmp_path, layout, objects), "-o", "json")
    assert json.loads(ran.out)["outcome"] == "admitted"


def test_an_evicted_pod_above_a_maximum_keeps_its_explanation_and_gets_no_tick(podlaw, tmp_path):
    evicted = {"phase": "Failed", "reason": "Evicted", "message": "The node was low on resource: memory."}
    objects = [limit_range(max={"memory": "200Mi"}), running(count=1)[0] | {"status": evicted}]
    ran = podlaw("evaluate", "-f", export(tmp_path / "all.json", *objects))
    assert ran.status == 0, ran
    assert "✓" not in ran.out, ran
    assert "status says Evicted" in screen(ran)
    assert "allows at most 200Mi" in screen(ran)


@BOTH
@pytest.mark.parametrize(
    ("owner", "status"),
    [
        pytest.param(REPLICA_SET, 0, id="a ReplicaSet has replaced it already"),
        pytest.param({"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "db"}, 1, id="a StatefulSet waits"),
    ],
)
def test_a_pod_that_is_being_deleted(podlaw, tmp_path, command, owner, status):
    *pods, last = running(owner, is_defaulted=True)
    leaving = changed(last, ("metadata", "deletionTimestamp"), "2027-01-01T00:00:00Z")
    ran = podlaw(command, "-f", export(tmp_path / "all.json", defaults("1Gi"), budget("2Gi"), *pods, leaving))
    assert ran.status == status, ran.out


@BOTH
@pytest.mark.parametrize("constraints", [[defaults("1Gi")], [budget("2Gi")], []], ids=["LimitRange", "quota", "none"])
def test_an_unknown_object_without_a_namespace_may_create_pods_anywhere(podlaw, tmp_path, command, constraints):
    fleet = {"apiVersion": "example.com/v1", "kind": "Fleet", "metadata": {"name": "all", "uid": "1"}}
    ran = podlaw(command, "-f", export(tmp_path / "all.json", *constraints, *running(), fleet))
    assert (ran.status, screen(ran).count("may create Pods")) == (0, len(constraints)), ran.out
