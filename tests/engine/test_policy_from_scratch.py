"""A complete policy that is no copy of the shipped rules gives only the answers that its author wrote."""

import json

import pytest

from podlaw.engine import Policy, RequestError, UnsupportedRequest
from podlaw.evaluation.call import evaluate
from podlaw.v1 import policy_pb2 as pb
from tests.builders import container, deployment, node, pod
from tests.rule_folders import files, write
from tests.slips.gaps import request_for

SMALL = {"cpu": "100m", "memory": "64Mi"}


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    """Its only rule rejects a priority above 5."""
    return write(tmp_path_factory.mktemp("scratch"), files("1.0.0", highest=5))


@pytest.fixture(scope="module")
def scratch(folder):
    return Policy.load(folder)


def test_a_sidecar_raises_no_doubt(scratch):
    meshed = pod(container(requests=SMALL, limits=SMALL), container("istio-proxy", "auto"))
    meshed["metadata"]["labels"] = {"sidecar.istio.io/inject": "true"}
    response = evaluate(pb.EvaluateRequest(pod={"text": json.dumps(meshed)}), scratch)
    assert response.outcome == pb.ADMISSION_ADMITTED
    assert not response.verdict.findings


@pytest.mark.parametrize("question", ["injection", "check", "fit", "oomScore"])
def test_the_questions_of_kubernetes_stay_unknown(scratch, question):
    with pytest.raises(RequestError, match=f"`{question}` is not known"):
        evaluate(pb.EvaluateRequest(pod={"text": json.dumps(pod())}, question=question), scratch)


def test_no_pod_is_said_to_fit(scratch):
    on_node = evaluate(request_for(pod(), {"node": node()}), scratch).verdict.on_node
    assert on_node.fit.fits == pb.DECISION_UNKNOWN
    assert not on_node.HasField("qos")


def test_a_binding_is_not_answered(scratch):
    request = request_for(pod(), {"node": node()})
    request.operation = pb.OPERATION_BIND
    with pytest.raises(UnsupportedRequest, match="BIND"):
        evaluate(request, scratch)


def test_a_report_on_a_node_is_an_error(podlaw, folder, tmp_path):
    (tmp_path / "node.json").write_text(json.dumps(node()))
    ran = podlaw("node", "--rules", folder, "--node", tmp_path / "node.json")
    assert ran.status == 2
    assert "`handover`" in ran.err


@pytest.mark.long
@pytest.mark.parametrize("command", ["evaluate", "explain", "audit"])
def test_commands_follow_its_rule(podlaw, folder, tmp_path, command):
    file, results = tmp_path / "all.yaml", {}
    for priority in (9, 5):
        stored = pod(container(limits=SMALL), name="stored", priority=priority)
        stored["metadata"] |= {"uid": "1", "annotations": {"kubernetes.io/limit-ranger": "LimitRanger plugin set: cpu"}}
        file.write_text("\n---\n".join(map(json.dumps, (stored, deployment(priority=priority)))))
        ran = podlaw(command, "--rules", folder, "-f", file)
        results[priority] = ran.status, ran.err
    assert results == {9: (1, ""), 5: (0, "")}
