"""A workload, the workloads that it creates and all their Pods have the same ``owner``."""

import json

import pytest

from podlaw.cluster.errors import ClusterError, NoReadAccessError
from podlaw.conformance.case_files.format import Case
from podlaw.conformance.masked_reads import MaskedReads
from podlaw.engine import Policy
from podlaw.evaluation.call import evaluate
from podlaw.messages.requests.request_builder import request_with
from podlaw.v1 import policy_pb2 as pb
from tests.builders import namespace
from tests.rule_folders import house
from tests.webhook.in_process import View, answered, review_of

pytestmark = pytest.mark.long

SHOW_OWNER = {
    "name": "owner",
    "when": "pod.containers is not empty",
    "deny": 'of {owner.kind otherwise "nobody"} {owner.name otherwise "at all"}.',
}
VERSIONS = {"Pod": "v1", "Job": "batch/v1", "CronJob": "batch/v1", "Rollout": "argoproj.io/v1alpha1", "Db": "a.b/v1"}
VERSIONS["JobSet"] = "jobset.x-k8s.io/v1alpha2"
CONTROLLER = {"username": "system:kube-controller-manager"}


def made(kind, name, by=None, **reference):
    """Return a Pod or workload, which the workload ``by`` controls."""
    containers = [{"name": "app", "image": "app:1"}]
    spec = {"containers": containers, "restartPolicy": "Never" if kind in ("Job", "CronJob") else "Always"}
    if kind != "Pod":
        spec = {"template": {"metadata": {"labels": {"app": "a"}}, "spec": spec}}
    if kind == "CronJob":
        spec = {"schedule": "0 * * * *", "jobTemplate": {"spec": spec}}
    elif kind not in ("Pod", "Job"):
        spec["selector"] = {"matchLabels": {"app": "a"}}

    metadata = {"name": name, "namespace": "shop", "uid": f"{kind}-{name}"}
    if by:
        names = {"apiVersion": by["apiVersion"], "kind": by["kind"], "name": by["metadata"]["name"]}
        metadata["ownerReferences"] = [names | {"uid": by["metadata"]["uid"], "controller": True} | reference]
    return {"apiVersion": VERSIONS.get(kind, "apps/v1"), "kind": kind, "metadata": metadata, "spec": spec}


NIGHTLY = made("CronJob", "nightly")
SCHEDULED = made("Job", "nightly-29450880", NIGHTLY)
BY_HAND = made("Job", "by-hand", NIGHTLY)  # as from `kubectl create job --from=cronjob/nightly`
NUMBERED = made("Job", "order-29450880")
WEB = made("Deployment", "web")
AGENT = made("DaemonSet", "agent")
CANARY = made("Rollout", "canary")
TRAINING = made("JobSet", "training") | {"spec": {"replicatedJobs": [{"name": "a", "template": NUMBERED}]}}
WORKER = made("Job", "training-a-0", TRAINING)
WORKLOADS = [
    (NIGHTLY, "of CronJob nightly."),
    (SCHEDULED, "of CronJob nightly."),
    (BY_HAND, "of CronJob nightly."),
    (NUMBERED, "of Job order-29450880."),
    (made("Job", "once", NIGHTLY, controller=False), "of Job once."),
    (made("Job", "once", AGENT), "of Job once."),
    (WORKER, "of JobSet training."),
    (made("ReplicaSet", "web-1", WEB), "of Deployment web."),
    (made("ReplicaSet", "canary-1", made("Rollout", "canary")), "of Rollout canary."),
    (made("StatefulSet", "data", made("Db", "orders")), "of StatefulSet data."),
]


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    return house(tmp_path_factory.mktemp("owners") / "house", SHOW_OWNER)


@pytest.fixture(scope="module")
def rules(folder):
    return Policy.load(folder)


@pytest.fixture
def run(podlaw, folder, tmp_path):
    def run_on(command, *objects):
        (tmp_path / "all.yaml").write_text("\n---\n".join(map(json.dumps, objects)))
        ran = podlaw(command, "--rules", folder, "-f", tmp_path / "all.yaml")
        assert ran.out, ran.err
        return " ".join(ran.out.split()).replace("Of ", "of ")

    return run_on


@pytest.mark.parametrize(("workload", "expected"), WORKLOADS)
def test_a_workload_in_a_file(run, workload, expected):
    assert expected in run("evaluate", workload)


@pytest.mark.parametrize(("workload", "expected"), WORKLOADS)
def test_the_owner_that_a_caller_sends(rules, workload, expected):
    request = request_with({"pod": made("Pod", "one"), "owner": workload}, pb.EvaluateRequest())
    assert expected in evaluate(request, rules).reason


@pytest.mark.parametrize(
    ("objects", "expected", "wrong"),
    [
        ([made("Pod", "one", SCHEDULED)], "of CronJob nightly.", "of Job"),
        ([made("Pod", "one", BY_HAND), BY_HAND], "of CronJob nightly.", "of Job"),
        ([made("Pod", "one", BY_HAND), BY_HAND, NIGHTLY], "of CronJob nightly.", "of Job"),
        ([made("Pod", "one", WORKER), WORKER], "of JobSet training.", "of Job "),
        ([made("Pod", "one", NUMBERED), NUMBERED], "of Job order-29450880.", "of CronJob"),
    ],
)
def test_a_pod_in_an_export(run, objects, expected, wrong):
    printed = run("evaluate", *objects)
    assert expected in printed
    assert wrong not in printed


