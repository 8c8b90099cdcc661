"""What Kubernetes' clients write for the fields that nobody has set.

Each file in ``clients`` has a client's JSON for a Pod, a LimitRange and a Node with only a few fields, and then for
three new objects without any. The clients are `kubernetes` 37.0.3 for Python, `@kubernetes/client-node` 2.0.2,
`k8s.io/api` 0.35.0, `client-java-api` 27.0.1, and fabric8's `kubernetes-client-api` 7.3.1.
"""

import json
from pathlib import Path

import pytest

from podlaw.evaluation.call import evaluate
from podlaw.v1 import policy_pb2 as pb
from tests.builders import quota, within

WRITTEN = {
    file.stem: [json.loads(line) for line in file.read_text().splitlines()]
    for file in sorted(Path(__file__).with_name("clients").glob("*.jsonl"))
}
JAVA_POD, _, JAVA_NODE, *_ = WRITTEN["java"]
KATA = {
    "apiVersion": "node.k8s.io/v1",
    "kind": "RuntimeClass",
    "metadata": {"name": "kata"},
    "handler": "kata",
    "overhead": {"podFixed": {"cpu": "250m"}},
}
each_client = pytest.mark.parametrize("client", ["python", "javascript", "go", "java", "fabric8"])


def sent(value):
    return {"text": json.dumps(value)}


def with_spec(value, **spec):
    return value | {"spec": value["spec"] | spec}


@pytest.fixture
def run(podlaw, tmp_path):
    def run(command, *objects):
        (tmp_path / "all.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))
        return podlaw(*command.split(), "-f", tmp_path / "all.json")

    return run


@each_client
def test_the_pod_gets_its_default_and_fits(policy, client):
    pod, limit_range, node, *_ = map(sent, WRITTEN[client])
    request = pb.EvaluateRequest(kubernetes="1.38", pod=pod, limit_ranges=[limit_range], node={"node": node})
    response = evaluate(request, policy)
    assert response.outcome == pb.ADMISSION_ADMITTED
    assert dict(response.verdict.conclusions.pod_requests) == {"cpu": "300m"}
    assert response.verdict.on_node.fit.fits == pb.DECISION_YES


@each_client
@pytest.mark.parametrize("command", ["evaluate", "audit"])
@pytest.mark.parametrize("form", ["stored", "template"])
def test_all_clients_get_the_same_screen(run, client, command, form):
    def screen(pod, limit_range, node, *_):
        if form == "stored":
            subject = pod | {"metadata": pod["metadata"] | {"uid": "u"}}
        else:
            template = {"metadata": {"labels": {"a": "b"}}, "spec": pod["spec"]}
            spec = {"selector": {"matchLabels": {"a": "b"}}, "template": template}
            subject = {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": pod["metadata"], "spec": spec}
        return run(command, subject, limit_range, node)

    ran = screen(*WRITTEN[client])
    assert ran == screen(*WRITTEN["python"])
    assert "not checked" not in ran.out
    assert ran.status == 0


@each_client
def test_a_pod_without_any_field_is_not_admitted(policy, client):
    *_, pod, _, _ = WRITTEN[client]
    assert evaluate(pb.EvaluateRequest(pod=sent(pod)), policy).outcome != pb.ADMISSION_ADMITTED


def test_before_1_38_a_bare_pod_must_not_have_the_empty_overhead(run):
    assert "setOverhead(null)" in run("evaluate", JAVA_POD).out
    spec = {key: value for key, value in JAVA_POD["spec"].items() if key != "overhead"}
    assert run("evaluate --strict", JAVA_POD | {"spec": spec}).status == 0


def test_the_empty_overhead_does_not_stand_for_that_of_a_missing_class(run, policy):
    """An API server of 1.34.3 added the 250m of the class, and rejected this Pod for the quota."""
    container = JAVA_POD["spec"]["containers"][0] | {"resources": {"requests": {"cpu": "200m"}}}
    pod = with_spec(JAVA_POD, runtimeClassName="kata", containers=[container])
    budget = within("", quota({"requests.cpu": "300m"}))
    assert "RuntimeClass kata was not found" in run("evaluate", pod, budget).out
    assert run("evaluate", pod, budget, KATA).status == 1

    response = evaluate(pb.EvaluateRequest(pod=sent(pod), node={"node": sent(JAVA_NODE)}), policy)
    assert response.verdict.on_node.fit.fits == pb.DECISION_UNKNOWN


@pytest.mark.parametrize("command", ["evaluate", "audit"])
def test_a_stored_pod_has_no_empty_overhead_for_its_class_to_reject(run, command):
    stored = with_spec(JAVA_POD, runtimeClassName="kata") | {"metadata": {"name": "web", "uid": "u"}}
    plain_class = {key: value for key, value in KATA.items() if key != "overhead"}
    assert run(command, stored, plain_class).status == 0
