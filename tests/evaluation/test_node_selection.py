"""A Pod that does not select its Node does not fit there, unless it is there already."""

import json
from contextlib import chdir

import pytest

from podlaw.evaluation.call import evaluate
from podlaw.messages.requests import typed
from podlaw.v1 import policy_pb2 as pb
from tests.builders import deployment, node, pod
from tests.slips.gaps import request_for

WORKER = node() | {"metadata": {"name": "node-1", "labels": {"pool": "web"}}}
ON_GPU = {"nodeSelector": {"pool": "gpu"}}
TERM = {"matchExpressions": [{"key": "pool", "operator": "In", "values": ["gpu"]}]}
REQUIRED = {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [TERM]}}
PREFERRED = {"preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 1, "preference": TERM}]}
PINNED = pod(nodeName="node-1", **ON_GPU)
RUNNING = PINNED | {"metadata": {"name": "web", "namespace": "shop", "uid": "1"}, "status": {"phase": "Running"}}
BY_SELECTOR = "the Pod's nodeSelector excludes node node-1"
MISMATCH = "node(s) didn't match Pod's node affinity/selector"
YES, NO, UNKNOWN = pb.DECISION_YES, pb.DECISION_NO, pb.DECISION_UNKNOWN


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
def test_the_call_names_the_cause(policy, subject, target, causes):
    verdict = evaluate(request_for(subject, {"node": target}), policy).verdict
    assert verdict.on_node.fit.fits == (NO if causes else YES)
    assert verdict.on_node.fit.reasons == [MISMATCH] * len(causes)
    assert [finding.summary.partition(",")[0] for finding in verdict.findings] == causes


def fit_of(policy, request):
    return evaluate(request, policy).verdict.on_node.fit.fits


def test_a_pod_that_the_node_lists_as_running_stays(policy):
    assert fit_of(policy, request_for(PINNED, {"node": WORKER, "pods": [RUNNING]})) == YES


def test_a_running_pod_does_not_fit_on_another_node_that_it_excludes(policy):
    other = WORKER | {"metadata": {"name": "node-2", "labels": {"pool": "web"}}}
    assert fit_of(policy, request_for(RUNNING, {"node": other})) == NO


def test_a_pod_in_an_update_is_on_its_node_already(policy):
    request = request_for(PINNED, {"node": WORKER})
    request.MergeFrom(pb.EvaluateRequest(operation=pb.OPERATION_UPDATE, old_object=request.pod))
    assert fit_of(policy, request) == YES


@pytest.mark.parametrize(("pool", "fits"), [("gpu", NO), ("web", YES)])
def test_a_stored_pod_must_select_the_node_of_its_binding(policy, pool, fits):
    waiting = pod(nodeSelector={"pool": pool}) | {"metadata": {"name": "web", "uid": "1"}}
    request = request_for(waiting, {"node": WORKER})
    request.operation = pb.OPERATION_BIND
    assert fit_of(policy, request) == fits


@pytest.mark.parametrize("stored", [False, True])
def test_the_question_about_the_fit(policy, stored):
    request = request_for(pod(**ON_GPU), {"node": WORKER, "stored": stored})
    request.ClearField("facets")
    request.question = "fit"
    assert MISMATCH in str(evaluate(request, policy).verdict.conclusions).replace("\\", "")


def test_a_selector_that_cannot_be_read_leaves_only_the_fit_unknown(policy):
    response = evaluate(request_for(pod(nodeSelector="${SELECTOR}"), {"node": WORKER}), policy)
    assert (response.outcome, response.verdict.on_node.fit.fits) == (pb.ADMISSION_ADMITTED, UNKNOWN)
    assert response.verdict.on_node.unknown[0].input == "pod.spec.nodeSelector"


@pytest.mark.parametrize(("pool", "fits"), [("gpu", NO), ("web", YES)])
def test_the_selector_of_the_runtime_class_counts(policy, pool, fits):
    request = request_for(pod(runtimeClassName="kata"), {"node": WORKER})
    runtime_class = {"metadata": {"name": "kata"}, "scheduling": {"nodeSelector": {"pool": pool}}}
    request.runtime_class.text = json.dumps(runtime_class)
    assert fit_of(policy, request) == fits


@pytest.mark.parametrize(("target", "fits"), [(WORKER, UNKNOWN), (node(), YES)])
def test_an_unsent_runtime_class_may_exclude_the_node(policy, target, fits):
    subject = pod(runtimeClassName="kata", overhead={"cpu": "1m"})
    assert fit_of(policy, request_for(subject, {"node": target})) == fits


def requiring(key, value):
    term = {"matchExpressions": [{"key": key, "operator": "In", "values": [value]}]}
    required = {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [term]}}
    return pod(affinity={"nodeAffinity": required})


