"""What admission systems send gets a definite answer, and a request that is probably a mistake gets a warning."""

import json

import pytest

from podlaw.cases.logs.logged import make_cases
from podlaw.cases.logs.policy_cache import PolicyCache
from podlaw.engine import Policy, RequestError
from podlaw.evaluation.call import evaluate
from podlaw.messages.requests.request_builder import request_with
from podlaw.server.decision_log import Entry
from podlaw.v1 import policy_pb2 as pb
from tests.builders import claim, container, limit_range, namespace, node, pod, quota, within
from tests.random_house_rules import POLICY
from tests.server.asking import typed_object

ADMITTED, REJECTED, NOT_CHECKED = pb.ADMISSION_ADMITTED, pb.ADMISSION_REJECTED, pb.ADMISSION_NOT_CHECKED
FACETS = pytest.mark.parametrize("facets", [(), ("decision",)])
FACTS = """facts: 1
kinds:
  Pod:
    fields:
      isOnHost: {type: boolean, path: spec.hostNetwork, about: Whether it shares the network of its node.}
  PersistentVolumeClaim:
    fields:
      finalizers: {type: list of text, path: metadata.finalizers, about: No rule reads them.}
"""
HOUSE = """ruleset: house
version: 1.0.0
stage: houseRules
define:
  isIsolated: {about: Whether the Pod has its own network., is: not pod.isOnHost}
rules:
- {name: network, when: 'pod.name = "agent" and isIsolated', deny: an agent needs the host's network}
- {name: urgent, when: (pod.priority otherwise 0) > 100, deny: too urgent}
- {name: heavy, when: '(pod.overhead["cpu"] otherwise 0) > 1', deny: too heavy}
- {name: debug, when: 'pod.name = "debug" and (namespace.labels["env"] otherwise "") != "dev"', deny: only in dev}
- {name: shell, when: 'pod.name = "shell" and not startsWith(namespace.labels["env"] otherwise "", "d")', deny: "no"}
- {name: proxy, when: 'pod.name = "proxy" and (namespace.name otherwise "") != "edge"', deny: only at the edge}
"""
NODE_FACTS = "facts: 1\nkinds: {Node: {fields: {provider: {type: text, path: spec.providerID, about: Its machine.}}}}\n"
NODE_RULES = """ruleset: machines
version: 1.0.0
stage: machines
rules: [{name: spot, when: 'startsWith(node.provider otherwise "", "spot")', warn: the node may go away}]
"""
LARGE = pod(container(limits={"memory": "2Gi"}))
SMALL_MAXIMUM = limit_range(max={"memory": "1Gi"})
WRITTEN_QUOTA = quota({"limits.memory": "1Gi"}) | {"status": {}}


@pytest.fixture(scope="module")
def house(tmp_path_factory):
    folder = tmp_path_factory.mktemp("house")
    for name, text in {"policy": POLICY, "facts": FACTS, "house": HOUSE}.items():
        (folder / f"{name}.yaml").write_text(text)
    return Policy.load(folder)


def ask(policy, facets=(), **inputs):
    return evaluate(request_with(inputs, pb.EvaluateRequest(facets=facets)), policy)


@pytest.mark.parametrize("wanted", ["0.3.0", "^0.3.0", "~0.3.0", "0.3.x", ">=0.2.0 <0.4.0"])
def test_a_range_with_a_served_version_is_served(policy, wanted):
    assert evaluate(pb.EvaluateRequest(pod={"text": json.dumps(pod())}, policy=wanted), policy).outcome == ADMITTED


@pytest.mark.parametrize("wanted", ["^0.3.1", "<0.1.0", "^9.0.0"])
def test_any_other_range_is_an_error(policy, wanted):
    with pytest.raises(RequestError, match="is not served"):
        evaluate(pb.EvaluateRequest(pod={"text": json.dumps(pod())}, policy=wanted), policy)


@pytest.mark.long
@pytest.mark.parametrize(
    ("spec", "outcome"),
    [
        pytest.param({"priorityClassName": "high", "priority": 100}, ADMITTED, id="priority at the bound"),
        pytest.param({"priorityClassName": "high", "priority": 101}, REJECTED, id="priority above it"),
        pytest.param({"priorityClassName": "high"}, NOT_CHECKED, id="no priority"),
        pytest.param({"runtimeClassName": "kata", "overhead": {"cpu": "1"}}, ADMITTED, id="overhead at the bound"),
        pytest.param({"runtimeClassName": "kata", "overhead": {"cpu": "2"}}, REJECTED, id="overhead above it"),
        pytest.param({"runtimeClassName": "kata"}, NOT_CHECKED, id="no overhead"),
    ],
)
def test_house_rules_believe_a_value_beside_the_name_of_its_class(house, spec, outcome):
    assert ask(house, pod=pod(**spec)).outcome == outcome


