"""The same objects have the same outcome in every command, every RPC and the webhook."""

import asyncio
import json

import grpc
import pytest

from podlaw.cli.arguments import parser
from podlaw.cli.diff_inputs import compare_supplied
from podlaw.cluster.connection import connect
from podlaw.messages.requests.request_builder import request_with
from podlaw.v1 import policy_pb2 as pb
from podlaw.v1.policy_pb2_grpc import PolicyServiceStub
from podlaw.webhook.view import View
from tests.cli.situations import SITUATIONS, USUAL, in_shop, pod, workload
from tests.cluster.fake_cluster import fake_cluster
from tests.repetition import long_except
from tests.serving import wait_until
from tests.webhook.in_process import answered
from tests.workloads.namespaces import saved

BY_STATUS = {0: "admitted", 1: "rejected"}
BY_ENUM = {pb.ADMISSION_ADMITTED: "admitted", pb.ADMISSION_REJECTED: "rejected"}


def outcome_of(allowed):
    allowed = list(allowed)
    assert allowed
    return "admitted" if all(allowed) else "rejected"


def in_cluster(podlaw, policy, folder, situation, forbidden=()):
    """Return the outcomes of all that reads a cluster."""
    created = workload(situation.subject)
    with fake_cluster(folder, *situation.around, created) as cluster:
        cluster.forbidden = forbidden
        access = ("--kubeconfig", cluster.kubeconfig, "--context", "fake")
        why = podlaw("why", "sts", "-n", "shop", *access, "-o", "json")
        audit = podlaw("audit", *access)
        view = View(connect(str(cluster.kubeconfig)))
        view.start()
        try:
            wait_until(lambda: view.is_complete)
            request = {"uid": "1", "kind": {"kind": "StatefulSet"}, "namespace": "shop", "object": created}
            warnings = " ".join(answered(policy, {"request": request}, view).warnings)
        finally:
            asyncio.run(view.stop(0))
    assert why.status == audit.status
    return {
        "why": json.loads(why.out)["outcome"],
        "audit of a cluster": {"✓": "admitted", "✗": "rejected", "?": "not checked"}[audit.out[0]],
        "webhook": next((word for word in ("rejected", "not checked") if word in warnings), "admitted"),
    }


ONE_OF_EACH_OUTCOME = {situation.outcome: name for name, situation in reversed(SITUATIONS.items())}.values()


@pytest.mark.parametrize("name", long_except(SITUATIONS, ONE_OF_EACH_OUTCOME))
def test_each_entry_point_has_the_expected_outcome(podlaw, policy, server, tmp_path, name):
    situation = SITUATIONS[name]
    file = saved(tmp_path, *situation.around, situation.subject)
    commands = (["evaluate"], ["explain"], ["audit"], ["evaluate", "--server", server.address])
    outcomes = {" ".join(words): BY_STATUS[podlaw(*words, "-f", file).status] for words in commands}
    sized = json.loads(podlaw("quota", "-o", "json", "-f", file).out)
    short = [need for need in sized["namespaces"][0]["needs"] if need["quota"] and "raiseTo" in need]
    outcomes["quota"] = outcome_of([not short, not sized["caveats"]])
    case = json.loads(podlaw("cases", "record", "-f", file).out)
    outcomes["record"] = outcome_of([case["expect"]["admission"]["allowed"]])
    options = parser().parse_args(["rules", "diff", "rules", "rules", "-f", str(file)])
    compared = [entry.answers.new for entry in compare_supplied(options, policy, policy).requests]
    outcomes["rules diff"] = outcome_of(result.outcome == "admitted" for result in compared)
    with grpc.insecure_channel(server.address) as channel:
        stub, request = PolicyServiceStub(channel), request_with(case["input"], pb.EvaluateRequest())
        manifests = pb.EvaluateManifestsRequest(files=[{"name": "all.yaml", "text": file.read_text()}])
        responses = {
            "Evaluate": stub.Evaluate(request),
            "BatchEvaluate": stub.BatchEvaluate(pb.BatchEvaluateRequest(requests=[request])).results[0].response,
            "EvaluateManifests": stub.EvaluateManifests(manifests),
        }
    outcomes |= {method: BY_ENUM[response.outcome] for method, response in responses.items()}
    outcomes |= in_cluster(podlaw, policy, tmp_path, situation)
    assert outcomes == dict.fromkeys(outcomes, situation.outcome)


@pytest.mark.parametrize("name", SITUATIONS)
def test_a_role_without_classes(podlaw, policy, tmp_path, name):
    forbidden = ("priorityclasses", "runtimeclasses", "storageclasses")
    needs_no_class = name in ("quota", "other-priority", "empty-storage", "other-storage")
    outcomes = in_cluster(podlaw, policy, tmp_path, SITUATIONS[name], forbidden)
    assert outcomes == dict.fromkeys(outcomes, SITUATIONS[name].outcome if needs_no_class else "not checked")


@pytest.mark.parametrize(("other_default", "status"), [("100m", 1), ("2", 0)])
def test_hidden_classes_excuse_no_other_doubt(podlaw, tmp_path, other_default, status):
    defaults = {"a": "2", "b": other_default}
    limit_ranges = [
        in_shop("LimitRange", name, {"limits": [{"type": "Container", "default": {"cpu": cpu}}]})
        for name, cpu in defaults.items()
    ]
    with fake_cluster(tmp_path, *USUAL, *limit_ranges, workload(pod("500m"))) as cluster:
        cluster.forbidden = ("priorityclasses",)
        ran = podlaw("audit", "--kubeconfig", cluster.kubeconfig, "--context", "fake")
    assert "not checked" in ran.out
    assert ran.status == status, ran.out


def test_unreadable_quotas_give_no_tick(podlaw, tmp_path):
    with fake_cluster(tmp_path, workload(pod("1"))) as cluster:
        cluster.forbidden = ("resourcequotas",)
        ran = podlaw("why", "sts", "-n", "shop", "--kubeconfig", cluster.kubeconfig)
    assert "✓" not in ran.out
    assert ran.status == 2
    assert "not checked: the ResourceQuotas" in ran.out
