"""Advice that rests on a changed rule is confirmed or left out, and the plain facts remain."""

import shutil

import pytest

from podlaw.analysis.fixes import find_fix
from podlaw.api import evaluate, node_state
from podlaw.engine import Policy, Request
from podlaw.v1 import policy_pb2 as pb
from tests.builders import container, limit_range, pod
from tests.edits.edits import FOLDERS, POTATO
from tests.places import RULES
from tests.rule_folders import edit, write

pytestmark = pytest.mark.long
GI = 2**30
AMOUNTS = {"cpu": "4", "memory": "8Gi", "pods": "110", "ephemeral-storage": "100Gi"}
NODE = {"kind": "Node", "metadata": {"name": "node"}, "status": {"capacity": AMOUNTS, "allocatable": AMOUNTS}}


def named(name, **amounts):
    return pod(container(**amounts)) | {"metadata": {"name": name, "namespace": "shop", "uid": name}}


def on_node(rules, asked, used, **options):
    """Ask about a Pod; ``used`` has each Pod of the node with its memory in Gi, of which a tenth is resident."""
    entries = [
        {
            "podRef": one["metadata"],
            "memory": {"workingSetBytes": size * GI, "rssBytes": size * GI // 10},
            "ephemeral-storage": {"usedBytes": 2 * GI},
        }
        for one, size in used
    ]
    total = sum(size for _, size in used) * GI
    summary = {"node": {"memory": {"availableBytes": 8 * GI - total, "workingSetBytes": total}}, "pods": entries}
    pods = [one | {"spec": one["spec"] | {"nodeName": "node"}, "status": {"phase": "Running"}} for one, _ in used]
    state = node_state(NODE, pods, summary, signal="memory.available", **options)
    return evaluate(asked, None, state, rules=FOLDERS / rules).on_node


@pytest.mark.parametrize(
    "amounts",
    [pytest.param({"requests": {"cpu": "1"}}, id="request"), pytest.param({"limits": {"cpu": "3"}}, id="limit")],
)
def test_no_limit_range_is_widened_if_its_defaults_work_differently(amounts):
    policy = Policy.load(FOLDERS / "max-is-no-default")
    request = Request({"pod": pod(container(**amounts)), "limitRanges": [limit_range(max={"cpu": "2"})]})
    fix = find_fix(policy, request, policy.evaluate(request))
    assert fix.after_changes.allowed is True
    assert fix.alternative.texts == ()


def test_an_overwritten_default_is_not_blamed_on_its_limit_range(policy):
    ranges = [limit_range(max={"cpu": "3"}), limit_range(default={"cpu": "3500m"}) | {"metadata": {"name": "other"}}]
    request = Request({"pod": pod(container(limits={"memory": "1Gi"})), "limitRanges": ranges})
    assert {finding.rule.ruleset for finding in policy.evaluate(request).findings} == {"lone-max", "default-limits"}
    assert Policy.load(FOLDERS / "override").evaluate(request).findings == ()


def test_a_limit_range_does_not_predict_what_house_rules_overwrite(policy):
    request = Request({"limitRanges": [limit_range(max={"cpu": "3"})]})
    findings = (one.evaluate(request).findings[0] for one in (policy, Policy.load(FOLDERS / "override")))
    first, second = findings
    assert "3" in first.message
    assert "3" not in second.message


def test_an_order_by_usage_is_explained_by_usage():
    large, small = named("large", requests={"memory": "4Gi"}), named("small", requests={"memory": "1Gi"})
    (rank,) = on_node("koordinator", large, [(large, 3), (small, 2)]).ranks
    assert rank.reason.endswith("before small, which uses 2Gi")


def test_an_assumed_usage_gives_a_rank_only_if_the_order_reads_it():
    new, others = named("new"), [(named("a"), 3), (named("b"), 2)]
    answer = on_node("koordinator", new, others, assumed_usage={"memory": "4Gi"})
    assert [rank.rank for rank in answer.ranks] == [1]
    assert answer.eviction.evicted == pb.DECISION_YES
    answer = on_node("rss", new, others, assumed_usage={"memory": "4Gi"})
    decisions = {answer.eviction.evicted, *(victim.evicted for victim in answer.eviction.victims)}
    assert list(answer.ranks) == []
    assert decisions == {pb.DECISION_UNKNOWN}
    assert on_node("rss", new, others, assumed_usage={"memory": "1Gi"}).eviction.evicted == pb.DECISION_NO


def test_an_eviction_frees_the_working_set_whatever_the_order_reads():
    settings = {"evictionHard": {"memory.available": "2Gi"}}
    answer = on_node("rss", named("b"), [(named("a"), 4), (named("b"), 3)], kubelet_config=settings)
    assert answer.eviction.evicted == pb.DECISION_NO


def test_a_pod_above_its_limit_is_not_said_to_be_within_it():
    writer = named("writer", limits={"ephemeral-storage": "1Gi"})
    answer = on_node("no-storage-eviction", writer, [(writer, 1)])
    assert answer.eviction.evicted == pb.DECISION_NO
    assert [check.is_over for check in answer.storage.checks] == [True]
    assert "local storage" not in answer.eviction.message


def test_no_warning_threatens_an_eviction_that_is_switched_off(podlaw):
    text = podlaw("explain", "--rules", FOLDERS / "no-storage-eviction", "-f", POTATO).out
    assert "6Gi" in text
    assert "evicts" not in text


def test_an_assumed_usage_gives_no_rank_where_an_added_figure_decides(tmp_path):
    folder = shutil.copytree(FOLDERS / "rss", tmp_path / "rules")
    edit(folder / "node/ranking.yaml", "exact(stats.rss otherwise 0)", "exact(stats.memory otherwise 0)")
    edit(folder / "node/ranking.yaml", "{highest: above, name: excess}", "{highest: stats.rss otherwise 0}")
    others = [(named("a"), 2), (named("b"), 1)]
    assert list(on_node(folder, named("new"), others, assumed_usage={"memory": "3Gi"}).ranks) == []
    within = named("new", requests={"memory": "4Gi"})
    assert [one.rank for one in on_node(folder, within, others, assumed_usage={"memory": "3Gi"}).ranks] == [3]


@pytest.mark.parametrize(
    ("change", "warnings"),
    [
        pytest.param(
            ('until: "1.37"\n  on: [CREATE]', 'until: "1.35"\n  on: [CREATE]'),
            {"storage", "quality-of-service"},
            id="other versions",
        ),
        pytest.param(('["cpu", "memory"]', '["memory"]'), {"storage"}, id="other resources"),
    ],
)
def test_a_warning_outlives_the_change_of_another_rule_in_the_set(tmp_path, change, warnings):
    manifest = "policy: mine\nversion: 1.0.0\nextends: kubernetes-resources\n"
    manifest += "switch off: {local-storage/statistics-of-a-volume-without-bytes: our summaries lack them}"
    write(tmp_path, {"policy.yaml": manifest, "class.yaml": (RULES / "qos/qos-class.yaml").read_text()})
    edit(tmp_path / "class.yaml", *change)
    amounts = {"cpu": "1", "memory": "1Gi"}
    logs = container(requests=amounts, limits=amounts | {"ephemeral-storage": "1Gi"}) | {"name": "logs"}
    asked = pod(container(requests=amounts, limits=amounts), logs)
    asked["spec"]["initContainers"] = [container() | {"name": "proxy", "restartPolicy": "Always"}]
    assert {one.rule.ruleset for one in Policy.load(tmp_path).evaluate(Request({"pod": asked})).findings} == warnings
