"""Each review leaves a line in the log, and its verdicts in the decision log."""

import json
from dataclasses import replace

import pytest

from podlaw.http_api.metrics import Metrics
from podlaw.webhook.messages import AdmissionResponse, Review
from podlaw.webhook.record import DeniedPods
from tests.builders import container, deployment, limit_range, namespace, pod
from tests.cluster.fake_cluster import fake_cluster
from tests.places import ROOT
from tests.serving import wait_until
from tests.webhook.asking import asked, changed
from tests.webhook.in_process import review_of

HOUSE = ROOT / "examples" / "house"


@pytest.mark.long
def test_a_denial_has_a_line(webhook):
    review = changed("Deployment web", namespace="strict")
    review["request"]["uid"] = "denied-1"
    assert not webhook.review(review)["allowed"]

    def lines():
        return [line for line in webhook.running.log("review") if line["requestId"] == "denied-1" and line["findings"]]

    (line,) = wait_until(lines)
    wanted = {"kind": "Deployment", "namespace": "strict", "name": "web", "user": "admin", "operation": "CREATE"}
    assert line | wanted | {"level": "warning", "mode": "deny", "result": "denied"} == line
    assert line["findings"][0] == "resource-requirements/request-within-limit"
    assert f'podlaw_findings_total{{name="{line["findings"][0]}"}}' in webhook.send("GET", "/metrics")[1].decode()


@pytest.mark.long
def test_the_decision_log_has_what_decided_and_replays(tmp_path, podlaw):
    """The label cannot loosen the default mode. No mutating webhook adds the house default."""
    file = tmp_path / "decisions.jsonl"
    objects = namespace(**{"podlaw.dev/mode": "off"}), limit_range(max={"cpu": "1"})
    options = ("--rules", HOUSE, "--decision-log", file, "--default-mode=deny", "--ignore-looser-labels")
    values = (pod(), deployment(), deployment(container(limits={"memory": "1Gi"})))
    with (
        fake_cluster(tmp_path, *objects) as cluster,
        asked(tmp_path, cluster.kubeconfig, *options, is_patient=True) as webhook,
    ):
        wait_until(lambda: webhook.send("GET", "/readyz")[0] == 200)
        assert [webhook.review(review_of(value))["allowed"] for value in values] == [False, False, True]
        wait_until(lambda: file.read_text().count("\n") >= len(values))
    cases = [json.loads(line) for line in file.read_text().splitlines()]
    assert [case["expect"]["admission"]["allowed"] for case in cases] == [False, False, True]
    assert podlaw("cases", "replay", file, "--rules", HOUSE).status == 0


def test_only_denied_new_pods_of_controllers_are_counted():
    metrics = Metrics()
    denied_pods = DeniedPods(metrics)
    owned = {"metadata": {"ownerReferences": [{"kind": "Cluster", "controller": True}]}}
    review, denial = Review("1", "Pod", "shop", owned), AdmissionResponse(denied="no")

    denied_pods.add(review, denial)
    denied_pods.add(review, AdmissionResponse())
    for change in ({"value": pod()}, {"old": owned}, {"is_dry_run": True}, {"kind": "ReplicaSet"}):
        denied_pods.add(replace(review, **change), denial)

    assert metrics.registry.get_sample_value("podlaw_controller_pods_denied_total") == 1
