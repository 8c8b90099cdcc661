"""A Pod without statistics on a node: assumed usage, thresholds of usage, and the short answer."""

import json
import random
import shutil

import pytest

from podlaw import api
from podlaw.engine import Policy, RequestError
from podlaw.evaluation.call import evaluate
from podlaw.messages.encoding import Json, decode, encode, encode_result
from podlaw.v1 import policy_pb2 as pb
from tests.builders import GI
from tests.places import ROOT, RULES
from tests.repetition import long_except
from tests.server.on_node import NODE, pod, sent, summary, unknown

MI = 2**20
MEMORY = "memory.available"
FREE = {"memory": {"availableBytes": GI, "workingSetBytes": GI}}
SIGNALS = {
    "memory": MEMORY,
    "ephemeral-storage": "nodefs.available",
    "inodes": "nodefs.inodesFree",
    "pids": "pid.available",
}


@pytest.fixture
def ask(policy):
    def ask(subject, pods=(), stats=None, usage=None, *, signal=MEMORY, rules=policy, **fields):  # noqa: PLR0913
        state = api.node_state(NODE, pods, stats, assumed_usage=usage, signal=signal)
        request = pb.EvaluateRequest(pod=sent(subject), node=state, **{"facets": ["onNode"]} | fields)
        return evaluate(request, rules).verdict

    return ask


def example(name):
    return pb.KubernetesObject(text=(ROOT / "examples" / name).read_text("utf-8"))


def example_request(name, **state):
    pods = [example(f"node-state/pod-{other}.yaml") for other in "abc"]
    files = {"node": example("node-state/node.yaml"), "pods": pods, "summary": example("node-state/summary.json").text}
    node = pb.NodeState(**files, signal=MEMORY, **state)
    return pb.EvaluateRequest(
        pod=example(name), limit_ranges=[example("limit-range.yaml")], node=node, facets=["onNode"]
    )


def lines_over_http(response):
    data = encode(response, Json(), is_short=True)
    assert decode(Json(data), pb.EvaluateResponse()) == response
    in_batch = encode_result(pb.BatchResult(response=response), Json(), is_short=True)
    assert json.loads(in_batch)["response"] == json.loads(data)
    assert {"allowed", "findings"} <= json.loads(data)["verdict"].keys()
    return len(json.dumps(json.loads(data), indent=2).splitlines())


@pytest.mark.parametrize("name", ["ram-decimal", "volume"])
def test_the_short_answer_about_an_evicted_pod_has_at_most_150_lines(policy, name):
    folder = ROOT / "tests/kubelet/captures/storage"
    node, pods, stats = (json.loads((folder / f"{file}.json").read_bytes()) for file in ("node", "pods", "summary"))
    subject = next(one for one in pods["items"] if one["metadata"]["name"] == name)
    state = api.node_state(node, pods["items"], stats, signal="nodefs.available")
    response = evaluate(pb.EvaluateRequest(pod=sent(subject), node=state, facets=["onNode"]), policy)
    assert "evicted/local-storage" in [finding.name for finding in response.verdict.findings]
    assert lines_over_http(response) <= 150


@pytest.mark.parametrize(
    "usage", [pytest.param({}, id="no usage"), pytest.param({"memory": "450Mi"}, id="assumed usage")]
)
@pytest.mark.parametrize("name", ["nothing-declared.yaml", "only-limits.yaml", "ratio-nine.yaml"])
def test_the_short_answer_has_at_most_150_lines(policy, name, usage):
    response = evaluate(example_request(name, assumed_usage=usage), policy)
    assert lines_over_http(response) <= 150
    assert {field.name for field, _ in response.ListFields()} - {"reason"} == {"outcome", "verdict"}


def test_the_short_answer_says_what_the_long_one_does(policy):
    request = example_request("ratio-nine.yaml", assumed_usage={"memory": "2Gi"})
    short = evaluate(request, policy)
    request.ClearField("facets")
    long = evaluate(request, policy)
    assert (short.outcome, short.verdict.digest) == (long.outcome, long.verdict.digest)
    assert [one.summary for one in short.verdict.findings] == [one.summary for one in long.verdict.findings]
    for name in ("qos", "containers", "cgroup", "eviction", "ranks", "unknown"):
        assert getattr(short.verdict.on_node, name) == getattr(long.verdict.on_node, name)


