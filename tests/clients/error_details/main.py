"""Asks for an unknown version, and prints the reason and the field from the details of the error."""

import sys

import grpc
from google.rpc import error_details_pb2, status_pb2

from podlaw.v1 import policy_pb2, policy_pb2_grpc

service = policy_pb2_grpc.PolicyServiceStub(grpc.insecure_channel(sys.argv[1]))
try:
    service.Evaluate(policy_pb2.EvaluateRequest(pod={"text": "{}"}, kubernetes="0.1"), timeout=30)
except grpc.RpcError as error:
    info, bad_request = error_details_pb2.ErrorInfo(), error_details_pb2.BadRequest()
    for detail in status_pb2.Status.FromString(dict(error.trailing_metadata())["grpc-status-details-bin"]).details:
        detail.Unpack(info)
        detail.Unpack(bad_request)
    sys.stdout.write(f"{info.reason} {bad_request.field_violations[0].field}\n")
