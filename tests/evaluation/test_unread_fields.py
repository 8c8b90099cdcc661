"""What no rule reads counts against no limit, so one Pod cannot end the answers about its node."""

import json

import pytest

from podlaw.engine import RequestError
from podlaw.evaluation.call import evaluate
from podlaw.messages.encoding import Json, decode
from podlaw.v1 import policy_pb2 as pb
from tests.builders import container, node, pod

MANY = range(10_001)


def deep(levels):
    """A Pod whose managedFields have so many levels. The API server stores up to 10,000."""
    value = pod(name="odd")
    value["metadata"]["managedFields"] = [{"manager": '"]}', "fieldsV1": "DEEP"}]
    return json.dumps(value).replace('"DEEP"', '{"f:a":' * levels + "{}" + "}" * levels)


def labelled():
    value = pod(name="odd")
    value["metadata"]["labels"] = {f"l{number}": "" for number in MANY}
    return json.dumps(value)


UNREAD = {
    "101 levels": deep(101),
    "9000 levels": deep(9000),
    "variables": json.dumps(pod(container() | {"env": [{"name": f"V{number}"} for number in MANY]}, name="odd")),
    "labels": labelled(),
}
VOLUMES = json.dumps(pod(name="odd", volumes=[{"name": f"v{number}", "secret": {}} for number in MANY]))


@pytest.mark.parametrize("name", UNREAD)
def test_a_pod_is_evaluated_and_comes_back_whole(policy, name):
    response = evaluate(pb.EvaluateRequest(pod={"text": UNREAD[name]}), policy)
    assert response.outcome == pb.ADMISSION_ADMITTED
    assert response.verdict.pod.text.count('"f:a"') == UNREAD[name].count('"f:a"')


def test_deeply_nested_lists_in_the_place_of_containers_are_an_error_of_the_request(policy):
    text = json.dumps(pod(initContainers="DEEP")).replace('"DEEP"', "[" * 3000 + "]" * 3000)
    with pytest.raises(RequestError, match=r"initContainers\[0\]: must be an object"):
        evaluate(pb.EvaluateRequest(pod={"text": text}), policy)


def test_a_list_that_rules_read_keeps_its_limit(policy):
    with pytest.raises(RequestError) as raised:
        evaluate(pb.EvaluateRequest(pod={"text": VOLUMES}), policy)
    assert [(error.field, error.reason) for error in raised.value.violations] == [("pod.spec.volumes", "TOO_MANY")]


@pytest.mark.parametrize("name", [*UNREAD, pytest.param("volumes", marks=pytest.mark.long)])
def test_a_pod_on_the_node_ends_no_answer(policy, name):
    """The request is JSON with the objects as they are, as a caller over HTTP sends it."""
    request = {"pod": pod(), "node": {"node": node(allocatable={"pods": "1"}), "pods": ["ODD"]}, "facets": ["onNode"]}
    data = Json(json.dumps(request).replace('"ODD"', UNREAD.get(name, VOLUMES)).encode())
    response = evaluate(decode(data, pb.EvaluateRequest()), policy)
    assert response.verdict.on_node.fit.fits == pb.DECISION_NO  # the odd Pod takes the only place