def test_the_short_answer_needs_no_node_and_keeps_a_fix(policy):
    request = example_request("ratio-nine.yaml")
    request.ClearField("node")
    request.advice = True
    request.facets.append("values")
    verdict = evaluate(request, policy).verdict
    assert verdict.on_node.containers[0].requests["memory"] == "384Mi"
    assert verdict.values
    assert [change.after for change in verdict.findings[0].changes] == ["225m"]


def statistics(name, used):
    files = {"usedBytes": used["ephemeral-storage"], "inodesUsed": used["inodes"]}
    return {
        "podRef": {"name": name, "namespace": "default"},
        "memory": {"workingSetBytes": used["memory"]},
        "ephemeral-storage": files,
        "process_stats": {"process_count": used["pids"]},
        "containers": [{"name": "app", "rootfs": files}],
    }


def random_node(rng):
    """Small numbers, so that ties and amounts next to a request are frequent."""

    def some_pod(name):
        requests = {resource: rng.choice(["0", "3", "6", "2500m"]) for resource in ("memory", "ephemeral-storage")}
        priority = rng.choice([0, 0, 0, 1, 1, 2_000_000_000])
        of_class = {"priorityClassName": "system-cluster-critical"} if priority > 1 else {}
        return pod(name, spec={"priority": priority, **of_class}, requests=requests)

    names = "abc"[: rng.randint(1, 3)]
    measured = [name for name in names if name == "a" or rng.random() < 0.8]
    entries = [statistics(name, {resource: rng.randrange(8) for resource in SIGNALS}) for name in measured]
    return some_pod("new"), [some_pod(name) for name in names], entries


@pytest.mark.parametrize("seeds", long_except([range(8), *(range(8 + n, 200, 3) for n in range(3))], [range(8)]))
@pytest.mark.slowest
def test_assumed_usage_and_thresholds_agree_with_measured_usage(ask, seeds):
    """The order for measured usage is compared with the kubelet's code by recorded cases."""
    for rng in map(random.Random, seeds):
        new, pods, entries = random_node(rng)
        thresholds = {one.signal: one for one in ask(new, pods, {"pods": entries}, signal="").on_node.usage_thresholds}
        for resource, signal in SIGNALS.items():
            threshold = thresholds[signal]
            for used in {0, 50, threshold.first_from, max(0, threshold.first_from - 1)}:
                stats = {"pods": [*entries, statistics("new", dict.fromkeys(SIGNALS, used))]}
                state = api.node_state(NODE, pods, stats, signal=signal)
                request = pb.EvaluateRequest(pod=sent(new), node=state, question="ranking")
                found = evaluate(request, api.load_rules()).verdict.conclusions.more
                is_first = threshold.can_be_first == pb.DECISION_YES and used >= threshold.first_from
                assert (found["evicted"].text == "new") == is_first, (threshold, used, pods, entries)
                (rank,) = ask(new, pods, {"pods": entries}, {resource: used}, signal=signal).on_node.ranks
                assert found["ranking"].items[rank.rank - 1] == "new"
                assert rank.usage == used
                assert rank.is_assumed is True


def test_assumed_usage_takes_from_the_node(ask):
    """The kubelet's default threshold is 100Mi. What the Pod uses already is not taken twice."""

    def evicted(used, stats):
        eviction = ask(pod("new"), [pod("a")], stats, {"memory": used}).on_node.eviction
        assert eviction.is_assumed
        return eviction.first_cycle

    assert evicted(GI - 100 * MI, summary(FREE, a=1)) == pb.DECISION_NO
    assert evicted(GI - 100 * MI + 1, summary(FREE, a=1)) == pb.DECISION_YES
    assert evicted(GI - 100 * MI + 1, summary(FREE, a=1, new=1)) == pb.DECISION_NO


def test_what_is_not_assumed_stays_unknown(ask):
    on_node = ask(pod("new", limits={"ephemeral-storage": "1Gi"}), [pod("a")], summary(a=1), {"pids": 1}).on_node
    assert on_node.eviction.evicted == pb.DECISION_UNKNOWN
    assert list(on_node.ranks) == []
    assert unknown(on_node)["ranks"] == "node.assumedUsage[memory]"
    assert unknown(on_node)["eviction"] == "node.assumedUsage[ephemeral-storage]"


