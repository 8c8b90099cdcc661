"""House rules see the priority and overhead that a class sets; without the class, the Pod is not checked."""

import pytest

from podlaw.analysis.policy_differences import answer
from podlaw.engine import Policy, Request
from podlaw.evaluation.call import evaluate
from podlaw.messages.requests.request_builder import request_with
from podlaw.v1 import policy_pb2 as pb
from tests.builders import container, pod

ADMITTED, REJECTED, NOT_CHECKED = pb.ADMISSION_ADMITTED, pb.ADMISSION_REJECTED, pb.ADMISSION_NOT_CHECKED
KATA = {"metadata": {"name": "kata"}, "overhead": {"podFixed": {"cpu": "250m"}}}
HOUSE = """
ruleset: house
version: 0.1.0
about: Tests.
stage: houseRules
rules:
- name: overhead
  when: pod.name = "web" and (pod.overhead["cpu"] otherwise 0) > 0
  deny: no overhead
- name: priority
  when: pod.name = "web" and pod.priority is present and pod.priority > 100
  deny: too important
"""


@pytest.fixture(scope="module")
def rules(tmp_path_factory):
    folder = tmp_path_factory.mktemp("house")
    (folder / "house.yaml").write_text(HOUSE)
    stages = "stages:\n- {stage: houseRules, after: runtimeClassCheck, code: 403}\n"
    (folder / "policy.yaml").write_text(
        f"policy: house\nversion: 0.1.0\nextends: kubernetes-resources >=0.1.0\n{stages}"
    )
    return Policy.load(folder)


def with_metadata(value, **metadata):
    return value | {"metadata": value["metadata"] | metadata}


def high(value):
    return {"priorityClass": {"metadata": {"name": "high"}, "value": value}}


@pytest.mark.long
@pytest.mark.parametrize(
    ("spec", "metadata", "classes", "outcome"),
    [
        pytest.param({"runtimeClassName": "kata"}, {}, {"runtimeClass": KATA}, REJECTED, id="overhead from the class"),
        pytest.param({"runtimeClassName": "kata"}, {}, {}, NOT_CHECKED, id="RuntimeClass missing"),
        pytest.param({"runtimeClassName": "kata"}, {"uid": "u"}, {}, ADMITTED, id="stored Pod without overhead"),
        pytest.param({"runtimeClassName": "kata"}, {"name": "api"}, {}, ADMITTED, id="overhead is not read"),
        pytest.param({"priorityClassName": "high"}, {}, high(101), REJECTED, id="priority above the bound"),
        pytest.param({"priorityClassName": "high"}, {}, high(100), ADMITTED, id="priority at the bound"),
        pytest.param({"priorityClassName": "high"}, {}, {}, NOT_CHECKED, id="PriorityClass missing"),
        pytest.param({"priorityClassName": "high"}, {"name": "api"}, {}, ADMITTED, id="priority is not read"),
        pytest.param(
            {"priorityClassName": "high", "priority": 5}, {"uid": "u"}, {}, ADMITTED, id="stored Pod with a priority"
        ),
        pytest.param({"priorityClassName": "system-node-critical"}, {}, {}, REJECTED, id="built-in class"),
        pytest.param({}, {}, {}, ADMITTED, id="no class"),
    ],
)
def test_house_rules_see_what_a_class_sets(rules, spec, metadata, classes, outcome):
    inputs = {"pod": with_metadata(pod(container(), **spec), **metadata), **classes}
    assert evaluate(request_with(inputs, pb.EvaluateRequest()), rules).outcome == outcome


def test_a_comparison_of_rules_leaves_an_overhead_without_its_class_unchecked(rules):
    request = Request({"pod": pod(container(), overhead={"memory": "1Mi"})})
    assert answer(rules, request).outcome == "not checked"
