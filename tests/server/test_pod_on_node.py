"""Evaluate(Pod, LimitRanges, NodeState). ``recorder.differential.triples`` compares the same path with Kubernetes."""

import pytest

from podlaw import api
from podlaw.cases.answering.facets import expectation
from podlaw.cases.logs.logged import make_cases
from podlaw.cases.logs.policy_cache import PolicyCache
from podlaw.server.decision_log import Entry
from podlaw.v1 import policy_pb2 as pb
from tests import builders
from tests.builders import GI
from tests.server.conftest import DEADLINE
from tests.server.on_node import DEFAULTS, LIMITS, NODE, pod, rank, sent, summary, unknown
from tests.versions import MINORS

del NODE["status"]["allocatable"]  # then it is the capacity


def problems(response):
    return [(finding.name, finding.field) for finding in response.node_report.findings]


@pytest.fixture
def ask(stub):
    def ask(subject, pods=(), stats=None, node=NODE, state=None, **fields):
        request = pb.EvaluateRequest(pod=subject and sent(subject), node=api.node_state(node, pods, stats), **fields)
        request.node.MergeFrom(pb.NodeState(**state or {}))
        if not request.facets and not request.question:
            request.facets.extend(("wholeVerdict", "nodeReport", "answers"))
        return stub.Evaluate(request, timeout=DEADLINE)

    return ask