def test_there_is_no_rank_among_pods_without_figures(ask):
    on_node = ask(pod("new"), [pod("a")], summary(a=1), {"pids": 1}, signal="pid.available").on_node
    assert list(on_node.ranks) == []
    assert unknown(on_node)["ranks"] == "node.summary.pods[*].process_stats"


@pytest.mark.parametrize(
    ("used", "evicted"), [("1Gi", pb.DECISION_NO), ("2Gi", pb.DECISION_UNKNOWN), ("4Gi", pb.DECISION_YES)]
)
def test_assumed_storage_beside_the_limits_of_pod_and_volume(ask, used, evicted):
    volumes = [{"name": "cache", "emptyDir": {"sizeLimit": "1Gi"}}]
    limited = pod("new", spec={"volumes": volumes}, limits={"ephemeral-storage": "3Gi"})
    assert ask(limited, usage={"ephemeral-storage": used}).on_node.eviction.first_cycle == evicted


@pytest.mark.parametrize(
    ("usage", "field"),
    [
        ({"memory": "-1"}, "node.assumedUsage[memory]"),
        ({"memory": "lots"}, "node.assumedUsage[memory]"),
        ({"memory": "1e999999999"}, "node.assumedUsage[memory]"),
        ({"memroy": "1Gi"}, "node.assumedUsage[memroy]"),
        ({"x" * 300: "1"}, "node.assumedUsage"),
    ],
)
def test_an_invalid_usage_is_an_error_with_its_field(ask, usage, field):
    for call in (
        lambda: ask(pod("new"), [pod("a")], None, usage),
        lambda: ask(pod("new"), [pod("a")], summary(a=1), usage, facets=[], question="ranking"),
        lambda: api.evaluate_manifests(json.dumps(pod("new")), node=api.node_state(assumed_usage=usage)),
    ):
        with pytest.raises(RequestError) as raised:
            call()
        assert [violation.field for violation in raised.value.violations] == [field]


@pytest.mark.parametrize(
    ("fields", "field", "text"),
    [
        ({"node": {"assumed_usage": {"memory": "1"}}}, "node.assumedUsage", "needs one"),
        ({"node": {}, "facets": ["onNode"]}, "facets[0]", "needs a pod"),
        ({"pod": sent({"apiVersion": "apps/v1", "kind": "Deployment"})}, "pod.kind", "call EvaluateManifests"),
    ],
)
def test_a_request_without_a_pod(policy, fields, field, text):
    with pytest.raises(RequestError, match=text) as raised:
        evaluate(pb.EvaluateRequest(**fields), policy)
    assert [violation.field for violation in raised.value.violations] == [field]


@pytest.mark.long
@pytest.mark.slowest
def test_rules_without_assumed_usage_say_so(ask, tmp_path):
    shutil.unpack_archive(ROOT / "tests" / "released" / "28000ff" / "rules.tar.xz", tmp_path)
    old = Policy.load(tmp_path / "rules")
    verdict = ask(pod("new"), [pod("a")], summary(a=1), {"memory": 1}, rules=old)
    found = [(one.name, one.field) for one in verdict.findings]
    assert found == [("node-state/not-checked", ""), ("node-state/unusable", "node.assumedUsage")]


@pytest.mark.long
def test_a_threshold_that_a_changed_order_contradicts_is_unknown(ask, tmp_path):
    rules = shutil.copytree(RULES, tmp_path / "rules")
    ranking = rules / "node" / "eviction" / "ranking.yaml"
    ranking.write_text(ranking.read_text().replace("  by:\n", '  by:\n  - first: pod.name = "batch"\n', 1))
    changed = Policy.load(rules)

    def can_be_first(other):
        verdict = ask(pod("new"), [pod(other)], summary(**{other: 9}), rules=changed)
        return verdict.on_node.usage_thresholds[0].can_be_first

    assert (can_be_first("batch"), can_be_first("web")) == (pb.DECISION_UNKNOWN, pb.DECISION_YES)
