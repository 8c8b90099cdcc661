"""`upgrade`, `rules diff -f`, the preview of `audit` and `compare_with` find the same changes."""

import json

import pytest

from podlaw.engine import Policy
from podlaw.manifests.json_path import changed
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.response import evaluate_manifests
from tests.audit.objects import save
from tests.builders import claim, container, deployment, limit_range, manifest, pod, quota, within
from tests.rule_folders import write


@pytest.fixture(autouse=True)
def without_search(monkeypatch):
    monkeypatch.setattr("podlaw.cli.commands.rules_diff.counterexamples", lambda *_: ())  # it is tested elsewhere


HEAD = "policy: house\nversion: 1.0.0\nextends: kubernetes-resources\n"


def save_rule(folder, rule):
    """Write a folder that adds a rule about whole namespaces to the built-in ones."""
    rule_set = {"ruleset": "own", "version": "1.0.0", "stage": "apply", "rules": [rule]}
    return write(folder, {"policy.yaml": HEAD, "own.yaml": json.dumps(rule_set)})


def limit_total(folder, most):
    total = 'sum of claim.resources.requests["storage"] * claim.copies for one in objects for claim in one.templates'
    rule = {"name": "total", "let": {"total": total}, "when": f"total > {most}", "deny": "the PVCs request {total}"}
    return save_rule(folder, rule)


@pytest.mark.long
@pytest.mark.parametrize(("storage", "outcomes"), [("150Gi", [("admitted", "rejected")]), ("100Gi", [])])
def test_rules_diff_runs_the_rules_about_namespaces(podlaw, tmp_path, storage, outcomes):
    old, new = limit_total(tmp_path / "old", "200Gi"), limit_total(tmp_path / "new", "100Gi")
    file = save(tmp_path / "claim.yaml", claim(storage))
    answers = json.loads(podlaw("rules", "diff", old, new, "-f", file, "-o", "json").out)["answers"]
    assert [(answer["old"]["outcome"], answer["new"]["outcome"]) for answer in answers] == outcomes
    assert [answer["rule"] for answer in answers] == ["own/total"] * len(outcomes)
    assert podlaw("audit", "-f", file, "--rules", old, "--rules", new).status == len(outcomes)


@pytest.mark.long
@pytest.mark.parametrize(("before", "after", "status"), [("1.35", "1.36", 1), ("1.36", "1.35", 0)])
def test_an_object_that_only_one_side_has_an_answer_for(podlaw, tmp_path, before, after, status):
    """A Service has an answer only if a rule about its namespace finds something."""
    rule = {"name": "no service", "since": "1.36", "for each": {"one": "objects"}, "when": 'one.kind = "Service"'}
    rules = save_rule(tmp_path / "rules", rule | {"deny": "no Service"})
    file = save(tmp_path / "all.yaml", deployment(), manifest("Service", "front", spec={}))
    ran = podlaw("upgrade", "--from", before, "--to", after, "--rules", rules, "-f", file)
    assert ran.status == status, ran
    assert "Service shop/front" in ran.out, ran
    assert podlaw("audit", "--from", before, "--to", after, "--rules", rules, "-f", file).status == status

    request = pb.EvaluateManifestsRequest(files=[{"text": file.read_text()}], kubernetes=before, compare_with=after)
    service = evaluate_manifests(request, Policy.load(rules)).objects[-1]
    assert (service.title, service.comparison.allowed) == ("Service shop/front", not status)


def with_pod_level_limit(replicas):
    """Return a Deployment whose Pods request 1 cpu each until Kubernetes 1.36, and 500m from 1.37."""
    workload = deployment(container(), replicas=replicas, resources={"limits": {"cpu": "1"}})
    return [workload, limit_range(defaultRequest={"cpu": "500m"}), quota({"requests.cpu": "2"})]


@pytest.mark.parametrize("command", ["upgrade", "audit"])
@pytest.mark.parametrize(
    ("replicas", "before", "after", "status"),
    [
        pytest.param(3, "1.37", "1.35", 1, id="it begins"),
        pytest.param(5, "1.37", "1.35", 1, id="it gets worse"),
        pytest.param(5, "1.35", "1.37", 0, id="it eases"),
        pytest.param(5, "1.34", "1.35", 0, id="it stays"),
        pytest.param(2, "1.37", "1.35", 0, id="there is room"),
    ],
)
def test_a_shortage_in_another_version(podlaw, tmp_path, command, replicas, before, after, status):  # noqa: PLR0913, PLR0917
    file = save(tmp_path / "all.yaml", *with_pod_level_limit(replicas))
    ran = podlaw(command, "--from", before, "--to", after, "-f", file)
    assert ran.status == status, ran


def test_compare_with_shows_a_new_shortage(policy):
    text = "\n---\n".join(map(json.dumps, with_pod_level_limit(3)))
    request = pb.EvaluateManifestsRequest(files=[{"text": text}], kubernetes="1.37", compare_with="1.35")
    differences = evaluate_manifests(request, policy).objects[0].comparison.differences
    assert any("allows 2 of 3 replicas" in difference.after for difference in differences), differences


@pytest.mark.long
def test_rules_diff_says_that_a_shortage_now_fails(podlaw, tmp_path):
    file = save(tmp_path / "all.yaml", deployment(replicas=3), quota({"pods": "2"}))
    old = write(tmp_path / "old", {"policy.yaml": HEAD + "switch off: {quota-room/replicas: why}\n"})
    assert "quota-room/replicas: 1 now failing" in podlaw("rules", "diff", old, "shipped", "-f", file).out
    assert "now failing" not in podlaw("rules", "diff", "shipped", old, "-f", file).out


