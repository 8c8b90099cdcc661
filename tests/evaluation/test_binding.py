"""What a caller reads when a Pod is bound to a node: the final outcome, the victims, and usage from the metrics API."""

import json

import pytest
from google.protobuf import json_format

from podlaw.engine import RequestError
from podlaw.evaluation.call import evaluate
from podlaw.messages.encoding import Json, decode
from podlaw.v1 import policy_pb2 as pb
from tests.builders import container, limit_range, node, pod, quota
from tests.evaluation.bindings import (
    METRICS,
    NEIGHBOURS,
    POD_METRICS,
    SETTINGS,
    SUMMARY,
    USED,
    binding,
    listing,
    node_metrics,
    pod_metrics,
    sent,
    stored,
)

YES, NO, UNKNOWN = pb.DECISION_YES, pb.DECISION_NO, pb.DECISION_UNKNOWN
NODE_METRICS_JSON, POD_METRICS_JSON = METRICS


@pytest.fixture
def on_node(policy):
    def answer(subject=None, on=None, pods=NEIGHBOURS, **state):
        return evaluate(binding(subject, on, pods, **state), policy).verdict.on_node

    return answer


def victims(answer):
    return [(victim.pod, victim.evicted) for victim in answer.eviction.victims]


def errors(policy, request):
    with pytest.raises(RequestError) as raised:
        evaluate(request, policy)
    return [violation.field for violation in raised.value.violations]


def pressure_summaries(answer):
    return [finding.summary for finding in answer.findings if finding.name == "later-cycles/causes-pressure"]


# Both sources say the same: 900Mi are free above the eviction threshold, Pod a uses 600Mi, and Pod b 400Mi.
# So evicting a makes room for 1500Mi, and evicting both for 1900Mi. Both have priority 0.
SOURCES = pytest.mark.parametrize("source", [{}, {"metrics": METRICS}], ids=["summary", "metrics"])


@SOURCES
def test_a_pod_that_uses_just_the_free_memory_causes_no_pressure(on_node, source):
    answer = on_node(stored(priority=9), assumed_usage={"memory": "900Mi"}, **source)
    assert answer.fit.fits == YES
    assert answer.eviction.evicted == NO
    assert answer.eviction.first_cycle == NO
    assert victims(answer) == []
    assert pressure_summaries(answer) == []


@SOURCES
@pytest.mark.parametrize(
    ("memory", "evicted_neighbours", "evicted"),
    [
        pytest.param("901Mi", ["shop/a"], NO, id="just over what is free"),
        pytest.param("1500Mi", ["shop/a"], NO, id="all that a frees"),
        pytest.param("1501Mi", ["shop/a", "shop/b"], NO, id="more than a frees"),
        pytest.param("1900Mi", ["shop/a", "shop/b"], NO, id="all that both free"),
        pytest.param("1901Mi", ["shop/a", "shop/b"], YES, id="more than both free"),
    ],
)
def test_the_kubelet_evicts_until_the_pressure_ends(on_node, source, memory, evicted_neighbours, evicted):
    answer = on_node(stored(priority=9), assumed_usage={"memory": memory}, **source)
    assert answer.fit.fits == YES  # it is admitted before it uses anything
    assert answer.eviction.evicted == evicted
    assert answer.eviction.first_cycle == NO
    assert victims(answer) == [(name, YES) for name in evicted_neighbours]
    (summary,) = pressure_summaries(answer)
    for name in evicted_neighbours:
        assert name in summary


@SOURCES
def test_without_a_higher_priority_the_pod_that_causes_the_pressure_goes_first(on_node, source):
    answer = on_node(stored(priority=0), assumed_usage={"memory": "901Mi"}, **source)
    assert answer.fit.fits == YES
    assert answer.eviction.evicted == YES
    assert answer.eviction.first_cycle == YES
    assert victims(answer) == []
    assert len(pressure_summaries(answer)) == 1


