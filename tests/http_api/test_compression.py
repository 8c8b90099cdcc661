"""Requests over HTTP can be compressed with gzip."""

import gzip
import json

import pytest
from connectrpc.client import ConnectClientSync
from connectrpc.compat import google_protobuf_binary_codec, google_protobuf_json_codec
from connectrpc.method import IdempotencyLevel, MethodInfo, StreamType
from connectrpc.protocol import ProtocolType

from podlaw.v1 import policy_pb2 as pb
from tests.http_api.asking import LIMIT_RANGE, POD, REFUSED, call

BODY = json.dumps(REFUSED).encode()
PACKED = gzip.compress(BODY, mtime=0)
MIB = 1024 * 1024
EVALUATE = MethodInfo(
    name="Evaluate",
    service_name="podlaw.v1.PolicyService",
    input=pb.EvaluateRequest,
    output=pb.EvaluateResponse,
    idempotency_level=IdempotencyLevel.UNKNOWN,
    stream_type=StreamType.UNARY,
)


@pytest.mark.parametrize("protocol", [ProtocolType.CONNECT, ProtocolType.GRPC_WEB])
@pytest.mark.parametrize("codec", [google_protobuf_binary_codec, google_protobuf_json_codec])
def test_the_standard_connect_client_is_answered(server, codec, protocol):
    request = pb.EvaluateRequest(pod={"text": POD}, limit_ranges=[{"text": LIMIT_RANGE}])
    with ConnectClientSync(server.url, codec=codec(), protocol=protocol) as client:
        assert client.execute_unary(request=request, method=EVALUATE).outcome == pb.ADMISSION_REJECTED


@pytest.mark.parametrize(
    "body",
    [
        pytest.param(PACKED, id="one member"),
        pytest.param(gzip.compress(BODY[:50]) + gzip.compress(BODY[50:]), id="two members"),
        pytest.param(gzip.compress(BODY.ljust(4 * MIB)), id="4 MiB"),
    ],
)
def test_the_response_is_that_of_the_unpacked_request(server, body):
    response = call(server.url, "Evaluate", body, content_encoding="gzip", accept_encoding="gzip")
    assert response.json == call(server.url, "Evaluate", BODY).json


def test_the_limit_applies_after_unpacking(server):
    response = call(server.url, "Evaluate", gzip.compress(BODY.ljust(4 * MIB + 1)), content_encoding="gzip")
    assert response.json["code"] == "resource_exhausted"


def test_the_limit_applies_to_grpc_web(server):
    message = gzip.compress(BODY.ljust(4 * MIB + 1))
    body = b"\1" + len(message).to_bytes(4) + message
    assert b"grpc-status: 8\r\n" in call(server.url, "Evaluate", body, "grpc-web+json", grpc_encoding="gzip").body


@pytest.mark.parametrize(
    "body",
    [
        pytest.param(BODY, id="not compressed"),
        pytest.param(PACKED[:-20], id="cut off"),
        pytest.param(PACKED[:-8] + bytes(4) + PACKED[-4:], id="wrong checksum"),
        pytest.param(PACKED + b"more", id="followed by something else"),
        pytest.param(PACKED + gzip.compress(b"") * 1000, id="too many members"),
    ],
)
def test_damaged_gzip_is_a_mistake_of_the_caller(server, body):
    response = call(server.url, "Evaluate", body, content_encoding="gzip")
    assert (response.status, response.json["code"]) == (400, "invalid_argument")


def test_another_compression_is_told_to_use_gzip(server):
    response = call(server.url, "Evaluate", BODY, content_encoding="br")
    assert response.json["message"] == "unknown compression: 'br': supported encodings are gzip"
