"""A Pod that does not select its Node is reported, but keeps its fit and its exit status."""

import json
from contextlib import chdir

import pytest

from podlaw.messages.evaluation import evaluate
from podlaw.v1 import policy_pb2 as pb
from tests.builders import deployment, node, pod
from tests.slips.gaps import request_for

WORKER = node() | {"metadata": {"name": "node-1", "labels": {"pool": "web"}}}
ON_GPU = {"nodeSelector": {"pool": "gpu"}}
TERM = {"matchExpressions": [{"key": "pool", "operator": "In", "values": ["gpu"]}]}
REQUIRED = {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [TERM]}}
PREFERRED = {"preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 1, "preference": TERM}]}
PINNED = pod(nodeName="node-1", **ON_GPU)
RUNNING = PINNED | {"metadata": {"name": "web", "uid": "1"}, "status": {"phase": "Running"}}
BY_SELECTOR = "the Pod's nodeSelector excludes node node-1"


@pytest.mark.parametrize(
    ("subject", "target", "causes"),
    [
        pytest.param(pod(**ON_GPU), WORKER, [BY_SELECTOR], id="selector"),
        pytest.param(PINNED, WORKER, [BY_SELECTOR], id="the kubelet checks it too"),
        pytest.param(
            pod(affinity={"nodeAffinity": REQUIRED}),
            WORKER,
            ["the Pod's required node affinity excludes node node-1"],
            id="required affinity",
        ),
        pytest.param(pod(affinity={"nodeAffinity": PREFERRED}), WORKER, [], id="preferred affinity"),
        pytest.param(pod(nodeSelector={"pool": "web"}), WORKER, [], id="selected"),
        pytest.param(pod(nodeSelector={"kubernetes.io/os": "linux"}), WORKER, [], id="label of every kubelet"),
        pytest.param(pod(**ON_GPU), node(), [], id="Node without labels"),
        pytest.param(RUNNING, WORKER, [], id="running"),
    ],
)
def test_the_call_warns(policy, subject, target, causes):
    verdict = evaluate(request_for(subject, {"node": target}), policy).verdict
    assert verdict.on_node.fit.fits == pb.DECISION_YES
    assert [finding.summary.partition(",")[0] for finding in verdict.findings] == causes


@pytest.mark.parametrize("command", ["evaluate --strict -f node.json -f", "node --node node.json --pod"])
@pytest.mark.parametrize(("pool", "mentions"), [("gpu", 1), ("web", 0)])
def test_commands_say_it_without_failing(podlaw, tmp_path, command, pool, mentions):
    (tmp_path / "node.json").write_text(json.dumps(WORKER))
    (tmp_path / "web.json").write_text(json.dumps(deployment(replicas=3, nodeSelector={"pool": pool})))

    with chdir(tmp_path):
        ran = podlaw(*command.split(), "web.json")

    assert ran.status == 0, ran.out
    assert " ".join(ran.out.split()).count(BY_SELECTOR) == mentions, ran.out