@FACETS
@pytest.mark.parametrize("name", ["web", "agent"])
def test_a_typed_pod_is_not_checked_if_it_cannot_carry_what_a_rule_reads(house, facets, name):
    given = pod(name=name, hostNetwork=True)
    response = evaluate(pb.EvaluateRequest(pod=typed_object("pod", given), facets=facets), house)
    assert response.outcome == NOT_CHECKED
    assert response.reason == "house/network uses spec.hostNetwork, which a typed Pod cannot carry: send it as text"
    assert ask(house, facets, pod=given).outcome == ADMITTED


@pytest.mark.long
@pytest.mark.parametrize("name", ["nomination", "nominatedNode"])
def test_a_house_rule_relies_only_on_a_nomination_that_is_set(tmp_path, name):
    field = {"type": "text", "path": "status.nominatedNodeName", "about": "Where it will go."}
    rule = {"name": "nominated", "when": f'pod.{name} = "edge"', "deny": "not at the edge"}
    rules = {"ruleset": "house", "version": "1.0.0", "stage": "houseRules", "rules": [rule]}
    (tmp_path / "policy.yaml").write_text(POLICY)
    (tmp_path / "facts.yaml").write_text(json.dumps({"facts": 1, "kinds": {"Pod": {"fields": {name: field}}}}))
    (tmp_path / "house.yaml").write_text(json.dumps(rules))
    policy, given = Policy.load(tmp_path), pod() | {"status": {"nominatedNodeName": "edge"}}
    assert ask(policy, pod=given).outcome == REJECTED

    request = pb.EvaluateRequest(pod=typed_object("pod", given))
    assert evaluate(request, policy).outcome == REJECTED
    request.pod.pod.status.nominated_node_name = ""
    assert evaluate(request, policy).outcome == ADMITTED
    request.pod.pod.status.ClearField("nominated_node_name")  # as a client with older stubs sends it
    assert evaluate(request, policy).outcome == NOT_CHECKED


@pytest.mark.parametrize(
    ("fields", "outcome"),
    [
        pytest.param(
            {"pod": typed_object("pod", pod(priorityClassName="high", priority=101))}, REJECTED, id="typed Pod"
        ),
        pytest.param(
            {"persistent_volume_claim": typed_object("persistent_volume_claim", claim())}, ADMITTED, id="typed claim"
        ),
        pytest.param(
            {"pod": {"text": json.dumps(pod())}, "limit_ranges": [typed_object("limit_range", SMALL_MAXIMUM)]},
            ADMITTED,
            id="typed LimitRange",
        ),
    ],
)
def test_a_field_that_decides_nothing_is_not_missed(house, fields, outcome):
    assert evaluate(pb.EvaluateRequest(**fields), house).outcome == outcome


@pytest.mark.long
def test_house_rules_about_nodes_count_too(tmp_path):
    (tmp_path / "node").mkdir()
    top = "policy: house\nversion: 1.0.0\nextends: kubernetes-resources\nstages: [{stage: machines, after: oomScore}]\n"
    for name, text in {"policy": top, "node/facts": NODE_FACTS, "node/machines": NODE_RULES}.items():
        (tmp_path / f"{name}.yaml").write_text(text)
    house = Policy.load(tmp_path)
    for sent, outcome in (typed_object("node", node()), NOT_CHECKED), ({"text": json.dumps(node())}, ADMITTED):
        request = pb.EvaluateRequest(pod=typed_object("pod", pod()), node={"node": sent}, facets=["onNode"])
        assert evaluate(request, house).outcome == outcome


def test_a_typed_node_can_be_cordoned(policy):
    state = {"node": typed_object("node", node() | {"spec": {"unschedulable": True}})}
    request = pb.EvaluateRequest(pod=typed_object("pod", pod()), node=state, facets=["onNode"])
    assert evaluate(request, policy).verdict.on_node.fit.fits == pb.DECISION_UNKNOWN


