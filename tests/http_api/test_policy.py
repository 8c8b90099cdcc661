"""The calls of gRPC over HTTP: same answers, same errors."""

import base64

import grpc
import pytest
from google.protobuf.json_format import MessageToDict, ParseDict
from grpc_status import rpc_status

from podlaw.v1 import policy_pb2 as pb
from podlaw.v1 import policy_pb2_grpc
from tests.http_api.asking import POD, REFUSED, call
from tests.serving import DEADLINE, wait_until

BATCH = {"requests": [REFUSED, {}]}


@pytest.fixture
def stub(server):
    with server.channel() as channel:
        yield policy_pb2_grpc.PolicyServiceStub(channel)


def test_json_gives_the_answer_of_grpc(server, stub):
    response = call(server.url, "Evaluate", REFUSED)
    expected = stub.Evaluate(ParseDict(REFUSED, pb.EvaluateRequest()), timeout=DEADLINE)
    assert response.status == 200
    assert response.json == MessageToDict(expected, always_print_fields_with_no_presence=True)
    assert response.json["verdict"]["allowed"] is False


def test_protobuf_gives_the_answer_of_grpc(server, stub):
    request = ParseDict(REFUSED, pb.EvaluateRequest())
    response = call(server.url, "Evaluate", request.SerializeToString(), "proto")
    assert pb.EvaluateResponse.FromString(response.body) == stub.Evaluate(request, timeout=DEADLINE)


def test_a_batch_has_answers_and_errors(server, stub):
    response = call(server.url, "BatchEvaluate", BATCH)
    expected = stub.BatchEvaluate(ParseDict(BATCH, pb.BatchEvaluateRequest()), timeout=DEADLINE)
    assert response.json == MessageToDict(expected, always_print_fields_with_no_presence=True)
    assert [*map(list, response.json["results"])] == [["response"], ["error"]]


def test_the_policy_is_described(server):
    assert "limit-range" in [one["name"] for one in call(server.url, "DescribePolicy", {}).json["policy"]["ruleSets"]]


@pytest.mark.parametrize(
    ("message", "status", "code"),
    [
        ({}, 400, "invalid_argument"),
        ({"pod": {"text": "a: ["}, "kubernetes": "1.2"}, 400, "invalid_argument"),
        (REFUSED | {"subresource": "scale"}, 501, "unimplemented"),
        (REFUSED | {"maxAnswerBytes": 10}, 429, "resource_exhausted"),
    ],
)
def test_errors_are_those_of_grpc(server, stub, message, status, code):
    response = call(server.url, "Evaluate", message)
    with pytest.raises(grpc.RpcError) as caught:
        stub.Evaluate(ParseDict(message, pb.EvaluateRequest()), timeout=DEADLINE)
    expected = rpc_status.from_call(caught.value)
    assert response.status == status
    assert response.json["code"] == code
    assert caught.value.code().name.lower() == code
    assert [packed(one) for one in response.json["details"]] == [
        (one.TypeName(), one.value) for one in expected.details
    ]


def packed(detail):
    """The type and the bytes of a detail."""
    return detail["type"], base64.b64decode(detail["value"] + "==")


def test_details_of_errors_are_readable(server):
    info, fields = call(server.url, "Evaluate", {"pod": {"text": "a: ["}}).json["details"]
    assert info["debug"] == {"reason": "INVALID_REQUEST", "domain": "podlaw"}
    assert [(one["field"], one["reason"]) for one in fields["debug"]["fieldViolations"]] == [("pod", "MALFORMED")]


@pytest.mark.parametrize(
    ("body", "message"),
    [
        (b'{"podd": {}}', 'no field named "podd"'),
        (b'{"pod": {"text": 5}}', "text field"),
        (b'{"pod": 5}', "pod"),
        (b'{"operation": "DELETE"}', "Invalid enum value DELETE"),
        (b"{", "Failed to load JSON"),
        (b"", "Failed to load JSON"),
        (b"\xff", "can't decode"),
        pytest.param(b'{"pod":' * 5000, "Failed to load JSON", id="deeply nested"),
    ],
)
def test_json_of_something_else(server, body, message):
    response = call(server.url, "Evaluate", body)
    assert response.status == 400
    assert message in response.json["message"]
    assert response.json["details"][0]["debug"]["reason"] == "DAMAGED_MESSAGE"


def test_bytes_of_something_else(server):
    response = call(server.url, "Evaluate", b"\xff\xff", "proto")
    assert response.status == 400
    assert response.json["details"][0]["debug"]["reason"] == "DAMAGED_MESSAGE"


def test_a_request_that_is_too_large(server):
    response = call(server.url, "Evaluate", {"pod": {"text": " " * (4 * 1024 * 1024)}})
    assert response.status == 429
    assert response.json["code"] == "resource_exhausted"


def test_the_request_id_is_returned_and_logged(server):
    response = call(server.url, "Evaluate", REFUSED, x_request_id="web-test.1")
    assert response.headers["x-request-id"] == "web-test.1"
    (line,) = wait_until(lambda: [line for line in server.log("call") if line["requestId"] == "web-test.1"])
    assert line["method"] == "Evaluate"
    assert line["code"] == "OK"
    assert line["allowed"] is False
    assert line["caller"].startswith("ipv4:127.0.0.1:")


def test_headers_that_are_not_utf_8_do_no_harm(server):
    """Proxies add names of people, for example, in the encoding that HTTP had first."""
    assert call(server.url, "Evaluate", REFUSED, x_user="M\xfcller").status == 200


def test_the_client_sets_a_deadline(server):
    batch = {"requests": [{"pod": {"text": POD}}] * 1000}
    response = call(server.url, "BatchEvaluate", batch, connect_timeout_ms="1")
    assert response.status == 504
    assert response.json["code"] == "deadline_exceeded"


def test_grpc_web(server):
    message = ParseDict(REFUSED, pb.EvaluateRequest()).SerializeToString()
    response = call(server.url, "Evaluate", b"\0" + len(message).to_bytes(4) + message, "grpc-web+proto")
    size = int.from_bytes(response.body[1:5])
    assert pb.EvaluateResponse.FromString(response.body[5 : 5 + size]).verdict.code == 403
    assert response.body[5 + size + 5 :] == b"grpc-status: 0\r\n"
