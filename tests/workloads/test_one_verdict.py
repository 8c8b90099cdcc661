"""Every way of asking gives a set of objects the same verdict."""

import json
from typing import NamedTuple

import pytest

from podlaw.api import evaluate_manifests
from podlaw.cli.page.calls import answer_evaluate
from podlaw.manifests.json_path import changed
from podlaw.server.jobs import Job
from podlaw.v1 import policy_pb2 as pb
from podlaw.v1 import policy_pb2_grpc
from tests.audit.objects import save, stored
from tests.builders import container, deployment, limit_range, namespace, node, pod, quota, within
from tests.cluster.fake_cluster import fake_cluster
from tests.repetition import long_except
from tests.rule_folders import HOUSE_POLICY, write
from tests.situations import SITUATIONS, list_files, list_situations
from tests.workloads.stored import replica, replica_set


class Verdict(NamedTuple):
    outcome: str
    fails: bool


ADMITTED, REJECTED = Verdict("admitted", fails=False), Verdict("rejected", fails=True)
DOUBTED, OPEN = Verdict("not checked", fails=True), Verdict("not checked", fails=False)

NOTHING_TO_EVALUATE = 2

EXPECTED = {
    "verdicts/short-quota.yaml": REJECTED,
    "verdicts/short-quota-control.yaml": ADMITTED,
    "verdicts/no-replicas.yaml": REJECTED,
    "verdicts/no-replicas-control.yaml": ADMITTED,
    "verdicts/no-namespace.yaml": DOUBTED,
    "verdicts/no-namespace-control.yaml": ADMITTED,
    "verdicts/order.yaml": REJECTED,
    "verdicts/order-control.yaml": ADMITTED,
    "verdicts/order-quota.yaml": REJECTED,
    "verdicts/order-quota-control.yaml": ADMITTED,
    "verdicts/daemon-set.yaml": REJECTED,
    "verdicts/daemon-set-control.yaml": ADMITTED,
    "verdicts/variable.yaml": DOUBTED,
    "verdicts/variable-control.yaml": OPEN,
    "verdicts/variable-replicas.yaml": DOUBTED,
}
"""The first line of each file gives the reason."""

NO_WORKLOAD = {"audit": "it is about Pods and PVCs, so it ends with 2 if the input has only constraints"}
DIFFERENCES = {
    "advice/two-keys/quota.yaml": NO_WORKLOAD,
    "exports/deployed/limits.yaml": NO_WORKLOAD,
    "exports/null-amount/constraints.yaml": NO_WORKLOAD,
    "exports/old-revision/limits.yaml": NO_WORKLOAD,
    "exports/reports/limit-range.yaml": NO_WORKLOAD,
    "exports/deployed": {"why": "only the cluster shows that the quota's usage is not that of the workload"},
    "verdicts/no-namespace.yaml": {"why": "only the kubeconfig says to which namespace kubectl sends the workload"},
}
"""For each situation, the interfaces that give another verdict, because only some of them get a fact."""


def of_report(report):
    return Verdict(report["outcome"], bool(report["failures"]))


def of_response(response):
    return Verdict(name_outcome(pb.Admission.Name(response.outcome)), bool(response.failures))


def name_outcome(name):
    return name.removeprefix("ADMISSION_").replace("_", " ").lower()


def request_for(path):
    return pb.EvaluateManifestsRequest(
        files=[{"name": file.name, "text": file.read_text()} for file in list_files(path)]
    )


@pytest.fixture(scope="module")
def stub(server):
    with server.channel() as channel:
        yield policy_pb2_grpc.PolicyServiceStub(channel)


@pytest.fixture(scope="module")
def kubeconfig(tmp_path_factory):
    with fake_cluster(tmp_path_factory.mktemp("cluster"), namespace("default"), namespace("shop")) as cluster:
        yield cluster.kubeconfig


@pytest.mark.parametrize("name", long_except(list_situations(), ["verdicts/short-quota.yaml"]))
def test_a_situation(podlaw, policy, stub, kubeconfig, name):
    files, request = list_files(SITUATIONS / name), request_for(SITUATIONS / name)
    evaluated = podlaw("evaluate", "-f", *files, "-o", "json")
    verdict = of_report(json.loads(evaluated.out))
    assert evaluated.status == (NOTHING_TO_EVALUATE if verdict == OPEN and evaluated.err else int(verdict.fails))
    if name in EXPECTED:
        assert verdict == EXPECTED[name]

    page = json.loads(answer_evaluate(Job("", request.SerializeToString(), "", 0, 0), [policy], None, None).data)
    why = podlaw("why", "-f", *files, "--kubeconfig", kubeconfig, "-o", "json")
    verdicts = {
        "service": of_response(stub.EvaluateManifests(request)),
        "library": of_response(evaluate_manifests(files, rules=policy)),
        "library with texts": of_response(evaluate_manifests([file.text for file in request.files], rules=policy)),
        "page": Verdict(name_outcome(page["outcome"]), bool(page["failures"])),
        "why": of_report(json.loads(why.out)),
    }
    statuses = {"why": why.status, "audit": podlaw("audit", "-f", *files).status}
    differing = {interface for interface, other in verdicts.items() if other != verdict}
    differing |= {interface for interface, status in statuses.items() if status != evaluated.status}
    assert differing == set(DIFFERENCES.get(name, ())), (verdict, verdicts, statuses)