@FACETS
@pytest.mark.parametrize(
    ("inputs", "outcome", "named"),
    [
        pytest.param(
            {"resourceQuotas": [WRITTEN_QUOTA]},
            pb.ADMISSION_NOT_CHECKED,
            ["a ResourceQuota has no status yet", "ResourceQuota compute has no status.hard"],
            id="quota without a status",
        ),
        pytest.param({"resourceQuotas": [quota({"limits.memory": "1Gi"})]}, REJECTED, [], id="quota with a status"),
        pytest.param({"resourceQuotas": [quota({})]}, ADMITTED, [], id="empty quota"),
        pytest.param(
            {"limitRanges": [within("lab", SMALL_MAXIMUM)]},
            ADMITTED,
            ["the object is in namespace shop"],
            id="LimitRange of another namespace",
        ),
        pytest.param({"limitRanges": [SMALL_MAXIMUM]}, REJECTED, [], id="LimitRange of the namespace"),
        pytest.param({"limitRanges": [within("", SMALL_MAXIMUM)]}, REJECTED, [], id="LimitRange without a namespace"),
        pytest.param(
            {"limitRanges": [SMALL_MAXIMUM], "pod": within("", LARGE)}, REJECTED, [], id="Pod without a namespace"
        ),
    ],
)
def test_limits_that_are_probably_a_mistake_are_named(policy, facets, inputs, outcome, named):
    response = ask(policy, facets, **{"pod": LARGE} | inputs)
    warnings = [finding for finding in response.verdict.findings if finding.name.startswith("inputs/")]
    assert response.outcome == outcome
    assert [warning.summary.partition(",")[0] for warning in warnings] == named


def test_a_quota_alone_needs_no_status(policy):
    assert not ask(policy, resourceQuotas=[WRITTEN_QUOTA]).verdict.findings


def test_a_logged_call_with_such_a_warning_replays(policy, podlaw, tmp_path):
    request = request_with({"pod": LARGE, "resourceQuotas": [WRITTEN_QUOTA]}, pb.EvaluateRequest())
    entry = Entry(0.0, "Evaluate", "id", request.SerializeToString(), evaluate(request, policy).SerializeToString())
    (case,) = make_cases(entry, PolicyCache([policy]))
    (tmp_path / "log.jsonl").write_text(json.dumps(case))
    ran = podlaw("cases", "replay", tmp_path / "log.jsonl")
    assert ran.status == 0, ran


@FACETS
@pytest.mark.parametrize(
    ("inputs", "says_so"),
    [
        pytest.param({"pod": pod(name="debug")}, True, id="debug"),
        pytest.param({"pod": pod(name="shell")}, True, id="shell"),
        pytest.param({"pod": pod(name="debug"), "namespace": namespace()}, False, id="debug with the Namespace"),
        pytest.param(
            {"pod": pod(name="debug", priorityClassName="high", priority=101)}, False, id="debug with another rejection"
        ),
        pytest.param({"pod": pod(name="proxy")}, False, id="proxy"),  # the Pod itself says that it is not at the edge
    ],
)
def test_a_rejection_says_if_it_rests_on_a_missing_namespace(house, facets, inputs, says_so):
    response = ask(house, facets, **inputs)
    assert response.outcome == REJECTED
    summary = response.verdict.findings[0].summary
    assert ("Namespace is missing" in summary) == says_so, summary


SANDBOXED = pod(container(requests={"cpu": "500m"}), runtimeClassName="sandbox")
SANDBOX = {"metadata": {"name": "sandbox"}, "overhead": {"podFixed": {"cpu": "250m"}}}


@pytest.mark.parametrize("asked", [{"facets": ["podRequests"]}, {"question": "totals"}])
def test_the_requests_of_a_pod_say_if_they_lack_the_overhead(policy, asked):
    def answer(**inputs):
        verdict = evaluate(request_with({"pod": SANDBOXED, **inputs}, pb.EvaluateRequest(**asked)), policy).verdict
        return verdict.conclusions.pod_requests["cpu"], [finding.name for finding in verdict.findings]

    assert answer() == ("500m", ["inputs/unknown-overhead"])
    assert answer(runtimeClass=SANDBOX) == ("750m", [])


def test_the_requests_on_a_node_say_so_too(policy):
    def missing(**inputs):
        on_node = ask(policy, ["onNode"], pod=SANDBOXED, **inputs).verdict.on_node
        return [unknown.input for unknown in on_node.unknown if unknown.part == "requests"]

    assert missing() == ["runtimeClass"]
    assert missing(runtimeClass=SANDBOX) == []


@FACETS
def test_an_unknown_overhead_does_not_concern_other_callers(policy, facets):
    response = ask(policy, facets, pod=SANDBOXED)
    assert response.outcome == ADMITTED
    assert not response.verdict.findings


def test_during_a_resize_the_facet_has_the_spec_and_the_node_what_is_allocated(policy):
    resized = pod(container(requests={"cpu": "3"}), nodeName="node-1")
    resized["metadata"]["uid"] = "1"
    resized["status"] = {
        "conditions": [{"type": "PodResizePending", "status": "True", "reason": "Deferred"}],
        "containerStatuses": [
            {"name": "app", "allocatedResources": {"cpu": "1"}, "resources": {"requests": {"cpu": "1"}}}
        ],
    }
    verdict = ask(policy, ["podRequests", "onNode"], pod=resized).verdict
    assert (verdict.conclusions.pod_requests["cpu"], verdict.on_node.requests["cpu"]) == ("3", "1")
