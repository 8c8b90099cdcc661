"""A test or example that names something unknown fails, instead of passing without a comparison."""

import json

import pytest

from podlaw.authoring.testing.policy_tests import run_tests
from podlaw.engine import Policy
from tests.rule_folders import edit, files, write

CPU = {"container": {"limits": {"cpu": 1}}}
ALLOWED = {"allowed": True}
RANKING = {"signal": "memory.available", "first": {"spec": {"containers": [{"name": "app"}]}}, "statistics": {}}
UNKNOWN_FIELD = 'the resources of container app have the unknown field "limit", which kubectl rejects and other clients'


def failure(policy, folder, given, expect, question=""):
    case = {"name": "one", "kubernetes": "1.35", "given": given, "expect": expect}
    if question:
        case["question"] = question
    write(folder, {"tests.yaml": json.dumps({"tests": "names", "cases": [case]})})
    (result,) = run_tests(policy, folder)
    return result.failure


SLIPS = {
    "conclusion": (CPU, {"concludes": {"qosClas": None}}, "did you mean `qosClass`?"),
    "definition": (CPU, {"concludes": {"storageBudget": None}}, "is a definition, not a conclusion"),
    "conclusion about a node": (CPU, {"concludes": {"localStorageCause": None}}, "write `question: localStorage`"),
    "place": (CPU, {"values": {"container.limit.cpu": None}}, "did you mean `limits`?"),
    "start of a place": (CPU, {"values": {"contaner.limits.cpu": 1}}, "did you mean `container`?"),
    "resource of a place": (CPU, {"values": {"container.limits.memroy": None}}, "did you mean `memory`?"),
    "resource list": ({"container": {"limit": {"cpu": 1}}}, ALLOWED, "did you mean `limits`?"),
    "step of a path": (CPU | {"pod.metadata.label": {"a": "b"}}, ALLOWED, "did you mean `labels`?"),
    "case of a letter": (CPU | {"pod.spec": {"priorityclassName": "a"}}, ALLOWED, "did you mean `priorityClassName`?"),
    "field of a LimitRange": (CPU | {"limitRange": {"maximum": {"cpu": 1}}}, ALLOWED, "did you mean `max`?"),
    "resource without its list": ({"container": {"cpu": 1}}, ALLOWED, "it belongs under `requests` or `limits`"),
    "labels without metadata": (CPU | {"namespace": {"labels": {"a": "b"}}}, ALLOWED, "it belongs under `metadata`"),
}


@pytest.mark.parametrize(("given", "expect", "hint"), SLIPS.values(), ids=SLIPS)
def test_a_slip_fails_with_a_suggestion(policy, tmp_path, given, expect, hint):
    assert hint in failure(policy, tmp_path, given, expect)


def test_a_conclusion_of_another_question_fails(policy, tmp_path):
    found = failure(policy, tmp_path, RANKING, {"concludes": {"localStorageCause": None}}, "ranking")
    assert found == "the question `ranking` does not conclude `localStorageCause`: write `question: localStorage`"


UNREAD = {"command": ["sh"], "envFrom": [], "restartPolicyRules": [], "volumeDevices": [], "ports": [{"name": "a"}]}
NEAR_MISSES = {
    "absent conclusion": (CPU, {"concludes": {"fits": None}}),
    "absent amount": (CPU, {"values": {"container.limits.memory": None, "container.limits.nvidia.com/gpu": None}}),
    "unread place with a value": (CPU | {"pod.spec.hostname": "db"}, {"values": {"pod.spec.hostname": "db"}}),
    "unread fields of a container": (CPU | {"pod.spec.containers.0": UNREAD}, ALLOWED),
    "unread fields of a Pod": (CPU | {"pod.spec": {"nodeSelector": {"limit": "a"}, "dnsPolicy": "None"}}, ALLOWED),
    "keys of labels": (CPU | {"pod.metadata.labels": {"cpu": "a", "label": "b"}}, ALLOWED),
    "unread fields of a LimitRange": (CPU | {"limitRanges.0.metadata.generation": 1, "limitRange": {}}, ALLOWED),
    "slip whose warning is expected": (
        {"container": {"limit": {"cpu": 1}}},
        {"warns": [f'{UNKNOWN_FIELD} ignore; did you mean "limits"?']},
    ),
}


@pytest.mark.parametrize(("given", "expect"), NEAR_MISSES.values(), ids=NEAR_MISSES)
def test_known_names_pass(policy, tmp_path, given, expect):
    assert failure(policy, tmp_path, given, expect) == ""


def test_an_amount_that_should_be_absent_is_shown(policy, tmp_path):
    found = failure(policy, tmp_path, CPU, {"values": {"container.limits.cpu": None}})
    assert found == "container.limits.cpu is 1, not absent"


def test_a_slip_in_an_example_fails_the_check_but_the_folder_loads(podlaw, tmp_path):
    folder = write(tmp_path / "house", files("1.0.0", 10))
    edit(folder / "rules.yaml", '{"priority": 0}', '{"priorty": 99}')
    ran = podlaw("rules", "check", folder)
    assert "no rule reads `pod.spec.priorty`: did you mean `priority`?" in ran.out
    assert ran.status == 1
    assert Policy.load(folder).version == "1.0.0"