def test_the_response_lists_the_failures_of_the_command(podlaw, policy):
    file = SITUATIONS / "verdicts/short-quota.yaml"
    (printed,) = json.loads(podlaw("evaluate", "-f", file, "-o", "json").out)["failures"]
    (failure,) = evaluate_manifests(file, rules=policy).failures
    assert (failure.name, failure.title) == ("quota-room/replicas", "Deployment shop/web")
    assert "allows 2 of 3 replicas" in failure.text
    assert (failure.text, failure.place.line) == (printed["text"], printed["line"])


@pytest.mark.parametrize("command", ["evaluate", "audit"])
@pytest.mark.parametrize(("pods", "status"), [("2", 1), ("3", 0)])
def test_a_daemon_set_needs_quota_on_each_node(podlaw, tmp_path, command, pods, status):
    agent = deployment() | {"kind": "DaemonSet"}
    del agent["spec"]["replicas"]
    file = save(tmp_path / "all.yaml", agent, quota({"pods": pods}), *map(node, "abc"))
    assert podlaw(command, "-f", file).status == status


@pytest.mark.parametrize("command", ["evaluate", "audit"])
@pytest.mark.parametrize(("name", "status"), [("api", 1), ("web", 0)], ids=["of another workload", "its own"])
def test_the_running_pods_show_whether_a_manifest_counts_twice(podlaw, tmp_path, command, name, status):
    running = [replica(suffix, {"phase": "Running"}) for suffix in "ab"]
    budget = stored(quota({"pods": "3"}, {"pods": "2"}))
    file = save(tmp_path / "all.yaml", *running, budget, deployment(name=name, replicas=2))
    assert podlaw(command, "-f", file).status == status


# `why -f` beside the objects of a cluster

TEMPLATE = "apiVersion: v1\nkind: LimitRange\nmetadata:\n  name: bounds\n{}spec: {{{{ bounds }}}}\n"


def ask_why(podlaw, folder, *in_cluster):
    with fake_cluster(folder.parent, namespace("default"), namespace("shop"), *in_cluster) as cluster:
        return podlaw("why", "-f", folder, "--kubeconfig", cluster.kubeconfig)


@pytest.mark.parametrize(("replicas", "status"), [(3, 1), (2, 0)])
def test_why_fails_if_the_quota_of_the_cluster_is_too_small(podlaw, tmp_path, replicas, status):
    save(tmp_path / "files/web.yaml", deployment(replicas=replicas))
    assert ask_why(podlaw, tmp_path / "files", quota({"pods": "2"})).status == status


def test_why_does_not_count_a_failing_workload_as_admitted(podlaw, tmp_path):
    save(tmp_path / "files/web.yaml", deployment(replicas=3))
    assert "would be admitted" not in ask_why(podlaw, tmp_path / "files", quota({"pods": "2"})).out

    save(tmp_path / "files/api.yaml", within("default", deployment(name="api")))
    assert "! 1 other would be admitted" in ask_why(podlaw, tmp_path / "files", quota({"pods": "2"})).out


@pytest.mark.parametrize(("line", "status"), [("", 1), ("  namespace: blog\n", 0)], ids=["none", "another"])
def test_a_template_does_not_get_the_namespace_of_the_context(podlaw, tmp_path, line, status):
    """kubectl cannot apply a template, so another tool will, with a namespace of its own."""
    save(tmp_path / "files/web.yaml", deployment())
    (tmp_path / "files/bounds.yaml").write_text(TEMPLATE.format(line))
    assert ask_why(podlaw, tmp_path / "files").status == status


@pytest.mark.parametrize(("in_cluster", "status"), [([], 1), ([limit_range(default={"memory": "64Mi"})], 0)])
def test_why_tries_a_quota_of_another_unit_with_the_defaults_of_the_cluster(podlaw, tmp_path, in_cluster, status):
    save(tmp_path / "files/kept.yaml", namespace("blog"))
    save(tmp_path / "files/prod/web.yaml", deployment())
    save(tmp_path / "files/dev/web.yaml", within("blog", deployment()))
    save(tmp_path / "files/examples/quota.yaml", quota({"limits.memory": "1Gi"}))
    assert ask_why(podlaw, tmp_path / "files", *in_cluster).status == status


