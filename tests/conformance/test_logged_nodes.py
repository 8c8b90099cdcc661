"""A log keeps what decides about a Pod on its Node, and an older log without it shows no difference."""

import json

import pytest

from podlaw.manifests.json_path import changed
from podlaw.messages.requests import typed
from podlaw.v1 import policy_pb2 as pb
from tests.builders import GI, MI, container, limit_range, node, pod, usage
from tests.conformance.logged_calls import exchange, text, write_log
from tests.evaluation.neighbours import NEIGHBOURS, sandbox

NO_DIFFERENCE = "1 request replayed, 0 answered differently\n"
LINUX = {"kubernetes.io/os": "linux"}
TERM = {"matchExpressions": [{"key": "pool", "operator": "In", "values": ["gpu"]}]}
AFFINITY = {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [TERM]}}}
SUMMARY = {"node": {"memory": {"availableBytes": 50 * MI, "workingSetBytes": 4 * GI}}, "pods": [usage(memory=GI)]}
FULL_NODE = pb.NodeState(at="0s", summary=json.dumps(SUMMARY), pods=[text(pod())])


def on_node(subject, labels=LINUX | {"pool": "web"}, **fields):
    target = changed(node(), ("metadata", "labels"), labels)
    return pb.EvaluateRequest(pod=text(subject), node={"node": text(target)}, **({"facets": ["onNode"]} | fields))


def resize(**fields):
    old, new = (pod(container(requests={"cpu": cpu}), nodeName="node-1") for cpu in ("1", "6"))
    update = {"operation": pb.OPERATION_UPDATE, "subresource": "resize", "old_object": text(old)}
    return on_node(new, kubernetes="1.36", **update, **fields)


def typed_affinity():
    request = on_node({})
    typed.write(request.pod.pod, pod())
    request.pod.pod.spec.affinity.MergeFromString(b"\x0a\x00")
    return request


def beside(name, **fields):
    new, other, _ = NEIGHBOURS[name]
    request = on_node(new, **fields)
    request.node.pods.add(text=json.dumps(other))
    return request


def sandboxed():
    request = on_node(pod(runtimeClassName="gvisor"), runtime_class=text(sandbox("gvisor", {"key": "a"})))
    request.node.node.text = json.dumps(node() | {"spec": {"taints": [{"key": "a", "effect": "NoSchedule"}]}})
    return request


def with_declared_feature():
    old, new = (pod(resources={"requests": {"cpu": cpu}}, nodeName="node-1") for cpu in "12")
    host = node(declaredFeatures=["InPlacePodLevelResourcesVerticalScaling"])
    update = {"operation": pb.OPERATION_UPDATE, "subresource": "resize", "old_object": text(old)}
    return pb.EvaluateRequest(pod=text(new), node={"node": text(host)}, kubernetes="1.36", **update)


def annotated_sidecar():
    annotations = {"dapr.io/enabled": "true", "dapr.io/sidecar-cpu-request": "1"}
    subject = changed(pod(), ("metadata", "annotations"), annotations)
    return pb.EvaluateRequest(pod=text(subject), limit_ranges=[text(limit_range(default={"cpu": "250m"}))])


REQUESTS = {
    **{name: beside(name) for name in ("host network", "other address", "in", "anti-affinity of the neighbour")},
    "question about a port": beside("same port", question="fit", facets=[]),
    "toleration of a class": sandboxed(),
    "declared feature": with_declared_feature(),
    "annotated sidecar": annotated_sidecar(),
    "misspelling": pb.EvaluateRequest(pod=text(pod(initcontainers=[container("setup")]))),
    "selected": on_node(pod(nodeSelector={"pool": "web"})),
    "not selected": on_node(pod(nodeSelector={"pool": "gpu"})),
    "only the label of the system": on_node(pod(nodeSelector={"pool": "gpu"}), LINUX),
    "affinity": on_node(pod(affinity=AFFINITY)),
    "typed affinity": typed_affinity(),
    "question": on_node(pod(affinity=AFFINITY), question="fit", facets=[]),
    "resize": resize(),
    "resize without a facet about the node": resize(facets=["qosClass"]),
    "no configuration": pb.EvaluateRequest(node=FULL_NODE),
    "thresholds": pb.EvaluateRequest(question="thresholds", node=pb.NodeState()),
}


@pytest.mark.parametrize("name", REQUESTS)
def test_a_new_log_replays(podlaw, policy, tmp_path, name):
    write_log(tmp_path / "log.jsonl", policy, [exchange(policy, REQUESTS[name])])
    ran = podlaw("cases", "replay", str(tmp_path / "log.jsonl"))
    assert ran.out.replace("; 1 not checked", "") == NO_DIFFERENCE


def test_a_request_without_a_node_keeps_its_selection_masked(policy, tmp_path):
    request = pb.EvaluateRequest(pod=text(pod(nodeSelector={"pool": "gpu"}, affinity=AFFINITY)))
    assert "gpu" not in json.dumps(write_log(tmp_path / "log.jsonl", policy, [exchange(policy, request)]))


@pytest.mark.parametrize("selector", [{"pool": "masked 1"}, {"kubernetes.io/os": "masked 1"}, {"pool": "web"}])
def test_a_log_that_lost_the_labels_shows_no_difference(podlaw, policy, tmp_path, selector):
    """Up to 0.15.0, a log kept the values of a selector only if a house rule read them."""
    (case,) = write_log(tmp_path / "log.jsonl", policy, [exchange(policy, REQUESTS["selected"])])
    case = changed(case, ("input", "node", "metadata", "labels"), LINUX)
    case = changed(case, ("input", "pod", "spec", "nodeSelector"), selector)
    (tmp_path / "log.jsonl").write_text(json.dumps(case))

    ran = podlaw("cases", "replay", str(tmp_path / "log.jsonl"))

    assert ran.out == NO_DIFFERENCE


def test_an_older_log_without_a_configuration_keeps_its_meaning(podlaw, policy, tmp_path):
    request = pb.EvaluateRequest(node=FULL_NODE)
    request.node.kubelet_config = "{}"
    (case,) = write_log(tmp_path / "log.jsonl", policy, [exchange(policy, request)])
    del case["input"]["kubeletConfig"]
    (tmp_path / "log.jsonl").write_text(json.dumps(case))

    ran = podlaw("cases", "replay", str(tmp_path / "log.jsonl"))

    assert ran.out == NO_DIFFERENCE


def test_a_masked_file_mode_is_no_change_of_a_volume(podlaw, policy, tmp_path):
    """Up to 0.15.0, a log masked the default that the stored Pod has and the request lacks."""
    volume = {"name": "settings", "configMap": {"name": "settings"}}
    old, new = (pod(container(requests={"cpu": cpu}), volumes=[volume]) for cpu in ("1", "2"))
    update = {"operation": pb.OPERATION_UPDATE, "subresource": "resize", "old_object": text(old)}
    request = pb.EvaluateRequest(pod=text(new), kubernetes="1.38", **update)
    (case,) = write_log(tmp_path / "log.jsonl", policy, [exchange(policy, request)])
    case = changed(case, ("input", "oldPod", "spec", "volumes", 0, "configMap", "defaultMode"), "masked 9")
    (tmp_path / "log.jsonl").write_text(json.dumps(case))

    assert podlaw("cases", "replay", str(tmp_path / "log.jsonl")).out == NO_DIFFERENCE