def test_a_limit_stops_the_pod_before_it_harms_others(on_node):
    limited = stored(container(limits={"memory": "500Mi", "cpu": "1"}), priority=9)
    answer = on_node(limited, assumed_usage={"memory": "2Gi"})
    assert answer.eviction.evicted != YES
    assert YES not in [victim.evicted for victim in answer.eviction.victims]


@pytest.mark.parametrize(("state", "decision"), [("waiting", YES), ("terminated", YES), ("running", UNKNOWN)])
def test_a_typed_neighbour_between_two_restarts_frees_nothing(policy, state, decision):
    request = binding(stored(priority=9), assumed_usage={"memory": "901Mi"})
    neighbour = stored(name="unmeasured", phase="Running", nodeName="node-1")
    neighbour["status"]["containerStatuses"] = [{"name": "app", "state": {state: {}}}]
    json_format.ParseDict(neighbour, request.node.pods.add().pod, ignore_unknown_fields=True)
    answer = evaluate(request, policy).verdict.on_node
    assert victims(answer) == [("shop/unmeasured", UNKNOWN), ("shop/a", decision)]


def test_neighbours_that_start_are_counted_once_and_decide_no_rank(on_node):
    starting = [stored(name=name, nodeName="node-1") for name in "xy"]
    answer = on_node(pods=NEIGHBOURS + starting, assumed_usage={"memory": "700Mi"}, signal="memory.available")
    assert [(rank.rank, rank.pod_count) for rank in answer.ranks] == [(1, 3)]
    assert [finding.name for finding in answer.findings] == ["statistics/starting"]


@pytest.mark.parametrize(
    ("settings", "is_assumed"), [("", True), ("{}", True), (SETTINGS, False)], ids=["none", "empty", "given"]
)
def test_assumed_thresholds_are_marked(on_node, settings, is_assumed):
    eviction = on_node(kubelet_config=settings, assumed_usage={"memory": "1Mi"}).eviction
    assert eviction.evicted == NO
    assert eviction.has_assumed_thresholds == is_assumed


def test_a_stored_pod_gets_no_defaults_and_no_admission(policy):
    request = binding(stored(runtimeClassName="kata", overhead={"cpu": "1"}, priority=7))
    request.limit_ranges.append(sent(limit_range(default={"cpu": "9"}, min={"memory": "1Gi"})))
    request.resource_quotas.append(sent(quota({"pods": "0"})))
    request.advice = request.orders = True
    response = evaluate(request, policy)
    assert response.outcome == pb.ADMISSION_ADMITTED
    assert response.verdict.json_patch == "[]"
    assert not response.verdict.findings
    assert response.verdict.on_node.fit.fits == YES
    assert dict(response.verdict.on_node.requests) == {"cpu": "1"}


@pytest.mark.parametrize("is_listed", [False, True])
def test_the_kubelet_decides_and_the_pod_needs_room_once(on_node, is_listed):
    subject = stored(container(requests={"cpu": "3"}))
    pods = [*NEIGHBOURS, subject] if is_listed else NEIGHBOURS
    cordoned = node() | {"spec": {"unschedulable": True, "taints": [{"key": "gpu", "effect": "NoSchedule"}]}}
    assert on_node(subject, cordoned, pods).fit.fits == YES
    full = node(conditions=[{"type": "DiskPressure", "status": "True"}])
    assert on_node(subject, full, pods).fit.reasons == ["The node had condition: [DiskPressure]"]


def test_bad_bindings_name_the_field(policy):
    assert errors(policy, pb.EvaluateRequest(pod=sent(stored()), operation=pb.OPERATION_BIND)) == ["node.node"]
    request = binding()
    request.ClearField("pod")
    request.question = "fit"
    assert errors(policy, request) == ["pod", "question"]


def test_metrics_leave_the_rest_unknown(on_node):
    answer = on_node(metrics=METRICS, kubelet_config="", assumed_usage={"memory": "500Mi", "inodes": "9"})
    assert answer.eviction.evicted == UNKNOWN
    assert {(rank.resource, rank.rank) for rank in answer.ranks} == {("memory", 2)}


