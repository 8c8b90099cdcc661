"""Requests as other admission systems send them: plain objects, lists, and Gatekeeper's keys."""

import json

import pytest
import yaml

from podlaw.messages.encoding import Json, decode
from podlaw.messages.requests.status import UnreadableError
from podlaw.v1 import policy_pb2 as pb
from tests.http_api.asking import LIMIT_RANGE, POD, REFUSED, call, provide

RANGE = yaml.safe_load(LIMIT_RANGE)
PLAIN = {"pod": yaml.safe_load(POD), "limitRanges": [RANGE]}
LISTED = {"kind": "LimitRangeList", "items": [{"metadata": RANGE["metadata"], "spec": RANGE["spec"]}]}


@pytest.mark.parametrize(
    "ranges",
    [
        pytest.param([RANGE], id="array"),
        pytest.param(LISTED, id="as listed"),
        pytest.param({"kind": "List", "items": [RANGE]}, id="kind List"),
        pytest.param(REFUSED["limitRanges"], id="as texts"),
    ],
)
def test_plain_objects_get_the_verdict_of_their_text(server, ranges):
    expected = call(server.url, "Evaluate", REFUSED).json["verdict"]["digest"]
    assert call(server.url, "Evaluate", PLAIN | {"limitRanges": ranges}).json["verdict"]["digest"] == expected
    batch = call(server.url, "BatchEvaluate", {"requests": [{"pod": PLAIN["pod"]}], "limit_ranges": ranges})
    assert batch.json["results"][0]["response"]["verdict"]["digest"] == expected


def test_numbers_keep_their_literals():
    text = '{"spec": {"a": 1e3, "b": 0.10, "c": 9007199254740993.5, "d": 1e999}}'
    data = f' {{"pod": {text}, "limitRanges": {{"items": null}}, "node": {{"pods": [ {text}], "summary": {text}}}}}'
    request = decode(Json(data.encode()), pb.EvaluateRequest())
    assert request.pod.text == request.node.pods[0].text == request.node.summary == text


@pytest.mark.parametrize(
    ("data", "error"),
    [
        (b'{"pod": {"spec": {}}, "pod": {"spec": {}}}', "duplicate key pod"),
        (b'{"pod": {"spec": {}}, "limitRange": []}', 'no field named "limitRange"'),
        (b'{"pod": {"txet": "a"}}', 'no field named "txet"'),
        (b'{"pod": {"text": "a", "kind": "Pod"}}', 'no field named "kind"'),
        (b'{"limitRanges": {"kind": "Status"}}', "limitRanges must be an array or a LimitRangeList"),
        (b'{"limitRanges": {"kind": "PodList", "items": []}}', "not 'PodList'"),
        (b'{"limitRanges": {"metadata": {"continue": "a"}, "items": []}}', "only one page"),
    ],
)
def test_mistakes_are_errors(data, error):
    with pytest.raises(UnreadableError, match=error):
        decode(Json(data), pb.EvaluateRequest())


def test_gatekeeper_gets_a_value_or_an_error_for_each_key(server):
    invalid, valid = provide(server.url, ["nginx:1", json.dumps(PLAIN)])["items"]
    assert invalid["key"] == "nginx:1"
    assert "JSON" in invalid["error"]
    assert valid == {"key": json.dumps(PLAIN), "value": call(server.url, "Evaluate", PLAIN).json}


@pytest.mark.parametrize(
    "keys",
    [
        pytest.param([], id="no keys"),
        pytest.param([1], id="number"),
        pytest.param(None, id="null"),
        pytest.param(["{}"] * 33, id="too many keys"),
    ],
)
def test_gatekeeper_gets_a_system_error_for_an_invalid_request(server, keys):
    assert "request.keys" in provide(server.url, keys)["systemError"]