@pytest.mark.parametrize("select", [requiring, lambda key, value: pod(nodeSelector={key: value})])
@pytest.mark.parametrize(
    ("label", "node_info", "fits"),
    [
        (("kubernetes.io/arch", "arm64"), {"architecture": "amd64"}, NO),
        (("kubernetes.io/arch", "arm64"), {"architecture": "arm64"}, YES),
        (("kubernetes.io/arch", "arm64"), {}, YES),
        (("kubernetes.io/os", "windows"), {"operatingSystem": "linux"}, NO),
        (("kubernetes.io/os", "linux"), {}, YES),
        (("pool", "${POOL}"), {}, UNKNOWN),
        (("pool", "{{ pool }}"), {}, UNKNOWN),
    ],
)
def test_labels_that_the_input_does_not_spell_out(policy, select, label, node_info, fits):
    target = WORKER | {"status": WORKER["status"] | {"nodeInfo": node_info}}
    assert fit_of(policy, request_for(select(*label), {"node": target})) == fits


def test_a_variable_does_not_hide_another_mismatch(policy):
    assert fit_of(policy, request_for(pod(nodeSelector={"zone": "$ZONE", "pool": "gpu"}), {"node": WORKER})) == NO


def test_an_incomplete_node_is_excluded_too(policy):
    assert fit_of(policy, request_for(pod(**ON_GPU), {"node": {"metadata": WORKER["metadata"]}})) == NO


@pytest.mark.parametrize(
    ("spec", "affinity", "target", "fits"),
    [
        pytest.param(ON_GPU, b"", WORKER, NO, id="selector"),
        pytest.param({}, b"", WORKER, YES, id="no selection"),
        pytest.param({}, b"\x0a\x00", WORKER, UNKNOWN, id="node affinity, which is field 1"),
        pytest.param({}, b"\x0a\x00", node(), YES, id="Node without labels"),
    ],
)
def test_a_typed_pod(policy, spec, affinity, target, fits):
    request = request_for({}, {"node": target})
    typed.write(request.pod.pod, pod(**spec))
    request.pod.pod.spec.affinity.MergeFromString(affinity)
    response = evaluate(request, policy)
    assert (response.outcome, response.verdict.on_node.fit.fits) == (pb.ADMISSION_ADMITTED, fits)


@pytest.mark.parametrize("command", ["evaluate --strict -f node.json -f", "node --node node.json --pod"])
@pytest.mark.parametrize(("pool", "mentions"), [("gpu", 1), ("web", 0)])
def test_commands_say_it_and_fail(podlaw, tmp_path, command, pool, mentions):
    (tmp_path / "node.json").write_text(json.dumps(WORKER))
    (tmp_path / "web.json").write_text(json.dumps(deployment(replicas=3, nodeSelector={"pool": pool})))

    with chdir(tmp_path):
        ran = podlaw(*command.split(), "web.json")

    assert ran.status == mentions, ran.out
    assert " ".join(ran.out.split()).count("nodeSelector excludes node node-1") == mentions, ran.out
