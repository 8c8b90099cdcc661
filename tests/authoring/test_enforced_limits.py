"""The definitions of the enforced limits, and the advice that offers them."""

import re
import shutil

import pytest

from podlaw.cli.commands.check import hints_about
from podlaw.engine import Policy, Request
from tests.authoring.limited_pods import APP, LARGE_PODS, POD_LEVEL, PODS, UNLIMITED
from tests.builders import container, pod
from tests.paths.houses import house, problems_in, rejections, rule
from tests.places import ROOT
from tests.rule_folders import edit

pytestmark = pytest.mark.long

RESOURCES = ["cpu", "memory", "ephemeral-storage", "example.com/gpu", "hugepages-2Mi"]
SHOWING = [
    {
        "name": "container",
        "for each": {"c": "pod.allContainers", "r": [*RESOURCES]},
        "let": {"limit": "enforcedLimit(pod, c, r)"},
        "warn": '{c.name} {r}={text(limit) otherwise "none"}',
    },
    {
        "name": "pod",
        "for each": {"r": [*RESOURCES]},
        "let": {"limit": "enforcedPodLimit(pod, r)"},
        "warn": 'pod {r}={text(limit) otherwise "none"}',
    },
    {
        "name": "volume",
        "for each": {"v": "pod.volumes"},
        "warn": '{v.name} size={text(v.enforcedSizeLimit) otherwise "none"}',
    },
]
SIDECAR = container("proxy", limits={"cpu": "2"}) | {"restartPolicy": "Always"}
VOLUMES = [
    {"name": "sized", "emptyDir": {"sizeLimit": "1Gi"}},
    {"name": "zero", "emptyDir": {"sizeLimit": "0"}},
    {"name": "bare", "emptyDir": {}},
    {"name": "other", "configMap": {"name": "settings"}},
]


@pytest.fixture(scope="module")
def showing(tmp_path_factory):
    return Policy.load(house(tmp_path_factory.mktemp("showing"), *SHOWING))


def limits_of(policy, value, minor):
    verdict = policy.evaluate(Request({"pod": value}, minor))
    return dict(warning.message.split("=") for warning in verdict.warnings if warning.rule.house)


@pytest.mark.parametrize("minor", ["1.35", "1.38"])
@pytest.mark.parametrize(
    ("value", "expected"),
    [
        # kuberuntime.getCPULimit and cm.ResourceConfigForPod
        (PODS["small"], {"app cpu": "1", "pod cpu": "1", "app memory": "1Gi", "pod memory": "1Gi"}),
        (PODS["no-resources"], {"app cpu": "none", "pod cpu": "none", "pod ephemeral-storage": "none"}),
        (PODS["zero-limit"], {"app cpu": "none", "pod memory": "none", "app ephemeral-storage": "none"}),
        (PODS["one-unlimited"], {"app cpu": "1", "proxy cpu": "none", "pod cpu": "none", "pod memory": "none"}),
        (PODS["large-sidecar"], {"app cpu": "1", "proxy cpu": "32", "pod cpu": "33"}),
        (PODS["large-pod-level"], {"app cpu": "32", "pod cpu": "32", "app ephemeral-storage": "none"}),
        (pod(APP, resources={"limits": {"cpu": "4"}}), {"app cpu": "1", "pod cpu": "4"}),
        (pod(container(limits={"cpu": "0"}), resources={"limits": {"cpu": "4"}}), {"app cpu": "4", "pod cpu": "4"}),
        (pod(container(), resources={"limits": {"cpu": "0"}}), {"app cpu": "none", "pod cpu": "none"}),
        (pod(container(), resources={"requests": {"cpu": "4"}}), {"app cpu": "none", "pod cpu": "none"}),
        (pod(APP, initContainers=[container("setup")]), {"setup cpu": "none", "pod cpu": "none"}),
        (pod(APP, overhead={"cpu": "250m"}), {"app cpu": "1", "pod cpu": "1250m"}),
        # eviction.podEphemeralStorageLimitEviction
        (PODS["one-unlimited"], {"proxy ephemeral-storage": "none", "pod ephemeral-storage": "1Gi"}),
        # kuberuntime.GetHugepageLimitsFromResources
        (PODS["small"], {"app hugepages-2Mi": "0", "app example.com/gpu": "0", "pod example.com/gpu": "0"}),
        (pod(container(limits={"example.com/gpu": "1"}), container("proxy")), {"pod example.com/gpu": "1"}),
        # eviction.emptyDirLimitEviction
        (pod(volumes=VOLUMES), {"sized size": "1Gi", "zero size": "none", "bare size": "none", "other size": "none"}),
    ],
)
def test_the_limits_are_those_of_the_kubelet(showing, minor, value, expected):
    limits = limits_of(showing, value, minor)
    assert {name: limits[name] for name in expected} == expected


@pytest.mark.parametrize(("minor", "expected"), [("1.36", "3"), ("1.37", "none")])
def test_an_unlimited_init_container_after_a_limited_sidecar(showing, minor, expected):
    value = pod(APP, initContainers=[SIDECAR, container("setup")])
    assert limits_of(showing, value, minor)["pod cpu"] == expected


def rejected_by(folder):
    policy = Policy.load(folder)
    return {name for name, value in PODS.items() if rejections(policy, {"pod": value})}


def code_in(problem):
    return re.findall("`(.*?)`", problem.hint)


