"""Each rule of the library, with sidecars, init containers and pod-level resources."""

import json
import re

import pytest

from podlaw.cli.main import main
from podlaw.engine import Policy, Request
from tests.builders import container, pod
from tests.places import ROOT
from tests.rule_folders import edit

pytestmark = pytest.mark.long

LIBRARY = {file.stem for file in (ROOT / "tools/podlaw/cli/starter").iterdir()} - {"policy", "parameters"}
DEFAULTS = {"cpu-request", "memory-request", "no-cpu-limits", "request-share"}
MINORS = ("1.35", "1.38")  # they set the pod-level defaults differently
SIZED = {"cpu": "1", "memory": "1Gi", "ephemeral-storage": "1Gi"}
BARE = container("bare")

# The table has the values that `rules init` suggests, except that it requires a cpu limit.
VIOLATIONS = [
    ("cpu-limit", {"limits": {"cpu": "1"}}),
    ("guaranteed", {"requests": {"cpu": "500m"}, "limits": {"cpu": "1", "memory": "1Gi"}}),
    ("large-memory", {"limits": {"memory": "9Gi"}}),
    ("max-limits", {"limits": {"memory": "17Gi"}}),
    ("max-limits", {"requests": {"memory": "1Gi"}}),
    ("max-ratios", {"requests": {"memory": "1Gi"}, "limits": {"memory": "3Gi"}}),
    ("max-requests", {"requests": {"cpu": "5"}}),
    ("max-requests", {"limits": {"cpu": "5"}}),
    ("memory-limit", {"requests": {"memory": "1Gi"}}),
    ("memory-limit", {"limits": {"memory": "0"}}),
    ("memory-ratio", {"requests": {"memory": "1Gi"}, "limits": {"memory": "5Gi"}}),
    ("request-equals-limit", {"requests": {"memory": "1Gi"}, "limits": {"memory": "2Gi"}}),
    ("request-equals-limit", {"requests": {"memory": "1Gi"}}),
    ("required-limits", {"requests": {"cpu": "1"}}),
    ("required-limits", {"limits": {"cpu": "0"}}),
    ("required-requests", {"requests": {"cpu": "1"}}),
    ("zero-limit", {"limits": {"cpu": "0"}}),
]
OF_CONTAINERS = [("ephemeral-storage", container("bad")), ("image-tag", container("bad", image="app"))]
OF_VOLUMES = {"claim-size", "empty-dir-size", "memory-volume"}


def library(folder, names):
    assert main(["rules", "init", str(folder), "--only", *sorted(names)]) == 0
    edit(folder / "parameters.yaml", '#exemptImages: ["registry.k8s.io/*"]', 'exemptImages: ["exempt:1"]')
    return folder


@pytest.fixture(scope="module")
def checks(tmp_path_factory):
    folder = library(tmp_path_factory.mktemp("checks") / "house", LIBRARY - DEFAULTS)
    edit(folder / "parameters.yaml", "requiredLimits: [ephemeral-storage]", "requiredLimits: [cpu]")
    return Policy.load(folder)


@pytest.fixture(scope="module")
def defaults(tmp_path_factory):
    return Policy.load(library(tmp_path_factory.mktemp("defaults") / "house", DEFAULTS))


def in_each_place(one, good=None):
    """Pods that have a container as a second one, as a sidecar and as an init container."""
    good = good or container(limits=SIZED)
    sidecar = one | {"restartPolicy": "Always"}
    return [pod(good, one), pod(good, initContainers=[sidecar]), pod(good, initContainers=[one])]


def verdicts(policy, value):
    return [policy.evaluate(Request({"pod": value}, kubernetes=minor)) for minor in MINORS]


def reported(policy, value, name):
    """Whether a rule set rejects a Pod or warns of it, which must be the same in each version."""
    (answer,) = {
        any(finding.name.startswith(f"house-{name}/") for finding in verdict.findings)
        for verdict in verdicts(policy, value)
    }
    return answer


def test_each_rule_is_tried():
    assert {name for name, _ in VIOLATIONS + OF_CONTAINERS} | OF_VOLUMES | DEFAULTS == LIBRARY


@pytest.mark.parametrize(
    ("name", "bad"), [*((name, container("bad", **one)) for name, one in VIOLATIONS), *OF_CONTAINERS]
)
def test_each_kind_of_container_counts(checks, name, bad):
    good = container(limits={"memory": "1Gi"} if name == "cpu-limit" else SIZED)
    assert [reported(checks, value, name) for value in in_each_place(bad, good)] == [True] * 3
    assert [reported(checks, value, name) for value in in_each_place(good | {"name": "b"}, good)] == [False] * 3
    if name != "guaranteed":  # a class is that of the whole Pod
        exempt = in_each_place(bad | {"image": "exempt:1"}, good)
        assert [reported(checks, value, name) for value in exempt] == [False] * 3