FIVE = [deployment(container(), replicas=5)]
THREE_AND_TWO = [deployment(container(), replicas=3), deployment(container(), name="api", replicas=2)]
HOOK = changed(FIVE[0], ("metadata", "annotations"), {"helm.sh/hook": "pre-install"})


@pytest.mark.parametrize("workloads", [FIVE, THREE_AND_TWO, [HOOK]], ids=["one workload", "two", "Helm hook"])
@pytest.mark.parametrize(
    ("cpu", "memory", "status"),
    [
        pytest.param("300m", "300Mi", 0, id="both ease"),
        pytest.param("500m", "400Mi", 0, id="one eases"),
        pytest.param("501m", "512Mi", 1, id="one gets a little worse"),
        pytest.param("300m", "600Mi", 1, id="the first eases, and the second gets worse"),
        pytest.param("600m", "100Mi", 1, id="the second ends, and the first gets worse"),
    ],
)
def test_a_preview_compares_shortages_by_amount(podlaw, tmp_path, workloads, cpu, memory, status):  # noqa: PLR0913, PLR0917
    budget = quota({"limits.cpu": "1", "limits.memory": "1Gi"})
    now = save(tmp_path / "all.yaml", limit_range(default={"cpu": "500m", "memory": "512Mi"}), budget, *workloads)
    proposed = save(tmp_path / "new.yaml", limit_range(default={"cpu": cpu, "memory": memory}))
    ran = podlaw("audit", "-f", now, "--limit-ranges", proposed)
    assert ran.status == status, ran.out
    assert ("✗" in ran.out) == bool(status), ran.out


@pytest.mark.parametrize("replicas", [1, 2], ids=["beside an update", "beside a shortage"])
@pytest.mark.parametrize(("cpu", "status"), [("2500m", 1), ("1400m", 0)])
def test_a_workload_does_not_hide_the_shortage_of_a_hook(podlaw, tmp_path, replicas, cpu, status):
    """The hook runs before the Deployment exists, and each of them needs more than the quota at some time."""
    web = deployment(container(limits={"cpu": "4" if replicas == 1 else "3"}), replicas=replicas)
    template = {"spec": pod(restartPolicy="Never")["spec"]}
    job = manifest("Job", "migrate", "batch/v1", spec={"parallelism": 3, "template": template})
    hook = changed(job, ("metadata", "annotations"), {"helm.sh/hook": "pre-install"})
    now = save(tmp_path / "all.yaml", limit_range(default={"cpu": "1500m"}), quota({"limits.cpu": "4"}), web, hook)
    proposed = save(tmp_path / "new.yaml", limit_range(default={"cpu": cpu}))
    ran = podlaw("audit", "-f", now, "--limit-ranges", proposed)
    assert ran.status == status, ran.out


@pytest.mark.parametrize(
    ("now", "cpu", "status"),
    [("1", "1500m", 1), ("1500m", "1900m", 1), ("1900m", "1500m", 0), ("1", "1300m", 0)],
    ids=["it begins", "it gets worse", "it eases", "there is room"],
)
def test_a_hook_does_not_hide_the_shortage_of_a_workload(podlaw, tmp_path, now, cpu, status):
    """The hook lacks 2 cpu under every default, which is more than the Deployment ever lacks."""
    template = {"spec": pod(container(limits={"cpu": "2"}), restartPolicy="Never")["spec"]}
    job = manifest("Job", "migrate", "batch/v1", spec={"parallelism": 3, "template": template})
    hook = changed(job, ("metadata", "annotations"), {"helm.sh/hook": "pre-install"})
    objects = limit_range(default={"cpu": now}), quota({"limits.cpu": "4"}), deployment(replicas=3), hook
    proposed = save(tmp_path / "new.yaml", limit_range(default={"cpu": cpu}))
    ran = podlaw("audit", "-f", save(tmp_path / "all.yaml", *objects), "--limit-ranges", proposed)
    assert ran.status == status, ran.out


def test_compare_with_takes_no_advice_for_a_difference(policy):
    """Only with advice does the answer warn of the order of the LimitRanges."""
    orders = limit_range("a", default={"cpu": "500m"}, max={"cpu": "1"}), limit_range("b", default={"cpu": "900m"})
    files = [{"text": json.dumps(value)} for value in (*orders, pod(container(requests={"cpu": "700m"})))]
    request = pb.EvaluateManifestsRequest(files=files, advice=True, compare_with="1.34")
    *_, answer = evaluate_manifests(request, policy).objects
    assert "order/random" in [finding.name for finding in answer.verdict.findings]
    assert not answer.comparison.differences


@pytest.mark.parametrize(("namespace", "status"), [("${TEAM}", 1), ("blog-${STAGE}", 0)])
def test_a_preview_doubts_a_variable_that_can_become_the_namespace(podlaw, tmp_path, namespace, status):
    now = save(tmp_path / "web.yaml", within(namespace, deployment(container(limits={"memory": "4Gi"}))))
    proposed = save(tmp_path / "new.yaml", limit_range(max={"memory": "1Gi"}))
    assert podlaw("evaluate", "-f", now, "-f", proposed).status == status
    assert podlaw("audit", "-f", now, "--limit-ranges", proposed).status == status