def test_defaults_of_limit_ranges_reach_the_node(ask):
    stats = summary(a=1, c=GI // 2)
    response = ask(pod("c"), [pod("a")], stats, limit_ranges=[sent(DEFAULTS)])
    on_node = response.verdict.on_node
    (container,) = on_node.containers
    assert on_node.qos.qos_class == "Guaranteed"
    assert on_node.qos.cgroup_tier == "kubepods"
    assert container.oom_score_adj == -997
    assert container.cgroup.cpu_max == "300000 100000"
    assert container.cgroup.memory_max == "1Gi"
    assert dict(container.requests) == LIMITS
    assert on_node.fit.fits == pb.DECISION_YES
    assert on_node.eviction.first_cycle == pb.DECISION_NO
    assert rank(on_node) == (2, 2)
    assert ("oomScore", "pod") in {(answer.question, answer.about) for answer in response.answers}
    assert response.node_report.pods[0].qos.qos_class == "BestEffort"
    assert not on_node.findings
    assert api.evaluate(pod("c"), DEFAULTS, api.node_state(NODE, pod("a"), stats)).on_node == on_node


@pytest.mark.parametrize(
    ("subject", "more", "score"),
    [
        (pod("c", limits=LIMITS), {}, "-997"),
        (pod("c"), {"limit_ranges": [sent(DEFAULTS)]}, "-997"),
        (pod("c", spec={"priorityClassName": "system-node-critical"}), {}, "-997"),
        (pod("c", limits=LIMITS), {"state": {"stored": True}}, "999"),
    ],
)
def test_a_question_gets_the_admitted_pod(ask, subject, more, score):
    assert ask(subject, question="oomScore", **more).verdict.conclusions.more["oomScoreAdj"].entries["app"] == score


def test_a_question_tells_that_limit_ranges_reject_the_pod(ask):
    verdict = ask(pod("c", requests={"cpu": "4"}), question="cgroup", limit_ranges=[sent(DEFAULTS)]).verdict
    assert [finding.stage for finding in verdict.findings] == ["validation"]


def test_pods_on_the_node_are_defaulted(ask):
    pods, stats = [pod("c", limits=LIMITS), pod("a")], summary(a=1, c=GI // 2)
    verdict = ask(
        None, pods, stats, state={"signal": "memory.available"}, question="ranking", limit_ranges=[sent(DEFAULTS)]
    ).verdict
    assert verdict.conclusions.more["ranking"].items == ["a", "c"]


@pytest.mark.parametrize("metadata", [{}, {"uid": "uid-c"}, {"namespace": "default"}], ids=str)
def test_the_same_pod_counts_once(ask, metadata):
    given = pod("c", metadata, limits=LIMITS), [pod("c", {"uid": "uid-c"}, limits=LIMITS)], summary(c=1)
    response = ask(*given)
    assert response.verdict.on_node.fit.fits == pb.DECISION_YES
    assert rank(response.verdict.on_node) == (1, 1)
    assert [each.about for each in response.node_report.pods] == ["pod"]
    assert ask(*given, question="fit").verdict.conclusions.more["fits"].text == "true"


def test_a_namesake_in_another_namespace_takes_room(ask):
    verdict = ask(pod("c", limits=LIMITS), [pod("c", {"namespace": "shop"}, limits=LIMITS)]).verdict
    assert verdict.allowed
    assert verdict.on_node.fit.fits == pb.DECISION_NO
    assert (verdict.findings[-1].name, verdict.findings[-1].message) == ("node-fit/does-not-fit", "Insufficient cpu")


@pytest.mark.parametrize(
    ("stats", "check", "names"),
    [
        pytest.param(summary(c=GI), "", [], id="at its limit"),
        pytest.param(summary(c=GI + 1), "pod", ["evicted/local-storage"], id="above its limit"),
        pytest.param(
            summary({"memory": {"availableBytes": 1, "workingSetBytes": GI}}, c=1),
            "nodePressure",
            ["evicted/node-pressure"],
            id="node pressure",
        ),
    ],
)
def test_eviction(ask, stats, check, names):
    on_node = ask(pod("c", limits={"ephemeral-storage": "1Gi"}), [], stats).verdict.on_node
    assert on_node.eviction.check == check
    assert [finding.name for finding in on_node.findings] == names
    assert on_node.eviction.first_cycle == (pb.DECISION_YES if check else pb.DECISION_NO)
    assert (on_node.storage.budget, on_node.storage.checks[0].limit) == ("1Gi", "1Gi")


def test_statistics_of_static_and_of_earlier_pods(ask):
    static = pod("etcd", {"uid": "mirror", "annotations": {"kubernetes.io/config.mirror": "uid-etcd"}})
    response = ask(None, [static, pod("db", {"uid": "recreated"})], summary(etcd=5, db=6))
    assert response.node_report.pods[0].ranks[0].usage == 5
    assert problems(response) == [
        ("statistics/without-pod", "node.summary.pods[1].podRef"),
        ("statistics/missing", "node.pods[1].metadata"),
    ]


@pytest.mark.parametrize(
    ("subject", "stats", "missing"),
    [
        pytest.param(pod("c"), None, "node.summary", id="no summary"),
        pytest.param(pod("c"), summary(), "node.summary.pods", id="not in the summary"),
        pytest.param(pod("c", spec={"priorityClassName": "high"}), summary(c=1), "priorityClass", id="missing class"),
        pytest.param(pod("c", requests={"cpu": "4"}, limits=LIMITS), summary(c=1), "pod", id="rejected Pod"),
        pytest.param(pod("c", requests={"cpu": "lots"}), summary(c=1), "pod", id="invalid amount"),
    ],
)
def test_an_unknown_rank_names_its_input(ask, subject, stats, missing):
    on_node = ask(subject, [], stats).verdict.on_node
    assert list(on_node.ranks) == []
    assert unknown(on_node)["ranks"] == missing


def test_a_summary_of_another_node(ask):
    response = ask(pod("c"), [], summary({"nodeName": "other"}, c=1))
    on_node = response.verdict.on_node
    assert problems(response) == [("node-state/unusable", "node.summary.node.nodeName")]
    assert (on_node.eviction.evicted, on_node.fit.fits) == (pb.DECISION_UNKNOWN, pb.DECISION_YES)
    assert on_node.containers[0].oom_score_adj == 1000


@pytest.mark.parametrize(
    "status",
    [
        pytest.param({}, id="empty status"),
        pytest.param({"capacity": {"memory": "much"}}, id="no quantity"),
        pytest.param({"capacity": []}, id="list"),
    ],
)
def test_a_node_without_capacity(ask, status):
    response = ask(pod("c", limits={"memory": "1Gi"}), [], summary(c=1), NODE | {"status": status})
    on_node = response.verdict.on_node
    assert {(name, field[:25]) for name, field in problems(response)} == {
        ("node-state/unusable", "node.node.status.capacity")
    }
    assert on_node.fit.fits == pb.DECISION_UNKNOWN
    assert not on_node.containers[0].HasField("oom_score_adj")
    assert on_node.containers[0].cgroup.memory_max == "1Gi"
    assert rank(on_node) == (1, 1)


def test_duplicate_pods(ask):
    response = ask(pod("c", requests={"cpu": "1"}), [pod("a", limits=LIMITS)] * 2, summary(a=1, c=1))
    assert problems(response) == [("placement/duplicate-pod", "node.pods[1].metadata")]
    assert response.verdict.on_node.fit.fits == pb.DECISION_YES
    assert rank(response.verdict.on_node) == (1, 2)


def test_a_damaged_pod_leaves_the_others_their_defaults(ask):
    response = ask(pod("c"), [pod("a", limits={"cpu": "lots"}), pod("b", limits=LIMITS)])
    assert problems(response) == [("node-state/unusable", "node.pods[0].spec.containers[0].resources.limits[cpu]")]
    assert response.node_report.pods[1].containers[0].oom_score_adj == -997
    assert response.verdict.on_node.fit.fits == pb.DECISION_UNKNOWN


@pytest.mark.parametrize(("question", "facet"), [("", "warnings"), ("oomScore", "oomScoreAdj"), ("fit", "scheduling")])
def test_a_logged_decision_replays(stub, policy, question, facet):
    state = api.node_state(NODE, pod("a", limits=LIMITS))
    request = pb.EvaluateRequest(pod=sent(pod("c")), limit_ranges=[sent(DEFAULTS)], node=state, question=question)
    response = stub.Evaluate(request, timeout=DEADLINE).SerializeToString()
    entry = Entry(seconds=0, request_id="id", method="Evaluate", request=request.SerializeToString(), response=response)
    (case,) = make_cases(entry, PolicyCache([policy]))
    assert expectation(case, [facet], policy.evaluate) == {facet: case["expect"][facet]}


@pytest.mark.parametrize("minor", MINORS[MINORS.index("1.34") :])
def test_the_kubelet_reads_the_pod_with_pod_level_requests_from_limit_ranges(ask, minor):
    """Up to 1.36, they appear only when the API server decodes the stored Pod."""
    subject = pod("c", spec={"resources": {"limits": {"cpu": "4"}}})
    defaults = builders.within("", builders.limit_range(defaultRequest={"memory": "1Gi"}))
    response = ask(subject, [pod("a")], summary(a=1, c=GI // 2), limit_ranges=[sent(defaults)], kubernetes=minor)
    assert rank(response.verdict.on_node) == (2, 2)


@pytest.mark.parametrize(
    ("subject", "evicted"),
    [
        pytest.param(pod("c", limits={"ephemeral-storage": "1Mi"}), pb.DECISION_UNKNOWN, id="storage limit"),
        pytest.param(
            pod("c", spec={"volumes": [{"name": "v", "emptyDir": {"sizeLimit": "1Mi"}}]}),
            pb.DECISION_UNKNOWN,
            id="sizeLimit",
        ),
        pytest.param(pod("c"), pb.DECISION_NO, id="no limit"),
    ],
)
def test_a_summary_of_only_cpu_and_memory_cannot_clear_storage_limits(ask, subject, evicted):
    stats = summary(c=1)
    del stats["pods"][0]["ephemeral-storage"]
    assert ask(subject, [], stats).verdict.on_node.eviction.first_cycle == evicted


@pytest.mark.parametrize(("cpu", "fits"), [("4", pb.DECISION_UNKNOWN), ("5", pb.DECISION_NO)])
def test_unknown_overhead_may_not_fit(ask, cpu, fits):
    on_node = ask(pod("c", spec={"runtimeClassName": "kata"}, requests={"cpu": cpu})).verdict.on_node
    assert on_node.fit.fits == fits
    assert unknown(on_node).get("fit") == ("runtimeClass" if fits == pb.DECISION_UNKNOWN else None)


@pytest.mark.parametrize(("name", "names"), [("worker", []), ("other", ["placement/bound-elsewhere"])])
def test_pods_of_another_node_are_reported(ask, name, names):
    on_node = ask(pod("c"), [pod("a", spec={"nodeName": name})]).verdict.on_node
    assert [finding.name for finding in on_node.findings] == names


def test_the_library_takes_none_for_no_pods():
    assert api.node_state(NODE, None) == api.node_state(NODE)


LOW_MEMORY = {"memory": {"availableBytes": 1, "workingSetBytes": GI}}


def test_what_no_pod_has_a_figure_for_is_unknown(ask):
    stats = summary(LOW_MEMORY, a=GI, c=1)  # evicting `a` ends the pressure
    for entry in stats["pods"]:
        del entry["ephemeral-storage"]
    on_node = ask(pod("c", limits={"ephemeral-storage": "1Gi"}), [pod("a")], stats).verdict.on_node
    assert {each.resource for each in on_node.ranks} == {"memory"}
    assert on_node.storage.used == ""
    assert list(on_node.storage.checks) == []
    assert [(entry.part, entry.input.removeprefix("node.summary.")) for entry in on_node.unknown] == [
        ("eviction", "pods[1].ephemeral-storage"),
        ("storage", "pods[1].ephemeral-storage"),
        ("nodePressure", "node"),
        ("ranks", "pods[*].process_stats"),
        ("ranks", "pods[*].containers[*].rootfs.usedBytes"),
        ("ranks", "pods[*].containers[*].rootfs.inodesUsed"),
    ]


def test_pressure_without_figures_names_no_victim(ask):
    stats = summary(LOW_MEMORY, a=2, c=1)
    for entry in stats["pods"]:
        del entry["memory"]
    assert {each.eviction.evicted for each in ask(pod("c"), [pod("a")], stats).node_report.pods} == {
        pb.DECISION_UNKNOWN
    }


def test_the_kubelet_counts_a_single_missing_figure_as_zero(ask):
    stats = summary(a=1, c=GI)
    del stats["pods"][1]["memory"]
    place = ask(pod("c"), [pod("a")], stats).verdict.on_node.ranks[0]
    assert place.rank == 2
    assert not place.HasField("usage")
    assert place.reason.startswith("has no figure for memory (the kubelet counts 0)")