@pytest.mark.parametrize(("memory", "evicted"), [("1000Mi", NO), ("1001Mi", YES)])
def test_metrics_show_when_pods_exceed_what_is_allocatable(on_node, memory, evicted):
    metrics = [json.dumps(node_metrics("1200Mi")), POD_METRICS_JSON]
    answer = on_node(on=node(allocatable={"memory": "2000Mi"}), metrics=metrics, assumed_usage={"memory": memory})
    assert answer.eviction.evicted == evicted


def test_metrics_of_other_nodes_and_of_an_earlier_namesake_are_ignored(on_node):
    others = [listing("NodeMetricsList", [node_metrics("4Gi", "node-2")]), pod_metrics("web", "3Gi")]
    others[1]["kind"] = "PodMetrics"
    assert on_node(metrics=[*METRICS, *map(json.dumps, others)]) == on_node(metrics=METRICS)


@pytest.mark.parametrize(
    ("metrics", "field"),
    [
        (pod(), "node.metrics[0].kind"),
        (SUMMARY, "node.metrics[0].kind"),
        ({"items": [{"spec": pod()["spec"]}]}, "node.metrics[0].items[0].kind"),
        (listing("PodMetricsList", [7]), "node.metrics[0].items[0].kind"),
        (POD_METRICS | {"metadata": {"continue": "more"}}, "node.metrics[0]"),
        (listing("PodMetricsList", [pod_metrics("a", "-1")]), "node.metrics[0].items[0].containers[0].usage.memory"),
        (node_metrics("much"), "node.metrics[0].usage.memory"),
        ([], "node.metrics[0]"),
    ],
    ids=["Pod", "summary", "list of Pods", "number as item", "truncated", "negative", "no quantity", "array"],
)
def test_bad_metrics_name_the_field(policy, metrics, field):
    assert errors(policy, binding(metrics=[json.dumps(metrics)])) == [field]


def test_metrics_do_not_go_with_a_summary(policy):
    assert errors(policy, binding(metrics=METRICS, summary="{}")) == ["node.metrics"]


def test_json_takes_metrics_as_objects():
    data = json.dumps({"node": {"metrics": [POD_METRICS, NODE_METRICS_JSON]}}).encode()
    texts = decode(Json(data), pb.EvaluateRequest()).node.metrics
    assert list(map(json.loads, texts)) == [POD_METRICS, node_metrics("3096Mi")]


def test_lists_give_the_answer_of_their_items(policy):
    def answer(pods, limits, quotas):
        request = binding(pod(), pods=pods)
        request.operation = pb.OPERATION_CREATE
        request.limit_ranges.extend(limits)
        request.resource_quotas.extend(map(sent, quotas))
        return json_format.MessageToDict(evaluate(request, policy))

    limits, room = limit_range(default={"cpu": "1"}), quota({"pods": "0"})
    as_yaml = pb.KubernetesObject(text=f"kind: LimitRangeList\nitems:\n- {json.dumps(limits)}\n")
    whole = answer([listing("PodList", NEIGHBOURS)], [as_yaml], [{"items": [room]}])
    assert whole == answer(NEIGHBOURS, [sent(limits)], [room])


@pytest.mark.parametrize(
    "value",
    [
        pytest.param(listing("NodeList", []), id="other kind"),
        pytest.param(listing("PodList", []) | {"metadata": {"continue": "x"}}, id="truncated"),
        pytest.param({"items": [{"items": []}]}, id="nested"),
    ],
)
def test_bad_lists_name_the_field(policy, value):
    assert errors(policy, binding(pods=[value])) == ["node.pods[0]"]


PRESSED = node(conditions=[{"type": "DiskPressure", "status": "True"}])