def running(pod):
    return pod | {"spec": pod["spec"] | {"nodeName": "a"}, "status": {"phase": "Running"}}


def test_an_audit_tells_equal_pods_of_different_owners_apart(run):
    printed = run("audit", running(made("Pod", "one", SCHEDULED)), running(made("Pod", "two", AGENT)))
    assert "of CronJob nightly." in printed
    assert "of DaemonSet agent." in printed


def pod_of(controller):
    return running(made("Pod", "one", controller))


def labelled(workload, team="shop"):
    return workload | {"metadata": workload["metadata"] | {"labels": {"team": team}}}


IS_CRON_JOB, IS_JOB = (f'(owner.kind otherwise "") = "{kind}"' for kind in ("CronJob", "Job"))
OTHER_TEAM = '(owner.labels["team"] otherwise "") != "shop"'
ALONE, WEB_1 = made("Job", "alone"), made("ReplicaSet", "web-1", WEB)


@pytest.mark.parametrize(
    ("when", "objects", "status"),
    [
        (IS_CRON_JOB, [pod_of(ALONE), ALONE], 0),
        (IS_CRON_JOB, [pod_of(ALONE)], 1),
        (IS_CRON_JOB, [pod_of(NUMBERED), NUMBERED], 0),
        (IS_JOB, [pod_of(BY_HAND), BY_HAND], 0),
        (IS_JOB, [pod_of(WORKER), WORKER], 0),
        (IS_JOB, [pod_of(BY_HAND), BY_HAND | {"metadata": BY_HAND["metadata"] | {"namespace": "other"}}], 1),
        (OTHER_TEAM, [pod_of(AGENT), labelled(AGENT)], 0),
        (OTHER_TEAM, [pod_of(WEB_1), WEB_1, labelled(WEB)], 0),
        (OTHER_TEAM, [pod_of(SCHEDULED), labelled(NIGHTLY)], 0),
        (OTHER_TEAM, [pod_of(SCHEDULED), labelled(NIGHTLY, "other")], 1),
    ],
)
def test_a_running_pod_has_the_owner_that_its_export_shows(podlaw, tmp_path, when, objects, status):
    (tmp_path / "all.yaml").write_text("\n---\n".join(map(json.dumps, objects)))
    options = (
        "--rules",
        house(tmp_path / "house", {"name": "ban", "when": when, "deny": "no"}),
        "-f",
        tmp_path / "all.yaml",
    )
    assert [podlaw(command, *options).status for command in ("evaluate", "audit")] == [status, status]


def test_an_audit_tells_the_pods_of_numbered_jobs_apart(run):
    jobs = [made("Job", f"order-2945088{digit}") for digit in "012"]
    assert "of CronJob order." in run("audit", *map(pod_of, jobs), *jobs[:2])


class Cluster(View):
    def __init__(self, *workloads):
        super().__init__(namespace())
        self._workloads = {(one["kind"], one["metadata"]["name"]): one for one in workloads}

    async def stored(self, kind, name, _):
        return self._workloads.get((kind, name), {})


@pytest.mark.parametrize(
    ("workloads", "expected"),
    [
        ([SCHEDULED, NIGHTLY], "of CronJob nightly."),
        ([BY_HAND, NIGHTLY], "of CronJob nightly."),
        ([NUMBERED], "of Job order-29450880."),
        ([WORKER, TRAINING], "of JobSet training."),
        ([made("ReplicaSet", "a", CANARY), CANARY], "of Rollout canary."),
        pytest.param([BY_HAND], "of Job by-hand.", id="no such CronJob"),
        pytest.param([made("Job", "once", NIGHTLY, uid="other"), NIGHTLY], "of Job once.", id="another CronJob"),
        pytest.param([made("Job", "once", AGENT), AGENT], "of Job once.", id="a DaemonSet creates no Jobs"),
        pytest.param([made("ReplicaSet", "a", made("Rollout", "b"))], "of ReplicaSet a.", id="no such Rollout"),
    ],
)
def test_the_webhook_follows_the_references_that_it_can_confirm(rules, workloads, expected):
    review = review_of(made("Pod", "one", workloads[0]), user=CONTROLLER)
    assert expected in answered(rules, review, Cluster(*workloads)).denied


@pytest.mark.parametrize(
    ("value", "expected"),
    [
        (made("Pod", "one", SCHEDULED), "of nobody at all."),
        (made("ReplicaSet", "a", made("Rollout", "b")), "of ReplicaSet a."),
        (NIGHTLY, "of CronJob nightly."),
        (made("Job", "a", TRAINING, uid="other"), "of Job a."),
    ],
)
def test_the_webhook_ignores_the_references_that_a_user_writes(rules, value, expected):
    assert expected in answered(rules, review_of(value), Cluster(SCHEDULED, NIGHTLY, TRAINING)).denied


