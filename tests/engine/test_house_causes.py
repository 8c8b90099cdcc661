"""A rejection that a house default causes names that rule."""

import json

import pytest

from podlaw.engine import Policy, Request
from tests.builders import container, limit_range, pod, quota
from tests.rule_folders import edit, house

pytestmark = pytest.mark.long

EACH = {"for each": {"c": "pod.allContainers"}}
DEFAULTS = [
    {"name": "cpu", **EACH, "fill": 'c.requests["cpu"]', "with": "100m"},
    {"name": "memory", **EACH, "fill": 'c.requests["memory"]', "with": "128Mi"},
]
TWO = container(), container("proxy")
SHARING = pod(*TWO, resources={"requests": {"memory": "200Mi"}, "limits": {"memory": "200Mi"}})


def causes(policy, inputs, **options):
    refusals = policy.evaluate(Request(inputs, **options)).refusals
    return [refusal.summary.partition("; caused by the house default ")[2] for refusal in refusals]


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    return house(tmp_path_factory.mktemp("causes") / "house", defaults=DEFAULTS)


@pytest.mark.parametrize("decision_only", [False, True])
@pytest.mark.parametrize(
    ("inputs", "expected"),
    [
        ({"pod": SHARING}, ["defaults/memory"]),
        ({"pod": pod(*TWO), "resourceQuotas": [quota({"requests.cpu": "150m"})]}, ["defaults/cpu"]),
        ({"pod": pod(*TWO), "resourceQuotas": [quota({"pods": "0"})]}, [""]),
        ({"pod": pod(container(limits={"cpu": "2"})), "limitRanges": [limit_range(max={"cpu": "1"})]}, [""]),
    ],
)
def test_only_the_default_that_causes_it_is_named(folder, inputs, expected, decision_only):
    assert causes(Policy.load(folder), inputs, decision_only=decision_only) == expected


def test_it_is_named_if_a_webhook_applies_the_defaults(tmp_path):
    folder = house(tmp_path, defaults=DEFAULTS)
    edit(folder / "policy.yaml", "stages:", "defaults are applied: true\nstages:")
    assert causes(Policy.load(folder), {"pod": SHARING}) == ["defaults/memory"]


def test_a_removal_that_breaks_a_house_rule(tmp_path):
    check = {"name": "class", "when": 'pod.computedClass != "Guaranteed"', "deny": "not Guaranteed"}
    removal = {"name": "no limit", **EACH, "remove": 'c.limits["cpu"]'}
    policy = Policy.load(house(tmp_path, check, defaults=[removal]))
    assert causes(policy, {"pod": pod(container(limits={"cpu": "1", "memory": "1Gi"}))}) == ["defaults/no-limit"]
    assert causes(policy, {"pod": pod(container(limits={"cpu": "1"}))}) == [""]


@pytest.mark.parametrize(
    ("objects", "name"),
    [([SHARING], "defaults/memory"), ([pod(*TWO), quota({"requests.cpu": "150m"})], "defaults/cpu")],
)
def test_the_command_prints_it(podlaw, folder, tmp_path, objects, name):
    (tmp_path / "all.json").write_text(json.dumps({"kind": "List", "items": objects}))
    ran = podlaw("evaluate", "-f", tmp_path / "all.json", "--rules", folder)
    assert f"caused by the house default {name}" in " ".join(ran.out.split())