@pytest.mark.parametrize(("arguments", "status"), [(["-n", "shop"], 0), (["-f", "web.yaml"], 1)])
def test_a_doubt_fails_why_only_for_files(podlaw, tmp_path, monkeypatch, arguments, status):
    web = deployment(container(requests={"cpu": "300m"}), replicas=0)
    orders = limit_range("a", default={"cpu": "500m"}), limit_range("b", default={"cpu": "200m"})
    monkeypatch.chdir(save(tmp_path / "web.yaml", web).parent)
    with fake_cluster(tmp_path, namespace(), stored(web), *orders) as cluster:
        ran = podlaw("why", *arguments, "--kubeconfig", cluster.kubeconfig)
    assert "not checked" in ran.out
    assert ran.status == status


# The statuses of an export

KILLED = {
    "phase": "Running",
    "containerStatuses": [
        {
            "name": "app",
            "state": {"waiting": {"reason": "CrashLoopBackOff"}},
            "lastState": {"terminated": {"exitCode": 137, "reason": "OOMKilled"}},
        }
    ],
}
EVICTED = {
    "phase": "Failed",
    "reason": "Evicted",
    "message": "Pod ephemeral local storage usage exceeds the total limit of containers 1Gi. ",
}


@pytest.mark.parametrize(
    ("status", "reasons"), [(KILLED, ["OOMKilled"]), (EVICTED, ["Evicted"]), ({"phase": "Running"}, [])]
)
def test_the_service_reports_a_death_as_the_command_does(podlaw, stub, tmp_path, status, reasons):
    limited = container(limits={"memory": "192Mi", "ephemeral-storage": "1Gi"})
    file = save(tmp_path / "export.yaml", stored(pod(limited, nodeName="n1")) | {"status": status})
    (entry,) = json.loads(podlaw("evaluate", "-f", file, "-o", "json").out)["pods"]
    printed = [finding["summary"] for finding in entry["verdict"]["findings"] if finding["name"] == "status/died"]
    assert [summary.split()[3] for summary in printed] == reasons

    for response in (stub.EvaluateManifests(request_for(file)), evaluate_manifests(file)):
        findings = response.objects[0].verdict.findings
        assert [finding.summary for finding in findings if finding.name == "status/died"] == printed


# A house rule about a whole namespace

BUDGET = """ruleset: budget
version: 1.0.0
stage: apply
rules:
- name: total
  let:
    total: sum of template.copies for one in objects for template in one.templates
  when: total > 4
  {effect}: there are too many Pods
"""
FINISHED = stored(pod(name="old", nodeName="n1")) | {"status": {"phase": "Succeeded"}}
IDLE = changed(replica_set({}), ("spec", "replicas"), 0)


@pytest.fixture(scope="module", params=["deny", "warn"])
def budget_options(request, tmp_path_factory):
    files = {"policy.yaml": HOUSE_POLICY, "budget.yaml": BUDGET.format(effect=request.param)}
    return "--rules", write(tmp_path_factory.mktemp("house"), files), *["--strict"] * (request.param == "warn")


@pytest.mark.parametrize("past", [FINISHED, IDLE], ids=["a finished Pod", "an idle ReplicaSet"])
@pytest.mark.parametrize("replicas", [5, 3])
def test_the_past_does_not_hide_a_finding_about_its_namespace(podlaw, tmp_path, budget_options, past, replicas):
    file = save(tmp_path / "all.yaml", stored(deployment(replicas=replicas)), past)
    for command in ("evaluate", "audit"):
        assert podlaw(command, "-f", file, *budget_options).status == (replicas > 4), command


# Constraints that cannot be applied as they are written


@pytest.mark.parametrize(
    "spoil",
    [lambda bounds: bounds | {"kind": "Limitrange"}, lambda bounds: {"kind": "Bundle", "items": [bounds]}],
    ids=["a misspelt kind", "a stray item"],
)
@pytest.mark.parametrize(("its_namespace", "status"), [("", 1), ("blog", 0)])
def test_a_spoilt_constraint_without_a_namespace_may_reach_any(podlaw, tmp_path, spoil, its_namespace, status):
    file = save(tmp_path / "all.yaml", spoil(within(its_namespace, limit_range(max={"cpu": "1"}))), deployment())
    assert [podlaw(command, "-f", file).status for command in ("evaluate", "audit")] == [status] * 2


@pytest.mark.parametrize("count", [5, 4])
def test_a_rule_about_a_namespace_sees_its_running_pods(podlaw, tmp_path, budget_options, count):
    pods = [replica(f"web-{number}", {"phase": "Running"}, nodeName="n1") for number in range(count)]
    file = save(tmp_path / "all.jsonl", *pods)
    for command in ("evaluate", "audit"):
        assert podlaw(command, "-f", file, *budget_options).status == (count > 4), command


def test_the_running_pods_of_a_workload_do_not_count_beside_it(podlaw, tmp_path, budget_options):
    pods = [replica(f"web-{number}", {"phase": "Running"}, nodeName="n1") for number in range(3)]
    file = save(tmp_path / "all.jsonl", stored(deployment(replicas=3)) | {"status": {"replicas": 3}}, *pods)
    for command in ("evaluate", "audit"):
        assert podlaw(command, "-f", file, *budget_options).status == 0, command