def test_the_webhook_gives_the_job_of_a_job_set_its_owner(rules):
    assert "of JobSet training." in answered(rules, review_of(WORKER), Cluster(TRAINING)).denied


def banning(folder, kind):
    return house(folder / "house", {"name": "ban", "when": f'(owner.kind otherwise "") = "{kind}"', "deny": "no"})


class WithoutCustomKinds(Cluster):
    error = NoReadAccessError

    async def stored(self, kind, name, namespace):
        if kind == "JobSet":
            raise self.error
        return await super().stored(kind, name, namespace)


@pytest.mark.parametrize(("banned", "reason"), [("JobSet", "UNDECIDED"), ("CronJob", "")])
def test_a_parent_that_the_webhook_may_not_read_can_leave_a_pod_unchecked(tmp_path, banned, reason):
    review = review_of(made("Pod", "one", WORKER), user=CONTROLLER)
    assert answered(Policy.load(banning(tmp_path, banned)), review, WithoutCustomKinds(WORKER)).reason == reason


@pytest.mark.parametrize("error", [NoReadAccessError, ClusterError])
@pytest.mark.parametrize("banned", ["JobSet", "CronJob"])
def test_an_unread_parent_matters_to_a_job_only_if_it_can_change_the_outcome(tmp_path, banned, error):
    cluster = WithoutCustomKinds()
    cluster.error = error
    answer = answered(Policy.load(banning(tmp_path, banned)), review_of(WORKER), cluster)
    assert not answer.error
    assert any("may belong to a JobSet" in text for text in answer.warnings) == (banned == "JobSet")


@pytest.mark.parametrize(
    ("banned", "job", "outcome"),
    [
        ("CronJob", {}, pb.ADMISSION_NOT_CHECKED),
        ("CronJob", {"owner": made("Job", "by-hand")}, pb.ADMISSION_ADMITTED),
        ("CronJob", {"owner": BY_HAND}, pb.ADMISSION_REJECTED),
        ("JobSet", {}, pb.ADMISSION_NOT_CHECKED),
        ("ScaledJob", {}, pb.ADMISSION_NOT_CHECKED),
        ("JobSet", {"owner": BY_HAND}, pb.ADMISSION_ADMITTED),
        ("DaemonSet", {}, pb.ADMISSION_ADMITTED),
        ("Job", {}, pb.ADMISSION_REJECTED),
    ],
)
def test_a_pod_without_its_job_may_belong_to_any_creator_of_jobs(tmp_path, banned, job, outcome):
    request = request_with({"pod": made("Pod", "one", BY_HAND), **job}, pb.EvaluateRequest())
    assert evaluate(request, Policy.load(banning(tmp_path, banned))).outcome == outcome


def test_evaluate_asks_for_that_job(podlaw, tmp_path):
    pod = running(made("Pod", "one", BY_HAND))
    options = "--rules", banning(tmp_path, "CronJob"), "-f", tmp_path / "all.yaml"
    (tmp_path / "all.yaml").write_text(json.dumps(pod))
    assert "may belong to a CronJob" in " ".join(podlaw("evaluate", *options).out.split())

    (tmp_path / "all.yaml").write_text(f"{json.dumps(pod)}\n---\n{json.dumps(made('Job', 'by-hand'))}")
    assert "may belong" not in " ".join(podlaw("evaluate", *options).out.split())


@pytest.mark.parametrize(
    ("kind", "is_controller", "masked"),
    [
        ("StatefulSet", True, []),
        ("Job", False, []),
        ("Job", True, ["owner.metadata.ownerReferences.kind", "owner.metadata.ownerReferences.name"]),
    ],
)
def test_masked_references_in_an_old_log_matter_only_if_they_can_name_the_owner(rules, kind, is_controller, masked):
    reference = {"kind": "masked 1", "name": "masked 2", "controller": is_controller}
    inputs = {"pod": {}, "owner": {"kind": kind, "metadata": {"name": "data", "ownerReferences": [reference]}}}
    case = Case("a", "1.35", inputs, {"admission": {}}, "log.jsonl", 1, time="2026-12-30T03:00:00Z", policy="earlier")
    assert MaskedReads.for_policy(rules, [case]).find_paths(case) == masked


@pytest.mark.parametrize(("parent", "child"), [(NIGHTLY, BY_HAND), (WEB, made("ReplicaSet", "web-1", WEB))])
@pytest.mark.parametrize("team", ["shop", "other"])
def test_the_labels_are_those_of_the_topmost_workload(podlaw, tmp_path, parent, child, team):
    rule = {"name": "team", "when": OTHER_TEAM, "deny": "no team"}
    (tmp_path / "all.yaml").write_text("\n---\n".join(map(json.dumps, (child, labelled(parent, team)))))
    options = "--rules", house(tmp_path / "house", rule), "-f", tmp_path / "all.yaml"
    assert {podlaw(command, *options).status for command in ("evaluate", "audit")} == {0 if team == "shop" else 1}