@pytest.mark.parametrize("memory", ["1501Mi", "5Gi"])
@pytest.mark.parametrize(
    ("cpu", "on", "rejection"),
    [
        pytest.param("5", node(), "node-fit/does-not-fit", id="too large"),
        pytest.param("1", PRESSED, "new-pods/node-under-pressure", id="under pressure"),
    ],
)
def test_a_pod_that_the_kubelet_rejects_evicts_nobody(on_node, cpu, on, rejection, memory):
    answer = on_node(stored(container(requests={"cpu": cpu}), priority=9), on, assumed_usage={"memory": memory})
    assert answer.fit.fits == NO
    assert victims(answer) == []
    assert answer.eviction.evicted != YES
    assert [finding.name for finding in answer.findings] == [rejection]


def test_a_critical_pod_makes_room_and_then_uses_its_memory(on_node):
    critical = stored(container(requests={"cpu": "2"}), priority=2_000_001_000)
    busy = [stored(container(requests={"cpu": "2"}), name=name, phase="Running", nodeName="node-1") for name in USED]
    assert victims(on_node(critical, pods=busy, assumed_usage={"memory": "1501Mi"}))


def measured_at(time, value):
    return value | {"timestamp": time, "window": "20.028s"}


def created_at(time, value):
    return value | {"metadata": value["metadata"] | {"creationTimestamp": time}}


NOON, EARLIER = "2026-01-01T12:00:00Z", "2026-01-01T11:59:59Z"
GAPS = {
    "no PodMetrics": [],
    "one is missing": [pod_metrics("b", "400Mi")],
    "one is 0": [pod_metrics("a", "0"), pod_metrics("b", "400Mi")],
    "one is older than its Pod": [measured_at(EARLIER, pod_metrics("a", "1Mi")), pod_metrics("b", "400Mi")],
}


@pytest.mark.parametrize("items", GAPS.values(), ids=GAPS)
@pytest.mark.parametrize(("memory", "evicted"), [("800Mi", NO), ("1001Mi", UNKNOWN)])
def test_pods_without_metrics_may_use_all_that_the_node_uses(on_node, items, memory, evicted):
    metrics = map(json.dumps, [node_metrics("1200Mi"), listing("PodMetricsList", items)])
    pods = [created_at(NOON, one) for one in NEIGHBOURS]
    small = node(allocatable={"memory": "2000Mi"})
    assert on_node(on=small, pods=pods, metrics=metrics, assumed_usage={"memory": memory}).eviction.evicted == evicted


def test_metrics_from_the_second_of_creation_count(on_node):
    items = [measured_at(NOON, item) for item in POD_METRICS["items"]]
    metrics = [NODE_METRICS_JSON, json.dumps(listing("PodMetricsList", items))]
    assert on_node(pods=[created_at(NOON, one) for one in NEIGHBOURS], metrics=metrics) == on_node(metrics=METRICS)


def test_a_node_that_uses_nothing_is_not_measured(on_node):
    answer = on_node(metrics=[json.dumps(node_metrics("0")), POD_METRICS_JSON], assumed_usage={"memory": "901Mi"})
    assert answer.eviction.evicted == UNKNOWN


@pytest.mark.parametrize("step", [1, -1], ids=["newer first", "older first"])
def test_of_two_measurements_the_newer_counts(on_node, step):
    both = [measured_at(NOON, node_metrics("3096Mi")), measured_at(EARLIER, node_metrics("1100Mi"))]
    answer = on_node(metrics=[*map(json.dumps, both[::step]), POD_METRICS_JSON], assumed_usage={"memory": "901Mi"})
    assert answer.eviction.evicted == YES


def test_what_has_no_containers_is_no_stored_pod(policy):
    posted = {"metadata": {"name": "web"}, "target": {"name": "node-1"}}  # a Binding, as client-go holds it
    assert errors(policy, binding(posted)) == ["pod.spec.containers"]


def test_a_gap_in_the_metrics_is_not_blamed_on_the_kubelet(on_node):
    findings = on_node(metrics=[NODE_METRICS_JSON]).findings
    assert [finding.name for finding in findings] == ["statistics/missing", "statistics/missing"]  # of Pods a and b
    for finding in findings:
        assert finding.summary.endswith("but the kubelet may not")