CONTAINERS = {"for each": {"c": "pod.allContainers"}}
AMOUNTS = CONTAINERS | {"let": {"limit": 'c.resources.limits["cpu"]', "request": 'c.resources.requests["cpu"]'}}
QUOTIENT = CONTAINERS | {"let": {"ratio": 'amount(c.limits["cpu"]) / amount(c.requests["cpu"])'}}
WITHOUT_OWN_LIMIT = UNLIMITED | POD_LEVEL


@pytest.mark.parametrize(
    ("when", "parts", "if_rejecting", "if_admitting"),
    [
        ("limit > 3", AMOUNTS, UNLIMITED | LARGE_PODS, LARGE_PODS),
        ('not c.limits["cpu"] <= 3', CONTAINERS, UNLIMITED | LARGE_PODS, LARGE_PODS),
        ('enforcedLimit(pod, c, "cpu") > 3', CONTAINERS, UNLIMITED | LARGE_PODS, LARGE_PODS),
        ('pod.totalLimits["cpu"] > 3', {}, UNLIMITED | LARGE_PODS, LARGE_PODS),
        (
            "v.emptyDir.sizeLimit > 3Gi",
            {"for each": {"v": "pod.spec.volumes where v.emptyDir is present"}},
            {"zero-size"},
            set(),
        ),
        ("v.sizeLimit > 3Gi", {"for each": {"v": "pod.volumes"}}, {"zero-size"}, set()),
        ("limit / request > 4", AMOUNTS, WITHOUT_OWN_LIMIT | {"zero-request"}, {"zero-request"}),
        ("4 < limit / request", AMOUNTS, WITHOUT_OWN_LIMIT | {"zero-request"}, {"zero-request"}),
        ("not limit / request <= 4", AMOUNTS, WITHOUT_OWN_LIMIT | {"zero-request"}, {"zero-request"}),
        ("ratio > 4", QUOTIENT, WITHOUT_OWN_LIMIT | {"zero-request"}, {"zero-request"}),
        ("not ratio <= 4", QUOTIENT, WITHOUT_OWN_LIMIT | {"zero-request"}, {"zero-request"}),
        (
            'pod.totalLimits["cpu"] / pod.totalRequests["cpu"] > 4',
            {},
            UNLIMITED | {"zero-request"},
            {"zero-request"},
        ),
    ],
)
def test_the_advice_is_right_in_one_step(tmp_path, when, parts, if_rejecting, if_admitting):
    def folder_with(condition):
        pasted = when.replace(comparison, condition)
        return house(tmp_path, {"name": "cap", **parts, "when": pasted, "deny": "too much"})

    comparison = when.removeprefix("not ")
    (problem,) = problems_in(folder_with(comparison))
    rejecting, admitting, *_ = code_in(problem)
    assert rejected_by(folder_with(rejecting)) == if_rejecting
    assert hints_about(Policy.load(folder_with(rejecting))) == []
    assert rejected_by(folder_with(admitting)) == if_admitting


def test_the_limits_as_written_are_not_replaced(tmp_path):
    (problem,) = problems_in(house(tmp_path, rule('c.writtenLimits["cpu"] > 3')))
    assert "enforcedLimit" not in problem.hint


def test_a_misspelt_resource_is_reported_where_it_is_written(tmp_path):
    (problem,) = problems_in(house(tmp_path, rule('enforcedPodLimit(pod, "memroy") is absent')))
    assert (problem.file, problem.hint) == ("house/own.yaml", "did you mean `memory`?")


def test_a_folder_keeps_its_own_definitions_of_these_names(tmp_path):
    define = {
        "enforcedLimit": {"given": {"one": "Container"}, "is": 'one.limits["cpu"] otherwise 0'},
        "enforcedPodLimit": {"given": {"pod": "Pod", "resource": "text"}, "is": "pod.totalLimits[resource]"},
        "enforcedSizeLimit": {"is": "1Gi"},
        "unlessZero": {"is": "true"},
    }
    when = 'unlessZero and enforcedSizeLimit > 0 and (c.enforcedLimit > 3 or enforcedPodLimit(pod, "cpu") is absent)'
    assert rejected_by(house(tmp_path, rule(when, c="pod.allContainers"), define=define)) == {
        "no-resources",
        "large-sidecar",
    }

    (problem,) = problems_in(house(tmp_path, rule('c.limits["cpu"] > 3'), define=define))
    assert code_in(problem)[0] == '(c.limits["cpu"] is absent or c.limits["cpu"] = 0 or c.limits["cpu"] > 3)'


def test_the_advice_works_with_a_copy_of_rules_that_lack_the_definitions(tmp_path):
    shutil.unpack_archive(ROOT / "tests/released/48c578e/rules.tar.xz", tmp_path)

    def folder_with(condition):
        folder = house(tmp_path, rule(condition, c="pod.allContainers"))
        edit(folder / "policy.yaml", "extends: kubernetes-resources", "extends: ../rules")
        return folder

    (problem,) = problems_in(folder_with('c.limits["cpu"] > 3'))
    assert rejected_by(folder_with(code_in(problem)[0])) == WITHOUT_OWN_LIMIT | LARGE_PODS

    (hint,) = hints_about(Policy.load(folder_with('pod.totalLimits["cpu"] is absent')))
    assert hint.hint.endswith("To reject it, test the limit of each container")