@pytest.mark.parametrize(("name", "resources"), VIOLATIONS)
def test_moving_the_amounts_to_the_pod_changes_nothing(checks, name, resources):
    good = {"limits": {"memory": "1Gi"} | ({} if name == "cpu-limit" else {"cpu": "1"})}
    for value in (pod(BARE), *in_each_place(BARE, container())):
        spec = value["spec"]
        assert reported(checks, value | {"spec": spec | {"resources": resources}}, name)
        assert not reported(checks, value | {"spec": spec | {"resources": good}}, name)
    if name != "guaranteed":
        assert not reported(checks, pod(container(image="exempt:1"), resources=resources), name)


def with_memory_volume(value):
    volume = {"name": "shm", "emptyDir": {"medium": "Memory", "sizeLimit": "2Gi"}}
    return value | {"spec": value["spec"] | {"volumes": [volume]}}


def test_a_volume_in_memory_has_the_limit_of_the_pod(checks):
    def warns(value):
        return reported(checks, with_memory_volume(value), "memory-volume")

    assert [warns(value) for value in in_each_place(container("b", limits=SIZED))] == [False, False, True]
    assert [warns(value) for value in in_each_place(BARE)] == [False, False, True]
    assert not warns(in_each_place(container("b", limits={"memory": "2Gi"}))[2])
    assert warns(pod(BARE, resources={"limits": {"memory": "1Gi"}}))
    assert not warns(pod(BARE, resources={"limits": {"memory": "2Gi"}}))


def amounts(verdict, beginning):
    assert verdict.allowed
    values = [value for value in verdict.values if value.path.startswith(beginning)]
    return {".".join(re.findall(r"\w+", value.path)[-2:]): value.value for value in values}


@pytest.mark.parametrize(
    ("resources", "expected"),
    [
        ({}, {"requests.cpu": "100m", "requests.memory": "128Mi"}),
        (
            {"limits": {"cpu": "1", "memory": "1Gi"}},
            {"requests.cpu": "500m", "requests.memory": "512Mi", "limits.memory": "1Gi"},
        ),
    ],
)
def test_each_kind_of_container_gets_the_defaults(defaults, resources, expected):
    places = ("spec.containers[1]", "spec.initContainers[0]", "spec.initContainers[0]")
    for value, place in zip(in_each_place(container("b", **resources)), places, strict=True):
        assert [amounts(verdict, place) for verdict in verdicts(defaults, value)] == [expected] * 2


@pytest.mark.parametrize(
    ("resources", "of_container", "of_pod"),
    [
        ({"requests": {"cpu": "50m", "memory": "64Mi"}}, {}, {"requests.cpu": "50m"}),
        ({"limits": {"cpu": "50m"}}, {"requests.memory": "128Mi"}, {"requests.cpu": "50m"}),
        ({"requests": {"cpu": "1"}, "limits": {"cpu": "2"}}, {"requests.memory": "128Mi"}, {"requests.cpu": "1"}),
    ],
)
def test_the_defaults_fit_pod_level_resources(defaults, resources, of_container, of_pod):
    for verdict in verdicts(defaults, pod(BARE, resources=resources)):
        assert amounts(verdict, "spec.containers") == of_container
        assert {key: value for key, value in amounts(verdict, "spec.resources").items() if "cpu" in key} == of_pod


@pytest.fixture(scope="module")
def max_requests(tmp_path_factory):
    return library(tmp_path_factory.mktemp("requests") / "house", ["max-requests"])


@pytest.mark.parametrize(
    ("value", "most"),
    [
        (pod(container(requests={"cpu": "100m"}), resources={"requests": {"cpu": "64"}}), 4),
        (pod(BARE, resources={"requests": {"cpu": "64"}}), 4),
        (pod(BARE, resources={"limits": {"cpu": "64"}}), 4),
        (pod(container(requests={"cpu": "64"}), resources={"requests": {"cpu": "64"}}), 4),
        (pod(container(requests={"cpu": "32"}), BARE, resources={"requests": {"cpu": "64"}}), 8),
    ],
)
def test_after_the_fix_the_pod_reserves_no_more_than_the_maximum(podlaw, max_requests, tmp_path, value, most):
    file = tmp_path / "pod.json"
    file.write_text(json.dumps(value))
    ran = podlaw("evaluate", "-f", file, "--rules", max_requests)
    assert ran.status == 1

    value = json.loads(file.read_text())
    (change,) = re.findall("(?:Fix|Risky change): (.*)", ran.out)
    for is_of_pod, amount in re.findall(r"(spec.resources.)?requests.cpu: (\w+)", change):
        owner = value["spec"] if is_of_pod else value["spec"]["containers"][0]
        owner["resources"].setdefault("requests", {})["cpu"] = amount
    for verdict in verdicts(Policy.load(max_requests), value):
        assert verdict.allowed
        assert verdict.conclusions["podRequests"]["cpu"] == str(most)
